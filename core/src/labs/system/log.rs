//! The log lines of the shops and the post.

use crate::lab::about::Field;
use crate::labs::system::protocol::note::Note;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: Note) -> &'static str {
    match note {
        Note::Began(_) => "began order {order}",
        Note::Priced(..) => "priced order {order} at {price}",
        Note::Ended(..) => "finished order {order}",
        Note::Shipped(_) => "shipped order {order}",
        Note::ShippedBefore(_) => "had already shipped order {order}",
    }
}

/// Returns the fields of a trace event, without its name.
pub(crate) fn fields(note: Note) -> Vec<Field> {
    let more = match note {
        Note::Priced(_, price) => Some(("price", price.to_string())),
        Note::Ended(_, end) => Some(("end", end.name().to_owned())),
        Note::Began(_) | Note::Shipped(_) | Note::ShippedBefore(_) => None,
    };
    [("order", note.order().to_string())].into_iter().chain(more).collect()
}
