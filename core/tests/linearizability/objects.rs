//! The checker and its naive twin agree on thousands of small histories of each object.

use lockstep_core::check::linearizability::{Bag, Kv, Mutex, Operation, Queue, Register};
use lockstep_test_kit::sample;

use crate::linearizability::naive::has_order;
use crate::linearizability::random::{Rng, Sampled, alter, real};
use crate::linearizability::{is_linearizable, open};

const HISTORIES: u64 = 6_000;

/// A small history, altered more often than not.
pub(crate) fn small<M: Sampled>(seed: u64) -> Vec<Operation<M>> {
    let mut rng = Rng::new(seed);
    let (clients, most) = (2 + rng.below(2), 2 + rng.below(6));
    let mut history = real(&mut rng, clients, usize::try_from(most).expect("a few"));
    for _ in 0..rng.below(6) {
        alter(&mut history, &mut rng);
    }
    history
}

fn agree<M: Sampled>() {
    let mut linearizable = 0;
    for seed in 0..HISTORIES {
        let history = small::<M>(seed);
        let naive = has_order(&history);
        assert_eq!(is_linearizable(&history), naive, "seed {seed}: {history:#?}");
        linearizable += u64::from(naive);
    }
    // A good part of each.
    assert!(
        (HISTORIES / 4..HISTORIES * 3 / 4).contains(&linearizable),
        "{linearizable} of {HISTORIES} are linearizable"
    );
}

#[test]
fn registers_are_judged_as_the_naive_twin_does() {
    agree::<Register>();
}

#[test]
fn stores_are_judged_as_the_naive_twin_does() {
    agree::<Kv>();
}

#[test]
fn mutexes_are_judged_as_the_naive_twin_does() {
    agree::<Mutex>();
}

#[test]
fn elements_of_bags_are_judged_as_the_naive_twin_does() {
    agree::<Bag>();
}

fn accept<M: Sampled>(most: usize, runs: u64) {
    for seed in 0..runs {
        let history = real::<M>(&mut Rng::new(seed), 4, most);
        assert!(is_linearizable(&history), "seed {seed}");
    }
}

#[test]
fn what_clients_of_a_real_register_or_store_saw_is_linearizable() {
    accept::<Register>(150, 400);
    accept::<Kv>(40, 400);
}

#[test]
fn what_clients_of_a_real_mutex_saw_is_linearizable() {
    accept::<Mutex>(150, 400);
}

#[test]
fn what_clients_of_a_real_bag_saw_is_linearizable() {
    accept::<Bag>(60, 400);
}

/// The twin is not trusted either: two histories whose verdicts are plain.
#[test]
fn the_naive_twin_knows_right_from_wrong() {
    use lockstep_core::check::linearizability::model::{RegisterAction, ValueAnswer};
    let write = || RegisterAction::Write(Some("1".into()));
    let read = |seen: Option<&str>, times| {
        let answer = ValueAnswer::Value(seen.map(Into::into));
        crate::linearizability::done::<Register>("b", RegisterAction::Read, times, answer)
    };
    let written = crate::linearizability::done("a", write(), (1, 2), ValueAnswer::Done);
    assert!(!has_order(&[written.clone(), read(None, (3, 4))]));
    assert!(has_order(&[written.clone(), read(None, (2, 4))]), "no order within an instant");
    assert!(has_order(&[written, read(Some("1"), (3, 4))]));
    assert!(has_order(&[open("a", write(), 1), read(None, (3, 4)), read(Some("1"), (5, 6))]));
}

mod long {
    use super::*;

    #[test]
    fn queues_are_judged_as_the_naive_twin_does() {
        agree::<Queue>();
    }

    #[test]
    fn what_clients_of_a_real_queue_saw_is_linearizable() {
        accept::<Queue>(40, sample::runs(400));
    }
}
