//! The times that a Raft story is about: bars that compare a round trip, the election timeout and
//! the time without a leader, and the delays on the links.
//!
//! A story is about its timeouts if it tunes them, or if a round trip can outlast one. Any other
//! story gets the bars only at a step that names a duration and follows the loss of a leader.

use lockstep_core::check::LaneState;
use lockstep_core::lab::session::Lane;
use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Lab, Session};
use lockstep_core::scenario::show::Detail;
use yew::prelude::*;

use crate::player::stage::drawn::{letter_width, pressed, width, word};
use crate::player::stage::server::state;
use crate::shared::geometry::{Area, Form, Layout, Point};
use crate::shared::run::Run;
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::{Language, tr};

/// The height of a bar with its label.
const ROW: f64 = 26.0;
/// The distance of the bars from the left edge.
const LEFT: f64 = 6.0;
/// The most servers whose links all show their delays. Of more, only the leader's links do.
const MAX_ALL_LINKS: usize = 3;

/// The least and the greatest of some durations, in microseconds.
type Span = (u64, u64);

/// Draws the times of a story, if it is about any.
pub(super) fn times(run: &Run, language: Language) -> Option<Html> {
    let (layout, config) = (&*run.scene.layout, run.session.config());
    let is_ring = !layout.is_map() && layout.log_table().is_none();
    if run.scene.lab != Lab::Raft || !run.is_told() || !is_ring {
        return None;
    }
    let steps = run.told_on(run.scene.branch);
    let is_about_timeouts = !steps.is_empty()
        && (config.features.tuned_timeouts
            || 2 * config.network.delay_max_us >= config.election_min_us);
    let names_duration =
        steps.iter().any(|step| step.at == run.scene.moment && step.shows(Detail::Outage));
    if !is_about_timeouts && !names_duration {
        return None;
    }
    let previous = steps.iter().rfind(|step| step.at < run.scene.moment);
    let outage = outage(&run.session)
        .filter(|(_, end_us)| previous.is_none_or(|step| step.at.time_us < *end_us))
        .map(|(start_us, end_us)| (end_us - start_us).next_multiple_of(1_000))
        .map(|length_us| (length_us, length_us));
    if !is_about_timeouts && outage.is_none() {
        return None;
    }
    let links = delays(run);
    let round_trip = links.iter().map(|(_, (least, most))| (2 * least, 2 * most)).reduce(hull);
    let timeouts = run.scene.view.servers.iter().filter_map(|server| timeout(run, server));
    // There is room for three bars, so an outage takes the place of the heartbeat interval.
    let heartbeat = run.scene.view.servers.iter().find_map(|server| server.timed_interval_us);
    let heartbeat = heartbeat.filter(|_| outage.is_none()).map(|time_us| (time_us, time_us));
    let rows = [
        ("of-network", tr!(language, "round trip"), round_trip.filter(|_| is_about_timeouts)),
        ("of-timer", tr!(language, "timeout"), timeouts.reduce(hull)),
        ("of-heartbeat", tr!(language, "heartbeat"), heartbeat),
        ("of-outage", tr!(language, "no leader"), outage),
    ];
    let is_few = links.len() < layout.server_count().max(MAX_ALL_LINKS + 1);
    let labels = links.iter().filter(|_| is_about_timeouts && is_few);
    let labels = labels.filter_map(|(ends, delay)| on_link(layout, *ends, &text(language, *delay)));
    Some(html! {
        <g class="timing">
            <g>{ for bars(layout, language, &rows, config.election_max_us) }</g>
            <g>{ for labels }</g>
        </g>
    })
}

fn hull(one: Span, other: Span) -> Span {
    (one.0.min(other.0), one.1.max(other.1))
}

/// Writes a span, with a shared unit only once: `150–300 ms`.
fn text(language: Language, (least_us, most_us): Span) -> String {
    let [least, most] = [least_us, most_us].map(|time_us| language.duration(time_us));
    match least.split_once(' ') {
        _ if least == most => most,
        Some((number, unit)) if most.split(' ').nth(1) == Some(unit) => format!("{number}–{most}"),
        _ => format!("{least}–{most}"),
    }
}

/// Returns a server's election timeout in true time, if its timer runs.
fn timeout(run: &Run, server: &ServerView) -> Option<Span> {
    server.election?;
    let config = run.session.config();
    let configured = (config.election_min_us, config.election_max_us);
    let (least, most) = server.tuned_timeout_us.map_or(configured, |tuned| (tuned, tuned));
    let real = |time_us: u64| time_us.saturating_mul(1_000_000) / server.clock_rate_ppm.max(1);
    Some((real(least), real(most)))
}

