//! The places of a configuration: where each node is, and the user's own round trips.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::geography::Geography;
use lockstep_kernel::place::{CITIES, Place, RoundTrip, round_trip_us};

use super::fields::LONGEST_DELAY_US;
use super::{ConfigProblem, Constraint};
use crate::lab::{Names, NodeName};

/// The bounds of a round trip, in microseconds. Half of it is a valid delay.
pub const ROUND_TRIP_US: Bounds = Bounds::new(2, LONGEST_DELAY_US);
/// The maximum number of the user's own round trips: enough for every pair of 16 places.
pub const MAX_ROUND_TRIPS: usize = 120;

/// The places of a run's nodes at its start. The default places no node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Places {
    /// The nodes that have a place, sorted by name. [`Self::put`] keeps the order.
    pub nodes: Vec<(NodeName, Place)>,
    /// The user's round trips, sorted by their places. They replace the published ones.
    /// [`Self::set_round_trip`] keeps the order.
    pub round_trips: Vec<RoundTrip>,
}

impl Places {
    /// Tells whether no node has a place.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// Returns the place of a node.
    #[must_use]
    pub fn of(&self, node: NodeName) -> Option<Place> {
        self.nodes.iter().find(|(name, _)| *name == node).map(|(_, place)| *place)
    }

    /// Puts a node in a place, or in none.
    pub fn put(&mut self, node: NodeName, place: Option<Place>) {
        self.nodes.retain(|(name, _)| *name != node);
        if let Some(place) = place {
            self.nodes.insert(self.nodes.partition_point(|(name, _)| *name < node), (node, place));
        }
    }

    /// Removes the places of nodes that do not exist. Call it after changing the number of nodes.
    pub fn retain(&mut self, names: Names) {
        self.nodes.retain(|(name, _)| names.id(*name).is_some());
    }

    /// Returns the round trip between two different places in microseconds: the user's, or else the
    /// published one. Returns `None` if there is neither, or if the places are the same.
    #[must_use]
    pub fn round_trip_us(&self, one: Place, other: Place) -> Option<u64> {
        round_trip_us(&self.round_trips, &one, &other)
    }

    /// Sets the user's round trip between two places, in microseconds, or removes it.
    pub fn set_round_trip(&mut self, one: Place, other: Place, time_us: Option<u64>) {
        let between = [one.min(other), one.max(other)];
        self.round_trips.retain(|trip| trip.between != between);
        if let Some(time_us) = time_us {
            let index = self.round_trips.partition_point(|trip| trip.between < between);
            self.round_trips.insert(index, RoundTrip { between, time_us });
        }
    }

    /// Lists the places that have a node, in the order of their first nodes.
    #[must_use]
    pub fn in_use(&self) -> Vec<Place> {
        distinct(self.nodes.iter().map(|(_, place)| *place))
    }

    /// Lists the places that a choice may name: the cities, and then the user's own.
    #[must_use]
    pub fn known(&self) -> Vec<Place> {
        let own = self.round_trips.iter().flat_map(|trip| trip.between);
        distinct(CITIES.into_iter().chain(self.in_use()).chain(own))
    }

    /// Tells whether a place is among the [known](Self::known) ones.
    #[must_use]
    pub fn knows(&self, place: &Place) -> bool {
        place.city().is_some()
            || self.nodes.iter().any(|(_, used)| used == place)
            || self.round_trips.iter().any(|trip| trip.between.contains(place))
    }

    /// Returns the first pair of places in use that has no round trip.
    #[must_use]
    pub fn missing_round_trip(&self) -> Option<[Place; 2]> {
        for (_, one) in &self.nodes {
            for (_, other) in &self.nodes {
                if one != other && round_trip_us(&self.round_trips, one, other).is_none() {
                    return Some([*one, *other]);
                }
            }
        }
        None
    }

    /// Validates the places for a run with the nodes `names`.
    pub(super) fn check(&self, names: Names) -> Result<(), ConfigProblem> {
        let Self { nodes, round_trips } = self;
        let problem = |field, must| Err(ConfigProblem { field, must });
        if !nodes.is_sorted_by(|(one, _), (other, _)| one < other) {
            return problem("places", Constraint::NameEachOnce);
        }
        if nodes.iter().any(|(name, _)| names.id(*name).is_none()) {
            return problem("places", Constraint::BelongToLab);
        }
        if round_trips.len() > MAX_ROUND_TRIPS {
            return problem("round_trips", Constraint::HaveFewPairs);
        }
        if !round_trips.is_sorted_by(|one, other| one.between < other.between)
            || round_trips.iter().any(|trip| trip.between[0] >= trip.between[1])
        {
            return problem("round_trips", Constraint::NameEachOnce);
        }
        if round_trips.iter().any(|trip| !ROUND_TRIP_US.contains(trip.time_us)) {
            return problem(
                "round_trips",
                Constraint::LastBetween(ROUND_TRIP_US.low, ROUND_TRIP_US.high),
            );
        }
        match self.missing_round_trip() {
            Some(_) => problem("round_trips", Constraint::HaveRoundTrips),
            None => Ok(()),
        }
    }

    /// Returns the kernel's form of the places, or `None` if there is nothing to tell it.
    pub(super) fn geography(&self, names: Names) -> Option<Geography> {
        if self.nodes.is_empty() && self.round_trips.is_empty() {
            return None;
        }
        let places = names.nodes().map(|(_, name)| self.of(name)).collect();
        Some(Geography::new(places, self.round_trips.clone()))
    }
}

/// Lists each place once, in the order of first occurrence.
fn distinct(places: impl Iterator<Item = Place>) -> Vec<Place> {
    let mut distinct = Vec::new();
    for place in places {
        if !distinct.contains(&place) {
            distinct.push(place);
        }
    }
    distinct
}
