//! The lock lab in words: what is going on, what clients are doing, what went wrong for them.

use lockstep_core::check::Assumption;
use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::protocol::client::transaction::Why;
use lockstep_core::labs::locks::protocol::command::{Cause, Refusal};
use lockstep_core::labs::locks::protocol::payload::Verdict;
use lockstep_core::labs::locks::protocol::policy::Victim;
use lockstep_core::labs::locks::situation::{Going, LockSituation};

use crate::words::{Language, choose, plural, say, sentences};

impl Language {
    /// The headline of the lock lab.
    #[must_use]
    pub fn lock_headline(self, view: &LocksView) -> String {
        let LockSituation { held, waiting, lost, going, .. } = &view.situation;
        match going {
            Going::Undecided { .. } if view.tables.len() > 1 => choose!(
                self,
                "One group has no leader with a majority",
                "Satu kelompok tanpa leader dengan mayoritas",
            )
            .to_owned(),
            Going::Undecided { .. } => choose!(
                self,
                "No leader with a majority: no new locks",
                "Tak ada leader dengan mayoritas: lock macet",
            )
            .to_owned(),
            Going::Deadlock { cycle, .. } => {
                let way = circle(cycle);
                // Translators: {way} is a cycle such as "c1 → c2 → c1".
                say!(self, "Deadlock: {way}", "Deadlock: {way}")
            }
            Going::Aborted { client, phantom: true, claimed: true, .. } => say!(
                self,
                "Phantom deadlock: {client} aborted",
                "Deadlock semu: {client} dibatalkan",
            ),
            Going::Aborted { client, phantom: true, .. } => say!(
                self,
                "{client} aborted, but not deadlocked",
                "{client} dibatalkan padahal tidak deadlock",
            ),
            Going::Aborted { client, cause, .. } => self.aborted_headline(*client, *cause),
            Going::Stale { client, .. } => say!(
                self,
                "{client} relies on a lock it has lost",
                "{client} mengira masih memegang lock",
            ),
            Going::Asleep { client, resource } => say!(
                self,
                "{client} is paused and holds {resource}",
                "{client} dijeda saat memegang {resource}",
            ),
            Going::Waiting { client, resource, holders } => match holders.as_slice() {
                [holder] => say!(
                    self,
                    "{client} waits for {holder}: {resource}",
                    "{client} menunggu {holder}: {resource}",
                ),
                [] => say!(
                    self,
                    "{client} waits for {resource}, but nothing blocks it",
                    "{client} menunggu {resource}, padahal tak terhalang",
                ),
                _ => say!(self, "{client} waits for {resource}", "{client} menunggu {resource}",),
            },
            Going::Queueing => {
                let held = self.locks_held(*held);
                // Translators: {held} is a phrase such as "2 locks held".
                say!(self, "{held}, {waiting} waiting", "{held}, {waiting} menunggu")
            }
            Going::LostUpdates => self.updates_lost(*lost),
            Going::Held => {
                let held = self.locks_held(*held);
                // Translators: {held} is a phrase such as "2 locks held".
                say!(self, "{held}, none waiting", "{held}, tak ada yang menunggu")
            }
            Going::Idle => choose!(
                self,
                "No locks held, no clients waiting",
                "Tak ada yang memegang atau menunggu lock",
            )
            .to_owned(),
        }
    }

    fn locks_held(self, held: u64) -> String {
        match held {
            0 => choose!(self, "No lock held", "Tak ada lock dipegang").to_owned(),
            _ => {
                plural!(self, held, "{held} lock held", "{held} locks held", "{held} lock dipegang")
            }
        }
    }

    /// Says how many updates are lost.
    pub(crate) fn updates_lost(self, lost: u64) -> String {
        match lost {
            1 => say!(self, "An update is lost", "Satu pembaruan hilang"),
            _ => plural!(
                self,
                lost,
                "{lost} update is lost",
                "{lost} updates are lost",
                "{lost} pembaruan hilang"
            ),
        }
    }

