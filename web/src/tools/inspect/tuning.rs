//! Tuned timeouts, each drawn over the round trips that it was computed from.

use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::raft::round_trips::{MIN_SAMPLES, Sums, WINDOW};
use lockstep_core::raft::tuning::Measured;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::words::{Language, plural, say, tr};

/// The height of a row's chart, in pixels.
const HEIGHT: u64 = 24;

/// Draws a leader's measurements of all its followers, or those of the selected follower.
pub(crate) fn round_trips(run: &Run, language: Language, server: &ServerView) -> Html {
    let rows = rows(run, server);
    if rows.is_empty() {
        return html! { <div class="no-round-trips" /> };
    }
    let longest = rows.iter().flat_map(|(_, measured)| {
        let samples = measured.round_trips.samples().map(|(_, round_trip_us)| round_trip_us);
        samples.chain([2 * measured.timeout_us])
    });
    // Add 5 %, so that the last dot is not cut off.
    let scale_us = longest.max().unwrap_or(0) * 21 / 20 + 1;
    let row = |(follower, measured): &(&ServerView, &Measured)| {
        let sums = measured.round_trips.sums();
        html! {
            <tr key={follower.name.to_string()}>
                <th scope="row">{ follower.name.to_string() }</th>
                <td class="chart">{ chart(measured, scale_us, summary(language, sums)) }</td>
                <td>{ result(language, measured, sums) }</td>
            </tr>
        }
    };
    let title = tr!(language, "Round trips and timeouts");
    html! {
        <div class="round-trips">
            <h3 class="section">{ title }</h3>
            <table>
                <tbody>
                    { for rows.iter().map(row) }
                    <tr key="axis" aria-hidden="true">
                        <td />
                        <td class="axis"><span>{ "0" }</span>{ language.duration(scale_us) }</td>
                        <td />
                    </tr>
                </tbody>
            </table>
            <p>{ tr!(
                language,
                "Dots: the latest round trips. Line: the timeout, their mean plus two standard \
                 deviations. Band: the range of the election timer.",
            ) }</p>
        </div>
    }
}

/// Lists the followers to draw for `server`, each with its leader's measurements.
fn rows<'a>(run: &'a Run, server: &ServerView) -> Vec<(&'a ServerView, &'a Measured)> {
    let servers = &run.scene.view.servers;
    let Some(leader) = servers.iter().find(|other| Some(other.name) == server.leader) else {
        return Vec::new();
    };
    let is_shown = |other: &&ServerView| {
        leader.peers.iter().any(|peer| peer.name == other.name)
            && (server.role == RoleView::Leader || other.name == server.name)
    };
    let measured =
        |other: &'a ServerView| Some((other, run.session.measured(leader.node, other.node)?));
    servers.iter().filter(is_shown).filter_map(measured).collect()
}

/// Draws one follower's samples and timeout on an axis from 0 to `scale_us`.
fn chart(measured: &Measured, scale_us: u64, label: String) -> Html {
    let share = |time_us: u64| {
        let thousandths = time_us * 1_000 / scale_us;
        format!("{}.{}%", thousandths / 10, thousandths % 10)
    };
    // Samples are spread vertically by their number, so that equal ones do not hide each other.
    let dot = |(number, round_trip_us): (u64, u64)| {
        let y = 4 + number % WINDOW as u64 * (HEIGHT - 8) / WINDOW as u64;
        html! { <circle cx={share(round_trip_us)} cy={y.to_string()} r="1.8" /> }
    };
    let timeout = (measured.timeout_us > 0).then(|| share(measured.timeout_us));
    html! {
        <svg role="img" aria-label={label} height={HEIGHT.to_string()}>
            if let Some(x) = timeout {
                <rect x={x.clone()} width={x.clone()} height="100%" />
                <line x1={x.clone()} x2={x} y2="100%" />
            }
            { for measured.round_trips.samples().map(dot) }
        </svg>
    }
}

/// Describes a follower's samples for a screen reader.
fn summary(language: Language, Sums { count, sent, total_us, .. }: Sums) -> String {
    let mean = language.duration(total_us.checked_div(count).unwrap_or(0));
    plural!(
        language,
        sent,
        "{count} of {sent} heartbeat answered, in {mean} on average",
        "{count} of {sent} heartbeats answered, in {mean} on average",
    )
}

/// Returns a follower's timeout, or the reason why it has none.
fn result(language: Language, measured: &Measured, Sums { count, .. }: Sums) -> String {
    if measured.timeout_us > 0 {
        language.duration(measured.timeout_us)
    } else if count < MIN_SAMPLES {
        let needed = MIN_SAMPLES;
        say!(language, "{count} of {needed}", context = "samples so far")
    } else {
        tr!(language, "too slow").to_owned()
    }
}
