//! A distributed queue: brokers on a hash ring store messages, replicate them, and deliver each at
//! least once.
//!
//! A *producer* puts a message, and gets the reply *stored* when enough brokers have it on disk. A
//! *consumer* subscribes, receives messages, processes them and acknowledges each. A message that
//! is not acknowledged in time is redelivered, and after too many deliveries it becomes a *dead
//! letter*, which is not delivered again. The *keeper*, a membership controller, decides which
//! brokers are on the ring. From the ring, brokers and producers compute which brokers store a
//! message; one of them, its *owner*, delivers it. The optional *ledger* is a database in which
//! consumers record the effects of processing.
//!
//! ```text
//!           put                 deliver
//! producer ─────► owner ───────────────────► consumer ──► (ledger)
//!          ◄───── │   ▲ ◄───────────────────
//!          stored │   │          ack
//!             copy▼   │copied
//!                other brokers
//! ```
//!
//! **Guarantees.** A message reported as stored is delivered until it is acknowledged or becomes a
//! dead letter, unless all disks that held it are destroyed. Messages with the same *group* name
//! are delivered in order, if the setting `ordered` is on. A put that is repeated within the
//! deduplication window creates no second message.
//!
//! **Limits.** A message may be processed more than once, because a broker cannot tell a slow
//! consumer or a lost acknowledgement from a crash. Messages without a group have no order. A
//! producer without a reply cannot know whether its message is stored. If the setting `sync` delays
//! writes to disk, a crash may lose messages that were reported as stored.
//!
//! The rules come from real systems. The visibility timeout, during which a delivered message is
//! hidden from other consumers, is from Amazon SQS and Disque. The prefetch count (here *credit*)
//! and the delivery limit are from RabbitMQ. Deduplication is from Kafka and SQS, and the
//! append-only file from Redis.
//!
//! - [`ring`]: where messages belong.
//! - [`record`]: a message, and a broker's record of it.
//! - [`message`]: the packets that the nodes send each other.
//! - [`store`]: a broker's durable state.
//! - [`member`]: a broker, with `storing`, `delivering`, `handover` and `service`; [`queue`] has
//!   the messages that it may deliver, [`replication`] the copies that others have not confirmed.
//! - [`consumer`], [`producer`], [`keeper`], [`ledger`]: the other nodes; [`load`]: the messages
//!   that producers generate.
//! - [`node`]: the process that wraps each kind of node; [`kernel`]: its context and timers.
//! - [`old`]: replaced rules, which saved runs still follow.

pub mod bug;
pub mod consumer;
mod delivering;
mod handover;
pub mod keeper;
pub mod kernel;
pub mod ledger;
pub mod load;
pub mod member;
pub mod message;
pub mod node;
pub mod note;
pub mod old;
pub mod producer;
pub mod queue;
mod reconfiguring;
pub mod record;
pub mod replication;
pub mod ring;
mod service;
pub mod setting;
pub mod setup;
pub mod store;
mod storing;
#[cfg(test)]
mod tests;
