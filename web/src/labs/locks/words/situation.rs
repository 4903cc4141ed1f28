//! The lock lab's headline, and the states and failures of its clients.

use lockstep_core::check::Assumption;
use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::protocol::client::transaction::Why;
use lockstep_core::labs::locks::protocol::command::{Cause, Refusal};
use lockstep_core::labs::locks::protocol::payload::Verdict;
use lockstep_core::labs::locks::protocol::policy::Victim;
use lockstep_core::labs::locks::situation::{LockSituation, Status};

use crate::shared::words::{Language, plural, say, tr};

impl Language {
    #[must_use]
    pub fn lock_headline(self, view: &LocksView) -> String {
        let LockSituation { held, waiting, lost, going, .. } = &view.situation;
        match going {
            Status::Undecided { .. } if view.tables.len() > 1 => {
                tr!(self, "One group has no leader with a majority").to_owned()
            }
            Status::Undecided { .. } => {
                tr!(self, "No leader with a majority: no new locks").to_owned()
            }
            Status::Deadlock { cycle, .. } => self.deadlock_headline(cycle),
            Status::Aborted { client, phantom: true, claimed: true, .. } => {
                say!(self, "Phantom deadlock: {client} aborted")
            }
            Status::Aborted { client, phantom: true, .. } => {
                say!(self, "{client} aborted, but not deadlocked")
            }
            Status::Aborted { client, cause, .. } => self.aborted_headline(*client, *cause),
            Status::Stale { client, .. } => say!(self, "{client} relies on a lock it has lost"),
            Status::Asleep { client, resource } => {
                say!(self, "{client} is paused and holds {resource}")
            }
            Status::Waiting { client, resource, holders } => match holders.as_slice() {
                [holder] => say!(self, "{client} waits for {holder}: {resource}"),
                [] => say!(self, "{client} waits for {resource}, but nothing blocks it"),
                _ => say!(self, "{client} waits for {resource}"),
            },
            Status::Queueing => {
                let held = self.locks_held(*held);
                // Translators: {held} is a phrase such as "2 locks held".
                say!(self, "{held}, {waiting} waiting")
            }
            Status::LostUpdates => self.updates_lost(*lost),
            Status::Held | Status::Idle if let Some((client, resource)) = only_request(view) => {
                say!(self, "{client} asks for {resource}")
            }
            Status::Held => {
                let held = self.locks_held(*held);
                // Translators: {held} is a phrase such as "2 locks held".
                say!(self, "{held}, none waiting")
            }
            Status::Idle => tr!(self, "No locks held, no clients waiting").to_owned(),
        }
    }

    fn locks_held(self, held: u64) -> String {
        match held {
            0 => tr!(self, "No lock held").to_owned(),
            _ => {
                plural!(self, held, "{held} lock held", "{held} locks held")
            }
        }
    }

    /// Says how many updates are lost.
    pub(crate) fn updates_lost(self, lost: u64) -> String {
        match lost {
            1 => say!(self, "An update is lost"),
            _ => plural!(self, lost, "{lost} update is lost", "{lost} updates are lost"),
        }
    }

    fn aborted_headline(self, client: NodeName, cause: Cause) -> String {
        match cause {
            Cause::Deadlock => say!(self, "Deadlock found, {client} aborted"),
            Cause::Died => say!(self, "Wait-die: {client} is younger, so it aborts"),
            Cause::Wounded => say!(self, "Wound-wait: an older client aborts {client}"),
            Cause::NoWait => say!(self, "No-wait: {client} is aborted at once"),
            Cause::WaitedTooLong => say!(self, "{client} waited too long and is aborted"),
        }
    }

