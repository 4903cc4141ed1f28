//! The log lines of the queue.

use super::fields::note_fields;
use crate::lab::Names;
use crate::lab::about::Field;
use crate::labs::brokers::protocol::note::Note;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &Note) -> Option<&'static str> {
    Some(match note {
        Note::Accepted(_) => "accepted message {message}",
        Note::Deduplicated(_) => "ignored a duplicate of message {message}",
        Note::PassedOn(..) => "passed message {message} on to {to}",
        Note::Delivered(..) => "delivered message {message} to {to}",
        Note::TimedOut(_) => "got no ack for message {message} in time",
        Note::Requeued(_) => "requeued message {message}",
        Note::DeadLettered(_) => "moved message {message} to the dead letters",
        Note::Done(_) => "got the ack for message {message}",
        Note::TooLate(_) => "got the ack for message {message} too late",
        Note::Missed(_) => "broker {broker} failed, and left the ring",
        Note::Joined(_) => "added broker {broker}",
        Note::Removed(_) => "removed broker {broker}",
        Note::Began(_) => "began processing message {message}",
        Note::Worked(_) => "processed message {message}",
        Note::Failed(_) => "rejected message {message}",
        Note::Killed(_) => "restarted after a crash on message {message}",
        Note::Put(_) => "sent message {message}",
        Note::Stored(_) => "learned that message {message} is stored",
        Note::Booked(_) => "recorded message {message}",
        Note::BookedBefore(_) => "had already recorded message {message}",
        Note::Skipped => "began to skip its load",
        _ => return None,
    })
}

/// Returns the fields of a trace event's line. A sole producer's messages go by their numbers.
pub(crate) fn fields(note: &Note, names: Names) -> Vec<Field> {
    let mut fields = note_fields(note, names);
    for (_, value) in fields.iter_mut().filter(|it| it.0 == "message" && names.producers == 1) {
        *value = value.replace("p1-", "");
    }
    fields
}
