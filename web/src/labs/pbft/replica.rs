//! Draws a replica's card: the votes that it has received, its outcome and its log.

use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::LiarView;
use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::pbft::picture::{ReplicaCard, ReplicaState, Round, Tag};
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, centre, centred, inset, rounded, text};
use crate::labs::declared::state;
use crate::labs::pbft::geometry::CARD_HEIGHT;
use crate::labs::pbft::request::chip;
use crate::labs::pbft::situation::{Situation, executed};
use crate::labs::pbft::twin;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::icons::state_class;
use crate::shared::words::number::real;
use crate::shared::words::{say, tr, words};

/// The distance from a card's edge to its contents.
const INSET: f64 = 6.0;
/// The widths of a row's label and count, where they stand beside its seats.
const LABEL_WIDTH: f64 = 51.0;
const COUNT_WIDTH: f64 = 27.0;
/// The least width of a seat that has them beside it, and has its author's full name above it.
const WIDE_SEAT: f64 = 21.0;

/// Draws a replica in an area at the origin.
pub(super) fn card(
    situation: Situation<'_>,
    session: &Session,
    card: &ReplicaCard,
    area: Area,
) -> Html {
    let Situation { language, view, .. } = situation;
    let node = &view.declared_nodes()[card.node.index()];
    let liar = view.liars.iter().find(|liar| liar.node == card.node);
    let scale = area.height / CARD_HEIGHT;
    let part = |top: f64, height: f64| {
        Area::new(INSET, top * scale, area.width - 2.0 * INSET, height * scale)
    };
    // A crash erases the votes of others, but its own commit shows that it was prepared.
    let round = situation.round(&card.own);
    let was_prepared = !node.up && round.is_some_and(|it| it.commits[card.node.index()].is_some());
    let content = match (&card.twin, liar.and_then(|liar| liar.sides.as_ref())) {
        (Some(second), Some(sides)) => {
            twin::halves(situation, node.name, [&card.own, second], sides, part(23.0, 106.0))
        }
        _ => html! {
            <>
                { votes(situation, round, was_prepared, part(22.0, 68.0)) }
                { outcome(situation, card, liar, part(92.0, 19.0)) }
                { log(situation, &card.own, part(114.0, 16.0)) }
            </>
        },
    };
    let timer = situation.view_timer(session, card);
    let (look, _) = state(language, Lab::Pbft, node);
    html! {
        <g class={classes!("toned", state_class(look), liar.map(|_| "lying"))}>
            { rounded("body", area, 9.0) }
            { title(situation, node, card, liar.is_some(), timer, part(3.0, 19.0)) }
            <g class={classes!((!node.up).then_some("faded"))}>{ content }</g>
        </g>
    }
}

/// Draws a replica's name and role, and says whether it lies. In a view change, the time left on
/// its `timer` replaces the role.
fn title(
    situation: Situation<'_>,
    node: &NodeView,
    card: &ReplicaCard,
    is_lying: bool,
    timer: Option<String>,
    area: Area,
) -> Html {
    let (language, own) = (situation.language, &card.own);
    let is_running = node.up && !node.paused;
    let role = match state(language, Lab::Pbft, node).1 {
        _ if is_running && own.is_changing => tr!(language, "waiting"),
        role => role,
    };
    let view = own.view;
    let is_behind = is_running && !own.is_changing && view != situation.view_number();
    let (class, note) = match (is_lying, card.is_faulty) {
        (true, _) => {
            ("strong bad end", tr!(language, "lies", context = "verb, on a narrow card").to_owned())
        }
        (_, true) => ("bad end", tr!(language, "faulty").to_owned()),
        _ if is_behind => ("quiet end", say!(language, "view {view}")),
        _ => ("end", String::new()),
    };
    let size = (0.72 * area.height).min(area.width / 10.0);
    let at = |x: f64| Point::new(area.left + x, centre(area).y);
    let has_room = note.is_empty() || area.width > 130.0;
    let timer = timer.filter(|_| note.is_empty());
    let timer = timer.map(|left| language.with_label(tr!(language, "timer"), &left));
    let role = if has_room { timer.as_deref().unwrap_or(role) } else { "" };
    let indent = 1.5 * size.max(SMALL) + 7.0;
    let room = if timer.is_some() { area.width - indent } else { 80.0 };
    html! {
        <g>
            { text("strong start", at(1.0), &node.name.to_string(), size + 2.0, 40.0) }
            { text("role start", at(indent), role, size - 1.0, room) }
            { text(class, at(area.width - 1.0), &note, size - 1.0, 60.0) }
        </g>
    }
}

