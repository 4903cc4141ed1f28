//! The lists of branches that fault injection should reach.

use lockstep_core::lab::Lab;
use lockstep_framework::test_support::lab::branches;

#[test]
fn branches_are_in_order_and_each_there_once() {
    for lab in Lab::ALL {
        assert!(branches(lab).is_sorted_by(|one, other| one < other), "{lab:?}");
    }
}
