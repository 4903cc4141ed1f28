//! Messages from the parent page, which may have another origin. `docs/embedding.md` has their
//! format.
//!
//! Only the frame's direct parent is heard: it chose the run and, with `controls`, the allowed
//! actions. The page sends nothing unasked, and addresses each reply to the origin that asked. An
//! opaque origin (a file or a sandboxed frame) cannot be addressed, but a frame's parent cannot be
//! replaced while the frame exists.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};
use yew::Callback;

use crate::app::action::{Action, Page};
use crate::app::model::{Model, Theme};
use crate::browser::api::{QUESTIONS, answer, order};
use crate::browser::calls::{Argument, COMMANDS};
use crate::shared::run::embed::Embed;
use crate::shared::words::number::whole;

/// The protocol version, which every message carries.
const VERSION: f64 = 1.0;
/// The interval at which the height is polled once it has been requested. Too many things affect it
/// to observe them all.
const LOOK_MS: u32 = 250;

/// A request from the parent page.
#[derive(Clone, Debug, PartialEq)]
enum Asked {
    Do(Action),
    /// Answers one of [`QUESTIONS`].
    Tell(&'static str),
    /// Reports the frame's preferred height, now and whenever it changes.
    Height,
}

/// Parses a message's request, or returns an error message for the sender.
fn read(version: f64, call: &str, argument: &Argument, embed: Embed) -> Result<Asked, String> {
    if version != VERSION {
        return Err(format!("this page speaks version {VERSION}, not {version}"));
    }
    if let Some(command) = COMMANDS.iter().find(|command| command.name == call) {
        if let Some(control) = command.control.filter(|control| !embed.has(*control)) {
            let name = control.name();
            return Err(format!("`{call}` needs `{name}` among the `controls` in the address"));
        }
        let action = (command.action)(argument);
        return action.map(Asked::Do).ok_or_else(|| format!("`{call}` takes {}", command.takes));
    }
    if let Some(question) = QUESTIONS.into_iter().find(|question| *question == call) {
        return Ok(Asked::Tell(question));
    }
    match call {
        "height" => Ok(Asked::Height),
        "theme" => {
            let theme = match argument {
                Argument::Nothing => None,
                argument => Some(argument.text().and_then(Theme::of_name).ok_or_else(|| {
                    "`theme` takes `light`, `dark`, or nothing for the reader's own".to_owned()
                })?),
            };
            Ok(Asked::Do(Action::Page(Page::HostTheme(theme))))
        }
        _ => {
            let commands = COMMANDS.iter().map(|command| command.name);
            let known: Vec<_> = commands.chain(QUESTIONS).chain(["theme", "height"]).collect();
            Err(format!("there is no `{call}`, but {}", known.join(", ")))
        }
    }
}

/// The parent page.
#[derive(Clone)]
struct Embedder {
    window: Window,
    /// The target origin for replies.
    origin: String,
}

impl Embedder {
    /// Returns the sender of a message, if it is the parent page.
    fn of(event: &MessageEvent) -> Option<Self> {
        let here = web_sys::window()?;
        let around = here.parent().ok()??;
        let source = JsValue::from(event.source()?);
        let is_around = Object::is(&source, &around) && !Object::is(&around, &here);
        let origin = event.origin();
        let origin = if origin == "null" { "*".to_owned() } else { origin };
        is_around.then_some(Self { window: around, origin })
    }

