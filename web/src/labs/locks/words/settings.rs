//! The settings of the lock manager in words: what each is called, what it buys and what it costs.

use lockstep_core::labs::locks::protocol::policy::{Policy, Victim};
use lockstep_core::labs::locks::protocol::setting::Setting;

use crate::words::{Language, choose, say};

impl Language {
    pub(crate) const fn lock_setting(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Policy => choose!(self, "Deadlock", "Deadlock"),
            Setting::Victim => choose!(self, "Victim", "Korban"),
            Setting::DetectEvery => choose!(self, "Detect cycles", "Deteksi siklus"),
            Setting::Overtaking => choose!(self, "Queue reordering", "Menyalip antrean"),
            Setting::Fencing => choose!(self, "Fencing", "Fencing"),
            Setting::Lease => choose!(self, "Session lease", "Lease sesi"),
            Setting::LongestWait => choose!(self, "Longest wait", "Batas tunggu"),
        }
    }

    pub(crate) const fn lock_setting_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Policy => choose!(
                self,
                "Detection lets clients wait and breaks any cycle. Prevention aborts early, often \
                 needlessly, so no cycle ever forms.",
                "Deteksi membiarkan klien menunggu lalu memutus siklus. Pencegahan membatalkan \
                 lebih awal, sering tanpa perlu, sehingga siklus tak pernah terbentuk.",
            ),
            Setting::Victim => choose!(
                self,
                "The transaction to abort in a cycle. It loses its locks and retries. Applies only \
                 to detection.",
                "Transaksi yang dibatalkan dalam siklus. Lock-nya dilepas, lalu ia mengulang. \
                 Hanya berlaku untuk deteksi.",
            ),
            Setting::DetectEvery => choose!(
                self,
                "A longer interval costs less, but deadlocks last longer. 0: whenever a client has \
                 to wait.",
                "Interval yang lebih panjang lebih hemat, tetapi deadlock bertahan lebih lama. 0: \
                 setiap kali klien harus menunggu.",
            ),
            Setting::Overtaking => choose!(
                self,
                "Breaks a cycle caused by queue order without a victim: a shared request moves \
                 ahead of an exclusive one.",
                "Memutus siklus akibat urutan antrean tanpa korban: permintaan shared mendahului \
                 permintaan exclusive.",
            ),
            Setting::Fencing => choose!(
                self,
                "The store refuses a token older than one it has seen. With fencing off, a client \
                 paused past its lease can overwrite newer data.",
                "Penyimpanan menolak token yang lebih lama dari yang pernah dilihatnya. Tanpa \
                 fencing, klien yang dijeda sampai lease-nya habis bisa menimpa data baru.",
            ),
            Setting::Lease => choose!(
                self,
                "A session not renewed within this time expires and loses its locks. A short lease \
                 frees locks sooner, but mistakes slow clients for dead ones.",
                "Sesi yang tidak diperpanjang dalam waktu ini berakhir dan lock-nya dilepas. Lease \
                 pendek membebaskan lock lebih cepat, tetapi klien lambat dikira mati.",
            ),
            Setting::LongestWait => choose!(
                self,
                "Under “timeout only”, a client that waits this long is aborted.",
                "Pada “timeout saja”, klien yang menunggu sampai batas ini dibatalkan.",
            ),
        }
    }

    pub(crate) fn lock_setting_value(self, setting: Setting, value: u64) -> String {
        let place = usize::try_from(value).unwrap_or(usize::MAX);
        match (setting, value) {
            (Setting::Policy, _) => {
                Policy::ALL.get(place).map_or("", |policy| self.policy(*policy)).to_owned()
            }
            (Setting::Victim, _) => {
                Victim::ALL.get(place).map_or("", |victim| self.victim(*victim)).to_owned()
            }
            (Setting::DetectEvery, 0) => {
                choose!(self, "on every wait", "tiap kali menunggu").to_owned()
            }
            (Setting::DetectEvery, _) => say!(self, "every {value} ms", "tiap {value} ms"),
            (Setting::Lease | Setting::LongestWait, _) => format!("{value} ms"),
            (Setting::Overtaking | Setting::Fencing, 0) => {
                choose!(self, "off", "mati", context = "value of a setting").to_owned()
            }
            (Setting::Overtaking | Setting::Fencing, _) => {
                choose!(self, "on", "hidup", context = "value of a setting").to_owned()
            }
        }
    }

    /// What is done about deadlock.
    const fn policy(self, policy: Policy) -> &'static str {
        match policy {
            Policy::Detect => choose!(self, "detection", "deteksi"),
            Policy::WaitDie => "wait-die",
            Policy::WoundWait => "wound-wait",
            Policy::NoWait => choose!(self, "no-wait", "no-wait"),
            Policy::TimeOut => choose!(self, "timeout only", "timeout saja"),
        }
    }

    /// Who gives way.
    const fn victim(self, victim: Victim) -> &'static str {
        match victim {
            Victim::Youngest => choose!(self, "the youngest", "yang termuda"),
            Victim::Oldest => choose!(self, "the oldest", "yang tertua"),
            Victim::FewestLocks => choose!(self, "fewest locks", "lock paling sedikit"),
            Victim::LeastWork => choose!(self, "least work", "kerja paling sedikit"),
        }
    }

    /// Which check's assumption is void while a setting of the lock manager is so, if one is.
    pub(crate) const fn lock_voids(self, setting: Setting, value: u64) -> &'static str {
        match (setting, value) {
            (Setting::Fencing, 0) => choose!(
                self,
                "∅ With fencing off, “Mutual exclusion” is not applicable.",
                "∅ Tanpa fencing, uji “Mutual exclusion” tidak berlaku.",
            ),
            (Setting::Policy, 1..) => choose!(
                self,
                "∅ Without detection, “Deadlocks are broken” is not applicable.",
                "∅ Tanpa deteksi, uji “Deadlock diputus” tidak berlaku.",
            ),
            _ => "",
        }
    }
}
