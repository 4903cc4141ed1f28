//! Runs a declared lab's checker after every step, and builds the lab's view.

use std::marker::PhantomData;

use lockstep_kernel::monitor::{Coming, Load};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::world::{Stepped, World};

use super::checking::Progress;
use super::config::own;
use super::timing::Timing;
use super::{Checker, NodeView, Observed, ObservedNode, Protocol, Report, Value, View, store};
use crate::check::findings::Findings;
use crate::check::outage::{MAX_WAIT_US, Outage, all_nodes, hung};
use crate::check::{Assumption, Check, Failure, Kind, OVERDUE_TIMEOUTS, Overdue, Verdict, Work};
use crate::lab::machine::{Payload, ProtocolAdapter};
use crate::lab::monitor::AnyMonitor;
use crate::lab::progress::{last_answer_us, unserved_client};
use crate::lab::{Choice, LabConfig, LabMonitor, LabView, Names, Node};
use crate::raft::message::Message;
use crate::raft::participant::Timer;
use crate::registry::AnyView;

/// The monitor of the lab whose protocol is `P`.
#[derive(Clone)]
pub(super) struct Monitor<P: Protocol> {
    checker: P::Checker,
    timing: Timing,
    findings: Findings<Check>,
    progress: Progress,
    /// The time after which unfinished work is overdue.
    patience_us: u64,
    /// The time under faults that the checks do not judge. `None` in a run without the store,
    /// whose work ends when its requests are done.
    outage: Option<Outage>,
}

/// Returns the checker of a run, if the run's protocol is `P`.
pub fn checker<P: Protocol>(monitor: &LabMonitor) -> Option<&P::Checker> {
    monitor.own_as::<Monitor<P>>().map(|own| &own.checker)
}

impl<P: Protocol> Monitor<P> {
    pub(super) fn new(config: &LabConfig) -> Self {
        let checker = P::Checker::new(config.names(), own(config));
        let is_replicated = P::MANIFEST.is_replicated || checker.is_replicated();
        let replicas = if is_replicated { config.servers } else { 0 };
        Self {
            checker,
            timing: Timing::new(NodeSet::first(replicas)),
            findings: Findings::default(),
            progress: Progress::default(),
            patience_us: OVERDUE_TIMEOUTS * P::MANIFEST.longest_timeout_us(own(config)),
            outage: config.asks_store().then(Outage::default),
        }
    }

    /// Records whether the checks judge the run under its present faults.
    #[cold]
    fn survey(&mut self, world: &World<Node>) {
        let is_slow = OVERDUE_TIMEOUTS * self.timing.recent_delay_us > self.patience_us;
        let cause = self.checker.obstacle(&self.observed(world));
        let cause = cause.or(is_slow.then_some(Assumption::NetworkSlow));
        // A disk that hangs stops its server only at the next write.
        let will_stall = !hung(world, all_nodes(world)).minus(self.timing.stopped).is_empty();
        let is_out = cause.is_some() || will_stall || self.timing.fault_free_since_us.is_none();
        if let Some(outage) = &mut self.outage {
            outage.record(is_out, cause, world.now_us());
        }
    }

    /// Returns the outage if it is overdue, and no client has been answered since the last fault.
    fn overdue_outage(&self, world: &World<Node>) -> Option<Overdue> {
        let (now_us, changed_us) = (world.now_us(), self.timing.changed_us);
        let bound_us = self.patience_us.min(MAX_WAIT_US);
        let overdue = self.outage?.overdue(bound_us, now_us)?;
        let since_us = changed_us.min(now_us - bound_us);
        last_answer_us(world, since_us).is_none().then_some(overdue)
    }

    const fn observed<'a>(&'a self, world: &'a World<Node>) -> Observed<'a, P> {
        Observed { world, timing: &self.timing, stepped: None, protocol: PhantomData }
    }

    /// Evaluates a query of the lab's table. Returns `None` if the run has no answer.
    pub(super) fn answer(
        &self,
        (world, names): (&World<Node>, Names),
        word: &str,
        about: &[&str],
    ) -> Option<Value> {
        let world = self.observed(world);
        if let Some(value) = P::answer(&self.checker, &world, word, about) {
            return Some(value);
        }
        let Some(name) = about.first() else {
            return P::facts(&self.checker, &world).get(word).cloned();
        };
        let id = names.id(name.parse().ok()?)?;
        let node = world.nodes().find(|node| node.id == id)?;
        if word == "state" {
            return node.up.then(|| node.process().state().name.into());
        }
        node.process().fields().get(word).cloned()
    }
}

impl<P: Protocol> AnyMonitor for Monitor<P> {
    fn before_step(&mut self, coming: &Coming<'_, Node>, world: &World<Node>) {
        match coming {
            Coming::Choice(choice) => {
                self.timing.before_step(choice, world.now_us());
                if let Choice::Operate { node, operation } = choice
                    && world.node(*node).up
                    && !world.node(*node).paused
                    && let Some(operation) = <P as ProtocolAdapter>::operation(operation.clone())
                {
                    self.checker.before_request(*node, &operation);
                }
            }
            Coming::Message(flight) => {
                let (from, to) = (flight.id.from, flight.id.to);
                if let Message::Payload(Payload::Declared(packet)) = &flight.message
                    && let Some(message) = packet.get::<P>()
                {
                    self.checker.before_delivery(from, to, message);
                } else if let Some(message) =
                    store::exchange(&flight.message).and_then(P::from_exchange)
                {
                    self.checker.before_delivery(from, to, &message);
                }
            }
        }
    }

