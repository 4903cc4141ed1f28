//! What is asked where a new run of the queue lab is set up, and where a message is put together.

use lockstep_core::lab::config::Field;

use crate::labs::brokers::form::{QueueBlank, WorkOutcome};
use crate::shared::words::{Language, tr};

impl Language {
    /// The head of what a queue lab consists of.
    pub(in crate::labs::brokers) fn queue_lab(self) -> &'static str {
        tr!(self, "Nodes and workload")
    }

    /// The head of its settings.
    pub(in crate::labs::brokers) fn queue_switches(self) -> &'static str {
        tr!(self, "Queue settings")
    }

    /// The head of its bugs.
    pub(in crate::labs::brokers) fn queue_rules(self) -> &'static str {
        tr!(self, "Planted bugs in the queue")
    }

    /// A number of a new run: its name, and what it does.
    pub(in crate::labs::brokers) fn queue_number(self, number: QueueBlank) -> [&'static str; 2] {
        match number {
            QueueBlank::Brokers => [
                tr!(self, "brokers"),
                tr!(self, "Brokers store and deliver messages. Each owns a part of the hash ring."),
            ],
            QueueBlank::Members => [
                tr!(self, "initially on the ring"),
                tr!(
                    self,
                    "Brokers that start on the ring, counting from n1. You can add the others \
                     later. 0: all.",
                ),
            ],
            QueueBlank::Consumers => [
                tr!(self, "consumers"),
                tr!(self, "Each consumer processes one message at a time."),
            ],
            QueueBlank::Producers => [
                tr!(self, "producers"),
                tr!(
                    self,
                    "Producers send (put) messages, and retry each one until a broker acknowledges \
                     it.",
                ),
            ],
            QueueBlank::Load => [
                tr!(self, "a message every"),
                tr!(
                    self,
                    "How often a producer sends a message automatically. Empty: only when you tell \
                     it to.",
                ),
            ],
            QueueBlank::WorkMin => [
                tr!(self, "shortest job"),
                tr!(self, "The shortest time a consumer takes to process a message."),
            ],
            QueueBlank::WorkMax => [
                tr!(self, "longest job"),
                tr!(
                    self,
                    "The longest time. A job that outlasts the visibility timeout is processed \
                     twice.",
                ),
            ],
        }
    }

    /// Whether there is a ledger: its name, and what it is for.
    pub(in crate::labs::brokers) fn queue_ledger(self) -> [&'static str; 2] {
        [
            tr!(self, "ledger"),
            tr!(
                self,
                "Records the effect of each job, such as a payment, so you can see what happened \
                 twice.",
            ),
        ]
    }

    /// What a number does that other labs have too.
    pub(in crate::labs::brokers) fn queue_effect(self, field: Field) -> Option<&'static str> {
        Some(match field {
            Field::DelayMax => tr!(
                self,
                "The longest network delay. A timeout shorter than this causes needless retries.",
            ),
            Field::RequestTimeout => {
                tr!(self, "How long a producer waits for a reply before it resends a message.")
            }
            _ => return None,
        })
    }

    /// What a consumer does with a message.
    pub(in crate::labs::brokers) fn queue_outcome(self, work_outcome: WorkOutcome) -> &'static str {
        match work_outcome {
            WorkOutcome::Works => tr!(self, "succeeds"),
            WorkOutcome::FailsOnce => tr!(self, "fails once"),
            WorkOutcome::Fails => tr!(self, "always fails"),
            WorkOutcome::Kills => {
                tr!(self, "crashes", context = "verb: a consumer crashes")
            }
        }
    }
}
