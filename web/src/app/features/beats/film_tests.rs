//! Films the keys of every lab and the steps of stories, ten frames a second, and checks what a
//! viewer must be able to follow. Without `LOCKSTEP_ALL`, it takes a sample of the stories.
//!
//! The oracle reads the run's events itself, and compares them with the words of each line.

use lockstep_core::lab::{Event, EventKind, Lab};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;
use regex::Regex;
use yew::Callback;

use super::tests::tap;
use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::playground::{frame, keys, opened, visited};
use crate::app::update::tests::{act, settle};
use crate::app::view::{rendered, stage_card};
use crate::player::stage::waves;
use crate::screens::story;
use crate::shared::geometry::Area;
use crate::shared::run::beats::{Beat, Beats, Kind, words};
use crate::shared::words::Language;
use crate::shared::words::number::real;

/// The most frames of a move, and the fewest in which a wave is named.
const MAX_FRAMES: usize = 202;
const MIN_NAMED_FRAMES: usize = 8;
/// The fault of a move or a step with more frames.
const TOO_LONG: &str = "it takes more than 20 s";
/// The least time to read a word.
const MIN_WORD_MS: f64 = 120.0;
/// The frames of which one is drawn, without `LOCKSTEP_ALL`.
const DRAWN_ONE_IN: usize = 6;

/// Plays the beats that have just begun to their end, and lists their faults.
fn film(model: &mut Model) -> Vec<String> {
    let Some(beats) = model.run.beats.clone().filter(|it| !it.is_busy) else { return Vec::new() };
    let (mut faults, mut frames) = (Vec::new(), 0);
    let mut named: Vec<(MessageId, String)> = Vec::new();
    while model.run.player.is_playing_beats() {
        let played = waves::played(&model.run, Language::ENGLISH).unwrap_or_default();
        named.extend(played.into_iter().filter_map(|(id, name)| Some((id, name?.to_string()))));
        if frames % DRAWN_ONE_IN == 0 || sample::is_long_sample() {
            faults.extend(covered_labels(model));
        }
        frames += 1;
        frame(model);
    }
    faults.extend((frames > MAX_FRAMES).then(|| TOO_LONG.to_owned()));
    let session = &model.run.session;
    let first = session.steps_before(session.current_branch(), beats.from);
    let events = session.events(first + 1, session.steps().max(first + 1));
    for (index, beat) in beats.list.iter().enumerate() {
        let line = words::line(Language::ENGLISH, &model.run, beat);
        let found = untruth(model, &line, beat, &events).or_else(|| haste(&beats, beat, &named));
        let found = found.or_else(|| is_hurried(&beats, index, &line).then_some("cannot be read"));
        faults.extend(found.map(|fault| format!("“{line}” {fault}")));
        for language in Language::all() {
            assert!(!words::line(language, &model.run, beat).is_empty(), "{line}");
        }
    }
    faults
}

/// Tells whether the line of the beat at an index is replaced before it can be read. The result's
/// sentence may follow at once.
fn is_hurried(beats: &Beats, index: usize, line: &str) -> bool {
    let before = |beat: &Beat| match beat.start.taken {
        0 => beats.pace.ms_at(Moment::after(beat.start.time_us - 1)),
        taken => beats.pace.ms_at(Moment { taken: taken - 1, ..beat.start }),
    };
    let needed_ms = MIN_WORD_MS * real(words::length(line) as u64);
    let next = beats.list.get(index + 1);
    next.is_some_and(|next| before(next) - before(&beats.list[index]) + 1.0 < needed_ms)
}

/// Says that a label covers another, if one does.
fn covered_labels(model: &Model) -> Option<String> {
    let (picture, _) = stage_card::picture_of(model, &rendered::context(model, Callback::noop()));
    let labels =
        picture.placed().into_iter().filter(|it| it.within.is_label && it.text().is_some());
    let labels: Vec<(Area, &str)> = labels.map(|it| (it.area, it.text().unwrap().0)).collect();
    labels.iter().enumerate().find_map(|(nth, (area, text))| {
        let other = labels[..nth].iter().find(|other| other.0.overlaps(*area))?;
        Some(format!("“{text}” covers “{}”", other.1))
    })
}

/// Says that a wave was too quick to be followed, or lacked a name for some time.
fn haste(beats: &Beats, beat: &Beat, named: &[(MessageId, String)]) -> Option<&'static str> {
    let carriers = Vec::from_iter(beat.hops.iter().filter(|hop| hop.is_named));
    let is_covered = |time_us: u64| {
        carriers.iter().any(|it| (it.message.sent_us..=it.end.time_us).contains(&time_us))
    };
    let is_steady = |id: MessageId| {
        let names = Vec::from_iter(named.iter().filter(|it| it.0 == id).map(|it| &it.1));
        names.len() >= MIN_NAMED_FRAMES && names.iter().all(|name| *name == names[0])
    };
    let is_skipped = |time_us: u64| {
        let mut skipped = beats.list.iter().filter(|it| matches!(it.kind, Kind::Skipped(_)));
        skipped.any(|it| it.start.time_us < time_us && it.start > beat.start)
    };
    match beat.kind {
        Kind::Wave
            if !beat
                .hops
                .iter()
                .all(|it| is_covered(it.message.sent_us) && is_covered(it.end.time_us)) =>
        {
            Some("has no name for some time")
        }
        Kind::Wave
            if !carriers
                .iter()
                .all(|it| is_steady(it.message.id) || is_skipped(it.end.time_us)) =>
        {
            Some("is named for less than 0.8 s")
        }
        _ => None,
    }
}

