//! The sequential RNG of fault injection.

use lockstep_framework::test_support::lab::{Apart, Rng};

#[test]
fn the_same_seed_gives_the_same_numbers() {
    let numbers = |seed| {
        let mut rng = Rng::new(seed);
        (0..50).map(|_| rng.between(0, 99)).collect::<Vec<_>>()
    };
    assert_eq!(numbers(4), numbers(4));
    assert_ne!(numbers(4), numbers(5));
}

#[test]
fn what_is_drawn_apart_does_not_go_together() {
    let both = |seed| {
        let rng = Rng::new(seed);
        let is_drawn = |what| rng.apart(what).once_in(2);
        is_drawn(Apart::NearBug) && is_drawn(Apart::LongRest)
    };
    let together = (0..10_000).filter(|seed| both(*seed)).count();
    assert!((2_300..2_700).contains(&together), "a quarter of all: {together}");
}

#[test]
fn a_scale_stays_within_its_ends_and_favours_no_octave() {
    let mut rng = Rng::new(1);
    let drawn: Vec<u64> = (0..10_000).map(|_| rng.scale(3, 100)).collect();
    assert!(drawn.iter().all(|one| (3..=100).contains(one)));
    assert!(drawn.contains(&3) && drawn.contains(&100));
    let small = drawn.iter().filter(|one| **one < 12).count();
    assert!((3_000..5_000).contains(&small), "two octaves of five: {small}");
    assert_eq!(rng.scale(7, 7), 7);
}

#[test]
fn what_weighs_nothing_is_never_drawn() {
    let mut rng = Rng::new(2);
    let drawn: Vec<_> = (0..1_000).filter_map(|_| rng.weighted(&[0, 3, 0, 1, 0])).collect();
    let count = |place| drawn.iter().filter(|one| **one == place).count();
    assert_eq!((count(1) + count(3), drawn.len()), (1_000, 1_000));
    assert!((700..800).contains(&count(1)));
    assert_eq!(rng.weighted(&[0, 0]), None);
}
