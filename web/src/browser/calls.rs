//! The commands that other programs can give the page, through `window.lockstep`
//! ([`api`](crate::browser::api)) or by messages from the parent page
//! ([`embedder`](crate::browser::embedder)).

use wasm_bindgen::JsValue;

use crate::app::action::{Action, Open};
use crate::shared::run::Play;
use crate::shared::run::embed::Control;
use crate::shared::run::speed::Speed;
use crate::shared::words::number::{microseconds, whole};

/// The argument of a call.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Argument {
    /// No argument, or one of a type that no call accepts.
    Nothing,
    Number(f64),
    Text(String),
}

impl Argument {
    pub(crate) fn of(value: &JsValue) -> Self {
        match (value.as_f64(), value.as_string()) {
            (Some(number), _) => Self::Number(number),
            (None, Some(text)) => Self::Text(text),
            (None, None) => Self::Nothing,
        }
    }

    pub(crate) const fn number(&self) -> Option<f64> {
        if let Self::Number(number) = self { Some(*number) } else { None }
    }

    pub(crate) fn text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }
}

/// A call that changes the page.
#[derive(Debug)]
pub(crate) struct Command {
    pub(crate) name: &'static str,
    /// A description of the expected argument, for error messages.
    pub(crate) takes: &'static str,
    /// The control that an embedded page needs for this call.
    pub(crate) control: Option<Control>,
    /// Builds the action. Returns `None` if the argument is invalid.
    pub(crate) action: fn(&Argument) -> Option<Action>,
}

const fn then(play: Play) -> Option<Action> {
    Some(Action::Open(Open::Then(play)))
}

pub(crate) const COMMANDS: [Command; 6] = [
    Command {
        name: "open",
        takes: "a link, or a scenario file's text",
        control: Some(Control::Open),
        action: |text| Some(Action::Open(opened(text.text()?))),
    },
    Command {
        name: "play",
        takes: "nothing",
        control: Some(Control::Play),
        action: |_| then(Play::Start),
    },
    Command {
        name: "pause",
        takes: "nothing",
        control: Some(Control::Play),
        action: |_| then(Play::Stop),
    },
    Command {
        name: "seek",
        takes: "a number of seconds",
        control: None,
        action: |time| then(Play::Seek(microseconds(time.number()?.max(0.0) * 1_000_000.0))),
    },
    Command {
        name: "step",
        takes: "a number of events",
        control: Some(Control::Step),
        action: |events| then(Play::Step(whole(events.number().unwrap_or(1.0)))),
    },
    Command {
        name: "speed",
        takes: "a factor",
        control: Some(Control::Speed),
        action: |factor| Some(Action::Play(Play::Speed(Speed::near(factor.number()?)))),
    },
];

/// Tells a scenario file from a link. Only a file has braces, though comments may precede them.
fn opened(text: &str) -> Open {
    let text = text.trim();
    if text.contains('{') {
        return Open::File(text.into());
    }
    let fragment = text.split_once('#').map_or(text, |(_, fragment)| fragment);
    Open::Link(fragment.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_told_from_a_link_and_a_link_from_its_address() {
        for text in ["{\"lockstep\": 1}", "\u{feff}{}", "// As at https://a.example/#x\n{}"] {
            assert_eq!(opened(text), Open::File(text.into()));
        }
        for text in ["abc", "#abc", "https://a.example/x/#abc"] {
            assert_eq!(opened(text), Open::Link("abc".to_owned()));
        }
    }
}
