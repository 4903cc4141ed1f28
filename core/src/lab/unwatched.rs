//! Runs without checks, for measurements.

use super::{LabMonitor, Node};
use crate::sim::monitor::Monitor;
use crate::sim::run::Run;
use crate::sim::world::{self, Stepped, World};

/// A monitor that records nothing.
#[derive(Clone, Debug)]
pub(crate) struct Unwatched;

impl Monitor<Node> for Unwatched {
    fn begin(&mut self, _: &World<Node>) {}

    fn observe(&mut self, _: Stepped, _: &World<Node>) {}

    fn band(node: &world::Node<Node>, aspect: u8) -> u8 {
        LabMonitor::band(node, aspect)
    }
}

/// Removes the monitor from a run that has not begun.
pub(crate) fn unwatched<M>(run: Run<Node, M>) -> Run<Node, Unwatched> {
    Run::new(run.world, Unwatched)
}
