//! Draws the cards of the clients, the coordinator and the acceptors.

use lockstep_core::check::LaneState;
use lockstep_core::lab::declared::NodeView;
use lockstep_core::labs::commit::picture::{AcceptorView, ClientView};
use lockstep_core::labs::commit::protocol::coordinator::Phase;
use lockstep_core::labs::commit::protocol::{Answer, Outcome, Variant};
use lockstep_core::labs::commit::{State, ballot_text};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;

use crate::labs::commit::situation::Situation;
use crate::labs::commit::{by_hand, decision, participant, term};
use crate::labs::declared::node::{card_of, clear_of_badge, tone};
use crate::labs::declared::shapes::{SMALL, centred, heading, strip, write};
use crate::labs::{Action, Shown};
use crate::player::stage::node::Node;
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, list, paragraph};
use crate::shared::ui::Page;
use crate::shared::words::{say, tr};

/// The distance from a card's edge to its text.
pub(super) const INSET: f64 = 7.0;
/// The distance between the lines of a card.
const LINE: f64 = 14.5;

/// The texts and signs on a card, and the state that gives it its colour.
type Face = (Option<State>, Item);

/// Draws every node.
pub(super) fn all(shown: &Shown<'_>, page: &Page<Action>, situation: Situation<'_>) -> Vec<Item> {
    let scene = situation.scene;
    let node = |id: NodeId, draw: &dyn Fn(Node, Area) -> Face| {
        let (card, area) = card_of(shown, id);
        let (state, face) = draw(card, area);
        let state = state.filter(|_| situation.node(id).up);
        let look = state.map_or(LaneState::Down, |state| state.row().look.lane_state());
        shown.node(page, card, [face]).class(tone(look))
    };
    let mut all = Vec::new();
    for view in &scene.clients {
        all.push(node(view.node, &|card, area| client(situation, card, view, area)));
    }
    let wiring = by_hand::wiring(&shown.run.scene.layout);
    all.push(node(scene.coordinator.node, &|card, area| {
        let width = wiring.map_or(area.width, |it| it.coordinator_face);
        coordinator(shown, situation, situation.node(card.id), Area { width, ..area })
    }));
    for view in &scene.acceptors {
        all.push(node(view.node, &|card, area| acceptor(situation, card, view, area)));
    }
    for view in &scene.participants {
        all.push(node(view.node, &|card, area| match wiring {
            Some(wiring) => (view.memory, by_hand::card(situation, wiring, (card, view), area)),
            None => (view.memory, participant::card(shown.run, situation, card, view, area)),
        }));
    }
    all
}

/// Draws a client: its oldest open request and its latest answers, as far as they have room.
fn client(situation: Situation<'_>, card: Node, view: &ClientView, area: Area) -> Face {
    let language = situation.language;
    let entry =
        |id, class, word, sign| (id, class, [format!("{id} {word}"), format!("{id} {sign}")]);
    let open = view.waiting.iter().map(|id| entry(*id, "", term(language, "waiting"), "…"));
    let answered = view.answers.iter().rev().map(|(transaction, answer)| {
        let (id, state) = (transaction.id, |outcome| term(language, State::from(outcome).name()));
        match *answer {
            Answer::Transfer(it @ Outcome::Committed) => entry(id, "good", state(it), "✓"),
            Answer::Transfer(it @ Outcome::Aborted) => entry(id, "aborted", state(it), "✕"),
            Answer::Locked => entry(id, "aborted", term(language, "locked"), "✕"),
            Answer::Balance(sum) => (id, "", [format!("{id} = {sum}"), format!("={sum}")]),
        }
    });
    let inner = Area { left: area.left + INSET, width: area.width - INSET - 2.0, ..area };
    let rows = (1..).map(|row| strip(inner, 9.5 + f64::from(row) * LINE));
    let rows: Vec<_> = rows.take_while(|row| row.top + 5.0 < area.bottom()).collect();
    let mut lines: Vec<_> = open.chain(answered).take(rows.len()).collect();
    arrange(&mut lines, |(id, ..)| (id.0.into(), 0));
    let texts = lines.iter().zip(rows).map(|((_, class, [long, short]), row)| {
        write(class, row, Font::PLAIN.start(), &[long, short])
    });
    let name = situation.node(card.id).name.to_string();
    let role = card.outage.map_or(tr!(language, "client"), |it| it.word(language));
    let title = heading(clear_of_badge(card, strip(inner, 9.5)), SMALL, &name, &[role, ""]);
    (Some(State::Idle), list([title, list(texts)]))
}

