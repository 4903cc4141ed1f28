//! The methods that the lab adds to the framework's types. Import them all with `ext::*`.

pub use crate::config::ConfigExt as _;
pub use crate::monitor::ViewExt as _;