    fn aborted_headline(self, client: NodeName, cause: Cause) -> String {
        match cause {
            Cause::Deadlock => say!(
                self,
                "Deadlock found, {client} aborted",
                "Deadlock ditemukan, {client} dibatalkan",
            ),
            Cause::Died => say!(
                self,
                "Wait-die: {client} is younger, so it aborts",
                "Wait-die: {client} lebih muda, jadi dibatalkan",
            ),
            Cause::Wounded => say!(
                self,
                "Wound-wait: an older client aborts {client}",
                "Wound-wait: klien lebih tua membatalkan {client}",
            ),
            Cause::NoWait => say!(
                self,
                "No-wait: {client} is aborted at once",
                "No-wait: {client} langsung dibatalkan",
            ),
            Cause::WaitedTooLong => say!(
                self,
                "{client} waited too long and is aborted",
                "{client} terlalu lama menunggu, lalu dibatalkan",
            ),
        }
    }

    /// The remark below the headline of the lock lab.
    #[must_use]
    pub fn lock_remark(self, view: &LocksView) -> String {
        let LockSituation { going, features, .. } = &view.situation;
        match going {
            Going::Undecided { table } => {
                let table = view.tables.get(usize::from(*table));
                table.map_or_else(String::new, |table| self.remark(&table.raft))
            }
            Going::Deadlock { cycle, victim, soft, by_rule, unattended } => {
                let waits = self.waits_in_circle(cycle);
                let end = match (victim, unattended) {
                    (Some(victim), _) => {
                        let victim = self.yielder(*victim, features.victim, *by_rule);
                        // Translators: {victim} is "c2" or "c2, the youngest,".
                        say!(
                            self,
                            "{victim} will be aborted once the decision is committed.",
                            "{victim} akan dibatalkan begitu keputusannya di-commit.",
                        )
                    }
                    (None, Some(Assumption::NoDetection)) => choose!(
                        self,
                        "Detection is off, so only a timeout can end it.",
                        "Deteksi mati, jadi hanya timeout yang bisa mengakhirinya.",
                    )
                    .to_owned(),
                    (None, Some(missing)) => self.assumption(*missing).to_owned(),
                    (None, None) if *soft => choose!(
                        self,
                        "One of them is blocked only by queue order.",
                        "Salah satunya hanya terhalang urutan antrean.",
                    )
                    .to_owned(),
                    (None, None) => String::new(),
                };
                sentences([waits, end])
            }
            Going::Aborted { client, keeps: Some(resource), .. } => say!(
                self,
                "{client} still holds {resource}, so no other client can get it.",
                "{client} masih memegang {resource}, jadi klien lain tak bisa mendapatkannya.",
            ),
            Going::Aborted { client, cause, phantom, claimed, .. } => {
                let by_rule = !phantom && !claimed;
                let victim = self.yielder(*client, features.victim, by_rule);
                self.aborted_remark(&victim, *cause, *phantom && *claimed)
            }
            Going::Stale { resource, token, seen, .. } if view.vault.fencing => say!(
                self,
                "Its token #{token} for {resource} is stale. The highest token the store has seen \
                 is #{seen}.",
                "Token #{token} untuk {resource} sudah usang. Token tertinggi yang dilihat \
                 penyimpanan: #{seen}.",
            ),
            Going::Stale { resource, token, .. } => say!(
                self,
                "Its token #{token} for {resource} is stale, but with fencing off the store will \
                 accept its writes.",
                "Token #{token} untuk {resource} sudah usang, tetapi tanpa fencing penulisannya \
                 tetap diterima.",
            ),
            Going::Asleep { .. } => {
                let lease = self.duration(features.lease_us);
                // Translators: {lease} is a duration.
                say!(
                    self,
                    "It cannot renew its {lease} lease, and will not notice if the lease expires.",
                    "Ia tak bisa memperpanjang lease {lease}, dan tak akan tahu jika lease itu \
                     habis.",
                )
            }
            Going::LostUpdates => choose!(
                self,
                "Clients overwrote values that they had not read.",
                "Klien menimpa nilai yang belum dibacanya.",
            )
            .to_owned(),
            Going::Waiting { .. } | Going::Queueing | Going::Held | Going::Idle => {
                let raft = view.tables.first().map(|table| &table.raft);
                raft.map_or_else(String::new, |raft| {
                    let sentence = self.headline(raft);
                    say!(self, "{sentence}.", "{sentence}.")
                })
            }
        }
    }

