//! The ledger: a database outside the queue that records the effects of processing.
//!
//! With at-least-once delivery, a message may have its effect more than once. The queue cannot
//! prevent this, because a consumer can always crash between the effect and the acknowledgement.
//! The ledger can make effects *idempotent*: it identifies each by its message's id and records it
//! once.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::bug::Bug;
use super::kernel::RawContext;
use super::message::Packet;
use super::note::TraceEvent;
use super::record::Id;
use super::setup::NodeConfig;

/// The ledger.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ledger {
    setup: NodeConfig,
    /// The number of recorded effects of each message.
    effects: SharedMap<Id, u32>,
    booked: u64,
}

impl Ledger {
    /// Creates an empty ledger.
    #[must_use]
    pub fn new(setup: NodeConfig) -> Self {
        Self { setup, effects: SharedMap::default(), booked: 0 }
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut NodeConfig {
        &mut self.setup
    }

    /// Returns the number of messages that had an effect, and the total number of effects.
    #[must_use]
    pub const fn totals(&self) -> (u64, u64) {
        (self.effects.len() as u64, self.booked)
    }

    /// Returns the number of recorded effects of a message.
    #[must_use]
    pub fn effects(&self, id: Id) -> u32 {
        self.effects.get(&id).copied().unwrap_or(0)
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: &Packet, kernel: &mut RawContext<'_>) {
        let Packet::Book { id, .. } = *packet else { return };
        let before = self.effects(id);
        // With `effects_once`, a repeated effect is confirmed but not recorded again.
        // Rule: book_once
        if before > 0 && self.setup.features.effects_once && !self.setup.has(Bug::LedgerForgets) {
            kernel.trace(|| TraceEvent::BookedBefore(id));
        } else {
            self.effects.insert(id, before + 1);
            self.booked += 1;
            kernel.trace(|| TraceEvent::Booked(id));
        }
        kernel.send(from, Packet::Booked { id });
    }
}
