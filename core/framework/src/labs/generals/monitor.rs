//! Connects the generals' checks and views to the lab framework.

use lockstep_kernel::world::{Stepped, World};

use super::view::GeneralView;
use crate::check::{Check, Failure, Verdict};
use crate::lab::machine::AnyStateMachine;
use crate::lab::monitor::AnyMonitor;
use crate::lab::view::AnyView;
use crate::lab::{LabView, Names};
use crate::labs::generals::checks::{GeneralsCheck, GeneralsMonitor};
use crate::labs::generals::protocol::General;
use crate::raft::ClusterNode;

impl LabView {
    /// Returns the views of the two generals, or `None` in another lab.
    #[must_use]
    pub fn generals(&self) -> Option<&[GeneralView]> {
        if let Some(AnyView::Generals(generals)) = &self.own { Some(generals) } else { None }
    }
}

/// The adapter from `GeneralsMonitor` to the framework's monitor trait.
#[derive(Clone, Debug, Default)]
pub(super) struct GeneralsWatch {
    pub(super) checks: GeneralsMonitor,
}

impl AnyMonitor for GeneralsWatch {
    fn observe(&mut self, _: Stepped, world: &World<ClusterNode<AnyStateMachine>>) {
        self.checks.observe(world, ClusterNode::own::<General>);
    }

    fn verdict(&self, check: Check) -> Verdict {
        match check {
            Check::Generals(check) => self.checks.verdict(check),
            _ => Verdict::NotReached,
        }
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        let failures = self.checks.failures();
        failures.map(|(check, failure): (GeneralsCheck, _)| (check.into(), failure)).collect()
    }

    fn view(
        &self,
        world: &World<ClusterNode<AnyStateMachine>>,
        names: Names,
        _: &LabView,
    ) -> Option<AnyView> {
        let view = |(node, name)| {
            let there = world.node(node);
            let general: &General = there.process.own()?;
            Some(GeneralView {
                node,
                name,
                up: there.up,
                paused: there.paused,
                confirmations: general.confirmations(),
                heard: general.heard(),
                attacked: general.attacked(),
            })
        };
        Some(AnyView::Generals(names.nodes().filter_map(view).collect()))
    }
}
