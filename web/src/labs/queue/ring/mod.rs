//! The queue lab's second picture: the hash ring, and the messages that move when it changes.
//!
//! - `choice`: whether the lines or the ring are shown;
//! - `geometry`, `circle`: the layout, and places on a circle;
//! - `envelope`: a message's state and shape;
//! - `arcs`, `orbit`: the ring with its points, and the messages around it;
//! - `rows`, `shelves`: the nodes, and each broker's messages;
//! - `summary`: the number of messages that move, and the comparison with modulo;
//! - `controls`: the switch between the pictures, and the buttons.

mod arcs;
mod choice;
mod circle;
mod controls;
mod envelope;
mod geometry;
mod orbit;
mod rows;
mod shelves;
mod summary;
#[cfg(test)]
mod tests;
mod words;

use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::placement::MembershipChange;
use lockstep_core::labs::queue::protocol::ring::Placement;
use lockstep_core::labs::queue::view::BrokerView;
use lockstep_core::sim::process::NodeId;
use yew::{Classes, classes};

pub(super) use self::choice::{arrange, wanted};
pub(super) use self::controls::switch;
pub(super) use self::geometry::{lane, layout};

use self::envelope::Envelope;
use self::geometry::RingPlaces;
use crate::labs::queue::own;
use crate::labs::{Action, Shown};
use crate::shared::geometry::Layout;
use crate::shared::picture::{Item, group, list};
use crate::shared::run::Selection;
use crate::shared::ui::Page;

/// Tells whether a layout is that of the ring.
pub(crate) fn is_shown(layout: &Layout) -> bool {
    geometry::places(layout).is_some()
}

/// The inputs of the picture's parts.
struct Picture<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    view: &'a QueueView,
    places: &'a RingPlaces,
    /// The last change of the members.
    change: Option<&'a MembershipChange>,
    /// The broker whose arcs are highlighted: the selected one, or the one that a story is about.
    subject: Option<NodeId>,
    /// The listed unfinished messages, oldest first.
    envelopes: Vec<Envelope<'a>>,
}

impl Picture<'_> {
    /// Tells whether messages are placed on a circle, which they are not by modulo or jump hash.
    const fn has_circle(&self) -> bool {
        matches!(self.view.placement.algorithm, Placement::Ring | Placement::Bounded)
    }

    /// Returns the classes that give a broker its colour, and highlight the subject's arcs.
    fn hue(&self, broker: NodeId) -> Classes {
        classes!(
            format!("hue-{}", broker.0),
            (Some(broker) == self.subject).then_some("is-subject")
        )
    }

    /// Tells whether the picture offers to change the ring. It does not at a story's question.
    fn has_buttons(&self) -> bool {
        !self.places.is_narrow && self.shown.step.is_none_or(|step| step.ask.is_none())
    }
}

/// Describes the ring for a screen reader, if the layout is for it.
pub(super) fn lines(shown: &Shown<'_>) -> Option<Vec<String>> {
    geometry::places(&shown.run.scene.layout)?;
    let (language, names) = (shown.language, shown.run.session.names());
    let view = own(&shown.run.scene.view);
    let envelopes = envelope::list(shown, view);
    let row = |broker: &BrokerView| {
        let (count, unit) = language.ring_waiting(view.placement.loads[broker.node.index()]);
        let held = envelopes.iter().filter(|it| it.holder == broker.node.0).map(|it| &it.label);
        let held = language.enumerated(held.take(envelope::MAX_ENVELOPES));
        language.with_facts(&language.ring_broker_title(broker), &[format!("{count} {unit}"), held])
    };
    let mut lines = vec![language.ring_rule(view)];
    lines.extend(view.brokers.iter().map(row));
    if let Some(change) = view.placement.change.as_ref().filter(|change| change.all > 0) {
        let [(_, actual), (rival, moved)] = summary::shares(shown, view, change);
        let (count, unit) = language.ring_moved(actual, change.all, true);
        lines.push(
            language.clauses(
                [
                    language.ring_event(change, names).unwrap_or_default(),
                    format!("{count} {unit}"),
                    format!(
                        "{} {}",
                        language.ring_placement(rival),
                        language.ring_share(moved, true)
                    ),
                ]
                .iter()
                .filter(|it| !it.is_empty()),
            ),
        );
    }
    Some(lines)
}

/// Draws the ring, if the layout is for it.
pub(super) fn picture(shown: &Shown<'_>, page: &Page<Action>) -> Option<Item> {
    let run = shown.run;
    let (places, view) = (geometry::places(&run.scene.layout)?, own(&run.scene.view));
    let change = view.placement.change.as_ref();
    let subject = match run.selection {
        Some(Selection::Node(node)) if node.index() < view.brokers.len() => Some(node),
        _ => choice::subject(run).filter(|_| change.is_none()),
    };
    let subject = subject.filter(|node| view.brokers.get(node.index()).is_some_and(|it| it.member));
    let envelopes = envelope::list(shown, view);
    let picture = Picture { shown, page, view, places, change, subject, envelopes };
    let circle = picture.has_circle().then(|| list([picture.arcs(), picture.orbit()]));
    Some(group(
        "hash-ring",
        [
            circle.into(),
            picture.summary(),
            picture.points_control(),
            picture.rows(),
            picture.shelves(),
            picture.comparison(),
        ],
    ))
}
