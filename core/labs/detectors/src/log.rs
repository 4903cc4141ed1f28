//! The log lines of failure detectors.

use crate::protocol::note::TraceEvent;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &TraceEvent) -> Option<&'static str> {
    Some(match note {
        TraceEvent::Failed(..) => "{about} failed",
        TraceEvent::Recovered(..) => "{about} recovered",
        TraceEvent::Suspected(..) => "suspects {about}",
        TraceEvent::Cleared(..) => "no longer suspects {about}",
        TraceEvent::Forgotten(..) => "removed {about} from the members",
        TraceEvent::Objected(..) => "refuted a suspicion",
        TraceEvent::HelpersAsked(..) => "got no ack from {about}, and asked helpers",
        TraceEvent::ScoreChanged(_) => "local health penalty became {score}",
        _ => return None,
    })
}
