//! The log lines of failure detectors.

use crate::labs::detectors::protocol::note::Note;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &Note) -> Option<&'static str> {
    Some(match note {
        Note::Failed(..) => "{about} failed",
        Note::Recovered(..) => "{about} recovered",
        Note::Suspected(..) => "suspects {about}",
        Note::Cleared(..) => "no longer suspects {about}",
        Note::Forgotten(..) => "removed {about} from the members",
        Note::Objected(..) => "refuted a suspicion",
        Note::HelpersAsked(..) => "got no ack from {about}, and asked helpers",
        Note::ScoreChanged(_) => "local health penalty became {score}",
        _ => return None,
    })
}
