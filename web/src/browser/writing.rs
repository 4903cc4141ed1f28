//! Does the browser's part of "Write your own": its script and its web workers.

use gloo_timers::callback::Timeout;
use js_sys::Array;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::app;
use crate::browser::worker::{self, WebWorker};
use crate::browser::{go, script};
use crate::screens::code_editor::{Action, Task};
use crate::shared::words::Language;
use crate::shared::words::number::whole;
use crate::shared::worker::Errand;
use crate::shared::worker::futures::pack;

/// The most web workers of a test.
const MAX_WORKERS: usize = 4;
/// The pause in typing after which the code is checked for errors.
const REST_MS: u32 = 700;

/// The editor's resources in the browser.
#[derive(Debug, Default)]
pub(super) struct Host {
    workers: Vec<WebWorker>,
    rest: Option<Timeout>,
}

impl Host {
    pub(super) fn perform(&mut self, task: Task, page: &Callback<app::action::Action>) {
        let dispatch = page.reform(app::action::Action::Write);
        match task {
            Task::LoadEditor => spawn_local(async move {
                if script::load("editor.js").await.is_err() {
                    dispatch.emit(Action::EditorMissed);
                }
            }),
            Task::AwaitRest => {
                self.rest = Some(Timeout::new(REST_MS, move || dispatch.emit(Action::Rest)));
            }
            // The replies hold no text for the user, so any language will do.
            Task::Work(job) => self.send(Language::ENGLISH, Errand::Test(pack(&job)), page),
            Task::Meter(file, language) => self.send(language, Errand::Meter(file), page),
            Task::Go(task) => go::perform(task, dispatch.reform(Action::Go)),
            Task::StopWork => {
                let busy = self.workers.extract_if(.., |worker| worker.is_busy());
                for (language, errand) in Vec::from_iter(busy.flat_map(WebWorker::dismiss)) {
                    self.send(language, errand, page);
                }
            }
        }
    }

    /// Gives a job to the web worker with the least to do. Starts another while a core is free.
    fn send(&mut self, language: Language, errand: Errand, page: &Callback<app::action::Action>) {
        self.workers.retain(|worker| !worker.is_lost());
        if self.workers.len() < cores().min(MAX_WORKERS)
            && self.workers.iter().all(WebWorker::is_busy)
        {
            self.workers.extend(WebWorker::call(page.clone()).ok());
        }
        let worker = self.workers.iter().min_by_key(|worker| worker.backlog());
        if worker.is_none_or(|worker| worker.send(language, errand.clone()).is_err()) {
            worker::deliver(errand, Err(String::new()), Array::new(), page);
        }
    }
}

fn cores() -> usize {
    let count = web_sys::window().map_or(1.0, |window| window.navigator().hardware_concurrency());
    usize::try_from(whole(count)).unwrap_or(1).max(1)
}
