//! The steps in the bottom bar: a row of them at a desk, and one at a time on a phone.

use std::ops::Range;

use lockstep_core::lab::machine::Ask;
use lockstep_core::lab::session::Move;
use lockstep_core::lab::{Choice, Names};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::raft::store::Operation;
use yew::prelude::*;

use crate::app::action::Action as Any;
use crate::app::features::steps::{Action, begun};
use crate::app::model::Model;
use crate::app::view::Context;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::events::called;
use crate::shared::words::{Language, capitalised, plural, say, tr};
use crate::tools::moves::words;

/// The most steps in the row. Those before and after them are folded.
const MAX_LISTED: usize = 6;
/// The width of the picture below which the row has half as many, in pixels.
const ROOMY_PX: u32 = 1_000;
/// The width of the picture below which the row has room for only one step, in pixels.
const NARROW_PX: u32 = 640;

/// Returns the name of a step, such as "Write x=1".
pub(crate) fn name(language: Language, names: Names, made: &Move) -> String {
    let label = || words::label(language, names, &made.choices);
    match made.choices.last() {
        _ if let [one @ Choice::Operate { .. }, other] = &made.choices[..]
            && one.nodes() != other.nodes() =>
        {
            language.listed(&[one, other].map(|it| language.choice_label(names, it)))
        }
        Some(&Choice::Instruct { instruction, operand, .. })
            if let Some(Instruction::Reconfigure { voters, .. }) =
                Instruction::from_numbers(instruction, operand) =>
        {
            let count = voters.len() as usize;
            plural!(language, count, "Change to {count} voter", "Change to {count} voters")
        }
        Some(Choice::Operate { operation: Ask::Store(Operation::Put(key, value)), .. }) => {
            say!(language, "Write {key}={value}")
        }
        Some(Choice::Operate { operation: Ask::Store(Operation::Get(key)), .. }) => {
            say!(language, "Read {key}")
        }
        Some(Choice::Partition(sides)) if let [node] = sides[0][..] => {
            let node = called(names.name(node));
            say!(language, "Cut off {node}")
        }
        // The name of a node keeps its small letter.
        _ if names.nodes().any(|it| label().starts_with(&called(it.1).to_string())) => label(),
        _ => capitalised(&label()),
    }
}

/// Draws the steps, or says what they will be.
pub(crate) fn bar(model: &Model, page: &Context) -> Html {
    let (run, page) = (&model.run, &page.of(Any::Steps));
    let steps = Steps { made: &run.session.moves(), begun: begun(run), names: run.session.names() };
    let is_embedded = run.window.embed.is_some();
    let width_px = run.window.stage_px.map_or(ROOMY_PX, |[width, _]| width);
    let room = if width_px < ROOMY_PX { MAX_LISTED / 2 } else { MAX_LISTED };
    let is_narrow = if is_embedded { width_px < NARROW_PX } else { model.has_sheet() };
    html! {
        <div class="lesson-steps" role="group" aria-label={tr!(page.language, "Steps")}>
            if steps.made.is_empty() {
                <p class="hint">{ tr!(page.language, "Each move becomes a step here.") }</p>
            } else if is_narrow {
                { steps.one(page) }
            } else {
                { steps.row(page, room) }
            }
        </div>
    }
}

/// Draws the button that tells all steps.
pub(crate) fn from_the_start(page: &Context, class: &'static str) -> Html {
    let onclick = page.click(|| Any::Steps(Action::Tell));
    html! { <button {class} {onclick}>{ tell_label(page.language) }</button> }
}

fn tell_label(language: Language) -> &'static str {
    tr!(language, "Play from the start")
}

/// Returns up to `room` steps around the current one.
fn listed(count: usize, begun: usize, room: usize) -> Range<usize> {
    let end = (begun + room / 2).max(room).min(count);
    end.saturating_sub(room)..end
}

/// The steps of the current branch.
#[derive(Clone, Copy)]
struct Steps<'a> {
    made: &'a [Move],
    /// The number of those that have begun at the cursor.
    begun: usize,
    names: Names,
}

impl Steps<'_> {
    fn row(self, page: &Page<Action>, room: usize) -> Html {
        let (count, listed) = (self.made.len(), listed(self.made.len(), self.begun, room));
        let step = |index: usize| {
            let (current, name) =
                (index + 1 == self.begun, name(page.language, self.names, &self.made[index]));
            html! {
                <li key={index}>
                    <button
                        title={name.clone()}
                        aria-current={current.then_some("step")}
                        onclick={page.on::<MouseEvent>(Action::Show(index))}
                    >
                        <b>{ index + 1 }</b>{ " " }<span>{ name }</span>
                    </button>
                </li>
            }
        };
        let fold = |hidden: Range<usize>, index: usize| {
            let (first, last) = (hidden.start + 1, hidden.end);
            let text = if first == last { first.to_string() } else { format!("{first}–{last}") };
            let onclick = page.on::<MouseEvent>(Action::Show(index));
            html! {
                if !hidden.is_empty() {
                    <button class="folded-steps" {onclick}>{ text }</button>
                }
            }
        };
        html! {
            <>
                { arrow(page, tell_label(page.language), paths::AGAIN, Some(Action::Tell)) }
                { fold(0..listed.start, listed.start.saturating_sub(1)) }
                <ol>{ for listed.clone().map(step) }</ol>
                { fold(listed.end..count, count - 1) }
            </>
        }
    }

    fn one(self, page: &Page<Action>) -> Html {
        let (language, number, count) = (page.language, self.begun, self.made.len());
        let back = (number > 0).then(|| number.checked_sub(2).map_or(Action::Start, Action::Show));
        let on = (number < count).then_some(Action::Play(number));
        let name = match number.checked_sub(1) {
            Some(index) => name(language, self.names, &self.made[index]),
            None => tr!(language, "Start", context = "the moment before the first step").to_owned(),
        };
        html! {
            <>
                { arrow(page, tr!(language, "Previous move"), paths::PREVIOUS, back) }
                <p class="current-step">
                    <small>{ say!(language, "{number} of {count}") }</small>{ " " }<b>{ name }</b>
                </p>
                { arrow(page, tr!(language, "Next move"), paths::NEXT, on) }
            </>
        }
    }
}

/// Draws a button with an icon. Without an action it is grey, and keeps the focus.
fn arrow(
    page: &Page<Action>,
    label: &'static str,
    picture: &'static str,
    action: Option<Action>,
) -> Html {
    let (is_grey, onclick) = (action.is_none().to_string(), action.map(|it| page.on(it)));
    html! {
        <button
            class="icon-button"
            aria-label={label}
            title={label}
            aria-disabled={is_grey}
            {onclick}
        >
            { icon(picture) }
        </button>
    }
}
