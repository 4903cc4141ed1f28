//! The names of messages on a bus.
//!
//! The protocol, its files and its results use the primer's names everywhere. On a bus, the page
//! shows those that courses use for snooping. There is no `BusUpgr`: a sharer that wants to write
//! sends the same request as a cache without a copy, and receives the data again.

/// The primer's names of messages, events and actions, each with its name on a bus.
const NAMES: [(&str, &str); 13] = [
    ("GetS", "BusRd"),
    ("GetM", "BusRdX"),
    ("PutM", "BusWB"),
    ("PutS", "Evict"),
    ("PutE", "Evict"),
    ("Data (ack = 0)", "Data"),
    ("snooped GetS", "snooped BusRd"),
    ("snooped GetM", "snooped BusRdX"),
    ("send GetS", "send BusRd"),
    ("send GetM", "send BusRdX"),
    ("send PutM+data", "send BusWB+data"),
    ("send PutS", "send Evict"),
    ("send PutE", "send Evict"),
];

/// Returns the name to show for a message, an event or an action.
pub(crate) fn shown_name(name: &'static str, is_bus: bool) -> &'static str {
    NAMES.iter().find(|(primer, _)| is_bus && *primer == name).map_or(name, |(_, own)| own)
}

/// Returns the name to show for a message. An answer to a snoop that carries data is a flush.
pub(crate) fn message_name(name: &'static str, has_data: bool, is_bus: bool) -> &'static str {
    if has_data && name == "Snooped" { "Flush" } else { shown_name(name, is_bus) }
}
