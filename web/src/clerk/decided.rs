//! What a curve of futures says, in both languages at once: by what the run was decided, and when.
//!
//! It counts futures of this model, with its delays and losses. So no sentence speaks of causes,
//! probabilities or proofs.

use lockstep_core::lab::Session;
use lockstep_core::lab::odds::curve::Curve;
use lockstep_core::lab::odds::{Chance, Decider, Odds, Point};
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::run::Goal;

use crate::words::number::{duration, seconds};
use crate::words::{Language, say};

/// A share is as good as all, or as none, if at most one future of so many ends otherwise.
const CLEAR: usize = 12;

/// What is said of a curve.
#[derive(Clone, Debug)]
pub(super) struct Verdict {
    /// When it was decided, in microseconds; `None`: at no single moment.
    pub(super) time_us: Option<u64>,
    /// By what.
    pub(super) text: Wording,
    /// How often it comes about on either side of that, this run's side first.
    pub(super) sides: Vec<Side>,
}

/// The futures on one side of what was decided.
#[derive(Clone, Debug)]
pub(super) struct Side {
    /// Which those are.
    pub(super) text: Wording,
    /// In how many of them it comes about.
    pub(super) hits: usize,
    /// How many there are.
    pub(super) of: usize,
}

impl Side {
    fn new(text: Wording, (hits, of): (usize, usize)) -> Self {
        Self { text, hits, of }
    }

    /// Whether nearly all of these futures end alike.
    const fn is_clear(&self) -> bool {
        self.hits * CLEAR <= self.of || (self.of - self.hits) * CLEAR <= self.of
    }
}

/// A text in both languages.
fn both(text: impl Fn(Language) -> String) -> Wording {
    Wording { english: text(Language::English), indonesian: text(Language::Indonesian) }
}

impl Verdict {
    /// Reads a curve.
    pub(super) fn of(scenario: &Scenario, odds: &Odds<'_>, curve: &Curve) -> Self {
        let Some((before, after)) = curve.jump() else {
            return Self { time_us: None, text: flat(odds, curve), sides: Vec::new() };
        };
        // What is drawn or done in the next step: after that, it is decided.
        let step = before.step.map_or(0, |step| step + 1);
        let mut there = Scenario { cursor: None, ..scenario.clone() }.open();
        there.switch(odds.session.current_branch());
        there.go(Goal::Steps(step));
        if odds.trouble > 0 {
            return fragile(odds.session, &there, before, after);
        }
        match odds.decider(before) {
            Some(decider) => lucky(&there, after, &decider),
            None => moment_alone(before, after),
        }
    }
}

/// No moment decided it.
fn flat(odds: &Odds<'_>, curve: &Curve) -> Wording {
    let hits: usize = curve.points().iter().map(Point::hits).sum();
    let all: usize = curve.points().iter().map(|point| point.futures.len()).sum();
    let each = curve.points().first().map_or(0, |point| point.futures.len());
    let about = (hits * each + all / 2) / all.max(1);
    let is_same = curve.points().iter().all(|point| point.hits() == about);
    both(|language| match odds.trouble {
        0 if is_same && (about == each || about == 0) => say!(
            language,
            "Luck had no part in it: so it ends in {about} of {each} futures, from every moment on.",
            "Bukan soal nasib: dari setiap saat, {about} dari {each} masa depan berakhir begini.",
        ),
        _ => say!(
            language,
            "No single moment decided it: from each on, about {about} of {each} futures end so.",
            "Tak ada satu saat penentu: dari tiap saat, sekitar {about} dari {each} masa depan \
             berakhir begini.",
        ),
    })
}

/// Before and after a moment of which no more is known.
fn moment_alone(before: &Point, after: &Point) -> Verdict {
    let time_us = after.moment.time_us;
    let time = seconds(time_us);
    let text = both(|language| {
        say!(language, "Several chances at {time} s together.", "Beberapa kebetulan pada {time} s.")
    });
    Verdict { time_us: Some(time_us), text, sides: around(before, after) }
}

/// The futures before and after.
fn around(before: &Point, after: &Point) -> Vec<Side> {
    let count = |point: &Point| (point.hits(), point.futures.len());
    let [since, until] = [
        both(|language| say!(language, "From then on", "Sejak saat itu")),
        both(|language| say!(language, "Before", "Sebelumnya")),
    ];
    vec![Side::new(since, count(after)), Side::new(until, count(before))]
}

