//! The messages of the followed transaction up to the cursor, with their send and arrival times.
//! They come from the timeline's data.

use lockstep_core::analysis::timeline_data::{Arrow, End, TimelineData};
use lockstep_core::analysis::trail::trail;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::tools::search::Action;

/// Returns the messages of a transaction up to the cursor, as far as the loaded timeline data
/// contains them.
pub(crate) fn hops(
    timeline_data: Option<&TimelineData>,
    run: &Run,
    transaction: Transaction,
) -> Vec<Arrow> {
    timeline_data
        .map_or_else(Vec::new, |timeline_data| trail(timeline_data, transaction, run.scene.steps()))
}

/// Draws the messages as a table.
pub(crate) fn messages(hops: &[Arrow], run: &Run, page: &Page<Action>) -> Html {
    html! {
        <table class="peers figures left">
            <tbody>{ for hops.iter().map(|hop| row(run, page, hop)) }</tbody>
        </table>
    }
}

/// Draws one message. A click jumps to its arrival, or to its sending while it is in flight.
fn row(run: &Run, page: &Page<Action>, hop: &Arrow) -> Html {
    let names = run.session.names();
    // Formats a time in milliseconds, with one decimal.
    let time = |time_us: u64| page.language.tenths(time_us / 100);
    let ended = hop.ended_by(run.scene.steps());
    let until = match ended {
        Some((End::Lost(_), time_us)) => format!("✕ {}", time(time_us)),
        Some((_, time_us)) => time(time_us),
        None => "…".to_owned(),
    };
    let way = format!("{} → {}", names.name(hop.id.from), names.name(hop.id.to));
    let event = if ended.is_some() { hop.event } else { hop.sent };
    let visit = page.on::<MouseEvent>(Action::Visit(event));
    html! {
        <tr key={format!("{:?}", hop.event)}>
            <th scope="row">
                <button class="plain" onclick={visit}>
                    { hop.about.map_or("", |about| about.says) }
                </button>
            </th>
            <td class="word">{ way }</td>
            <td class="value">{ format!("{} → {until} ms", time(hop.sent_us)) }</td>
        </tr>
    }
}
