//! Futures in a story: the reader guesses first, and then sees the curve or the shares.

use lockstep_core::analysis::futures::Chance;
use lockstep_core::lab::query::topic;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Window;
use web_sys::Element;
use yew::prelude::*;

use crate::player::timeline::ruler::tick_us;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, microseconds, real, tenths};
use crate::shared::words::{Language, tr};
use crate::tools::futures::curve::plot;
use crate::tools::futures::panel::progress;
use crate::tools::futures::words::CHOOSE_AN_ANSWER;
use crate::tools::futures::words::NOT_A_PROOF;
use crate::tools::futures::{Action, Asked, shares};

/// The number of arrow key presses that move the guess across the whole timeline.
const KEY_STEPS: u64 = 50;

/// The room that the guess's label needs among the ticks.
const GUESS_PX: u64 = 190;

/// The geometry and the drawing of a story's timeline above a curve.
pub(crate) struct Lines {
    /// The drawn lines, one per node.
    pub(crate) drawn: Html,
    /// The time at the right edge.
    pub(crate) end_us: u64,
    /// The vertical centre of the first line, in pixels.
    pub(crate) top: f64,
    /// The distance between two lines, in pixels.
    pub(crate) pitch: f64,
}

impl Lines {
    fn x(&self, time_us: u64) -> String {
        format!("{}%", tenths(fraction(0, self.end_us, time_us) * 100.0))
    }

    fn y(&self, node: NodeId) -> String {
        tenths(self.top + self.pitch * f64::from(node.0))
    }

    /// Draws a vertical line across all lanes, with its label on the side that has more room.
    fn mark(&self, class: &'static str, time_us: u64, text: Html, y: &'static str) -> Html {
        let (anchor, dx) = if 2 * time_us > self.end_us { ("end", "-6") } else { ("start", "6") };
        let x = self.x(time_us);
        html! {
            <g {class}>
                <line x1={x.clone()} x2={x.clone()} y1="-14" y2="100%" />
                <text {x} {y} {dx} dy="-3" text-anchor={anchor}>{ text }</text>
            </g>
        }
    }
}

/// Draws the timeline on which the reader guesses the deciding time and, once revealed, the curve.
pub(crate) fn timeline(
    asked: &Asked,
    is_revealed: bool,
    lines: &Lines,
    run: &Run,
    page: &Page<Action>,
) -> Html {
    let language = page.language;
    let name = |(node, name): (NodeId, _)| {
        html! { <text key={node.index()} x="-6" y={lines.y(node)}>{ format!("{name}") }</text> }
    };
    let every_us = tick_us(2 * lines.end_us);
    let tick = |time_us: u64| {
        let text = format!("{} s", language.brief(time_us));
        html! { <text key={time_us} x={lines.x(time_us)} y="100%" dy="-3">{ text }</text> }
    };
    // The guess's label shares a row with the ticks, so omit the ticks near it.
    let room_us = lines.end_us * GUESS_PX / u64::from(run.window.line_px.max(1));
    let is_free = |at_us: &u64| asked.tapped_us.is_none_or(|it| it.abs_diff(*at_us) > room_us);
    // The last tick needs room for its label too.
    let last_us = lines.end_us.saturating_sub(room_us / 2);
    let ticks = (0..last_us.div_ceil(every_us)).map(|nth| nth * every_us).filter(is_free);
    let guess = tr!(language, "your guess");
    let guess = asked.tapped_us.map(|at_us| lines.mark("tapped", at_us, guess.into(), "100%"));
    html! {
        <div class="course futures-course">
            <div class="futures-lanes">
                { lines.drawn.clone() }
                <svg class="over" aria-hidden="true">
                    <g class="names">{ for run.session.names().nodes().map(name) }</g>
                    <g class="instants">{ for ticks.map(tick) }</g>
                    <g>{ for guess }</g>
                    <g>{ for is_revealed.then(|| decided(asked, lines, run, page)).flatten() }</g>
                </svg>
                if !is_revealed {
                    { tap(asked, lines.end_us, page) }
                }
            </div>
            if is_revealed {
                { chart(asked, lines.end_us, run, page) }
            }
        </div>
    }
}

