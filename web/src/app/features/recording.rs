//! Recordings on the page: telling logs from scenarios, and the requests of their screen.

use web_sys::File;

use crate::app::action::Action as Any;
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::{screen, update};
use crate::screens::recording::{self, Action, Request};
use crate::screens::screen::Screen;
use crate::shared::worker::Errand;
use crate::shared::worker::futures::pack;

/// Strings of which a log or a history has at least one near its start.
const SIGNS: [&str; 10] = [
    "\"lockstep_trace\"",
    "\"event\"",
    "\"operation\"",
    "\"history\"",
    "invoke",
    "jepsen",
    "\"ts\"",
    " I | ",
    "raft20",
    "etcd[",
];
/// The endings of files that are taken for logs, whatever is in them.
const ENDINGS: [&str; 8] = [".log", ".edn", ".jsonl", ".ndjson", ".gz", ".tgz", ".tar", ".zip"];
/// The width of the lanes before they have been measured, in pixels.
const UNMEASURED: u32 = 1_000;

/// Applies an action of recordings.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let (width, language) = (width(model), model.preferences.language);
    let viewer = model.recording.get_or_insert_default();
    let was_asking = viewer.is_asking();
    let request = recording::update::update(viewer, action, width);
    // The focused button has disappeared with the question.
    let focus = (was_asking && !viewer.is_asking()).then_some(Effect::Focus(recording::view::TOP));
    let effect = request.map(|request| match request {
        Request::Ask(question, files) => {
            Effect::Ask(Errand::Recording { question: pack(&question), files }, language)
        }
        Request::Stop => Effect::StopReading,
        Request::Download(name, text) => Effect::Download { name: name.to_owned(), text },
        Request::Focus(id) => Effect::Focus(id),
    });
    effect.into_iter().chain(focus).collect()
}

/// Draws the recording again if its lanes have changed.
pub(crate) fn keep_up(model: &mut Model) {
    let (width, language) = (width(model), model.preferences.language);
    recording::update::keep_up(model.recording.get_or_insert_default(), width, language);
}

const fn width(model: &Model) -> u32 {
    if model.run.window.line_px == 0 { UNMEASURED } else { model.run.window.line_px }
}

/// Tells whether chosen files are logs, and not a scenario. `start` is the start of the first.
pub(crate) fn are_logs(model: &Model, names: &[String], start: &[u8]) -> bool {
    // Without its zeros, the ASCII of UTF-16 is ASCII.
    let bytes: Vec<u8> = start.iter().copied().filter(|byte| (1..128).contains(byte)).collect();
    let text = String::from_utf8(bytes).unwrap_or_default();
    let is_version = |rest: &str| {
        let rest = rest.strip_prefix("_comparison").unwrap_or(rest).trim_start_matches(['"', '\'']);
        rest.trim_start()
            .strip_prefix(':')
            .is_some_and(|it| it.trim_start().starts_with(|it: char| it.is_ascii_digit()))
    };
    let is_scenario = text.split("lockstep").skip(1).any(is_version);
    let has_ending = |name: &String| ENDINGS.iter().any(|ending| name.ends_with(ending));
    let is_likely = model.screen == Screen::Logs || names.len() > 1 || names.iter().any(has_ending);
    !is_scenario && (is_likely || SIGNS.iter().any(|sign| text.contains(sign)))
}

/// Shows the view of recordings, and gives it files.
pub(crate) fn open(model: &mut Model, files: Vec<File>) -> Vec<Effect> {
    model.dialog = None;
    let mut effects = screen::cover(model, Screen::Logs);
    effects.extend(update::update(model, Any::Recording(Action::Drop(files))));
    effects
}
