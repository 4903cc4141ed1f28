//! The register: every list in which each lab stands once.
//!
//! Shared code never asks which lab it is. It asks the lab itself ([`parts`](crate::lab::parts)), or
//! hands on what is of one lab alone, as one of the sums here. Whoever adds a lab adds a line to
//! each list for which the lab has something.
//!
//! - [`commands`]: what machines can be asked, what they answer, and what people ask of nodes.
//! - [`config`]: what only one lab's configuration has.
//! - `facts`: what links say.
//! - `lab`: the labs themselves.
//! - [`landmarks`]: what of one lab alone is worth going to.
//! - [`messages`]: what nodes say to each other and of themselves.
//! - [`numbered`]: bugs and settings of all protocols.
//! - `releases`: what each released version had, and which checks have changed since.
//! - [`view`]: what there is to see of one lab alone.

pub mod checks;
pub mod commands;
pub mod config;
pub(crate) mod facts;
mod lab;
pub mod landmarks;
pub mod messages;
pub mod numbered;
mod numbering;
pub(crate) mod releases;
pub mod view;

pub use config::OwnConfig;
pub use lab::Lab;
pub use landmarks::OwnLandmark;
pub use view::OwnView;

pub use crate::labs::locks::protocol::script::ScriptError;

use crate::lab::faults::FaultModel;
use crate::lab::json_codec::JsonCodec;
use crate::lab::linearizability::Histories;
use crate::lab::parts::{Part, Setup};
use crate::labs::{brokers, cache, detectors, generals, locks, raft, system};

/// What can be said of the configurations of each lab.
pub(crate) static SETUPS: [&dyn Setup; Lab::ALL.len()] = [
    &raft::SETUP,
    &locks::SETUP,
    &cache::SETUP,
    &generals::SETUP,
    &brokers::SETUP,
    &detectors::SETUP,
    &system::SETUP,
];

/// How each lab runs.
pub(crate) static PARTS: [&dyn Part; Lab::ALL.len()] = [
    &raft::PART,
    &locks::PART,
    &cache::PART,
    &generals::PART,
    &brokers::PART,
    &detectors::PART,
    &system::PART,
];

/// What judges the histories of each lab that has any.
pub(crate) static HISTORIES: [&dyn Histories; 4] =
    [&raft::HISTORIES, &locks::HISTORIES, &cache::HISTORIES, &system::HISTORIES];

/// How files and results spell what is of each lab alone.
pub(crate) static JSON_CODECS: [&dyn JsonCodec; Lab::ALL.len()] = [
    &raft::JSON_CODEC,
    &locks::JSON_CODEC,
    &cache::JSON_CODEC,
    &generals::JSON_CODEC,
    &brokers::JSON_CODEC,
    &detectors::JSON_CODEC,
    &system::JSON_CODEC,
];

/// What random weather does in each lab.
pub(crate) static FAULT_MODELS: [&dyn FaultModel; Lab::ALL.len()] = [
    &raft::FAULT_MODEL,
    &locks::FAULT_MODEL,
    &cache::FAULT_MODEL,
    &generals::FAULT_MODEL,
    &brokers::FAULT_MODEL,
    &detectors::FAULT_MODEL,
    &system::FAULT_MODEL,
];
