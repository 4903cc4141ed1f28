//! Details of a run that are read only on demand: timers, clocks, the network and twins.

use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::place::Place;
use lockstep_kernel::process::{NodeId, TimerKind};

use super::Session;
use crate::lab::cluster::members::content;
use crate::lab::cluster::server::server_view;
use crate::lab::config::Places;
use crate::lab::machine::AnyActor;
use crate::lab::view::{Countdown, EntryView, ServerView, countdown};
use crate::raft::configuration::Configuration;
use crate::raft::log::Index;
use crate::raft::participant::Timer;
use crate::raft::tuning::Measured;

impl Session {
    /// Returns the running timers of a node. They stand still while the node is paused.
    #[must_use]
    pub fn timers(&self, node: NodeId) -> Vec<(Timer, Countdown)> {
        let world = &self.history.run().world;
        let running = |timer: &Timer| Some((*timer, countdown(world, node, *timer)?));
        Timer::ALL.iter().filter_map(running).collect()
    }

    /// Returns the name that a node has given a timer, in a lab whose nodes name their timers.
    #[must_use]
    pub fn timer_name(&self, node: NodeId, timer: Timer) -> Option<&'static str> {
        let run = self.history.run();
        run.monitor.own()?.timer_name(&run.world, node, timer)
    }

    /// Counts the operations that the clients have completed or abandoned.
    #[must_use]
    pub fn completed_operations(&self) -> u64 {
        let parties = self.history.run().world.nodes().iter().filter_map(|it| it.process.actor());
        parties.map(AnyActor::completed).sum()
    }

    /// Returns the rate of a node's clock, in parts per million of true time.
    #[must_use]
    pub fn clock_rate_ppm(&self, node: NodeId) -> u64 {
        self.history.run().world.node(node).clock.rate_ppm()
    }

    /// Returns the time for which a follower still refuses votes because it has heard from a
    /// leader, and the full length of that time. Both are on its own clock.
    #[must_use]
    pub fn vote_refusal_us(&self, id: NodeId) -> Option<(u64, u64)> {
        let world = &self.history.run().world;
        let (node, server) = (world.node(id), world.node(id).process.server()?);
        let refuses = server.settings().features.check_quorum && !server.is_leader();
        let since_us = node.clock.shows_us(world.now_us()).saturating_sub(server.heard_us()?);
        let length_us = server.vote_refusal_us();
        refuses.then(|| (length_us.saturating_sub(since_us), length_us))
    }

    /// Returns the last index up to which a Raft server's log is committed, whether or not the
    /// server knows it.
    #[must_use]
    pub fn committed_prefix(&self, node: NodeId) -> Index {
        let run = self.history.run();
        let prefix = run.monitor.commits().iter().find_map(|commits| {
            Some(commits.common_prefix(commits.server(node, &run.world)?.log(), Index::MAX))
        });
        prefix.unwrap_or(0)
    }

    /// Returns a committed entry that a later leader lacks. Only a planted bug, a liar or a
    /// destroyed disk loses one.
    #[must_use]
    pub fn lost_entry(&self) -> Option<EntryView> {
        let (index, entry) = self.history.run().monitor.commits().first()?.lost()?;
        let operation = content(entry, self.names());
        Some(EntryView { index: *index, term: entry.term, operation, asked: None, committed: true })
    }

    /// Returns the speed of a node's disk.
    #[must_use]
    pub fn disk_speed(&self, node: NodeId) -> DiskSpeed {
        self.history.run().world.node(node).disk.speed()
    }

    /// Returns the server at which a client of the store starts its operations while reads are
    /// local. Returns `None` for any other node.
    #[must_use]
    pub fn endpoint(&self, node: NodeId) -> Option<NodeId> {
        Some(self.history.run().world.node(node).process.client()?.endpoint(node))
    }

    /// Tells whether `node` is a client of the store that asks the server which it is connected to.
    /// A client with a [caller](crate::raft::caller) may choose its servers itself.
    #[must_use]
    pub fn can_connect(&self, node: NodeId) -> bool {
        self.history.run().world.node(node).process.client().is_some_and(|it| it.can_connect())
    }

    /// Returns the network-wide link settings at the cursor.
    #[must_use]
    pub fn network(&self) -> LinkSettings {
        self.history.run().world.network()
    }
    /// Returns the settings of one link at the cursor.
    #[must_use]
    pub fn link(&self, from: NodeId, to: NodeId) -> LinkSettings {
        self.history.run().world.link(from, to).settings
    }

    /// Returns the place of a node at the cursor.
    #[must_use]
    pub fn place_of(&self, node: NodeId) -> Option<Place> {
        self.history.run().world.place_of(node).copied()
    }

    /// Returns the places of all nodes at the cursor, with the configuration's round trips.
    #[must_use]
    pub fn places(&self) -> Places {
        let mut places = self.config.places.clone();
        self.names().nodes().for_each(|(node, name)| places.put(name, self.place_of(node)));
        places
    }

    /// Tells whether a place is cut off at the cursor: a choice cut it off, and none has
    /// reconnected it or healed all links since.
    #[must_use]
    pub fn is_cut_off(&self, place: Place) -> bool {
        let world = &self.history.run().world;
        !world.nodes_in(&place).intersection(world.cut_off()).is_empty()
    }

    /// Returns the cluster membership according to the latest configuration in a server's log. It
    /// is empty for a client.
    #[must_use]
    pub fn configuration(&self, node: NodeId) -> Configuration {
        let server = self.history.run().world.node(node).process.server();
        server.map(|server| *server.configuration()).unwrap_or_default()
    }

    /// Returns a leader's measurements of a follower, if it tunes timeouts.
    #[must_use]
    pub fn measured(&self, leader: NodeId, follower: NodeId) -> Option<&Measured> {
        let server = self.history.run().world.node(leader).process.server()?;
        let is_tuning = server.is_leader() && server.settings().features.tuned_timeouts;
        server.measured().filter(|_| is_tuning)?.get(follower.index())
    }

    /// Returns the second copy of a Raft server that is [split](lockstep_kernel::liar), with its
    /// log from `first_index` on. The view has no timers.
    #[must_use]
    pub fn twin_server(&self, id: NodeId, first_index: Index) -> Option<ServerView> {
        let (world, names) = (&self.history.run().world, self.names());
        let node = world.node(id);
        let server = node.twin()?.process.server()?;
        let view = server_view(world, names, (id, names.name(id), node), server, first_index);
        Some(ServerView { election: None, heartbeat: None, syncing: false, ..view })
    }
}