    /// Posts a message with these fields and the protocol version.
    fn send(&self, fields: &[(&str, &JsValue)]) {
        let message = Object::new();
        for (name, value) in [("lockstep", &JsValue::from_f64(VERSION))].iter().chain(fields) {
            // Setting a property of a fresh object cannot fail.
            let _ = Reflect::set(&message, &JsValue::from_str(name), value);
        }
        // Fails only if the parent page is gone.
        let _ = self.window.post_message(&message, &self.origin);
    }
}

/// Starts listening to the parent page, if this page is embedded.
pub(crate) fn listen(model: &Rc<RefCell<Model>>, dispatch: &Callback<Action>) {
    let (Some(window), Some(embed)) = (web_sys::window(), model.borrow().run.window.embed) else {
        return;
    };
    let (model, dispatch) = (Rc::clone(model), dispatch.clone());
    let watch = RefCell::new(None);
    let heard = move |event: &web_sys::Event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let field = |name: &str| Reflect::get(&event.data(), &JsValue::from_str(name)).ok();
        // A message without a version is meant for another listener.
        let Some(version) = field("lockstep").and_then(|version| version.as_f64()) else { return };
        let Some(embedder) = Embedder::of(event) else { return };
        let call = field("call").and_then(|call| call.as_string()).unwrap_or_default();
        let argument = field("argument").unwrap_or_default();
        let result =
            read(version, &call, &Argument::of(&argument), embed).map(|asked| match asked {
                Asked::Do(action) => {
                    order(&model, &dispatch, action);
                    JsValue::UNDEFINED
                }
                Asked::Tell(question) => {
                    answer(&model.borrow(), question, &Argument::of(&argument))
                }
                Asked::Height => {
                    let height = wished_px().unwrap_or_default();
                    watch.replace(Some(tell_changes(embedder.clone(), height)));
                    height.into()
                }
            });
        let (name, value) = match result {
            Ok(result) => ("result", result),
            Err(problem) => ("error", problem.into()),
        };
        let id = field("id").unwrap_or_default();
        embedder.send(&[("id", &id), ("call", &call.into()), (name, &value)]);
    };
    EventListener::new(&window, "message", heard).forget();
}

/// Polls the preferred height, and reports each change.
fn tell_changes(embedder: Embedder, told_px: i32) -> Interval {
    let told = Cell::new(told_px);
    Interval::new(LOOK_MS, move || {
        if let Some(height) = wished_px().filter(|height| told.replace(*height) != *height) {
            embedder.send(&[("call", &"height".into()), ("result", &height.into())]);
        }
    })
}

/// Returns the frame's height, in CSS pixels, at which the stage's drawing fills its width.
fn wished_px() -> Option<i32> {
    let window = web_sys::window()?;
    let stage = window.document()?.query_selector(".stage:not([inert] *)").ok()??;
    let view_box = stage.get_attribute("viewBox")?;
    let size: Vec<f64> = view_box.split(' ').filter_map(|number| number.parse().ok()).collect();
    let &[_, _, width, height] = size.as_slice() else { return None };
    let (drawn, frame) = (stage.get_bounding_client_rect(), window.inner_height().ok()?.as_f64()?);
    let wished = frame - drawn.height() + drawn.width() * height / width;
    i32::try_from(whole(wished.ceil())).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::action::Open;
    use crate::shared::run::Play;

    fn ask(query: &str, call: &str, argument: Argument) -> Result<Asked, String> {
        read(VERSION, call, &argument, Embed::of_query(query).expect("it is embedded"))
    }

    #[test]
    fn only_what_the_address_has_controls_for_is_done() {
        let play = Asked::Do(Action::Open(Open::Then(Play::Start)));
        assert_eq!(ask("?embed", "play", Argument::Nothing), Ok(play));
        for (query, call) in [("?embed&controls=step", "play"), ("?embed", "open")] {
            let refused = ask(query, call, Argument::Text("#abc".to_owned())).unwrap_err();
            assert!(refused.contains(&format!("needs `{call}`")), "{refused}");
        }
        let open = Asked::Do(Action::Open(Open::Link("abc".to_owned())));
        let link = Argument::Text("#abc".to_owned());
        assert_eq!(ask("?embed&controls=open", "open", link), Ok(open));
        assert_eq!(ask("?embed&controls=", "state", Argument::Nothing), Ok(Asked::Tell("state")));
    }

    #[test]
    fn what_makes_no_sense_is_answered_with_what_was_wrong() {
        let wrong = |call, argument| ask("?embed", call, argument).unwrap_err();
        let text = || Argument::Text("soon".to_owned());
        assert_eq!(wrong("seek", text()), "`seek` takes a number of seconds");
        assert!(wrong("theme", text()).contains("`light`, `dark`"));
        assert!(wrong("paly", Argument::Nothing).contains("there is no `paly`, but open, play"));
        let embed = Embed::of_query("?embed").expect("it is embedded");
        let newer = read(2.0, "play", &Argument::Nothing, embed).unwrap_err();
        assert_eq!(newer, "this page speaks version 1, not 2");
    }

    #[test]
    fn a_theme_is_set_or_left_to_the_reader() {
        let theme = |argument| ask("?embed&controls=", "theme", argument);
        let set = |theme| Ok(Asked::Do(Action::Page(Page::HostTheme(theme))));
        assert_eq!(theme(Argument::Text("dark".to_owned())), set(Some(Theme::Dark)));
        assert_eq!(theme(Argument::Nothing), set(None));
    }
}
