//! What is drawn of futures: the button that asks, and under the lanes a curve on their time axis.

use lockstep_core::lab::condition::Condition;
use lockstep_core::lab::odds::Outcome;
use lockstep_core::scenario::Wording;
use lockstep_core::sim::time::Window;
use web_sys::Element;
use yew::prelude::*;

use crate::clerk::futures::{Kind, Spot};
use crate::futures::curve::{SIZE, draw};
use crate::futures::words::FutureWord;
use crate::futures::{Action, Asked, Futures, Verdict};
use crate::run::Run;
use crate::ui::Page;
use crate::ui::icons::{icon, paths};
use crate::words::Word;
use crate::words::number::{fraction, microseconds, real, seconds, tenths};

/// Asks from when on the run was to end so. Nothing where that cannot be counted.
pub(crate) fn button(goal: Condition, page: &Page<Action>) -> Html {
    if Outcome::of(goal.clone()).is_none() {
        return Html::default();
    }
    html! {
        <button
            key="from-when-on"
            class="button from-when-on"
            title={page.language.futures(FutureWord::Asks)}
            onclick={page.on::<MouseEvent>(Action::Ask(goal))}
        >
            { page.language.futures(FutureWord::FromWhenOn) }
        </button>
    }
}

/// The question and its answer, under lanes that show this part of time.
pub(crate) fn card(futures: &Futures, run: &Run, window: Window, page: &Page<Action>) -> Html {
    let Some(asked) = &futures.asked else { return Html::default() };
    let language = page.language;
    let (lab, names) = (run.session.config().lab(), run.session.names());
    let goal = language.condition(lab, names, &asked.goal);
    let end = seconds(asked.end_us);
    let is_outdated = asked.is_outdated(&run.session);
    let outdated = is_outdated.then_some("outdated");
    html! {
        <section
            class={classes!("futures", outdated)}
            aria-label={language.futures(FutureWord::FromWhenOn)}
        >
            <div class="futures-head">
                <h3>{ language.futures(FutureWord::FromWhenOn) }</h3>
                <span class="goal">{ format!("{goal} ({end} s)") }</span>
                { kinds(asked, page) }
                { progress(asked, page) }
                <button
                    class="icon-button"
                    aria-label={page.word(Word::Close)}
                    onclick={page.on::<MouseEvent>(Action::Close)}
                >
                    { icon(paths::CLOSE) }
                </button>
            </div>
            <div class="line">
                <div class="scale" aria-hidden="true"><span>{ "100%" }</span><span>{ "0" }</span></div>
                { plot(asked, window) }
            </div>
            { answer(asked, is_outdated, page) }
        </section>
    }
}

/// What befalls the futures: one of two questions.
fn kinds(asked: &Asked, page: &Page<Action>) -> Html {
    let shown = asked.curve.as_ref().map(|(kind, _)| *kind);
    let choice = |kind: Kind| {
        let is_it = shown == Some(kind);
        html! {
            <button
                key={kind.name()}
                class="button small"
                aria-pressed={is_it.to_string()}
                onclick={page.on::<MouseEvent>(Action::Kind(kind))}
            >
                { page.language.future_kind(kind) }
            </button>
        }
    };
    html! {
        <span class="kinds" role="group" aria-label={page.language.futures(FutureWord::Kinds)}>
            { for Kind::ALL.map(choice) }
        </span>
    }
}

/// How much has been counted, and a way to stop.
fn progress(asked: &Asked, page: &Page<Action>) -> Html {
    let counting = asked.percent.map(|percent| {
        let text = page.language.futures(FutureWord::Counting);
        html! {
            <span class="counting" role="status">
                { format!("{text}: {percent} %") }
                <button class="button small" onclick={page.on::<MouseEvent>(Action::Stop)}>
                    { page.language.futures(FutureWord::Stop) }
                </button>
            </span>
        }
    });
    html! { <>{ for counting }</> }
}

/// The curve over a part of time.
pub(crate) fn plot(asked: &Asked, window: Window) -> Html {
    let spots: &[Spot] = asked.curve.as_ref().map_or(&[], |(_, spots)| spots);
    let decided_us = asked.verdict.as_ref().and_then(|verdict| verdict.time_us);
    let drawn = draw(spots, window, asked.end_us, decided_us);
    let (width, height) = SIZE;
    html! {
        <svg
            class="futures-curve"
            viewBox={format!("0 0 {width} {height}")}
            preserveAspectRatio="none"
            aria-hidden="true"
        >
            <path class="band" d={drawn.band} />
            <path class="otherwise" d={drawn.other} />
            <path class="share" d={drawn.line} />
        </svg>
    }
}

