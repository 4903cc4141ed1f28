//! Numbers and escaping in the Prometheus text format.

use lockstep_framework::test_support::metrics::{head, label, seconds};

#[test]
fn seconds_are_exact() {
    let times = [0, 1, 1_500, 2_000_000, 10_000_000, 3_600_000_001];
    let expected = ["0", "0.000001", "0.0015", "2", "10", "3600.000001"];
    assert_eq!(times.map(seconds), expected);
}

#[test]
fn no_text_can_end_a_line_or_a_label() {
    assert_eq!(label("a", "b\"c\\d\ne"), r#"{a="b\"c\\d\ne"}"#);
    let mut text = String::new();
    head(&mut text, "a", "gauge", "one\\two\nthree");
    assert_eq!(text, "# HELP a one\\\\two\\nthree\n# TYPE a gauge\n");
}