/// Says why the events refute a line, if they do.
fn untruth(model: &Model, line: &str, beat: &Beat, events: &[Event]) -> Option<&'static str> {
    let names = model.run.session.names();
    let words = Regex::new(r"\w+").unwrap();
    let nodes_in = |text: &str| {
        let node = |word: &str| names.nodes().find(|it| Language::ENGLISH.node_label(it.1) == word);
        Vec::from_iter(words.find_iter(text).filter_map(|word| Some(node(word.as_str())?.0)))
    };
    let subject = Regex::new(r"^(?:\w+, )*\w+(?: and \w+)? ").unwrap();
    let target =
        Regex::new(r"(?: to| asks?| tells?| votes? for) ((?:\w+, )*\w+(?: and \w+)?)").unwrap();
    let has = |node, is_it: &dyn Fn(&EventKind) -> bool| {
        events.iter().any(|it| it.node == node && is_it(&it.what))
    };
    let flown = Vec::from_iter(events.iter().filter_map(|event| match event.what {
        EventKind::Sent { id, .. }
        | EventKind::Delivered { id, .. }
        | EventKind::Lost { id, .. } => Some(id),
        _ => None,
    }));
    line.split(". ").find_map(|sentence| {
        let fact = sentence.split([':', '“']).next().unwrap_or_default();
        let from = subject.find(fact).map_or(Vec::new(), |it| nodes_in(it.as_str()));
        let to = target.captures(fact).map_or(Vec::new(), |it| nodes_in(&it[1]));
        let (is_true, fault) = match beat.kind {
            Kind::Timeout(_) if fact.contains(" time") => (
                from.iter().all(|node| has(*node, &|it| matches!(it, EventKind::TimedOut(_)))),
                "names a node that has not timed out",
            ),
            Kind::Turn if !fact.contains("waits") && !fact.contains("'s") => (
                from.iter().all(|node| has(*node, &|it| matches!(it, EventKind::Noted(_)))),
                "names a node that has not changed",
            ),
            Kind::Wave => {
                let fits = |nodes: &[_], node| nodes.is_empty() || nodes.contains(&node);
                let links = || flown.iter().filter(|id| fits(&from, id.from) && fits(&to, id.to));
                let is_true = from.iter().all(|node| links().any(|id| id.from == *node))
                    && to.iter().all(|node| links().any(|id| id.to == *node));
                (is_true, "names a node that has sent or got nothing")
            }
            _ => return None,
        };
        (!is_true).then_some(fault)
    })
}

/// Row `film_tests` of `measurements`: While a move plays, each wave of messages is named for at
/// least 0.8 s, and each line stands for at least 0.12 s a word. In the buttons' first moves, at
/// most one line in ten only names sender, message and receiver.
#[test]
fn every_key_of_every_lab_can_be_followed() {
    let (mut faults, mut lines) = (Vec::new(), Vec::new());
    for lab in Lab::with_protocol() {
        for key in keys(&opened(lab)).into_iter().filter(|key| key.action.is_ok()) {
            let mut model = opened(lab);
            tap(&mut model, key.name);
            faults.extend(film(&mut model).iter().map(|it| format!("{lab:?}, {}: {it}", key.name)));
            let (run, beats) = (&model.run, model.run.beats().into_iter().flat_map(|it| &it.list));
            lines.extend(beats.map(|beat| words::line(Language::ENGLISH, run, beat)));
        }
    }
    let bare = Regex::new(r"^[^:]* sends? “[^”]*” to [^:]*$").unwrap();
    let bare = Vec::from_iter(lines.iter().filter(|line| bare.is_match(line)));
    assert!(10 * bare.len() <= lines.len(), "too many only repeat the picture: {bare:#?}");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

mod long {
    use std::collections::BTreeSet;

    use super::*;

    /// The steps that take more than 20 s, since none of their beats is a repeat that can be
    /// skipped.
    const LONG_STEPS: &[(&str, usize)] = &[
        ("incident-cloudflare-2020", 5),
        ("joint-change", 6),
        ("lock-free", 4),
        ("lock-leader-crash", 5),
        ("lock-phantom", 5),
        ("pbft-bug-view-timeout-never-grows", 3),
    ];

    #[test]
    fn every_step_of_a_story_can_be_followed() {
        let (mut faults, mut beats) = (Vec::new(), 0);
        // The demo's steps last as long as their sentences take to read.
        let sampled = sample::stories().filter(|story| *story != Story::DEMO);
        // Two layers of this story begin in one step.
        for story in
            BTreeSet::from_iter(sampled.chain([Story::named("system-bug-sent-first").unwrap()]))
        {
            let mut model = visited(&format!("story={}", story.name()));
            for step in 1..model.run.told_on(0).len() {
                act(&mut model, [Action::Story(story::Action::To(step - 1))]);
                settle(&mut model);
                // A question may need a press of its own.
                for _ in 0..3 {
                    if !model.run.player.is_playing_beats() && model.run.scene.branch == 0 {
                        act(&mut model, [Action::Story(story::Action::Next)]);
                    }
                }
                if model.run.player.way().is_some_and(|way| way.step() == Some(step)) {
                    beats += model.run.beats().map_or(0, |beats| beats.list.len());
                    let place = format!("{}, step {}", story.name(), step + 1);
                    let mut found = film(&mut model);
                    if LONG_STEPS.contains(&(story.name(), step + 1)) {
                        let is_long = found.extract_if(.., |it| it == TOO_LONG).count() > 0;
                        found.extend((!is_long).then(|| "remove it from LONG_STEPS".to_owned()));
                    }
                    faults.extend(found.iter().map(|it| format!("{place}: {it}")));
                }
            }
        }
        assert!(beats > 0 && faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    }
}