/// With random faults: what somebody did, or what happened, after which it was likely.
fn fragile(session: &Session, there: &Session, before: &Point, after: &Point) -> Verdict {
    let (time_us, step) = (after.moment.time_us, there.steps());
    let time = seconds(time_us);
    let events = session.events(step, step);
    let text = both(|language| {
        let names = session.names();
        let event = events.iter().find_map(|event| language.event(names, event));
        let event = event.unwrap_or_default();
        let is_likelier = after.hits() > before.hits();
        match is_likelier {
            true => say!(
                language,
                "From {time} s on it was likely. {event}",
                "Sejak {time} s hal ini mudah terjadi. {event}",
            ),
            false => say!(
                language,
                "From {time} s on it was hardly possible. {event}",
                "Sejak {time} s hal ini hampir tak mungkin terjadi. {event}",
            ),
        }
    });
    Verdict { time_us: Some(time_us), text, sides: around(before, after) }
}

/// With other luck: the message or the timer on which most hung.
fn lucky(there: &Session, after: &Point, decider: &Decider) -> Verdict {
    let Decider { chance, own_us, limit_us, shorter, longer } = *decider;
    let time_us = after.moment.time_us;
    let is_shorter = match (own_us, limit_us) {
        (Some(own_us), Some(limit_us)) => own_us <= limit_us,
        (own_us, _) => own_us.is_some(),
    };
    let limit = limit_us.map(precise);
    let below = both(|language| match &limit {
        Some(limit) => say!(language, "Up to {limit}", "Sampai {limit}"),
        None => say!(language, "Where it arrives", "Kalau sampai"),
    });
    let above = both(|language| match (&limit, chance) {
        (Some(limit), Chance::Message(_)) => {
            say!(language, "Over {limit}, or lost", "Lebih dari {limit}, atau hilang")
        }
        (Some(limit), Chance::Timer(..)) => say!(language, "Over {limit}", "Lebih dari {limit}"),
        (None, _) => say!(language, "Where it is lost", "Kalau hilang"),
    });
    let mut sides = vec![Side::new(below, shorter), Side::new(above, longer)];
    if !is_shorter {
        sides.reverse();
    }
    let is_clear = sides.iter().all(Side::is_clear);
    let time = seconds(time_us);
    let text = both(|language| {
        let what = match chance {
            Chance::Message(id) => message(language, there, id, own_us),
            Chance::Timer(node, timer) => {
                let (node, timer) = (there.names().name(node), language.timer(timer));
                let length = precise(own_us.unwrap_or(0));
                say!(
                    language,
                    "{node}'s {timer} was set to {length}",
                    "{timer} {node} disetel {length}",
                )
            }
        };
        match is_clear {
            true => {
                say!(language, "Decided at {time} s: {what}.", "Ditentukan pada {time} s: {what}.")
            }
            false => say!(
                language,
                "Several chances at {time} s together. Most hung on this: {what}.",
                "Beberapa kebetulan pada {time} s. Yang paling menentukan: {what}.",
            ),
        }
    });
    Verdict { time_us: Some(time_us), text, sides }
}

/// What became of a message that was sent in the last step.
fn message(language: Language, there: &Session, id: MessageId, own_us: Option<u64>) -> String {
    let view = there.view(0);
    let sent = view.messages.iter().find(|message| message.id == id);
    let kind = sent.map_or_else(String::new, |sent| language.message_kind(sent.kind).to_owned());
    let [from, to] = [id.from, id.to].map(|node| there.names().name(node));
    match own_us.map(precise) {
        Some(length) => say!(
            language,
            "{from}'s message to {to} ({kind}) took {length}",
            "pesan {from} ke {to} ({kind}) butuh {length}",
        ),
        None => say!(
            language,
            "{from}'s message to {to} ({kind}) was lost",
            "pesan {from} ke {to} ({kind}) hilang",
        ),
    }
}

/// A duration in three digits, where so little decides: `2.78 ms`.
fn precise(time_us: u64) -> String {
    let (hundredths, tenths) = ((time_us + 5) / 10, (time_us + 50) / 100);
    match time_us {
        1_000..10_000 => format!("{}.{:02} ms", hundredths / 100, hundredths % 100),
        10_000..100_000 => format!("{}.{} ms", tenths / 10, tenths % 10),
        _ => duration(time_us),
    }
}
