//! The shop's own rules, beside those of its layers, and the trace events in which they fire.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::protocol::note::TraceEvent;

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// The post ships an order, and remembers it.
        Ship = Row::new("ship", "post", "ship", ""),
        /// The post drops an order that it has shipped.
        ShipOnce = Row::new("ship_once", "post", "ship", ""),
    }
}

/// Returns the rule that fires in a trace event, if any.
pub(crate) const fn of(note: TraceEvent) -> Option<Rule> {
    Some(match note {
        TraceEvent::Shipped(_) => Rule::Ship,
        TraceEvent::ShippedBefore(_) => Rule::ShipOnce,
        _ => return None,
    })
}
