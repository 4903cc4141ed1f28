//! The coordinator: the server that a client has asked. It sends the request to all replicas, and
//! answers after a quorum of replies (Dynamo 4.5).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::old::OldRule;
use super::{
    Bug, Context, Event, Fallbacks, Message, NAMES_LUCK, Object, Put, ReadRepair, RequestId, Round,
    Server, Settings, Versions,
};

/// The progress of a [`Job`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The coordinator collects R copies.
    Query,
    /// The coordinator waits until a quorum holds the object.
    Store,
    /// The coordinator has answered the client.
    Answered,
    /// The coordinator has given up, because the client has stopped asking.
    Abandoned,
}

impl Phase {
    /// Tells whether the coordinator waits for a quorum.
    #[must_use]
    pub const fn is_active(self) -> bool {
        matches!(self, Self::Query | Self::Store)
    }
}

/// A request that a coordinator serves.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Job {
    /// The round.
    pub round: Round,
    /// The key.
    pub key: Text,
    /// The write, unless the request is a read.
    pub put: Option<Put>,
    /// The phase.
    pub phase: Phase,
    /// The merged replies, or the object that a write stores.
    pub object: Object,
    /// The servers that have replied to the query.
    pub replied: NodeSet,
    /// The servers that are known to hold `object` or something newer.
    pub holders: NodeSet,
    /// The time on the steady clock at which the phase is repeated.
    pub(super) due_us: u64,
    /// The number of times that the phase has been repeated.
    repeats: usize,
    /// The time on the steady clock at which the client's request has last arrived.
    asked_us: u64,
}

impl Job {
    /// Returns the message of the current phase, for a replica or for the fallback of `hint_for`.
    fn message(&self, hint_for: Option<NodeId>) -> Message {
        let (round, key) = (self.round, self.key.clone());
        match self.phase {
            Phase::Query => Message::Query { round, key },
            _ => Message::Store { round, key, object: self.object.clone(), hint_for },
        }
    }

    /// Returns the servers that have replied in the current phase.
    const fn heard(&self) -> NodeSet {
        if matches!(self.phase, Phase::Query) { self.replied } else { self.holders }
    }
}

impl Server {
    /// Returns those of `servers` whose replies count towards a quorum.
    pub(crate) fn counted(&self, servers: NodeSet) -> NodeSet {
        // Only a sloppy quorum accepts fallbacks (Dynamo 4.6).
        let is_sloppy = self.settings.fallbacks == Fallbacks::Sloppy;
        if is_sloppy || self.bugs.has(Bug::FallbackCounted) {
            servers
        } else {
            servers.intersection(self.cluster.replicas)
        }
    }

    /// Begins to serve a request.
    pub(super) fn on_request(
        &mut self,
        request: RequestId,
        key: Text,
        put: Option<Put>,
        context: &mut Context<'_>,
    ) {
        let known = self.jobs.iter().position(|job| job.round.request.client == request.client);
        let last_put = self.disk.puts.get(&request.client).cloned();
        let asked_us = context.steady_now_us();
        // The request is already under way, and its client still waits.
        if let Some(job) = known.map(|job| &mut self.jobs[job])
            && job.round.request == request
            && job.phase.is_active()
        {
            job.asked_us = asked_us;
            return;
        }
        // The client has moved on: drop the message.
        if known.is_some_and(|job| self.jobs[job].round.request > request)
            || last_put.as_ref().is_some_and(|(number, _)| *number > request.number)
        {
            return;
        }
        if let Some(job) = known {
            self.jobs.remove(job);
        }
        let (job, is_read) = (self.jobs.len(), put.is_none());
        self.jobs.push(Job {
            round: Round { request, nonce: context.random_between(NAMES_LUCK, 0, u32::MAX.into()) },
            key: key.clone(),
            put,
            phase: Phase::Query,
            object: Object::default(),
            replied: NodeSet::EMPTY,
            holders: NodeSet::EMPTY,
            due_us: 0,
            repeats: 0,
            asked_us,
        });
        match last_put {
            // The client repeats a write that already has a version: keep that version. With a
            // second one, the write could take effect twice.
            Some((number, object)) if number == request.number => {
                context.trace(|| Event::PutResumed(request.client));
                // Rule: keep_version
                self.jobs[job].object = object;
                self.begin_phase(job, Phase::Store, context);
            }
            // A read: ask all N replicas for their copies (Dynamo 4.5).
            _ if is_read => {
                context.trace(|| Event::ReadBegun(key));
                // Rule: ask_all
                self.begin_phase(job, Phase::Query, context);
            }
            // A write's counter must exceed that of every finished write: first read the versions
            // of a quorum (the ABD algorithm).
            _ if self.cluster.versions == Versions::Counter => {
                context.trace(|| Event::VersionsQueried(key));
                // Rule: read_versions
                self.begin_phase(job, Phase::Query, context);
            }
            _ => self.begin_write(job, context),
        }
    }

