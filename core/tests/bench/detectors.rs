//! The failure detectors' benchmarks agree with published results.

use lockstep_core::bench::detectors::{between_mistakes_ms, first_detection, mistakes_by_loss};

#[test]
fn a_crash_is_first_noticed_as_soon_as_published() {
    // 1 / (1 − (1 − 1 / (n − 1))ⁿ⁻¹), for five nodes and for eight.
    for (nodes, expected) in [(5, 1_463), (8, 1_516)] {
        let measured = first_detection(nodes, 400);
        assert!(measured.abs_diff(expected) < 100, "{nodes}: {measured}");
    }
}

#[test]
fn each_further_period_of_patience_makes_mistakes_ten_times_as_rare() {
    let measured = [150, 250].map(|bound_ms| between_mistakes_ms(bound_ms, 1));
    assert!(measured[0].abs_diff(1_111) < 110 && measured[1].abs_diff(11_111) < 2_200);
}

#[test]
fn a_worse_link_is_trusted_more() {
    let [better, worse] = [20, 40].map(mistakes_by_loss);
    assert!(better > 4 * worse, "{better} and {worse}");
}