    /// "c1 waits for c2, c2 for c1."
    fn waits_in_circle(self, cycle: &[NodeName]) -> String {
        let mut sentence = String::new();
        for (place, one) in cycle.iter().enumerate() {
            let next = cycle[(place + 1) % cycle.len()];
            sentence = match place {
                0 => say!(self, "{one} waits for {next}", "{one} menunggu {next}"),
                _ => {
                    // Translators: continues "c1 waits for c2" with the next client that waits.
                    say!(self, "{sentence}, {one} for {next}", "{sentence}, {one} menunggu {next}")
                }
            };
        }
        say!(self, "{sentence}.", "{sentence}.")
    }

    /// Who gives way, and by which rule it was chosen, if by one: "c2, the youngest,".
    fn yielder(self, victim: NodeName, rule: Victim, by_rule: bool) -> String {
        match rule {
            _ if !by_rule => victim.to_string(),
            Victim::Youngest => say!(
                self,
                "{victim}, the youngest,",
                "{victim}, yang termuda,",
                context = "subject of a sentence"
            ),
            Victim::Oldest => say!(
                self,
                "{victim}, the oldest,",
                "{victim}, yang tertua,",
                context = "subject of a sentence"
            ),
            Victim::FewestLocks => say!(
                self,
                "{victim}, with the fewest locks,",
                "{victim}, dengan lock paling sedikit,",
                context = "subject of a sentence"
            ),
            Victim::LeastWork => say!(
                self,
                "{victim}, with the least work,",
                "{victim}, dengan kerja paling sedikit,",
                context = "subject of a sentence"
            ),
        }
    }

    fn aborted_remark(self, victim: &str, cause: Cause, phantom: bool) -> String {
        match cause {
            Cause::Deadlock if phantom => choose!(
                self,
                "The collector merged graphs from different moments. That cycle never existed.",
                "Kolektor menggabungkan graf dari saat yang berbeda: siklus itu tak pernah ada.",
            )
            .to_owned(),
            // Translators: {victim} is "c2" or "c2, the youngest,".
            Cause::Deadlock => say!(
                self,
                "{victim} is the victim. It loses its locks and must start over.",
                "{victim} menjadi korban. Lock-nya dilepas dan ia harus mengulang.",
            ),
            Cause::Died => choose!(
                self,
                "Only an older transaction may wait. This one must start over.",
                "Hanya transaksi yang lebih tua boleh menunggu. Yang ini harus mengulang.",
            )
            .to_owned(),
            Cause::Wounded => choose!(
                self,
                "The older transaction takes the lock. The younger must start over.",
                "Transaksi yang lebih tua merebut lock. Yang lebih muda harus mengulang.",
            )
            .to_owned(),
            Cause::NoWait => choose!(
                self,
                "No client ever waits, so no cycle can form. This one will retry.",
                "Klien tak pernah menunggu, jadi tak ada siklus. Klien ini akan mencoba lagi.",
            )
            .to_owned(),
            Cause::WaitedTooLong => choose!(
                self,
                "A timeout cannot tell a deadlock from a long wait.",
                "Timeout tak bisa membedakan deadlock dari antrean yang lama.",
            )
            .to_owned(),
        }
    }