    /// Gives a write its version, and sends it to all replicas.
    fn begin_write(&mut self, job: usize, context: &mut Context<'_>) {
        let object = self.issue_version(job, context);
        (self.jobs[job].object, self.jobs[job].holders) = (object, NodeSet::EMPTY);
        self.begin_phase(job, Phase::Store, context);
    }

    fn begin_phase(&mut self, job: usize, phase: Phase, context: &mut Context<'_>) {
        (self.jobs[job].phase, self.jobs[job].repeats) = (phase, 0);
        self.ask_replicas(job, context);
    }

    /// Sends a job's message to the replicas that have not replied in its phase, and returns them.
    fn ask_replicas(&mut self, job: usize, context: &mut Context<'_>) -> NodeSet {
        self.jobs[job].due_us = context.steady_now_us() + self.cluster.timeout_us;
        let mut silent = self.cluster.replicas.minus(self.jobs[job].heard());
        // Cassandra repairs the replicas of the read, and turns to the others only after a timeout.
        if self.is_repairing_read_quorum(job) && self.jobs[job].repeats == 0 {
            silent = silent.intersection(self.jobs[job].replied);
        }
        for replica in silent.iter() {
            self.send(replica, self.jobs[job].message(None), context);
        }
        silent
    }

    /// Tells whether a job is a read that writes back to a read quorum.
    fn is_repairing_read_quorum(&self, job: usize) -> bool {
        let Job { phase, ref put, .. } = self.jobs[job];
        self.settings.repairs_read_quorum() && phase == Phase::Store && put.is_none()
    }

    /// Repeats the phases that have waited for a timeout, or gives their requests up.
    pub(super) fn repeat_overdue(&mut self, now_us: u64, context: &mut Context<'_>) {
        for job in 0..self.jobs.len() {
            let Job { phase, due_us, repeats, asked_us, round, .. } = self.jobs[job];
            if !phase.is_active() || due_us > now_us {
                continue;
            }
            // The client has stopped asking: give the request up. Nothing is undone, so a write
            // stays where it has arrived.
            if now_us >= asked_us + self.cluster.give_up_us()
                && !context.rules().has(OldRule::CoordinatorNeverGivesUp)
            {
                // Rule: give_up
                self.jobs[job].phase = Phase::Abandoned;
                context.trace(|| Event::Abandoned(round.request.client));
                continue;
            }
            // No quorum has replied in time: ask the silent replicas again.
            self.jobs[job].repeats += 1;
            // Rule: ask_again
            let silent = self.ask_replicas(job, context);
            context.trace(|| Event::Repeated(silent));
            // A silent replica's request also goes to a fallback (Dynamo 4.6). A query does so only
            // if the reply would count.
            if phase == Phase::Store || self.settings.fallbacks == Fallbacks::Sloppy {
                for (replica, fallback) in self.stand_ins(silent, repeats) {
                    context.trace(|| Event::FallbackAsked(replica, fallback));
                    self.send(fallback, self.jobs[job].message(Some(replica)), context);
                }
            }
        }
    }

    /// Finds the job that waits for a reply. A reply counts only for its own round and phase.
    fn waiting_job(&self, round: Round, phase: Phase) -> Option<usize> {
        self.jobs.iter().position(|job| job.round == round && job.phase == phase)
    }

    /// Merges a server's copy into the result of a query.
    pub(super) fn on_reply(
        &mut self,
        from: NodeId,
        round: Round,
        copy: &Object,
        context: &mut Context<'_>,
    ) {
        let Some(index) = self.waiting_job(round, Phase::Query) else {
            return self.on_late_reply(from, round, copy, context);
        };
        let job = &mut self.jobs[index];
        let merged = job.object.merged(copy);
        // The earlier replies lack something that this one has.
        if merged != job.object {
            job.holders = NodeSet::EMPTY;
        }
        if merged == *copy {
            job.holders = job.holders.with(from);
        }
        (job.object, job.replied) = (merged, job.replied.with(from));
        self.advance(index, context);
    }

