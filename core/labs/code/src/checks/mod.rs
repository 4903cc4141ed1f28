//! The checks of a user's code.
//!
//! Most of them see only what the clients see, or what the code delivers. Those of the election
//! and of the log read the fields that the code shows. Fields can lie, so they are tied to the
//! rest: a leader must have heard from a majority, and the log must hold every answered write.
//! A [Raft in Go](super::go) is no hand-in, so its fields are taken as they are; `course` has its
//! own checks. From version 3 on, `liveness` asks more progress of a Raft in either language.

mod applied;
mod course;
mod decision;
mod echo;
mod finding;
mod history;
mod leaders;
mod liveness;
mod log;
mod posts;
mod raft_wording;
mod replies;
mod stability;
mod starts;
mod storage;
mod traffic;
mod wording;

pub use finding::{Exchange, Finding, Loss};
pub use replies::Flaw;
pub(super) use stability::Reign;

use lockstep_framework::lab::declared::{
    Assumption, Checker, Config, Load, Names, Observed, Report,
};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};
use lockstep_raft::store::Text;

use super::node::{Client, ECHO_SERVER, Outcome, Server, Shown};
use super::{Activity, Challenge, Check, Node, Part, Trigger, go};

/// The time within which work must get done once faults have stopped.
pub const PROGRESS_US: u64 = 5 * SECOND_US;

/// The time after the last fault in which new work still counts, before a test's run may end.
const SETTLE_US: u64 = 300 * MILLISECOND_US;

/// The time for which a leader must last in the challenge `election` before a run may go on.
const STABLE_US: u64 = SECOND_US;

/// The time for which any Raft's leader must last, from version 3 on. Go's has longer timeouts.
const LASTING_US: u64 = 2 * SECOND_US;
const COURSE_LASTING_US: u64 = 3 * SECOND_US;

/// The longest delay of a message, and of a write, under which progress is due.
const MAX_DELAY_US: u64 = 250 * MILLISECOND_US;

/// The fuel that takes about as long as one step of a lab written in Rust.
const FUEL_PER_STEP: u64 = 200;

type World<'a> = Observed<'a, Node>;

/// The record of one client.
#[derive(Clone, Debug, Default)]
struct Served {
    /// The `id` of its latest request, and whether that has ended.
    call: (u64, bool),
    /// The time of its latest answer.
    answered_us: u64,
    /// The first message since then that it cannot take for an answer: its time and its finding.
    ignored: Option<(u64, Finding)>,
}

/// The numbers of the clients' requests so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Requests {
    pub(super) begun: u64,
    pub(super) answered: u64,
    pub(super) abandoned: u64,
}

/// The checker of the lab.
#[derive(Clone, Debug)]
pub struct Checks {
    names: Names,
    challenge: Challenge,
    /// The version of the sandbox. A run of version 1 is judged as it was then.
    version: u8,
    /// Whether the run has the rules of a [Raft in Go](go).
    is_course: bool,
    requests: Requests,
    /// The number of the latest event that was checked, for each server.
    events: Vec<u64>,
    clients: Vec<Served>,
    /// The servers that have been down at any time.
    crashed: NodeSet,
    /// Whether a server has been paused, or the run has been led by hand.
    has_stalled: bool,
    /// The broken assumption of the challenge, if any.
    excuse: Option<Assumption>,
    /// The first finding of each check that has failed, in the order in which they came.
    findings: Vec<Finding>,
    is_settled: bool,
    /// The server that has answered a client last.
    last_answerer: Option<NodeId>,
    echo: echo::Echoes,
    history: history::History,
    decision: decision::Decision,
    posts: posts::Posts,
    leaders: leaders::Leaders,
    log: log::Committed,
    stability: stability::Stability,
    course: course::Course,
    /// The progress that a Raft owes from version 3 on.
    liveness: Option<liveness::Liveness>,
    is_at_ease: bool,
}

impl Checks {
    pub(super) const fn names(&self) -> Names {
        self.names
    }

    pub(super) const fn challenge(&self) -> Challenge {
        self.challenge
    }

