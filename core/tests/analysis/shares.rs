//! The confidence limits of a share of futures.

use lockstep_core::analysis::futures::Share;

#[test]
fn fewer_futures_are_less_sure() {
    let limits = |hits, of| Share { hits, of }.limits();
    assert_eq!([limits(96, 100), limits(29, 30)], [(902, 984), (833, 994)]);
    assert_eq!([limits(0, 100), limits(0, 30)], [(0, 37), (0, 114)]);
    assert_eq!([limits(100, 100), limits(0, 0)], [(963, 1_000), (0, 1_000)]);
}
