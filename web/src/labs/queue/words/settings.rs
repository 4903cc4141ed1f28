//! The names, trade-offs and values of the queue's settings.

use lockstep_core::labs::queue::protocol::ring::Placement;
use lockstep_core::labs::queue::protocol::setting::{Setting, Sync};

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a setting's name and its trade-off.
    pub(in crate::labs::queue) fn queue_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Visibility => [
                tr!(self, "Visibility timeout"),
                tr!(
                    self,
                    "How long a delivered message stays hidden from other consumers. Without an \
                     ack by then, it is redelivered. A shorter timeout recovers from a crash \
                     sooner, but slow jobs run twice. Amazon SQS: 30 s.",
                ),
            ],
            Setting::MostDeliveries => [
                tr!(self, "Delivery limit"),
                tr!(
                    self,
                    "After this many deliveries, a message becomes a dead letter and its group \
                     continues without it. With no limit (0), a message that always fails is \
                     redelivered forever. RabbitMQ's quorum queues: 20.",
                ),
            ],
            Setting::LateAcks => [
                tr!(self, "Late acks"),
                tr!(
                    self,
                    "If on, as in Redis, an ack counts even after the timeout, and a consumer that \
                     received the message in the meantime works for nothing. If off, as in SQS \
                     FIFO, a job that takes longer than the timeout is never done.",
                ),
            ],
            Setting::ConfirmedAcks => [
                tr!(self, "Confirmed acks"),
                tr!(
                    self,
                    "A consumer resends its ack until the broker confirms it, so a lost ack does \
                     not cause repeated work. This costs one extra message per ack.",
                ),
            ],
            Setting::Extending => [
                tr!(self, "Extend timeouts"),
                tr!(
                    self,
                    "A consumer keeps extending the timeout while it holds a message, so a short \
                     timeout works even for long jobs. A stuck consumer that still extends holds \
                     its message forever.",
                ),
            ],
            Setting::Ordered => [
                tr!(self, "Ordered groups"),
                tr!(
                    self,
                    "Messages in a group are delivered one at a time, in order. A slow or failing \
                     message blocks all those behind it.",
                ),
            ],
            Setting::Credit => [
                tr!(self, "Credit", context = "a consumer's prefetch limit"),
                tr!(
                    self,
                    "How many messages a consumer may hold from each broker at once. RabbitMQ \
                     calls this prefetch. More credit means less waiting for the next message, but \
                     all their timeouts run while the consumer processes the first.",
                ),
            ],
            Setting::Window => [
                tr!(self, "Producer's window"),
                tr!(
                    self,
                    "How many puts a producer may have in flight, without a reply. It sends at \
                     most one window per round trip, and holds the rest back. An ordered group has \
                     only one put in flight. Kafka: 5 requests.",
                ),
            ],
            Setting::ServiceTime => [
                tr!(self, "Service time"),
                tr!(
                    self,
                    "How long a broker takes to store one message, from a put or a copy. Others \
                     wait meanwhile, so this limits its throughput. With 0, a broker has no limit.",
                ),
            ],
            Setting::LoadPercent => [
                tr!(self, "Load in percent"),
                tr!(
                    self,
                    "Scales the rate of the automatic messages. A producer that holds ten messages \
                     back skips further ones.",
                ),
            ],
            Setting::Rest => [
                tr!(self, "Retry delay"),
                tr!(
                    self,
                    "How long a rejected message waits before it is redelivered. A longer delay \
                     leaves time to fix the cause, but blocks the message's group.",
                ),
            ],
            Setting::ManualConsumers => [
                tr!(self, "Manual consumers"),
                tr!(
                    self,
                    "A consumer gets a message only when you choose Take, and works on it until \
                     you choose Ack, so you can crash it in between. If off, consumers do both by \
                     themselves.",
                ),
            ],
            _ => self.queue_storing_setting(setting),
        }
    }

    /// Continues with the settings of storage.
    fn queue_storing_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::DedupWindow => [
                tr!(self, "Dedup window"),
                tr!(
                    self,
                    "How long a broker recognises a retried put and does not store it twice. A \
                     longer window helps producers after a long disconnection, but uses more \
                     memory. 0: no deduplication. Amazon SQS, FIFO queues only: 5 minutes.",
                ),
            ],
            Setting::Sync => [
                tr!(self, "Write to disk"),
                tr!(
                    self,
                    "Writing before each reply is safest. Writing later is faster, but a crash \
                     loses acknowledged messages that are not yet on disk: in Redis, usually up to \
                     one second's worth.",
                ),
            ],
            Setting::Copies => [
                tr!(self, "Copies"),
                tr!(
                    self,
                    "How many brokers store each message. More copies survive more failures, but \
                     each one costs network traffic and disk writes.",
                ),
            ],
            Setting::Confirm => [
                tr!(self, "Copies before the reply"),
                tr!(
                    self,
                    "How many brokers must have a message on disk before the producer is told that \
                     it is stored. Fewer means a faster reply, but the message is lost if they \
                     fail before the others have a copy.",
                ),
            ],
            _ => self.queue_placing_setting(setting),
        }
    }

    /// Continues with the settings of placement and of the ledger.
    fn queue_placing_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Grace => [
                tr!(self, "Grace", context = "grace period"),
                tr!(
                    self,
                    "The grace period: how long a broker may be silent before others take over its \
                     messages. A shorter one resumes delivery sooner, but even a brief outage then \
                     copies everything away and back. Elasticsearch: 1 minute.",
                ),
            ],
            Setting::Placement => [
                tr!(self, "Placement"),
                tr!(
                    self,
                    "When a broker joins or leaves, a hash ring moves few messages, while modulo \
                     moves nearly all. A bounded ring relieves busy brokers by forwarding \
                     messages. Jump hash spreads them most evenly, but only the last broker can \
                     leave without moving other brokers' messages.",
                ),
            ],
            Setting::Points => [
                tr!(self, "Points on the ring"),
                tr!(
                    self,
                    "How many points (virtual nodes) each broker has on the ring. More points even \
                     out the load. But each broker then shares copies with more brokers, so two \
                     crashes are more likely to hit both copies of a message. Cassandra: 16, \
                     formerly 256.",
                ),
            ],
            Setting::Watched => [
                tr!(self, "Replace silent brokers"),
                tr!(
                    self,
                    "A broker that stays silent past the grace period is removed from the ring \
                     automatically, and added again when it returns. If off, nothing moves by \
                     mistake, but a crashed broker's messages wait until it restarts.",
                ),
            ],
            _ => [
                tr!(self, "Effects once"),
                tr!(
                    self,
                    "The ledger is idempotent: it records a message's effect once, however often \
                     the message is processed. To do so, it must remember every message it has \
                     recorded.",
                ),
            ],
        }
    }

    /// Names a policy for syncing a broker's disk.
    pub(in crate::labs::queue) fn queue_sync(self, sync: Sync) -> &'static str {
        match sync {
            Sync::Always => tr!(self, "before each reply"),
            Sync::EverySecond => tr!(self, "every second"),
            Sync::Never => tr!(self, "when the OS decides"),
        }
    }

    /// Names a way to assign messages to brokers.
    pub(in crate::labs::queue) fn queue_placement(self, placement: Placement) -> &'static str {
        match placement {
            Placement::Ring => tr!(self, "ring"),
            Placement::Bounded => tr!(self, "bounded ring"),
            Placement::Jump => tr!(self, "jump hash"),
            Placement::Modulo => tr!(self, "modulo"),
        }
    }
}
