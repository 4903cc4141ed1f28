//! `window.lockstep`: the page's API, for embedding pages, scripts and tests.
//!
//! ```js
//! lockstep.open(text)         // a link (its address and `#` may be missing) or a scenario file
//! lockstep.play()             // and lockstep.pause()
//! lockstep.seek(seconds)      // to a time of this branch
//! lockstep.step(events)       // forward, or back where negative
//! lockstep.speed(factor)      // 0.001 to 100: the nearest stop of the slider
//! lockstep.state()            // the view of the run, and the state of playback
//! lockstep.events(count)      // the events of the last steps, newest last, in the page's language
//! lockstep.link()             // the address of this moment; null while a recording is shown
//! ```
//!
//! The API appears shortly after the page is drawn, with a `lockstep` event on the window.
//!
//! Times in `state()` are microseconds, and names are those of scenario files. A command takes
//! effect soon after the call returns. `state().travelling` is true until then, and while a file is
//! being read or a run replayed. Callers need not wait: commands that follow `open` are queued
//! until the file is open.

use std::cell::RefCell;
use std::rc::Rc;

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::OperationView;
use serde::Serialize;
use wasm_bindgen::prelude::{Closure, JsValue};
use yew::Callback;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::browser::calls::{Argument, COMMANDS};
use crate::browser::{address, embedder, surroundings};
use crate::screens::screen::Screen;
use crate::shared::run::Replay;
use crate::shared::run::history::Judged;
use crate::shared::words::number::{digest, microseconds};

/// The result of `state()`.
#[derive(Debug, Serialize)]
struct State<'a> {
    time_us: u64,
    taken: u32,
    steps: u64,
    digest: String,
    edge_us: u64,
    until_us: u64,
    branch: usize,
    branches: usize,
    playing: bool,
    travelling: bool,
    speed: String,
    origin: &'static str,
    replay: &'static str,
    seed: String,
    checks: Vec<Check>,
    linearizability: Option<Linearizability>,
    state: &'a LabView,
}

#[derive(Debug, Serialize)]
struct Check {
    name: &'static str,
    verdict: &'static str,
}

/// The verdict on the first `completed` operations of the clients' history.
#[derive(Debug, Serialize)]
struct Linearizability {
    verdict: &'static str,
    completed: u64,
    from_us: Option<u64>,
    to_us: Option<u64>,
    unorderable: Vec<String>,
}

impl Linearizability {
    fn of(judged: &Judged) -> Self {
        let name = |one: &OperationView| format!("{}#{}", one.client, one.request);
        let violation = judged.violation();
        Self {
            verdict: judged.verdict.name(),
            completed: judged.completed(),
            from_us: violation.map(|violation| violation.from),
            to_us: violation.map(|violation| violation.to),
            unorderable: judged.unorderable().map(name).collect(),
        }
    }
}

/// An item of the result of `events()`.
#[derive(Debug, Serialize)]
struct Told {
    step: u64,
    time_us: u64,
    node: String,
    text: String,
}

impl<'a> State<'a> {
    fn of(model: &'a Model) -> Self {
        let scene = &model.run.scene;
        let check = |report: &lockstep_core::lab::session::CheckReport| Check {
            name: report.check.name(),
            verdict: report.verdict.name(),
        };
        Self {
            time_us: scene.moment.time_us,
            taken: scene.moment.taken,
            steps: scene.steps(),
            digest: digest(scene.digest),
            edge_us: scene.edge.time_us,
            until_us: model.run.until_us,
            branch: scene.branch,
            branches: scene.branches.len(),
            playing: model.run.player.is_playing(),
            travelling: model.is_travelling(),
            speed: model.run.player.speed().text(),
            origin: model.run.origin.name(),
            replay: match model.run.replay {
                Replay::Unclaimed => "unclaimed",
                Replay::Underway { .. } => "underway",
                Replay::Verified(_) => "verified",
                Replay::Differs { .. } => "differs",
                Replay::OtherEngine => "other engine",
            },
            seed: model.run.session.seed().to_string(),
            checks: scene.checks.iter().map(check).collect(),
            linearizability: model.run.watch.judged(&model.run.session).map(Linearizability::of),
            state: &scene.view,
        }
    }
}

fn told(model: &Model, count: u64) -> Vec<Told> {
    let last = model.run.session.steps();
    if last == 0 || count == 0 || model.run.session.is_travelling() {
        return Vec::new();
    }
    let names = model.run.session.names();
    let events = model.run.session.events(last.saturating_sub(count - 1).max(1), last);
    let tell = |event: &lockstep_core::lab::Event| {
        Some(Told {
            step: event.id.step(),
            time_us: event.time_us,
            node: names.name(event.node).to_string(),
            text: model.preferences.language.event(names, event)?,
        })
    };
    events.iter().filter_map(tell).collect()
}

pub(super) fn plain<T: Serialize>(value: &T) -> JsValue {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    value.serialize(&serializer).unwrap_or(JsValue::NULL)
}

/// The calls that only read.
pub(crate) const QUESTIONS: [&str; 3] = ["state", "events", "link"];

/// Answers one of [`QUESTIONS`].
pub(crate) fn answer(model: &Model, question: &str, argument: &Argument) -> JsValue {
    match question {
        "state" => plain(&State::of(model)),
        "events" => plain(&told(model, microseconds(argument.number().unwrap_or(1.0)))),
        // A recording has no link, and that of the hidden run would be mistaken for one.
        _ if matches!(model.screen, Screen::Logs) => JsValue::NULL,
        _ => {
            let fragment = model.scenario().encode();
            JsValue::from_str(&format!("{}#{fragment}", address::with_query()))
        }
    }
}

/// Dispatches a command. It runs only after the calling script ends, so it is marked as pending for
/// any `state()` before then.
pub(crate) fn order(model: &Rc<RefCell<Model>>, dispatch: &Callback<Action>, action: Action) {
    model.borrow_mut().opening.is_asked = true;
    dispatch.emit(action);
}

/// Adds a method with one argument to an object. The closure lives as long as the page.
pub(super) fn add(
    object: &js_sys::Object,
    name: &str,
    call: impl Fn(Argument) -> JsValue + 'static,
) {
    let call = move |argument: JsValue| call(Argument::of(&argument));
    let closure = Closure::<dyn Fn(JsValue) -> JsValue>::new(call).into_js_value();
    // Setting a property of a fresh object cannot fail.
    let _ = js_sys::Reflect::set(object, &JsValue::from_str(name), &closure);
}

/// Sets a property of `window`.
pub(super) fn expose(name: &str, object: &js_sys::Object) {
    if let Some(window) = web_sys::window() {
        let _ = js_sys::Reflect::set(&window, &JsValue::from_str(name), object);
    }
}

/// Publishes `window.lockstep`, and starts listening to the parent page.
pub fn publish(model: &Rc<RefCell<Model>>, dispatch: &Callback<Action>) {
    let object = js_sys::Object::new();
    for command in &COMMANDS {
        let (model, dispatch) = (Rc::clone(model), dispatch.clone());
        add(&object, command.name, move |argument| {
            if let Some(action) = (command.action)(&argument) {
                order(&model, &dispatch, action);
            }
            JsValue::UNDEFINED
        });
    }
    for question in QUESTIONS {
        let model = Rc::clone(model);
        add(&object, question, move |argument| answer(&model.borrow(), question, &argument));
    }
    expose("lockstep", &object);
    embedder::listen(model, dispatch);
    surroundings::announce("lockstep");
}
