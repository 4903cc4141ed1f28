//! The pace of a step of the demo: its beats play while its sentence is read.

use lockstep_core::scenario::Caption;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

use crate::screens::demo::scenes::Scene;
use crate::shared::run::Run;
use crate::shared::run::player::pace::Pace;
use crate::shared::words::number::real;

/// The time for which a sentence is shown, besides that for its words.
const SENTENCE_MS: f64 = 1_700.0;
/// The time to read one word. English words count in every language.
const WORD_MS: f64 = 290.0;
/// The least time for which a step's result is shown.
const RESULT_MS: f64 = 1_500.0;
/// The stretch before a step that its sentence is about.
const SUBJECT_US: u64 = 90 * MILLISECOND_US;
/// The time in which the run hurries to that stretch.
const HURRY_MS: f64 = 500.0;

/// Finds the beats from the cursor to `step`, and returns their pace.
pub(super) fn towards(run: &mut Run, step: &Caption) -> Pace {
    let reading_ms = SENTENCE_MS + WORD_MS * real(step.english.split(' ').count() as u64);
    let (now, to_us) = (run.session.moment(), step.at.time_us);
    let hurry = |start_us: u64| {
        Pace::even(now.time_us, start_us, if start_us > now.time_us { HURRY_MS } else { 0.0 })
    };
    // No event stands out at the start or in the rush.
    if now.time_us == 0 || Scene::of(step) == Scene::Figures {
        let range_us = step.show.as_ref().and_then(|show| show.range_us);
        let start_us = range_us.map_or(0, |it| it.0).clamp(now.time_us, to_us.max(now.time_us));
        let hurry = hurry(start_us);
        let even = Pace::even(start_us, to_us, reading_ms - hurry.lasts_ms());
        run.beats = None;
        return hurry.then(&even).resting(reading_ms);
    }
    let subject = now.time_us.max(to_us.saturating_sub(SUBJECT_US))..to_us;
    // If the script acts in that stretch, the sentence is about its first choice there.
    let mut choices_us = run.session.choices().iter().map(|(at, _)| at.time_us);
    let start_us = choices_us.find(|time_us| subject.contains(time_us)).unwrap_or(subject.start);
    let is_far = subject.start > now.time_us;
    let start = if is_far { Moment::after(start_us - 1) } else { now };
    run.find_beats(start, step.at);
    let beats = &run.beats().expect("the demo comes after the viewer").pace;
    let pace = if is_far { hurry(start.time_us).then(beats) } else { beats.clone() };
    let lasts_ms = reading_ms.max(pace.lasts_ms() + RESULT_MS);
    pace.resting(lasts_ms)
}
