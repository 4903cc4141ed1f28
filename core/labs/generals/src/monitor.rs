//! Connects the generals' checks and views to the lab framework.

use lockstep_framework::check::{Check, Failure, Verdict};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::view::AnyView;
use lockstep_framework::lab::{LabView, Names};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::world::{Stepped, World};

use super::view::{GeneralView, GeneralsView};
use crate::checks::{GeneralsCheck, GeneralsMonitor};
use crate::protocol::General;

/// The lab's methods for a `LabView`.
#[easy_ext::ext(ViewExt)]
pub impl LabView {
    /// Returns the views of the two generals, or `None` in another lab.
    fn generals(&self) -> Option<&[GeneralView]> {
        Some(&self.own.as_ref()?.get::<GeneralsView>()?.0)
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
        match check.get::<GeneralsCheck>() {
            Some(check) => self.checks.verdict(check),
            None => Verdict::NotReached,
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
        Some(GeneralsView(names.nodes().filter_map(view).collect()).into())
    }
}