/// What the curve shows, and the ways on.
fn answer(asked: &Asked, is_outdated: bool, page: &Page<Action>) -> Html {
    let language = page.language;
    if asked.has_failed {
        return html! { <p class="nothing">{ language.futures(FutureWord::Failed) }</p> };
    }
    let Some(verdict) = &asked.verdict else {
        return html! { <p class="decided" role="status" /> };
    };
    let again = Action::Ask(asked.goal.clone());
    html! {
        <div class="futures-answer">
            <p class="decided" role="status">{ language.text(&verdict.text) }</p>
            { sides(verdict, page) }
            <div class="futures-ways">
                if is_outdated {
                    <span class="remark">{ language.futures(FutureWord::Outdated) }</span>
                    <button class="button" onclick={page.on::<MouseEvent>(again)}>
                        { language.futures(FutureWord::FromWhenOn) }
                    </button>
                } else {
                    { ways(verdict, page) }
                }
            </div>
            <p class="remark">{ language.futures(FutureWord::Honest) }</p>
        </div>
    }
}

/// Under a story's timeline: the curve on its axis. `tapped_us`: where somebody thinks that it was
/// decided.
pub(crate) fn told(
    asked: &Asked,
    window: Window,
    tapped_us: Option<u64>,
    page: &Page<Action>,
) -> Html {
    let language = page.language;
    let decided_us = asked.verdict.as_ref().and_then(|verdict| verdict.time_us);
    let mark = |class: &'static str, word, time_us: u64| {
        let left = tenths(fraction(window.from_us, window.to_us, time_us) * 100.0);
        html! {
            <span {class} style={format!("left:{left}%")}>{ language.futures(word) }</span>
        }
    };
    let counting = asked.percent.filter(|_| asked.verdict.is_none());
    html! {
        <div class="told-futures">
            <p class="how-many">
                <b>{ language.futures(FutureWord::HowMany) }</b>
                { " " }
                { language.futures(FutureWord::PlayedOn) }
                if let Some(percent) = counting {
                    { format!(" · {percent} %") }
                }
            </p>
            <div class="plotted-futures">
                { plot(asked, window) }
                { for decided_us.map(|time_us| mark("decided-mark", FutureWord::Decided, time_us)) }
                { for tapped_us.map(|time_us| mark("tapped-mark", FutureWord::YourTap, time_us)) }
            </div>
            { for asked.verdict.as_ref().map(|verdict| sides(verdict, page)) }
        </div>
    }
}

/// Over a story's timeline, where one taps a moment. `to_us`: the end of the line; nothing that is
/// later than `now_us` has happened.
pub(crate) fn tap(to_us: u64, now_us: u64, tell: Callback<u64>) -> Html {
    let onclick = Callback::from(move |event: MouseEvent| {
        let Some(line) = event.target_dyn_into::<Element>() else { return };
        let area = line.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
        tell.emit(microseconds(share.clamp(0.0, 1.0) * real(to_us)).min(now_us));
    });
    html! { <div class="tap-time" {onclick} /> }
}

/// How often it comes about on either side of what was decided.
pub(crate) fn sides(verdict: &Verdict, page: &Page<Action>) -> Html {
    let side = |(nth, (text, spot)): (usize, &(Wording, Spot))| {
        let text = page.language.text(text);
        let counted = page.language.counted(*spot);
        html! { <li key={nth}>{ format!("{text}: ") }<b>{ counted }</b></li> }
    };
    html! { <ul class="sides">{ for verdict.sides.iter().enumerate().map(side) }</ul> }
}

fn ways(verdict: &Verdict, page: &Page<Action>) -> Html {
    let button = |class: &'static str, word, action| {
        html! {
            <button {class} onclick={page.on::<MouseEvent>(action)}>
                { page.language.futures(word) }
            </button>
        }
    };
    html! {
        <>
            if verdict.time_us.is_some() {
                { button("button", FutureWord::GoThere, Action::Go) }
            }
            if verdict.other.is_some() {
                { button("primary", FutureWord::ShowOther, Action::Other) }
            }
        </>
    }
}
