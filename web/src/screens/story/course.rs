//! A compact timeline: a thin line for each node, with short labels for the main events. It stands
//! above a curve of futures, and above the story editor's captions.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Choice;
use lockstep_core::lab::session::Lane;
use lockstep_core::lab::view::{OperationView, OutcomeView};
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::history::Band;
use lockstep_core::sim::order::arrange;
use yew::prelude::*;

use crate::player::timeline::lanes::thickness;
use crate::shared::run::Run;
use crate::shared::ui::icons::state_class;
use crate::shared::words::number::{fraction, real, tenths, whole};
use crate::shared::words::{Language, columns, say, tr};

/// The maximum distance between two nodes' lines, in pixels.
const PITCH: f64 = 7.0;
/// The maximum total height of the lines, in pixels, so that the picture keeps its size.
const MAX_LINES: f64 = 42.0;
/// The thickness of a line, as a fraction of the pitch.
const LINE: f64 = 0.72;
/// The height of the row of labels, in pixels.
const WORDS: f64 = 22.0;
/// The maximum number of bands that are drawn per lane.
const MAX_BANDS: u64 = 500;
/// The width of a letter, in pixels.
const LETTER: i64 = 9;

/// The classes of a client's request, of a crash or restart, and of one labelled at its left.
const REQUEST: &str = "done request";
const OUTAGE: &str = "done outage";
const FLIPPED: &str = "done outage flipped";
/// The class of the end of a cut or a partition.
const HEAL: &str = "done healed";

/// Returns a short label for an intervention, or `None` if none is available.
pub(crate) type SayChoice<'a> = &'a dyn Fn(&Choice) -> Option<String>;

/// The part of the run that the timeline shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Extent {
    pub(crate) end_us: u64,
    /// The time up to which events are revealed.
    pub(crate) seen_us: u64,
    /// The distance between two nodes' lines, in pixels. `None` uses the default.
    pub(crate) pitch: Option<f64>,
}

/// Returns the vertical centre of the first line, in pixels.
pub(crate) const fn first_middle(pitch: f64) -> f64 {
    WORDS + pitch * LINE / 2.0
}

/// Draws a thin line for each node.
pub(crate) fn line(run: &Run, language: Language, extent: Extent, say: SayChoice<'_>) -> Html {
    let Extent { end_us, pitch, .. } = extent;
    let place = |time_us: u64| fraction(0, end_us, time_us) * 100.0;
    let percent = |share: f64| format!("{}%", tenths(share));
    let lanes = run.session.lanes(run.focus.line);
    let count = real(lanes.len() as u64);
    let pitch = pitch.unwrap_or(PITCH.min(MAX_LINES / count.max(1.0)));
    let height = tenths(WORDS + pitch * count);
    let lane = |(nth, lane): (u64, &Lane<'_>)| {
        let middle = WORDS + pitch * (real(nth) + LINE / 2.0);
        let bands = drawn_bands(lane.bands, extent).into_iter();
        let band = |(band, to_us): (&Band, u64)| {
            let (from, to) = (place(band.from_us), place(to_us));
            let height = pitch * share_of_pitch(Lane::state(band));
            html! {
                <rect
                    key={band.from_us}
                    class={classes!("band", state_class(Lane::state(band)))}
                    x={percent(from)}
                    width={percent(to - from)}
                    y={tenths(middle - height / 2.0)}
                    height={tenths(height)}
                />
            }
        };
        html! { <g key={lane.name.to_string()}>{ for bands.map(band) }</g> }
    };
    let word = |phase: Phase| {
        let Phase { at_us, text, class, .. } = phase;
        let x = percent(place(at_us));
        let dx = if class == FLIPPED { "-4" } else { "4" };
        html! {
            <g key={format!("{at_us}{text}")} {class}>
                <line x1={x.clone()} x2={x.clone()} y1="3" y2={height.clone()} />
                <text {x} {dx} y="14">{ text }</text>
            </g>
        }
    };
    let now = percent(place(run.scene.moment.time_us));
    html! {
        <svg class="thin" width="100%" height={height.clone()} aria-hidden="true">
            <g>{ for (0..).zip(&lanes).map(lane) }</g>
            <line class="stem" x1={now.clone()} x2={now} y1={tenths(WORDS)} y2={height.clone()} />
            <g class="phases">
                { for phases(run, language, &lanes, extent, say).into_iter().map(word) }
            </g>
        </svg>
    }
}

