//! The checker's record of the messages that have reached each replica.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use crate::protocol::{Checkpoint, Command, Message, Number, Phase, View, Vote};

/// The most replicas.
const MAX_REPLICAS: usize = 7;
/// The most replicas and clients.
const MAX_NODES: usize = MAX_REPLICAS + 4;

/// The votes for one command under one view and number.
#[derive(Clone, Debug)]
pub(super) struct Tally {
    command: Command,
    /// The senders whose votes have arrived, by receiver and phase.
    heard: [[NodeSet; 3]; MAX_REPLICAS],
    /// The honest replicas whose acceptance is on disk.
    pub(super) accepted: NodeSet,
    /// The honest replicas whose prepared certificate is on disk.
    pub(super) prepared: NodeSet,
}

/// The delivered messages. A crash erases nothing here, but checkpoints do.
#[derive(Clone, Debug, Default)]
pub(super) struct Inbox {
    /// The number up to which votes and checkpoints are forgotten.
    pub(super) floor: Number,
    votes: SharedMap<(Number, View), Vec<Tally>>,
    /// The senders of each checkpoint, by receiver.
    checkpoints: SharedMap<Checkpoint, [NodeSet; MAX_REPLICAS]>,
    /// The highest view that has been asked for, by receiver and sender.
    views: [[View; MAX_REPLICAS]; MAX_REPLICAS],
    /// The highest timestamp that is to be ordered, by receiver and client.
    timestamps: [[u64; MAX_NODES]; MAX_REPLICAS],
}

impl Tally {
    /// Records that a vote reaches replica `to`.
    pub(super) const fn hear(&mut self, from: NodeId, to: NodeId, phase: Phase) {
        let heard = &mut self.heard[to.index()][phase as usize];
        *heard = heard.with(from);
    }
}

/// Removes the lowest keys of `map`, as long as they are old.
pub(super) fn forget<K: Copy + Ord, V: Clone>(
    map: &mut SharedMap<K, V>,
    is_old: impl Fn(K) -> bool,
) {
    while let Some(key) = map.first().map(|(key, _)| *key).filter(|key| is_old(*key)) {
        map.remove(&key);
    }
}

impl Inbox {
    /// Forgets the votes and checkpoints up to `floor`.
    pub(super) fn forget_up_to(&mut self, floor: Number) {
        self.floor = floor;
        forget(&mut self.votes, |(number, _)| number <= floor);
        forget(&mut self.checkpoints, |checkpoint| checkpoint.number <= floor);
    }

    /// Records a message, other than a vote, that reaches replica `to`.
    pub(super) fn add(&mut self, from: NodeId, to: NodeId, message: &Message) {
        match message {
            Message::Checkpoint(checkpoint) => {
                let mut heard = self.checkpoints.get(checkpoint).copied().unwrap_or_default();
                heard[to.index()] = heard[to.index()].with(from);
                self.checkpoints.insert(*checkpoint, heard);
            }
            Message::ViewChange(view_change) => {
                let view = &mut self.views[to.index()][from.index()];
                *view = view_change.view.max(*view);
            }
            Message::Request(request) if request.is_genuine() => {
                let timestamp = &mut self.timestamps[to.index()][request.client.index()];
                *timestamp = request.timestamp.max(*timestamp);
            }
            _ => {}
        }
    }

    /// Returns the tally of a vote, which it creates if necessary.
    pub(super) fn tally(&mut self, vote: &Vote) -> &mut Tally {
        let key = (vote.number, vote.view);
        if !self.votes.contains_key(&key) {
            self.votes.insert(key, Vec::new());
        }
        let tallies = self.votes.get_mut(&key).expect("it has just been inserted");
        let index = tallies.iter().position(|it| it.command == vote.command).unwrap_or_else(|| {
            let (heard, accepted, prepared) = Default::default();
            tallies.push(Tally { command: vote.command.clone(), heard, accepted, prepared });
            tallies.len() - 1
        });
        &mut tallies[index]
    }

    /// Returns the replicas whose `vote` of this phase has reached replica `to`.
    pub(super) fn voters(&self, to: NodeId, phase: Phase, vote: &Vote) -> NodeSet {
        let mut tallies = self.votes.get(&(vote.number, vote.view)).into_iter().flatten();
        let tally = tallies.find(|tally| tally.command == vote.command);
        tally.map_or(NodeSet::EMPTY, |tally| tally.heard[to.index()][phase as usize])
    }

    /// Returns the replicas whose `checkpoint` has reached replica `to`.
    pub(super) fn vouchers(&self, to: NodeId, checkpoint: &Checkpoint) -> NodeSet {
        self.checkpoints.get(checkpoint).map_or(NodeSet::EMPTY, |heard| heard[to.index()])
    }

    /// Returns the replicas that have asked replica `to` for `view` or a later one.
    pub(super) fn wanting(&self, to: NodeId, view: View) -> NodeSet {
        let views = (0..).map(NodeId).zip(&self.views[to.index()]);
        views.filter(|(_, asked)| **asked >= view).map(|(from, _)| from).collect()
    }

    /// Lists each client's highest timestamp that has reached replica `to`.
    pub(super) fn requests(&self, to: NodeId) -> impl Iterator<Item = (NodeId, u64)> {
        (0..).map(NodeId).zip(self.timestamps[to.index()]).filter(|(_, timestamp)| *timestamp > 0)
    }
}
