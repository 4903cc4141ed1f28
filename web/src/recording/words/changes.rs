//! The causes of changes of leader, the settings and the cures. The English repeats that of the
//! command line, in [`lockstep_core::recording::english`].

use lockstep_core::recording::{Change, Reason, Summary};

use crate::words::{Language, choose, say};

impl Language {
    pub(in crate::recording) fn change_reason(self, summary: &Summary, change: &Change) -> String {
        let leader = summary.name(change.leadership.node);
        let sentence = match change.reason {
            Reason::HandedOver(to) => {
                let successor = summary.name(to);
                say!(
                    self,
                    "{leader} handed its leadership over to {successor}.",
                    "{leader} menyerahkan kepemimpinannya kepada {successor}."
                )
            }
            Reason::Removed => say!(
                self,
                "{leader} was removed from the cluster.",
                "{leader} dikeluarkan dari klaster."
            ),
            Reason::Fatal => say!(
                self,
                "{leader} ended with a fatal error.",
                "{leader} berakhir karena galat fatal."
            ),
            Reason::Killed => say!(
                self,
                "{leader} was killed by a signal.",
                "{leader} dimatikan paksa oleh sinyal."
            ),
            Reason::Stopped => say!(
                self,
                "{leader} stopped, and no line tells of a hand-over.",
                "{leader} berhenti, dan tidak ada baris yang menyebut serah terima."
            ),
            Reason::QuorumLost => say!(
                self,
                "{leader} lost its quorum: it heard from no majority, and stepped down.",
                "{leader} kehilangan kuorum: ia tidak mendengar dari mayoritas, lalu mundur."
            ),
            Reason::Deposed(by) => {
                let rival = summary.name(by);
                say!(
                    self,
                    "{leader} was deposed by {rival}, which came with a higher term, as a member \
                     does that returns after campaigning alone.",
                    "{leader} digulingkan oleh {rival}, yang datang dengan term lebih tinggi, \
                     seperti anggota yang kembali setelah mencalonkan diri sendirian.",
                )
            }
            Reason::Crashed => say!(
                self,
                "{leader} was killed or crashed; it logged no stop, and started again.",
                "{leader} dimatikan paksa atau crash; ia tidak mencatat berhenti, lalu mulai ulang."
            ),
            Reason::Silent => say!(
                self,
                "{leader} was killed, or its machine or network failed; its log ends without a \
                 stop, and the others lost it.",
                "{leader} dimatikan paksa, atau mesin atau jaringannya gagal; log-nya berakhir \
                 tanpa catatan berhenti, dan yang lain kehilangan dia.",
            ),
            Reason::SlowDisk => say!(
                self,
                "a slow disk held up the heartbeats of {leader}; it logged a slow sync then.",
                "disk yang lambat menahan heartbeat {leader}; saat itu ia mencatat sync yang \
                 lambat.",
            ),
            Reason::Overloaded => say!(
                self,
                "{leader} was overloaded, paused or held up by its disk; it logged late heartbeats \
                 then.",
                "{leader} kelebihan beban, dijeda, atau tertahan disknya; saat itu ia mencatat \
                 heartbeat yang terlambat.",
            ),
            Reason::Unheard => say!(
                self,
                "{leader} was paused or cut off; the others elected a leader before it noticed.",
                "{leader} dijeda atau terputus; yang lain memilih leader sebelum ia sadar."
            ),
            Reason::Unknown => say!(
                self,
                "No line tells why the leadership of {leader} ended.",
                "Tidak ada baris yang menyebut mengapa kepemimpinan {leader} berakhir."
            ),
        };
        if change.reason.is_inferred() {
            say!(self, "Inferred: {sentence}", "Disimpulkan: {sentence}")
        } else {
            sentence
        }
    }

    pub(in crate::recording) fn change_settings(self, summary: &Summary, it: &Change) -> String {
        let Some((node, settings)) = it.settings else {
            return say!(
                self,
                "No line states the timeouts or pre-vote.",
                "Tidak ada baris yang menyebut timeout atau pre-vote."
            );
        };
        let (name, unknown) = (summary.name(node), choose!(self, "not logged", "tidak tercatat"));
        let duration = |length_us| self.recorded_duration(length_us);
        let [election, heartbeat] = [settings.election_us, settings.heartbeat_us]
            .map(|length_us| length_us.map_or_else(|| unknown.to_owned(), duration));
        let pre_vote = match settings.has_pre_vote {
            Some(true) => choose!(self, "on", "aktif", context = "state of pre-vote"),
            Some(false) => choose!(self, "off", "nonaktif", context = "state of pre-vote"),
            None => unknown,
        };
        say!(
            self,
            "Settings of {name}: election timeout {election}, heartbeat {heartbeat}, pre-vote \
             {pre_vote}.",
            "Pengaturan {name}: election timeout {election}, heartbeat {heartbeat}, pre-vote \
             {pre_vote}.",
        )
    }

    pub(in crate::recording) const fn change_cure(self, reason: Reason) -> Option<&'static str> {
        Some(match reason {
            Reason::HandedOver(_) | Reason::Removed | Reason::Stopped => {
                choose!(
                    self,
                    "A hand-over before a planned stop spares the wait for an election timeout.",
                    "Dengan serah terima sebelum berhenti terencana, election timeout tak perlu \
                     ditunggu.",
                )
            }
            Reason::Fatal | Reason::Killed | Reason::Crashed | Reason::Silent => {
                choose!(
                    self,
                    "A shorter election timeout replaces a dead leader sooner.",
                    "Election timeout yang lebih pendek mengganti leader yang mati lebih cepat."
                )
            }
            Reason::QuorumLost | Reason::Unheard => {
                choose!(
                    self,
                    "No setting keeps a leader that reaches no majority: the majority must go on \
                     without it.",
                    "Tidak ada pengaturan yang mempertahankan leader tanpa mayoritas: mayoritas \
                     harus berjalan tanpa dia.",
                )
            }
            Reason::Deposed(_) => {
                choose!(
                    self,
                    "Pre-vote on all members keeps a returning one from raising the term.",
                    "Pre-vote di semua anggota mencegah anggota yang kembali menaikkan term."
                )
            }
            Reason::SlowDisk => {
                choose!(
                    self,
                    "The others replace a leader whose disk hangs. A faster disk avoids the \
                     election.",
                    "Yang lain mengganti leader yang disknya macet. Disk yang lebih cepat mencegah \
                     pemilihan itu.",
                )
            }
            Reason::Overloaded => choose!(
                self,
                "A longer election timeout outlasts short delays.",
                "Election timeout yang lebih panjang tahan terhadap tundaan singkat."
            ),
            Reason::Unknown => return None,
        })
    }
}
