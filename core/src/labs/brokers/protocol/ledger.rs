//! The ledger: where work has its effect, outside the queue.
//!
//! A queue delivers at least once, so the same work may have its effect more than once. The queue
//! cannot prevent it: a consumer can always crash between the effect and the acknowledgement. But
//! the ledger can make effects *idempotent*: it knows each by its message's name, and books it
//! once.

use super::bug::Bug;
use super::kernel::Kernel;
use super::message::Packet;
use super::note::Note;
use super::record::Id;
use super::setup::Setup;
use crate::sim::process::NodeId;
use crate::sim::shared_map::SharedMap;

/// The ledger.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ledger {
    setup: Setup,
    /// How often each message had its effect.
    effects: SharedMap<Id, u32>,
    booked: u64,
}

impl Ledger {
    /// An empty ledger.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        Self { setup, effects: SharedMap::default(), booked: 0 }
    }

    /// What it knows from the beginning.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut Setup {
        &mut self.setup
    }

    /// How many messages had an effect, and how many effects there were.
    #[must_use]
    pub const fn totals(&self) -> (u64, u64) {
        (self.effects.len() as u64, self.booked)
    }

    /// How often a message had its effect.
    #[must_use]
    pub fn effects(&self, id: Id) -> u32 {
        self.effects.get(&id).copied().unwrap_or(0)
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: &Packet, kernel: &mut Kernel<'_>) {
        let Packet::Book { id, .. } = *packet else { return };
        let before = self.effects(id);
        if before > 0 && self.setup.features.effects_once && !self.setup.has(Bug::LedgerForgets) {
            kernel.note(|| Note::BookedBefore(id));
        } else {
            self.effects.insert(id, before + 1);
            self.booked += 1;
            kernel.note(|| Note::Booked(id));
        }
        kernel.send(from, Packet::Booked { id });
    }
}
