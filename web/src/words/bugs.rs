//! The rules that can be broken on purpose, in words.

use lockstep_core::labs::raft::planted::Area;
use lockstep_core::raft::bug::Bug;

use crate::words::{Language, choose};

impl Language {
    /// A part of Raft.
    #[must_use]
    pub const fn area(self, area: Area) -> &'static str {
        match area {
            Area::Elections => choose!(self, "Elections", "Pemilihan"),
            Area::Replication => choose!(self, "The log", "Log"),
            Area::Commitment => choose!(self, "What is committed", "Yang ter-commit"),
            Area::Reads => choose!(self, "Reads", "Pembacaan"),
            Area::Membership => choose!(self, "Membership", "Keanggotaan"),
            Area::Snapshots => choose!(self, "Snapshots", "Snapshot"),
        }
    }

    /// The rule that a bug breaks.
    #[must_use]
    pub const fn bug_rule(self, bug: Bug) -> &'static str {
        match bug {
            Bug::VoteTwice => choose!(
                self,
                "Vote for everybody who asks, in one term (§5.2)",
                "Beri suara kepada semua yang meminta, dalam satu term (§5.2)",
            ),
            Bug::VoteNotPersisted => choose!(
                self,
                "Vote before the vote is on disk (§5.2)",
                "Beri suara sebelum tersimpan di disk (§5.2)",
            ),
            Bug::VoteForStaleLog => choose!(
                self,
                "Vote for a candidate whose log is behind (§5.4.1)",
                "Pilih candidate yang log-nya tertinggal (§5.4.1)",
            ),
            Bug::LeaderDropsEntries => choose!(
                self,
                "A leader drops entries of its own log (§5.3)",
                "Leader membuang entri log-nya sendiri (§5.3)",
            ),
            Bug::NoConsistencyCheck => choose!(
                self,
                "Store entries without comparing what comes before (§5.3)",
                "Simpan entri tanpa mencocokkan yang sebelumnya (§5.3)",
            ),
            Bug::CommitUnmatched => choose!(
                self,
                "A follower takes all of its log for committed (figure 2)",
                "Follower menganggap seluruh log-nya ter-commit (gambar 2)",
            ),
            Bug::CommitOldTerm => choose!(
                self,
                "Count copies of an old term's entry (§5.4.2)",
                "Hitung salinan entri term lama (§5.4.2)",
            ),
            Bug::AnswerBeforeSync => choose!(
                self,
                "Answer before entries are on disk (figure 2)",
                "Jawab sebelum entri tersimpan di disk (gambar 2)",
            ),
            Bug::NoStepDown => choose!(
                self,
                "Go on leading in a higher term (§5.1)",
                "Tetap menjadi leader di term yang lebih tinggi (§5.1)",
            ),
            Bug::TruncateAlways => choose!(
                self,
                "Cut the log after every AppendEntries (figure 2)",
                "Potong log pada setiap AppendEntries (gambar 2)",
            ),
            Bug::ReadWithoutQuorum => choose!(
                self,
                "Read without asking a majority (diss. §6.4)",
                "Baca tanpa bertanya ke mayoritas (dis. §6.4)",
            ),
            Bug::ReadBeforeCommit => choose!(
                self,
                "Read before a commit in the own term (diss. §6.4)",
                "Baca sebelum ada commit di term sendiri (dis. §6.4)",
            ),
            Bug::LeaseAfterTransfer => choose!(
                self,
                "Trust a lease after a transfer (diss. §6.4.1)",
                "Percaya lease setelah alih peran leader (dis. §6.4.1)",
            ),
            Bug::VoteDespiteLeader => choose!(
                self,
                "Vote though a leader is heard (diss. §4.2.3)",
                "Beri suara meski leader terdengar (dis. §4.2.3)",
            ),
            Bug::ChangeBeforeCommit => choose!(
                self,
                "Change members before a commit in the term (2015)",
                "Ubah anggota sebelum ada commit di term itu (2015)",
            ),
            Bug::TwoChangesAtOnce => choose!(
                self,
                "Two changes of members at once (diss. §4.1)",
                "Dua perubahan anggota sekaligus (dis. §4.1)",
            ),
            Bug::CountNewMajorityOnly => choose!(
                self,
                "While joint, ask the new majority only (diss. §4.3)",
                "Selama joint, cukup mayoritas baru (dis. §4.3)",
            ),
            Bug::CountLearners => choose!(
                self,
                "Count a learner's copy (diss. §4.2.1)",
                "Hitung salinan milik learner (dis. §4.2.1)",
            ),
            Bug::SnapshotForgetsSessions => choose!(
                self,
                "A snapshot without client sessions (diss. §6.3)",
                "Snapshot tanpa sesi klien (dis. §6.3)",
            ),
            Bug::SnapshotForgetsMembers => choose!(
                self,
                "A snapshot without the members (diss. §5.1)",
                "Snapshot tanpa daftar anggota (dis. §5.1)",
            ),
            Bug::SnapshotDropsLog => choose!(
                self,
                "A late snapshot replaces the whole log (figure 13)",
                "Snapshot terlambat mengganti seluruh log (gambar 13)",
            ),
            Bug::CommitGoesBack => choose!(
                self,
                "Let the commit index go back (figure 2)",
                "Biarkan commit index mundur (gambar 2)",
            ),
            Bug::SilentToOldLeader => choose!(
                self,
                "Do not answer the leader of an old term (figure 2)",
                "Tidak menjawab leader term lama (gambar 2)",
            ),
            Bug::CountWhenSent => choose!(
                self,
                "Count a copy once it is sent, not once it is stored (§5.3)",
                "Hitung salinan saat dikirim, bukan saat tersimpan (§5.3)",
            ),
            Bug::HeartbeatsIgnored => choose!(
                self,
                "Heartbeats do not keep a follower from campaigning (§5.2)",
                "Heartbeat tidak mencegah follower berkampanye (§5.2)",
            ),
            Bug::JointNotLeft => choose!(
                self,
                "A new leader never leaves a joint configuration (diss. §4.3)",
                "Leader baru tak pernah meninggalkan konfigurasi joint (dis. §4.3)",
            ),
            Bug::CommitNeedsEntries => choose!(
                self,
                "Heartbeats do not tell what is committed (figure 2)",
                "Heartbeat tidak memberi tahu yang ter-commit (gambar 2)",
            ),
            Bug::OneReadWaits => choose!(
                self,
                "Remember only the last read that waits (diss. §6.4)",
                "Hanya ingat bacaan terakhir yang menunggu (dis. §6.4)",
            ),
            Bug::PreVoteRaisesTerm => choose!(
                self,
                "Take over the term of a pre-vote (diss. §9.6)",
                "Ambil alih term dari sebuah pre-vote (dis. §9.6)",
            ),
            Bug::OneFollowerEnough => choose!(
                self,
                "Go on leading while one follower answers (diss. §6.2)",
                "Tetap menjadi leader selama satu follower menjawab (dis. §6.2)",
            ),
            Bug::TransferNeverEnds => choose!(
                self,
                "Never give up handing over (diss. §3.10)",
                "Jangan pernah batalkan alih peran (dis. §3.10)",
            ),
            Bug::NewcomerVotesAtOnce => choose!(
                self,
                "Let a newcomer vote before it has the log (diss. §4.2.1)",
                "Beri pendatang hak suara sebelum ia punya log (dis. §4.2.1)",
            ),
            Bug::WaitsForAll => choose!(
                self,
                "Commit only what every server stores (§5.3)",
                "Commit hanya yang disimpan semua server (§5.3)",
            ),
        }
    }
}