    /// Returns the time within which work must get done once faults have stopped.
    pub(super) const fn progress_us(&self) -> u64 {
        if self.is_course { go::COURSE_PROGRESS_US } else { PROGRESS_US }
    }

    pub(super) fn findings(&self) -> &[Finding] {
        &self.findings
    }

    /// Tells whether the work from before the last fault, and from shortly after it, is done.
    pub(super) const fn is_settled(&self) -> bool {
        self.is_settled
    }

    /// Tells whether a leader has lasted since the last fault, and no server lags behind it. That
    /// always holds in a run without such checks.
    pub(super) const fn is_at_ease(&self) -> bool {
        self.is_at_ease || self.liveness.is_none()
    }

    /// Returns the leader whose term all running servers have, from version 3 on.
    pub(super) fn reign(&self) -> Option<Reign> {
        self.liveness.as_ref()?.reign()
    }

    /// Returns the latest command that this leader has accepted, in a part of a course's lab.
    pub(super) fn latest_command(&self) -> Option<Text> {
        self.course.goal(self.reign()?)?.1
    }

    /// Tells whether all running servers have applied that command.
    pub(super) fn has_agreed(&self) -> bool {
        self.liveness.as_ref().is_some_and(liveness::Liveness::has_agreed)
    }

    pub(super) fn dropped(&self) -> &[Text] {
        &self.course.dropped
    }

    pub(super) const fn last_answerer(&self) -> Option<NodeId> {
        self.last_answerer
    }

    pub(super) fn requests(&self) -> Requests {
        match self.challenge {
            Challenge::Echo => self.echo.requests(),
            Challenge::Broadcast | Challenge::CausalOrder => self.posts.requests,
            _ => self.requests,
        }
    }

    /// Tells whether work from before `time_us` is unfinished, whether or not it is due.
    pub(super) fn has_work_before(&self, time_us: u64) -> bool {
        let since_us = match self.challenge {
            Challenge::Echo => self.echo.oldest().map(|(since_us, _)| since_us),
            Challenge::Broadcast | Challenge::CausalOrder => {
                self.posts.oldest(self.servers().minus(self.crashed)).map(|(since_us, _)| since_us)
            }
            Challenge::Election => self.stability.unstable_us,
            _ if self.course.part == Some(Part::A) => self.reign().is_none().then_some(0),
            _ if self.course.part.is_some() => self.liveness.as_ref().map(|it| it.agreed_us()),
            _ => self.clients.iter().map(|served| served.answered_us).min(),
        };
        since_us.is_some_and(|since_us| since_us < time_us)
    }

    fn servers(&self) -> NodeSet {
        NodeSet::first(self.names.servers)
    }

    fn report(&mut self, finding: Finding, report: &mut Report<'_>) {
        let check = finding.check();
        let is_excusable =
            !matches!(finding, Finding::Halted { .. } | Finding::FieldMissing { .. });
        let excuse = self.excuse.filter(|_| is_excusable);
        report.fail_unless(excuse, check, finding.nodes());
        if excuse.is_none() && self.findings.iter().all(|known| known.check() != check) {
            self.findings.push(finding);
        }
    }

    /// Notes the faults that the challenge does not ask the code to survive.
    fn observe_faults(&mut self, world: &World<'_>) {
        let up: NodeSet = self.servers().iter().filter(|id| world.node(*id).up).collect();
        self.crashed = self.crashed.union(self.servers().minus(up));
        self.has_stalled |= world.has_late_timers() || world.nodes().any(|node| node.paused);
        let is_excessive = match self.challenge {
            Challenge::Echo | Challenge::CausalOrder => !self.crashed.is_empty(),
            Challenge::Register => !self.crashed.intersection(up).is_empty(),
            _ => false,
        };
        let broken = world.disk_loss().or(is_excessive.then_some(Assumption::TooManyFaults));
        self.excuse = self.excuse.or(broken);
    }