    /// Returns the remark below the headline.
    #[must_use]
    pub fn lock_remark(self, view: &LocksView) -> String {
        let LockSituation { going, features, .. } = &view.situation;
        match going {
            Status::Undecided { table } => {
                let table = view.tables.get(usize::from(*table));
                table.map_or_else(String::new, |table| self.remark(&table.raft))
            }
            Status::Deadlock { victim, soft, by_rule, unattended, .. } => {
                match (victim, unattended) {
                    (Some(victim), _) => {
                        let victim = self.yielder(*victim, features.victim, *by_rule);
                        // Translators: {victim} is "c2" or "c2, the youngest,".
                        say!(self, "{victim} will be aborted once the decision is committed.")
                    }
                    (None, Some(Assumption::NoDetection)) => {
                        tr!(self, "Detection is off, so only a timeout can end it.").to_owned()
                    }
                    (None, Some(missing)) => self.assumption(*missing).to_owned(),
                    (None, None) if let Some(victim) = view.next_victim => {
                        let victim = self.yielder(victim, features.victim, true);
                        // Translators: {victim} is "c2" or "c2, the youngest,".
                        say!(self, "{victim} will be aborted once the leader finds the cycle.")
                    }
                    (None, None) if *soft => {
                        tr!(self, "One of them is blocked only by queue order.").to_owned()
                    }
                    (None, None) => String::new(),
                }
            }
            Status::Aborted { client, keeps: Some(resource), .. } => {
                say!(self, "{client} still holds {resource}, so no other client can get it.")
            }
            Status::Aborted { client, cause, phantom, claimed, .. } => {
                let by_rule = !phantom && !claimed;
                let victim = self.yielder(*client, features.victim, by_rule);
                self.aborted_remark(&victim, *cause, *phantom && *claimed)
            }
            Status::Stale { resource, token, seen, .. } if view.vault.fencing => say!(
                self,
                "Its token #{token} for {resource} is stale. The highest token the store has seen \
                 is #{seen}.",
            ),
            Status::Stale { resource, token, .. } => say!(
                self,
                "Its token #{token} for {resource} is stale, but with fencing off the store will \
                 accept its writes.",
            ),
            Status::Asleep { .. } => {
                let lease = self.duration(features.lease_us);
                // Translators: {lease} is a duration.
                say!(
                    self,
                    "It cannot renew its {lease} lease, and will not notice if the lease expires.",
                )
            }
            Status::LostUpdates => {
                tr!(self, "Clients overwrote values that they had not read.").to_owned()
            }
            Status::Waiting { .. } | Status::Queueing | Status::Held | Status::Idle => {
                let raft = view.tables.first().map(|table| &table.raft);
                raft.map_or_else(String::new, |raft| {
                    let sentence = self.headline(raft);
                    say!(self, "{sentence}.")
                })
            }
        }
    }

    /// Says who waits for whom in a deadlock.
    pub(crate) fn deadlock_headline(self, cycle: &[NodeName]) -> String {
        if let [one, other] = cycle {
            return say!(self, "{one} waits for {other}, and {other} waits for {one}: a deadlock.");
        }
        let mut sentence = String::new();
        for (place, one) in cycle.iter().enumerate() {
            let next = cycle[(place + 1) % cycle.len()];
            sentence = match place {
                0 => say!(self, "{one} waits for {next}"),
                _ => {
                    // Translators: continues "c1 waits for c2" with the next client that waits.
                    say!(self, "{sentence}, {one} for {next}")
                }
            };
        }
        // Translators: {sentence} is "c1 waits for c2, c2 for c3, c3 for c1".
        say!(self, "{sentence}: a deadlock.")
    }

    /// Names the victim, with the rule that chose it if there is one: "c2, the youngest,".
    fn yielder(self, victim: NodeName, rule: Victim, by_rule: bool) -> String {
        match rule {
            _ if !by_rule => victim.to_string(),
            Victim::Youngest => {
                say!(self, "{victim}, the youngest,", context = "subject of a sentence")
            }
            Victim::Oldest => {
                say!(self, "{victim}, the oldest,", context = "subject of a sentence")
            }
            Victim::FewestLocks => {
                say!(self, "{victim}, with the fewest locks,", context = "subject of a sentence")
            }
            Victim::LeastWork => {
                say!(self, "{victim}, with the least work,", context = "subject of a sentence")
            }
        }
    }

    fn aborted_remark(self, victim: &str, cause: Cause, phantom: bool) -> String {
        match cause {
            Cause::Deadlock if phantom => tr!(
                self,
                "The collector merged graphs from different moments. That cycle never existed.",
            )
            .to_owned(),
            // Translators: {victim} is "c2" or "c2, the youngest,".
            Cause::Deadlock => {
                say!(self, "{victim} is the victim. It loses its locks and must start over.")
            }
            Cause::Died => {
                tr!(self, "Only an older transaction may wait. This one must start over.")
                    .to_owned()
            }
            Cause::Wounded => {
                tr!(self, "The older transaction takes the lock. The younger must start over.")
                    .to_owned()
            }
            Cause::NoWait => {
                tr!(self, "No client ever waits, so no cycle can form. This one will retry.")
                    .to_owned()
            }
            Cause::WaitedTooLong => {
                tr!(self, "A timeout cannot tell a deadlock from a long wait.").to_owned()
            }
        }
    }