/// Draws the prepares and the commits that a replica has: one seat for each author.
fn votes(situation: Situation<'_>, round: Option<&Round>, was_prepared: bool, area: Area) -> Html {
    let (language, board) = (situation.language, situation.board);
    let count = real(board.replicas.len() as u64);
    let beside = area.width - LABEL_WIDTH - COUNT_WIDTH;
    let is_inline = beside >= WIDE_SEAT * count;
    let (left, width) =
        if is_inline { (area.left + LABEL_WIDTH, beside) } else { (area.left, area.width) };
    let pitch = width / count;
    let middle = |index: usize| left + pitch * (real(index as u64) + 0.5);
    let header = 0.19 * area.height;
    let height = (area.height - header) / 2.0;
    let author = |(index, card): (usize, &ReplicaCard)| {
        let name = situation.replica(card.node).to_string();
        let name = if pitch >= WIDE_SEAT { &name } else { &name[1..] };
        text("quiet", Point::new(middle(index), area.top + header / 2.0), name, SMALL, pitch)
    };
    let row = |label: &'static str, seats: Option<&Vec<Option<Tag>>>, top: f64| {
        let (label_y, seats_y, room) = if is_inline {
            (top + height / 2.0, top + height / 2.0, height - 4.0)
        } else {
            // A tall card keeps its rows apart, instead of growing its seats.
            let spare = (height - 33.0).max(0.0);
            (top + 5.0 + spare / 2.0, top + (height + 12.0) / 2.0, height - 13.0 - spare)
        };
        let side = room.min(0.9 * pitch);
        let seat = |index: usize| {
            let vote = seats.and_then(|seats| seats[index].as_ref());
            let place = Area::around(Point::new(middle(index), seats_y), (side, side));
            chip(vote, place, vote == round.and_then(|round| round.told.as_ref()))
        };
        let matching = round.zip(seats).map_or(0, |(round, seats)| round.matching(seats));
        let (class, tally) = if matching >= board.quorum as usize {
            ("strong good end", format!("{matching} ✓"))
        } else if was_prepared && label == "prepare" {
            ("strong good end", "✓".to_owned())
        } else {
            ("quiet end", format!("{matching}/{}", board.quorum))
        };
        let (end, word) = (area.left + area.width, words(Lab::Pbft).term(language, label));
        html! {
            <g data-votes={label}>
                { text("start", Point::new(area.left, label_y), word, SMALL, LABEL_WIDTH) }
                <g>{ for (0..board.replicas.len()).map(seat) }</g>
                { text(class, Point::new(end, label_y), &tally, SMALL + 1.0, COUNT_WIDTH) }
            </g>
        }
    };
    let from =
        if is_inline { tr!(language, "from", context = "before a list of senders") } else { "" };
    let start = Point::new(area.left, area.top + header / 2.0);
    html! {
        <g>
            { text("quiet start", start, from, SMALL, 40.0) }
            <g>{ for board.replicas.iter().enumerate().map(author) }</g>
            { row("prepare", round.map(|round| &round.prepares), area.top + header) }
            { row("commit", round.map(|round| &round.commits), area.top + header + height) }
        </g>
    }
}

/// Draws a replica's progress, or the way in which it alters its messages.
fn outcome(
    situation: Situation<'_>,
    card: &ReplicaCard,
    liar: Option<&LiarView>,
    area: Area,
) -> Html {
    let (class, words) =
        match liar.filter(|liar| !liar.towards.is_empty()).and_then(|liar| liar.edit) {
            Some(edit) => ("untrue", situation.language.edit(edit).to_owned()),
            None => situation.outcome(card),
        };
    html! {
        <g class={classes!("achieved", class)}>
            { rounded("plate", area, 5.0) }
            { centred("strong", area, &words, 0.66 * area.height) }
        </g>
    }
}

/// Draws the requests that a replica has executed under the latest numbers. A tick stands for
/// a number that its stable checkpoint covers.
fn log(situation: Situation<'_>, state: &ReplicaState, area: Area) -> Html {
    let is_wide = area.width > 150.0;
    let label = if is_wide { tr!(situation.language, "log") } else { "" };
    let start = if is_wide { 26.0 } else { 0.0 };
    let row = Area { left: area.left + start, width: area.width - start, ..area };
    let entry = |(round, column): (&Round, u8)| {
        let cell = row.column(column, 4);
        let side = cell.height.min(cell.width / 2.0);
        let place = Area::around(centre(cell), (side, side));
        let place = Area { left: cell.middle(), ..place };
        // A narrow cell has room for the last digits only.
        let number = round.number % if is_wide { 1_000 } else { 100 };
        let at = Point::new(cell.middle() - 2.0, centre(cell).y);
        let (number, is_stable) = (number.to_string(), round.number <= state.stable);
        html! {
            <g data-number={round.number.to_string()}>
                { text("quiet end", at, &number, SMALL, cell.width / 2.0) }
                if is_stable {
                    <g class="seat stable">
                        { rounded("cell", place, 2.0) }
                        { centred("strong", inset(place, -3.0, 0.0), "✓", SMALL) }
                    </g>
                } else {
                    { chip(executed(round), place, true) }
                }
            </g>
        }
    };
    let (language, last) = (situation.language, state.executed);
    html! {
        <g>
            <title>{ say!(language, "executed up to {last}") }</title>
            { text("quiet start", Point::new(area.left, centre(area).y), label, SMALL, start) }
            <g>{ for state.rounds.iter().zip(0..).map(entry) }</g>
        </g>
    }
}
