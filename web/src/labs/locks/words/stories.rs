//! The gallery of the lock lab: what each scenario asks, and what there is to see in it.

use lockstep_core::scenario::gallery::LockStory;

use crate::shared::words::{Language, tr};

impl Language {
    /// The title of a scenario.
    pub(crate) fn lock_story(self, story: LockStory) -> &'static str {
        match story {
            LockStory::OppositeOrder => tr!(self, "Opposite order"),
            LockStory::Ring => tr!(self, "A three-way deadlock"),
            LockStory::BothUpgrade => {
                tr!(self, "Two readers both upgrade")
            }
            LockStory::SoftCycle => {
                tr!(self, "Three clients, one cycle")
            }
            LockStory::ReaderStream => {
                tr!(self, "A stream of readers")
            }
            LockStory::LeaderCrash => {
                tr!(self, "Leader crashes, clients wait")
            }
            LockStory::PausedClient => {
                tr!(self, "The paused client")
            }
            LockStory::Prevention => {
                tr!(self, "Wait-die and wound-wait")
            }
            LockStory::NoDeadlock => {
                tr!(self, "Slow is not stuck")
            }
            LockStory::Free => tr!(self, "What a free lock costs"),
            LockStory::Phantom => tr!(self, "Two groups of servers"),
            LockStory::BusyShop => tr!(self, "A busy shop"),
            LockStory::DeadlockDecided | LockStory::NearMiss => self.lock_futures_story(story)[0],
            LockStory::Broken(bug) => self.lock_bug_rule(bug),
        }
    }

    /// What a scenario asks.
    pub(crate) fn lock_question(self, story: LockStory) -> &'static str {
        match story {
            LockStory::OppositeOrder => tr!(self, "Two clients deadlock. Which one is aborted?"),
            LockStory::Ring => {
                tr!(self, "How many aborts does it take to break a three-way deadlock?")
            }
            LockStory::BothUpgrade => tr!(self, "Can two clients deadlock on a single resource?"),
            LockStory::SoftCycle => tr!(self, "Does breaking a deadlock always take an abort?"),
            LockStory::ReaderStream => {
                tr!(self, "Does a writer ever get its turn when readers keep coming?")
            }
            LockStory::LeaderCrash => {
                tr!(self, "What happens to a lock's queue when the leader crashes?")
            }
            LockStory::PausedClient => {
                tr!(self, "What if a client's lease expires while it is paused?")
            }
            LockStory::Prevention => tr!(self, "How can deadlock be prevented, and at what cost?"),
            LockStory::NoDeadlock => {
                tr!(self, "Can a client be aborted when there is no deadlock?")
            }
            LockStory::Free => tr!(self, "How long does it take to get a free lock?"),
            LockStory::Phantom => {
                tr!(self, "How do you detect a deadlock across two groups of servers?")
            }
            LockStory::BusyShop => tr!(self, "What does a lock manager do all day?"),
            LockStory::DeadlockDecided | LockStory::NearMiss => self.lock_futures_story(story)[1],
            LockStory::Broken(_) => "",
        }
    }

    /// What to look at in a scenario, and what to try.
    pub(crate) fn lock_guide(self, story: LockStory) -> &'static str {
        match story {
            LockStory::OppositeOrder
            | LockStory::Ring
            | LockStory::BothUpgrade
            | LockStory::SoftCycle => self.deadlock_guide(story),
            LockStory::ReaderStream
            | LockStory::LeaderCrash
            | LockStory::PausedClient
            | LockStory::Prevention
            | LockStory::NoDeadlock
            | LockStory::Phantom
            | LockStory::Free
            | LockStory::BusyShop => self.waiting_guide(story),
            LockStory::DeadlockDecided | LockStory::NearMiss => self.lock_futures_story(story)[2],
            LockStory::Broken(_) => tr!(
                self,
                "Follow the captions, then open Checks to see which check fails and when. Start a \
                 new run with the same interventions but without the bug: no check fails.",
            ),
        }
    }

    fn deadlock_guide(self, story: LockStory) -> &'static str {
        match story {
            LockStory::OppositeOrder => tr!(
                self,
                "Watch a cycle form in the wait-for graph. Then edit c2's script to lock orders \
                 first. If all clients lock in the same order, no cycle can form.",
            ),
            LockStory::Ring => tr!(
                self,
                "One victim breaks a cycle of any length. Under Settings, try other ways to choose \
                 it: the oldest, fewest locks, or least work.",
            ),
            LockStory::BothUpgrade => tr!(
                self,
                "A client that reads in order to write should take an exclusive lock from the \
                 start. Change both scripts to “lock stock x” and drop the upgrade: one waits, and \
                 neither is aborted.",
            ),
            _ => tr!(
                self,
                "A solid arrow points to the lock's holder, a dashed one to a client ahead in the \
                 queue. Turn off Queue reordering in a new run, and a client is aborted.",
            ),
        }
    }

    fn waiting_guide(self, story: LockStory) -> &'static str {
        match story {
            LockStory::ReaderStream => tr!(
                self,
                "If new readers were let in at once, the writer would starve: it would never get a \
                 turn. Plant that bug and watch.",
            ),
            LockStory::LeaderCrash => tr!(
                self,
                "Locks and queues are built from the Raft log, so they survive the loss of a \
                 minority of servers. Try crashing c1 while it holds the lock: its lease expires, \
                 and the next client gets the lock.",
            ),
            LockStory::PausedClient => tr!(
                self,
                "Follow the captions, then compare with the other branch. There the store ignores \
                 tokens, and an update is lost.",
            ),
            LockStory::Prevention | LockStory::NoDeadlock => tr!(
                self,
                "Follow the captions, then compare the branches. They run the same workload under \
                 different policies.",
            ),
            LockStory::Phantom => tr!(
                self,
                "Each leader sees only the waits in its own table. Follow the collector's \
                 messages: which report is current, and which is out of date?",
            ),
            LockStory::Free => tr!(
                self,
                "Follow the messages of one request. Then slow the network or cut the leader off, \
                 and see how long a lock takes.",
            ),
            _ => tr!(
                self,
                "Crash or pause servers and clients, cut links, or change the policy mid-run. The \
                 checks run the whole time.",
            ),
        }
    }

    /// Title, question and guide of the stories that ask other futures.
    fn lock_futures_story(self, story: LockStory) -> [&'static str; 3] {
        match story {
            LockStory::DeadlockDecided => [
                tr!(self, "A deadlock by chance"),
                tr!(self, "When did the deadlock become inevitable?"),
                tr!(
                    self,
                    "Find the two requests for stock on the timeline and delay c2's. Then c1 gets \
                     both locks, and neither client is aborted.",
                ),
            ],
            _ => [
                tr!(self, "A near miss"),
                tr!(self, "How close did a passing run come to a deadlock?"),
                tr!(
                    self,
                    "Find the two requests for stock that reach n3 and delay c1's. Then each \
                     client gets one lock and waits for the other.",
                ),
            ],
        }
    }
}
