//! The outcomes of a client's lock requests.

use lockstep_core::labs::locks::operation_outcome::{Became, Wait};
use lockstep_core::labs::locks::protocol::command::Cause;

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Introduces the list of a client's locks and of the clients that blocked it.
    #[must_use]
    pub fn its_locks(self) -> &'static str {
        tr!(self, "Its locks in this transaction")
    }

    /// Describes the outcome of a lock request.
    #[must_use]
    pub fn lock_became(self, became: &Became) -> String {
        match became {
            Became::Granted { resource, token } => {
                say!(self, "It gets {resource} (token #{token}).")
            }
            Became::Queued { resource, holders } if holders.is_empty() => {
                say!(self, "It waits for {resource}, behind others.")
            }
            Became::Queued { resource, holders } => {
                let holders = self.list(holders);
                say!(self, "It waits for {resource}: held by {holders}.")
            }
            Became::Refused { resource, refusal } => {
                let why = self.lock_refusal(*refusal);
                say!(self, "Its request for {resource} is refused: {why}.")
            }
            Became::TimedOut { resource } => say!(self, "Its wait for {resource} times out."),
            Became::Aborted { cause, waits } => self.lock_aborted(*cause, waits),
        }
    }

    fn lock_aborted(self, cause: Cause, waits: &[Wait]) -> String {
        match (cause, waits) {
            (Cause::Deadlock, [_, ..]) => {
                let wait = |Wait { client, resource, holder }: &Wait| {
                    say!(self, "{client} waited for {resource}, which {holder} held")
                };
                let circle: Vec<String> = waits.iter().map(wait).collect();
                let circle = self.clauses(&circle);
                // Translators: {circle} lists clauses such as "c1 waited for x, which c2 held".
                say!(self, "Aborted to break a deadlock: {circle}.")
            }
            (Cause::Died, [Wait { resource, holder, .. }, ..]) => say!(
                self,
                "Aborted: {holder} holds {resource} and is older, so wait-die forbids waiting.",
            ),
            (Cause::Wounded, [Wait { client, resource, .. }, ..]) => {
                say!(self, "Aborted: {client} is older and needs {resource}.")
            }
            (Cause::NoWait, [Wait { resource, holder, .. }, ..]) => {
                say!(self, "Aborted: {holder} holds {resource}, and the policy forbids waiting.")
            }
            (Cause::WaitedTooLong, [Wait { resource, holder, .. }, ..]) => {
                say!(self, "Aborted: it waited too long for {resource}, which {holder} held.")
            }
            (cause, []) => {
                let cause = self.abort_cause(cause);
                say!(self, "Aborted: {cause}.")
            }
        }
    }
}
