//! The times that a Raft story is about: bars that compare a round trip, the election timeout and
//! the time without a leader, and the delays on the links.
//!
//! A story is about its timeouts if it tunes them, or if a round trip can outlast one. Any other
//! story gets the bars only at a step that names a duration and follows the loss of a leader.

use lockstep_core::check::LaneState;
use lockstep_core::lab::session::Lane;
use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Choice, Lab, Session};
use lockstep_core::scenario::show::Detail;
use yew::classes;

use crate::player::stage::server::state;
use crate::shared::geometry::{Area, Form, Layout, Point};
use crate::shared::picture::{self, Font, Item, Role, group, list, rect};
use crate::shared::run::Run;
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{Language, tr};

/// The height of a bar with its label.
const ROW: f64 = 26.0;
/// The most servers whose links all show their delays. Of more, only the leader's links do.
const MAX_ALL_LINKS: usize = 3;

/// The least and the greatest of some durations, in microseconds.
type Span = (u64, u64);

/// Draws the times of a story, if it is about any.
pub(super) fn times(run: &Run, language: Language) -> Option<Item> {
    let (layout, config) = (&*run.scene.layout, run.session.config());
    let is_ring = !layout.is_map() && layout.log_rows().is_none();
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
        // The moment between two leaders of a transfer is no outage.
        .filter(|_| names_duration || !is_transfer(run))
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
    let labels = labels.map(|(ends, delay)| on_link(layout, *ends, &text(language, *delay)));
    Some(group("timing", [bars(layout, language, &rows, config.election_max_us), list(labels)]))
}

/// Tells whether the latest choice that can end a leader's term is an administrator's instruction.
fn is_transfer(run: &Run) -> bool {
    let choices = run.applied().iter().map(|(_, choice)| choice);
    let last = choices.rev().find(|it| matches!(it, Choice::Instruct { .. } | Choice::Crash(_)));
    matches!(last, Some(Choice::Instruct { .. }))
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

/// Draws the bars in an upper corner, or else inside the ring. They share one scale, which
/// reaches at least `least_us`. A bar is solid up to its least duration, and pale beyond it.
fn bars(
    layout: &Layout,
    language: Language,
    rows: &[(&'static str, &'static str, Option<Span>)],
    least_us: u64,
) -> Item {
    let has_room = layout.form == Form::Wide && layout.log_table().is_none();
    let (font, least) = if has_room { (Font::BOLD, 220.0) } else { (Font::PLAIN, 130.0) };
    let labelled = |&(class, name, span): &(&'static str, &str, Option<Span>)| {
        Some((class, format!("{name} {}", text(language, span?)), span?))
    };
    let rows: Vec<_> = rows.iter().filter_map(labelled).collect();
    let scale_us = rows.iter().map(|(.., span)| span.1).fold(least_us, u64::max);
    let length = rows.iter().map(|(_, label, _)| font.width(label)).fold(least, f64::max);
    let area = layout.note_area((length + 4.0, ROW * real(rows.len() as u64)));
    let row = |(nth, (class, label, span)): (u8, (&'static str, String, Span))| {
        let at = Point::new(area.left + 2.0, area.top + ROW * f64::from(nth) + 8.0);
        let bar = |class: &'static str, time_us: u64| {
            let width = (length * fraction(0, scale_us, time_us)).max(2.0);
            rect(class, Area::new(at.x, at.y + 8.0, width, 7.0), 2.0)
        };
        let label = picture::text("", at, font.start(), &label);
        group(classes!("timing-bar", class), [label, bar("pale", span.1), bar("", span.0)])
    };
    list([rect("role-plate", area, 4.0), list((0..).zip(rows).map(row))]).role(Role::Loose)
}

/// Draws a delay at the middle of its link.
fn on_link(layout: &Layout, [from, to]: [usize; 2], delay: &str) -> Item {
    let at = layout.link(from, to).at(0.5);
    let plate = rect("role-plate", Area::around(at, (Font::PLAIN.width(delay) + 4.0, 15.0)), 4.0);
    list([plate, picture::text("link-delay", at, Font::PLAIN, delay)]).role(Role::Loose)
}
