//! The places of a world's nodes: their effect on links, and the choices that name a place.
//!
//! A choice that names a place is one step. It affects the nodes that are there at that moment, and
//! is ignored if there are none. A node that moves stays up or down, its cut links stay cut, and
//! its messages in flight arrive as planned. The move is ignored if the new place has no round trip
//! to another node's place. Otherwise the node's links get the network's settings and the new
//! distances.

use super::bounds::Bounds;
use super::choice::{Choice, Refusal};
use super::event::EventId;
use super::network::LinkSettings;
use super::node_set::NodeSet;
use super::place::{Place, PlaceAction, RoundTrip, delay_us, round_trip_us};
use super::process::{NodeId, Process};
use super::world::World;

/// The place of each node of a world, and the user's round trips.
#[derive(Clone, Debug, Default)]
pub struct Geography {
    /// The place of each node, indexed by node. Nodes past the end have no place.
    places: Vec<Option<Place>>,
    round_trips: Vec<RoundTrip>,
    /// The nodes whose place has been cut off and not reconnected.
    cut_off: NodeSet,
}

impl Geography {
    /// Creates a geography from the place of each node, in the order of the nodes. Two places
    /// without a round trip are linked as if they were one.
    #[must_use]
    pub const fn new(places: Vec<Option<Place>>, round_trips: Vec<RoundTrip>) -> Self {
        Self { places, round_trips, cut_off: NodeSet::EMPTY }
    }
}

impl<P: Process> World<P> {
    /// Returns the place that a node is in now.
    #[must_use]
    pub fn place_of(&self, node: NodeId) -> Option<&Place> {
        self.geography.as_ref()?.places.get(node.index())?.as_ref()
    }

    /// Returns the nodes that are in a place now.
    #[must_use]
    pub fn nodes_in(&self, place: &Place) -> NodeSet {
        self.all().iter().filter(|node| self.place_of(*node) == Some(place)).collect()
    }

    /// Returns the nodes whose place has been cut off, and neither reconnected nor healed with all
    /// links.
    #[must_use]
    pub fn cut_off(&self) -> NodeSet {
        self.geography.as_ref().map_or(NodeSet::EMPTY, |geography| geography.cut_off)
    }

    fn all(&self) -> NodeSet {
        NodeSet::first(u8::try_from(self.nodes.len()).unwrap_or(u8::MAX))
    }

    /// Returns the round trip from a place to a node's place, in microseconds.
    fn round_trip_to(&self, place: &Place, node: NodeId) -> Option<u64> {
        round_trip_us(&self.geography.as_ref()?.round_trips, place, self.place_of(node)?)
    }

    /// Returns the settings that a link gets when it is given `settings`. Between two places, the
    /// distance replaces the world's initial delay, and is a lower bound for any other delay.
    #[must_use]
    #[inline(never)]
    pub fn over_distance(&self, from: NodeId, to: NodeId, settings: LinkSettings) -> LinkSettings {
        let trip_us = self.place_of(from).and_then(|place| self.round_trip_to(place, to));
        let Some(trip_us) = trip_us else { return settings };
        let Bounds { low: mut delay_min_us, high: mut delay_max_us } = delay_us(trip_us);
        let initial = &self.surroundings.network;
        if (settings.delay_min_us, settings.delay_max_us)
            != (initial.delay_min_us, initial.delay_max_us)
        {
            delay_min_us = delay_min_us.max(settings.delay_min_us);
            delay_max_us = delay_max_us.max(settings.delay_max_us);
        }
        LinkSettings { delay_min_us, delay_max_us, ..settings }
    }

    /// Gives the links between `node` and the other nodes the network's settings, over their
    /// distance.
    #[cold]
    pub(super) fn reset_links_of(&mut self, node: NodeId) {
        for peer in self.all().without(node).iter() {
            self.behave(node, peer, self.network());
            self.behave(peer, node, self.network());
        }
    }

    /// Returns the reason why `node` cannot move to `place`, if any.
    pub(super) fn refusal_to_locate(&self, node: NodeId, place: &Place) -> Option<Refusal> {
        let own = self.geography.as_ref().map_or(&[][..], |geography| &geography.round_trips);
        let is_unknown =
            |other: &Place| other != place && round_trip_us(own, place, other).is_none();
        let mut others = self.all().without(node).iter().filter_map(|peer| self.place_of(peer));
        others.any(is_unknown).then_some(Refusal::NoRoundTrip)
    }

    /// Moves a node to a place. Messages in flight arrive as planned, and cut links stay cut.
    pub(super) fn locate(&mut self, node: NodeId, place: Place) {
        let places = &mut self.geography.get_or_insert_default().places;
        while places.len() <= node.index() {
            places.push(None);
        }
        places[node.index()] = Some(place);
        self.reset_links_of(node);
    }

    /// Returns the nodes that an action on a place affects now.
    fn affected(&self, place: &Place, action: PlaceAction) -> NodeSet {
        let is_affected = |node: &NodeId| {
            action.is_about_links() || self.node(*node).up == (action == PlaceAction::PowerOff)
        };
        self.nodes_in(place).iter().filter(is_affected).collect()
    }

    /// Returns the reason why an action on a place does not apply now, if any.
    pub(super) fn refusal_at(&self, place: &Place, action: PlaceAction) -> Option<Refusal> {
        if self.nodes_in(place).is_empty() {
            return Some(Refusal::EmptyPlace);
        }
        let refusal = if action == PlaceAction::PowerOff { Refusal::Down } else { Refusal::Up };
        self.affected(place, action).is_empty().then_some(refusal)
    }

    /// Cuts a place off because of the event `cut_by`, or reconnects it if `cut_by` is `None`.
    pub(super) fn set_links_of_place(&mut self, place: &Place, cut_by: Option<EventId>) {
        let (inside, all) = (self.nodes_in(place), self.all());
        let Some(Geography { cut_off, .. }) = self.geography.as_deref_mut() else { return };
        let mut outside = all.minus(inside);
        if cut_by.is_some() {
            *cut_off = cut_off.union(inside);
        } else {
            *cut_off = cut_off.minus(inside);
            outside = outside.minus(*cut_off);
        }
        for node in inside.iter() {
            outside.iter().for_each(|peer| self.set_link(node, peer, true, cut_by));
        }
    }

    /// Records that no place is cut off any more.
    pub(super) fn forget_cut_off(&mut self) {
        if let Some(geography) = &mut self.geography {
            geography.cut_off = NodeSet::EMPTY;
        }
    }

    /// Returns the next crash or restart that a change of a place's power consists of, or `None` if
    /// `choice` is no such change or is complete.
    pub(super) fn next_part(&self, choice: &Choice<P::Operation>) -> Option<Choice<P::Operation>> {
        let Choice::AtPlace { place, action } = choice else { return None };
        choice.power_of(self.affected(place, *action).iter().next()?, Some(place))
    }
}
