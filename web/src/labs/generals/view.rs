//! What is drawn of the two generals.

use lockstep_core::check::LaneState;
use lockstep_core::labs::generals::GeneralView;
use yew::prelude::*;

use crate::labs::generals::own;
use crate::labs::{Action, Shown, timers};
use crate::shared::run;
use crate::shared::run::Selection;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{state_class, state_icon};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say};
use crate::tools::inspect::view as inspect;

/// What a general's lane is painted with.
const fn state(general: &GeneralView) -> LaneState {
    match general.attacked {
        _ if !general.up => LaneState::Down,
        _ if general.paused => LaneState::Paused,
        None => LaneState::Waiting,
        Some(true) => LaneState::Attacking,
        Some(false) => LaneState::StayingBack,
    }
}

/// Draws the time of the attack. A story has no clock or headline, so below it stands the time now,
/// or the outcome.
pub(super) fn hour(shown: &Shown<'_>, language: Language) -> Html {
    let hour_us = shown.run.session.config().generals().map_or(0, |generals| generals.hour_us);
    let x = tenths(shown.run.scene.layout.width / 2.0);
    let hour = language.generals_hour(&language.brief(hour_us));
    let view = &shown.run.scene.view;
    let remark = shown.run.scene.layout.told.then(|| {
        if own(view).iter().all(|general| general.attacked.is_some()) {
            let [outcome, remark] = language.generals_situation(own(view));
            // Translators: joins "Both attack" and "They win."
            say!(language, "{outcome}. {remark}")
        } else {
            language.generals_now(&language.brief(view.time_us / 10_000 * 10_000))
        }
    });
    html! {
        <>
            <text class="hour" x={x.clone()} y="20">{ hour }</text>
            <text class="hour-remark" {x} y="39">{ remark }</text>
        </>
    }
}

/// A general: what has come, and what must come before he dares to attack.
pub(super) fn card(shown: &Shown<'_>, page: &Page<Action>, general: &GeneralView) -> Html {
    let area = shown.run.scene.layout.card(general.node.index());
    let state = state(general);
    let selected = shown.run.selection == Some(Selection::Node(general.node));
    let armed = shown.interventions.concerns(shown.run, general.node);
    let flags = classes!(selected.then_some("selected"), armed.then_some("armed"));
    let touch = run::Action::Touch(general.node);
    let (width, height) = (tenths(area.width), tenths(area.height));
    // Spaces that end texts keep words apart for who listens.
    let line = |(y, [name, value]): (&'static str, [String; 2])| {
        let text = page.language.with_label(&name, &value) + " ";
        html! { <text key={y} class="status" x="14" {y}>{ text }</text> }
    };
    html! {
        <g
            key={general.name.to_string()}
            class={classes!("client", "general", state_class(state), flags)}
            transform={format!("translate({} {})", tenths(area.left), tenths(area.top))}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node={general.name.to_string()}
            onclick={page.act::<MouseEvent>(touch)}
            onkeydown={page.act_on_key(touch)}
        >
            <rect class="body" {width} {height} rx="10" />
            <text class="name" x="14" y="28">
                { format!("{} · {} ", general.name, page.language.lane_state(state)) }
            </text>
            { for ["56", "80"].into_iter().zip(page.language.generals_known(general)).map(line) }
        </g>
    }
}

/// A general from the inside.
pub(super) fn inspected(shown: &Shown<'_>, page: &Page<Action>, general: &GeneralView) -> Html {
    let state = state(general);
    let word = page.language.lane_state(state);
    let fact = |[name, value]: [String; 2]| {
        html! { <div key={name.clone()}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        <div class="inspect">
            { inspect::title(page, state_icon(state), general.name.to_string(), word) }
            <dl class="facts words">{ for page.language.generals_known(general).map(fact) }</dl>
            { timers(shown.run, page, general.node) }
        </div>
    }
}
