//! Parsing and formatting of times, whole numbers and probabilities.

use lockstep_core::format::text::{
    duration, moment, parse_duration, parse_moment, parse_probability, parse_whole, probability,
};
use lockstep_core::sim::random::Probability;
use lockstep_core::sim::time::Moment;

#[test]
fn times_are_read_exactly_in_any_unit() {
    for (text, time_us) in [
        ("1.2s", 1_200_000),
        ("150ms", 150_000),
        ("0.5ms", 500),
        ("20us", 20),
        ("20µs", 20),
        ("0s", 0),
        ("3600s", 3_600_000_000),
        ("1.200000s", 1_200_000),
        ("150 ms", 150_000),
        (" 1 S ", 1_000_000),
        (".5s", 500_000),
        ("20\u{3bc}s", 20),
    ] {
        assert_eq!(parse_duration(text), Some(time_us), "{text}");
    }
}

#[test]
fn what_is_no_time_is_refused() {
    for text in ["", "s", ".s", "1", "1.s", "-1s", "+1s", "1e3ms", "1 0s", "0.0000001s", "1m"] {
        assert_eq!(parse_duration(text), None, "{text:?}");
    }
    assert_eq!(parse_duration("99999999999999999999s"), None);
    assert_eq!(parse_moment("1s++1"), None);
}

#[test]
fn a_whole_number_is_read_exactly_in_any_spelling() {
    for text in ["5000", "+5000", "5000.0", "5000.", "5e3", "5E+03", "0.5e4", "0x1388"] {
        assert_eq!(parse_whole(text), Some(5_000), "{text}");
    }
    let most = u64::MAX;
    assert_eq!(parse_whole(&format!("{most}.0")), Some(most));
    assert_eq!(parse_whole("0xffffffffffffffff"), Some(most));
    for text in ["", "-1", "1.5", "15e-1", "1e999", "0x", "0x+1", "five", "1,000", "NaN"] {
        assert_eq!(parse_whole(text), None, "{text:?}");
    }
    assert_eq!(parse_whole("18446744073709551616"), None);
}

#[test]
fn every_time_has_one_spelling_that_reads_back() {
    for time_us in (0..3_000_000).step_by(997).chain([1, 999_999, 1_000_000, 3_600_000_000]) {
        let text = duration(time_us);
        assert_eq!(parse_duration(&text), Some(time_us), "{text}");
    }
    assert_eq!(duration(1_200_000), "1.2s");
    assert_eq!(duration(150_000), "150ms");
    assert_eq!(duration(500), "0.5ms");
}

#[test]
fn moments_name_the_steps_taken() {
    let at = Moment { time_us: 1_200_000, taken: 3 };
    assert_eq!(moment(at), "1.2s+3");
    assert_eq!(parse_moment("1.2s+3"), Some(at));
    assert_eq!(parse_moment("1.2s"), Some(Moment::before(1_200_000)));
}

#[test]
fn probabilities_read_back_as_themselves() {
    for text in ["0", "1", "0.5", "0.05", "0.1", "0.001", "0.333", "0.999999"] {
        let read = parse_probability(text).expect("a probability");
        assert_eq!(probability(read), text);
    }
    assert_eq!(parse_probability("1"), Some(Probability::ALWAYS));
    assert_eq!(parse_probability("0.0"), Some(Probability::NEVER));
    assert_eq!(parse_probability("1.1"), None);
    assert_eq!(parse_probability("-0.1"), None);
}

#[test]
fn every_probability_has_a_spelling_that_reads_back() {
    for parts in (0..1_u64 << 32).step_by(98_765_432).chain([1, 2, 3, (1 << 32) - 1]) {
        let asked = Probability::from_parts(parts).expect("at most one");
        let text = probability(asked);
        assert_eq!(parse_probability(&text), Some(asked), "{text}");
    }
}
