//! Comparisons between the answer to a query and the value in a condition.

use lockstep_core::analysis::condition::Relation;

#[test]
fn numbers_and_nodes_can_be_compared() {
    let at_least = |found, said| Relation::AtLeast.holds(found, said);
    assert!(at_least("12", "5") && at_least("5", "5") && !at_least("4", "5"));
    assert!(at_least("1.2 s", "1.1 s") && at_least("1.2 s", "1") && !at_least("1.2 s", "1.25"));
    assert!(at_least("n1 n2", "2") && !at_least("n1", "2") && at_least("nobody", "0"));
    assert!(Relation::AtMost.holds("nobody", "1") && Relation::AtMost.holds("3", "3"));
    for none in ["nothing", "", "follower", "99999999999999999999"] {
        assert!(!at_least(none, "0") && !Relation::AtMost.holds(none, "9"), "{none}");
    }
    assert!(Relation::Is.holds("n1 n2", "n1 n2") && Relation::IsNot.holds("2", "2.0"));
}

#[test]
fn comparisons_understand_signs_units_and_more() {
    for (lower, higher) in [
        ("-1", "0"),
        ("-2", "-1.5"),
        ("-0.5", "0.25"),
        ("500 ms", "0.6 s"),
        ("0.4 s", "500ms"),
        ("999us", "1ms"),
        ("2", "more"),
    ] {
        assert!(Relation::AtMost.holds(lower, higher), "{lower} <= {higher}");
        assert!(Relation::AtLeast.holds(higher, lower), "{higher} >= {lower}");
        assert!(!Relation::AtLeast.holds(lower, higher), "{lower} < {higher}");
        assert!(!Relation::AtMost.holds(higher, lower), "{higher} > {lower}");
    }
    assert!(Relation::AtLeast.holds("more", "3") && !Relation::AtMost.holds("more", "3"));
}
