//! One sequence number in PBFT: what each replica was told, has prepared and has executed, and what
//! the quorum of a view change has reported.

use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::ClientView;
use lockstep_core::labs::pbft::picture::{
    Board, Change, ReplicaCard, ReplicaState, Round, Stage, Tag,
};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use super::Closeup;
use super::frame::frame;
use super::sheet::{Sheet, band, cards, chip, discs, write};
use crate::player::stage::server::term_class;
use crate::shared::geometry::{Area, Body};
use crate::shared::picture::signs::{Lead, Outage};
use crate::shared::picture::{Font, Item, list};
use crate::shared::run::Run;
use crate::shared::words::{Language, say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height: |_| 0.0, places, draw };

/// The distance from the top to the first row, and from each row to the next.
const ROWS: (f64, f64) = (97.0, 52.0);

fn places(run: &Run, area: Area) -> Vec<Body> {
    let names = run.session.names();
    let clients = cards(band(area, 4.0, 24.0), names.clients);
    discs(band(area, 40.0, 36.0), names.servers).chain(clients).collect()
}

/// Returns the place, among the board's numbers, of the one that is shown: that of a disagreement,
/// or else the lowest that a running honest replica has not executed, or else the last.
fn shown(board: &Board, nodes: &[NodeView]) -> Option<usize> {
    let honest = board.replicas.iter().filter(|it| !it.is_faulty && nodes[it.node.index()].up);
    let open = honest.map(|it| it.own.executed + 1).min();
    let wanted = board.fork.as_ref().map(|fork| fork.number).or(open)?;
    board.numbers.iter().position(|it| *it >= wanted).or(board.numbers.len().checked_sub(1))
}

fn letter(language: Language, tag: &Tag) -> String {
    match tag {
        Tag::Request { .. } => tag.letter().map(String::from).unwrap_or_default(),
        Tag::Null => say!(language, "no-op"),
        Tag::Forged => say!(language, "forged"),
    }
}

/// Draws a request in its colour.
fn request(language: Language, tag: &Tag, area: Area, is_solid: bool) -> Item {
    let colour =
        if let Tag::Request { place, .. } = tag { term_class(4 * place) } else { classes!() };
    chip(
        classes!("is-request", colour, is_solid.then_some("is-solid")),
        area,
        17.0,
        &[&letter(language, tag), "?"],
    )
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let (language, view) = (sheet.language, &*sheet.run.scene.view);
    let Some(board) = view.picture::<Board>() else { return Vec::new() };
    let place = shown(board, view.declared_nodes());
    let number = place.map_or(1, |place| board.numbers[place]);
    let row = |nth: u8, heading: &str, cell: &dyn Fn(&Round, Area) -> Item| {
        let area = band(sheet.area, ROWS.0 + ROWS.1 * f64::from(nth), ROWS.1);
        let replica = |replica: &ReplicaCard| {
            let copies = Vec::from_iter([&replica.own].into_iter().chain(&replica.twin));
            let (column, count) =
                (column(sheet, area, replica.node.0), 1 + u8::from(replica.twin.is_some()));
            let copy = |(nth, state): (u8, &ReplicaState)| {
                Some(cell(state.rounds.get(place?)?, column.column(nth, count)))
            };
            list((0..).zip(copies).filter_map(copy))
        };
        list([heading_of(area, "", heading), list(board.replicas.iter().map(replica))])
    };
    let told = |round: &Round, area| {
        round.told.as_ref().map(|it| request(language, it, area, false)).into()
    };
    let prepared = |round: &Round, area: Area| match &round.prepared {
        Some(tag) if round.told.as_ref().is_none_or(|told| told == tag) => {
            request(language, tag, area, false)
        }
        _ if round.told.is_none() => Item::default(),
        _ => {
            let (count, needed) = (round.matching(&round.prepares), board.quorum);
            let forms = [say!(language, "votes: {count}/{needed}"), format!("{count}/{needed}")];
            chip("is-empty", area, 12.0, &[&forms[0], &forms[1]])
        }
    };
    let executed = |round: &Round, area| match &round.stage {
        Stage::Executed(tag) => request(language, tag, area, true),
        Stage::Checkpointed => chip("", area, 15.0, &["✓"]),
        _ => Item::default(),
    };
    let has_fork = board.fork.is_some() && !sheet.is_asking;
    let outcome = match has_fork {
        true => tr!(language, "Executed: not the same request!"),
        false => tr!(language, "Executed"),
    };
    let mut parts = vec![list(view.clients.iter().map(|it| client(sheet, board, it)))];
    parts.extend(view.declared_nodes().iter().map(|node| replica(sheet, board, node)));
    parts.extend([
        row(0, &say!(language, "Proposed for number {number}"), &told),
        row(1, tr!(language, "Prepared"), &prepared),
        row(2, outcome, &executed).class(has_fork.then_some("has-fork")),
        board.change.as_ref().map(|it| change(sheet, it, (number, board.quorum))).into(),
    ]);
    parts
}