/// Selects the bands of a lane that are drawn, each with the time at which it ends.
///
/// A lane with more than [`MAX_BANDS`] is sampled at even times, so that the cost of a frame does
/// not grow with the run.
fn drawn_bands(bands: &[Band], Extent { end_us, seen_us, .. }: Extent) -> Vec<(&Band, u64)> {
    let seen = &bands[..bands.partition_point(|band| band.from_us < seen_us)];
    let mut drawn: Vec<(&Band, u64)> = Vec::new();
    let mut place = 0;
    while let Some(band) = seen.get(place) {
        if let Some((_, to_us)) = drawn.last_mut() {
            *to_us = band.from_us;
        }
        drawn.push((band, seen_us));
        let is_sampled = seen.len() as u64 > MAX_BANDS;
        let next_us = band.from_us + if is_sampled { end_us.div_ceil(MAX_BANDS) } else { 0 };
        place += 1 + seen[place + 1..].partition_point(|band| band.from_us < next_us);
    }
    // A band of no length would share its key, the start time, with the next one.
    drawn.retain(|(band, to_us)| band.from_us < *to_us);
    drawn
}

/// A label on the timeline.
struct Phase {
    at_us: u64,
    text: String,
    /// The outcome, which is appended to `text` if there is room.
    came_to: Option<String>,
    class: &'static str,
}

