//! The comparison of protocols on the page: its address and its requests.

use crate::app;
use crate::app::action::Open;
use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::{Model, Notice};
use crate::app::update::{open, say};
use crate::screens::comparison::{self, Action, Board, Request};
use crate::screens::screen::Screen;
use crate::shared::run::Origin;
use crate::shared::worker::Errand;
use crate::tools::film::still;

/// The name under which a script is saved.
const FILE_NAME: &str = "lockstep-comparison.json";

/// Applies an action of the comparison.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let Some(board) = &mut model.comparison else { return Vec::new() };
    let request = comparison::update::update(board, action, model.run.window.reduced_motion);
    request.map(|request| carry_out(model, request)).unwrap_or_default()
}

/// Opens `address` if it is new, moves the cursor, and writes the board's address back.
pub(crate) fn keep_up(model: &mut Model, address: &str, frame_ms: Option<f64>) -> Vec<Effect> {
    let mut effects = Vec::new();
    let mut board = match model.comparison.take().filter(|board| board.address == address) {
        Some(board) => board,
        None => {
            model.notice = None;
            effects.push(Effect::Focus(comparison::view::TOP));
            Box::new(Board::open(address).unwrap_or_else(|problem| {
                effects.extend(say(model, Notice::BadLink(problem)));
                Board::first()
            }))
        }
    };
    let request = comparison::update::keep_up(&mut board, frame_ms);
    model.screen = Screen::Comparison(board.address.clone());
    model.comparison = Some(board);
    effects.extend(request.map(|request| carry_out(model, request)).unwrap_or_default());
    effects
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let language = model.preferences.language;
    match request {
        Request::Frame => vec![Effect::NextFrame],
        Request::Wait(wait_ms) => vec![Effect::LaterFrame(wait_ms)],
        Request::Count(link) => vec![Effect::Ask(Errand::Figures { link }, language)],
        Request::Show(address) => {
            model.screen = Screen::Comparison(address);
            Vec::new()
        }
        Request::OpenRun(scenario) => {
            let mut effects = features::story::visit_laboratory(model);
            effects.extend(open::install(model, &scenario, Origin::Own));
            effects
        }
        Request::Copy(address) => {
            // The address bar is brought up to date too: it has the link if the clipboard refuses.
            model.trail.rests = false;
            vec![Effect::Copy(format!("{}#{address}", model.saved.address))]
        }
        Request::Save(link) => {
            vec![Effect::Ask(Errand::Write { name: FILE_NAME.to_owned(), link }, language)]
        }
        Request::Read(bytes) => {
            app::update::update(model, app::action::Action::Open(Open::File(bytes)))
        }
        Request::SavePicture => features::still::update(model, still::Action::Show),
        Request::Print => features::paper::print(model),
        Request::Focus(id) => vec![Effect::Focus(id)],
    }
}
