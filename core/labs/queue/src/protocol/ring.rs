//! The ring: which brokers a message belongs to.
//!
//! All nodes that know the same [`Ring`] compute the same [`Table`] from it, so none has to ask
//! where a message is. There are four ways to place messages:
//!
//! - **Ring**: each broker has some points on a circle of hashes; a message belongs to the brokers
//!   whose points come next, clockwise from its own (Karger et al., "Consistent hashing and random
//!   trees", STOC 1997). A broker that comes or goes moves only the messages just before its
//!   points.
//! - **Bounded**: the same, but a broker whose load is at the bound passes new messages to the next
//!   broker clockwise (Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded loads",
//!   2016).
//! - **Jump**: no circle, but a function that gives each broker an equal share; only the
//!   highest-numbered broker can leave without moving other brokers' messages (Lamping and Veach,
//!   "A fast, minimal memory, consistent hash algorithm", 2014).
//! - **Modulo**: the key's Redis Cluster hash slot, modulo the number of members. It is simple, but
//!   nearly every message moves when a broker joins or leaves.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::mix;

/// The maximum number of brokers.
pub const MAX_BROKERS: usize = 8;
/// The number of hash slots in Redis Cluster.
const SLOTS: u16 = 16_384;
/// A broker's maximum load under bounded loads, in percent of the members' average load.
pub const BOUND_PERCENT: u64 = 125;

/// A way to assign messages to brokers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Placement {
    /// Consistent hashing.
    #[default]
    Ring,
    /// Consistent hashing with bounded loads.
    Bounded,
    /// Jump consistent hashing.
    Jump,
    /// The hash slot modulo the number of members.
    Modulo,
}

impl Placement {
    /// All placements, in the order of their numbers.
    pub const ALL: [Self; 4] = [Self::Ring, Self::Bounded, Self::Jump, Self::Modulo];

    /// Returns the placement's name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ring => "ring",
            Self::Bounded => "bounded",
            Self::Jump => "jump",
            Self::Modulo => "modulo",
        }
    }
}

/// A placement key: the hashes of a message's group, or of its id if it has no group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// The key's point on the circle of hashes.
    pub point: u64,
    /// The key's Redis Cluster hash slot, for placement by modulo.
    pub slot: u16,
}

impl Key {
    /// Returns the key of `text`.
    #[must_use]
    pub fn of(text: &str) -> Self {
        Self { point: hash(text), slot: slot(text) }
    }
}

/// Returns a 64-bit hash: FNV-1a followed by the finaliser of `SplitMix64`, because the high bits
/// of FNV-1a vary little for short texts.
#[must_use]
pub fn hash(text: &str) -> u64 {
    let step = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3);
    mix(text.as_bytes().iter().fold(0xCBF2_9CE4_8422_2325, step))
}

/// Returns the hash slot of a key in Redis Cluster: CRC16 (XMODEM), modulo 16,384.
#[must_use]
pub fn slot(text: &str) -> u16 {
    crc16(text.as_bytes()) % SLOTS
}

fn crc16(bytes: &[u8]) -> u16 {
    bytes.iter().fold(0, |crc, byte| {
        let shifted = |crc: u16, _| if crc >> 15 == 1 { crc << 1 ^ 0x1021 } else { crc << 1 };
        (0..8).fold(crc ^ u16::from(*byte) << 8, shifted)
    })
}

/// Returns the bucket of `key` by the jump consistent hash (Lamping and Veach, 2014). It divides
/// integers where the paper uses floating point; the results differ only through rare rounding
/// errors in floating point.
#[must_use]
pub const fn jump(mut key: u64, buckets: u32) -> u32 {
    let (mut bucket, mut next) = (0, 0_u64);
    while next < buckets as u64 {
        bucket = next;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = ((bucket + 1) << 31) / ((key >> 33) + 1);
    }
    #[expect(clippy::cast_possible_truncation, reason = "it is below the number of buckets")]
    let bucket = bucket as u32;
    bucket
}

/// Converts a point to its position on the circle, in millionths of a full turn.
#[must_use]
pub fn millionths(point: u64) -> u64 {
    u64::try_from((u128::from(point) * 1_000_000) >> 64).unwrap_or(0)
}

