//! The state of one key, and the rules by which two states merge. They need no messages, timers or
//! disk.

use std::fmt;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_raft::store::Text;

/// The source of versions, which decides how two writes are ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Versions {
    /// A write reads a quorum first, and takes the highest version plus one (ABD).
    Counter,
    /// A write takes the time of its coordinator's clock: the last writer wins.
    Clock,
    /// A write replaces only what its client has read. Other values stay as siblings (Dynamo 4.4).
    Vector,
}

impl Versions {
    /// Every source, in the order of [`Self::NAMES`].
    pub const ALL: [Self; 3] = [Self::Counter, Self::Clock, Self::Vector];
    /// The names in scenario files.
    pub const NAMES: [&str; 3] = ["counter", "clock", "vector"];
}

/// The identity under which a server issues versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Writer {
    /// The server.
    pub server: NodeId,
    /// 0 on the server's first disk, and a random number on each later one.
    pub incarnation: u64,
}

/// The version of one write. The writer breaks ties between equal counters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// A count, or a clock's time in microseconds.
    pub counter: u64,
    /// The coordinator of the write.
    pub writer: Writer,
}

/// A client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId {
    /// The client.
    pub client: NodeId,
    /// The client's number for the request, from 1.
    pub number: u64,
}

/// A written value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sibling {
    /// Its version.
    pub version: Version,
    /// The request that wrote it. No rule of merging reads this.
    pub request: RequestId,
    /// The value.
    pub value: Text,
}

/// A version vector: the highest version of each writer, sorted by writer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Vector(Vec<Version>);

impl Vector {
    /// Returns a writer's highest counter, or 0.
    #[must_use]
    pub fn counter(&self, writer: Writer) -> u64 {
        self.0.iter().find(|entry| entry.writer == writer).map_or(0, |entry| entry.counter)
    }

    /// Tells whether the vector has seen a version.
    fn covers(&self, version: Version) -> bool {
        version.counter <= self.counter(version.writer)
    }

    /// Returns the vector that has also seen `versions`.
    fn joined(&self, versions: &[Version]) -> Self {
        let mut entries = self.0.clone();
        for version in versions {
            let place = entries.partition_point(|entry| entry.writer < version.writer);
            match entries.get_mut(place).filter(|entry| entry.writer == version.writer) {
                Some(entry) => entry.counter = entry.counter.max(version.counter),
                None => entries.insert(place, *version),
            }
        }
        Self(entries)
    }

    /// Tells whether the vector has seen all that `other` has.
    #[must_use]
    pub fn descends_from(&self, other: &Self) -> bool {
        other.0.iter().all(|version| self.covers(*version))
    }
}

#[derive(Debug, PartialEq, Eq, Hash)]
struct Contents {
    versions: Versions,
    /// Sorted by version. Only [`Versions::Vector`] can have more than one.
    siblings: Vec<Sibling>,
    /// The siblings' versions and all that they have replaced. Empty without [`Versions::Vector`].
    vector: Vector,
}

/// The state of one key: its values with their versions. The default has never been written.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Object(Option<Rc<Contents>>);

impl Object {
    fn new(versions: Versions, siblings: Vec<Sibling>, vector: Vector) -> Self {
        Self(Some(Rc::new(Contents { versions, siblings, vector })))
    }

    /// Creates the object of a write whose version is a counter or a time.
    #[must_use]
    pub fn single(versions: Versions, write: Sibling) -> Self {
        Self::new(versions, vec![write], Vector::default())
    }

    /// Returns the values, in the order of their versions.
    #[must_use]
    pub fn siblings(&self) -> &[Sibling] {
        self.0.as_ref().map_or(&[], |contents| &contents.siblings)
    }

    /// Returns the source of its versions.
    #[must_use]
    pub fn versions(&self) -> Option<Versions> {
        self.0.as_ref().map(|contents| contents.versions)
    }

    /// Returns the highest version.
    #[must_use]
    pub fn version(&self) -> Option<Version> {
        self.siblings().last().map(|sibling| sibling.version)
    }