    /// Names a client's activity in a word.
    #[must_use]
    pub fn doing(self, doing: ClientStatus) -> &'static str {
        match doing {
            ClientStatus::Idle => tr!(self, "idle", context = "what a lock client is doing"),
            ClientStatus::Asking => {
                tr!(self, "asks", context = "what a lock client is doing")
            }
            ClientStatus::Waiting => {
                tr!(self, "waits", context = "what a lock client is doing")
            }
            ClientStatus::Reading => {
                tr!(self, "reads", context = "what a lock client is doing")
            }
            ClientStatus::Writing => {
                tr!(self, "writes", context = "what a lock client is doing")
            }
            ClientStatus::Working => {
                tr!(self, "works", context = "what a lock client is doing")
            }
            ClientStatus::LettingGo => {
                tr!(self, "releases", context = "what a lock client is doing")
            }
            ClientStatus::BackingOff => tr!(self, "backs off"),
            ClientStatus::Resting => {
                tr!(self, "rests", context = "what a lock client is doing")
            }
        }
    }

    /// Describes a client's failure in a few words.
    #[must_use]
    pub fn mishap(self, why: Why) -> &'static str {
        match why {
            Why::Refused(refusal) => self.lock_refusal(refusal),
            Why::TimedOut => {
                tr!(self, "timed out", context = "why an attempt failed")
            }
            Why::Judged(Verdict::Stale { .. }) => tr!(self, "stale token"),
            Why::Judged(Verdict::Unheard { .. }) => {
                tr!(self, "unknown token")
            }
            Why::Judged(Verdict::SharedOnly) => {
                tr!(self, "no exclusive lock")
            }
            Why::Judged(Verdict::UnknownResource) => self.lock_refusal(Refusal::UnknownResource),
            Why::Judged(Verdict::Read { .. } | Verdict::Wrote) => {
                tr!(self, "done")
            }
            Why::Aborted(Some(cause)) => self.abort_cause(cause),
            Why::Aborted(None) => {
                tr!(self, "aborted", context = "a lock client's transaction")
            }
            Why::SoldOut => tr!(self, "sold out", context = "why an attempt failed"),
            Why::LostSession => tr!(self, "session ended"),
        }
    }

    /// Names the cause of an abort in a word or two.
    #[must_use]
    pub fn abort_cause(self, cause: Cause) -> &'static str {
        match cause {
            Cause::Deadlock => tr!(self, "deadlock"),
            Cause::Died => tr!(self, "died (wait-die)"),
            Cause::Wounded => {
                tr!(self, "wounded", context = "why an attempt failed")
            }
            Cause::NoWait => {
                tr!(self, "no waiting", context = "why an attempt failed")
            }
            Cause::WaitedTooLong => tr!(self, "waited too long"),
        }
    }

    /// Gives the reason for a refusal in a few words.
    #[must_use]
    pub fn lock_refusal(self, refusal: Refusal) -> &'static str {
        match refusal {
            Refusal::NotHeld => {
                tr!(self, "not held", context = "why an attempt failed")
            }
            Refusal::NothingToUpgrade => {
                tr!(self, "nothing to upgrade")
            }
            Refusal::NotExclusive => tr!(self, "not exclusive"),
            Refusal::UnknownResource => tr!(self, "no such name"),
            Refusal::WouldWait => tr!(self, "would have to wait"),
            Refusal::SessionOver => tr!(self, "session ended"),
            Refusal::AttemptOver => tr!(self, "attempt ended"),
            Refusal::Waiting => tr!(self, "already waiting"),
            Refusal::Overtaken => {
                tr!(self, "superseded", context = "why an attempt failed")
            }
        }
    }

    /// Shortens [`table_of`](Self::table_of).
    #[must_use]
    pub fn table_shortly(self, server: NodeName, applied: u64, agree: u8, all: usize) -> String {
        say!(self, "{server}: entry {applied} ({agree} of {all})")
    }

    /// Says whose table is shown, and how many servers have the same.
    #[must_use]
    pub fn table_of(self, server: NodeName, applied: u64, agree: u8, all: usize) -> String {
        plural!(
            self,
            all,
            "{server}'s table · entry {applied} applied on {agree} of {all} server",
            "{server}'s table · entry {applied} applied on {agree} of {all} servers",
        )
    }
}

/// Returns the only client whose request for a lock is on its way, and the resource.
fn only_request(view: &LocksView) -> Option<(NodeName, &str)> {
    let asking =
        view.clients.iter().filter(|client| client.up && client.doing == ClientStatus::Asking);
    let mut requests = asking.filter_map(|it| Some((it.name, &*it.waits.as_ref()?.resource)));
    requests.next().filter(|_| requests.next().is_none())
}