    /// Checks the event that a server's code has just handled.
    fn observe_event(&mut self, id: NodeId, server: &Server, world: &World<'_>) -> Option<Finding> {
        let (activity, now_us) = (&*server.activity, world.now_us());
        self.observe_replies(id, activity, now_us);
        let request = match &activity.trigger {
            Trigger::Message(Some(from), message) if !self.servers().contains(*from) => {
                Some(message.parsed())
            }
            _ => None,
        };
        match self.challenge {
            Challenge::Echo => {
                let echo_server = world.node(ECHO_SERVER).process().echo_server()?;
                self.echo.observe(request.as_ref(), activity, echo_server, now_us)
            }
            Challenge::Broadcast | Challenge::CausalOrder if !self.crashed.contains(id) => {
                let is_causal = self.challenge == Challenge::CausalOrder;
                request.iter().for_each(|request| self.posts.post(id, request, now_us));
                let mut values = activity.delivered.iter();
                values.find_map(|value| self.posts.deliver(id, value, is_causal, now_us))
            }
            Challenge::Decision => {
                request.iter().for_each(|request| self.decision.propose(request));
                None
            }
            Challenge::Election => self.leaders.observe(id, server, self.servers(), self.version),
            Challenge::RaftStore if self.is_course => {
                let of_leaders = self.leaders.observe(id, server, self.servers(), self.version);
                // The term can be shown late, after the votes in it have come.
                let is_timely = self.course.part.is_some() && !server.stated.was_late;
                let of_leaders = of_leaders
                    .filter(|it| is_timely || !matches!(it, Finding::MinorityLeader { .. }));
                let (of_log, reign) = (self.log.observe_if_shown(id, world), self.reign());
                of_leaders.or(of_log).or(self.course.observe(
                    (id, server),
                    world,
                    &self.leaders,
                    reign,
                ))
            }
            Challenge::RaftStore => {
                let of_leaders = self.leaders.observe(id, server, self.servers(), self.version);
                of_leaders.or_else(|| self.log.observe(id, world, self.version))
            }
            _ => None,
        }
    }

    /// Notes the messages of an event that their clients will ignore.
    fn observe_replies(&mut self, server: NodeId, activity: &Activity, now_us: u64) {
        for &(client, ref message) in &activity.sent {
            let index = client.0.checked_sub(self.names.servers).map(usize::from);
            if let Some(served) = index.and_then(|index| self.clients.get_mut(index))
                && served.ignored.is_none()
                && let Some(flaw) = Flaw::of(message, served.call.0, self.challenge)
            {
                let finding = Finding::ReplyIgnored { client, server, step: activity.step, flaw };
                served.ignored = Some((now_us, finding));
            }
        }
    }

    /// Replaces the finding of a missing answer by that of a message which the client has ignored
    /// since `since_us`, if there is one.
    fn explained(&self, finding: Finding, since_us: u64) -> Finding {
        let index = match finding {
            Finding::NoReply { .. } => 0,
            Finding::Unserved { client, .. } => client.0 - self.names.servers,
            _ => return finding,
        };
        let ignored = self.clients[usize::from(index)].ignored.clone();
        ignored.filter(|(time_us, _)| *time_us >= since_us).map_or(finding, |(_, it)| it)
    }

    /// Checks a client's request that has just begun or ended.
    fn observe_call(&mut self, id: NodeId, client: &Client, now_us: u64) -> [Option<Finding>; 2] {
        let served = &mut self.clients[usize::from(id.0 - self.names.servers)];
        let call = client.call.as_ref();
        let stage = call.map_or((0, false), |call| (call.id, call.outcome != Outcome::Open));
        let is_new = std::mem::replace(&mut served.call, stage) != stage;
        let Some(call) = call.filter(|_| is_new) else { return [None, None] };
        match call.outcome {
            Outcome::Open => self.requests.begun += 1,
            Outcome::Abandoned => self.requests.abandoned += 1,
            Outcome::Answered(by, _) => {
                (served.answered_us, served.ignored, self.last_answerer) = (now_us, None, Some(by));
                self.requests.answered += 1;
            }
        }
        match self.challenge {
            Challenge::ExactlyOnce | Challenge::Register => {
                [self.history.observe(id, call, now_us), None]
            }
            Challenge::RaftStore => {
                let of_log = self.log.covers(id, call).filter(|_| !self.is_course);
                [self.history.observe(id, call, now_us), of_log]
            }
            Challenge::Decision => [self.decision.observe(id, call), None],
            _ => [None, None],
        }
    }

