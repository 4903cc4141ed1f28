//! Tests of the lock table (rule by rule, by a naive auditor on random commands, and its graph
//! against an independent library) and of the leader task.

mod auditor;
mod clients;
mod graphs;
mod leader_task;
mod random;
mod rules;
mod scene;
mod sessions;