/// Draws the coordinator: its phase or decision, the replies that it has, and its disk. While
/// it waits for votes, its disk is empty and its timeout has that line.
fn coordinator(shown: &Shown<'_>, situation: Situation<'_>, node: &NodeView, area: Area) -> Face {
    let (state, [status, replies, disk]) = coordinator_texts(situation, node);
    let Situation { language, view, scene } = situation;
    let is_voting = matches!(scene.coordinator.round, Some((Phase::Voting, _))) && !view.manual;
    let timer = shown.run.session.timers(node.node).pop().filter(|_| is_voting && !node.paused);
    let [has_records, has_times] =
        [Element::Records, Element::Times].map(|part| shown.run.draws(part));
    let disk = if has_records { disk } else { String::new() };
    let last = timer.filter(|_| has_times).map_or(disk, |(_, countdown)| {
        let left = language.duration(countdown.due_us.saturating_sub(view.time_us) / 1_000 * 1_000);
        say!(language, "timeout: {left}")
    });
    // Without a last line, the others spread over the card.
    let spread = if has_records || has_times { 1.0 } else { 1.27 };
    let row = |fraction: f64| strip(area, spread * fraction * area.height);
    let texts = [
        centred("", row(0.15), Font::BOLD, &situation.language.node_label(node.name)),
        centred("state", row(0.39), Font::BOLD.sized(16.0), &status),
        centred("", row(0.63), Font::PLAIN, &replies),
        centred("quiet", row(0.85), Font::PLAIN, &last),
    ];
    (state, list(texts))
}

/// Returns the coordinator's state, and the texts on its phase, its replies and its disk.
pub(super) fn coordinator_texts(
    situation: Situation<'_>,
    node: &NodeView,
) -> (Option<State>, [String; 3]) {
    let Situation { language, scene, .. } = situation;
    let view = scene.coordinator;
    let (state, status) = match (view.memory, view.round) {
        _ if !node.up => (None, tr!(language, "down")),
        _ if node.paused => (Some(State::Idle), tr!(language, "paused")),
        (Some(outcome), _) => (Some(outcome.into()), decision(language, outcome)),
        (_, Some((Phase::PreCommitting, _))) => (Some(State::Waiting), tr!(language, "pre-commit")),
        (_, Some((Phase::Proposing, _))) => (Some(State::Waiting), tr!(language, "proposing")),
        (_, Some(_)) => (Some(State::Waiting), tr!(language, "voting")),
        (None, None) => (Some(State::Idle), term(language, State::Idle.name())),
    };
    let voters = scene.focus.map_or(0, |focus| focus.transaction.participants().len() as usize);
    let replies = view.round.map(|(phase, replies)| {
        let (count, acceptors) = (replies.len(), scene.acceptors.len());
        match phase {
            Phase::Voting => {
                say!(language, "received: {count} of {voters}")
            }
            Phase::Proposing => say!(language, "accepted: {count} of {acceptors}"),
            Phase::PreCommitting | Phase::Committing => {
                say!(language, "ack: {count} of {voters}")
            }
        }
    });
    let is_over = view.memory == Some(Outcome::Committed) && view.round.is_none();
    let disk = match (scene.variant, view.is_logged) {
        (Variant::Replicated, _) => tr!(language, "disk: unused"),
        (_, true) => tr!(language, "disk: commit"),
        // The coordinator drops its commit record once all participants have acknowledged it.
        (_, false) if is_over => tr!(language, "disk: no longer needed"),
        (_, false) => tr!(language, "disk: no record"),
    };
    (state, [status.to_owned(), replies.unwrap_or_default(), disk.to_owned()])
}

/// Draws an acceptor: its vote, and the ballot of that vote or of a later promise.
fn acceptor(situation: Situation<'_>, card: Node, view: &AcceptorView, area: Area) -> Face {
    let (language, name) = (situation.language, situation.node(card.id).name.to_string());
    let (vote, promised) = (view.disk.vote, view.disk.promised);
    let ballot = promised.map(|ballot| {
        let is_voted = vote.is_some_and(|vote| vote.ballot == ballot);
        let kind = if is_voted { tr!(language, "ballot") } else { term(language, "promise") };
        let (number, top) = (ballot_text(ballot), area.top + 2.0 * LINE + 2.0);
        let rest = Area { top, height: area.bottom() - top, ..area.inset(2.0, 0.0) };
        paragraph("quiet", rest, Font::PLAIN, &[&format!("{kind} {number}"), &number])
    });
    let value = vote
        .map_or(tr!(language, "no vote", context = "an acceptor has not voted"), |vote| {
            decision(language, vote.value)
        });
    let first = clear_of_badge(card, strip(area.inset(3.0, 0.0), 9.0));
    let title = match card.outage {
        Some(outage) => heading(first.inset(3.0, 0.0), SMALL, &name, &[outage.word(language), ""]),
        None => write("", first, Font::BOLD, &[&say!(language, "{name} · acceptor"), &name]),
    };
    let value = centred("tone", strip(area, 9.0 + LINE), Font::BOLD.sized(13.0), value);
    (Some(vote.map_or(State::Idle, |vote| vote.value.into())), list([title, value, ballot.into()]))
}
