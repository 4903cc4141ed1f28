//! The film on the page: what it asks for, done.

use crate::app::effect::Effect;
use crate::app::model::{Dialog, Model};
use crate::app::view::said;
use crate::tools::film;
use crate::tools::film::{Action, Request, Shot};

/// Something about the film.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let asked = film::update::update(&mut model.film, &mut model.run, action);
    asked.map(|request| carry_out(model, request)).unwrap_or_default()
}

/// After every action: the next picture is taken, unless the dialog was closed.
pub(crate) fn go_on(model: &mut Model) -> Vec<Effect> {
    if model.film.taking.is_some() && model.dialog != Some(Dialog::Film) {
        return update(model, Action::Stop);
    }
    let asked = film::update::go_on(&mut model.film, &model.run);
    asked.map(|request| carry_out(model, request)).unwrap_or_default()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let shot = match request {
        Request::Show => {
            model.notice = None;
            model.dialog = Some(Dialog::Film);
            return Vec::new();
        }
        Request::Take { kind, nth } => {
            Shot::Take { kind, nth, said: said(model, model.preferences.language) }
        }
        Request::Finish => Shot::Finish { name: format!("lockstep-{}", model.run.scene.steps()) },
        Request::Drop => Shot::Drop,
    };
    vec![Effect::Film(shot)]
}
