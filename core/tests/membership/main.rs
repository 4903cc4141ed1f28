//! Quorums and configurations: against the cases that etcd's raft publishes, and against a naive
//! twin.

mod naive;
mod random;
#[path = "../shared/rng.rs"]
#[expect(dead_code, reason = "not every kind of test picks")]
mod rng;
mod vectors;
