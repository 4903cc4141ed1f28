//! Tells the user's choices from the script's: "You crashed n3. The story crashes n1."

use std::mem::discriminant;

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::lab::{Choice, Names, NodeName, TimedChoice};

use crate::shared::run::Run;
use crate::shared::words::events::called;
use crate::shared::words::{Language, say, sentences, tr, words};

/// The most choices of the script that are told before the answer to a move.
const MAX_TOLD: usize = 3;

impl Run {
    /// Describes a choice that has just been applied, and says who made it. The script is named
    /// only once the user has made a choice too.
    pub(super) fn attributed(&self, language: Language, choice: &Choice) -> String {
        let names = self.session.names();
        let index = self.applied().iter().rposition(|(_, other)| other == choice);
        if index.is_some_and(|index| self.session.is_by_hand(index)) {
            return by_user(language, names, choice);
        }
        let clause = self.by_script(language, choice, &object(language, names, choice));
        match clause.filter(|_| self.last_move().is_some()) {
            Some(clause) => language.with_full_stop(&clause),
            None => language.choice(names, choice),
        }
    }

    /// Describes the user's last move, and the first fault of the script after it.
    pub(crate) fn moves_in_words(&self, language: Language) -> Option<String> {
        let index = self.last_move()?;
        let own = by_user(language, self.session.names(), &self.session.choices()[index].1);
        let fault = self.scripted_fault(language, index);
        Some(sentences([own, fault.unwrap_or_default()]))
    }

    /// Describes the script's first faults and repairs since the user's last move.
    pub(crate) fn script_since_move(&self, language: Language) -> String {
        let (applied, names) = (self.applied(), self.session.names());
        let later = applied.iter().skip(self.last_move().map_or(applied.len(), |it| it + 1));
        let changes = later.map(|(_, choice)| choice).filter(|choice| {
            !matches!(choice, Choice::Operate { .. } | Choice::Fire { .. } | Choice::Lose(_))
        });
        let clause = |it| self.by_script(language, it, &object(language, names, it));
        sentences(changes.filter_map(clause).take(MAX_TOLD).map(|it| language.with_full_stop(&it)))
    }

    /// Describes the latest answer that a client has received since the user's last move.
    pub(crate) fn answer_since_move(&self, language: Language) -> Option<String> {
        let (moved, _) = self.session.choices()[self.last_move()?];
        let last = self.scene.view.clients.iter().filter_map(|client| client.last.as_ref());
        let answered = last.filter(|operation| operation.outcome == OutcomeView::Ok);
        let latest = answered.max_by_key(|operation| operation.completed_us)?;
        (latest.completed_us? >= moved.time_us).then(|| language.answer_received(latest))
    }

    /// Lists the user's choices up to the cursor.
    pub(crate) fn own_moves(&self) -> impl Iterator<Item = &Choice> {
        let applied = self.applied().iter().enumerate();
        applied.filter(|(index, _)| self.session.is_by_hand(*index)).map(|(_, (_, choice))| choice)
    }

    /// Returns the choices up to the cursor.
    pub(crate) fn applied(&self) -> &[TimedChoice] {
        let choices = self.session.choices();
        &choices[..choices.partition_point(|(at, _)| *at < self.scene.moment)]
    }

    /// Returns the index of the user's last choice up to the cursor.
    fn last_move(&self) -> Option<usize> {
        (0..self.applied().len()).rfind(|index| self.session.is_by_hand(*index))
    }

    /// Describes the script's first fault after the choice at `index`. One that is ahead gets
    /// its time. Faults of one kind at the same time count as one.
    fn scripted_fault(&self, language: Language, index: usize) -> Option<String> {
        let later = self.session.choices().iter().enumerate().skip(index);
        let scripted = later.filter(|(index, _)| !self.session.is_by_hand(*index));
        let mut faults = scripted.map(|(_, timed)| timed).filter(|(_, choice)| {
            let is_fault = matches!(choice, Choice::Crash(_) | Choice::Pause(_)) || choice.cuts();
            is_fault && self.by_script(language, choice, "").is_some()
        });
        let (at, first) = faults.next()?;
        let alike = faults.take_while(|(other, choice)| {
            other.time_us == at.time_us && discriminant(choice) == discriminant(first)
        });
        let choices = [first].into_iter().chain(alike.map(|(_, choice)| choice));
        let objects: Vec<_> =
            choices.map(|it| object(language, self.session.names(), it)).collect();
        let fault = self.by_script(language, first, &language.listed(&objects))?;
        if *at < self.scene.moment {
            return Some(language.with_full_stop(&fault));
        }
        let time = language.brief(at.time_us);
        // Translators: {fault} is a clause, such as "The story crashes n1".
        Some(say!(language, "{fault} at {time} s."))
    }

