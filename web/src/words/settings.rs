//! The settings in words: what each is called, what it buys and what it costs.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::raft::setting::Setting;

use crate::words::{Language, choose, plural, say, words};

impl Language {
    /// The name of a setting.
    #[must_use]
    pub fn setting(self, setting: AnySetting) -> &'static str {
        words(setting.lab()).setting(self, setting)[0]
    }

    /// What a setting buys, and what it costs.
    #[must_use]
    pub fn setting_effect(self, setting: AnySetting) -> &'static str {
        words(setting.lab()).setting(self, setting)[1]
    }

    /// What a setting is set to.
    #[must_use]
    pub fn setting_value(self, setting: AnySetting, value: u64) -> String {
        words(setting.lab()).setting_value(self, setting, value)
    }

    /// Which check's assumption is void while a setting is so, if one is.
    #[must_use]
    pub fn voids(self, setting: AnySetting, value: u64) -> &'static str {
        words(setting.lab()).voids(self, setting, value)
    }

    /// The name of a setting of Raft.
    pub(crate) const fn raft_setting(self, setting: Setting) -> &'static str {
        match setting {
            Setting::PreVote => "PreVote",
            Setting::CheckQuorum => choose!(self, "Check quorum", "Periksa kuorum"),
            Setting::BlankEntry => choose!(self, "No-op on election", "No-op saat terpilih"),
            Setting::JointConsensus => choose!(self, "Joint consensus", "Konsensus gabungan"),
            Setting::CatchUp => choose!(self, "Catch up first", "Menyusul dulu"),
            Setting::SnapshotEvery => choose!(self, "Snapshot every", "Snapshot tiap"),
            Setting::Pipeline => choose!(self, "Batches in flight", "Batch sekaligus"),
            Setting::Reads => choose!(self, "Reads", "Pembacaan"),
            Setting::Sessions => choose!(self, "Client sessions", "Sesi klien"),
            Setting::TunedTimeouts => choose!(self, "Tuned timeouts", "Timeout adaptif"),
            _ => choose!(self, "Client retries", "Klien mengulang"),
        }
    }

    /// What it buys, and what it costs.
    pub(crate) const fn raft_setting_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::PreVote => choose!(
                self,
                "A server that was cut off does not disrupt the cluster when it rejoins. Elections \
                 take one more round (diss. §9.6).",
                "Server yang sempat terputus tidak mengganggu klaster saat kembali. Pemilihan \
                 butuh satu putaran tambahan (dis. §9.6).",
            ),
            Setting::CheckQuorum => choose!(
                self,
                "An isolated leader steps down, and servers grant no votes while they hear from a \
                 leader. Slow replies can make a leader step down needlessly (diss. §6.2).",
                "Leader yang terputus mundur, dan server tidak memberi suara selama masih \
                 mendengar leader. Balasan yang lambat bisa membuat leader mundur tanpa perlu \
                 (dis. §6.2).",
            ),
            Setting::BlankEntry => choose!(
                self,
                "A new leader commits entries from earlier terms right away. Costs one entry per \
                 term (§8).",
                "Leader baru langsung meng-commit entri term lama. Biayanya satu entri per term \
                 (§8).",
            ),
            Setting::JointConsensus => choose!(
                self,
                "Changes any number of members at once, using both old and new majorities. Off: \
                 one server at a time (diss. §4.3, §4.1).",
                "Mengubah banyak anggota sekaligus, dengan mayoritas lama dan baru. Jika mati: \
                 server diubah satu per satu (dis. §4.3, §4.1).",
            ),
            _ => self.other_effect(setting),
        }
    }

    const fn other_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::CatchUp => choose!(
                self,
                "A new server copies the log before it votes, so commits don't wait for it. Costs \
                 one more entry (diss. §4.2.1).",
                "Server baru menyalin log sebelum ikut memilih, jadi commit tidak menunggunya. \
                 Biayanya satu entri tambahan (dis. §4.2.1).",
            ),
            Setting::SnapshotEvery => choose!(
                self,
                "Takes a snapshot after this many entries to keep the log short. A lagging \
                 follower gets the whole state. 0: never (diss. §5.1).",
                "Membuat snapshot setiap sekian entri agar log tetap pendek. Follower yang \
                 tertinggal dikirimi seluruh data. 0: tidak pernah (dis. §5.1).",
            ),
            Setting::Pipeline => choose!(
                self,
                "More batches in flight are faster over slow links, but more must be resent when \
                 one is lost (diss. §10.2.2).",
                "Makin banyak batch, makin cepat di jalur lambat. Jika satu hilang, lebih banyak \
                 yang dikirim ulang (dis. §10.2.2).",
            ),
            Setting::Reads => choose!(
                self,
                "Each option is cheaper than the one before, but a lease relies on clocks (diss. \
                 §6.4), and a local read may be stale.",
                "Tiap pilihan lebih murah dari sebelumnya, tetapi lease bergantung pada jam (dis. \
                 §6.4), dan pembacaan lokal bisa usang.",
            ),
            Setting::Sessions => choose!(
                self,
                "A duplicate command is applied only once. Costs a replicated session table (diss. \
                 §6.3).",
                "Perintah duplikat hanya diterapkan sekali. Biayanya tabel sesi yang ikut \
                 direplikasi (dis. §6.3).",
            ),
            Setting::TunedTimeouts => choose!(
                self,
                "Election timeouts follow the measured round trips, so a crash is noticed sooner. \
                 Costs more heartbeats, and needless elections when the network slows down. \
                 Includes PreVote (Dynatune).",
                "Timeout pemilihan mengikuti round trip yang diukur, jadi crash lebih cepat \
                 diketahui. Biayanya lebih banyak heartbeat, dan pemilihan yang tak perlu saat \
                 jaringan melambat. Termasuk PreVote (Dynatune).",
            ),
            _ => choose!(
                self,
                "Fewer outcomes stay unknown, but without sessions a command may be applied twice.",
                "Lebih sedikit hasil yang tidak diketahui, tetapi tanpa sesi perintah bisa \
                 diterapkan dua kali.",
            ),
        }
    }

    /// Which check's assumption is void while it has this value, if one is.
    pub(crate) const fn raft_voids(self, setting: Setting, value: u64) -> &'static str {
        match (setting, value) {
            (Setting::Sessions, 0) => choose!(
                self,
                "∅ When off, session exactness is not applicable.",
                "∅ Jika mati, uji ketepatan sesi tidak berlaku.",
            ),
            (Setting::Reads, 3) => choose!(
                self,
                "∅ With local reads, read freshness and linearizability are not applicable.",
                "∅ Dengan pembacaan lokal, uji kesegaran dan linearizability tidak berlaku.",
            ),
            (Setting::CheckQuorum, 0) => choose!(
                self,
                "∅ When off, leader stickiness (and, with a lease, read freshness) is not \
                 applicable.",
                "∅ Jika mati, uji kesetiaan pada leader (dan, dengan lease, kesegaran bacaan) \
                 tidak berlaku.",
            ),
            (Setting::TunedTimeouts, 1) => choose!(
                self,
                "∅ When on, read freshness is not applicable with a lease.",
                "∅ Jika hidup, uji kesegaran bacaan tidak berlaku dengan lease.",
            ),
            _ => "",
        }
    }

    /// What it is set to.
    pub(crate) fn raft_setting_value(self, setting: Setting, value: u64) -> String {
        match (setting, value) {
            (Setting::Reads, 0) => choose!(self, "through the log", "lewat log").to_owned(),
            (Setting::Reads, 1) => "ReadIndex".to_owned(),
            (Setting::Reads, 2) => choose!(self, "lease", "lease").to_owned(),
            (Setting::Reads, _) => {
                choose!(self, "local", "lokal", context = "value of a setting").to_owned()
            }
            (Setting::SnapshotEvery, 0) => {
                choose!(self, "never", "tidak pernah", context = "value of a setting").to_owned()
            }
            (Setting::SnapshotEvery, _) => {
                plural!(self, value, "{value} entry", "{value} entries", "{value} entri")
            }
            (Setting::Pipeline, _) => value.to_string(),
            (_, 0) => choose!(self, "off", "mati", context = "value of a setting").to_owned(),
            _ => choose!(self, "on", "hidup", context = "value of a setting").to_owned(),
        }
    }

    /// What can be done with settings of a run that is under way.
    #[must_use]
    pub const fn settings_intro(self) -> &'static str {
        choose!(
            self,
            "“Compare” reruns from the start with only this setting changed and shows both runs \
             side by side. “Now” changes the current run from this point.",
            "“Bandingkan” mengulang dari awal dengan hanya setelan ini diubah, lalu menampilkan \
             keduanya. “Kini” mengubah simulasi ini mulai titik ini.",
        )
    }

    /// Heads the settings that can change during a run.
    #[must_use]
    pub const fn changing_settings(self) -> &'static str {
        choose!(self, "Can change during a run", "Bisa diubah selama simulasi")
    }

    /// Compares with another value, or sets it now.
    #[must_use]
    pub fn set_to(self, value: &str, compares: bool) -> String {
        if compares {
            say!(self, "Compare with “{value}”", "Bandingkan dengan “{value}”")
        } else {
            // Translators: A button that changes a setting to {value} from this moment on.
            say!(self, "Now {value}", "Kini {value}")
        }
    }

    /// The section of the form that is about settings.
    #[must_use]
    pub const fn beyond(self) -> &'static str {
        choose!(self, "Protocol options", "Opsi protokol")
    }

    /// Every setting on, or as the paper's core has it.
    #[must_use]
    pub const fn all_settings(self, on: bool) -> &'static str {
        if on {
            choose!(self, "Everything on", "Hidupkan semua")
        } else {
            choose!(self, "The paper's §5 only", "Hanya §5 makalah")
        }
    }

    /// How many servers are members at first: its name, and what it does.
    #[must_use]
    pub const fn voters(self) -> [&'static str; 2] {
        [
            choose!(self, "initial members", "anggota awal"),
            choose!(
                self,
                "The other servers run and wait to be added. Leave empty to make all of them \
                 members.",
                "Server lain hidup dan menunggu ditambahkan. Kosongkan agar semuanya menjadi \
                 anggota.",
            ),
        ]
    }
}
