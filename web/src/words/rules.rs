//! Raft's rules (figure 2), in our own words.

use lockstep_core::lab::cluster::Rule;
use lockstep_core::lab::cluster::rules::Part;

use crate::words::{Language, choose, say};

impl Language {
    /// Whom rules are for.
    #[must_use]
    pub const fn rule_part(self, part: Part) -> &'static str {
        match part {
            Part::AllServers => choose!(self, "Every server", "Setiap server"),
            Part::Candidates => choose!(self, "Followers and candidates", "Follower dan candidate"),
            Part::Leaders => choose!(self, "Leaders", "Leader"),
            Part::RequestVote => choose!(self, "On RequestVote", "Saat RequestVote"),
            Part::AppendEntries => choose!(self, "On AppendEntries", "Saat AppendEntries"),
            Part::Elections => choose!(self, "Advanced: elections", "Lanjutan: pemilihan"),
            Part::Membership => choose!(self, "Advanced: membership", "Lanjutan: keanggotaan"),
            Part::Snapshots => choose!(self, "Advanced: the log", "Lanjutan: log"),
            Part::Clients => choose!(self, "Advanced: clients", "Lanjutan: klien"),
        }
    }

    /// A rule.
    #[must_use]
    pub const fn rule(self, rule: Rule) -> &'static str {
        match rule {
            Rule::Apply => choose!(
                self,
                "Apply committed entries in order.",
                "Terapkan entri yang sudah di-commit secara berurutan.",
            ),
            Rule::HigherTerm => choose!(
                self,
                "On seeing a higher term: adopt it and become a follower.",
                "Ada term lebih tinggi: pakai term itu dan jadi follower.",
            ),
            Rule::Persist => choose!(
                self,
                "Save term, vote and log to disk before sending messages.",
                "Simpan term, suara, dan log ke disk sebelum mengirim pesan.",
            ),
            Rule::Redirect => choose!(
                self,
                "Not the leader: redirect the client.",
                "Bukan leader: arahkan klien ke leader.",
            ),
            Rule::StandForElection => choose!(
                self,
                "Election timer expires: start a new term and vote for itself.",
                "Timer pemilihan habis: mulai term baru dan pilih diri sendiri.",
            ),
            Rule::AskForVotes => choose!(
                self,
                "A candidate requests votes from all servers.",
                "Candidate meminta suara ke semua server.",
            ),
            Rule::WinElection => {
                choose!(self, "Majority of votes: become leader.", "Suara mayoritas: jadi leader.")
            }
            Rule::FollowLeader => choose!(
                self,
                "Message from this term's leader: follow it.",
                "Ada pesan dari leader term ini: ikuti.",
            ),
            _ => self.log_rule(rule),
        }
    }

    const fn log_rule(self, rule: Rule) -> &'static str {
        match rule {
            Rule::Heartbeat => choose!(
                self,
                "Send heartbeats to prevent new elections.",
                "Kirim heartbeat agar tak ada pemilihan baru.",
            ),
            Rule::TakeCommand => choose!(
                self,
                "Client command: append it to the log.",
                "Perintah klien: tambahkan ke log.",
            ),
            Rule::SendEntries => choose!(
                self,
                "A follower is missing entries: send them.",
                "Follower kekurangan entri: kirim.",
            ),
            Rule::Advance => choose!(
                self,
                "A follower acknowledges: record how far its log matches.",
                "Follower mengonfirmasi: catat sampai mana log-nya cocok.",
            ),
            Rule::BackUp => choose!(
                self,
                "A follower's log differs: back up and retry.",
                "Log follower berbeda: mundur dan coba lagi.",
            ),
            Rule::Commit => choose!(
                self,
                "A majority stores an entry from this term: commit it.",
                "Mayoritas menyimpan entri term ini: commit.",
            ),
            Rule::DoNotCountOldTerm => choose!(
                self,
                "Copies of an older term's entry do not count.",
                "Salinan entri term lama tidak dihitung.",
            ),
            Rule::RefuseOldCandidate => {
                choose!(self, "Stale term: reject.", "Term sudah lewat: tolak.")
            }
            Rule::RefuseSecondVote => choose!(
                self,
                "Already voted for another this term: reject.",
                "Sudah memilih yang lain di term ini: tolak.",
            ),
            Rule::RefuseStaleLog => choose!(
                self,
                "The candidate's log is behind: reject.",
                "Log candidate tertinggal: tolak.",
            ),
            Rule::Vote => choose!(
                self,
                "No other vote this term, and the candidate's log is not behind: grant the vote.",
                "Belum memilih di term ini, dan log candidate tak tertinggal: beri suara.",
            ),
            Rule::RefuseOldLeader => choose!(
                self,
                "The leader's term is stale: reject.",
                "Term leader sudah lewat: tolak.",
            ),
            Rule::RefuseGap => choose!(
                self,
                "The previous entry does not match: reject.",
                "Entri sebelumnya tidak cocok: tolak.",
            ),
            Rule::RemoveConflict => choose!(
                self,
                "An entry conflicts: remove it and all later ones.",
                "Entri bertentangan: hapus mulai dari entri itu.",
            ),
            Rule::Store => choose!(self, "Append new entries.", "Tambahkan entri baru."),
            _ => self.further_rule(rule),
        }
    }

    /// Rules beyond figure 2.
    const fn further_rule(self, rule: Rule) -> &'static str {
        match rule {
            Rule::AskBeforehand => choose!(
                self,
                "Election timer expires: hold a pre-vote first.",
                "Timer pemilihan habis: adakan pre-vote dulu.",
            ),
            Rule::WouldVote => choose!(
                self,
                "Would vote: grant the pre-vote, keep the term.",
                "Bersedia memilih: beri pre-vote, term tetap.",
            ),
            Rule::StickToLeader => choose!(
                self,
                "The leader is still active: grant no votes.",
                "Leader masih aktif: jangan beri suara.",
            ),
            Rule::StepDown => choose!(
                self,
                "No contact with a majority: step down.",
                "Tak terhubung dengan mayoritas: mundur.",
            ),
            Rule::HandOver => choose!(
                self,
                "Leadership transfer: stop taking commands, bring the successor up to date.",
                "Alih leader: tolak perintah baru, lengkapi log penerus.",
            ),
            Rule::CampaignNow => choose!(
                self,
                "The successor is up to date: tell it to start an election.",
                "Log penerus sudah lengkap: minta ia memulai pemilihan.",
            ),
            Rule::LeadOn => choose!(
                self,
                "Transfer times out: stay leader.",
                "Alih leader timeout: tetap menjadi leader.",
            ),
            Rule::ChangeMembers => choose!(
                self,
                "A membership entry takes effect once it is stored.",
                "Entri keanggotaan berlaku begitu disimpan.",
            ),
            Rule::CommitMembers => choose!(
                self,
                "Membership change committed: the next one may start.",
                "Perubahan anggota di-commit: berikutnya boleh dimulai.",
            ),
            Rule::CatchUp => choose!(
                self,
                "A new server votes once it catches up; if it never does, it is left out.",
                "Server baru ikut memilih setelah menyusul; jika gagal, ia tak diikutkan.",
            ),
            Rule::LeaveCluster => choose!(
                self,
                "Its own removal is committed: step down.",
                "Pengeluaran dirinya sudah di-commit: mundur.",
            ),
            Rule::RefuseInstruction => choose!(
                self,
                "Not the leader, a change in progress, or no commit this term: reject.",
                "Bukan leader, ada perubahan berjalan, atau belum ada commit di term ini: tolak.",
            ),
            _ => self.client_rule(rule),
        }
    }

    const fn client_rule(self, rule: Rule) -> &'static str {
        match rule {
            Rule::TakeSnapshot => choose!(
                self,
                "Enough entries applied: take a snapshot and drop them.",
                "Cukup banyak entri diterapkan: buat snapshot, buang entrinya.",
            ),
            Rule::SendSnapshot => choose!(
                self,
                "A follower needs dropped entries: send the snapshot.",
                "Follower butuh entri yang sudah dibuang: kirim snapshot.",
            ),
            Rule::InstallSnapshot => choose!(
                self,
                "A snapshot arrives: replace the entries it covers, unless it is stale.",
                "Snapshot tiba: ganti entri yang dicakupnya, kecuali sudah usang.",
            ),
            Rule::StopStreaming => choose!(
                self,
                "A batch is lost: send one at a time until logs match.",
                "Ada batch hilang: kirim satu per satu sampai log cocok.",
            ),
            Rule::HoldRead => choose!(
                self,
                "Read: wait for a majority to confirm leadership.",
                "Baca: tunggu mayoritas memastikan ia masih leader.",
            ),
            Rule::ServeRead => choose!(
                self,
                "Majority confirmed and state up to date: answer.",
                "Mayoritas mengonfirmasi, data mutakhir: jawab.",
            ),
            Rule::ServeOnLease => choose!(
                self,
                "The lease is valid: answer without asking.",
                "Lease masih berlaku: jawab tanpa bertanya.",
            ),
            Rule::SkipRepeated => choose!(
                self,
                "Duplicate command: return the saved answer.",
                "Perintah duplikat: beri jawaban yang tersimpan.",
            ),
            Rule::AskAgain => choose!(
                self,
                "A client that gets no answer retries.",
                "Klien yang tak dijawab mencoba lagi.",
            ),
            _ => "",
        }
    }

    /// A section of the paper, or of the dissertation.
    #[must_use]
    pub fn section(self, section: &str) -> String {
        match section.strip_prefix("diss. ") {
            Some(section) => say!(self, "diss. §{section}", "dis. §{section}"),
            None => format!("§{section}"),
        }
    }
}