fn heading_of(row: Area, class: &'static str, heading: &str) -> Item {
    write(class, band(row, 0.0, 16.0), Font::BOLD.sized(13.0).start(), &[heading]).class("heading")
}

/// Returns a replica's cell in a row.
fn column(sheet: &Sheet<'_>, row: Area, nth: u8) -> Area {
    let column = band(row, 19.0, 28.0).column(nth, sheet.run.session.names().servers);
    column.inset((column.width / 20.0).min(8.0), 0.0)
}

/// Draws a client with its request, and a tick once that is answered.
fn client(sheet: &Sheet<'_>, board: &Board, client: &ClientView) -> Item {
    let (language, node) = (sheet.language, client.name);
    let card = board.clients.iter().find(|it| it.node == client.node);
    let request = card.and_then(|it| it.request.as_ref()).map(|tag| letter(language, tag));
    let is_answered = client.last.as_ref().is_some_and(|it| it.answer.is_some());
    let words = match request {
        Some(request) if is_answered => say!(language, "{node}: {request} is done"),
        Some(request) => say!(language, "{node} waits for {request}"),
        None => node.to_string(),
    };
    let words = write(
        "",
        sheet.place(client.node).inset(4.0, 0.0),
        Font::PLAIN.sized(13.0),
        &[&words, &node.to_string()],
    );
    sheet.card(client.node, Outage::of(client.up, client.paused), vec![words])
}

fn replica(sheet: &Sheet<'_>, board: &Board, node: &NodeView) -> Item {
    let (language, outage) = (sheet.language, Outage::of(node.up, node.paused));
    let is_liar = sheet.run.scene.view.liars.iter().any(|liar| liar.node == node.node);
    let is_primary = board.primary == node.node;
    let (class, word) = match outage {
        Some(outage) => ("bad", outage.word(language)),
        None if is_liar => ("bad", tr!(language, "liar")),
        None if is_primary => ("", tr!(language, "primary")),
        None => ("", ""),
    };
    let below = band(sheet.area, 80.0, 15.0).column(node.node.0, sheet.run.session.names().servers);
    let word = (!word.is_empty()).then(|| write(class, below, Font::BOLD, &[word, "·"]));
    list([sheet.disc(node.node, outage, is_primary.then_some(Lead::Current)), word.into()])
}

/// Frames the replicas that ask for the newest view, each with its report on a number.
fn change(
    sheet: &Sheet<'_>,
    Change { view, reports }: &Change,
    (number, needed): (u64, u32),
) -> Item {
    let (language, area) = (sheet.language, band(sheet.area, ROWS.0 + 3.0 * ROWS.1, ROWS.1));
    let authors: NodeSet = reports.iter().map(|(author, _)| *author).collect();
    let count = authors.len();
    let (class, heading) = match count >= needed {
        true => ("is-second", say!(language, "A quorum asks for view {view}, and reports:")),
        false => {
            ("is-short", say!(language, "{count} of {needed} ask for view {view}, and report:"))
        }
    };
    let report = |(author, prepared): &(NodeId, Vec<(u64, Tag)>)| {
        let cell = column(sheet, area, author.0).inset(2.0, 0.0).shifted(0.0, 3.0);
        match prepared.iter().find(|it| it.0 == number) {
            Some((_, tag)) => request(language, tag, cell, false),
            None => chip(
                "is-empty",
                cell,
                12.0,
                &[tr!(language, "nothing", context = "no value is stored"), "–"],
            ),
        }
    };
    let outline =
        frame(class, authors, (band(area, 18.0, 36.0), sheet.run.session.names().servers), false);
    list([heading_of(area, "tinted", &heading), outline, list(reports.iter().map(report))])
        .class(class)
}
