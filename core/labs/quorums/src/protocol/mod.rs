//! Replication by quorums, without a leader. The defaults are the algorithm of Attiya, Bar-Noy and
//! Dolev (ABD), and the settings lead from there to Dynamo.
//!
//! The sources are Kleppmann's lecture notes *Distributed Systems*, by section title, and DeCandia
//! and others, *Dynamo* (2007), by section number. Unlike in Dynamo, there is no ring: the first N
//! servers are the replicas of every key.
//!
//! Read [`object`] first: it has the rules of versions and merging. `coordinator` serves a request
//! in one or two phases, `repair` uses a read's late replies, `replica` holds the copies, and
//! `hints` stands in for silent replicas.

mod client;
mod config;
mod coordinator;
mod disk;
mod hints;
mod message;
pub mod object;
mod old;
mod repair;
mod replica;
mod versions;

use std::collections::VecDeque;

use lockstep_kernel::numbers::picked;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::{NodeId, Process, RawContext};
use lockstep_kernel::time::MILLISECOND_US;

use super::{Bug, Setting, Timer};
pub use client::Client;
pub use config::{Cluster, Fallbacks, ReadRepair, Settings, WriteBackTo};
pub use coordinator::{Job, Phase};
pub use disk::Disk;
use hints::Unconfirmed;
pub use message::{Event, Message, Put, Round};
pub use object::{Object, RequestId, Sibling, Vector, Version, Versions, Writer};
use repair::OpenRead;

type Context<'a> = RawContext<'a, Message, Timer, Disk, Event>;

/// The purpose of the random numbers that name rounds and incarnations.
const NAMES_LUCK: usize = 0;

/// A server. Each one coordinates requests, and is either a replica or a fallback.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(super) id: NodeId,
    pub(super) cluster: Cluster,
    pub(super) settings: Settings,
    bugs: Planted<Bug>,

    /// The disk's content, including writes that are not yet synced.
    pub(super) disk: Disk,
    /// The messages that the server has sent to itself in this step.
    loopback: VecDeque<Message>,

    /// The last request of each client that has asked this server.
    pub(super) jobs: Vec<Job>,
    /// The answered writes that a replica has yet to acknowledge, oldest first.
    unconfirmed: VecDeque<Unconfirmed>,
    /// The reads whose late replies are still used, oldest first.
    open_reads: VecDeque<OpenRead>,
    /// The time on the steady clock for which the retry timer is set.
    retry_at_us: Option<u64>,

    /// The number of anti-entropy messages that it has sent. It selects the next peer.
    exchanges: usize,
}

impl Server {
    /// Creates a founding member of `cluster`.
    #[must_use]
    pub fn of(id: NodeId, cluster: Cluster) -> Self {
        Self {
            id,
            cluster,
            settings: Settings::strictest(&cluster),
            bugs: Planted::default(),
            disk: Disk { incarnation: Some(0), ..Disk::default() },
            loopback: VecDeque::new(),
            jobs: Vec::new(),
            unconfirmed: VecDeque::new(),
            open_reads: VecDeque::new(),
            retry_at_us: None,
            exchanges: 0,
        }
    }

    /// Tells whether the server is one of the N replicas.
    pub(super) const fn is_replica(&self) -> bool {
        self.cluster.replicas.contains(self.id)
    }

    /// Writes the disk. Later messages wait until it is synced.
    fn persist(&self, context: &mut Context<'_>) {
        // Put the copies and the issued versions on disk before any message tells of them.
        // Rule: persist
        context.persist(self.disk.clone());
    }

    /// Sends a message. One to the server itself is handled in this step: whatever follows from it
    /// leaves only after the sync, like every message.
    fn send(&mut self, to: NodeId, message: Message, context: &mut Context<'_>) {
        if to == self.id {
            self.loopback.push_back(message);
        } else {
            context.send(to, message);
        }
    }

