//! In tests, all labs are there from the beginning.

use std::sync::Once;

static COME: Once = Once::new();

pub(super) fn all_labs_come() {
    COME.call_once(crate::labs::come);
}
