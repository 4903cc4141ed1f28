//! The connection to the web worker, which is loaded on the first request (see
//! [`crate::shared::worker`]).

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use lockstep_core::scenario::export::Format;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::Callback;

use crate::app::action::{Action, Open, Page};
use crate::app::languages;
use crate::browser::{files, go};
use crate::labs;
use crate::labs::sweep::SweepAction;
use crate::screens::code_editor;
use crate::screens::comparison;
use crate::screens::exercise_editor;
use crate::screens::marking;
use crate::screens::recording;
use crate::shared::ui::site;
use crate::shared::words::Language;
use crate::shared::worker::futures::unpack;
use crate::shared::worker::{Answer, Errand, SAME_LANGUAGE, recording::FILE_NAME, sent};
use crate::tools::futures;
use crate::tools::saved;
use crate::tools::tuning;

/// The unanswered errands, oldest first, each with the pieces received so far.
type Errands = Rc<RefCell<VecDeque<(Language, Errand, Array)>>>;

/// A handle to the web worker. Dropping it terminates the worker, even if it is busy.
#[derive(Debug)]
pub struct WebWorker {
    worker: Worker,
    errands: Errands,
    /// Whether the worker has failed to load or has crashed, and so will never answer.
    is_lost: Rc<Cell<bool>>,
    /// The language whose tables the worker has.
    language: Cell<Language>,
    _listeners: [EventListener; 2],
}

impl Drop for WebWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl WebWorker {
    /// Starts the web worker.
    ///
    /// # Errors
    /// Fails if the browser has no workers or refuses to start this one.
    pub fn call(dispatch: Callback<Action>) -> Result<Self, JsValue> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&file("worker.js"), &options)?;
        let errands = Errands::default();
        let (answered, lost) = (Rc::clone(&errands), Rc::clone(&errands));
        let failing = dispatch.clone();
        let is_lost = Rc::new(Cell::new(false));
        let loses = Rc::clone(&is_lost);
        let listeners = [
            EventListener::new(&worker, "message", move |event| {
                let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
                hear(&Array::from(&event.data()), &answered, &dispatch);
            }),
            // The worker has failed, so fail all of its errands.
            EventListener::new(&worker, "error", move |_| {
                loses.set(true);
                let lost: Vec<_> = lost.borrow_mut().drain(..).collect();
                for (_, errand, pieces) in lost {
                    deliver(errand, Err(String::new()), pieces, &failing);
                }
            }),
        ];
        Ok(Self { worker, errands, is_lost, language: Cell::default(), _listeners: listeners })
    }

    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.is_lost.get()
    }

    /// Returns whether it has unanswered requests.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        !self.errands.borrow().is_empty()
    }

    /// Returns the number of its unanswered requests.
    #[must_use]
    pub fn backlog(&self) -> usize {
        self.errands.borrow().len()
    }

    /// Terminates the worker, and returns the errands to send again: those for scenario files,
    /// programs, catalogues and marking. Exports and sweeps are abandoned.
    #[must_use]
    pub fn dismiss(self) -> Vec<(Language, Errand)> {
        let errands = std::mem::take(&mut *self.errands.borrow_mut());
        let left = errands.into_iter().map(|(language, errand, _)| (language, errand));
        let is_left = |errand: &Errand| {
            matches!(
                errand,
                Errand::Read(_)
                    | Errand::Decode(_)
                    | Errand::Meter(_)
                    | Errand::Catalogue { .. }
                    | Errand::Write { .. }
                    | Errand::Marking(_)
            )
        };
        left.filter(|(_, errand)| is_left(errand)).collect()
    }

    /// Sends a request to the web worker.
    ///
    /// # Errors
    /// Fails if the browser cannot post the message.
    pub fn send(&self, language: Language, errand: Errand) -> Result<(), JsValue> {
        // Tables are large, so they are sent only when the language has changed.
        let is_known = self.language.replace(language) == language;
        let tables = if is_known { SAME_LANGUAGE.to_owned() } else { language.tables() };
        let texts = [tables.as_str()].into_iter().chain(errand.parts());
        let message: Array = texts.map(JsValue::from_str).collect();
        if let Some(file) = errand.file() {
            message.push(&Uint8Array::from(file));
        }
        if let Errand::Recording { files, .. } = &errand {
            files.iter().for_each(|file| _ = message.push(file));
        }
        go::share_with(&self.worker);
        self.worker.post_message(&message)?;
        self.errands.borrow_mut().push_back((language, errand, Array::new()));
        Ok(())
    }
}

