//! The methods that the lab adds to the framework's types. Import them all with `ext::*`.

pub use crate::checks::FailureExt as _;
pub use crate::config::ConfigExt as _;
pub use crate::history::SessionExt as _;
pub use crate::monitor::{MessageViewExt as _, MonitorExt as _, ViewExt as _};
pub use crate::part::DefaultConfigExt as _;
pub use crate::party::NodeExt as _;
pub use crate::seated::PayloadExt as _;
