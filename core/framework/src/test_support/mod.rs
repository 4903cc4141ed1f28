//! Private items of the framework, for the tests in `core/tests`. This is not part of the API.
//!
//! The library has no unit tests, because they would compile it a second time. A test uses the
//! public interface where it can. Otherwise its item gets a place here:
//!
//! - An item of a private module is `pub`, and is re-exported.
//! - An item of a public module or type is `pub(crate)`, and has a wrapper.
//!
//! Neither is visible without the feature `test-support`.

pub mod check;
pub mod format;
pub mod lab;
pub mod metrics;
