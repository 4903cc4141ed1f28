//! The linearizability verdict: against a naive twin, against real objects, and against histories
//! whose verdicts others have published.

mod budget;
mod naive;
mod objects;
mod random;
#[cfg(feature = "cli")]
mod vectors;
mod windows;
mod zones;

use lockstep_core::check::linearizability::{Judge, Model, Operation, Verdict, Violation, judge};

/// Far more steps than any history here needs.
const PLENTY: u64 = 50_000_000;

/// Whether there is an order.
fn is_linearizable<M: Model>(history: &[Operation<M>]) -> bool {
    match judge(history, PLENTY) {
        Verdict::Linearizable => true,
        Verdict::NotLinearizable(_) => false,
        Verdict::Undecided => panic!("the budget is plenty"),
    }
}

/// What a search says, without the short cuts that some histories allow.
fn searched<M: Model>(history: &[Operation<M>], budget: u64) -> Verdict {
    let mut judge = Judge::new(history, budget);
    while !judge.work(u64::MAX) {}
    judge.verdict().expect("the work is done").clone()
}

/// What shows that there is none.
fn violation<M: Model>(history: &[Operation<M>]) -> Violation {
    match judge(history, PLENTY) {
        Verdict::NotLinearizable(violation) => violation,
        other => panic!("{other:?}"),
    }
}

/// An operation that was carried out.
fn done<M: Model>(
    client: &str,
    action: M::Action,
    (called, returned): (u64, u64),
    answer: M::Answer,
) -> Operation<M> {
    let (returned, answer) = (Some(returned), Some(answer));
    Operation { client: client.into(), action, called, returned, answer }
}

/// An operation that never returned.
fn open<M: Model>(client: &str, action: M::Action, called: u64) -> Operation<M> {
    Operation { client: client.into(), action, called, returned: None, answer: None }
}
