//! The backup of the stored work on the page: its notices and its requests.

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::screens::backup::{ATTEMPT, Action, LIST, Report, Task};
use crate::tools::saved::Memory;

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    match action {
        Action::Save => vec![Effect::Backup(Task::Save(unsaved(model)))],
        // The next write of any work reports the risk again.
        Action::AtRisk if model.notice.as_ref().is_some_and(|it| !it.expires()) => Vec::new(),
        // It would cover a student's form, so it waits for the hand-in.
        Action::AtRisk if model.per_run.exercise.as_ref().is_some_and(|it| !it.has_handed_in()) => {
            Vec::new()
        }
        Action::AtRisk => {
            model.notice = Some(Notice::Backup(Report::AtRisk));
            vec![Effect::Backup(Task::RememberWarning)]
        }
        Action::Done(report, progress) => {
            model.find.progress.add_missing(&progress);
            let mut effects = say(model, Notice::Backup(report));
            effects.extend(
                matches!(report, Report::Restored(_)).then_some(Effect::Memory(Memory::List)),
            );
            effects
        }
    }
}

/// Lists the keys and texts of the code, attempts and list that the browser has refused to store.
pub(crate) fn unsaved(model: &Model) -> Vec<(String, String)> {
    let code = model.writing.iter().flat_map(|writing| writing.unsaved());
    let attempts = model.per_run.exercise.as_ref().and_then(|solving| solving.unsaved());
    let attempts = attempts.map(|(name, text)| ([ATTEMPT, &name].concat(), text));
    code.chain(attempts).chain(model.lists.unsaved().map(|link| (LIST.to_owned(), link))).collect()
}

/// Names what a reload would lose because it is never stored, as `web/runtime/stopped.js` does.
pub(crate) fn never_stored(model: &Model) -> Vec<&'static str> {
    let writing = model.writing.as_deref();
    let has_files = model.marking.as_ref().is_some_and(|marking| marking.has_files())
        || model.recording.as_ref().is_some_and(|viewer| viewer.has_files())
        || writing.is_some_and(|writing| writing.go.has_files())
        || model.languages.offers.iter().any(|offer| offer.is_draft);
    let own = model.per_run.author.asking.as_ref().and_then(|asking| asking.own.as_ref());
    let losses = [
        ("question", own.is_some_and(|own| !own.words.is_empty() && own.question().is_none())),
        ("files", has_files),
        ("explanation", writing.is_some_and(|writing| writing.has_explanation())),
        ("moves", model.trail.is_outgrown),
    ];
    losses.into_iter().filter_map(|(name, applies)| applies.then_some(name)).collect()
}
