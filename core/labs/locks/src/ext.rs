//! The methods that the lab adds to the framework's types. Import them all with `ext::*`.

pub use crate::config::ConfigExt as _;
pub use crate::history::SessionExt as _;
pub use crate::machine::{MachineExt as _, NodeExt as _, TaskExt as _};
pub use crate::monitor::{MonitorExt as _, ViewExt as _};
pub use crate::operation_outcome::OutcomeExt as _;
pub use crate::part::DefaultConfigExt as _;