    /// Returns the oldest unfinished work: its start, and the finding if it stays unfinished.
    fn oldest_work(&self, world: &World<'_>) -> Option<(u64, Finding)> {
        match self.challenge {
            Challenge::Blank => None,
            Challenge::Echo => self.echo.oldest(),
            Challenge::Broadcast | Challenge::CausalOrder => {
                self.posts.oldest(self.servers().minus(self.crashed))
            }
            Challenge::Election => {
                let roles = stability::roles(world);
                Some((self.stability.unstable_us?, Finding::NoStableLeader(roles)))
            }
            _ => {
                let clients = (self.names.servers..).map(NodeId).zip(&self.clients);
                let up = clients.filter(|(id, _)| world.node(*id).up);
                let (client, served) = up.min_by_key(|(_, served)| served.answered_us)?;
                let down = self.servers().iter().filter(|id| !world.node(*id).up).collect();
                let (roles, limit_us) = (stability::roles(world), self.progress_us());
                Some((served.answered_us, Finding::Unserved { client, down, roles, limit_us }))
            }
        }
    }

    fn observe_progress(&mut self, world: &World<'_>, report: &mut Report<'_>) {
        (self.is_settled, self.is_at_ease) = (false, false);
        if world.fault_free_since_us().is_none() || self.obstacle(world).is_some() {
            return;
        }
        if let Some(liveness) = &self.liveness {
            self.is_at_ease = liveness.is_at_ease(world);
            let overdue = liveness.overdue(world, |node, shown| self.reached(node, shown));
            if let Some(finding) = overdue {
                return self.report(liveness::hang(world).unwrap_or(finding), report);
            }
        }
        if self.course.part.is_some() {
            if self.is_at_ease || self.has_agreed() {
                report.reach(Check::Progress);
            }
            return;
        }
        let (calm_us, work) = (world.last_fault_us(), self.oldest_work(world));
        let is_late = |(since_us, _): &(u64, _)| *since_us > calm_us + SETTLE_US;
        if world.now_us() > calm_us + SETTLE_US && work.as_ref().is_none_or(is_late) {
            self.is_settled = true;
            report.reach(Check::Progress);
        }
        // In a run that has come to rest, unfinished work stays so, and no later step would say it.
        let is_at_rest = world.unchanged_until_us() == u64::MAX;
        if let Some((since_us, finding)) = work
            && (is_at_rest || world.now_us() >= since_us.max(calm_us) + self.progress_us())
        {
            let hang = liveness::hang(world);
            self.report(hang.unwrap_or_else(|| self.explained(finding, since_us)), report);
        }
    }

    /// Returns the index that a server has applied, or in JavaScript has committed.
    fn reached(&self, node: NodeId, shown: &Shown) -> usize {
        if self.is_course {
            self.course.applied.highest(node)
        } else {
            shown.commit.unwrap_or(0) as usize
        }
    }

    fn observe_liveness(&mut self, world: &World<'_>) {
        let Some(mut liveness) = self.liveness.take() else { return };
        let goal = |reign: Reign| match self.challenge {
            Challenge::RaftStore if self.is_course => self.course.goal(reign),
            Challenge::RaftStore => {
                let leader = world.node(reign.leader).process().server()?;
                Some((self.reached(reign.leader, &leader.shown), None))
            }
            _ => None,
        };
        liveness.observe(world, goal, |node, shown| self.reached(node, shown));
        self.liveness = Some(liveness);
    }
}

impl Checker<Node> for Checks {
    fn new(names: Names, config: &Config) -> Self {
        let challenge = Challenge::in_config(config).expect("the configuration has been checked");
        let version = config.program.as_ref().map_or(1, |program| program.sandbox);
        let is_course = go::is_course(config);
        let liveness = if is_course {
            liveness::Liveness::new(go::COURSE_PROGRESS_US, COURSE_LASTING_US)
        } else {
            liveness::Liveness::new(PROGRESS_US, LASTING_US)
        };
        let is_raft = matches!(challenge, Challenge::Election | Challenge::RaftStore);
        Self {
            names,
            challenge,
            version,
            is_course,
            requests: Requests::default(),
            events: vec![0; names.servers.into()],
            clients: vec![Served::default(); names.clients.into()],
            crashed: NodeSet::EMPTY,
            has_stalled: false,
            excuse: None,
            findings: Vec::new(),
            is_settled: false,
            last_answerer: None,
            echo: echo::Echoes::default(),
            history: history::History::default(),
            decision: decision::Decision::default(),
            posts: posts::Posts::new(names.servers),
            leaders: leaders::Leaders::new(names.servers),
            log: log::Committed::default(),
            stability: stability::Stability::new(STABLE_US),
            course: course::Course::new(Part::in_config(config)),
            liveness: (is_raft && version >= 3).then_some(liveness),
            is_at_ease: false,
        }
    }

