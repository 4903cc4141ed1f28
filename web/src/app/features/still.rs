//! Saving a picture: what the page shows, and the order to the camera.

use crate::app::effect::Effect;
use crate::app::model::{Dialog, Model};
use crate::app::view::lesson::picture_title;
use crate::screens::screen::Screen;
use crate::tools::film::Shot;
use crate::tools::film::still::{Action, Still, Subject};

/// Applies an input to the dialog.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let is_of_protocols = matches!(model.screen, Screen::Comparison(_));
    let still = &mut model.per_run.film.still;
    still.has_failed = action == Action::Failed;
    match action {
        Action::Show if is_of_protocols => {
            show(model, Still { subject: Subject::Protocols, ..Still::default() });
        }
        Action::Show => {
            model.run.player.pause();
            let comparison = comparison(model);
            // The sentence is about one run, so a comparison starts without a title.
            let title =
                comparison.is_none().then(|| picture_title(model, model.preferences.language));
            let (subject, title) = (comparison.unwrap_or_default(), title.unwrap_or_default());
            show(model, Still { subject, comparison, title, has_failed: false });
        }
        Action::Choose(subject) => still.subject = subject,
        Action::Title(title) => still.title = title,
        Action::Save(format) => {
            let (subject, title) = (still.subject, still.title.trim().to_owned());
            return vec![Effect::Film(Shot::Still { subject, format, title })];
        }
        Action::Failed => {}
    }
    Vec::new()
}

/// Opens the dialog.
fn show(model: &mut Model, still: Still) {
    (model.per_run.film.still, model.dialog, model.notice) = (still, Some(Dialog::Still), None);
}

/// Returns the comparison of runs that is on the screen, if any.
fn comparison(model: &Model) -> Option<Subject> {
    if model.run.window.has_columns && !model.per_run.metrics.is_open {
        return Some(Subject::Runs);
    }
    (model.per_run.branches.other().is_some() && !model.is_told()).then_some(Subject::Branches)
}