/// The membership and the placement rules of one epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ring {
    /// The ring's version, from 1. A ring with a higher epoch replaces one with a lower.
    pub epoch: u32,
    /// The brokers that belong to it.
    pub members: NodeSet,
    /// The brokers that may have lost messages in a crash. For each of them, the other brokers
    /// resend every message that it should store.
    pub fresh: NodeSet,
    /// The brokers that are running but are not members, for example because the user has removed
    /// them. They may still have messages to hand over.
    pub outside: NodeSet,
    /// The placement algorithm.
    pub placement: Placement,
    /// The number of points (virtual nodes) per member.
    pub points: u16,
    /// The number of members that store each message.
    pub copies: u8,
    /// The number of members that must have a message on disk before its put is acknowledged.
    pub confirm: u8,
}

impl Encode for Ring {
    fn encode(&self, digest: &mut Digest) {
        let Self { epoch, members, fresh, outside, placement, points, copies, confirm } = *self;
        digest.word(epoch.into());
        digest.word(members.bits());
        digest.word(fresh.bits());
        digest.word(outside.bits());
        digest.word(placement as u64 | u64::from(points) << 8);
        digest.word(u64::from(copies) | u64::from(confirm) << 8);
    }
}

/// The brokers that a message belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Places {
    /// The broker that delivers the message.
    pub owner: NodeId,
    /// The brokers that store it, the owner included.
    pub all: NodeSet,
}

/// The placement of every key, computed from a ring.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table {
    ring: Ring,
    /// Every point with its broker, in order.
    points: Vec<(u64, NodeId)>,
    /// For each point, the placement of the keys in the arc that ends at it.
    places: Vec<Places>,
    /// The members, in order.
    members: Vec<NodeId>,
}

impl Table {
    /// Computes the table of `ring`. `seed` is normally 0. A planted bug passes another value,
    /// which moves the points.
    ///
    /// # Panics
    /// If `ring` has no members.
    #[must_use]
    pub fn new(ring: Ring, seed: u64) -> Self {
        assert!(!ring.members.is_empty(), "a ring has a member");
        let members: Vec<NodeId> = ring.members.iter().collect();
        let points_of = |node: &NodeId| {
            let node = *node;
            (0..ring.points).map(move |point| {
                let text = format!("n{}#{point}", node.0 + 1);
                (hash(&text) ^ seed, node)
            })
        };
        let mut points = match ring.placement {
            Placement::Ring | Placement::Bounded => members.iter().flat_map(points_of).collect(),
            Placement::Jump | Placement::Modulo => Vec::new(),
        };
        points.sort_unstable();
        let mut table = Self { ring, points, places: Vec::new(), members };
        let places = |(point, _): &(u64, NodeId)| {
            table.look_up(ring.placement, Key { point: *point, slot: 0 }, 0)
        };
        table.places = table.points.iter().map(places).collect();
        table
    }

    /// Returns the ring that the table was computed from.
    #[must_use]
    pub const fn ring(&self) -> &Ring {
        &self.ring
    }

    /// Returns the owner and the replicas of the message with `key`. `shift` is the number of
    /// brokers to skip clockwise because they were full. It is 0 except under bounded loads.
    #[must_use]
    pub fn places(&self, key: Key, shift: u8) -> Places {
        self.places_by(self.ring.placement, key, shift)
    }

    /// Returns the brokers of a message under `placement`, which may differ from the ring's.
    #[must_use]
    pub fn places_by(&self, placement: Placement, key: Key, shift: u8) -> Places {
        let goes_by_points = matches!(placement, Placement::Ring | Placement::Bounded);
        if !goes_by_points || shift > 0 || self.places.is_empty() {
            return self.look_up(placement, key, shift);
        }
        let next = self.next_point(key.point);
        self.places[if next < self.places.len() { next } else { 0 }]
    }

    /// Returns the index of the first point at or after `from`. Points are hashes, so they are
    /// spread about evenly. The search therefore starts at a guess: if `from` is a third of the way
    /// round the circle, it starts a third of the way through the list.
    fn next_point(&self, from: u64) -> usize {
        let even = ((from >> 32) * self.points.len() as u64) >> 32;
        let mut next = usize::try_from(even).unwrap_or(0);
        while next > 0 && self.points[next - 1].0 >= from {
            next -= 1;
        }
        while next < self.points.len() && self.points[next].0 < from {
            next += 1;
        }
        next
    }

