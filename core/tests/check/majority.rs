//! The checks' own definition of a majority.

use lockstep_core::sim::node_set::NodeSet;
use lockstep_framework::test_support::check::is_majority_of;

#[test]
fn half_is_no_majority_and_nobody_is_one_of_nobody() {
    for (among, of, is_enough) in
        [(0, 0, true), (1, 1, true), (1, 2, false), (2, 3, true), (2, 4, false), (3, 4, true)]
    {
        let found = is_majority_of(NodeSet::first(among), NodeSet::first(of));
        assert_eq!(found, is_enough, "{among} of {of}");
    }
}
