//! The bug hunt on the page: its requests.

use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::{Model, Notice};
use crate::app::update::{open, page};
use crate::shared::run::Origin;
use crate::tools::inspect::Tab;
use crate::tools::quiz;
use crate::tools::quiz::{Action, Request};

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let lab = model.run.session.config().lab();
    let asked = quiz::update::update(&mut model.per_run.quiz, lab, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// Checks after every action whether the planted bug has made a check fail.
pub(crate) fn watch(model: &mut Model) -> Vec<Effect> {
    let asked = quiz::update::watch(&mut model.per_run.quiz, &mut model.run);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Draw => vec![Effect::DrawBug],
        Request::Open(scenario) => {
            let effects = open::install(model, &scenario, Origin::Own);
            // The side panel shows the task.
            model.shows_details = true;
            effects
        }
        Request::Show => {
            model.notice = None;
            model.shows_details = true;
            page::show_tab(model, Tab::Checks);
            // A story has no side panel.
            features::story::visit_laboratory(model)
        }
        Request::SayBroken => {
            model.notice = Some(Notice::Broken);
            Vec::new()
        }
        Request::Hush => {
            model.notice = model.notice.take().filter(|notice| *notice != Notice::Broken);
            Vec::new()
        }
    }
}
