//! What the lock manager, its clients and the vault say of what they do: one sentence for each kind
//! of note.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::locks::fields::owner_name;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::note::Note;

use crate::words::{Language, choose, say};

impl Language {
    pub(crate) fn lock_note(self, names: Names, node: NodeName, note: &Note) -> String {
        match note {
            Note::Granted { .. }
            | Note::Queued { .. }
            | Note::Released { .. }
            | Note::Downgraded { .. }
            | Note::Refused { .. } => self.table_note(names, node, note),
            Note::TimedOut { .. }
            | Note::Aborted { .. }
            | Note::Expired { .. }
            | Note::DeadlockFound { .. }
            | Note::Overtook { .. }
            | Note::Void { .. }
            | Note::CycleGathered { .. } => self.leader_task_note(names, node, note),
            Note::Began { .. }
            | Note::Ended { .. }
            | Note::GaveUp { .. }
            | Note::BackedOff { .. }
            | Note::Holds { .. }
            | Note::LostSession => self.locker_note(node, note),
            Note::Wrote { .. }
            | Note::Read { .. }
            | Note::Stale { .. }
            | Note::SharedOnly { .. }
            | Note::Unheard { .. } => self.vault_note(names, note),
        }
    }

    /// A mode, before the word for a lock.
    const fn mode(self, mode: Mode) -> &'static str {
        match mode {
            Mode::Shared => choose!(self, "shared", "shared", context = "lock mode"),
            Mode::Exclusive => choose!(self, "exclusive", "exclusive", context = "lock mode"),
        }
    }

    fn table_note(self, names: Names, node: NodeName, note: &Note) -> String {
        match note {
            Note::Granted { owner, resource, mode, token } => {
                let (owner, mode) = (owner_name(*owner, names), self.mode(*mode));
                say!(
                    self,
                    "{node} grants {resource} ({mode}) to {owner}, with token {token}.",
                    "{node} memberi {owner} {mode} lock pada {resource}, dengan token {token}.",
                )
            }
            Note::Queued { owner, resource, mode, ahead } => {
                let (owner, mode) = (owner_name(*owner, names), self.mode(*mode));
                match ahead {
                    0 => say!(
                        self,
                        "{owner} waits for {resource} ({mode}), first in the queue.",
                        "{owner} menunggu {resource} ({mode}), paling depan di antrean.",
                    ),
                    _ => say!(
                        self,
                        "{owner} waits for {resource} ({mode}), with {ahead} ahead in the queue.",
                        "{owner} menunggu {resource} ({mode}), di belakang {ahead} klien lain.",
                    ),
                }
            }
            Note::Released { owner, resource } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "{owner} no longer holds {resource}.",
                    "{owner} tak lagi memegang {resource}.",
                )
            }
            Note::Downgraded { owner, resource } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "{owner}'s lock on {resource} is downgraded to shared.",
                    "Lock {resource} milik {owner} menjadi shared lock.",
                )
            }
            Note::Refused { owner, refusal } => {
                let (owner, why) = (owner_name(*owner, names), self.lock_refusal(*refusal));
                // Translators: {why} is a few words, such as "not held".
                say!(self, "{node} refuses {owner}: {why}.", "{node} menolak {owner}: {why}.")
            }
            _ => String::new(),
        }
    }

    fn leader_task_note(self, names: Names, node: NodeName, note: &Note) -> String {
        match note {
            Note::TimedOut { owner } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "{owner}'s lock request times out.",
                    "Permintaan lock {owner} terkena timeout.",
                )
            }
            Note::Aborted { owner, cause } => {
                let (owner, why) = (owner_name(*owner, names), self.abort_cause(*cause));
                // Translators: {why} is a few words, such as "deadlock".
                say!(
                    self,
                    "{owner}'s transaction is aborted: {why}.",
                    "Transaksi {owner} dibatalkan: {why}.",
                )
            }
            Note::Expired { owner } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "{owner}'s lease is declared expired, so its session ends.",
                    "Lease {owner} dinyatakan habis, jadi sesinya berakhir.",
                )
            }
            Note::DeadlockFound { length, victim: Some(victim) } => {
                let victim = owner_name(*victim, names);
                say!(
                    self,
                    "{node} finds a cycle of {length} clients and proposes to abort {victim}.",
                    "{node} menemukan siklus {length} klien dan mengusulkan pembatalan {victim}.",
                )
            }
            Note::DeadlockFound { length, victim: None } => say!(
                self,
                "{node} finds a cycle of {length} clients. Reordering a queue will break it.",
                "{node} menemukan siklus {length} klien. Mengubah urutan antrean cukup untuk \
                 memutusnya.",
            ),
            Note::Overtook { owner, before } => {
                let (owner, before) = (owner_name(*owner, names), owner_name(*before, names));
                say!(
                    self,
                    "{owner} moves ahead of {before} in the queue, so no abort is needed.",
                    "{owner} menyalip {before} di antrean, tanpa korban.",
                )
            }
            Note::Void { owner } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The proposal about {owner} is out of date and is skipped.",
                    "Usulan tentang {owner} sudah tidak berlaku, jadi dilewati.",
                )
            }
            Note::CycleGathered { length, victim } => {
                let victim = owner_name(*victim, names);
                say!(
                    self,
                    "{node} merges the graphs, finds a cycle of {length} clients, and picks \
                     {victim} as the victim.",
                    "{node} menggabungkan graf, menemukan siklus {length} klien, dan memilih \
                     {victim} sebagai korban.",
                )
            }
            _ => String::new(),
        }
    }

    fn locker_note(self, node: NodeName, note: &Note) -> String {
        match note {
            Note::Began { transaction, attempt: 1 } => say!(
                self,
                "{node} begins transaction {transaction}.",
                "{node} memulai transaksi {transaction}.",
            ),
            Note::Began { transaction, attempt } => say!(
                self,
                "{node} retries transaction {transaction}: attempt {attempt}.",
                "{node} mengulang transaksi {transaction}: percobaan {attempt}.",
            ),
            Note::Ended { transaction } => say!(
                self,
                "{node}'s transaction {transaction} is done.",
                "Transaksi {transaction} milik {node} selesai.",
            ),
            Note::GaveUp { transaction } => say!(
                self,
                "{node} gives up on transaction {transaction}.",
                "{node} menyerah pada transaksi {transaction}.",
            ),
            Note::BackedOff { transaction, delay_us } => {
                let delay = self.duration(*delay_us);
                say!(
                    self,
                    "{node} backs off for {delay} before retrying transaction {transaction}.",
                    "{node} menunggu {delay} sebelum mengulang transaksi {transaction}.",
                )
            }
            Note::Holds { resource, token } => say!(
                self,
                "{node} now holds {resource}, with token {token}.",
                "{node} mendapat {resource}, dengan token {token}.",
            ),
            Note::LostSession => say!(
                self,
                "{node} learns that its session has ended and its locks are gone.",
                "{node} diberi tahu bahwa sesinya berakhir dan semua lock-nya hilang.",
            ),
            _ => String::new(),
        }
    }

    fn vault_note(self, names: Names, note: &Note) -> String {
        match note {
            Note::Wrote { owner, resource, token } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store accepts {owner}'s write to {resource}, token {token}.",
                    "Penyimpanan menerima penulisan {owner} ke {resource}, token {token}.",
                )
            }
            Note::Read { owner, resource, token } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store lets {owner} read {resource}, token {token}.",
                    "Penyimpanan mengizinkan {owner} membaca {resource}, token {token}.",
                )
            }
            Note::Stale { owner, resource, token, seen } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store refuses {owner}'s token {token} for {resource}: it has seen {seen}.",
                    "Penyimpanan menolak token {token} dari {owner} untuk {resource}: sudah ada \
                     {seen}.",
                )
            }
            Note::SharedOnly { owner, resource, .. } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store refuses {owner}'s write to {resource}: its lock is not exclusive.",
                    "Penyimpanan menolak penulisan {owner} ke {resource}: lock-nya bukan \
                     exclusive.",
                )
            }
            Note::Unheard { owner, resource, token } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store does not know token {token} for {resource} yet, so {owner} must \
                     retry.",
                    "Penyimpanan belum mengenal token {token} untuk {resource}, jadi {owner} harus \
                     mencoba lagi.",
                )
            }
            _ => String::new(),
        }
    }
}
