//! The log lines of the shops and the post.

use lockstep_framework::lab::about::Field;

use crate::protocol::note::TraceEvent;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: TraceEvent) -> &'static str {
    match note {
        TraceEvent::Began(_) => "began order {order}",
        TraceEvent::Priced(..) => "priced order {order} at {price}",
        TraceEvent::Ended(..) => "finished order {order}",
        TraceEvent::Shipped(_) => "shipped order {order}",
        TraceEvent::ShippedBefore(_) => "had already shipped order {order}",
    }
}

/// Returns the fields of a trace event, without its name.
pub(crate) fn fields(note: TraceEvent) -> Vec<Field> {
    let more = match note {
        TraceEvent::Priced(_, price) => Some(("price", price.to_string())),
        TraceEvent::Ended(_, end) => Some(("end", end.name().to_owned())),
        TraceEvent::Began(_) | TraceEvent::Shipped(_) | TraceEvent::ShippedBefore(_) => None,
    };
    [("order", note.order().to_string())].into_iter().chain(more).collect()
}
