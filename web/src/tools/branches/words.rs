//! The texts about branches and their comparison.

use lockstep_core::analysis::compare::Side;
use lockstep_core::lab::{Event, EventKind, Names};
use lockstep_core::sim::network::MessageId;

use crate::shared::words::{Language, append_sentence, say, sentences, tr};

impl Language {
    /// Describes where a branch forks from its parent.
    #[must_use]
    pub fn origin(self, parent: &str, time_us: u64) -> String {
        let time = self.seconds(time_us);
        say!(self, "from {parent} at {time} s")
    }

    /// Asks for confirmation to delete a branch, and lists what is deleted and what is kept.
    #[must_use]
    pub fn ask_to_remove(
        self,
        name: &str,
        choices: usize,
        notes: usize,
        children: &[&str],
    ) -> String {
        let mut text = say!(self, "Delete {name}? Interventions to be deleted: {choices}.");
        if notes > 0 {
            append_sentence(&mut text, &say!(self, "Notes to be deleted: {notes}."));
        }
        if !children.is_empty() {
            let stay = self.enumerated(children);
            append_sentence(&mut text, &say!(self, "Its child branches are kept: {stay}."));
        }
        text
    }

    /// States that two branches do not differ up to `until_us`.
    #[must_use]
    pub fn alike(self, until_us: u64) -> String {
        let time = self.seconds(until_us);
        say!(self, "Up to {time} s, the different interventions have had no effect.")
    }

    /// States the time of the first difference.
    #[must_use]
    pub fn first_difference(self, time_us: u64) -> String {
        let time = self.seconds(time_us);
        say!(self, "First difference at {time} s.")
    }

    /// Describes what happens on each branch at the first difference.
    #[must_use]
    pub fn difference(self, names: Names, sides: &[Side; 2], time_us: u64) -> [String; 2] {
        let heads = differing(sides, time_us);
        let did: [Vec<String>; 2] = [0, 1].map(|nth: usize| {
            let did = sides[nth].choices.iter().filter(|event| event.time_us <= time_us);
            did.filter_map(|event| self.event(names, event)).collect()
        });
        [0, 1].map(|nth: usize| {
            let mut told = self.first_events(names, heads[nth]);
            if told.is_empty() {
                // Nothing happens on this side, so describe what became of the other side's
                // message.
                let message = heads[1 - nth].iter().find_map(message_of);
                told = self.ending(names, &sides[nth], message);
            }
            // Begin with the interventions that only this side has.
            let alone = did[nth].iter().filter(|done| !did[1 - nth].contains(done));
            let alone: Vec<&str> = alone.map(String::as_str).take(4).collect();
            if alone.is_empty() { told } else { format!("{} — {told}", sentences(alone)) }
        })
    }

    fn first_events(self, names: Names, events: &[Event]) -> String {
        sentences(events.iter().filter_map(|event| self.event(names, event)).take(3))
    }

    fn ending(self, names: Names, side: &Side, message: Option<MessageId>) -> String {
        let about = |event: &&Event| message.is_some() && message_of(event) == message;
        let all = || side.choices.iter().chain(&side.events);
        let ended = all().filter(about).find(|event| !matches!(event.what, EventKind::Sent { .. }));
        match ended.and_then(|event| Some((event.time_us, self.event(names, event)?))) {
            Some((time_us, told)) => {
                let time = self.seconds(time_us);
                say!(self, "Later, at {time} s: {told}")
            }
            None => tr!(self, "This does not happen.").to_owned(),
        }
    }
}

/// Returns the message that an event concerns, if any.
const fn message_of(event: &Event) -> Option<MessageId> {
    match &event.what {
        EventKind::Delivered { id, .. }
        | EventKind::Lost { id, .. }
        | EventKind::Sent { id, .. } => Some(*id),
        _ => None,
    }
}

/// Returns each side's events in the differing step, without their common prefix. A side that takes
/// no step at `time_us` has none.
fn differing(sides: &[Side; 2], time_us: u64) -> [&[Event]; 2] {
    let heads = sides.each_ref().map(|side| {
        let first = side.events.first().filter(|event| event.time_us == time_us);
        let of_first =
            |event: &&Event| first.is_some_and(|first| first.id.step() == event.id.step());
        let count = side.events.iter().take_while(of_first).count();
        &side.events[..count]
    });
    let same = heads[0].iter().zip(heads[1]);
    let same = same.take_while(|(one, other)| (one.node, &one.what) == (other.node, &other.what));
    let same = same.count();
    heads.map(|head| &head[same..])
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::analysis::compare::Finding;
    use lockstep_core::scenario::Scenario;
    use lockstep_core::sim::run::Goal;

    /// Describes the first difference between a default run and `branch`.
    fn told(branch: &str) -> [String; 2] {
        let text = format!(r#"{{ "lockstep": 1, "lab": "raft", "branches": [{branch}] }}"#);
        let session = Scenario::from_json(&text).expect("a scenario").open();
        let mut comparison = session.compare(0, 1, 5_000_000);
        while !session.go_on_comparing(&mut comparison, 1_000) {}
        let Some(Finding::Differ { time_us }) = comparison.finding() else { panic!("alike") };
        Language::ENGLISH.difference(session.names(), comparison.sides(), time_us)
    }

    /// Returns a time at which a message is in flight, the message's name, and its receiver.
    fn on_its_way() -> (String, String, String) {
        let mut session = Scenario::default().open();
        while session.view(1).messages.is_empty() {
            session.go(Goal::Steps(session.steps() + 1));
        }
        let id = session.view(1).messages[0].id;
        let at = session.moment().time_us + 1;
        let names = session.names();
        (format!("{at}us"), names.message(id).to_string(), names.name(id.to).to_string())
    }

    #[test]
    fn a_message_that_arrives_on_one_branch_and_is_lost_on_the_other_is_told_on_both() {
        let (at, _, to) = on_its_way();
        let choice = format!(r#"{{ "at": "{at}", "crash": "{to}" }}"#);
        let [one, other] = told(&format!(r#"{{ "at": "{at}", "choices": [{choice}] }}"#));
        assert!(one.starts_with(&format!("{to} receives from")), "{one} / {other}");
        assert!(other.starts_with(&format!("{to} crashes")), "{other}");
        assert!(other.contains("is lost") && other.contains("the receiver is down"), "{other}");
    }

    #[test]
    fn a_message_that_is_late_on_one_branch_is_told_when_it_comes() {
        let (at, id, to) = on_its_way();
        let choice = format!(r#"{{ "at": "{at}", "delay": "{id}", "by": "20ms" }}"#);
        let [one, other] = told(&format!(r#"{{ "at": "{at}", "choices": [{choice}] }}"#));
        assert!(one.starts_with(&format!("{to} receives from")), "{one} / {other}");
        assert!(other.contains("is delayed by 20 ms") && other.contains("Later, at 0."), "{other}");
    }
}
