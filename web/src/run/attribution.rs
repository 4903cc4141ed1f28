//! Tells the user's choices from the script's: "You crashed n3. The story crashes n1."

use lockstep_core::lab::machine::Ask;
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::lab::{Choice, Names, Timed};
use lockstep_core::sim::process::NodeId;

use crate::run::Run;
use crate::words::{Language, choose, say, words};

/// A verb in the past tense for the user, and in the present tense for the script.
type Tenses = [&'static str; 2];

impl Run {
    /// Describes a choice that has just been applied, and says who made it. The script is named
    /// only once the user has made a choice too.
    pub(super) fn attributed(&self, language: Language, choice: &Choice) -> String {
        let names = self.session.names();
        let index = self.applied().iter().rposition(|(_, other)| other == choice);
        if index.is_some_and(|index| self.session.is_by_hand(index)) {
            return by_user(language, names, choice);
        }
        match phrase(language, names, choice).filter(|_| self.last_move().is_some()) {
            Some(([_, does], object)) => format!("{} {does} {object}.", self.script(language)),
            None => language.choice(names, choice),
        }
    }

    /// Describes the user's last move, and the first fault of the script after it.
    pub(crate) fn moves_in_words(&self, language: Language) -> Option<String> {
        let index = self.last_move()?;
        let own = by_user(language, self.session.names(), &self.session.choices()[index].1);
        Some(match self.scripted_fault(language, index) {
            Some(fault) => format!("{own} {fault}"),
            None => own,
        })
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
    pub(crate) fn applied(&self) -> &[Timed] {
        let choices = self.session.choices();
        &choices[..choices.partition_point(|(at, _)| *at < self.scene.moment)]
    }

    /// Returns the index of the user's last choice up to the cursor.
    fn last_move(&self) -> Option<usize> {
        (0..self.applied().len()).rfind(|index| self.session.is_by_hand(*index))
    }

    /// Describes the script's first fault after the choice at `index`, with its time if it is still
    /// ahead. Faults of one kind at the same time count as one.
    fn scripted_fault(&self, language: Language, index: usize) -> Option<String> {
        let later = self.session.choices().iter().enumerate().skip(index);
        let scripted = later.filter(|(index, _)| !self.session.is_by_hand(*index));
        let mut faults = scripted.filter_map(|(_, (at, choice))| {
            let is_fault = matches!(choice, Choice::Crash(_) | Choice::Pause(_)) || choice.cuts();
            Some((*at, is_fault.then(|| phrase(language, self.session.names(), choice))??))
        });
        let (at, (verb, object)) = faults.next()?;
        let alike = faults.take_while(|(other, it)| (other.time_us, it.0) == (at.time_us, verb));
        let objects: Vec<_> = [object].into_iter().chain(alike.map(|(_, it)| it.1)).collect();
        let fault = format!("{} {} {}", self.script(language), verb[1], language.listed(&objects));
        if at < self.scene.moment {
            return Some(fault + ".");
        }
        let time = language.brief(at.time_us);
        Some(say!(language, "{fault} at {time} s.", "{fault} pada {time} s."))
    }

    /// Names the script as the subject of a sentence.
    fn script(&self, language: Language) -> &'static str {
        if self.captions.is_empty() {
            choose!(language, "The script", "Skrip")
        } else {
            choose!(language, "The story", "Cerita")
        }
    }
}

/// Describes a choice of the user.
fn by_user(language: Language, names: Names, choice: &Choice) -> String {
    if let Some(([did, _], object)) = phrase(language, names, choice) {
        return say!(language, "You {did} {object}.", "Anda {did} {object}.");
    }
    let sentence = language.choice(names, choice);
    if matches!(choice, Choice::Manual(_)) {
        return sentence;
    }
    say!(language, "Your move: {sentence}", "Langkah Anda: {sentence}")
}

/// Returns the verb and the object of a common choice.
fn phrase(language: Language, names: Names, choice: &Choice) -> Option<(Tenses, String)> {
    let name = |node: &NodeId| names.name(*node).to_string();
    let link = |from, to, both_ways: bool| {
        format!("{} {} {}", name(from), if both_ways { "↔" } else { "→" }, name(to))
    };
    let (english, indonesian, object) = match choice {
        Choice::Crash(node) => (["crashed", "crashes"], "mematikan", name(node)),
        Choice::Restart(node) => (["restarted", "restarts"], "menghidupkan", name(node)),
        Choice::Pause(node) => (["paused", "pauses"], "menjeda", name(node)),
        Choice::Resume(node) => (["resumed", "resumes"], "melanjutkan", name(node)),
        Choice::Fire { node, .. } => (["timed out", "times out"], "menghabiskan timer", name(node)),
        Choice::Cut { from, to, both_ways } => {
            (["cut", "cuts"], "memutus", link(from, to, *both_ways))
        }
        Choice::Heal { from, to, both_ways } => {
            (["healed", "heals"], "memulihkan", link(from, to, *both_ways))
        }
        Choice::HealAll => {
            (["healed", "heals"], "memulihkan", say!(language, "all links", "semua jalur"))
        }
        Choice::Partition(_) => {
            let network = say!(language, "the network", "jaringan");
            (["partitioned", "partitions"], "mempartisi", network)
        }
        Choice::Lose(id) => {
            let (from, to) = (name(&id.from), name(&id.to));
            let message =
                say!(language, "a message from {from} to {to}", "pesan dari {from} ke {to}");
            (["dropped", "drops"], "menghilangkan", message)
        }
        Choice::Operate { node, operation } => {
            // A lab's own sentence for a request reads better than the request's text.
            let node = names.name(*node);
            let has_sentence = words(operation.lab()).asked(language, node, operation).is_some();
            if has_sentence || matches!(operation, Ask::Connect(_)) {
                return None;
            }
            let request = say!(language, "{node} to {operation}", "{node} untuk {operation}");
            (["asked", "asks"], "meminta", request)
        }
        _ => return None,
    };
    Some((choose!(language, english, [indonesian; 2]), object))
}
