//! The texts of the whole system.

use lockstep_core::lab::NodeName;

pub(crate) mod harm;
pub(crate) mod notes;
pub(crate) mod queries;
pub(crate) mod rules;
mod timing;
pub(crate) mod trade;

/// A text after its class in the style sheet.
pub(crate) type Toned = (&'static str, String);

/// Lists nodes, with spaces between them.
fn listed(names: impl Iterator<Item = NodeName>) -> String {
    names.map(|name| name.to_string()).collect::<Vec<_>>().join(" ")
}
