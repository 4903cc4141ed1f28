//! Failure detectors: how nodes infer failures from silence, and what each method costs.
//!
//! A node knows another node only by its messages. If none arrive, the other node has crashed, is
//! slow or is partitioned, and no detector can tell which (Chandra and Toueg, "Unreliable failure
//! detectors for reliable distributed systems", 1996). A detector can only choose how long to wait:
//! a long wait detects crashes late, and a short wait suspects live nodes.
//!
//! Several detectors run side by side, on the same nodes and the same messages, so that they can be
//! compared ([`Detector`](opinion::Detector)):
//!
//! - **The connection.** A reset shows at once that a process is gone. Silence shows nothing until
//!   the operating system gives up.
//! - **A fixed timeout** on heartbeats, as in RabbitMQ.
//! - **φ accrual** on the same heartbeats. φ measures how unlikely the current silence is, given
//!   the past intervals. The paper (Hayashibara, Défago, Yared, Katayama, 2004), Akka and Cassandra
//!   use the same name and threshold for three different rules.
//! - **SWIM** (Das, Gupta, Motivala, 2002). In each period a node pings one other node. Without an
//!   ack, it asks helpers to try. If they fail too, it gossips a suspicion, which the suspect may
//!   refute.
//! - **Lifeguard** (Dadgar, Phillips, Currey, 2017). It extends SWIM so that a node that gets few
//!   replies suspects its own health first. The code follows `HashiCorp`'s memberlist.
//!
//! The nodes also run jobs for each other, to show that heartbeats do not prove that a node is
//! doing its work.
//!
//! - [`watch`]: one node's record of another node's heartbeats.
//! - [`window`], [`normal`], [`accrual`]: how long a node may be silent before it counts as failed.
//! - [`claim`], [`suspicion`], [`membership`] with `probing` and `gossip`: SWIM and Lifeguard.
//! - [`worker`]: the jobs.
//! - [`node`]: the process that combines all parts.
//! - [`kernel`]: the types through which a node uses the simulator.
//! - [`message`], [`note`], [`opinion`]: messages, trace events and verdicts.
//! - [`setting`], [`bug`], [`setup`], [`old`]: configuration.

pub mod accrual;
pub mod bug;
pub mod claim;
mod gossip;
pub mod kernel;
pub mod membership;
pub mod message;
pub mod node;
pub mod normal;
pub mod note;
pub mod old;
pub mod opinion;
mod probing;
pub mod setting;
pub mod setup;
pub mod suspicion;
#[cfg(test)]
mod tests;
pub mod watch;
pub mod window;
pub mod worker;
