//! The assignment of lines to *homes*, the nodes that keep their memory and track their copies.
//!
//! Lines are hashed into as many *shards* as there are homes, and each home starts with one. Only
//! the [store](super::store), a node with durable memory behind the homes, moves a shard to another
//! home. Each move raises the shard's *epoch*.

use lockstep_kernel::process::NodeId;

use super::address::Line;
use super::lease::MAX_HOMES;
use super::placement::Placement;
use super::table::Interconnect;

/// A shard's current home and epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Seat {
    /// The home.
    pub home: NodeId,
    /// The number of times that the shard has moved.
    pub epoch: u32,
}

/// The home of each shard, as far as one node knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Assignment {
    shards: u8,
    seats: [Seat; MAX_HOMES],
}

impl Assignment {
    /// Creates the assignment with which a run starts.
    #[must_use]
    pub fn new(placement: Placement) -> Self {
        let (shards, first) = match placement.interconnect {
            Interconnect::Directory => (placement.homes, placement.caches + placement.gap),
            Interconnect::Bus => (1, placement.caches),
        };
        let seats = [0, 1, 2, 3].map(|shard| Seat { home: NodeId(first + shard), epoch: 0 });
        Self { shards, seats }
    }

    /// Returns the shard that `line` belongs to.
    #[must_use]
    pub const fn shard_of(&self, line: Line) -> u8 {
        line.home(self.shards)
    }

    /// Returns the seat of `shard`.
    #[must_use]
    pub const fn seat(&self, shard: u8) -> Seat {
        self.seats[shard as usize]
    }

    /// Returns the home of `line`. If the interconnect is a bus, returns the bus's node.
    #[must_use]
    pub const fn home_of(&self, line: Line) -> NodeId {
        self.seat(self.shard_of(line)).home
    }

    /// Lists the shards with their seats.
    pub fn seats(&self) -> impl Iterator<Item = (u8, Seat)> + use<> {
        (0..self.shards).zip(self.seats)
    }

    /// Adopts `seat` for `shard` if its epoch is newer than the known one. Returns `true` if so.
    pub const fn learn(&mut self, shard: u8, seat: Seat) -> bool {
        let is_newer = seat.epoch > self.seat(shard).epoch;
        if is_newer {
            self.seats[shard as usize] = seat;
        }
        is_newer
    }
}
