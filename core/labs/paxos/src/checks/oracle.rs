//! An independent store, which applies the chosen commands in order and so knows every answer.

use std::collections::BTreeMap;

use lockstep_kernel::digest::Digest;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::{Answer, Operation, Store};

use super::Ledger;
use crate::protocol::{Command, Letter, Request, Slot};

/// The values that were asked for, and the results of those that are chosen.
#[derive(Clone, Debug, Default)]
pub struct Oracle {
    /// Whether a user has proposed each letter.
    letters: [bool; Letter::ALL.len()],
    /// Each request that has reached a server, by client and number, with its answer once applied.
    requests: SharedMap<(NodeId, u64), (Operation, Option<Answer>)>,
    /// The number of each client's last applied request.
    last_applied: BTreeMap<NodeId, u64>,
    /// The store after the commands of `prefix` slots.
    pub store: Store,
    /// The number of slots before the first in which nothing is chosen.
    pub prefix: Slot,
    /// The digest of the store after each of those slots.
    digests: SharedList<u64>,
}

/// Tells whether a command can change the store.
pub(super) fn is_write(command: &Command) -> bool {
    matches!(command, Command::Request(it) if !matches!(it.operation, Operation::Get(_)))
}

/// Computes the digest of a store's content.
fn digest_of(store: &Store) -> u64 {
    let mut digest = Digest::new();
    for (key, value) in store.iter() {
        // These texts have a few bytes, for which `Digest::text` takes twice as long.
        for text in [key, value] {
            text.bytes().for_each(|byte| digest.word(byte.into()));
            digest.word(u64::MAX);
        }
    }
    digest.value()
}

impl Oracle {
    /// Records a user's proposal.
    pub(super) const fn add_letter(&mut self, letter: Letter) {
        self.letters[letter as usize] = true;
    }

    /// Records a request that reaches a server.
    pub(super) fn add_request(&mut self, client: NodeId, number: u64, operation: &Operation) {
        if !self.requests.contains_key(&(client, number)) {
            self.requests.insert((client, number), (operation.clone(), None));
        }
    }

    /// Tells whether somebody has asked for `value`. Only a log may have no-ops.
    pub(super) fn was_asked_for(&self, value: &Command, has_log: bool) -> bool {
        match value {
            Command::Letter(letter) => self.letters[*letter as usize],
            Command::NoOp => has_log,
            Command::Request(request) => {
                let asked = self.requests.get(&(request.client, request.number));
                asked.is_some_and(|(operation, _)| *operation == request.operation)
            }
        }
    }

    /// Applies the chosen commands up to the first gap.
    pub(super) fn advance(&mut self, ledger: &Ledger) {
        while let Some(chosen) = ledger.chosen(self.prefix + 1).first() {
            self.prefix += 1;
            if let Command::Request(request) = &chosen.value {
                self.execute(request);
            }
            let unchanged = self.digests.last().copied().filter(|_| !is_write(&chosen.value));
            self.digests.push(unchanged.unwrap_or_else(|| digest_of(&self.store)));
        }
    }

    /// Carries out a request, unless it has been chosen before.
    fn execute(&mut self, request: &Request) {
        let last = self.last_applied.entry(request.client).or_default();
        if request.number > *last
            && let Some((_, answer)) = self.requests.get_mut(&(request.client, request.number))
        {
            *last = request.number;
            *answer = Some(self.store.carry_out(&request.operation));
        }
    }

    /// Tells whether `store` differs from the right one after `slot`. Beyond the prefix there is no
    /// right one.
    pub(super) fn contradicts(&self, slot: Slot, store: &Store) -> bool {
        let index = slot.checked_sub(1).and_then(|index| usize::try_from(index).ok());
        index.and_then(|index| self.digests.get(index)).is_some_and(|it| *it != digest_of(store))
    }

    /// Returns the right answer to a request, if it and all slots before it are chosen.
    pub(super) fn answer(&self, client: NodeId, number: u64) -> Option<&Answer> {
        self.requests.get(&(client, number))?.1.as_ref()
    }
}