    /// Computes a message's brokers. Lists the members, starting with the one that `key` maps to.
    /// Then skips `shift` of them and takes the next `copies`. The first one taken is the owner.
    fn look_up(&self, placement: Placement, key: Key, shift: u8) -> Places {
        let count = self.members.len();
        let mut order = [NodeId(0); MAX_BROKERS];
        let shift = usize::from(shift) % count;
        let copies = usize::from(self.ring.copies).clamp(1, count);
        let first = match placement {
            Placement::Ring | Placement::Bounded => None,
            Placement::Jump => Some(jump(key.point, self.ring.members.len()) as usize),
            Placement::Modulo => Some(usize::from(key.slot) % count),
        };
        match first {
            None => self.walk(key.point, &mut order[..count.min(shift + copies)]),
            Some(first) => {
                let nth = |index: usize| self.members[(first + index) % count];
                (0..count).for_each(|index| order[index] = nth(index));
            }
        }
        // After the last member comes the first again.
        let chosen = (shift..shift + copies).map(|index| order[index % count]);
        Places { owner: order[shift], all: chosen.collect() }
    }

    /// Fills `order` with the distinct members that follow `from` clockwise (Karger et al., 1997).
    fn walk(&self, from: u64, order: &mut [NodeId]) {
        let start = self.next_point(from);
        let (mut seen, mut found) = (NodeSet::EMPTY, 0);
        for (_, node) in self.points[start..].iter().chain(&self.points[..start]) {
            if found == order.len() {
                return;
            }
            if !seen.contains(*node) {
                seen = seen.with(*node);
                order[found] = *node;
                found += 1;
            }
        }
    }

    /// Returns each member, in order, with its share of the ring in millionths.
    pub fn shares(&self) -> impl Iterator<Item = (NodeId, u64)> {
        self.members.iter().map(|node| (*node, self.share(*node)))
    }

    fn share(&self, node: NodeId) -> u64 {
        let Some((last, _)) = self.points.last() else { return 1_000_000 / self.count() };
        let before = std::iter::once(last).chain(self.points.iter().map(|(point, _)| point));
        let arcs = self.points.iter().zip(before);
        let own = arcs.filter(|((_, whose), _)| *whose == node);
        let length = own.map(|((point, _), before)| u128::from(point.wrapping_sub(*before))).sum();
        let length: u128 = length;
        // A single point has the whole circle.
        let all = if self.points.len() == 1 { 1 << 64 } else { length };
        u64::try_from((all * 1_000_000) >> 64).unwrap_or(1_000_000)
    }

    fn count(&self) -> u64 {
        self.members.len() as u64
    }

    /// Returns each point, in order, as its position in millionths of the circle and its broker.
    pub fn points(&self) -> impl Iterator<Item = (u64, NodeId)> {
        self.points.iter().map(|(point, node)| (millionths(*point), *node))
    }

