//! Failure detectors: what nodes conclude from silence, and what each conclusion costs.
//!
//! A node knows another one only by what arrives. When nothing does, the other has crashed, or is
//! slow, or is cut off, and no detector can tell which (Chandra and Toueg, "Unreliable failure
//! detectors for reliable distributed systems", 1996). It can only choose how long to wait: who
//! waits for long finds out late, and who does not suspects the living.
//!
//! Several detectors run side by side here, on the same nodes and the same messages, so that they
//! can be compared ([`Detector`](opinion::Detector)):
//!
//! - **The connection.** A reset tells at once that a process is gone. Silence tells nothing until
//!   the operating system gives up.
//! - **A fixed timeout** on heartbeats, as in RabbitMQ.
//! - **φ accrual** on the same heartbeats: how unlikely is this silence, going by how they came so
//!   far? As in the paper (Hayashibara, Défago, Yared, Katayama, 2004), as in Akka, and as in
//!   Cassandra: three rules that share a name and a number.
//! - **SWIM** (Das, Gupta, Motivala, 2002): each period a node pings one other. Without an answer
//!   it asks helpers to try. Then it tells everybody its suspicion, and the suspect may object.
//! - **Lifeguard** (Dadgar, Phillips, Currey, 2017): SWIM, in which a node that hears little from
//!   anybody doubts itself first. It follows `HashiCorp`'s memberlist.
//!
//! Beside that the nodes do work for each other, so that one sees what heartbeats say of it, which
//! is nothing.
//!
//! - [`normal`], [`window`], [`accrual`]: how long a silence may be; [`watch`]: one node's record
//!   of another's heartbeats.
//! - [`claim`], [`suspicion`], [`membership`] with `probing` and `spreading`: SWIM and Lifeguard.
//! - [`worker`]: the work. [`node`]: all of it, as the kernel runs it; [`kernel`]: the kernel, as a
//!   node sees it.
//! - [`message`], [`note`], [`opinion`]; [`setting`], [`bug`], [`setup`], [`old`].

pub mod accrual;
pub mod bug;
pub mod claim;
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
mod spreading;
pub mod suspicion;
#[cfg(test)]
mod tests;
pub mod watch;
pub mod window;
pub mod worker;
