//! What other programs can have the page do: by `window.lockstep` ([`api`](crate::browser::api)),
//! or by messages from the page around this one ([`embedder`](crate::browser::embedder)).

use wasm_bindgen::JsValue;

use crate::app::action::{Action, Open};
use crate::shared::run::Play;
use crate::shared::run::embed::Control;
use crate::shared::run::speed::Speed;
use crate::shared::words::number::{microseconds, whole};

/// What a call is given.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Argument {
    /// Nothing, or nothing that any call takes.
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

/// A call that does something to the page.
#[derive(Debug)]
pub(crate) struct Command {
    pub(crate) name: &'static str,
    /// What it takes, for whoever gives it something else.
    pub(crate) takes: &'static str,
    /// What an embedded page has to be allowed for it.
    pub(crate) control: Option<Control>,
    /// What is done; nothing where the argument makes no sense.
    pub(crate) action: fn(&Argument) -> Option<Action>,
}

const fn then(play: Play) -> Option<Action> {
    Some(Action::Open(Open::Then(play)))
}

/// Every such call.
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

/// The text of an opened thing: a scenario file has braces, and may have comments before the first;
/// a link has none.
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
