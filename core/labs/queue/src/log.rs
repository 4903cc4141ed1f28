//! The log lines of the queue.

use lockstep_framework::lab::Names;
use lockstep_framework::lab::about::Field;

use super::fields::note_fields;
use crate::protocol::note::TraceEvent;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &TraceEvent) -> Option<&'static str> {
    Some(match note {
        TraceEvent::Accepted(_) => "accepted message {message}",
        TraceEvent::Deduplicated(_) => "ignored a duplicate of message {message}",
        TraceEvent::PassedOn(..) => "passed message {message} on to {to}",
        TraceEvent::Delivered(..) => "delivered message {message} to {to}",
        TraceEvent::TimedOut(_) => "got no ack for message {message} in time",
        TraceEvent::Requeued(_) => "requeued message {message}",
        TraceEvent::DeadLettered(_) => "moved message {message} to the dead letters",
        TraceEvent::Done(_) => "got the ack for message {message}",
        TraceEvent::TooLate(_) => "got the ack for message {message} too late",
        TraceEvent::Missed(_) => "broker {broker} failed, and left the ring",
        TraceEvent::Joined(_) => "added broker {broker}",
        TraceEvent::Removed(_) => "removed broker {broker}",
        TraceEvent::Began(_) => "began processing message {message}",
        TraceEvent::Worked(_) => "processed message {message}",
        TraceEvent::Failed(_) => "rejected message {message}",
        TraceEvent::Killed(_) => "restarted after a crash on message {message}",
        TraceEvent::Put(_) => "sent message {message}",
        TraceEvent::Stored(_) => "learned that message {message} is stored",
        TraceEvent::Booked(_) => "recorded message {message}",
        TraceEvent::BookedBefore(_) => "had already recorded message {message}",
        TraceEvent::Skipped => "began to skip its load",
        _ => return None,
    })
}

/// Returns the fields of a trace event's line. A sole producer's messages go by their numbers.
pub(crate) fn fields(note: &TraceEvent, names: Names) -> Vec<Field> {
    let mut fields = note_fields(note, names);
    for (_, value) in fields.iter_mut().filter(|it| it.0 == "message" && names.producers == 1) {
        *value = value.replace("p1-", "");
    }
    fields
}
