//! Why each rule is needed: what a bug that breaks it teaches.

use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::raft::bug::Bug;

use crate::words::{Language, choose, words};

impl Language {
    /// The rule that a bug of any protocol breaks.
    #[must_use]
    pub fn any_bug_rule(self, bug: AnyBug) -> &'static str {
        words(bug.lab()).bug(self, bug)[0]
    }

    /// Why the rule is needed that a bug breaks; of those that are to be found.
    #[must_use]
    pub fn any_bug_lesson(self, bug: AnyBug) -> &'static str {
        words(bug.lab()).bug(self, bug)[1]
    }

    /// Why the rule is needed that a bug of Raft breaks; of those that are to be found.
    #[must_use]
    pub const fn bug_lesson(self, bug: Bug) -> &'static str {
        match bug {
            Bug::VoteTwice => choose!(
                self,
                "Each server votes once per term. Any two majorities overlap, so a term can have \
                 two leaders only if a server votes twice.",
                "Tiap server memilih sekali per term. Dua mayoritas pasti beririsan, jadi satu \
                 term hanya bisa punya dua leader jika ada server yang memilih dua kali.",
            ),
            Bug::VoteNotPersisted => choose!(
                self,
                "A vote must be on disk before it is sent. Otherwise a server can restart and vote \
                 again in the same term.",
                "Suara harus tersimpan di disk sebelum dikirim. Jika tidak, server yang hidup lagi \
                 bisa memilih ulang di term yang sama.",
            ),
            Bug::VoteForStaleLog => choose!(
                self,
                "Voters reject a candidate whose log is behind theirs, so the winner has every \
                 committed entry.",
                "Pemilih menolak candidate yang log-nya tertinggal, sehingga pemenang pasti punya \
                 semua entri yang sudah di-commit.",
            ),
            Bug::LeaderDropsEntries => choose!(
                self,
                "A leader only appends to its log. If a follower's log conflicts, the follower's \
                 entries are replaced.",
                "Leader hanya menambah entri ke log-nya. Jika log follower bertentangan, entri \
                 follower yang diganti.",
            ),
            Bug::NoConsistencyCheck => choose!(
                self,
                "A follower accepts entries only if the previous entry matches. So two logs that \
                 share an entry are identical up to it.",
                "Follower menerima entri hanya jika entri sebelumnya cocok. Jadi dua log yang \
                 punya entri sama pasti identik sampai entri itu.",
            ),
            Bug::CommitUnmatched => choose!(
                self,
                "A follower commits only entries it has matched against the leader's log. The rest \
                 may still be removed.",
                "Follower hanya meng-commit entri yang sudah dicocokkan dengan log leader. Sisanya \
                 masih bisa dihapus.",
            ),
            Bug::CommitOldTerm => choose!(
                self,
                "An entry from an earlier term can be overwritten even if a majority stores it. It \
                 is safe only once the leader commits an entry from its own term.",
                "Entri term lama masih bisa ditimpa walau mayoritas menyimpannya. Entri itu baru \
                 aman setelah leader meng-commit entri dari term-nya sendiri.",
            ),
            Bug::AnswerBeforeSync => choose!(
                self,
                "A follower acknowledges entries only once they are on disk. Otherwise a crash can \
                 erase copies that the leader has counted.",
                "Follower baru mengonfirmasi entri setelah tersimpan di disk. Jika tidak, crash \
                 bisa menghapus salinan yang sudah dihitung leader.",
            ),
            _ => self.further_lesson(bug),
        }
    }

    const fn further_lesson(self, bug: Bug) -> &'static str {
        match bug {
            Bug::NoStepDown => choose!(
                self,
                "A leader that sees a higher term must step down: it was elected for an earlier \
                 term, not for this one.",
                "Leader yang melihat term lebih tinggi harus mundur: ia dipilih untuk term lama, \
                 bukan untuk term ini.",
            ),
            Bug::TruncateAlways => choose!(
                self,
                "A follower truncates its log only at a conflict. A delayed message says nothing \
                 about entries stored after it was sent.",
                "Follower memotong log hanya jika ada entri yang bertentangan. Pesan yang \
                 terlambat tidak tahu apa-apa tentang entri yang lebih baru.",
            ),
            Bug::TwoChangesAtOnce => choose!(
                self,
                "Change membership one step at a time. With two uncommitted changes, the old and \
                 new majorities may not overlap.",
                "Ubah keanggotaan satu per satu. Jika dua perubahan belum di-commit, mayoritas \
                 lama dan baru belum tentu beririsan.",
            ),
            Bug::CountNewMajorityOnly => choose!(
                self,
                "Joint consensus needs a majority of both the old and the new members. Otherwise \
                 each group could decide alone.",
                "Joint consensus butuh mayoritas anggota lama dan mayoritas anggota baru. Jika \
                 tidak, tiap kelompok bisa memutuskan sendiri.",
            ),
            _ => "",
        }
    }
}
