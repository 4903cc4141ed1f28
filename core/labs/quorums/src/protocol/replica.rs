//! The replica: it holds a copy of every key, and merges whatever it receives.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::Text;

use super::{Bug, Context, Event, Message, Object, Round, Server, Timer};

impl Server {
    /// Returns the server's reply to a query: a replica's copy, or a fallback's hints.
    pub(crate) fn held(&self, key: &Text) -> Object {
        if self.is_replica() { self.disk.copy(key) } else { self.disk.hinted(key) }
    }

    /// Reports the copy of a key. The reply waits for the disk, so a crash cannot take it back.
    pub(super) fn on_query(
        &mut self,
        from: NodeId,
        round: Round,
        key: &Text,
        context: &mut Context<'_>,
    ) {
        // A coordinator asks for a key: reply with this server's copy and its version, however old
        // (Dynamo 4.5).
        let object = self.held(key);
        if from != self.id {
            context.trace(|| Event::Replied(object.clone()));
        }
        // Rule: report_copy
        self.send(from, Message::Reply { round, object }, context);
    }

    /// Merges an object that a coordinator or a fallback has sent.
    pub(super) fn on_store(&mut self, key: Text, object: &Object, context: &mut Context<'_>) {
        if self.merge(&key, object, context) {
            self.persist(context);
        } else {
            context.trace(|| Event::Kept(self.disk.copy(&key)));
        }
    }

    /// Merges an object into the copy of a key, and tells whether the copy has changed.
    fn merge(&mut self, key: &Text, object: &Object, context: &mut Context<'_>) -> bool {
        let copy = self.disk.copy(key);
        // Keep the newer of the two versions, or both if they are concurrent (Dynamo 4.4). A newer
        // version counts even with an equal value: it must win against those in between.
        let merged = copy.merged(object);
        if self.bugs.has(Bug::EqualValueSkipped) && merged.value() == copy.value() {
            return false;
        }
        if merged == copy {
            return false;
        }
        context.trace(|| Event::Merged(key.clone(), merged.clone()));
        // Rule: merge, with merged
        self.disk.copies.insert(key.clone(), merged);
        true
    }

    /// Starts the wait for a replica's next exchange.
    pub(super) fn schedule_anti_entropy(&self, context: &mut Context<'_>) {
        match self.settings.anti_entropy_us {
            interval_us @ 1.. if self.is_replica() => {
                context.set_steady_timer(Timer::AntiEntropy, interval_us);
            }
            _ => context.cancel_timer(Timer::AntiEntropy),
        }
    }

    /// Sends all copies to the next replica in turn. Dynamo compares Merkle trees first, and sends
    /// only the differences (Dynamo 4.7).
    pub(super) fn send_copies(&mut self, context: &mut Context<'_>) {
        let peers = self.cluster.replicas.without(self.id);
        let turn = (self.id.index() + self.exchanges).checked_rem(peers.len() as usize);
        if let Some(peer) = turn.and_then(|turn| peers.iter().nth(turn))
            && !self.disk.copies.is_empty()
        {
            context.send(peer, Message::AntiEntropy(self.disk.copies.clone()));
        }
        self.exchanges += 1;
        self.schedule_anti_entropy(context);
    }

    /// Merges another replica's copies (Dynamo 4.7).
    pub(super) fn on_anti_entropy(
        &mut self,
        copies: &SharedMap<Text, Object>,
        context: &mut Context<'_>,
    ) {
        let changed = copies.iter().filter(|(key, object)| self.merge(key, object, context));
        if changed.count() > 0 {
            self.persist(context);
        }
    }
}