/// Draws the deciding moment, and the message or timer that decided it.
fn decided(asked: &Asked, lines: &Lines, run: &Run, page: &Page<Action>) -> Option<Html> {
    let decision = asked.decision()?;
    let flight = |class: &'static str, (from, to), sent_us, arrived_us| {
        let (x, y) = (lines.x(sent_us), lines.y(from));
        html! {
            <g {class}>
                <line x1={x.clone()} y1={y.clone()} x2={lines.x(arrived_us)} y2={lines.y(to)} />
                <circle cx={x} cy={y} r="5" />
            </g>
        }
    };
    let drawn = decision.decider.map(|decider| {
        let ends = match decider.chance {
            Chance::Message(id) => (id.from, id.to),
            Chance::Timer(node, _) => (node, node),
        };
        let arrived_us = decision.time_us + decider.own_us.unwrap_or(0);
        let own = flight("decider", ends, decision.time_us, arrived_us);
        let rival =
            asked.rival.map(|it| flight("rival", (it.from, it.to), it.sent_us, it.arrived_us));
        html! { <>{ own }{ rival.unwrap_or_default() }</> }
    });
    let names = run.session.names();
    let rival =
        asked.rival.map(|it| format!(" vs {} → {}", names.name(it.from), names.name(it.to)));
    let text = html! {
        <>{ page.language.decided_by(names, asked) }<tspan class="rival">{ rival }</tspan></>
    };
    let drawn = drawn.filter(|_| asked.visited(&run.session).is_none());
    Some(html! { <>{ lines.mark("decisive", decision.time_us, text, "0") }{ for drawn }</> })
}

/// Draws the curve, with a label beside each of its ends.
fn chart(asked: &Asked, end_us: u64, run: &Run, page: &Page<Action>) -> Html {
    let language = page.language;
    let [own, other] = asked.decision().map(|it| language.ends(it)).unwrap_or_default();
    let own = html! { <b class="own-end">{ own }</b> };
    let other = html! { <b class="other-end">{ other }</b> };
    let rises = asked.course().is_some_and(|course| course.in_the_run);
    let (above, below) = if rises { (own, other) } else { (other, own) };
    html! {
        <>
            <p class="chart-row"><b>{ language.counted(&run.session, asked) }</b>{ above }</p>
            <div class="futures-plot">{ plot(asked, Window::new(0, end_us)) }</div>
            <p class="chart-row below">
                <span class="nothing">
                    { language.translate(NOT_A_PROOF) }
                </span>
                { progress(asked, page) }
                { below }
            </p>
        </>
    }
}

/// Draws the slider over the lines. A tap submits a guess; arrow keys move it, and Enter submits
/// it.
fn tap(asked: &Asked, end_us: u64, page: &Page<Action>) -> Html {
    let last_us = asked.at.time_us;
    let now_us = asked.tapped_us.unwrap_or(last_us / 2);
    let onclick = page.dispatch.filter_reform(move |event: MouseEvent| {
        let area = event.target_dyn_into::<Element>()?.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
        Some(Action::Tap(microseconds(share * real(end_us)).min(last_us)))
    });
    let onkeydown = page.dispatch.filter_reform(move |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            "ArrowLeft" => Action::Point(now_us.saturating_sub(end_us / KEY_STEPS)),
            "ArrowRight" => Action::Point((now_us + end_us / KEY_STEPS).min(last_us)),
            "Enter" | " " => Action::Tap(now_us),
            _ => return None,
        };
        event.prevent_default();
        Some(action)
    });
    html! {
        <div
            class="tap-time"
            role="slider"
            tabindex="0"
            aria-label={tr!(page.language, "When was it decided?")}
            aria-valuemin="0"
            aria-valuemax={Language::ENGLISH.brief(last_us)}
            aria-valuenow={Language::ENGLISH.brief(now_us)}
            onclick={move |event| _ = onclick.emit(event)}
            onkeydown={move |event| _ = onkeydown.emit(event)}
        />
    }
}

/// Draws the row below the picture: the answers to mark or, once revealed, their shares.
pub(crate) fn answers(asked: &Asked, is_revealed: bool, run: &Run, page: &Page<Action>) -> Html {
    let (language, session) = (page.language, &run.session);
    let query = asked.query().unwrap_or_default();
    let topic = topic(session.config().lab(), session.names(), query, false);
    let choices = topic.map(|topic| topic.choices(&session.subjects())).unwrap_or_default();
    let mark = |answer: &String| {
        html! {
            <button
                key={answer.clone()}
                class="button"
                aria-pressed={asked.marked.contains(answer).to_string()}
                onclick={page.on::<MouseEvent>(Action::Mark(answer.clone()))}
            >
                { language.told_answer(answer) }
            </button>
        }
    };
    html! {
        <div class="foot">
            <div class="foot-row">
                if is_revealed {
                    <span class="guess">
                        { language.translate(CHOOSE_AN_ANSWER) }
                    </span>
                    { shares::buttons(asked, page) }
                } else {
                    <div class="tally">{ for choices.iter().map(mark) }</div>
                }
            </div>
        </div>
    }
}
