//! Films the keys of every lab and the steps of stories, ten frames a second, and checks what a
//! viewer must be able to follow. Without `LOCKSTEP_ALL`, it takes a sample of the stories.
//!
//! The oracle reads the run's events itself, and compares them with the words of each line.

use lockstep_core::lab::{Event, EventKind, Lab};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::network::MessageId;
use lockstep_test_kit::sample;
use regex::Regex;
use yew::Callback;

use super::tests::tap;
use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::playground::{frame, keys, opened, visited};
use crate::app::update::tests::{act, settle};
use crate::app::view::{rendered, stage_card};
use crate::player::stage::{band, waves};
use crate::screens::story;
use crate::shared::geometry::Area;
use crate::shared::run::beats::{Beat, Beats, Kind, words};
use crate::shared::words::Language;

/// The most frames of a move, and the fewest in which a wave is named.
const MAX_FRAMES: usize = 122;
const MIN_NAMED_FRAMES: usize = 8;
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
        named.extend(named_by_band(model, &beats));
        if frames % DRAWN_ONE_IN == 0 || sample::is_long_sample() {
            faults.extend(covered_labels(model));
        }
        frames += 1;
        frame(model);
    }
    // Only repeats may be skipped, so a story's step without them takes the time that it needs.
    let may_be_long =
        model.run.is_told() && !has_repeats(&beats, model.run.session.names().servers);
    faults
        .extend((frames > MAX_FRAMES && !may_be_long).then(|| format!("it takes {frames} frames")));
    let session = &model.run.session;
    let first = session.steps_before(session.current_branch(), beats.from);
    let events = session.events(first + 1, session.steps().max(first + 1));
    for beat in &beats.list {
        let line = words::line(Language::ENGLISH, &model.run, beat);
        let found = untruth(model, &line, beat, &events).or_else(|| haste(&beats, beat, &named));
        faults.extend(found.map(|fault| format!("“{line}” {fault}")));
        for language in Language::all() {
            assert!(!words::line(language, &model.run, beat).is_empty(), "{line}");
        }
    }
    faults
}

/// Tells whether two beats in a row have only timeouts and kinds of messages that others have too.
fn has_repeats(beats: &Beats, servers: u8) -> bool {
    let kinds = |beat: &Beat| match beat.kind {
        Kind::Timeout(nodes) if nodes.iter().any(|node| node.0 < servers) => {
            vec!["server's timeout"]
        }
        Kind::Timeout(_) => vec!["timeout"],
        _ => beat.hops.iter().map(|hop| hop.message.kind_name).collect(),
    };
    let all = Vec::from_iter(beats.list.iter().map(kinds));
    (1..all.len().saturating_sub(2)).any(|at| {
        let others = [all[..at].concat(), all[at + 2..].concat()].concat();
        all[at..at + 2].concat().iter().all(|kind| others.contains(kind))
    })
}

/// Lists the messages in flight whose word stands in a band.
fn named_by_band(model: &Model, beats: &Beats) -> Vec<(MessageId, String)> {
    let (run, now) = (&model.run, model.run.scene.moment);
    let drawn = band::in_flight(run, beats, Language::ENGLISH).unwrap_or_default();
    let said = String::from_iter(drawn.placed().iter().filter_map(|it| Some(it.text()?.0)));
    let hops = beats.list.iter().filter(|it| it.is_all_to_all()).flat_map(|beat| &beat.hops);
    let flying = hops.filter(|hop| hop.message.sent_us <= now.time_us && now < hop.end);
    let named = flying.map(|hop| (hop.message.id, words::word(Language::ENGLISH, run, hop)));
    named.filter(|(_, word)| said.contains(word)).collect()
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
    if let Some((nodes, _)) = line.split_once(" time").filter(|_| line.ends_with(" out")) {
        let expired = |it: &Event| matches!(it.what, EventKind::TimedOut(_)).then_some(it.node);
        let is_true =
            nodes_in(nodes).into_iter().all(|it| events.iter().any(|e| expired(e) == Some(it)));
        return (!is_true).then_some("names a node that has not timed out");
    }
    let flown = Vec::from_iter(events.iter().filter_map(|event| match event.what {
        EventKind::Sent { id, .. }
        | EventKind::Delivered { id, .. }
        | EventKind::Lost { id, .. } => Some(id),
        _ => None,
    }));
    let clause =
        Regex::new(r"^(?:.*: )?(.*?) (?:sends? “.*” to|votes? for|asks? for|→) (.*)$").unwrap();
    line.split("; ").filter(|_| beat.kind == Kind::Wave).find_map(|part| {
        let Some((_, [from, to])) = clause.captures(part).map(|it| it.extract()) else {
            return Some("has an unknown form");
        };
        let (from, to) = (nodes_in(from), nodes_in(to));
        let fits = |nodes: &[_], node| nodes.is_empty() || nodes.contains(&node);
        let links = || flown.iter().filter(|id| fits(&from, id.from) && fits(&to, id.to));
        let is_true = from.iter().all(|node| links().any(|id| id.from == *node))
            && to.iter().all(|node| links().any(|id| id.to == *node));
        (!is_true).then_some("names a node that has sent or got nothing")
    })
}

#[test]
fn every_key_of_every_lab_can_be_followed() {
    let mut faults = Vec::new();
    for lab in Lab::with_protocol() {
        for key in keys(&opened(lab)).into_iter().filter(|key| key.action.is_ok()) {
            let mut model = opened(lab);
            tap(&mut model, key.name);
            faults.extend(film(&mut model).iter().map(|it| format!("{lab:?}, {}: {it}", key.name)));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

mod long {
    use super::*;

    #[test]
    fn every_step_of_a_story_can_be_followed() {
        let (mut faults, mut beats) = (Vec::new(), 0);
        // The demo's steps last as long as their sentences take to read.
        for story in sample::stories().filter(|story| *story != Story::DEMO) {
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
                    faults.extend(film(&mut model).iter().map(|it| format!("{place}: {it}")));
                }
            }
        }
        assert!(beats > 0 && faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    }
}
