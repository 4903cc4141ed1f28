//! The lessons of planted bugs: why the rule that each one breaks is needed.

use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::raft::bug::Bug;

use crate::shared::words::{Language, tr, words};

impl Language {
    /// Names the rule that a bug of any lab breaks.
    #[must_use]
    pub fn any_bug_rule(self, bug: AnyBug) -> &'static str {
        words(bug.lab()).bug(self, bug)[0]
    }

    /// Explains why the rule that a bug of any lab breaks is needed.
    #[must_use]
    pub fn any_bug_lesson(self, bug: AnyBug) -> &'static str {
        words(bug.lab()).bug(self, bug)[1]
    }

    /// Explains why a rule of Raft is needed. Only the bugs of the bug hunt have a lesson.
    #[must_use]
    pub fn bug_lesson(self, bug: Bug) -> Option<&'static str> {
        Some(match bug {
            Bug::VoteTwice => tr!(
                self,
                "Each server votes once per term. Any two majorities overlap, so a term can have \
                 two leaders only if a server votes twice.",
            ),
            Bug::VoteNotPersisted => tr!(
                self,
                "A vote must be on disk before it is sent. Otherwise a server can restart and vote \
                 again in the same term.",
            ),
            Bug::VoteForStaleLog => tr!(
                self,
                "Voters reject a candidate whose log is behind theirs, so the winner has every \
                 committed entry.",
            ),
            Bug::LeaderDropsEntries => tr!(
                self,
                "A leader only appends to its log. If a follower's log conflicts, the follower's \
                 entries are replaced.",
            ),
            Bug::NoConsistencyCheck => tr!(
                self,
                "A follower accepts entries only if the previous entry matches. So two logs that \
                 share an entry are identical up to it.",
            ),
            Bug::CommitUnmatched => tr!(
                self,
                "A follower commits only entries it has matched against the leader's log. The rest \
                 may still be removed.",
            ),
            Bug::CommitOldTerm => tr!(
                self,
                "An entry from an earlier term can be overwritten even if a majority stores it. It \
                 is safe only once the leader commits an entry from its own term.",
            ),
            Bug::AnswerBeforeSync => tr!(
                self,
                "A follower acknowledges entries only once they are on disk. Otherwise a crash can \
                 erase copies that the leader has counted.",
            ),
            Bug::NoStepDown => tr!(
                self,
                "A leader that sees a higher term must step down: it was elected for an earlier \
                 term, not for this one.",
            ),
            Bug::TruncateAlways => tr!(
                self,
                "A follower truncates its log only at a conflict. A delayed message says nothing \
                 about entries stored after it was sent.",
            ),
            Bug::TwoChangesAtOnce => tr!(
                self,
                "Change membership one step at a time. With two uncommitted changes, the old and \
                 new majorities may not overlap.",
            ),
            Bug::CountNewMajorityOnly => tr!(
                self,
                "Joint consensus needs a majority of both the old and the new members. Otherwise \
                 each group could decide alone.",
            ),
            _ => return None,
        })
    }
}