    fn handle(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        match message {
            Message::Request { number, key, put } => {
                self.on_request(RequestId { client: from, number }, key, put, context);
            }
            Message::Query { round, key } => self.on_query(from, round, &key, context),
            Message::Reply { round, object } => self.on_reply(from, round, &object, context),
            Message::Store { round, key, object, hint_for } => {
                match hint_for {
                    Some(replica) => self.keep_hint(replica, key, &object, context),
                    None => self.on_store(key, &object, context),
                }
                // The acknowledgement waits for the disk.
                self.send(from, Message::Stored { round }, context);
            }
            Message::Stored { round } => self.on_stored(from, round, context),
            Message::Handoff { key, object } => {
                self.on_store(key.clone(), &object, context);
                self.send(from, Message::HandedOff { key, object }, context);
            }
            Message::HandedOff { key, object } => self.on_handed_off(from, key, &object, context),
            Message::AntiEntropy(copies) => self.on_anti_entropy(&copies, context),
            Message::Answer { .. } => {}
        }
    }

    /// Ends a step: handles the server's messages to itself, and sets the retry timer.
    fn finish_step(&mut self, context: &mut Context<'_>) {
        while let Some(message) = self.loopback.pop_front() {
            self.handle(self.id, message, context);
        }
        let jobs = self.jobs.iter().filter(|job| job.phase.is_active());
        let writes = self.unconfirmed.front().map(|write| write.due_us);
        let next_us = jobs.map(|job| job.due_us).chain(writes).min();
        if std::mem::replace(&mut self.retry_at_us, next_us) == next_us {
            return;
        }
        match next_us.map(|at_us| at_us.saturating_sub(context.steady_now_us())) {
            Some(delay_us) => context.set_steady_timer(Timer::Retry, delay_us),
            None => context.cancel_timer(Timer::Retry),
        }
    }
}

impl Process for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Operation = std::convert::Infallible;
    type TraceEvent = Event;

    fn start(&mut self, context: &mut Context<'_>) {
        self.take_identity(context);
        self.schedule_anti_entropy(context);
        self.hand_off(context);
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        self.handle(from, message, context);
        self.finish_step(context);
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        match timer {
            Timer::Retry => {
                // A user can fire the timer before it is due.
                let now_us = context.steady_now_us().max(self.retry_at_us.take().unwrap_or(0));
                self.repeat_overdue(now_us, context);
                self.hint_unconfirmed(now_us, context);
            }
            Timer::Handoff => self.hand_off(context),
            Timer::AntiEntropy => self.send_copies(context),
        }
        self.finish_step(context);
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = Bug::numbered(bug) {
            self.bugs.set(bug, planted);
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        let Self { settings, cluster, .. } = self;
        let quorum = u32::try_from(value).unwrap_or(u32::MAX).min(cluster.replicas.len());
        let option = u16::try_from(value).unwrap_or(0);
        match Setting::numbered(setting) {
            Some(Setting::ReadReplies) => settings.read_replies = quorum,
            Some(Setting::WriteAcks) => settings.write_acks = quorum,
            Some(Setting::ReadRepair) if let Some(kind) = picked(&ReadRepair::ALL, option) => {
                settings.read_repair = kind;
            }
            Some(Setting::Fallbacks) if let Some(kind) = picked(&Fallbacks::ALL, option) => {
                settings.fallbacks = kind;
            }
            Some(Setting::AntiEntropy) => settings.anti_entropy_us = value * MILLISECOND_US,
            Some(Setting::WriteBackTo) if let Some(kind) = picked(&WriteBackTo::ALL, option) => {
                settings.write_back_to = kind;
            }
            _ => {}
        }
    }

    fn adjust(&mut self, _slept: bool, context: &mut Context<'_>) {
        // A smaller quorum may already be complete.
        (0..self.jobs.len()).for_each(|job| self.advance(job, context));
        self.schedule_anti_entropy(context);
        self.finish_step(context);
    }

    fn durable(&self) -> Disk {
        self.disk.clone()
    }

    fn recover(&self, disk: &Disk) -> Self {
        let Self { id, cluster, settings, bugs, .. } = *self;
        // A restart: keep the disk. The requests that this server coordinated are lost.
        // Rule: restart
        Self { settings, bugs, disk: disk.clone(), ..Self::of(id, cluster) }
    }
}
