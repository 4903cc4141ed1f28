//! The parts of the table round its rows: bands, titles, the line of replies, and the key.

use lockstep_core::lab::view::ServerView;
use yew::prelude::*;

use crate::player::stage::drawn::word;
use crate::player::stage::log_table::rows::inboxes;
use crate::player::stage::log_table::rows::logs::ARROW;
use crate::player::stage::log_table::rows::repair::leader;
use crate::player::stage::log_table::rows::{BASELINE, labels, width};
use crate::player::stage::log_table::view::rectangle;
use crate::player::stage::message::translate;
use crate::shared::geometry::log_rows::{GUTTER, LogRows, ServerRow};
use crate::shared::geometry::{Area, Point};
use crate::shared::run::Run;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// The width at the right of the key that is left for the hint that logs can be edited.
pub(crate) const EDIT_HINT_WIDTH: f64 = 135.0;

/// Shades the leader's row, and draws the lines between the rows. The line between two servers that
/// cannot reach each other is that of a partition.
pub(super) fn bands(run: &Run, rows: &LogRows) -> Html {
    let view = &run.scene.view;
    let band = leader(view).map(|leader| rectangle(rows.server(leader.node.0).whole));
    let line = |(index, server): (usize, &ServerView)| {
        let is_cut = |next: &ServerView| {
            [(server.name, next.name), (next.name, server.name)]
                .iter()
                .all(|it| view.cuts.contains(it))
        };
        let class =
            if view.servers.get(index + 1).is_some_and(is_cut) { "divide-line" } else { "rule" };
        let y = rows.server(server.node.0).whole.bottom();
        let path = format!("M0 {}H{}", tenths(y), tenths(rows.width));
        html! { <path key={index} {class} d={path} /> }
    };
    html! {
        <>
            <g class="band">{ for band }</g>
            <g>{ for view.servers.iter().enumerate().map(line) }</g>
        </>
    }
}

/// Draws the line that leads from each waiting reply to its receiver.
pub(super) fn wires(run: &Run, rows: &LogRows, language: Language) -> Html {
    let view = &run.scene.view;
    let inboxes = inboxes::of(run).filter(|_| !rows.is_stacked).map(|it| it.inboxes);
    let inboxes = inboxes.unwrap_or_default();
    let wire = |server: &ServerView| {
        let ServerRow { inbox, disc, .. } = rows.server(server.node.0);
        let (x, y) = (tenths(GUTTER / 2.0 - 1.0), disc.centre().y);
        let replies = inboxes.iter().filter(|it| it.node == server.node && it.from.is_some());
        let branch = |slot: &Area| {
            let [from_x, from_y, y] = [slot.left + 1.0, slot.centre().y, y].map(tenths);
            format!("M{from_x} {from_y}H{x}V{y}")
        };
        let mut path: String = replies.flat_map(|it| &it.slots).map(branch).collect();
        if path.is_empty() {
            return None;
        }
        path.push_str(&format!("H{}m-5-4 5 4-5 4", tenths(disc.left - 2.0)));
        let is_free = view.messages.iter().all(|it| inboxes::row_of(it) != server.node);
        let node = server.name;
        let text = say!(language, "replies to {node}");
        let at = Point::new(inbox.column(1, 2).middle(), y - 3.0);
        Some(html! {
            <g key={server.node.0}>
                <path class="reply-line" d={path} />
                <g>{ for is_free.then(|| word("index", at, &text)) }</g>
            </g>
        })
    };
    html! { <g aria-hidden="true">{ for view.servers.iter().filter_map(wire) }</g> }
}

/// Draws the titles of the columns, and explains the numbers on a waiting message.
pub(super) fn titles(run: &Run, rows: &LogRows, language: Language) -> Html {
    let ServerRow { term, timer, .. } = rows.server(0);
    let (y, stepper) = (rows.head_height - 5.0, rows.stepper());
    let title = |area: Area, text| word("index", Point::new(area.middle(), y), text);
    let left = rows.rest().width + 4.0;
    let legend = stepper.filter(|_| !rows.is_stacked).and_then(|stepper| {
        let text = labels::legend(run, language)?;
        (left + width(&text) < stepper.left).then(|| word("title", Point::new(left, y), &text))
    });
    // Without a key below the rows, the arrow is explained here.
    let arrow = leader(&run.scene.view).filter(|_| rows.foot().is_none());
    let arrow = arrow.map(|_| sample(2.0, y - BASELINE, Sample::NextIndex, "nextIndex"));
    html! {
        <g aria-hidden="true">
            <g>{ for legend.or(arrow) }</g>
            if !rows.is_stacked || stepper.is_none() {
                { title(term, tr!(language, "term")) }
                { title(timer, tr!(language, "timer")) }
            }
        </g>
    }
}

/// A mark that the key explains.
#[derive(Clone, Copy)]
enum Sample {
    NextIndex,
    Compared,
    Committed,
}

/// Draws a mark and its meaning, from `left` on and level with `y`.
fn sample(left: f64, y: f64, sample: Sample, meaning: &str) -> Html {
    let cell = rectangle(Area::new(left + 1.0, y - 5.5, 12.0, 11.0));
    let mark = match sample {
        Sample::NextIndex => {
            let tip = translate(Point::new(left + 7.0, y - 4.5));
            html! { <g class="next-index"><path d={ARROW} transform={tip} /></g> }
        }
        Sample::Compared => html! { <g class="compared differs">{ cell }</g> },
        Sample::Committed => html! { <g class="cell committed">{ cell }</g> },
    };
    html! { <g>{ mark }{ word("title", Point::new(left + 18.0, y + BASELINE), meaning) }</g> }
}

/// Draws the key from the right, as far as it fits, and then the hint at the left.
pub(super) fn key(run: &Run, rows: &LogRows, language: Language, hint: &str) -> Html {
    let Some(foot) = rows.foot() else { return Html::default() };
    let (view, y) = (&run.scene.view, foot.centre().y);
    let mut samples = Vec::new();
    if let Some(ServerView { name: node, .. }) = leader(view) {
        samples.push((Sample::NextIndex, say!(language, "{node}'s nextIndex")));
        samples.push((Sample::Compared, say!(language, "compared")));
    }
    if view.servers.iter().any(|server| server.commit_index > 0) {
        samples.push((Sample::Committed, say!(language, "committed")));
    }
    let length = |text: &str| 1.05 * width(text) + 28.0;
    let right = foot.left + foot.width - if run.is_told() { 0.0 } else { EDIT_HINT_WIDTH };
    let start = |samples: &[(Sample, String)]| {
        right - samples.iter().map(|(_, text)| length(text)).sum::<f64>()
    };
    while start(&samples) < 0.0 && samples.pop().is_some() {}
    let mut left = start(&samples);
    // An exercise has the hint in its sentence.
    let has_hint = !run.is_told() && !view.messages.is_empty() && width(hint) + 8.0 < left;
    let hint = has_hint.then(|| word("title", Point::new(foot.left, y + BASELINE), hint));
    let drawn = samples.iter().map(|(mark, text)| {
        left += length(text);
        sample(left - length(text), y, *mark, text)
    });
    html! {
        <g aria-hidden="true">
            <g class="screen-only">{ for hint }</g>
            <g class="samples">{ for drawn }</g>
        </g>
    }
}
