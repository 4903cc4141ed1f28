//! Private parts of an exercise's variants.

use crate::exercise::Variant;
use crate::lab::Names;
use crate::sim::process::NodeId;

pub use crate::exercise::variant::replace_words;

/// Makes a variant that changes only the nodes' roles and one value.
pub const fn variant(roles: Vec<NodeId>, value: (u32, u32)) -> Variant {
    Variant { seed: 0, delay_us: 0, value: Some(value), roles, delay_from_us: 0 }
}

/// Calls `Variant::sentence`.
pub fn sentence(variant: &Variant, text: &str, names: Names) -> String {
    variant.sentence(text, names)
}

/// Calls `Variant::with_value`.
pub fn with_value(variant: &Variant, text: &str) -> String {
    variant.with_value(text)
}