    /// Describes a common choice of the script in a clause without a full stop.
    fn by_script(&self, language: Language, choice: &Choice, object: &str) -> Option<String> {
        let names = self.session.names();
        let script = if self.captions.is_empty() {
            tr!(language, "The script", context = "subject of a sentence")
        } else {
            tr!(language, "The story", context = "subject of a sentence")
        };
        Some(match choice {
            Choice::Crash(_) => {
                say!(language, "{script} crashes {object}")
            }
            Choice::Restart(_) => {
                say!(language, "{script} restarts {object}")
            }
            Choice::DestroyDisk(_) => say!(language, "{script} destroys the disk of {object}"),
            Choice::Pause(_) => {
                say!(language, "{script} pauses {object}")
            }
            Choice::Resume(_) => {
                say!(language, "{script} resumes {object}")
            }
            // Translators: {object} is a node whose timer is forced to expire.
            Choice::Fire { .. } => say!(language, "{script} times out {object}"),
            Choice::Cut { .. } => {
                // Translators: {object} is a link, such as "n1 ↔ n2".
                say!(language, "{script} cuts {object}")
            }
            Choice::Heal { .. } => {
                // Translators: {object} is a link, such as "n1 ↔ n2".
                say!(language, "{script} heals {object}")
            }
            Choice::Lose(_) => {
                // Translators: {object} is "a message from n1 to n2".
                say!(language, "{script} drops {object}")
            }
            Choice::HealAll => {
                say!(language, "{script} heals all links")
            }
            Choice::Partition(_) => {
                say!(language, "{script} partitions the network")
            }
            Choice::Operate { node, operation }
                if is_plain(language, names.name(*node), operation) =>
            {
                let operation = language.ask_text(operation);
                say!(language, "{script} asks {object} to {operation}")
            }
            _ => return None,
        })
    }
}

/// Describes a choice of the user.
fn by_user(language: Language, names: Names, choice: &Choice) -> String {
    let object = object(language, names, choice);
    match choice {
        Choice::Crash(_) => say!(language, "You crashed {object}."),
        Choice::Restart(_) => {
            say!(language, "You restarted {object}.")
        }
        Choice::Pause(_) => say!(language, "You paused {object}."),
        Choice::Resume(_) => say!(language, "You resumed {object}."),
        Choice::Fire { .. } => {
            // Translators: {object} is a node whose timer is forced to expire.
            say!(language, "You timed out {object}.")
        }
        // Translators: {object} is a link, such as "n1 ↔ n2".
        Choice::Cut { .. } => say!(language, "You cut {object}."),
        // Translators: {object} is a link, such as "n1 ↔ n2".
        Choice::Heal { .. } => say!(language, "You healed {object}."),
        // Translators: {object} is "a message from n1 to n2".
        Choice::Lose(_) => say!(language, "You dropped {object}."),
        // Translators: {object} is "a message from n1 to n2".
        Choice::Hold(_) => say!(language, "You held back {object}."),
        // Translators: {object} is "a message from n1 to n2".
        Choice::Deliver(_) => say!(language, "You delivered {object}."),
        // Translators: {object} is "a message from n1 to n2".
        Choice::Duplicate(_) => say!(language, "You duplicated {object}."),
        Choice::HealAll => say!(language, "You healed all links."),
        Choice::Partition(_) => {
            say!(language, "You partitioned the network.")
        }
        Choice::Operate { node, operation } if is_plain(language, names.name(*node), operation) => {
            let operation = language.ask_text(operation);
            say!(language, "You asked {object} to {operation}.")
        }
        _ => language.choice(names, choice),
    }
}

/// Tells whether a request has no sentence of its own, which would read better than its text.
fn is_plain(language: Language, node: NodeName, operation: &AnyRequest) -> bool {
    let own = words(operation.lab()).asked(language, node, operation);
    own.is_none() && !matches!(operation, AnyRequest::Connect(_))
}

/// Names the node, link or message that a common choice acts on. The text is empty for others.
fn object(language: Language, names: Names, choice: &Choice) -> String {
    match choice {
        Choice::Crash(node)
        | Choice::DestroyDisk(node)
        | Choice::Restart(node)
        | Choice::Pause(node)
        | Choice::Resume(node)
        | Choice::Fire { node, .. }
        | Choice::Operate { node, .. } => {
            let name = called(names.name(*node)).to_string();
            if name.ends_with(|last: char| last.is_ascii_digit()) {
                return name;
            }
            // Translators: {name} is the untranslated name of a node, such as "coordinator".
            say!(language, "the {name}")
        }
        Choice::Cut { from, to, both_ways } | Choice::Heal { from, to, both_ways } => {
            let arrow = if *both_ways { "↔" } else { "→" };
            format!("{} {arrow} {}", names.name(*from), names.name(*to))
        }
        Choice::Lose(id) | Choice::Hold(id) | Choice::Deliver(id) | Choice::Duplicate(id) => {
            let (from, to) = (names.name(id.from), names.name(id.to));
            say!(language, "a message from {from} to {to}")
        }
        _ => String::new(),
    }
}
