//! The pace of a step of the demo: the run plays to it in the time that its sentence takes to read.

use lockstep_core::lab::Session;
use lockstep_core::scenario::Caption;
use lockstep_core::sim::time::MILLISECOND_US;

use crate::screens::demo::scenes::Scene;
use crate::shared::run::player::pace::Pace;
use crate::shared::words::number::real;

/// The time for which a sentence is shown, besides that for its words.
const SENTENCE_MS: f64 = 1_700.0;
/// The time to read one word. English words count in every language.
const WORD_MS: f64 = 290.0;
/// The share of a sentence's time in which the run moves. The result is shown for the remainder.
const MOVING_SHARE: f64 = 0.68;
/// The stretch before a step that its sentence is about.
const SUBJECT_US: u64 = 90 * MILLISECOND_US;
/// The time in which the run hurries to that stretch.
const HURRY_MS: f64 = 500.0;

/// Computes the pace from the session's position to `step`.
pub(super) fn towards(session: &Session, step: &Caption) -> Pace {
    let lasts_ms = SENTENCE_MS + WORD_MS * real(step.english.split(' ').count() as u64);
    let (from_us, to_us) = (session.moment().time_us, step.at.time_us);
    // No event stands out at the start or in the rush.
    if from_us == 0 || Scene::of(step) == Scene::Figures {
        let range_us = step.show.as_ref().and_then(|show| show.range_us);
        let start_us =
            range_us.map_or(0, |(start_us, _)| start_us).clamp(from_us, to_us.max(from_us));
        let hurry_ms = if start_us > from_us { HURRY_MS } else { 0.0 };
        let even = Pace::even(from_us, to_us, lasts_ms);
        return even.in_phases(start_us, [hurry_ms, lasts_ms, lasts_ms]);
    }
    let subject = from_us.max(to_us.saturating_sub(SUBJECT_US))..to_us;
    // If the script acts in that stretch, the sentence is about its first choice there.
    let mut choices_us = session.choices().iter().map(|(at, _)| at.time_us);
    let is_far = subject.start > from_us;
    let first_us = choices_us.find(|time_us| is_far && subject.contains(time_us));
    let ends_ms = [if is_far { HURRY_MS } else { 0.0 }, lasts_ms * MOVING_SHARE, lasts_ms];
    Pace::ahead(session, to_us).in_phases(first_us.unwrap_or(subject.start), ends_ms)
}