    /// Returns a hash of the table. Barring a collision, two brokers with the same hash place
    /// messages alike.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        let mut digest = Digest::new();
        self.ring.encode(&mut digest);
        self.points.iter().for_each(|(point, _)| digest.word(*point));
        digest.value()
    }

    /// Returns a member's maximum load (its queue length) under bounded loads, given the total
    /// number of messages.
    #[must_use]
    pub fn bound(&self, messages: u64) -> u64 {
        (messages * BOUND_PERCENT).div_ceil(100 * self.count())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(members: u8, placement: Placement, points: u16) -> Table {
        let ring = Ring {
            epoch: 1,
            members: NodeSet::first(members),
            fresh: NodeSet::EMPTY,
            outside: NodeSet::EMPTY,
            placement,
            points,
            copies: 2,
            confirm: 2,
        };
        Table::new(ring, 0)
    }

    fn owners(table: &Table) -> Vec<NodeId> {
        let key = |number| Key::of(&format!("message {number}"));
        (0..10_000).map(|number| table.places(key(number), 0).owner).collect()
    }

    /// Counts how many of 10,000 messages change owner when a fifth broker joins.
    fn moved(placement: Placement) -> usize {
        let [four, five] = [4, 5].map(|members| owners(&table(members, placement, 64)));
        four.iter().zip(&five).filter(|(four, five)| four != five).count()
    }

    #[test]
    fn the_jump_hash_is_the_published_one() {
        // From the tests of github.com/anachronistic/jump-consistent-hash.
        assert_eq!([jump(42, 57), jump(0xDEAD_10CC, 666), jump(256, 1024)], [43, 361, 520]);
        assert_eq!([jump(1, 1), jump(u64::MAX, 1)], [0, 0]);
    }

    #[test]
    fn the_slot_is_that_of_redis() {
        // From the specification of Redis Cluster.
        assert_eq!(crc16(b"123456789"), 0x31C3);
        assert_eq!(slot("123456789"), 0x31C3 % SLOTS);
    }

    #[test]
    fn a_fifth_broker_moves_a_fifth_and_with_modulo_four_fifths() {
        for (placement, expected) in [
            (Placement::Ring, 1_500..2_500),
            (Placement::Jump, 1_800..2_200),
            (Placement::Modulo, 7_800..8_200),
        ] {
            let moved = moved(placement);
            assert!(expected.contains(&moved), "{placement:?} moves {moved}");
        }
    }

    #[test]
    fn a_join_moves_messages_only_to_the_new_broker() {
        let [four, five] = [4, 5].map(|members| owners(&table(members, Placement::Ring, 16)));
        let mut changed = four.iter().zip(&five).filter(|(four, five)| four != five);
        assert!(changed.all(|(_, now)| *now == NodeId(4)));
    }

    #[test]
    fn copies_are_on_distinct_brokers_and_a_skipped_broker_comes_later() {
        for placement in Placement::ALL {
            let table = table(3, placement, 8);
            for number in 0..200 {
                let key = Key::of(&format!("{number}"));
                let places = [0, 1, 2, 3].map(|shift| table.places(key, shift));
                assert!(places.iter().all(|one| one.all.len() == 2 && one.all.contains(one.owner)));
                let owners: NodeSet = places[..3].iter().map(|one| one.owner).collect();
                assert_eq!((owners, places[3]), (NodeSet::first(3), places[0]));
                assert_eq!(places[0].all.without(places[0].owner), NodeSet::of(places[1].owner));
            }
        }
    }

    #[test]
    fn shares_sum_to_one_and_match_the_placement_of_messages() {
        for (placement, points) in
            [(Placement::Ring, 1), (Placement::Ring, 64), (Placement::Jump, 1)]
        {
            let table = table(5, placement, points);
            let sum: u64 = table.shares().map(|(_, share)| share).sum();
            assert!((999_990..=1_000_000).contains(&sum), "{sum}");
            let owners = owners(&table);
            for (node, share) in table.shares() {
                let own = owners.iter().filter(|owner| **owner == node).count() as u64 * 100;
                assert!(own.abs_diff(share) < 15_000, "{node:?} has {own} of {share}");
            }
        }
        assert_eq!(table(1, Placement::Ring, 1).shares().next(), Some((NodeId(0), 1_000_000)));
    }

    #[test]
    fn a_bound_is_a_quarter_above_the_share() {
        let table = table(4, Placement::Bounded, 8);
        assert_eq!([0, 1, 4, 100].map(|messages| table.bound(messages)), [0, 1, 2, 32]);
    }

    #[test]
    fn the_next_point_is_the_one_that_a_binary_search_finds() {
        for points in [1, 16, 256] {
            let (members, fresh, outside) = (NodeSet::first(5), NodeSet::EMPTY, NodeSet::EMPTY);
            let placement = Placement::Ring;
            let ring = Ring {
                epoch: 1,
                members,
                fresh,
                outside,
                placement,
                points,
                copies: 1,
                confirm: 1,
            };
            let table = Table::new(ring, 0);
            let around = table.points.iter().flat_map(|(point, _)| point - 1..=point + 1);
            for from in around.chain([0, u64::MAX]) {
                let found = table.points.partition_point(|(point, _)| *point < from);
                assert_eq!(table.next_point(from), found);
            }
        }
    }
}
