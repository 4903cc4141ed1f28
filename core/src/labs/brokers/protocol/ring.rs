//! The ring: which brokers a message belongs to.
//!
//! All nodes that know the same [`Ring`] compute the same [`Table`] from it, so none has to ask
//! where a message is. There are four ways to place messages:
//!
//! - **Ring**: each broker has some points on a circle of hashes; a message belongs to the brokers
//!   whose points come next, clockwise from its own (Karger et al., "Consistent hashing and random
//!   trees", STOC 1997). A broker that comes or goes moves only the messages just before its
//!   points.
//! - **Bounded**: the same, but a broker with more than its share to do passes new messages on, to
//!   the next clockwise (Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded
//!   loads", 2016).
//! - **Jump**: no circle, but a function that gives each broker an equal share; only the last of
//!   them can leave without moving others (Lamping and Veach, "A fast, minimal memory, consistent
//!   hash algorithm", 2014).
//! - **Modulo**: the remainder of a division: simple, and nearly everything moves when a broker
//!   comes or goes. The number that is divided is the hash slot of Redis Cluster.

use crate::sim::digest::{Digest, Encode};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::random::mix;

/// The most brokers.
pub const MAX_BROKERS: usize = 8;
/// How many hash slots Redis Cluster has.
const SLOTS: u16 = 16_384;
/// With bounded loads, the most that a broker accepts, in percent of its share.
pub const BOUND_PERCENT: u64 = 125;

/// How messages are placed on brokers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Placement {
    /// By points on a circle.
    #[default]
    Ring,
    /// By points on a circle; a broker with too much to do passes new messages on.
    Bounded,
    /// By a jump hash.
    Jump,
    /// By the remainder of a division.
    Modulo,
}

impl Placement {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 4] = [Self::Ring, Self::Bounded, Self::Jump, Self::Modulo];

    /// Its name in a scenario file.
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

/// Where a message belongs: the hashes of its group's name, or of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// Its point on the circle.
    pub point: u64,
    /// Its slot.
    pub slot: u16,
}

impl Key {
    /// The key of a text.
    #[must_use]
    pub fn of(text: &str) -> Self {
        Self { point: hash(text), slot: slot(text) }
    }
}

/// A hash of 64 bits: FNV-1a, and the finaliser of `SplitMix64`, since the high bits of FNV-1a say
/// little of short texts.
#[must_use]
pub fn hash(text: &str) -> u64 {
    let step = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3);
    mix(text.as_bytes().iter().fold(0xCBF2_9CE4_8422_2325, step))
}

/// The hash slot of a key in Redis Cluster: CRC16 (XMODEM), modulo 16,384.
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

/// The bucket of a key, out of so many. As in the paper, but that it divides whole numbers: the
/// result is the same.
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

/// A point of the circle, in millionths of it.
#[must_use]
pub fn millionths(point: u64) -> u64 {
    u64::try_from((u128::from(point) * 1_000_000) >> 64).unwrap_or(0)
}

/// Which brokers are members, and by which rules messages are placed on them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ring {
    /// The number of the ring, from 1: the highest one is valid.
    pub epoch: u32,
    /// The brokers that belong to it.
    pub members: NodeSet,
    /// Those of them that may have lost their messages.
    pub fresh: NodeSet,
    /// Brokers that do not belong to it, and run: they may have messages to hand over.
    pub outside: NodeSet,
    /// How messages are placed.
    pub placement: Placement,
    /// How many points each member has.
    pub points: u16,
    /// On how many members each message is stored.
    pub copies: u8,
    /// How many members must have a message on disk before its producer hears that it is stored.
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
    /// The broker that delivers it.
    pub owner: NodeId,
    /// The brokers that store it, the owner included.
    pub all: NodeSet,
}

/// Where each message belongs, as computed from a ring.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table {
    ring: Ring,
    /// Every point, in order, and whose it is.
    points: Vec<(u64, NodeId)>,
    /// Where a message belongs whose key lies at a point or before it, by the point.
    places: Vec<Places>,
    /// The members, in order.
    members: Vec<NodeId>,
}

impl Table {
    /// The table of a ring. With another seed than 0 the points lie elsewhere: a planted bug.
    ///
    /// # Panics
    /// If there is no member: a ring always has one.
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

    /// What it was made from.
    #[must_use]
    pub const fn ring(&self) -> &Ring {
        &self.ring
    }

    /// Where a message belongs. `shift`: how many brokers have passed it on.
    #[must_use]
    pub fn places(&self, key: Key, shift: u8) -> Places {
        self.places_by(self.ring.placement, key, shift)
    }

    /// Where a message belongs with another placement than the ring's.
    #[must_use]
    pub fn places_by(&self, placement: Placement, key: Key, shift: u8) -> Places {
        let goes_by_points = matches!(placement, Placement::Ring | Placement::Bounded);
        if !goes_by_points || shift > 0 || self.places.is_empty() {
            return self.look_up(placement, key, shift);
        }
        let next = self.next_point(key.point);
        self.places[if next < self.places.len() { next } else { 0 }]
    }

    /// The first point at or after another. Points are hashes, and so lie about evenly: it is a few
    /// places from where it would be if they lay exactly so.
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
                let nth = |place: usize| self.members[(first + place) % count];
                (0..count).for_each(|place| order[place] = nth(place));
            }
        }
        // After the last member comes the first again.
        let chosen = (shift..shift + copies).map(|place| order[place % count]);
        Places { owner: order[shift], all: chosen.collect() }
    }

    /// The members whose points come next, clockwise, each once.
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

    /// Whose part of the ring is how large, in millionths: each member, in order.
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

    /// Each point of the circle in order, in millionths of it, and whose it is.
    pub fn points(&self) -> impl Iterator<Item = (u64, NodeId)> {
        self.points.iter().map(|(point, node)| (millionths(*point), *node))
    }

    /// A hash of the table: two brokers have the same one only if they place messages alike.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        let mut digest = Digest::new();
        self.ring.encode(&mut digest);
        self.points.iter().for_each(|(point, _)| digest.word(*point));
        digest.value()
    }

    /// The most that a member may have to do if loads are bounded, of so many messages.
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

    /// How many of 10,000 messages have another owner when a fifth broker comes.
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
    fn who_comes_takes_from_others_and_nothing_else_moves() {
        let [four, five] = [4, 5].map(|members| owners(&table(members, Placement::Ring, 16)));
        let mut changed = four.iter().zip(&five).filter(|(four, five)| four != five);
        assert!(changed.all(|(_, now)| *now == NodeId(4)));
    }

    #[test]
    fn copies_are_on_different_brokers_and_who_passes_on_comes_after() {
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
    fn shares_make_up_the_whole_and_are_what_messages_see() {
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
