//! The bridge to the camera (`web/film/camera.js`), which is loaded on first use.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::Callback;

use crate::app::action::Action;
use crate::browser::script;
use crate::tools::film;
use crate::tools::film::Shot;

/// The name of the function that the camera defines on `window`.
const CAMERA: &str = "lockstepCamera";

/// Runs a command of the camera, and dispatches its result.
pub(crate) fn shoot(shot: Shot, dispatch: Callback<Action>) {
    spawn_local(async move {
        let done = match carry_out(&shot).await {
            Ok(_) if matches!(shot, Shot::Still { .. }) => return,
            Err(_) if matches!(shot, Shot::Still { .. }) => {
                return dispatch.emit(Action::Still(film::still::Action::Failed));
            }
            Err(_) => film::Action::Failed,
            Ok(_) if matches!(shot, Shot::Take { .. }) => film::Action::Taken,
            Ok(_) => film::Action::Done,
        };
        if shot != Shot::Drop {
            dispatch.emit(Action::Film(done));
        }
    });
}

async fn carry_out(shot: &Shot) -> Result<JsValue, JsValue> {
    let given: Vec<JsValue> = match shot {
        Shot::Take { kind, nth, said } => {
            let (kind, picture_ms) = (kind.name(), kind.picture_ms());
            vec!["take".into(), said.into(), kind.into(), picture_ms.into(), (*nth).into()]
        }
        Shot::Finish { name } => vec!["finish".into(), name.into()],
        Shot::Still { subject, format, title } => {
            vec!["still".into(), subject.name().into(), format.name().into(), title.into()]
        }
        Shot::Drop => vec!["drop".into()],
    };
    let coming = camera().await?.apply(&JsValue::UNDEFINED, &given.iter().collect())?;
    JsFuture::from(coming.dyn_into::<Promise>()?).await
}

async fn camera() -> Result<Function, JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let there = || Reflect::get(&window, &CAMERA.into())?.dyn_into::<Function>();
    if let Ok(camera) = there() {
        return Ok(camera);
    }
    script::load("camera.js").await?;
    there()
}
