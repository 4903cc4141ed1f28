//! The export of a video on the page: its requests.

use crate::app::effect::Effect;
use crate::app::model::{Dialog, Model};
use crate::app::view::lesson::picture_title;
use crate::tools::film;
use crate::tools::film::{Action, Request, Shot};

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let asked = film::update::update(&mut model.per_run.film, &mut model.run, action);
    asked.map(|request| carry_out(model, request)).unwrap_or_default()
}

/// Takes the next frame after every action, unless the dialog has been closed.
pub(crate) fn go_on(model: &mut Model) -> Vec<Effect> {
    if model.per_run.film.taking.is_some() && model.dialog != Some(Dialog::Film) {
        return update(model, Action::Stop);
    }
    let asked = film::update::go_on(&mut model.per_run.film, &model.run);
    asked.map(|request| carry_out(model, request)).unwrap_or_default()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let shot = match request {
        Request::Show => {
            // The video shows the stage, which is only a thumbnail beside the metrics.
            model.per_run.metrics.is_open = false;
            model.notice = None;
            model.dialog = Some(Dialog::Film);
            return Vec::new();
        }
        Request::Take { kind, nth } => {
            Shot::Take { kind, nth, said: picture_title(model, model.preferences.language) }
        }
        Request::Finish => Shot::Finish { name: format!("lockstep-{}", model.run.scene.steps()) },
        Request::Drop => Shot::Drop,
    };
    vec![Effect::Film(shot)]
}