    /// Returns the version vector, which a reader passes to its next write as the context.
    #[must_use]
    pub fn vector(&self) -> Vector {
        self.0.as_ref().map(|contents| contents.vector.clone()).unwrap_or_default()
    }

    /// Applies a write whose client has read `context`. The write replaces the siblings that the
    /// context covers, and is concurrent with the others (Dynamo 4.4).
    #[must_use]
    pub fn updated(&self, context: &Vector, write: Sibling) -> Self {
        let vector = self.vector().joined(&context.0).joined(&[write.version]);
        let concurrent = self.siblings().iter().filter(|it| !context.covers(it.version));
        let mut siblings: Vec<Sibling> = concurrent.cloned().collect();
        insert(&mut siblings, write);
        Self::new(Versions::Vector, siblings, vector)
    }

    /// Merges two states. The order of merges does not matter, nor does a repetition.
    #[must_use]
    pub fn merged(&self, other: &Self) -> Self {
        match (&self.0, &other.0) {
            (None, _) => other.clone(),
            (Some(ours), Some(theirs)) if ours != theirs => match ours.versions {
                // The higher version wins (Kleppmann, Quorums).
                Versions::Counter | Versions::Clock => {
                    if other.version() > self.version() { other } else { self }.clone()
                }
                Versions::Vector => ours.merged_by_vectors(theirs),
            },
            _ => self.clone(),
        }
    }

    /// Joins the values with ` | `. Returns `None` if the key has never been written.
    #[must_use]
    pub fn value(&self) -> Option<Text> {
        match self.siblings() {
            [] => None,
            [only] => Some(only.value.clone()),
            all => Some(all.iter().map(|it| &*it.value).collect::<Vec<_>>().join(" | ").into()),
        }
    }

    /// Formats one of the object's versions: `2.n1`, `250 ms` or `n1:2`.
    #[must_use]
    pub fn version_text(&self, Version { counter, writer }: Version) -> String {
        match self.versions() {
            Some(Versions::Clock) => format!("{} ms", counter / MILLISECOND_US),
            Some(Versions::Vector) => format!("{writer}:{counter}"),
            Some(Versions::Counter) | None => format!("{counter}.{writer}"),
        }
    }
}

impl Contents {
    /// Keeps each sibling unless the other side has seen it and holds it no longer. That needs a
    /// version for each sibling, beside the vector (dotted version vectors).
    fn merged_by_vectors(&self, other: &Self) -> Object {
        let is_kept = |sibling: &&Sibling| {
            let held = other.siblings.binary_search_by_key(&sibling.version, |it| it.version);
            held.is_ok() || !other.vector.covers(sibling.version)
        };
        let mut siblings: Vec<Sibling> = self.siblings.iter().filter(is_kept).cloned().collect();
        for unseen in other.siblings.iter().filter(|it| !self.vector.covers(it.version)) {
            insert(&mut siblings, unseen.clone());
        }
        Object::new(Versions::Vector, siblings, self.vector.joined(&other.vector.0))
    }
}

/// Inserts a sibling into a sorted list.
fn insert(siblings: &mut Vec<Sibling>, sibling: Sibling) {
    siblings.insert(siblings.partition_point(|other| *other < sibling), sibling);
}

/// Writes `n1`, or `n1′` after the loss of a disk.
impl fmt::Display for Writer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = if self.incarnation == 0 { "" } else { "′" };
        write!(formatter, "n{}{mark}", self.server.0 + 1)
    }
}

/// Writes `n1:2 n3:1`.
impl fmt::Display for Vector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let entries = self.0.iter().map(|it| format!("{}:{}", it.writer, it.counter));
        formatter.write_str(&entries.collect::<Vec<_>>().join(" "))
    }
}

impl Encode for Version {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.counter);
        digest.word(self.writer.server.0.into());
        digest.word(self.writer.incarnation);
    }
}

impl Encode for Vector {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.0.len() as u64);
        self.0.iter().for_each(|version| version.encode(digest));
    }
}

impl Encode for Object {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.siblings().len() as u64);
        for sibling in self.siblings() {
            sibling.version.encode(digest);
            digest.text(&sibling.value);
        }
        self.0.iter().for_each(|contents| contents.vector.encode(digest));
    }
}
