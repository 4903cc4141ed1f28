//! A message in the ring's picture: its place, its broker, and its shape.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::view::MessageItem;
use lockstep_core::scenario::{Caption, Question};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;
use yew::{Classes, classes};

use super::circle::{push, turn};
use crate::labs::Shown;
use crate::labs::queue::named;
use crate::labs::queue::progress::is_rebalancing;
use crate::labs::queue::view::short;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, group, path, text};

/// The most messages that are drawn as envelopes.
pub(super) const MAX_ENVELOPES: usize = 60;
/// The most messages that all have a label.
const MAX_ALL_LABELLED: usize = 12;
/// The size of an envelope with a short label, and of one without a label.
pub(super) const LABELLED: (f64, f64) = (24.0, 20.0);
pub(super) const PLAIN: (f64, f64) = (14.0, 10.0);

/// The importance of a message's label. Where room is short, the lower ones are left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// The message needs no label.
    Plain,
    /// It has moved or is misplaced, or there are only few messages.
    Notable,
    /// The story's step is about it, or the reader follows it.
    Named,
}

/// An unfinished message. Brokers are given by their numbers in the kernel.
#[derive(Clone, Debug)]
pub(super) struct Envelope<'a> {
    pub(super) name: &'a str,
    pub(super) label: String,
    pub(super) transaction: Option<Transaction>,
    /// Its place on the ring.
    pub(super) turn: f64,
    /// The broker that the newest ring assigns it to.
    pub(super) owner: u8,
    /// The broker that stores it. This is the owner, once that has a copy.
    pub(super) holder: u8,
    /// Its owner before the last change of the members, if that was another broker.
    pub(super) from: Option<u8>,
    /// Whether its owner lacks it, although no handover is under way.
    pub(super) is_misplaced: bool,
    pub(super) rank: Rank,
}

/// Lists the unfinished messages of a view.
pub(super) fn list<'a>(shown: &Shown<'_>, view: &'a QueueView) -> Vec<Envelope<'a>> {
    let names = shown.run.session.names();
    let number = |broker: NodeName| names.id(broker).map_or(0, |node| node.0);
    let moves = view.placement.change.as_ref().map_or(&[][..], |change| &change.moves);
    let (lit, is_settled) = (shown.lit_transaction(), !is_rebalancing(view));
    let undone = || view.messages.iter().filter(|message| message.state.is_undone());
    let are_few = undone().count() <= MAX_ALL_LABELLED;
    let describe = |message: &'a MessageItem| {
        let from = moves.iter().find(|(name, _)| *name == message.name).map(|(_, from)| *from);
        let has_copy = |broker: &NodeName| message.copies.contains(broker);
        let holder = [Some(message.owner), from].into_iter().flatten().find(has_copy);
        let holder = holder.or(message.copies.first().copied()).filter(|_| message.promised);
        let holder = holder.unwrap_or(message.owner);
        let is_misplaced = is_settled && holder != message.owner;
        let transaction = named(names, &message.name);
        let is_named = shown.step.is_some_and(|step| is_about(step, &message.name));
        let rank = if is_named || lit.is_some() && lit == transaction {
            Rank::Named
        } else if are_few || is_misplaced || from.is_some() {
            Rank::Notable
        } else {
            Rank::Plain
        };
        Envelope {
            name: &message.name,
            label: short(names, &message.name),
            transaction,
            turn: turn(message.point),
            owner: number(message.owner),
            holder: number(holder),
            from: from.map(number),
            is_misplaced,
            rank,
        }
    };
    undone().map(describe).collect()
}

/// Merges messages with the same hash, such as those of a group, into one counted envelope.
pub(super) fn stacked<'a>(envelopes: &[Envelope<'a>]) -> Vec<Envelope<'a>> {
    let mut stacks: Vec<(Envelope<'a>, usize)> = Vec::new();
    for envelope in envelopes {
        match stacks.iter_mut().find(|(top, _)| top.turn.to_bits() == envelope.turn.to_bits()) {
            Some((top, count)) => {
                *count += 1;
                top.label = format!("×{count}");
                top.rank = top.rank.max(envelope.rank).max(Rank::Notable);
            }
            None => stacks.push((envelope.clone(), 1)),
        }
    }
    stacks.into_iter().map(|(top, _)| top).collect()
}

/// Tells whether a step asks or states something about a message.
fn is_about(step: &Caption, name: &str) -> bool {
    let asked = step.ask.as_ref().and_then(Question::query).map(String::as_str);
    let mut queries = step.expect.iter().map(|(query, _)| query.as_str()).chain(asked);
    queries.any(|query| query.strip_suffix(name).is_some_and(|rest| rest.ends_with(' ')))
}

impl Envelope<'_> {
    /// Returns the classes that colour it. `subject` is the highlighted broker.
    pub(super) fn class(&self, subject: Option<NodeId>) -> Classes {
        let tone = match self {
            Self { is_misplaced: true, .. } => "is-misplaced",
            Self { from: Some(_), .. } => "is-moved",
            _ if subject == Some(NodeId(self.owner)) => "is-subject",
            _ => "is-staying",
        };
        classes!(tone, (self.rank == Rank::Named).then_some("is-named"))
    }

    /// Returns its size with its label.
    pub(super) fn labelled_size(&self) -> (f64, f64) {
        ((Font::BOLD.width(&self.label) + 7.0).max(LABELLED.0), LABELLED.1)
    }

    /// Draws it around the origin. A size that is high enough gets the label.
    pub(super) fn shape(&self, (wide, high): (f64, f64)) -> Item {
        let has_label = high >= LABELLED.1;
        let (x, y) = (wide / 2.0, high / 2.0);
        let mut outline = String::new();
        let corners = [("M", -x, -y), ("L", x, -y), ("L", x, y), ("L", -x, y), ("L", -x, -y)];
        // The flap runs in the same direction as the outline, so that it leaves no hole.
        let tip = if has_label { 4.5 - y } else { 0.0 };
        let flap = [("M", x, -y), ("L", 0.0, tip), ("L", -x, -y)];
        for (command, x, y) in corners.into_iter().chain(flap.into_iter().filter(|_| wide > 6.0)) {
            push(&mut outline, command, Point::new(x, y));
        }
        let paper = path("", outline).filling(Area::around(Point::ORIGIN, (wide, high)));
        let label = has_label.then(|| text("", Point::new(0.0, 2.4), Font::BOLD, &self.label));
        group("mail", [paper.role(Role::Sign), label.into()]).key(self.name)
    }
}
