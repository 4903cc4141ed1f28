//! Runs a declared lab's checker after every step, and builds the lab's view.

use std::marker::PhantomData;

use super::checking::Progress;
use super::timing::Timing;
use super::{Checker, NodeView, Observed, ObservedNode, Protocol, Report};
use crate::check::findings::Findings;
use crate::check::{Check, Failure, Kind, Verdict};
use crate::lab::machine::Payload;
use crate::lab::monitor::OwnMonitor;
use crate::lab::{LabView, Names, Node};
use crate::raft::message::Message;
use crate::registry::OwnView;
use crate::sim::monitor::Coming;
use crate::sim::world::{Stepped, World};

/// The monitor of the lab whose protocol is `P`.
#[derive(Clone)]
pub(super) struct Monitor<P: Protocol> {
    checker: P::Checker,
    timing: Timing,
    findings: Findings<Check>,
    progress: Progress,
}

impl<P: Protocol> Monitor<P> {
    pub(super) fn new(checker: P::Checker) -> Self {
        let (timing, findings, progress) = Default::default();
        Self { checker, timing, findings, progress }
    }
}

impl<P: Protocol> OwnMonitor for Monitor<P> {
    fn copied(&self) -> Box<dyn OwnMonitor> {
        Box::new(self.clone())
    }

    fn foresee(&mut self, coming: &Coming<'_, Node>, _: &World<Node>) {
        match coming {
            Coming::Choice(choice) => self.timing.foresee(choice),
            Coming::Message(flight) => {
                if let Message::Parcel(Payload::Declared(packet)) = &flight.message
                    && let Some(message) = packet.get::<P>()
                {
                    self.checker.before_delivery(flight.id.from, flight.id.to, message);
                }
            }
        }
    }

    fn observe(&mut self, _: Stepped, world: &World<Node>) {
        let Self { checker, timing, findings, progress } = self;
        timing.observe(world);
        progress.is_settling = false;
        let (manifest, fault_free_since_us) = (P::MANIFEST, timing.fault_free_since_us);
        let mut report = Report { manifest, world, fault_free_since_us, findings, progress };
        checker.observe(&Observed { world, timing: *timing, protocol: PhantomData }, &mut report);
    }

    fn verdict(&self, check: Check) -> Verdict {
        let Some(index) = P::MANIFEST.all_checks().position(|own| own == check) else {
            return Verdict::NotReached;
        };
        let is_reached = check.kind() == Kind::Always || self.progress.reached >> index & 1 == 1;
        self.findings.verdict(check, is_reached)
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        self.findings.failures().collect()
    }

    fn is_settling(&self) -> bool {
        self.progress.is_settling
    }

    fn view(&self, world: &World<Node>, names: Names, _: &LabView) -> Option<OwnView> {
        let view = |(node, name)| {
            let there = world.node(node);
            let process = ObservedNode::<P>::new(node, there).process();
            let (state, fields) = (process.state(), process.fields().named(names));
            NodeView { node, name, up: there.up, paused: there.paused, state, fields }
        };
        Some(OwnView::Nodes(names.nodes().map(view).collect()))
    }
}
