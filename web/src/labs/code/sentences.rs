//! The sentences that quote a user's names and values, which stay as the code has them.

use lockstep_core::check::Check;
use lockstep_core::lab::declared::{DeclaredEvent, Value};
use lockstep_core::lab::{LabView, Names, NodeName};
use lockstep_core::labs::code::{Halt, Picture, Trigger};

use crate::labs::declared::Sentences;
use crate::shared::words::{Language, say, tr};

#[derive(Debug)]
pub struct CodeSentences;

/// Formats a value as JavaScript does, but a text without its quotes.
pub(super) fn plain(value: &Value) -> String {
    match value {
        Value::Flag(flag) => flag.to_string(),
        _ => value.text(Names::default()).unwrap_or_else(|| "null".to_owned()),
    }
}

/// Names the event that a server has handled.
pub(super) fn trigger(language: Language, names: Names, trigger: &Trigger) -> String {
    match trigger {
        Trigger::Start => tr!(language, "start", context = "noun: a server starts").to_owned(),
        Trigger::Timer(name) => say!(language, "timer {name}"),
        Trigger::Message(from, message) => {
            let from = from.map_or_else(|| say!(language, "user"), |it| names.name(it).to_string());
            let kind = message.label().name;
            say!(language, "{kind} from {from}")
        }
    }
}

/// Says that a server has stopped. `stop` is the predicate of the sentence.
pub(super) fn stopped(language: Language, node: NodeName, stop: &str) -> String {
    // Translators: {stop} says how the code of {node} has stopped, from the verb on.
    say!(language, "{node} {stop}.")
}

impl Sentences for CodeSentences {
    fn event(&self, language: Language, node: NodeName, event: &DeclaredEvent) -> Option<String> {
        let field = |name| event.fields.get(name).map(plain).unwrap_or_default();
        let (value, request) = (field("value"), field("request"));
        Some(match event.name {
            "timer_expired" => {
                let timer = field("timer");
                say!(language, "{node}'s timer “{timer}” expires.")
            }
            "field_changed" => {
                let [name, old, new] = ["field", "old", "new"].map(field);
                say!(language, "{node} changes {name} from {old} to {new}.")
            }
            "saved" => {
                let key = field("key");
                say!(language, "{node} saves {key}: {value}.")
            }
            "printed" => {
                let text = field("text");
                say!(language, "{node} prints “{text}”.")
            }
            "value_delivered" => {
                say!(language, "{node} delivers {value}.")
            }
            "stopped" => {
                let stop = Halt::wording_of(language, &field("reason"), field("line").parse().ok());
                stopped(language, node, &stop)
            }
            "client_asks" => {
                say!(language, "{node} asks: {request}.")
            }
            "client_answered" => {
                let answer = field("answer");
                say!(language, "{node} gets the answer to {request}: {answer}.")
            }
            "client_gives_up" => {
                say!(language, "{node} stops waiting for an answer to {request}.")
            }
            _ => return None,
        })
    }

    fn is_minor(&self, event: &DeclaredEvent) -> bool {
        matches!(event.name, "timer_expired" | "printed" | "saved")
    }

    fn finding(
        &self,
        language: Language,
        names: Names,
        view: &LabView,
        check: Check,
    ) -> Option<String> {
        let mut findings = view.picture::<Picture>()?.findings.iter();
        Some(findings.find(|it| it.check().name() == check.name())?.wording(language, names))
    }
}
