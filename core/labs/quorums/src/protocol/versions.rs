//! The coordinator's choice of a write's version. No version is used twice: replicas would take
//! the second write for one that they have seen.

use super::{
    Bug, Context, Event, Job, NAMES_LUCK, Object, Put, Server, Sibling, Vector, Version, Versions,
    Writer,
};

impl Server {
    /// Takes a new identity on an empty disk, which cannot tell the versions that were issued.
    pub(super) fn take_identity(&mut self, context: &mut Context<'_>) {
        // The disk is empty, so the server cannot know which versions it has issued: take a new
        // identity, so that none is used twice.
        if self.disk.incarnation.is_none() && !self.bugs.has(Bug::CounterRestarts) {
            // Rule: new_identity
            self.disk.incarnation = Some(context.random_between(NAMES_LUCK, 1, u32::MAX.into()));
            self.persist(context);
            context.trace(|| Event::IdentityTaken);
        }
    }

    /// Gives a job's write a version, and returns the object that the replicas are to merge.
    pub(super) fn issue_version(&mut self, job: usize, context: &mut Context<'_>) -> Object {
        let Job { round, key, put, object: highest, .. } = self.jobs[job].clone();
        let Put { value, context: mut seen } = put.expect("only a write gets a version");
        let writer = Writer { server: self.id, incarnation: self.disk.incarnation.unwrap_or(0) };
        let versions = self.cluster.versions;
        let proposed = match versions {
            // A new write takes the highest version that a read quorum has reported, plus one (the
            // ABD algorithm).
            // Rule: count_up
            Versions::Counter => highest.version().map_or(0, |version| version.counter) + 1,
            // A new write takes the time on the coordinator's clock, without asking any replica.
            // The write with the latest time wins.
            // Rule: read_clock
            Versions::Clock => context.now_us(),
            // The next in the coordinator's own entry of the vector (Dynamo 4.4).
            Versions::Vector => seen.counter(writer) + 1,
        };
        // Another write through this server may have read the same versions, or the same time.
        let counter = proposed.max(self.disk.issued.get(&key).map_or(0, |last| last + 1));
        let version = Version { counter, writer };
        let write = Sibling { version, request: round.request, value: value.clone() };
        let object = if versions == Versions::Vector {
            // The vector also stands for this server's earlier writes, so the server keeps a copy
            // and sends all of it. Otherwise a replica would drop siblings that nobody has read.
            let copy = self.disk.copy(&key);
            if self.bugs.has(Bug::SiblingsShareVector) && !seen.descends_from(&copy.vector()) {
                seen = Vector::default();
            }
            // The write replaces the values that its client has read. All others are concurrent
            // with it, and stay as siblings (Dynamo 4.4).
            // Rule: replace_read, with updated
            let updated = copy.updated(&seen, write);
            self.disk.copies.insert(key.clone(), updated.clone());
            updated
        } else {
            Object::single(versions, write)
        };
        // The version is on disk before it is sent, together with the request that it belongs to.
        self.disk.issued.insert(key, counter);
        self.disk.puts.insert(round.request.client, (round.request.number, object.clone()));
        self.persist(context);
        context.trace(|| Event::VersionIssued(versions, value, object.version_text(version)));
        object
    }
}
