//! The cost of other settings: detection time against false alarms, one dot per setting, drawn as
//! the web worker tries each in turn.

use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::sweep::Dot;
use yew::prelude::*;

use crate::labs::detectors::own;
use crate::labs::detectors::view::class;
use crate::labs::sweep::{Sweep, SweepAction};
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, plural, text, tr};

const WIDTH: f64 = 300.0;
const HEIGHT: f64 = 190.0;
/// Where the picture begins, besides its axes.
const LEFT: f64 = 42.0;
const BOTTOM: f64 = 160.0;
const TOP: f64 = 10.0;
/// The axes have a place for each doubling, from here on.
const SHORTEST_US: f64 = 10_000.0;
const DOUBLINGS: f64 = 13.0;
const MAX_MISTAKES: f64 = 16.0;

/// Where a dot lies: times and mistakes both by their logarithm, none at the bottom.
fn place(dot: &Dot) -> (f64, f64) {
    let across = (real(dot.found_us.max(1)) / SHORTEST_US).log2() / DOUBLINGS;
    let along = real(dot.mistakes + 1).log2() / MAX_MISTAKES;
    let x = LEFT + (WIDTH - LEFT - 8.0) * across.clamp(0.0, 1.0);
    (x, BOTTOM - (BOTTOM - TOP) * along.clamp(0.0, 1.0))
}

fn dots(sweep: &Sweep) -> Vec<Dot> {
    sweep.text.lines().filter_map(Dot::read).collect()
}

/// The picture, and what begins or ends it.
pub(super) fn tradeoff(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let language = page.language;
    let sweep = &shown.labs.sweep;
    let dots = dots(sweep);
    let (word, action) = if sweep.percent.is_some() {
        (text!("Stop", context = "stop trying settings"), SweepAction::Stop)
    } else {
        (text!("Try them"), SweepAction::Begin)
    };
    let press = page.on::<MouseEvent>(Action::Sweep(action));
    html! {
        <section class="tradeoff">
            <h3 class="section">{ tr!(language, "How do other settings compare?") }</h3>
            <p class="remark">
                { tr!(
                    language,
                    "Each dot is one setting, tested on this network with this run's faults \
                     repeated many times. It shows how fast the setting detects a crash and how \
                     many false positives it produces.",
                ) }
            </p>
            <div class="dialog-tools">
                <button class="button" onclick={press}>{ language.translate(word) }</button>
                if let Some(percent) = sweep.percent {
                    <progress max="100" value={percent.to_string()} />
                }
            </div>
            if sweep.has_failed {
                <p class="remark" role="status">
                    { tr!(language, "That did not work. Try again.") }
                </p>
            }
            if !dots.is_empty() {
                { picture(shown, page, &dots) }
            }
        </section>
    }
}

/// What is written at an axis: times from 10 ms to 80 s, and mistakes from none to 65,000.
fn axes(language: Language) -> Html {
    let time = |(doubling, text): (f64, &'static str)| {
        let x = tenths(LEFT + (WIDTH - LEFT - 8.0) * doubling / DOUBLINGS);
        html! { <text key={text} {x} y={tenths(BOTTOM + 14.0)}>{ language.decimal(text) }</text> }
    };
    let mistakes = |(doubling, text): (f64, &'static str)| {
        let y = tenths(BOTTOM - (BOTTOM - TOP) * doubling / MAX_MISTAKES + 4.0);
        html! { <text key={text} class="left" x={tenths(LEFT - 6.0)} {y}>{ text }</text> }
    };
    let times = [(0.0, "10 ms"), (3.322, "0.1 s"), (6.644, "1 s"), (9.966, "10 s")];
    let counts = [(0.0, "0"), (3.459, "10"), (6.658, "100"), (9.967, "1000"), (13.288, "10⁴")];
    html! {
        <g class="axes">
            <path d={format!("M{LEFT} {TOP}V{BOTTOM}H{WIDTH}")} />
            <g>{ for times.map(time) }</g>
            <g>{ for counts.map(mistakes) }</g>
        </g>
    }
}

fn picture(shown: &Shown<'_>, page: &Page<Action>, dots: &[Dot]) -> Html {
    let language = page.language;
    let features = own(&shown.run.scene.view).features;
    // What a dot is: `φ 8: 1.6 s, 12`.
    let said = |dot: &Dot| {
        let value = match dot.by {
            Detector::Timeout => format!("{} ms", dot.value),
            _ => format!("Φ = {}", dot.value),
        };
        let found = language.duration(dot.found_us);
        let (by, mistakes) = (language.detector_name(dot.by), dot.mistakes);
        // Translators: {by} is a detector, {value} its setting, {found} its detection time.
        plural!(
            language,
            mistakes,
            "{by}, {value}: {found}, {mistakes} false positive per hour",
            "{by}, {value}: {found}, {mistakes} false positives per hour"
        )
    };
    let mark = |dot: &Dot| {
        let (x, y) = place(dot);
        let key = format!("{}{}", dot.by.name(), dot.value);
        // How this run is set.
        let is_now = match dot.by {
            Detector::Timeout => dot.value * 1_000 == features.timeout_us,
            _ => dot.value == u64::from(features.threshold),
        };
        html! {
            <circle
                {key}
                class={classes!("dot", class(dot.by), is_now.then_some("now"))}
                cx={tenths(x)}
                cy={tenths(y)}
                r="4"
            >
                <title>{ said(dot) }</title>
            </circle>
        }
    };
    // The settings of one detector lie on a line.
    let line = |by: Detector| {
        let places = dots.iter().filter(|dot| dot.by == by).map(place);
        let points: Vec<String> =
            places.map(|(x, y)| format!("{},{}", tenths(x), tenths(y))).collect();
        let class = classes!("curve", class(by));
        html! { <polyline key={by.name()} {class} points={points.join(" ")} /> }
    };
    let item = |dot: &Dot| {
        let text = said(dot);
        html! { <li key={text.clone()}>{ text }</li> }
    };
    html! {
        <figure>
            <p class="tradeoff-axis">{ tr!(language, "false positives per hour") }</p>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
                { axes(language) }
                <g>{ for Detector::BY_HEARTBEATS.map(line) }</g>
                <g>{ for dots.iter().map(mark) }</g>
            </svg>
            <p class="tradeoff-axis across">{ tr!(language, "time to detect a crash") }</p>
            { crate::labs::detectors::view::chart::names(page) }
            <ul class="unseen">{ for dots.iter().map(item) }</ul>
        </figure>
    }
}
