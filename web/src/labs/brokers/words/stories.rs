//! The gallery of the queue lab: what each scenario asks, and what there is to see in it.

use lockstep_core::scenario::gallery::BrokerStory;

use crate::shared::words::{Language, tr};

impl Language {
    /// The title of a scenario, what it asks, and what to look at and to try. What is said of a
    /// broken rule is said of its bug.
    pub(in crate::labs::brokers) fn queue_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::FiftyRuns | BrokerStory::EveryHour | BrokerStory::TooLate => {
                self.queue_timeout_story(story)
            }
            BrokerStory::Poison | BrokerStory::HeadOfLine | BrokerStory::ExactlyOnce => {
                self.queue_failure_story(story)
            }
            BrokerStory::AcknowledgedGone | BrokerStory::OwnerDown | BrokerStory::Blip => {
                self.queue_broker_story(story)
            }
            BrokerStory::OneLeaves | BrokerStory::HotNode => self.queue_placement_story(story),
            BrokerStory::TwiceByChance => self.queue_futures_story(),
            BrokerStory::Broken(_) => [""; 3],
        }
    }

    /// Work that takes longer than the visibility timeout.
    fn queue_timeout_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::FiftyRuns => [
                tr!(self, "10 messages, processed 50 times"),
                tr!(self, "Why were 10 messages processed 50 times?"),
                tr!(
                    self,
                    "Look at c1's prefetch buffer: the timeouts of all its messages run at the \
                     same time. Then start a new run with a visibility timeout of 5 s: each \
                     message is processed once, even with a credit of 10.",
                ),
            ],
            BrokerStory::EveryHour => [
                tr!(self, "A job that keeps restarting"),
                tr!(self, "Why does a long job keep starting over?"),
                tr!(
                    self,
                    "With a one-hour timeout, a longer job starts over every hour. In the other \
                     branch, c1 extends its timeout. Crash c1 there, and the job soon goes to c2.",
                ),
            ],
            _ => [
                tr!(self, "Finished too late"),
                tr!(self, "What happens when an ack arrives too late?"),
                tr!(
                    self,
                    "The two branches differ only in whether a late ack counts. Then start a new \
                     run with a visibility timeout of 800 ms: the message is processed once.",
                ),
            ],
        }
    }

    /// Work that fails.
    fn queue_failure_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::Poison => [
                tr!(self, "A poison message"),
                tr!(self, "How does a poison message harm other messages?"),
                tr!(
                    self,
                    "Every message that c1 holds when it crashes uses up one delivery. Start a new \
                     run with a credit of 2: you get two dead letters.",
                ),
            ],
            BrokerStory::HeadOfLine => [
                tr!(self, "Head-of-line blocking"),
                tr!(self, "What waits behind a message that always fails?"),
                tr!(
                    self,
                    "Only messages in the same group wait. Then start a new run with no delivery \
                     limit: message 2 never gets its turn.",
                ),
            ],
            _ => [
                tr!(self, "Exactly once"),
                tr!(self, "Can a message be delivered exactly once?"),
                tr!(
                    self,
                    "A queue cannot guarantee exactly-once delivery, but the effect can happen \
                     exactly once: compare the ledger in the two branches. Then crash c1 instead \
                     of cutting its link: the outcome is the same.",
                ),
            ],
        }
    }

    /// Brokers that fail.
    fn queue_broker_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::AcknowledgedGone => [
                tr!(self, "Acknowledged, then lost"),
                tr!(self, "How can an acknowledged message be lost?"),
                tr!(
                    self,
                    "Look at what is on disk when the power fails. Then crash only one of the two \
                     brokers: the other still has message 2 in memory, and nothing is lost.",
                ),
            ],
            BrokerStory::OwnerDown => [
                tr!(self, "The owner is down"),
                tr!(self, "Where do messages wait while their broker is down?"),
                tr!(
                    self,
                    "Compare how long message 1 waits in the two branches. Then destroy n1's disk: \
                     with one copy the message is lost, and with two it survives.",
                ),
            ],
            _ => [
                tr!(self, "Down for a second"),
                tr!(self, "What does it cost to give up on a broker too soon?"),
                tr!(
                    self,
                    "Compare how many copies are sent in the two branches. Then keep n1 down for \
                     longer than the grace period: its messages move in the other branch too.",
                ),
            ],
        }
    }

    /// How messages are dealt out.
    fn queue_placement_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::OneLeaves => [
                tr!(self, "One broker leaves"),
                tr!(self, "Which messages move when a broker leaves?"),
                tr!(
                    self,
                    "Compare how many messages move in the two branches. Then add n4 to the ring \
                     again: the same number move back.",
                ),
            ],
            _ => [
                tr!(self, "One big customer"),
                tr!(self, "What if one customer sends half of all messages?"),
                tr!(
                    self,
                    "Compare each broker's load in the two branches. Then start a new run with a \
                     bounded ring and ordered groups: the big customer stays on one broker.",
                ),
            ],
        }
    }

    /// What the network loses by chance.
    fn queue_futures_story(self) -> [&'static str; 3] {
        [
            tr!(self, "Delivered twice"),
            tr!(self, "Why is a message delivered twice when nothing crashes?"),
            tr!(
                self,
                "Look for the lost packets on the timeline. Copies and acks are resent quickly, \
                 but a delivery is repeated only after the visibility timeout.",
            ),
        ]
    }
}
