//! "Write your own" on the page: its requests.

use lockstep_core::scenario::Scenario;

use crate::app;
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::{open, playing, share};
use crate::app::writing::shown;
use crate::screens::code_editor::{self, Action, Request, list};
use crate::screens::marking;
use crate::shared::run::{Origin, Play};

/// Applies an action of the editor.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let writing = model.writing.get_or_insert_default();
    let requests = code_editor::update::update(writing, &mut model.run, action);
    carry_out_all(model, requests)
}

/// Lets the editor follow the open run. A test ends when the editor is left.
pub(crate) fn keep_up(model: &mut Model) -> Vec<Effect> {
    let requests = match (shown(model), &mut model.writing) {
        (Some(challenge), writing) => {
            code_editor::update::keep_up(writing.get_or_insert_default(), &model.run, challenge)
        }
        (None, writing) => {
            writing.as_deref_mut().map(code_editor::update::stop_test).unwrap_or_default()
        }
    };
    carry_out_all(model, requests)
}

fn carry_out_all(model: &mut Model, requests: Vec<Request>) -> Vec<Effect> {
    requests.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Browser(task) => vec![Effect::Write(Box::new(task))],
        Request::Open(scenario) => install(model, &scenario),
        Request::Replace(scenario) => {
            let effects = install(model, &scenario);
            if let Some(opened) = &mut model.trail.opened {
                (opened.left, opened.by_browser) = (None, true);
            }
            effects
        }
        Request::Report(link, outcome) => {
            let effects = open::decoded(model, &link, Origin::Own);
            if let Some(writing) = &mut model.writing {
                code_editor::update::show_outcome(writing, &model.run, outcome);
            }
            effects
        }
        Request::Play => playing::play(model, Play::Start),
        Request::Share => share(model),
        Request::Download(name, text) => vec![Effect::Download { name, text }],
        Request::CopyHandIn(link) => vec![Effect::Copy(format!("{}#{link}", model.saved.address))],
        Request::SaveHandIn(name, link) => {
            vec![Effect::Download { name, text: format!("{}#{link}\n", model.saved.address) }]
        }
        Request::Mark(challenge) => {
            let open = marking::Action::Open(marking::challenge_text(challenge));
            app::update::update(model, app::action::Action::Marking(open))
        }
        Request::Tick(challenge) => {
            let record = model.find.progress.solve(&list::record(challenge));
            record.map(Effect::RememberProgress).into_iter().collect()
        }
    }
}

fn install(model: &mut Model, scenario: &Scenario) -> Vec<Effect> {
    model.story = None;
    open::install(model, scenario, Origin::Own)
}