    fn is_replicated(&self) -> bool {
        self.course.part.is_some()
    }

    fn observe(&mut self, world: &World<'_>, report: &mut Report<'_>) {
        self.observe_faults(world);
        for node in world.changed() {
            let (id, process) = (node.id, node.process());
            let mut found = [None, None];
            if let Some(client) = process.client() {
                found = self.observe_call(id, client, world.now_us());
            } else if let Some(server) = process.server() {
                let number = server.activity.number;
                let is_new = std::mem::replace(&mut self.events[id.index()], number) != number;
                found[0] = match &server.halt {
                    Some(halt) => Some(Finding::Halted { node: id, halt: halt.clone() }),
                    None if is_new => self.observe_event(id, server, world),
                    None => None,
                };
            }
            found.into_iter().flatten().for_each(|finding| self.report(finding, report));
        }
        match self.challenge {
            Challenge::Election => self.stability.observe(world),
            Challenge::CausalOrder if !self.has_stalled => {
                self.posts
                    .late_own_post(world.now_us())
                    .into_iter()
                    .for_each(|it| self.report(it, report));
            }
            _ => {}
        }
        self.observe_liveness(world);
        self.observe_progress(world, report);
    }

    fn waiting_since_us(&self, _: usize, world: &World<'_>) -> Option<u64> {
        self.oldest_work(world).map(|(since_us, _)| since_us)
    }

    fn needed_clients(&self, _: usize, world: &World<'_>) -> Option<NodeSet> {
        let (_, Finding::Unserved { client, .. }) = self.oldest_work(world)? else { return None };
        Some(NodeSet::of(client))
    }

    fn obstacle(&self, world: &World<'_>) -> Option<Assumption> {
        let up = self.servers().iter().filter(|id| world.takes_part(*id)).count();
        let needs_majority = !matches!(self.challenge, Challenge::Blank | Challenge::Broadcast);
        if needs_majority && 2 * up <= self.names.servers.into() {
            Some(Assumption::TooManyFaults)
        } else if world.recent_delay_us() > MAX_DELAY_US {
            Some(Assumption::NetworkSlow)
        } else {
            (world.max_write_us() > MAX_DELAY_US).then_some(Assumption::DisksSlow)
        }
    }

    fn applies(&self, check: usize) -> bool {
        use Challenge::{Blank, Broadcast, CausalOrder, Election, RaftStore};
        match Check::ALL[check] {
            Check::NoError | Check::BoundedWork => true,
            Check::RightAnswers if self.course.part.is_some() => false,
            Check::RightAnswers => {
                !matches!(self.challenge, Blank | Broadcast | CausalOrder | Election)
            }
            Check::RightDeliveries => matches!(self.challenge, Broadcast | CausalOrder),
            Check::FieldsShown | Check::OneLeader => matches!(self.challenge, Election | RaftStore),
            Check::LogSafe if self.is_course => self.log.is_shown(),
            Check::SameApplied => self.is_course,
            Check::LogSafe => self.challenge == RaftStore,
            Check::Progress => self.challenge != Blank,
        }
    }

    fn load(&self, world: &World<'_>) -> Load {
        let servers = || world.nodes().filter_map(|node| node.process().server());
        Load {
            work: servers().map(|server| server.budget.total_fuel).sum::<u64>() / FUEL_PER_STEP,
            own_bytes: servers().map(|server| server.disk.bytes).sum(),
            shared_bytes: lockstep_sandbox::kept_bytes(),
        }
    }
}
