//! Draws a replica's card: the votes that it has received, its outcome and its log.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::LiarView;
use lockstep_core::labs::pbft::picture::{ReplicaCard, ReplicaState, Round, Tag};

use crate::labs::declared::node::{card_of, clear_of_badge, tone};
use crate::labs::declared::shapes::{SMALL, heading, plate, strip, write};
use crate::labs::declared::state;
use crate::labs::pbft::geometry::{self, BRIEF_HEIGHT, CARD_HEIGHT};
use crate::labs::pbft::request::chip;
use crate::labs::pbft::situation::{Situation, executed};
use crate::labs::pbft::twin;
use crate::labs::{Action, Shown};
use crate::player::stage::node::Node;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture;
use crate::shared::picture::signs::Lead;
use crate::shared::picture::{Font, Item, list, text};
use crate::shared::ui::Page;
use crate::shared::words::number::real;
use crate::shared::words::{say, tr, words};

/// The distance from a card's edge to its contents.
const INSET: f64 = 6.0;
/// The least width of a title that stands beside the outcome.
const NAME_WIDTH: f64 = 56.0;
/// The widths of a row's label and count, where they stand beside its seats.
const LABEL_WIDTH: f64 = 51.0;
const COUNT_WIDTH: f64 = 27.0;
/// The least width of a seat that has them beside it, and has its author's full name above it.
const WIDE_SEAT: f64 = 21.0;

/// Draws a replica.
pub(super) fn card(
    shown: &Shown<'_>,
    page: &Page<Action>,
    situation: Situation<'_>,
    card: &ReplicaCard,
) -> Item {
    let (figure, area) = card_of(shown, card.node);
    let Situation { language, view, .. } = situation;
    let node = &view.declared_nodes()[card.node.index()];
    let liar = view.liars.iter().find(|liar| liar.node == card.node);
    let is_brief = geometry::places(&shown.run.scene.layout).is_some_and(|it| it.are_brief);
    let height = if is_brief { BRIEF_HEIGHT } else { CARD_HEIGHT };
    let scale = area.height / height;
    let part = |top: f64, height: f64| Area {
        top: area.top + top * scale,
        height: height * scale,
        ..area.inset(INSET, 0.0)
    };
    // A crash erases the votes of others, but its own commit shows that it was prepared.
    let round = situation.round(&card.own);
    let was_prepared = !node.up && round.is_some_and(|it| it.commits[card.node.index()].is_some());
    let mut first = clear_of_badge(figure, part(3.0, 19.0));
    let size = (0.72 * first.height).min(first.width / 10.0);
    let (class, achieved) = outcome(situation, card, liar);
    let content = match (&card.twin, liar.and_then(|liar| liar.sides.as_ref())) {
        (Some(second), Some(sides)) => twin::halves(
            situation,
            node.name,
            [&card.own, second],
            sides,
            part(23.0, height - 28.0),
        ),
        _ if is_brief => {
            let size = 12.0 * scale.min(1.1);
            let width = Font::BOLD.sized(size).width(&achieved) + 6.0;
            let width = width.min(first.width - NAME_WIDTH * scale);
            let place = Area { left: first.right() - width, width, ..first }.inset(0.0, 1.0);
            first.width -= width + 3.0;
            let votes = votes(situation, round, was_prepared, part(23.0, 68.0));
            list([votes, outcome_plate(class, &achieved, place, size)])
        }
        _ => list([
            votes(situation, round, was_prepared, part(22.0, 68.0)),
            outcome_plate(
                class,
                &achieved,
                part(92.0, 19.0),
                (12.5 * scale).min(0.125 * (area.width - 7.0)),
            ),
            log(situation, &card.own, part(114.0, 16.0)),
        ]),
    };
    let timer = situation.view_timer(&shown.run.session, card);
    let (look, _) = state(language, Lab::Pbft, node);
    let lead = if card.own.view < situation.view_number() { Lead::Stale } else { Lead::Current };
    let figure = Node { lead: (look == LaneState::Leader).then_some(lead), ..figure };
    let title = title(situation, node, card, liar.is_some(), timer, (first, size));
    let content = content.class((!node.up).then_some("faded"));
    shown.node(page, figure, [title, content]).class(tone(look)).class(liar.map(|_| "lying"))
}

