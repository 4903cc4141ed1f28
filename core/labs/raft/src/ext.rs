//! The methods that the lab adds to the framework's types. Import them all with `ext::*`.

pub use crate::electable::SessionExt as _;
pub use crate::history::ConfigExt as _;
