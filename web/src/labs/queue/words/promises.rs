//! The guarantees behind the queue's terms, and their limits.

use crate::shared::words::{Language, tr};

impl Language {
    /// Lists each term with what it guarantees and what it does not.
    pub(in crate::labs::queue) fn queue_promises(self) -> [[&'static str; 3]; 6] {
        [
            [
                tr!(self, "Stored"),
                tr!(
                    self,
                    "The required number of brokers have the message on disk. Only then does the \
                     producer get a reply.",
                ),
                tr!(
                    self,
                    "Without a reply, the producer cannot tell whether the message is stored, so \
                     it retries.",
                ),
            ],
            [
                tr!(self, "Delivered at least once"),
                tr!(self, "The message is redelivered until a consumer acknowledges it."),
                tr!(
                    self,
                    "It may be processed twice if a consumer is slow, or crashes just before its \
                     ack.",
                ),
            ],
            [
                tr!(self, "Visibility timeout"),
                tr!(
                    self,
                    "Until it expires, the broker does not deliver the message to another \
                     consumer.",
                ),
                tr!(
                    self,
                    "It is not a lock: once it expires, two consumers may process the same \
                     message.",
                ),
            ],
            [
                tr!(self, "Confirmed ack"),
                tr!(
                    self,
                    "The required number of brokers know that the message is done. It is not \
                     redelivered.",
                ),
                tr!(self, "An unconfirmed ack may have been lost."),
            ],
            [
                tr!(self, "Order in a group"),
                tr!(
                    self,
                    "The next message in a group is delivered only after the previous one is done \
                     or a dead letter.",
                ),
                tr!(
                    self,
                    "Order is not guaranteed across groups, or for messages without a group.",
                ),
            ],
            [
                tr!(self, "Exactly once"),
                tr!(
                    self,
                    "An effect can happen exactly once if its receiver remembers which messages it \
                     has seen.",
                ),
                tr!(
                    self,
                    "A delivery cannot: the queue cannot tell a lost ack from a crashed consumer.",
                ),
            ],
        ]
    }
}
