//! The titles, questions and guides of the stories that answer exam questions.

use lockstep_core::scenario::gallery::ExamStory;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a story's title, its question, and what to look at and try in the laboratory.
    pub(super) fn exam(self, story: ExamStory) -> [&'static str; 3] {
        [self.exam_title(story), self.exam_question(story), self.exam_guide(story)]
    }

    fn exam_title(self, story: ExamStory) -> &'static str {
        match story {
            ExamStory::SafeEntries => {
                tr!(self, "Which entries are safe?")
            }
            ExamStory::PossibleLogs => {
                tr!(self, "Could this log occur?")
            }
            ExamStory::WrongNextIndex => tr!(self, "A wrong nextIndex"),
            ExamStory::AcrossTheWorld => tr!(self, "Across the world"),
            ExamStory::VoteLost => tr!(self, "A lost vote"),
            ExamStory::LogTailLost => tr!(self, "A truncated log"),
            ExamStory::DeposedLeader => {
                tr!(self, "A replaced leader")
            }
            ExamStory::EarlyStepDown => {
                tr!(self, "Stepping down early")
            }
            ExamStory::WaitForGraph => tr!(self, "A wait-for graph"),
            ExamStory::NotTwoPhase => {
                tr!(self, "A lock released early")
            }
            ExamStory::MesiTable => tr!(self, "The MESI table"),
            ExamStory::DetectionTime => tr!(self, "Detection time"),
        }
    }

    fn exam_question(self, story: ExamStory) -> &'static str {
        match story {
            ExamStory::SafeEntries => tr!(self, "Which log entries are safe to apply?"),
            ExamStory::PossibleLogs => {
                tr!(self, "Which logs can a follower have next to its leader's?")
            }
            ExamStory::WrongNextIndex => tr!(self, "Can a wrong nextIndex break safety?"),
            ExamStory::AcrossTheWorld => {
                tr!(self, "What must change when the servers are on different continents?")
            }
            ExamStory::VoteLost => tr!(self, "May a server rejoin after losing its vote?"),
            ExamStory::LogTailLost => {
                tr!(self, "May a server rejoin after losing the end of its log?")
            }
            ExamStory::DeposedLeader => tr!(self, "Can a replaced leader still commit an entry?"),
            ExamStory::EarlyStepDown => {
                tr!(self, "What if a removed leader steps down too early?")
            }
            ExamStory::WaitForGraph => {
                tr!(self, "Four transactions wait. Which one should be aborted?")
            }
            ExamStory::NotTwoPhase => {
                tr!(self, "What goes wrong if a transaction releases a lock early?")
            }
            ExamStory::MesiTable => tr!(self, "What state is each cache in after each access?"),
            ExamStory::DetectionTime => tr!(self, "How soon does a timeout detect a crash?"),
        }
    }

    fn exam_guide(self, story: ExamStory) -> &'static str {
        match story {
            ExamStory::SafeEntries => tr!(
                self,
                "Open Logs and compare the last entries. Then go back to the start, make n5 time \
                 out before n2, and see which entries survive.",
            ),
            ExamStory::PossibleLogs => tr!(
                self,
                "Open Logs and watch n4's log grow while it is cut off. Then heal the partition \
                 before n1 times out, and see whose entries survive.",
            ),
            ExamStory::WrongNextIndex => tr!(
                self,
                "Select the messages from n1 to n3, and compare their prevLogIndex with the \
                 length of n3's log.",
            ),
            ExamStory::AcrossTheWorld => tr!(
                self,
                "Compare the two branches on the timeline: when do the votes arrive, and when \
                 does the candidate's timer expire?",
            ),
            ExamStory::VoteLost => tr!(
                self,
                "Open Checks to see which guarantee is violated first. Then start a new run with \
                 the same interventions but without the bug: n1 refuses n3.",
            ),
            ExamStory::LogTailLost => tr!(
                self,
                "Open Checks to see which guarantees are violated. Then start a new run with the \
                 same interventions but without the bug: x = 1 is never committed.",
            ),
            ExamStory::DeposedLeader => tr!(
                self,
                "Compare the two branches. In each, list the servers that store x = 1 and the \
                 servers that vote for the new leader.",
            ),
            ExamStory::EarlyStepDown => tr!(
                self,
                "A restart imitates each early step-down. Inspect the old members and compare \
                 their configurations before each election.",
            ),
            ExamStory::WaitForGraph => tr!(
                self,
                "The servers search for cycles only every 300 ms here. Under Settings, try other \
                 ways to choose the victim: it is never c4.",
            ),
            ExamStory::NotTwoPhase => tr!(
                self,
                "Compare the clients' scripts in the two branches. Fencing is off here, so the \
                 store accepts c1's outdated write.",
            ),
            ExamStory::MesiTable => tr!(
                self,
                "Write down the three states after each access. Then make n3 write x, and watch \
                 for its request on the bus.",
            ),
            ExamStory::DetectionTime => tr!(
                self,
                "Under Settings, change the heartbeat interval and the timeout. Predict the \
                 detection time, then crash n2.",
            ),
        }
    }
}