    /// What a client is doing, in a word.
    #[must_use]
    pub const fn doing(self, doing: Doing) -> &'static str {
        match doing {
            Doing::Idle => choose!(self, "idle", "diam", context = "what a lock client is doing"),
            Doing::Asking => {
                choose!(self, "asks", "meminta", context = "what a lock client is doing")
            }
            Doing::Waiting => {
                choose!(self, "waits", "menunggu", context = "what a lock client is doing")
            }
            Doing::Reading => {
                choose!(self, "reads", "membaca", context = "what a lock client is doing")
            }
            Doing::Writing => {
                choose!(self, "writes", "menulis", context = "what a lock client is doing")
            }
            Doing::Working => {
                choose!(self, "works", "bekerja", context = "what a lock client is doing")
            }
            Doing::LettingGo => {
                choose!(self, "releases", "melepas", context = "what a lock client is doing")
            }
            Doing::BackingOff => choose!(self, "backs off", "mundur"),
            Doing::Resting => {
                choose!(self, "rests", "rehat", context = "what a lock client is doing")
            }
        }
    }

    /// What went wrong for a client, in a few words.
    #[must_use]
    pub const fn mishap(self, why: Why) -> &'static str {
        match why {
            Why::Refused(refusal) => self.lock_refusal(refusal),
            Why::TimedOut => {
                choose!(self, "timed out", "timeout", context = "why an attempt failed")
            }
            Why::Judged(Verdict::Stale { .. }) => choose!(self, "stale token", "token usang"),
            Why::Judged(Verdict::Unheard { .. }) => {
                choose!(self, "unknown token", "token tak dikenal")
            }
            Why::Judged(Verdict::SharedOnly) => {
                choose!(self, "no exclusive lock", "bukan exclusive lock")
            }
            Why::Judged(Verdict::UnknownResource) => self.lock_refusal(Refusal::UnknownResource),
            Why::Judged(Verdict::Read { .. } | Verdict::Wrote) => {
                choose!(self, "done", "selesai")
            }
            Why::Aborted(Some(cause)) => self.abort_cause(cause),
            Why::Aborted(None) => {
                choose!(self, "aborted", "dibatalkan", context = "a lock client's transaction")
            }
            Why::SoldOut => choose!(self, "sold out", "habis", context = "why an attempt failed"),
            Why::LostSession => choose!(self, "session ended", "sesi berakhir"),
        }
    }

    /// Why an attempt was aborted, in a word or two.
    #[must_use]
    pub const fn abort_cause(self, cause: Cause) -> &'static str {
        match cause {
            Cause::Deadlock => choose!(self, "deadlock", "deadlock"),
            Cause::Died => choose!(self, "died (wait-die)", "mati (wait-die)"),
            Cause::Wounded => {
                choose!(self, "wounded", "dilukai", context = "why an attempt failed")
            }
            Cause::NoWait => {
                choose!(self, "no waiting", "dilarang menunggu", context = "why an attempt failed")
            }
            Cause::WaitedTooLong => choose!(self, "waited too long", "terlalu lama"),
        }
    }

    /// Why something was refused, in a few words.
    #[must_use]
    pub const fn lock_refusal(self, refusal: Refusal) -> &'static str {
        match refusal {
            Refusal::NotHeld => {
                choose!(self, "not held", "tidak dipegang", context = "why an attempt failed")
            }
            Refusal::NothingToUpgrade => {
                choose!(self, "nothing to upgrade", "tak bisa di-upgrade")
            }
            Refusal::NotExclusive => choose!(self, "not exclusive", "bukan eksklusif"),
            Refusal::UnknownResource => choose!(self, "no such name", "tidak dikenal"),
            Refusal::WouldWait => choose!(self, "would have to wait", "harus menunggu"),
            Refusal::SessionOver => choose!(self, "session ended", "sesi berakhir"),
            Refusal::AttemptOver => choose!(self, "attempt ended", "percobaan berakhir"),
            Refusal::Waiting => choose!(self, "already waiting", "sudah menunggu"),
            Refusal::Overtaken => {
                choose!(self, "superseded", "sudah digantikan", context = "why an attempt failed")
            }
        }
    }

    /// The same as [`table_of`](Self::table_of), in fewer words.
    #[must_use]
    pub fn table_shortly(self, server: NodeName, applied: u64, agree: u8, all: usize) -> String {
        say!(
            self,
            "{server}: entry {applied} ({agree} of {all})",
            "{server}: entri {applied} ({agree} dari {all})",
        )
    }

    /// Whose table is shown, and how many have the same.
    #[must_use]
    pub fn table_of(self, server: NodeName, applied: u64, agree: u8, all: usize) -> String {
        plural!(
            self,
            all,
            "{server}'s table · entry {applied} applied on {agree} of {all} server",
            "{server}'s table · entry {applied} applied on {agree} of {all} servers",
            "Tabel {server} · entri {applied} diterapkan {agree} dari {all} server",
        )
    }
}

/// "c1 → c2 → c1".
fn circle(cycle: &[NodeName]) -> String {
    let names = cycle.iter().chain(cycle.first()).map(ToString::to_string);
    names.collect::<Vec<_>>().join(" → ")
}
