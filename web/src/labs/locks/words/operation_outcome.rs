//! What became of what a client wanted to lock, in words.

use lockstep_core::labs::locks::operation_outcome::{Became, Wait};
use lockstep_core::labs::locks::protocol::command::Cause;

use crate::words::{Language, choose, say};

impl Language {
    /// What is told below: which locks a client got, and who was in its way.
    #[must_use]
    pub const fn its_locks(self) -> &'static str {
        choose!(self, "Its locks in this transaction", "Lock-nya dalam transaksi ini")
    }

    /// What became of a wish.
    #[must_use]
    pub fn lock_became(self, became: &Became) -> String {
        match became {
            Became::Granted { resource, token } => say!(
                self,
                "It gets {resource} (token #{token}).",
                "Ia mendapat {resource} (token #{token}).",
            ),
            Became::Queued { resource, holders } if holders.is_empty() => say!(
                self,
                "It waits for {resource}, behind others.",
                "Ia menunggu {resource}, di belakang yang lain.",
            ),
            Became::Queued { resource, holders } => {
                let holders = self.list(holders);
                say!(
                    self,
                    "It waits for {resource}: held by {holders}.",
                    "Ia menunggu {resource}: dipegang {holders}.",
                )
            }
            Became::Refused { resource, refusal } => {
                let why = self.lock_refusal(*refusal);
                say!(self, "It is refused {resource}: {why}.", "{resource} ditolak: {why}.")
            }
            Became::TimedOut { resource } => say!(
                self,
                "It has waited for {resource} in vain.",
                "Ia menunggu {resource} dengan sia-sia.",
            ),
            Became::Aborted { cause, waits } => self.lock_aborted(*cause, waits),
        }
    }

    fn lock_aborted(self, cause: Cause, waits: &[Wait]) -> String {
        match (cause, waits) {
            (Cause::Deadlock, [_, ..]) => {
                let wait = |Wait { client, resource, holder }: &Wait| {
                    say!(
                        self,
                        "{client} waited for {resource}, which {holder} had",
                        "{client} menunggu {resource} milik {holder}",
                    )
                };
                let circle: Vec<String> = waits.iter().map(wait).collect();
                let circle = circle.join(", ");
                say!(
                    self,
                    "Aborted to break a deadlock: {circle}.",
                    "Dibatalkan untuk memecah deadlock: {circle}.",
                )
            }
            (Cause::Died, [Wait { resource, holder, .. }, ..]) => say!(
                self,
                "Aborted: {holder} has {resource}, is older, and may not be waited for.",
                "Dibatalkan: {holder} memegang {resource}, lebih tua, dan tak boleh ditunggu.",
            ),
            (Cause::Wounded, [Wait { client, resource, .. }, ..]) => say!(
                self,
                "Aborted: {client} is older, and wants {resource}.",
                "Dibatalkan: {client} lebih tua, dan menginginkan {resource}.",
            ),
            (Cause::NoWait, [Wait { resource, holder, .. }, ..]) => say!(
                self,
                "Aborted: {holder} has {resource}, and nobody may wait here.",
                "Dibatalkan: {holder} memegang {resource}, dan di sini tak boleh menunggu.",
            ),
            (Cause::WaitedTooLong, [Wait { resource, holder, .. }, ..]) => say!(
                self,
                "Aborted: it had waited too long for {resource}, which {holder} had.",
                "Dibatalkan: terlalu lama menunggu {resource} yang dipegang {holder}.",
            ),
            (cause, []) => {
                let cause = self.abort_cause(cause);
                say!(self, "Aborted: {cause}.", "Dibatalkan: {cause}.")
            }
        }
    }
}
