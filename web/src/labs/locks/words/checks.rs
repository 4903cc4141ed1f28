//! What the checks of the lock manager check.

use lockstep_core::labs::locks::checks::LockCheck;

use crate::words::{Language, choose};

impl Language {
    /// The name of a check of the lock manager, and what it says about the run.
    pub(crate) const fn lock_check(self, check: LockCheck) -> [&'static str; 2] {
        match check {
            LockCheck::MutualExclusion => [
                choose!(self, "Mutual exclusion", "Mutual exclusion"),
                choose!(
                    self,
                    "The store accepts operations in the order in which locks were granted. This \
                     needs fencing.",
                    "Penyimpanan menerima operasi sesuai urutan pemberian lock. Ini butuh fencing.",
                ),
            ],
            LockCheck::Compatibility => [
                choose!(self, "Compatible holders", "Pemegang kompatibel"),
                choose!(
                    self,
                    "No lock table shows another holder alongside an exclusive holder.",
                    "Di semua tabel lock, exclusive lock hanya punya satu pemegang.",
                ),
            ],
            LockCheck::TokensGrow => [
                choose!(self, "Tokens increase", "Token selalu naik"),
                choose!(
                    self,
                    "Each grant has a higher token than all earlier grants.",
                    "Setiap lock diberikan dengan token yang lebih tinggi dari semua token \
                     sebelumnya.",
                ),
            ],
            LockCheck::TablesAgree => [
                choose!(self, "Tables agree", "Semua tabel sama"),
                choose!(
                    self,
                    "Servers that have applied the same entries have the same table.",
                    "Server yang telah menerapkan entri yang sama memiliki tabel yang sama.",
                ),
            ],
            LockCheck::GrantsStand => [
                choose!(self, "Grants persist", "Lock tidak dicabut"),
                choose!(
                    self,
                    "A client keeps a lock until it releases it, is aborted, or loses its session.",
                    "Klien memegang lock sampai ia melepasnya, transaksinya dibatalkan, atau \
                     sesinya berakhir.",
                ),
            ],
            LockCheck::NothingLeftBehind => [
                choose!(self, "Nothing left behind", "Tak ada yang tertinggal"),
                choose!(
                    self,
                    "After an abort or the end of its session, a client neither holds nor waits \
                     for a lock.",
                    "Setelah dibatalkan atau sesinya berakhir, klien tidak lagi memegang atau \
                     menunggu lock.",
                ),
            ],
            LockCheck::NoLostWakeUp => [
                choose!(self, "No lost wake-up", "Tak ada yang lupa dibangunkan"),
                choose!(
                    self,
                    "No client waits for a lock that could be granted.",
                    "Tidak ada klien yang menunggu lock yang sebenarnya bisa diberikan.",
                ),
            ],
            LockCheck::Fairness => [
                choose!(self, "Fairness", "Keadilan antrean"),
                choose!(
                    self,
                    "No request jumps the queue, except a limited number of times to break a \
                     deadlock.",
                    "Tidak ada permintaan yang menyalip antrean, kecuali dalam jumlah terbatas \
                     untuk memutus deadlock.",
                ),
            ],
            LockCheck::AgeKept => [
                choose!(self, "Age is kept", "Umur tetap"),
                choose!(
                    self,
                    "A transaction keeps its age when it retries after an abort.",
                    "Umur transaksi tidak berubah saat diulang setelah dibatalkan.",
                ),
            ],
            LockCheck::DeadlockBroken => [
                choose!(self, "Deadlocks are broken", "Deadlock diputus"),
                choose!(
                    self,
                    "With detection on, every cycle in the wait-for graph is broken within a time \
                     limit.",
                    "Jika deteksi aktif, setiap siklus di graf tunggu diputus dalam batas waktu \
                     tertentu.",
                ),
            ],
            LockCheck::NoNeedlessVictim => [
                choose!(self, "No needless victim", "Tak ada korban sia-sia"),
                choose!(
                    self,
                    "With a single lock table, a deadlock victim is always part of a deadlock.",
                    "Dengan satu tabel lock, korban deadlock selalu benar-benar terlibat deadlock.",
                ),
            ],
            LockCheck::LeaseRespected => [
                choose!(self, "Leases respected", "Lease dihormati"),
                choose!(
                    self,
                    "No session expires while its client renews the lease in time.",
                    "Sesi tidak berakhir selama kliennya memperpanjang lease tepat waktu.",
                ),
            ],
            LockCheck::LockHistory => [
                choose!(self, "Linearizable locks", "Lock yang linearizable"),
                choose!(
                    self,
                    "For each resource, the requests and grants match those of a single read-write \
                     lock with fencing.",
                    "Untuk tiap resource, riwayat permintaan dan pemberian lock sesuai dengan satu \
                     read-write lock ber-fencing.",
                ),
            ],
            LockCheck::RefusalJustified => [
                choose!(self, "Refusals have a reason", "Penolakan beralasan"),
                choose!(
                    self,
                    "A request is refused or aborted only if it conflicts with another and the \
                     policy calls for it.",
                    "Permintaan hanya ditolak atau dibatalkan jika berbenturan dengan permintaan \
                     lain, sesuai kebijakan.",
                ),
            ],
            LockCheck::OldestGetsThrough => [
                choose!(self, "The oldest gets through", "Yang tertua berhasil"),
                choose!(
                    self,
                    "Under an age-based policy, the oldest transaction is never aborted.",
                    "Pada kebijakan berbasis umur, transaksi tertua tidak pernah dibatalkan.",
                ),
            ],
            LockCheck::ClientsAgree => [
                choose!(self, "Clients and tables agree", "Klien dan tabel sepakat"),
                choose!(
                    self,
                    "During a fault-free period, every request is answered or queued, and every \
                     holder knows that it has the lock.",
                    "Selama periode tanpa gangguan, setiap permintaan dijawab atau masuk antrean, \
                     dan setiap pemegang tahu bahwa ia memegang lock.",
                ),
            ],
            LockCheck::DeadFreed => [
                choose!(self, "Dead clients lose locks", "Lock klien mati dilepas"),
                choose!(
                    self,
                    "During a fault-free period, a dead client's locks are released once its lease \
                     expires.",
                    "Selama periode tanpa gangguan, lock milik klien yang mati dilepas begitu \
                     lease-nya habis.",
                ),
            ],
            LockCheck::SessionKept => [
                choose!(self, "Live clients keep sessions", "Sesi klien hidup bertahan"),
                choose!(
                    self,
                    "During a fault-free period, a running client keeps its session.",
                    "Selama periode tanpa gangguan, klien yang hidup tidak kehilangan sesinya.",
                ),
            ],
            LockCheck::WaitsAsAsked => [
                choose!(self, "Waits time out on time", "Batas tunggu ditepati"),
                choose!(
                    self,
                    "A wait times out at the client's own limit or at the global limit, neither \
                     sooner nor later.",
                    "Waktu tunggu habis tepat pada batas dari klien atau batas global, tidak lebih \
                     cepat dan tidak lebih lambat.",
                ),
            ],
            LockCheck::PolicyKept => [
                choose!(self, "The policy is followed", "Kebijakan dipatuhi"),
                choose!(
                    self,
                    "A client waits only if the policy allows it, and deadlock victims are chosen \
                     by the Victim setting.",
                    "Klien hanya menunggu jika kebijakan mengizinkan, dan korban deadlock dipilih \
                     menurut setelan Korban.",
                ),
            ],
            LockCheck::LateCallsVoid => [
                choose!(self, "Late calls do nothing", "Panggilan terlambat tak berlaku"),
                choose!(
                    self,
                    "A call has no effect if its session or attempt has ended, or if a later call \
                     has already run.",
                    "Panggilan tidak berpengaruh jika sesi atau percobaannya sudah berakhir, atau \
                     panggilan yang lebih baru sudah dijalankan.",
                ),
            ],
            LockCheck::ClientHeeds => [
                choose!(self, "Clients act on replies", "Klien mematuhi jawaban"),
                choose!(
                    self,
                    "A client relies only on locks it was granted, and only until it releases \
                     them, learns that they are gone, or is told to stop.",
                    "Klien hanya mengandalkan lock yang diberikan kepadanya, sampai ia melepasnya, \
                     diberi tahu bahwa lock itu hilang, atau disuruh berhenti.",
                ),
            ],
            LockCheck::UpdatesKept => [
                choose!(self, "No update is lost", "Tak ada pembaruan yang hilang"),
                choose!(
                    self,
                    "Each accepted write adds one to the value of the previous write. This needs \
                     fencing.",
                    "Setiap penulisan yang diterima menambah satu pada nilai sebelumnya. Ini butuh \
                     fencing.",
                ),
            ],
            LockCheck::HolderServed => [
                choose!(self, "Holders are served", "Pemegang lock dilayani"),
                choose!(
                    self,
                    "The store refuses only stale tokens. It learns of each token by the time the \
                     holder has renewed its lease.",
                    "Penyimpanan hanya menolak token usang. Setiap token sudah dikenalnya begitu \
                     pemegangnya memperpanjang lease.",
                ),
            ],
        }
    }
}
