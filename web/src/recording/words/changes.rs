//! The causes of changes of leader, the settings and the cures. The English is that of the command
//! line, from [`english`]; this module adds the Indonesian.

use lockstep_core::recording::{Change, Reason, Summary, english};

use crate::words::{Language, choose};

impl Language {
    pub(in crate::recording) fn change_reason(self, summary: &Summary, change: &Change) -> String {
        choose!(self, english::reason(summary, change), reason(summary, change))
    }

    pub(in crate::recording) fn change_settings(self, summary: &Summary, it: &Change) -> String {
        choose!(self, english::settings(summary, it), settings(summary, it))
    }

    pub(in crate::recording) const fn change_cure(self, reason: Reason) -> Option<&'static str> {
        choose!(self, english::cure(reason), cure(reason))
    }
}

fn reason(summary: &Summary, change: &Change) -> String {
    let leader = summary.name(change.leadership.node);
    let sentence = match change.reason {
        Reason::HandedOver(to) => {
            format!("{leader} menyerahkan kepemimpinannya kepada {}.", summary.name(to))
        }
        Reason::Removed => format!("{leader} dikeluarkan dari klaster."),
        Reason::Fatal => format!("{leader} berakhir karena galat fatal."),
        Reason::Killed => format!("{leader} dimatikan paksa oleh sinyal."),
        Reason::Stopped => {
            format!("{leader} berhenti, dan tidak ada baris yang menyebut serah terima.")
        }
        Reason::QuorumLost => {
            format!("{leader} kehilangan kuorum: ia tidak mendengar dari mayoritas, lalu mundur.")
        }
        Reason::Deposed(by) => format!(
            "{leader} digulingkan oleh {}, yang datang dengan term lebih tinggi, seperti anggota \
             yang kembali setelah mencalonkan diri sendirian.",
            summary.name(by)
        ),
        Reason::Crashed => format!(
            "{leader} dimatikan paksa atau crash; ia tidak mencatat berhenti, lalu mulai ulang."
        ),
        Reason::Silent => format!(
            "{leader} dimatikan paksa, atau mesin atau jaringannya gagal; log-nya berakhir tanpa \
             catatan berhenti, dan yang lain kehilangan dia."
        ),
        Reason::SlowDisk => format!(
            "disk yang lambat menahan heartbeat {leader}; saat itu ia mencatat sync yang lambat."
        ),
        Reason::Overloaded => format!(
            "{leader} kelebihan beban, dijeda, atau tertahan disknya; saat itu ia mencatat \
             heartbeat yang terlambat."
        ),
        Reason::Unheard => {
            format!("{leader} dijeda atau terputus; yang lain memilih leader sebelum ia sadar.")
        }
        Reason::Unknown => {
            format!("Tidak ada baris yang menyebut mengapa kepemimpinan {leader} berakhir.")
        }
    };
    if change.reason.is_inferred() { format!("Disimpulkan: {sentence}") } else { sentence }
}

fn settings(summary: &Summary, change: &Change) -> String {
    let Some((node, settings)) = change.settings else {
        return "Tidak ada baris yang menyebut timeout atau pre-vote.".to_owned();
    };
    let unknown = "tidak tercatat";
    let duration = |length_us| Language::Indonesian.recorded_duration(length_us);
    let [election, heartbeat] = [settings.election_us, settings.heartbeat_us]
        .map(|length_us| length_us.map_or_else(|| unknown.to_owned(), duration));
    let pre_vote =
        settings.has_pre_vote.map_or(unknown, |is_on| if is_on { "aktif" } else { "nonaktif" });
    format!(
        "Pengaturan {}: election timeout {election}, heartbeat {heartbeat}, pre-vote {pre_vote}.",
        summary.name(node)
    )
}

const fn cure(reason: Reason) -> Option<&'static str> {
    Some(match reason {
        Reason::HandedOver(_) | Reason::Removed | Reason::Stopped => {
            "Dengan serah terima sebelum berhenti terencana, election timeout tak perlu ditunggu."
        }
        Reason::Fatal | Reason::Killed | Reason::Crashed | Reason::Silent => {
            "Election timeout yang lebih pendek mengganti leader yang mati lebih cepat."
        }
        Reason::QuorumLost | Reason::Unheard => {
            "Tidak ada pengaturan yang mempertahankan leader tanpa mayoritas: mayoritas harus \
             berjalan tanpa dia."
        }
        Reason::Deposed(_) => {
            "Pre-vote di semua anggota mencegah anggota yang kembali menaikkan term."
        }
        Reason::SlowDisk => {
            "Yang lain mengganti leader yang disknya macet. Disk yang lebih cepat mencegah \
             pemilihan itu."
        }
        Reason::Overloaded => "Election timeout yang lebih panjang tahan terhadap tundaan singkat.",
        Reason::Unknown => return None,
    })
}
