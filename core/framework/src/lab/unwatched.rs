//! Runs without checks, for measurements.

use lockstep_kernel::monitor::Monitor;
use lockstep_kernel::run::Run;
use lockstep_kernel::world::{self, Stepped, World};

use super::{LabMonitor, Node};

/// A monitor that records nothing.
#[derive(Clone, Debug)]
pub struct Unwatched;

impl Monitor<Node> for Unwatched {
    fn begin(&mut self, _: &World<Node>) {}

    fn observe(&mut self, _: Stepped, _: &World<Node>) {}

    fn band(node: &world::Node<Node>, aspect: u8) -> u8 {
        LabMonitor::band(node, aspect)
    }
}

/// Removes the monitor from a run that has not begun.
pub fn unwatched<M>(run: Run<Node, M>) -> Run<Node, Unwatched> {
    Run::new(run.world, Unwatched)
}
