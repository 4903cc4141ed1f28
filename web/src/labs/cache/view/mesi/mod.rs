//! MESI as it is taught: the four stable states of one line, and a token for each cache.
//!
//! The arrows of the last operation are lit. A solid arrow is a cache's own action, a dashed one
//! another cache's. In a transient state, a token waits on its arrow.
//!
//! - `plan`: the geometry;
//! - `arrows`: the arrows and their labels;
//! - `tokens`: each cache's position, and its motion.

mod arrows;
pub(crate) mod plan;
pub(crate) mod tokens;

use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use yew::prelude::*;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::picture::asks_for_state;
use crate::labs::cache::view::mesi::plan::Plan;
use crate::labs::cache::view::mesi::tokens::Token;
use crate::labs::cache::view::state_class;
use crate::labs::cache::words::mesi::state_name;
use crate::labs::cache::words::transient::state_label;
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, word};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;

/// Draws the diagram of the chosen line into `area`.
pub(super) fn diagram(
    shown: &Shown<'_>,
    page: &Page<Action>,
    cache: &CacheView,
    area: Area,
) -> Html {
    html! {
        <Diagram
            page={page.clone()}
            {area}
            line={shown.run.focus.line}
            tokens={tokens::of(shown.run, cache)}
            has_exclusive={cache.variant.exclusive}
            is_asked={shown.step.is_some_and(asks_for_state)}
        />
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct Props {
    page: Page<Action>,
    area: Area,
    line: u8,
    tokens: Vec<Token>,
    /// Whether the protocol has the state E.
    has_exclusive: bool,
    /// Whether the story's step asks for a state.
    is_asked: bool,
}

/// Draws the diagram. For a screen reader it is one image: the cards and a question's buttons offer
/// all that can be tapped in it.
#[component]
fn Diagram(props: &Props) -> Html {
    let Props { page, tokens, .. } = props;
    let plan = Plan { area: props.area, seats: tokens.len() };
    let said = tokens.iter().map(|token| {
        format!("{} {}", token.name, state_label(token.state, props.has_exclusive, false))
    });
    let said = page.language.enumerated(said);
    let class = classes!("mesi", props.is_asked.then_some("answerable"));
    let label = page
        .language
        .with_label(&format!("{} {}", page.language.line_switch(), Line(props.line)), &said);
    html! {
        <g {class} role="img" aria-label={label}>
            <g>{ for [M, E, S, I].map(|state| state_box(props, plan, state)) }</g>
            { arrows::all(page.language, plan, tokens, props.has_exclusive) }
            { tokens::all(page, plan, tokens) }
        </g>
    }
}

fn state_box(props: &Props, plan: Plan, state: CacheState) -> Html {
    let (area, page) = (plan.state(state), &props.page);
    let (side, name, meaning) = match plan.is_roomy() {
        true => (32.0, Point::new(47.0, 21.0), Point::new(47.0, 37.0)),
        false => (19.0, Point::new(33.0, 21.0), Point::new(8.0, 39.0)),
    };
    let is_unused = state == E && !props.has_exclusive;
    let meaning_text = page.language.state_meaning(state);
    html! {
        <g
            key={state.name()}
            class={classes!("mesi-state", state_class(state.name()), is_unused.then_some("unused"))}
            transform={translate(Point::new(area.left, area.top))}
            data-state={state.name()}
            onclick={page.on::<MouseEvent>(Action::from(Look::State(state)))}
        >
            <rect class="body" width={tenths(area.width)} height={tenths(area.height)} rx="12" />
            <rect x="8" y="7" width={tenths(side)} height={tenths(side)} rx={tenths(side / 5.0)} />
            {
                word(
                    if plan.is_roomy() { "letter large" } else { "letter" },
                    Point::new(8.0 + side / 2.0, 7.0 + side * 0.73),
                    state.name(),
                )
            }
            { word("state-name", name, state_name(page.language, state)) }
            { fitted("meaning", meaning, meaning_text, area.width - meaning.x - 4.0) }
        </g>
    }
}
