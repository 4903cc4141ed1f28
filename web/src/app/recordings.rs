//! The recordings chunk: the logs and histories of real systems.
//!
//! It loads on first use (see [`parts`](crate::app::parts)). The lazy UI only tells logs from
//! scenarios, and calls the rest through [`Recordings`].

use web_sys::File;
use yew::Html;

use crate::app::action::Action;
use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::Model;
use crate::app::parts::{Part, recordings};
use crate::app::update::{arrival, update};
use crate::app::view::{Context, notice};
use crate::screens::catalogue::{self, Shown};
use crate::screens::recording;

/// Texts of which a log or a history has one near its start.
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

/// The interface through which the lazy UI calls the recordings chunk.
pub trait Recordings: Sync {
    /// Applies an action.
    fn act(&self, model: &mut Model, action: recording::Action) -> Vec<Effect>;

    /// Brings the picture up to date, after every action.
    fn settle(&self, model: &mut Model);

    /// Tells whether the lanes can be zoomed by this factor.
    fn can_zoom(&self, model: &Model, by: f64) -> bool;

    /// Draws everything below the bar.
    fn view(&self, model: &Model, page: &Context) -> Option<Html>;
}

/// The implementation of the recordings chunk.
#[derive(Debug)]
pub struct WholeRecordings;

impl Recordings for WholeRecordings {
    fn act(&self, model: &mut Model, action: recording::Action) -> Vec<Effect> {
        features::recording::update(model, action)
    }

    fn settle(&self, model: &mut Model) {
        features::recording::keep_up(model);
    }

    fn can_zoom(&self, model: &Model, by: f64) -> bool {
        model.recording.as_ref().is_some_and(|viewer| viewer.can_zoom(by))
    }

    fn view(&self, model: &Model, page: &Context) -> Option<Html> {
        let (viewer, own) = (model.recording.as_ref()?, page.of(Action::Recording));
        Some(recording::view::view(viewer, &own, notice::shown(model, page)))
    }
}

/// Tells whether the view of recordings is shown.
pub(crate) const fn is_shown(model: &Model) -> bool {
    matches!(model.find.shown, Some(Shown::Logs))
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
    let is_likely = is_shown(model) || names.len() > 1 || names.iter().any(has_ending);
    !is_scenario && (is_likely || SIGNS.iter().any(|sign| text.contains(sign)))
}

/// Shows the view of recordings, and reads files in it.
pub(crate) fn open(model: &mut Model, files: Vec<File>) -> Vec<Effect> {
    model.dialog = None;
    let mut effects = features::catalogue::update(model, catalogue::Action::Show(Shown::Logs));
    effects.extend(update(model, Action::Recording(recording::Action::Open(files))));
    effects
}

/// Applies an action. It has waited for the chunk.
pub(crate) fn act(model: &mut Model, action: recording::Action) -> Vec<Effect> {
    recordings().map(|chunk| chunk.act(model, action)).unwrap_or_default()
}

/// Handles the page's actions that mean something else while a recording is shown.
pub(crate) fn intercept(model: &mut Model, action: &Action) -> Option<Vec<Effect>> {
    match action {
        _ if !is_shown(model) => None,
        Action::Share => Some(act(model, recording::Action::Share)),
        Action::Timeline(gesture) => Some(act(model, recording::Action::Timeline(*gesture))),
        _ => None,
    }
}

/// Lets the chunk look at the model, or fetches it.
pub(crate) fn settle(model: &mut Model) -> Vec<Effect> {
    match recordings() {
        _ if !is_shown(model) => {}
        Some(chunk) => chunk.settle(model),
        None if model.arrivals.missed.is_some() => {}
        None => return arrival::fetch(model, Part::Recordings),
    }
    Vec::new()
}

/// Draws the chunk's view, or says that it is loading.
pub(crate) fn view(model: &Model, page: &Context) -> Html {
    let drawn = recordings().and_then(|chunk| chunk.view(model, page));
    drawn.unwrap_or_else(|| notice::loading(model, page))
}
