//! Go programs on the page: the ways to the screen that asks for a file, and its requests.
//!
//! Go's chunk has only the host of Go programs. Their meter is in the web worker.

use lockstep_core::scenario::Scenario;
use web_sys::File;
use yew::Html;

use crate::app;
use crate::app::effect::Effect;
use crate::app::features::code_editor::{install, keep_up, send, shown};
use crate::app::model::Model;
use crate::app::screen;
use crate::app::update::{linkable, open, say};
use crate::app::view::{Context, notice};
use crate::screens::code_editor::go::{self, Action, Request};
use crate::screens::code_editor::{self, Task};
use crate::screens::screen::Screen;
use crate::shared::run::Origin;

/// Returns a chosen file, if it is a Go program and the only one.
pub(crate) fn program_in(files: &[File]) -> Option<File> {
    let [file] = files else { return None };
    file.name().to_ascii_lowercase().ends_with(".wasm").then(|| file.clone())
}

pub(crate) fn load(model: &mut Model, file: File) -> Vec<Effect> {
    send(model, code_editor::Action::Go(Action::Open(file)))
}

/// Covers the open run with the request for a scenario's program, unless that is loaded. A frame
/// takes no files, so its servers say what is missing.
pub(crate) fn ask(model: &mut Model, scenario: &Scenario) -> Option<Vec<Effect>> {
    let hash = scenario.config.go_hash().filter(|_| model.run.window.embed.is_none())?;
    if model.writing.as_ref().is_some_and(|writing| writing.go.has(hash)) {
        return None;
    }
    model.dialog = None;
    Some(screen::cover(model, Screen::Go(scenario.encode())))
}

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let awaited = if let Screen::Go(link) = &model.screen { link.clone() } else { String::new() };
    let (language, challenge) = (model.preferences.language, shown(model));
    let state = &mut model.writing.get_or_insert_default().go;
    let request = go::update::update(state, action, &awaited, challenge);
    let browser = |task: Task| Effect::Write(Box::new(task));
    match request {
        None => Vec::new(),
        Some(Request::Browser(task)) => vec![browser(Task::Go(task))],
        Some(Request::Meter(bytes)) => {
            model.dialog = None;
            let mut effects = screen::cover(model, Screen::Go(awaited));
            effects.push(browser(Task::Meter(bytes, language)));
            effects
        }
        Some(Request::Replay(link)) => {
            model.story = None;
            open::decoded(model, &link, Origin::File)
        }
        Some(Request::Begin(scenario, tests)) => {
            let mut effects = install(model, &scenario);
            effects.extend(keep_up(model));
            if tests {
                effects.extend(send(model, code_editor::Action::Test));
            }
            effects
        }
        Some(Request::Link) => match linkable(model) {
            Ok(scenario) => update(model, Action::SaveWith(scenario.encode())),
            Err(notice) => say(model, notice),
        },
    }
}

/// Draws the screen that asks for a file.
pub(crate) fn view(model: &Model, link: &str, page: &Context) -> Html {
    let (state, own) =
        (model.writing.as_ref().map(|it| &it.go), page.of(app::action::Action::Write));
    go::view::request(state, link, &own, notice::shown(model, page))
}