    /// Counts an acknowledgement.
    pub(super) fn on_stored(&mut self, from: NodeId, round: Round, context: &mut Context<'_>) {
        let Some(job) = self.waiting_job(round, Phase::Store) else {
            return self.confirm(from, round);
        };
        self.jobs[job].holders = self.jobs[job].holders.with(from);
        self.advance(job, context);
    }

    /// Ends a job's phase if it has its quorum.
    pub(super) fn advance(&mut self, job: usize, context: &mut Context<'_>) {
        let Job { phase, replied, holders, ref put, .. } = self.jobs[job];
        let (replies, acks) = (self.counted(replied).len(), self.counted(holders).len());
        let Settings { read_replies, write_acks, .. } = self.settings;
        let needed = if put.is_some() { write_acks } else { self.settings.write_back_acks() };
        if self.bugs.has(Bug::WriteBackInsists)
            && phase == Phase::Store
            && put.is_none()
            && !replied.minus(holders).is_empty()
        {
            return context.trace(|| Event::AckCounted(acks, needed));
        }
        match phase {
            // Fewer than R servers have replied: keep waiting (Dynamo 4.5).
            // Rule: await_replies
            Phase::Query if replies < read_replies => {
                context.trace(|| Event::ReplyCounted(replies, read_replies));
            }
            Phase::Query if put.is_some() => self.begin_write(job, context),
            Phase::Query => self.finish_query(job, context),
            // Too few servers hold the value: keep waiting. A write needs any W of them (Dynamo
            // 4.5).
            // Rule: await_acks
            Phase::Store if acks < needed => {
                context.trace(|| Event::AckCounted(acks, needed));
            }
            // Cassandra keeps no hints for a repair.
            Phase::Store if self.is_repairing_read_quorum(job) => self.answer(job, context),
            // W servers hold the value: answer the client, without waiting for the others (Dynamo
            // 4.5).
            Phase::Store => {
                // Rule: answer_write
                self.answer(job, context);
                self.await_confirmation(job);
            }
            Phase::Answered | Phase::Abandoned => {}
        }
    }

    /// Answers a read that has R replies, or writes its result back first.
    fn finish_query(&mut self, job: usize, context: &mut Context<'_>) {
        let Job { replied, holders, ref object, .. } = self.jobs[job];
        let is_unwritten = object.siblings().is_empty();
        let is_safe =
            is_unwritten || self.counted(holders).len() >= self.settings.write_back_acks();
        let repair = self.settings.read_repair;
        // The read's result is not yet on a quorum: write it back before answering, so that no
        // later read returns anything older (the ABD algorithm).
        if repair == ReadRepair::Blocking && !is_safe && !self.bugs.has(Bug::WriteBackUnawaited) {
            context.trace(|| Event::WriteBackBegun(object.clone()));
            // Rule: write_back
            self.begin_phase(job, Phase::Store, context);
            return self.await_late_replies(job, self.cluster.replicas, context);
        }
        // R servers have replied: answer with the newest of their values, or with all that are
        // concurrent (Dynamo 4.5).
        // Rule: answer_read
        self.answer(job, context);
        // A reply was out of date: send the result to the replicas that may lack it. The client
        // does not wait for this read repair (Kleppmann, Quorums).
        let mut updated = holders;
        if repair != ReadRepair::Off && holders != replied {
            // Rule: repair_later
            let repaired = self.ask_replicas(job, context);
            context.trace(|| Event::RepairSent(repaired));
            updated = updated.union(repaired);
        }
        self.await_late_replies(job, updated, context);
    }

    fn answer(&mut self, job: usize, context: &mut Context<'_>) {
        self.jobs[job].phase = Phase::Answered;
        let Job { round, ref put, ref object, replied, holders, .. } = self.jobs[job];
        context.trace(|| match put {
            Some(_) => Event::WriteAnswered(self.counted(holders)),
            None => Event::ReadAnswered(object.clone(), self.counted(replied)),
        });
        let RequestId { client, number } = round.request;
        context.send(client, Message::Answer { number, object: object.clone() });
    }
}
