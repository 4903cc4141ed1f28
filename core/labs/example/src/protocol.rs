//! Quorum writes to a register with one writer.
//!
//! This is the write half of Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in
//! Message-Passing Systems* (1995), with disks and retries for nodes that restart.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::{Context, NodeId, Process};

use super::{Bug, Setting, Timer};

/// A value and its version. Version 0 means that nothing has been written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versioned {
    /// The client's count of writes.
    pub version: u64,
    /// The value.
    pub value: u64,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// The client asks a server to store a value.
    Store(Versioned),
    /// The server has this version, or a later one, on disk.
    Stored {
        /// The version that the client sent.
        version: u64,
    },
}

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        let words = match *self {
            Self::Store(Versioned { version, value }) => [0, version, value],
            Self::Stored { version } => [1, version, 0],
        };
        words.into_iter().for_each(|word| digest.word(word));
    }
}

/// A user's request to write a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Write(pub u64);

impl Encode for Write {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.0);
    }
}

/// The trace event of a finished write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Done(pub Versioned);

/// The role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// The node stores values.
    Server,
    /// The node writes values.
    Client,
}

/// A server or the client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    pub(super) role: Role,
    servers: NodeSet,
    retry_us: u64,
    pub(super) waits_for_all: bool,
    bugs: Planted<Bug>,
    /// The latest write that the node has made or stored. It is kept on disk.
    pub(super) latest: Versioned,
    /// The servers that have acknowledged the pending write. `None` if no write is pending.
    pub(super) acks: Option<NodeSet>,
    /// The version of the last write that has finished since the client started.
    pub(super) finished: u64,
}

impl Node {
    /// Creates a node of a cluster with this many servers.
    #[must_use]
    pub fn with_role(role: Role, servers: u8, retry_us: u64) -> Self {
        Self {
            role,
            servers: NodeSet::first(servers),
            retry_us,
            waits_for_all: false,
            bugs: Planted::default(),
            latest: Versioned::default(),
            acks: None,
            finished: 0,
        }
    }

    /// Sends the pending write to each server that has not acknowledged it.
    fn send_write(&self, context: &mut Context<'_, Self>) {
        let Some(acks) = self.acks else { return };
        for server in self.servers.minus(acks).iter() {
            context.send(server, Message::Store(self.latest));
        }
        if !self.bugs.has(Bug::NoRetry) {
            context.set_timer(Timer::Retry, self.retry_us);
        }
    }

    /// Finishes the pending write if a quorum has acknowledged it.
    fn try_finish(&mut self, context: &mut Context<'_, Self>) {
        let quorum =
            if self.waits_for_all { self.servers.len() } else { self.servers.len() / 2 + 1 };
        if self.acks.take_if(|acks| acks.len() >= quorum).is_some() {
            self.finished = self.latest.version;
            context.cancel_timer(Timer::Retry);
            context.trace(|| Done(self.latest));
        }
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Durable = Versioned;
    type Operation = Write;
    type TraceEvent = Done;

    fn start(&mut self, _: &mut Context<'_, Self>) {}

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Store(write) => {
                // Newer version: store it. An older one is only acknowledged (ABD).
                if write.version > self.latest.version {
                    self.latest = write;
                    context.persist(write);
                }
                let reply = Message::Stored { version: write.version };
                if self.bugs.has(Bug::EarlyAck) {
                    context.send_without_sync(from, reply);
                } else {
                    context.send(from, reply);
                }
            }
            // Acknowledgement of the pending write: count each server once (ABD).
            Message::Stored { version } if version == self.latest.version => {
                self.acks = self.acks.map(|acks| acks.with(from));
                self.try_finish(context);
            }
            // Acknowledgement of an earlier write: drop it.
            Message::Stored { .. } => {}
        }
    }

    fn timeout(&mut self, Timer::Retry: Timer, context: &mut Context<'_, Self>) {
        self.send_write(context);
    }

    fn operate(&mut self, Write(value): Write, context: &mut Context<'_, Self>) -> bool {
        if self.role != Role::Client {
            return false;
        }
        // The version goes to disk first, so that a restarted client never reuses it.
        self.latest = Versioned { version: self.latest.version + 1, value };
        context.persist(self.latest);
        self.acks = Some(NodeSet::EMPTY);
        self.send_write(context);
        true
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = Bug::numbered(bug) {
            self.bugs.set(bug, planted);
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(Setting::Quorum) = Setting::numbered(setting) {
            self.waits_for_all = value == 1;
        }
    }

    fn adjust(&mut self, _slept: bool, context: &mut Context<'_, Self>) {
        self.try_finish(context);
    }

    fn durable(&self) -> Versioned {
        self.latest
    }

    fn recover(&self, latest: &Versioned) -> Self {
        Self { latest: *latest, acks: None, finished: 0, ..self.clone() }
    }
}
