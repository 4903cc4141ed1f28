//! The notice that tells a link's receiver which changes its sender made by hand.

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Names, Session, TimedChoice};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::Moment;

use crate::shared::words::{Language, append_sentence, say};

/// The number of changes that are spelled out. The timeline shows all of them.
const MAX_LISTED: usize = 3;

/// Returns the choices made by hand that lead to the cursor of `scenario`, which `session` has
/// opened. Later ones are left out, because a story may ask about them.
pub(crate) fn changes(scenario: &Scenario, session: &Session) -> Vec<TimedChoice> {
    let Some(cursor) = scenario.cursor else { return Vec::new() };
    let is_by_hand =
        |at: Moment| session.has_acted(at, Moment { taken: at.taken.saturating_add(1), ..at });
    let before = session.choices().iter().take_while(|(at, _)| *at < cursor.at);
    // A request's move also tells its client which server to ask.
    let is_part =
        |it: &Choice| matches!(it, Choice::Operate { operation: AnyRequest::Connect(_), .. });
    let changes = before.filter(|(at, choice)| is_by_hand(*at) && !is_part(choice));
    let changes: Vec<_> = changes.cloned().collect();
    // In a manual run, the taps are the run itself, and its strip already lists them.
    let is_led = changes.iter().any(|(_, choice)| matches!(choice, Choice::Manual(true)));
    if is_led { Vec::new() } else { changes }
}

impl Language {
    /// Describes the sender's changes, with their times.
    #[must_use]
    pub fn received(self, names: Names, changes: &[TimedChoice]) -> String {
        let mut text = say!(self, "The sender changed this run.");
        for (at, choice) in changes.iter().take(MAX_LISTED) {
            let (time, change) = (self.brief(at.time_us), self.choice(names, choice));
            append_sentence(&mut text, &say!(self, "At {time} s: {change}"));
        }
        let more = changes.len().saturating_sub(MAX_LISTED);
        if more > 0 {
            append_sentence(&mut text, &say!(self, "The timeline shows {more} more."));
        }
        text
    }
}
