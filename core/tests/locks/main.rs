//! The lock table, judged by its rules one by one, by a naive auditor on random commands, and its
//! graph by an independent library; and the steward.

mod auditor;
mod clients;
mod graphs;
mod leader_task;
mod random;
#[path = "../shared/rng.rs"]
mod rng;
mod rules;
mod scene;
mod sessions;
