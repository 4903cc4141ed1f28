//! The numbering of the kinds of faults.

use lockstep_framework::test_support::lab::Fault;

#[test]
fn faults_stand_at_their_places() {
    assert!((0..).zip(Fault::all()).all(|(place, fault)| fault.place() == place));
    assert_eq!(Fault::all().count(), Fault::MAX);
}
