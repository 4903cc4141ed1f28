//! `window.lockstepProbe`: the page's side of `tests/browser/harness.mjs`. It is no public API.
//!
//! ```js
//! await lockstepProbe.drawn()   // { changes, is_pending }, once every update so far is drawn
//! lockstepProbe.restart()       // begins again as after a load, but keeps the loaded program
//! ```

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Function, Object, Promise};
use serde::Serialize;
use wasm_bindgen::JsValue;
use yew::Callback;
use yew::scheduler::{self, Runnable};

use crate::app::model::Model;
use crate::browser::api::{add, expose, plain};

/// The result of `drawn()`.
#[derive(Debug, Serialize)]
struct Status {
    /// See [`Model::changes`].
    changes: u64,
    /// See [`Model::has_pending_work`].
    is_pending: bool,
}

/// A task that resolves a promise with the page's status.
///
/// Yew runs such a task only when no update, render or effect is left in its queues.
struct Report {
    model: Rc<RefCell<Model>>,
    resolve: Function,
}

impl Runnable for Report {
    fn run(self: Box<Self>) {
        let model = self.model.borrow();
        let status = Status { changes: model.changes, is_pending: model.has_pending_work() };
        // Resolving a promise cannot fail.
        let _ = self.resolve.call1(&JsValue::UNDEFINED, &plain(&status));
    }
}

/// Publishes `window.lockstepProbe`.
pub(super) fn publish(model: &Rc<RefCell<Model>>, restart: Callback<()>) {
    let (probe, model) = (Object::new(), Rc::clone(model));
    add(&probe, "drawn", move |_| {
        let mut report =
            |resolve, _| scheduler::push(Box::new(Report { model: Rc::clone(&model), resolve }));
        Promise::new(&mut report).into()
    });
    add(&probe, "restart", move |_| {
        restart.emit(());
        JsValue::UNDEFINED
    });
    expose("lockstepProbe", &probe);
}