    fn observe(&mut self, stepped: Stepped, world: &World<Node>) {
        let Self { checker, timing, findings, progress, .. } = self;
        let has_changed = timing.observe(world);
        progress.is_settling = false;
        let mut report = Report { manifest: P::MANIFEST, world, timing, findings, progress };
        let (timing, stepped) = (&*timing, stepped.node);
        checker.observe(&Observed { world, timing, stepped, protocol: PhantomData }, &mut report);
        if has_changed {
            self.survey(world);
        }
    }

    fn verdict(&self, check: Check) -> Verdict {
        let Some(index) = P::MANIFEST.all_checks().position(|own| own == check) else {
            return Verdict::NotReached;
        };
        let is_reached = check.kind() == Kind::Always || self.progress.reached >> index & 1 == 1;
        self.findings.verdict(check, is_reached)
    }

    fn overdue(&self, check: Check, world: &World<Node>) -> Option<Overdue> {
        let (index, observed) =
            (P::MANIFEST.all_checks().position(|own| own == check)?, self.observed(world));
        let since_us = self.checker.waiting_since_us(index, &observed);
        let cause = self.checker.obstacle(&observed);
        let without_quorum = cause == Some(Assumption::TooManyFaults);
        let (bound_us, changed_us) = (self.patience_us.min(MAX_WAIT_US), self.timing.changed_us);
        let overdue = since_us
            .and_then(|since_us| Overdue::after(since_us, bound_us, world.now_us()))
            .or_else(|| unserved_client(world, bound_us, changed_us, without_quorum))
            .or_else(|| self.overdue_outage(world))?;
        let cause = self.checker.cause_of_wait(index, &observed).or(cause).or(overdue.cause);
        Some(Overdue { cause, ..overdue })
    }

    fn needed_clients(&self, check: Check, world: &World<Node>) -> Option<NodeSet> {
        let index = P::MANIFEST.all_checks().position(|own| own == check)?;
        self.checker.needed_clients(index, &self.observed(world))
    }

    fn uninspected(&self, check: Check, world: &World<Node>) -> Option<Overdue> {
        let index = P::MANIFEST.all_checks().position(|own| own == check)?;
        let (since_us, cause) = self.checker.unjudged_since_us(index, &self.observed(world))?;
        Some(Overdue { cause, ..Overdue::after(since_us, MAX_WAIT_US, world.now_us())? })
    }

    fn unjudged(&self, check: Check, world: &World<Node>) -> Option<Overdue> {
        let index = P::MANIFEST.all_checks().position(|own| own == check)?;
        let since_us = self.checker.lost_since_us(index, &self.observed(world))?;
        Some(Overdue { since_us, cause: None, work: Work::Other })
    }

    fn obstacle(&self, world: &World<Node>) -> Option<Assumption> {
        self.checker.obstacle(&self.observed(world))
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        self.findings.failures().collect()
    }

    fn applies(&self, check: Check) -> bool {
        let index = P::MANIFEST.all_checks().position(|own| own == check);
        index.is_none_or(|index| self.checker.applies(index))
    }

    fn history_excuse(&self, world: &World<Node>) -> Option<Assumption> {
        self.checker.history_excuse(&self.observed(world))
    }

    fn wrong_results(&self) -> Vec<crate::check::WrongResult> {
        self.checker.wrong_results()
    }

    fn load(&self, world: &World<Node>) -> Load {
        self.checker.load(&self.observed(world))
    }

    fn timer_name(&self, world: &World<Node>, node: NodeId, timer: Timer) -> Option<&'static str> {
        let index = P::MANIFEST.timers.iter().position(|role| role.timer() == timer)?;
        world.node(node).process.own::<P>()?.timer_name(P::Timer::ALL[index])
    }

    fn is_settling(&self) -> bool {
        self.progress.is_settling
    }

    fn view(&self, world: &World<Node>, names: Names, _: &LabView) -> Option<AnyView> {
        let world = self.observed(world);
        let view = |node: &ObservedNode<'_, P>, process: &P| {
            let ObservedNode { id, up, paused, .. } = node;
            let (state, fields) = (process.state(), process.fields().named(names));
            NodeView { node: *id, name: names.name(*id), up: *up, paused: *paused, state, fields }
        };
        Some(AnyView::Declared(View {
            nodes: world.nodes().map(|node| view(&node, node.process())).collect(),
            twins: world.nodes().filter_map(|node| Some(view(&node, node.twin()?))).collect(),
            facts: P::facts(&self.checker, &world).named(names),
            picture: P::picture(&self.checker, &world),
        }))
    }
}