/// Handles a message from the web worker: a number for its kind, a text, and the progress.
fn hear(said: &Array, errands: &Errands, dispatch: &Callback<Action>) {
    let [kind, percent] = [said.get(0), said.get(2)].map(|part| part.as_f64().unwrap_or(0.0));
    if kind == f64::from(sent::PIECE) {
        let percent = crate::shared::words::number::microseconds(percent);
        let text = || said.get(1).as_string().unwrap_or_default();
        let action = match errands.borrow().front() {
            Some((_, Errand::Sweep { .. }, _)) => {
                Action::Labs(labs::Action::Sweep(SweepAction::Part(text(), percent)))
            }
            Some((_, Errand::Futures { .. }, _)) => {
                Action::Futures(futures::Action::Part(text(), percent))
            }
            Some((_, Errand::Figures { .. }, _)) => {
                Action::Comparison(comparison::Action::Sample(text()))
            }
            Some((_, Errand::Tune { .. }, _)) => Action::Tuning(tuning::Action::Found(text())),
            Some((_, Errand::Exercise(..), _)) => {
                Action::ExerciseEditor(exercise_editor::Action::Progress(percent))
            }
            Some((_, Errand::Recording { .. }, pieces)) => {
                if said.get(1).is_truthy() {
                    pieces.push(&said.get(1));
                }
                Action::Recording(recording::Action::Progress(percent))
            }
            Some((.., pieces)) => {
                pieces.push(&said.get(1));
                Action::Saved(saved::Action::Progress(percent))
            }
            None => return,
        };
        return dispatch.emit(action);
    }
    let Some((_, errand, pieces)) = errands.borrow_mut().pop_front() else { return };
    let text = said.get(1).as_string().unwrap_or_default();
    let answer = if kind == f64::from(sent::DONE) { Ok(text) } else { Err(text) };
    deliver(errand, answer, pieces, dispatch);
}

/// Turns an errand's answer into an action or a download.
pub(crate) fn deliver(errand: Errand, answer: Answer, pieces: Array, page: &Callback<Action>) {
    match (errand, answer) {
        (Errand::Read(_), answer) => page.emit(Action::Open(Open::Read(answer))),
        (Errand::Catalogue { .. }, answer) => {
            page.emit(Action::Page(Page::Language(languages::Action::Compiled(answer))));
        }
        (Errand::Write { name, .. }, Ok(text)) => {
            // The browser reports a refused download itself.
            let _ = files::download(&name, &Array::of1(&text.into()));
        }
        (Errand::Write { .. }, Err(problem)) => page.emit(Action::Open(Open::Unwritten(problem))),
        (Errand::Export { name, format, .. }, Ok(_)) => {
            page.emit(Action::Saved(saved::Action::Written));
            if format == Format::Golden {
                // A script is pasted into an editor, so copy it to the clipboard.
                files::copy(pieces.join("").into(), Some((name, pieces)), page.clone());
            } else {
                let _ = files::download(&name, &pieces);
            }
        }
        (Errand::Sweep { .. }, answer) => {
            page.emit(Action::Labs(labs::Action::Sweep(SweepAction::Done(answer.is_ok()))));
        }
        (Errand::Futures { .. }, answer) => {
            page.emit(Action::Futures(futures::Action::Done(answer.is_ok())));
        }
        (Errand::Figures { .. }, answer) => {
            page.emit(Action::Comparison(comparison::Action::Counted(answer)));
        }
        (Errand::Tune { .. }, answer) => {
            page.emit(Action::Tuning(tuning::Action::Ended(answer.is_ok())));
        }
        (Errand::Exercise(..), answer) => {
            page.emit(Action::ExerciseEditor(exercise_editor::Action::Answered(answer)));
        }
        (Errand::Test(job), answer) => {
            if let Some(job) = unpack(&job) {
                page.emit(Action::Write(code_editor::Action::Done(job, answer)));
            }
        }
        (Errand::Decode(_), answer) => {
            page.emit(Action::Write(code_editor::Action::Loaded(answer)))
        }
        (Errand::Meter(bytes), answer) => {
            let metered = code_editor::go::Action::Metered(bytes, answer);
            page.emit(Action::Write(code_editor::Action::Go(metered)));
        }
        (Errand::Marking(job), answer) => {
            page.emit(Action::Marking(marking::Action::Done(Box::new(job), answer)));
        }
        (Errand::Recording { .. }, answer) => {
            if answer.is_ok() && pieces.length() > 0 {
                let _ = files::download(FILE_NAME, &pieces);
            }
            page.emit(Action::Recording(recording::Action::Answered(answer)));
        }
        (Errand::Export { .. }, Err(problem)) => {
            page.emit(Action::Saved(saved::Action::Written));
            page.emit(Action::Open(Open::Unwritten(problem)));
        }
    }
}

/// Returns the address of a file in the web worker's folder. The build (`web/build/list-files.mjs`)
/// writes that folder's hash into the page, so the page never loads the worker of another build.
pub(crate) fn file(name: &str) -> String {
    let document = web_sys::window().and_then(|window| window.document());
    let root = document.and_then(|document| document.document_element());
    let hash = root.and_then(|root| root.get_attribute("data-worker")).unwrap_or_default();
    site::address_of(&format!("worker-{hash}/{name}"))
}
