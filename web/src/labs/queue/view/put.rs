//! Where a message is put together that a producer is to put.

use lockstep_core::lab::config::LONGEST_TEXT;
use lockstep_core::lab::{Names, NodeName};
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::queue::form::{PutForm, WorkOutcome};
use crate::labs::queue::update::Deal;
use crate::player::interventions::asking;
use crate::shared::ui::Page;
use crate::shared::words::text;

/// The most digits of a number.
const DIGITS: usize = 6;

/// Draws the form. It has no processing time if `is_manual`, because Ack ends the processing.
pub(in crate::labs::queue) fn bar(
    page: &Page<Action>,
    names: Names,
    form: &PutForm,
    is_manual: bool,
) -> Html {
    let language = page.language;
    let word = |word| language.translate(word);
    let longest = usize::try_from(LONGEST_TEXT).unwrap_or(usize::MAX);
    let producers = names.nodes().filter(|(_, name)| match name {
        NodeName::Client(_) => names.is_shared(),
        name => matches!(name, NodeName::Producer(_)),
    });
    let producers = producers.map(|(node, name)| (node.0, name.to_string()));
    let outcomes = (0..)
        .zip(WorkOutcome::ALL)
        .map(|(nth, work_outcome)| (nth, language.queue_outcome(work_outcome).to_owned()));
    let changed = |change: fn(&mut PutForm, String)| {
        let (dispatch, form) = (page.dispatch.clone(), form.clone());
        Callback::from(move |text: String| {
            let mut form = form.clone();
            change(&mut form, text);
            dispatch.emit(Action::from(Deal::Type(form)));
        })
    };
    let chosen = |change: fn(&mut PutForm, u8)| {
        let (dispatch, form) = (page.dispatch.clone(), form.clone());
        Callback::from(move |number: u8| {
            let mut form = form.clone();
            change(&mut form, number);
            dispatch.emit(Action::from(Deal::Type(form)));
        })
    };
    let small = (3, DIGITS);
    let times = text!("Times", context = "number of repetitions");
    let fields = html! {
        <>
            { asking::choice(word(text!("Producer")), form.producer.0, producers, chosen(
                |form, node| form.producer.0 = node,
            )) }
            { asking::text(word(text!("Text")), &form.body, (8, longest), changed(
                |form, text| form.body = text,
            )) }
            { asking::text(word(text!("Group")), &form.group, (6, longest), changed(
                |form, text| form.group = text,
            )) }
            { asking::text(word(times), &form.times, small, changed(
                |form, text| form.times = text,
            )) }
            if !is_manual {
                { asking::text(word(text!("Work, ms")), &form.work, small, changed(
                    |form, text| form.work = text,
                )) }
            }
            { asking::choice(word(text!("Consumer")), form.work_outcome as u8, outcomes, chosen(
                |form, nth| {
                    form.work_outcome = WorkOutcome::ALL[usize::from(nth) % WorkOutcome::ALL.len()];
                },
            )) }
        </>
    };
    let fault = form
        .order()
        .is_none()
        .then_some(word(text!("Times: 1 to 1000. Work: 1 to 600000 ms, or empty for the default")));
    asking::bar(&page.of(Action::Interventions), fields, fault)
}