/// Returns the labels that fit on the timeline: elections, interventions and committed writes.
/// A request gives way to a crash or a restart, unless it is a committed write.
fn phases(
    run: &Run,
    language: Language,
    lanes: &[Lane<'_>],
    Extent { end_us, seen_us, .. }: Extent,
    say: SayChoice<'_>,
) -> Vec<Phase> {
    let servers = if run.scene.lab.has_raft() { run.session.names().servers } else { 0 };
    let elected = lanes.iter().take(servers.into()).flat_map(|lane| {
        let leading = lane.bands.iter().filter(|band| Lane::state(band) == LaneState::Leader);
        leading.map(move |band| {
            let node = lane.name;
            let text = say!(language, "{node} elected");
            Phase { at_us: band.from_us, text, came_to: None, class: "elected" }
        })
    });
    let mut all: Vec<Phase> = elected.chain(done(run, language, say)).collect();
    all.retain(|phase| phase.at_us <= seen_us);
    arrange(&mut all, |phase| (phase.at_us, 0));
    let width = f64::from(run.window.line_px);
    let right = whole(width);
    let place = |at_us| whole(fraction(0, end_us, at_us) * width);
    let length = |text: &str| {
        // An "m" is about twice as wide as other letters.
        LETTER * i64::try_from(columns(text) + text.matches('m').count()).unwrap_or(0) + 6
    };
    // A fault's label that would hide its end names that too.
    all.dedup_by(|next, last| {
        let is_hidden = place(next.at_us) < place(last.at_us) + length(&last.text);
        let joins = is_hidden && next.class == HEAL && last.class == "done";
        if joins {
            (last.text, last.class) = (language.with_clause(&last.text, &next.text), HEAL);
        }
        joins
    });
    let places: Vec<i64> = all.iter().map(|phase| place(phase.at_us)).collect();
    let outages = all.iter().zip(&places).filter(|(phase, _)| phase.class == OUTAGE);
    let outages: Vec<i64> = outages.map(|(_, at)| *at).collect();
    let (mut free_from, mut nth) = (0, 0);
    all.retain_mut(|phase| {
        nth += 1;
        let at = places[nth - 1];
        let next = places.get(nth).copied().unwrap_or(right).min(right);
        let longer = phase.came_to.take().map(|came_to| language.with_label(&phase.text, &came_to));
        if let Some(longer) = longer.filter(|longer| at + length(longer) <= next) {
            phase.text = longer;
        }
        let (mut start, mut end) = (at, at + length(&phase.text));
        if phase.class == OUTAGE && end > right {
            (start, end, phase.class) = (2 * at - end, at, FLIPPED);
        }
        let yields = phase.class == REQUEST && outages.iter().any(|it| (at..end).contains(it));
        let fits = start >= free_from && end <= right && !yields;
        if fits {
            free_from = end;
        }
        fits
    });
    all
}

/// Returns a label for each intervention.
fn done(run: &Run, language: Language, say: SayChoice<'_>) -> impl Iterator<Item = Phase> {
    // Skip timers that the author fires: their effects matter, not the firing.
    let choices = run.session.choices().iter();
    let choices = choices.filter(|(_, choice)| !matches!(choice, Choice::Fire { .. }));
    choices.filter_map(move |(at, choice)| {
        let text = say(choice)?;
        // With consensus, an answered write is committed. Without it, no write is.
        let is_committed = !run.session.config().only_puts_and_gets()
            && matches!(choice, Choice::Operate { node, .. }
            if run.session.operations_begun(*node, at.time_us).any(|one| is_answered_write(&one)));
        let came_to = is_committed.then(|| tr!(language, "committed").to_owned());
        let class = match choice {
            Choice::Operate { .. } if !is_committed => REQUEST,
            Choice::Crash(_) | Choice::Restart(_) => OUTAGE,
            Choice::Heal { .. } | Choice::HealAll => HEAL,
            _ => "done",
        };
        Some(Phase { at_us: at.time_us, text, came_to, class })
    })
}

/// Tells whether an operation is a write that was answered.
fn is_answered_write(view: &OperationView) -> bool {
    !matches!(view.operation, Operation::Get(_)) && view.outcome == OutcomeView::Ok
}

/// Returns a band's thickness as a fraction of the pitch. As in the unfolded lanes, states differ
/// by more than colour.
fn share_of_pitch(state: LaneState) -> f64 {
    let relative = thickness(state, 20).map_or(0.6, |units| f64::from(units) / 9.0);
    (LINE * relative).min(0.9)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Draws a lane that changes every 10 µs, and returns where each band begins and ends.
    fn drawn(count: u64, seen_us: u64) -> Vec<(u64, u64)> {
        let band = |step| Band { from_us: 10 * step, step, state: 0 };
        let bands: Vec<Band> = (0..count).map(band).collect();
        let drawn = drawn_bands(&bands, Extent { end_us: 10 * count, seen_us, pitch: None });
        drawn.into_iter().map(|(band, to_us)| (band.from_us, to_us)).collect()
    }

    #[test]
    fn a_short_lane_is_drawn_whole_up_to_what_has_been_seen() {
        assert_eq!(drawn(5, 25), [(0, 10), (10, 20), (20, 25)]);
    }

    #[test]
    fn of_bands_that_begin_together_only_the_last_is_drawn() {
        let bands = [0, 1].map(|step| Band { from_us: 0, step, state: 0 });
        let drawn = drawn_bands(&bands, Extent { end_us: 10, seen_us: 10, pitch: None });
        assert_eq!(drawn.iter().map(|(band, _)| band.step).collect::<Vec<_>>(), [1]);
    }

    #[test]
    fn a_long_lane_is_sampled_without_gaps() {
        let expected: Vec<_> = (0..MAX_BANDS).map(|nth| (nth * 2_000, (nth + 1) * 2_000)).collect();
        assert_eq!(drawn(100_000, 1_000_000), expected);
    }
}
