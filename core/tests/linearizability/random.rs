//! Random histories: what clients of a real object saw, and what they might have seen.
//!
//! A real sequential object is run by clients that call, wait and return at random times, often at
//! the same ones; so what they saw is linearizable by construction. Then some of it is altered.

use lockstep_core::check::linearizability::model::{
    BagAction, KvAction, MutexAction, QueueAction, RegisterAction, ValueAnswer,
};
use lockstep_core::check::linearizability::{Bag, Kv, Model, Mutex, Operation, Queue, Register};
use lockstep_core::raft::store::Text;

pub(crate) use lockstep_test_kit::rng::Rng;

fn text(rng: &mut Rng, sides: u64) -> Text {
    rng.below(sides).to_string().into()
}

/// An object that can be asked for something at random.
pub(crate) trait Sampled: Model {
    fn sample(rng: &mut Rng) -> Self::Action;
}

impl Sampled for Register {
    fn sample(rng: &mut Rng) -> RegisterAction {
        match rng.below(5) {
            0 | 1 => RegisterAction::Read,
            2 | 3 => RegisterAction::Write(Some(text(rng, 3))),
            _ => RegisterAction::CompareAndSet(Some(text(rng, 3)), Some(text(rng, 3))),
        }
    }
}

/// One key only: the naive twin knows no keys.
impl Sampled for Kv {
    fn sample(rng: &mut Rng) -> KvAction {
        let key = || "x".into();
        let anything = |rng: &mut Rng| (!rng.one_in(4)).then(|| text(rng, 2));
        match rng.below(6) {
            0 | 1 => KvAction::Get(key()),
            2 => KvAction::Put(key(), anything(rng)),
            3 | 4 => KvAction::Append(key(), text(rng, 2)),
            _ => KvAction::CompareAndSet(key(), anything(rng), text(rng, 2)),
        }
    }
}

/// One element only.
impl Sampled for Bag {
    fn sample(rng: &mut Rng) -> BagAction {
        let element = "x".into();
        if rng.one_in(2) { BagAction::Enqueue(element) } else { BagAction::Dequeue(element) }
    }
}

impl Sampled for Mutex {
    fn sample(rng: &mut Rng) -> MutexAction {
        if rng.one_in(2) { MutexAction::Acquire } else { MutexAction::Release }
    }
}

impl Sampled for Queue {
    fn sample(rng: &mut Rng) -> QueueAction {
        if rng.one_in(2) { QueueAction::Enqueue(text(rng, 3)) } else { QueueAction::Dequeue }
    }
}

/// What clients of a real object saw: at most `most` operations.
pub(crate) fn real<M: Sampled>(rng: &mut Rng, clients: u64, most: usize) -> Vec<Operation<M>> {
    let mut history: Vec<Operation<M>> = Vec::new();
    let mut state = M::State::default();
    // What each client waits for: the place of the operation, and its answer once it took effect.
    let mut waiting: Vec<Option<(usize, Option<M::Answer>)>> = Vec::new();
    waiting.resize_with(usize::try_from(clients).expect("a few"), || None);
    let mut now = 0;
    loop {
        now += rng.below(2);
        let client = usize::try_from(rng.below(clients)).expect("a few");
        waiting[client] = match waiting[client].take() {
            None if history.len() == most => {
                if waiting.iter().all(Option::is_none) {
                    return history;
                }
                None
            }
            None => {
                let (action, name) = (M::sample(rng), format!("c{client}").into());
                let operation =
                    Operation { client: name, action, called: now, returned: None, answer: None };
                history.push(operation);
                Some((history.len() - 1, None))
            }
            // Given up: nobody will know whether it took effect.
            Some(_) if rng.one_in(20) => None,
            Some((place, None)) => {
                let (next, answer) = M::apply(&state, &history[place].action);
                state = next;
                Some((place, Some(answer)))
            }
            Some((place, answer)) => {
                history[place].returned = Some(now);
                history[place].answer = answer.filter(|_| !rng.one_in(20));
                None
            }
        };
    }
}

/// Alters what somebody saw, or when.
pub(crate) fn alter<M: Sampled>(history: &mut [Operation<M>], rng: &mut Rng) {
    if history.is_empty() {
        return;
    }
    let place = usize::try_from(rng.below(history.len() as u64)).expect("a few");
    let other = usize::try_from(rng.below(history.len() as u64)).expect("a few");
    match rng.below(4) {
        0 => {
            // The answer of another state.
            let mut state = M::State::default();
            for _ in 0..rng.below(4) {
                state = M::apply(&state, &M::sample(rng)).0;
            }
            history[place].answer = Some(M::apply(&state, &history[place].action).1);
        }
        1 => {
            let called = history[place].called;
            let sooner = |returned: u64| called + (returned - called) / 2;
            history[place].returned = history[place].returned.map(sooner);
        }
        2 => {
            let answer = history[place].answer.clone();
            history[place].answer = history[other].answer.clone();
            history[other].answer = answer;
        }
        _ => {
            let action = history[place].action.clone();
            history[place].action = history[other].action.clone();
            history[other].action = action;
        }
    }
}

/// Reads and writes of a register to which each value is written once, seldom two events at the
/// same time; some reads saw what somebody wrote, but not what was there.
pub(crate) fn written_once(seed: u64) -> Vec<Operation<Register>> {
    let mut rng = Rng::new(seed);
    let (clients, most) = (2 + rng.below(3), 2 + rng.below(9));
    let mut history: Vec<Operation<Register>> =
        real(&mut rng, clients, usize::try_from(most).expect("a few"));
    let mut writes = vec![None];
    for (place, operation) in history.iter_mut().enumerate() {
        operation.called = 100 * operation.called + 50 + place as u64;
        operation.returned = operation.returned.map(|returned| 100 * returned + place as u64);
        // What returns at the instant of its call takes a moment all the same.
        operation.returned = operation.returned.map(|time| time.max(operation.called + 1));
        if operation.action != RegisterAction::Read {
            let value: Text = place.to_string().into();
            writes.push(Some(value.clone()));
            operation.action = RegisterAction::Write(Some(value));
            operation.answer = operation.returned.map(|_| ValueAnswer::Done);
        }
    }
    // Each read saw what was written last before it returned, or something else.
    for place in 0..history.len() {
        let (action, returned) = (&history[place].action, history[place].returned);
        if let (RegisterAction::Read, Some(returned)) = (action, returned) {
            let before = history.iter().filter(|operation| operation.called < returned);
            let mut written = before.filter_map(|operation| match &operation.action {
                RegisterAction::Write(value) => value.clone(),
                _ => None,
            });
            let any = usize::try_from(rng.below(writes.len() as u64)).expect("a few");
            let seen = if rng.one_in(3) { writes[any].clone() } else { written.next_back() };
            history[place].answer = (!rng.one_in(20)).then_some(ValueAnswer::Value(seen));
        }
    }
    history
}
