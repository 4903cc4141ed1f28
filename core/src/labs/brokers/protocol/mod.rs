//! A distributed queue: brokers on a ring, which store messages, copy them, and deliver each at
//! least once.
//!
//! A *producer* puts a message; it hears *stored* when enough brokers have it on disk. A *consumer*
//! subscribes, is given messages, does the work, and acknowledges each; one that is not
//! acknowledged in time is delivered again, and after too many deliveries it becomes a dead letter.
//! The *keeper* decides which brokers are on the ring; where a message belongs, every node computes
//! from that.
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
//! **What is promised.** A message that its producer has heard to be stored is delivered until it
//! is acknowledged, as long as not all disks are destroyed on which it was. Messages of one group
//! are delivered in order. A put that is repeated within a while is recognised.
//!
//! **What is not.** That work is done once: a consumer that is slow, or whose acknowledgement was
//! lost, cannot be told from one that has crashed. That messages without a group keep an order.
//! That a producer without an answer knows whether its message is stored. And where writes reach
//! the disk later, a crash may lose messages that were said to be stored.
//!
//! The rules are those of queues that people use, in different mixtures: the visibility timeout of
//! Amazon SQS and of Disque, RabbitMQ's prefetch count (here *credit*) and limit of deliveries, the
//! deduplication of Kafka and SQS, Redis' append-only file.
//!
//! - [`ring`]: where messages belong.
//! - [`record`]: a message, and what a broker stores of it.
//! - [`message`]: the packets that the nodes send each other.
//! - [`store`]: what a broker has on disk.
//! - [`member`]: a broker, with `taking`, `delivering` and `moving`; [`queue`] has the messages
//!   that it may deliver, [`replication`] the copies that others have not confirmed.
//! - [`consumer`], [`producer`], [`keeper`], [`ledger`]: the others.
//! - [`node`]: all of them, as the kernel runs them; [`kernel`]: the kernel, as they see it.
//! - [`old`]: rules that have changed, for the runs of their time.

pub mod bug;
mod changing;
pub mod consumer;
mod delivering;
pub mod keeper;
pub mod kernel;
pub mod ledger;
pub mod member;
pub mod message;
mod moving;
pub mod node;
pub mod note;
pub mod old;
pub mod producer;
pub mod queue;
pub mod record;
pub mod replication;
pub mod ring;
pub mod setting;
pub mod setup;
pub mod store;
mod taking;
#[cfg(test)]
mod tests;
