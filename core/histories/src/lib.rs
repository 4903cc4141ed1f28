//! Checkers of histories: the operations that clients have called, with their times and answers.
//!
//! - [`linearizability`]: whether one object that performs one operation at a time could have given
//!   these answers. It has [models](linearizability::model) of a register, a key-value store, a
//!   mutex and queues, and takes any other [`Model`](linearizability::Model).
//! - [`coherence`]: whether the history of each location could have come from a single memory.
//! - [`total_queue`]: whether a queue has lost or invented messages.
//! - [`store`]: the sequential key-value store that one of the models runs.
//!
//! With the feature `formats`, [`linearizability::format`](mod@linearizability::format) reads the
//! files of Jepsen and Porcupine.
//!
//! # Example
//!
//! While a write is in progress, a read may return the old value or the new one. But once a read
//! has returned the new value, no later read may return the old one.
//!
//! ```
//! use lockstep_histories::linearizability::model::{RegisterAction, ValueAnswer};
//! use lockstep_histories::linearizability::{Operation, Register, Verdict, default_budget, judge};
//!
//! let write = Operation::<Register> {
//!     client: "c1".into(),
//!     action: RegisterAction::Write(Some("A".into())),
//!     called: 0,
//!     returned: Some(100),
//!     answer: Some(ValueAnswer::Done),
//! };
//! let read = |called, value: Option<&str>| Operation {
//!     client: "c2".into(),
//!     action: RegisterAction::Read,
//!     called,
//!     returned: Some(called + 10),
//!     answer: Some(ValueAnswer::Value(value.map(Into::into))),
//! };
//!
//! let old_then_new = [write.clone(), read(20, None), read(40, Some("A"))];
//! assert_eq!(judge(&old_then_new, default_budget(3)), Verdict::Linearizable);
//!
//! let new_then_old = [write, read(20, Some("A")), read(40, None)];
//! assert!(matches!(judge(&new_then_old, default_budget(3)), Verdict::NotLinearizable(_)));
//! ```
//!
//! # Recording a history
//!
//! In a simulation with `lockstep-kernel`, a client records one
//! [`Operation`](linearizability::Operation) for each request, however often it retries. It sets
//! `called` at the first attempt, and `returned` and `answer` when the answer arrives. Both stay
//! `None` if the client gives up, crashes or is still waiting at the end. The times come from
//! [`true_now_us`](lockstep_kernel::process::RawContext::true_now_us), as a node's clock may be
//! wrong.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod coherence;
pub mod linearizability;
pub mod store;
pub mod total_queue;
