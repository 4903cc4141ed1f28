//! The keys of the two generals lab. The generals attack only once, so each key begins a new run.

use lockstep_core::lab::{Choice, LabView};
use lockstep_core::labs::generals::ext::*;
use lockstep_core::labs::generals::protocol::rules::Setting;

use crate::labs::Action;
use crate::labs::generals::{chain, own};
use crate::labs::plan::{LeadUp, Plan};
use crate::labs::play::Key;
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

pub(super) fn of(run: &Run, language: Language) -> Vec<Key> {
    let key = |name, label: &str, confirmations, fault: fn(&LabView) -> Option<Choice>| {
        let mut config = Box::new(run.session.config().clone());
        if let Some(own) = config.generals_mut() {
            own.confirmations = confirmations;
        }
        Key::new(name, label, Ok(Action::Plan(Plan { lead_up: LeadUp::NewRun(config), fault })))
    };
    let agreed = own(&run.scene.view)[0].confirmations;
    let (label, next) = match u64::from(agreed) < Setting::Confirmations.bounds().high {
        true => (tr!(language, "Confirm more"), agreed + 1),
        false => (tr!(language, "Confirm once"), 1),
    };
    vec![
        // Translators: the last message.
        key("last", tr!(language, "Lose the last"), agreed, lose_last),
        key("plan", tr!(language, "Lose the plan"), agreed, |view| lose(view, 1)),
        key("confirm", label, next, lose_last),
    ]
}

/// Loses the message with this number, if it is in flight.
fn lose(view: &LabView, number: u8) -> Option<Choice> {
    view.messages.iter().find(|it| chain::number(it) == number).map(|it| Choice::Lose(it.id))
}

fn lose_last(view: &LabView) -> Option<Choice> {
    lose(view, own(view)[0].confirmations + 1)
}
