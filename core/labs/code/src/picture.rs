//! The data for the lab's picture, editor and console.

use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_framework::lab::declared::Observed;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::node::{shortened, unquoted};
use super::{Activity, Challenge, Checks, Entry, Finding, Halt, Line, Node};

/// The most entries of a log, and the most keys of a disk, in a picture.
const MAX_SHOWN: usize = 16;

/// The state of a run of the user's code, beyond the nodes' fields. All its texts are untrusted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Picture {
    /// The challenge.
    pub challenge: Challenge,
    /// The servers that run the user's code.
    pub servers: Vec<ServerPicture>,
    /// The clients.
    pub clients: Vec<ClientPicture>,
    /// The first finding of each check that has failed, in the order in which they came.
    pub findings: Vec<Finding>,
    /// The fields whose values the RPCs of a Raft in Go have dropped.
    pub dropped: Vec<Text>,
}

/// A server that runs the user's code.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ServerPicture {
    /// The node.
    pub node: NodeId,
    /// The latest event that its code has handled.
    pub activity: Rc<Activity>,
    /// The stop of its code, if it has stopped.
    pub halt: Option<Halt>,
    /// The latest lines of its console, over all its restarts.
    pub console: Rc<VecDeque<Line>>,
    /// The latest values that it has delivered, as JSON.
    pub delivered: Rc<VecDeque<Text>>,
    /// The last entries of its field `log`, each with its index from 1.
    pub log: Vec<(usize, Entry)>,
    /// Its field `commit`.
    pub commit: usize,
    /// The keys that it has saved, each with its shortened JSON. A long list is cut.
    pub disk: Vec<(Text, Text)>,
    /// The number of all keys that it has saved.
    pub disk_keys: usize,
}

/// A built-in client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClientPicture {
    /// The node.
    pub node: NodeId,
    /// The server that it has asked last.
    pub target: NodeId,
}

impl Picture {
    pub(super) fn of(checks: &Checks, world: &Observed<'_, Node>) -> Self {
        let servers = || world.nodes().filter_map(|node| Some((node.id, node.process().server()?)));
        let servers = servers().map(|(node, server)| {
            // Both ends of the keys, since a saved log can fill the middle with its entries.
            let (entries, log) = (&server.disk.entries, &server.shown.log);
            let first = log.len().saturating_sub(MAX_SHOWN);
            let from_end = entries.len().saturating_sub(MAX_SHOWN / 2).min(MAX_SHOWN / 2);
            let mut keys: Vec<_> = entries.iter().rev().take(from_end).collect();
            keys.extend(entries.iter().take(MAX_SHOWN / 2));
            keys.sort_unstable();
            let shown = |(key, value): (&Text, &Text)| {
                (shortened(&unquoted(key), 40), shortened(value, 200))
            };
            ServerPicture {
                node,
                activity: Rc::clone(&server.activity),
                halt: server.halt.clone(),
                console: Rc::clone(&server.console),
                delivered: Rc::clone(&server.delivered),
                log: (first + 1..).zip(log.iter_from(first).cloned()).collect(),
                commit: server.shown.commit.unwrap_or(0) as usize,
                disk: keys.into_iter().map(shown).collect(),
                disk_keys: entries.len(),
            }
        });
        let clients = world.nodes().filter_map(|node| {
            Some(ClientPicture { node: node.id, target: node.process().client()?.target })
        });
        Self {
            challenge: checks.challenge(),
            servers: servers.collect(),
            clients: clients.collect(),
            findings: checks.findings().to_vec(),
            dropped: checks.dropped().to_vec(),
        }
    }

    /// Returns the server whose code has run last.
    #[must_use]
    pub fn latest(&self) -> Option<&ServerPicture> {
        let ran = self.servers.iter().filter(|server| server.activity.number > 0);
        ran.max_by_key(|server| server.activity.step)
    }
}
