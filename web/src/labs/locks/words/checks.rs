//! What the checks of the lock manager check.

use lockstep_core::labs::locks::checks::LockCheck;

use crate::words::{Language, choose};

impl Language {
    /// The name of a check of the lock manager, and what it says about the run.
    pub(crate) const fn lock_check(self, check: LockCheck) -> [&'static str; 2] {
        match check {
            LockCheck::MutualExclusion => [
                choose!(self, "Mutual exclusion", "Saling mengecualikan"),
                choose!(
                    self,
                    "What the store takes is in the order of the grants. It rests on fencing.",
                    "Yang diterima penyimpanan mengikuti urutan pemberian lock, berkat fencing \
                     token.",
                ),
            ],
            LockCheck::Compatibility => [
                choose!(self, "Compatible holders", "Pemegang yang cocok"),
                choose!(
                    self,
                    "In no table does anybody hold a lock beside an exclusive holder.",
                    "Di tabel mana pun tak ada yang memegang lock di samping pemegang eksklusif.",
                ),
            ],
            LockCheck::TokensGrow => [
                choose!(self, "Tokens grow", "Token selalu naik"),
                choose!(
                    self,
                    "Each grant has a greater token than every one before.",
                    "Setiap pemberian memiliki token lebih besar daripada semua sebelumnya.",
                ),
            ],
            LockCheck::TablesAgree => [
                choose!(self, "Tables agree", "Tabel-tabel sama"),
                choose!(
                    self,
                    "Servers that have applied the same entries have the same table.",
                    "Server yang telah menerapkan entri yang sama memiliki tabel yang sama.",
                ),
            ],
            LockCheck::GrantsStand => [
                choose!(self, "Grants stand", "Pemberian lock bertahan"),
                choose!(
                    self,
                    "A granted lock stands until its holder lets go, is aborted, or loses its \
                     session.",
                    "Lock tetap dimiliki sampai dilepas, transaksi dibatalkan, atau sesi \
                     berakhir.",
                ),
            ],
            LockCheck::NothingLeftBehind => [
                choose!(self, "Nothing left behind", "Tak ada yang tertinggal"),
                choose!(
                    self,
                    "Whoever was aborted, or has lost its session, holds and awaits nothing more.",
                    "Yang dibatalkan atau sesinya berakhir tak lagi memegang atau menunggu apa \
                     pun.",
                ),
            ],
            LockCheck::NoLostWakeUp => [
                choose!(self, "No lost wake-up", "Tak ada yang lupa dibangunkan"),
                choose!(
                    self,
                    "Nobody waits for a lock that could be granted.",
                    "Tak ada yang menunggu lock yang sebenarnya bisa diberikan.",
                ),
            ],
            LockCheck::Fairness => [
                choose!(self, "Fairness", "Keadilan antrean"),
                choose!(
                    self,
                    "Nobody who waits is overtaken, but a bounded number of times to break a \
                     deadlock.",
                    "Tak ada penunggu yang didahului, kecuali sesekali untuk memutus deadlock.",
                ),
            ],
            LockCheck::AgeKept => [
                choose!(self, "Age is kept", "Umur tetap"),
                choose!(
                    self,
                    "A transaction that is tried again after an abort is as old as it was.",
                    "Transaksi yang dicoba lagi setelah dibatalkan tetap setua semula.",
                ),
            ],
            LockCheck::DeadlockBroken => [
                choose!(self, "Deadlocks are broken", "Deadlock diputus"),
                choose!(
                    self,
                    "Every cycle of waiting is broken within a bound, where cycles are looked \
                     for.",
                    "Setiap siklus saling tunggu diputus dalam batas tertentu, bila siklus \
                     dicari.",
                ),
            ],
            LockCheck::NoNeedlessVictim => [
                choose!(self, "No needless victim", "Tak ada korban sia-sia"),
                choose!(
                    self,
                    "In one table, nobody is aborted for a deadlock who is in none.",
                    "Dalam satu tabel, tak ada yang dibatalkan karena deadlock bila tidak \
                     terlibat.",
                ),
            ],
            LockCheck::LeaseRespected => [
                choose!(self, "Leases respected", "Lease dihormati"),
                choose!(
                    self,
                    "No session ends while its client renews it in time.",
                    "Tak ada sesi yang berakhir selama kliennya memperbaruinya tepat waktu.",
                ),
            ],
            LockCheck::LockHistory => [
                choose!(self, "Linearizable locks", "Lock yang linearizable"),
                choose!(
                    self,
                    "What was asked and granted could come from one fenced read-write lock each.",
                    "Permintaan dan pemberian dapat berasal dari satu lock baca-tulis ber-fencing \
                     masing-masing.",
                ),
            ],
            LockCheck::RefusalJustified => [
                choose!(self, "Refusals have a reason", "Penolakan beralasan"),
                choose!(
                    self,
                    "Whoever was refused or aborted had somebody in its way, as the policy says.",
                    "Yang ditolak atau dibatalkan memang terhalang oleh yang lain, sesuai \
                     kebijakan.",
                ),
            ],
            LockCheck::OldestGetsThrough => [
                choose!(self, "The oldest gets through", "Yang tertua berhasil"),
                choose!(
                    self,
                    "The oldest transaction is not aborted, where the policy goes by age.",
                    "Transaksi tertua tidak dibatalkan, bila kebijakannya menurut umur.",
                ),
            ],
            LockCheck::ClientsAgree => [
                choose!(self, "Clients and tables agree", "Klien dan tabel sepakat"),
                choose!(
                    self,
                    "In a fault-free period, whoever asks is answered or queued, and whoever holds \
                     a lock knows it.",
                    "Dalam periode tanpa gangguan, yang meminta dijawab atau masuk antrean, dan \
                     pemegang lock mengetahuinya.",
                ),
            ],
            LockCheck::DeadFreed => [
                choose!(self, "The dead are freed of locks", "Lock milik yang mati dilepas"),
                choose!(
                    self,
                    "In a fault-free period, what a dead client held is free once its lease is \
                     over.",
                    "Dalam periode tanpa gangguan, yang dipegang klien mati bebas setelah \
                     lease-nya habis.",
                ),
            ],
            LockCheck::SessionKept => [
                choose!(self, "The living keep sessions", "Yang hidup tetap bersesi"),
                choose!(
                    self,
                    "In a fault-free period, a client that lives keeps its session.",
                    "Dalam periode tanpa gangguan, klien yang hidup mempertahankan sesinya.",
                ),
            ],
            LockCheck::WaitsAsAsked => [
                choose!(self, "Waits last as asked", "Lama menunggu sesuai permintaan"),
                choose!(
                    self,
                    "A wait lasts for as long as its client is ready to wait, or as anybody may: \
                     it is not ended sooner, and does not go on longer.",
                    "Penantian berlangsung selama klien bersedia, atau selama diizinkan: tak \
                     diakhiri lebih cepat, dan tak lebih lama.",
                ),
            ],
            LockCheck::PolicyKept => [
                choose!(self, "The policy is kept", "Kebijakan dipatuhi"),
                choose!(
                    self,
                    "Nobody waits whom the policy forbids to. In a deadlock, the one gives way \
                     whom the setting names.",
                    "Tak ada yang menunggu bila kebijakan melarangnya. Dalam deadlock, yang \
                     mengalah adalah yang ditentukan setelan.",
                ),
            ],
            LockCheck::LateCallsVoid => [
                choose!(self, "Late calls do nothing", "Panggilan terlambat tak berlaku"),
                choose!(
                    self,
                    "A call does nothing if its session or its attempt is over, or a later call \
                     was carried out.",
                    "Panggilan tak berpengaruh bila sesi atau percobaannya sudah berakhir, atau \
                     panggilan sesudahnya sudah dijalankan.",
                ),
            ],
            LockCheck::ClientHeeds => [
                choose!(self, "Clients heed what they hear", "Klien menuruti yang didengarnya"),
                choose!(
                    self,
                    "A client believes to hold only what it was granted, and no longer once it has \
                     given it back, or is told that it is gone, or to stop.",
                    "Klien hanya merasa memegang yang diberikan kepadanya, dan berhenti begitu ia \
                     mengembalikannya, diberi tahu bahwa itu hilang, atau disuruh berhenti.",
                ),
            ],
            LockCheck::UpdatesKept => [
                choose!(self, "No update is lost", "Tak ada pembaruan yang hilang"),
                choose!(
                    self,
                    "Each write that the store takes adds one to what the last one has left. It \
                     rests on fencing.",
                    "Setiap tulisan yang diterima penyimpanan menambah satu pada hasil tulisan \
                     sebelumnya. Ini bertumpu pada fencing.",
                ),
            ],
            LockCheck::HolderServed => [
                choose!(self, "Holders are served", "Pemegang lock dilayani"),
                choose!(
                    self,
                    "The store refuses only who is late. It hears of each token once the holder \
                     has renewed its lease.",
                    "Penyimpanan hanya menolak yang terlambat. Ia mengetahui setiap token begitu \
                     pemegangnya memperbarui lease.",
                ),
            ],
        }
    }
}
