//! Private parts of sessions and of fault injection.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Run;

use crate::lab::faults::{FaultProfile, RandomOptions};
use crate::lab::machine::AnyStateMachine;
use crate::lab::reader::EventReader;
use crate::lab::view::EntryView;
use crate::lab::{Lab, LabConfig, LabMonitor, LabView, Session};
use crate::raft::ClusterNode;

pub use crate::lab::faults::fault::Fault;
pub use crate::lab::faults::rng::{Apart, Rng};

/// Returns the branches that a lab's fault injection should reach, as the lab lists them.
pub fn branches(lab: Lab) -> &'static [&'static str] {
    lab.fault_model().branches()
}

/// Returns the configuration of a random run, without playing it.
pub fn drawn_config(seed: u64, demand: RandomOptions) -> LabConfig {
    FaultProfile::draw(&mut Rng::new(seed), demand).config
}

/// Returns the run at a session's cursor.
pub fn session_run(session: &Session) -> &Run<ClusterNode<AnyStateMachine>, LabMonitor> {
    session.history().run()
}

/// Returns the run that a reader replays.
pub const fn reader_run(reader: &EventReader) -> &Run<ClusterNode<AnyStateMachine>, LabMonitor> {
    reader.run()
}

/// Calls `Session::outline`.
pub fn outline(session: &Session) -> LabView {
    session.outline()
}

/// Calls `Session::log_entries`.
pub fn log_entries(session: &Session, node: NodeId) -> impl Iterator<Item = EntryView> {
    session.log_entries(node)
}
