//! The rules of the lock manager that can be broken on purpose, in words.

use lockstep_core::labs::locks::protocol::bug::Bug;

use crate::words::{Language, choose};

impl Language {
    /// The rules' title.
    #[must_use]
    pub const fn lock_rules(self) -> &'static str {
        choose!(self, "Locks", "Lock")
    }

    /// What is done wrong where a bug of the lock manager is planted.
    #[must_use]
    pub const fn lock_bug_rule(self, bug: Bug) -> &'static str {
        match bug {
            Bug::GrantBesideHolders => choose!(
                self,
                "Grant to the next waiter while the lock is still held",
                "Berikan lock ke antrean terdepan meski masih dipegang",
            ),
            Bug::TokenPerTerm => choose!(
                self,
                "Restart the token counter in each term",
                "Hitung token dari awal di setiap term",
            ),
            Bug::LeaseByOwnClock => choose!(
                self,
                "Each server expires sessions by its own clock",
                "Setiap server mengakhiri sesi menurut jamnya sendiri",
            ),
            Bug::VictimKeepsLocks => choose!(
                self,
                "A victim's locks are not released",
                "Lock milik korban tidak dilepas",
            ),
            Bug::LostWakeUp => {
                choose!(
                    self,
                    "A release wakes no waiter",
                    "Antrean tidak dibangunkan saat lock dilepas",
                )
            }
            Bug::WakeOnlyOne => choose!(
                self,
                "A release wakes only one of several waiting readers",
                "Hanya satu pembaca dibangunkan saat lock dilepas",
            ),
            Bug::ReadersOvertake => choose!(
                self,
                "Readers overtake a waiting writer",
                "Pembaca mendahului penulis yang menunggu",
            ),
            Bug::ExpireUnchecked => choose!(
                self,
                "Expire a session that was just renewed",
                "Akhiri sesi yang baru saja diperpanjang",
            ),
            Bug::BlindToQueues => choose!(
                self,
                "Ignore queue order when detecting deadlocks",
                "Abaikan urutan antrean saat mendeteksi deadlock",
            ),
            Bug::WrongVictim => choose!(
                self,
                "Abort a client outside the deadlock cycle",
                "Batalkan klien di luar siklus deadlock",
            ),
            Bug::GrantTwice => choose!(
                self,
                "Grant a repeated request again, with a new token",
                "Beri token baru untuk permintaan yang diulang",
            ),
            Bug::UpgradeKeepsToken => choose!(
                self,
                "An upgrade keeps the token of the shared lock",
                "Upgrade tetap memakai token shared lock",
            ),
            Bug::VaultForgetsReads => choose!(
                self,
                "The store ignores the tokens of reads",
                "Penyimpanan mengabaikan token dari pembacaan",
            ),
            Bug::TimeOutWakesNobody => choose!(
                self,
                "A waiter times out, and those behind it are not woken",
                "Saat satu klien timeout, antrean di belakangnya tidak dibangunkan",
            ),
            Bug::ReleaseUnchecked => choose!(
                self,
                "Let a client release a lock it does not hold",
                "Izinkan klien melepas lock yang tidak dipegangnya",
            ),
            Bug::RetryForgetsAge => choose!(
                self,
                "A retried transaction loses its age",
                "Transaksi yang diulang kehilangan umurnya",
            ),
            Bug::DieForYounger => choose!(
                self,
                "Under wait-die, abort the older transaction",
                "Pada wait-die, batalkan transaksi yang lebih tua",
            ),
            Bug::OldestGivesWay => choose!(
                self,
                "In a deadlock, abort the oldest instead of the youngest",
                "Saat deadlock, batalkan yang tertua, bukan yang termuda",
            ),
            Bug::GrantToldOnce => choose!(
                self,
                "Announce a grant only once, then keep answering “wait”",
                "Kabarkan pemberian lock sekali saja, lalu terus jawab “tunggu”",
            ),
            Bug::OfficeWithoutLeases => choose!(
                self,
                "A new leader does not time existing leases",
                "Leader baru tidak memantau lease yang sudah ada",
            ),
            Bug::RenewTooLate => choose!(
                self,
                "A client renews its lease only as it expires",
                "Klien baru memperpanjang lease saat masanya habis",
            ),
            Bug::LimitOutlivesWait => choose!(
                self,
                "Apply an old timeout to the next wait",
                "Pakai timeout lama untuk permintaan berikutnya",
            ),
            Bug::AgesOfHoldersOnly => choose!(
                self,
                "Compare ages with holders only, not with waiters",
                "Bandingkan umur hanya dengan pemegang, bukan antrean",
            ),
            Bug::EndedSessionReopens => {
                choose!(self, "Reopen an expired session", "Buka lagi sesi yang sudah berakhir",)
            }
            Bug::LostSessionIgnored => choose!(
                self,
                "Keep working after the session expires",
                "Terus bekerja meski sesi sudah berakhir",
            ),
            Bug::StaleReadKept => choose!(
                self,
                "Write using a value read under an earlier lock",
                "Tulis dengan nilai yang dibaca saat memegang lock sebelumnya",
            ),
            Bug::ReadersShutOut => choose!(
                self,
                "Refuse a reader because of a later reader",
                "Tolak pembaca karena ada pembaca yang lebih baru",
            ),
        }
    }

    /// Why that goes wrong.
    #[must_use]
    pub const fn lock_bug_lesson(self, bug: Bug) -> &'static str {
        match bug {
            Bug::GrantBesideHolders => choose!(
                self,
                "An exclusive lock protects nothing if another client also holds it.",
                "Exclusive lock tidak melindungi apa pun jika klien lain ikut memegangnya.",
            ),
            Bug::TokenPerTerm => choose!(
                self,
                "Fencing needs tokens that always increase. Otherwise a stale token looks current.",
                "Fencing butuh token yang selalu naik. Jika tidak, token usang tampak masih \
                 berlaku.",
            ),
            Bug::LeaseByOwnClock => choose!(
                self,
                "Servers with the same log must reach the same state, so expiry must go through \
                 the log.",
                "Server dengan log yang sama harus berkeadaan sama, jadi habisnya lease harus \
                 dicatat di log.",
            ),
            Bug::VictimKeepsLocks => choose!(
                self,
                "Telling the victim is not enough. Only releasing its locks breaks the deadlock.",
                "Memberi tahu korban tidak cukup. Deadlock baru putus jika lock-nya dilepas.",
            ),
            Bug::LostWakeUp => choose!(
                self,
                "A queued client must be woken, or it keeps waiting for a free lock.",
                "Klien di antrean harus dibangunkan. Jika tidak, ia terus menunggu lock yang sudah \
                 bebas.",
            ),
            Bug::WakeOnlyOne => choose!(
                self,
                "Readers that could share the lock take turns for no reason.",
                "Pembaca yang bisa berbagi lock malah harus bergiliran.",
            ),
            Bug::ReadersOvertake => choose!(
                self,
                "While readers keep coming, a writer never gets its turn.",
                "Selama pembaca terus datang, penulis tak pernah mendapat giliran.",
            ),
            Bug::ExpireUnchecked => choose!(
                self,
                "State can change between proposing an entry and applying it, so check again when \
                 applying.",
                "Keadaan bisa berubah antara entri diusulkan dan diterapkan, jadi periksa lagi \
                 saat menerapkannya.",
            ),
            Bug::BlindToQueues => choose!(
                self,
                "In a fair queue, a client also waits for the clients ahead of it.",
                "Dalam antrean yang adil, klien juga menunggu klien di depannya.",
            ),
            Bug::WrongVictim => choose!(
                self,
                "The deadlock remains, and a client outside it loses its work.",
                "Deadlock tetap ada, dan klien yang tidak terlibat kehilangan hasil kerjanya.",
            ),
            Bug::GrantTwice => choose!(
                self,
                "A repeated request must get the same answer as the original.",
                "Permintaan yang diulang harus mendapat jawaban yang sama.",
            ),
            Bug::UpgradeKeepsToken => choose!(
                self,
                "Another client may have read with a higher token, so the writer needs a new one.",
                "Klien lain mungkin sudah membaca dengan token lebih tinggi, jadi penulis butuh \
                 token baru.",
            ),
            Bug::VaultForgetsReads => choose!(
                self,
                "A late write changes a value that a reader still relies on.",
                "Penulisan yang terlambat mengubah nilai yang masih dipakai pembaca.",
            ),
            Bug::TimeOutWakesNobody => choose!(
                self,
                "Leaving the queue can unblock other clients, just as a release does.",
                "Klien yang keluar dari antrean bisa membuka jalan bagi klien lain, sama seperti \
                 melepas lock.",
            ),
            Bug::ReleaseUnchecked => choose!(
                self,
                "A late release takes the lock away from its next holder.",
                "Pelepasan yang terlambat merampas lock dari pemegang berikutnya.",
            ),
            Bug::RetryForgetsAge => choose!(
                self,
                "Prevention is fair only because every transaction eventually becomes the oldest.",
                "Pencegahan hanya adil karena setiap transaksi akhirnya menjadi yang tertua.",
            ),
            Bug::DieForYounger => choose!(
                self,
                "Under wait-die, the older transaction waits. If it is aborted instead, it may \
                 never finish.",
                "Pada wait-die, transaksi yang lebih tua menunggu. Jika malah dibatalkan, ia bisa \
                 tak pernah selesai.",
            ),
            Bug::OldestGivesWay => choose!(
                self,
                "The victim retries, is still the oldest, and is aborted again. It never finishes.",
                "Korban mencoba lagi, tetap yang tertua, lalu dibatalkan lagi. Ia tak pernah \
                 selesai.",
            ),
            Bug::GrantToldOnce => choose!(
                self,
                "Any message can be lost, so a client that asks again must get the current state.",
                "Pesan apa pun bisa hilang, jadi klien yang bertanya lagi harus diberi tahu \
                 keadaan terbaru.",
            ),
            Bug::OfficeWithoutLeases => choose!(
                self,
                "A client that crashed under the old leader never renews. The new leader must \
                 expire its lease.",
                "Klien yang crash pada masa leader lama tak akan memperpanjang lease. Leader baru \
                 harus mengakhirinya.",
            ),
            Bug::RenewTooLate => choose!(
                self,
                "The renewal arrives too late. Renewing after a third of the lease allows for two \
                 lost messages.",
                "Perpanjangan tiba terlambat. Memperpanjang tiap sepertiga lease memberi \
                 kelonggaran untuk dua pesan yang hilang.",
            ),
            Bug::LimitOutlivesWait => choose!(
                self,
                "A client that set no time limit gets a timeout anyway.",
                "Klien yang tidak memasang batas waktu tetap terkena timeout.",
            ),
            Bug::AgesOfHoldersOnly => choose!(
                self,
                "The client ahead in the queue is the next holder. Ignoring its age allows a \
                 deadlock.",
                "Klien di depan antrean adalah pemegang berikutnya. Jika umurnya diabaikan, \
                 deadlock bisa terjadi.",
            ),
            Bug::EndedSessionReopens => choose!(
                self,
                "The client never learns that its locks are gone.",
                "Klien tak pernah tahu bahwa lock-nya sudah hilang.",
            ),
            Bug::LostSessionIgnored => choose!(
                self,
                "The client relies on a lock that another client now holds.",
                "Klien mengandalkan lock yang sudah dipegang klien lain.",
            ),
            Bug::StaleReadKept => choose!(
                self,
                "Another client may have written in between. That update is lost, even with \
                 fencing.",
                "Klien lain mungkin sudah menulis di sela itu. Pembaruannya hilang, meski ada \
                 fencing.",
            ),
            Bug::ReadersShutOut => choose!(
                self,
                "Readers share the lock, so the refused reader is still a valid holder.",
                "Para pembaca berbagi lock, jadi pembaca yang ditolak masih pemegang yang sah.",
            ),
        }
    }
}