/// Lists the links that matter, each with its one-way delay.
fn delays(run: &Run) -> Vec<([usize; 2], Span)> {
    let view = &*run.scene.view;
    let leads = |server: &ServerView| state(server) == LaneState::Leader;
    let shows_all = view.servers.len() <= MAX_ALL_LINKS || !view.servers.iter().any(leads);
    let mut links = Vec::new();
    for (nth, one) in view.servers.iter().enumerate() {
        for other in &view.servers[nth + 1..] {
            let works = one.up && other.up && !view.cuts.contains(&(one.name, other.name));
            if works && (shows_all || leads(one) || leads(other)) {
                let [out, back] = [(one.node, other.node), (other.node, one.node)]
                    .map(|(from, to)| run.session.link(from, to));
                let least_us = u64::midpoint(out.delay_min_us, back.delay_min_us);
                let most_us = u64::midpoint(out.delay_max_us, back.delay_max_us);
                links.push(([one.node.index(), other.node.index()], (least_us, most_us)));
            }
        }
    }
    links
}

/// Returns the start and the end of the latest interval without a leader, after there was one. An
/// interval that still lasts ends now.
fn outage(session: &Session) -> Option<(u64, u64)> {
    let (mut lost_us, mut elected_us) = (None, None::<u64>);
    for lane in session.lanes(0) {
        let past = &lane.bands[..lane.bands.partition_point(|band| band.step <= session.steps())];
        let mut end_us = None;
        for band in past.iter().rev() {
            match (Lane::state(band) == LaneState::Leader, end_us) {
                (true, None) => elected_us = Some(band.from_us.min(elected_us.unwrap_or(u64::MAX))),
                (true, Some(_)) => {
                    lost_us = lost_us.max(end_us);
                    break;
                }
                (false, _) => {}
            }
            end_us = Some(band.from_us);
        }
    }
    let (start_us, end_us) = (lost_us?, elected_us.unwrap_or_else(|| session.moment().time_us));
    (start_us < end_us).then_some((start_us, end_us))
}

/// Draws the bars in the upper left corner, unless a node is there. They share one scale, which
/// reaches at least `least_us`. A bar is solid up to its least duration, and pale beyond it.
fn bars(
    layout: &Layout,
    language: Language,
    rows: &[(&'static str, &'static str, Option<Span>)],
    least_us: u64,
) -> Option<Html> {
    let is_free = |length: &f64| {
        let area = Area::new(LEFT, 0.0, *length, 3.0 * ROW - 3.0);
        (0..layout.bodies()).all(|node| !layout.covers(node, area))
    };
    let longest = if layout.form == Form::Wide { 240.0 } else { 134.0 };
    let length = [longest, 134.0].into_iter().find(is_free)?;
    let rows = rows.iter().filter_map(|(class, name, span)| Some((*class, *name, (*span)?)));
    let scale_us = rows.clone().map(|(.., span)| span.1).fold(least_us, u64::max);
    let estimate = |text: &str| text.chars().map(letter_width).sum();
    let row = |(nth, (class, name, span)): (u8, (&'static str, &str, Span))| {
        let top = ROW * f64::from(nth);
        let baseline = Point::new(LEFT, top + 12.0);
        let [solid, pale] =
            [span.0, span.1].map(|us| tenths((length * fraction(0, scale_us, us)).max(2.0)));
        let [x, y] = [LEFT, top + 16.0].map(tenths);
        let label = format!("{name} {}", text(language, span));
        html! {
            <g key={class} class={classes!("timing-bar", class)}>
                { pressed("", baseline, &label, length + 6.0, estimate) }
                <rect class="pale" x={x.clone()} y={y.clone()} width={pale} height="7" rx="2" />
                <rect {x} {y} width={solid} height="7" rx="2" />
            </g>
        }
    };
    Some(html! { <>{ for (0..).zip(rows).map(row) }</> })
}

/// Draws a delay near the middle of its link, if there is a place that covers no node.
fn on_link(layout: &Layout, [from, to]: [usize; 2], text: &str) -> Option<Html> {
    let is_clear = |at: &Point| {
        let area = Area::around(*at, (width(text), 13.0));
        (0..layout.bodies()).all(|node| !layout.covers(node, area))
    };
    let lane = layout.link(from, to);
    let at = [0.5, 0.35, 0.65].into_iter().map(|fraction| lane.at(fraction)).find(is_clear)?;
    Some(word("link-delay", Point::new(at.x, at.y + 4.0), text))
}