/// Draws a replica's name and role, and says whether it lies. While it waits, the time left on
/// its `timer` replaces the role.
fn title(
    situation: Situation<'_>,
    node: &NodeView,
    card: &ReplicaCard,
    is_lying: bool,
    timer: Option<String>,
    (area, size): (Area, f64),
) -> Item {
    let (language, own) = (situation.language, &card.own);
    let is_running = node.up && !node.paused;
    let role = match state(language, Lab::Pbft, node).1 {
        _ if is_running && own.is_changing => tr!(language, "waiting"),
        role => role,
    };
    let view = own.view;
    let is_behind = is_running && !own.is_changing && view != situation.view_number();
    let (class, note) = match (is_lying, card.is_faulty) {
        (true, _) => ("bad", tr!(language, "lies", context = "verb, on a narrow card").to_owned()),
        (_, true) => ("bad", tr!(language, "faulty").to_owned()),
        _ if is_behind => ("quiet", say!(language, "view {view}")),
        _ => ("", String::new()),
    };
    let font = Font { is_bold: is_lying, ..Font::PLAIN.sized((size - 1.0).max(SMALL)).end() };
    let timer = timer.filter(|_| note.is_empty());
    let long = timer.as_ref().map(|left| language.with_label(tr!(language, "timer"), left));
    // On a narrow card, the note takes the role's place.
    let short = timer.as_deref().unwrap_or(if note.is_empty() { role } else { "" });
    let rest = Area { width: area.width - font.width(&note) - 4.0, ..area.shifted(1.0, 0.0) };
    list([
        heading(
            rest,
            size + 1.0,
            &node.name.to_string(),
            &[long.as_deref().unwrap_or(role), short, ""],
        ),
        write(class, area, font, &[&note]),
    ])
}

/// Draws the prepares and the commits that a replica has: one seat for each author.
fn votes(situation: Situation<'_>, round: Option<&Round>, was_prepared: bool, area: Area) -> Item {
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
        text("quiet", Point::new(middle(index), area.top + header / 2.0), Font::PLAIN, name)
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
            ("good", format!("{matching} ✓"))
        } else if was_prepared && label == "prepare" {
            ("good", "✓".to_owned())
        } else {
            ("quiet", format!("{matching}/{}", board.quorum))
        };
        let (ends, word) =
            (strip(area, label_y - area.top), words(Lab::Pbft).term(language, label));
        let font = Font { is_bold: class == "good", ..Font::PLAIN.end() };
        list([
            write("", ends, Font::PLAIN.start(), &[word]),
            list((0..board.replicas.len()).map(seat)),
            write(class, ends, font, &[&tally]),
        ])
        .with("data-votes", label)
    };
    let from =
        if is_inline { tr!(language, "from", context = "before a list of senders") } else { "" };
    list([
        write("quiet", strip(area, header / 2.0), Font::PLAIN.start(), &[from]),
        list(board.replicas.iter().enumerate().map(author)),
        row("prepare", round.map(|round| &round.prepares), area.top + header),
        row("commit", round.map(|round| &round.commits), area.top + header + height),
    ])
}

/// Tells a replica's progress, or the way in which it alters its messages, with a class.
fn outcome(
    situation: Situation<'_>,
    card: &ReplicaCard,
    liar: Option<&LiarView>,
) -> (&'static str, String) {
    match liar.filter(|liar| !liar.towards.is_empty()).and_then(|liar| liar.edit) {
        Some(edit) => ("untrue", situation.language.edit(edit).to_owned()),
        None => situation.outcome(card),
    }
}

fn outcome_plate(class: &'static str, words: &str, area: Area, size: f64) -> Item {
    let area = area.inset(-2.5, 0.0);
    plate("achieved", area, 5.0, write("", area, Font::BOLD.sized(size), &[words])).class(class)
}

/// Draws the requests that a replica has executed under the latest numbers. A tick stands for
/// a number that its stable checkpoint covers.
fn log(situation: Situation<'_>, state: &ReplicaState, area: Area) -> Item {
    let is_wide = area.width > 150.0;
    let label = if is_wide { tr!(situation.language, "log") } else { "" };
    let start = if is_wide { Font::PLAIN.width(label) + 4.0 } else { 0.0 };
    let row = Area { left: area.left + start, width: area.width - start, ..area };
    let entry = |(round, column): (&Round, u8)| {
        let cell = row.column(column, 4);
        let side = cell.height.min(cell.width / 2.0);
        let place = Area::around(cell.centre(), (side, side));
        let place = Area { left: cell.middle(), ..place };
        // A narrow cell has room for the last digits only.
        let number = round.number % if is_wide { 1_000 } else { 100 };
        let at = Point::new(cell.middle() - 2.0, cell.centre().y);
        let sign = if round.number <= state.stable {
            plate("seat stable", place, 2.0, text("", place.centre(), Font::BOLD, "✓"))
        } else {
            chip(executed(round), place, true)
        };
        list([text("quiet", at, Font::PLAIN.end(), &number.to_string()), sign])
            .with("data-number", round.number.to_string())
    };
    let (language, last) = (situation.language, state.executed);
    list([
        picture::title(say!(language, "executed up to {last}")),
        write("quiet", area, Font::PLAIN.start(), &[label]),
        list(state.rounds.iter().zip(0..).map(entry)),
    ])
}
