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
pub mod numbering;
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
use crate::labs::{self, cache, locks, raft, system};

macro_rules! tables {
    (
        typed { $($_lab:ident $_name:literal $_block:literal $typed:ident,)+ }
        declared { $($__lab:ident $__name:literal $__block:literal $declared:ident,)* }
    ) => {
        /// The setup of each lab.
        pub(crate) static SETUPS: [&dyn Setup; Lab::ALL.len()] =
            [$(&labs::$typed::SETUP,)+ $(&labs::$declared::MANIFEST,)*];

        /// The runtime part of each lab.
        pub(crate) static PARTS: [&dyn Part; Lab::ALL.len()] =
            [$(&labs::$typed::PART,)+ $(&labs::$declared::PART,)*];

        /// The JSON codec of each lab.
        pub(crate) static JSON_CODECS: [&dyn JsonCodec; Lab::ALL.len()] =
            [$(&labs::$typed::JSON_CODEC,)+ $(&labs::$declared::MANIFEST,)*];

        /// The fault model of each lab.
        pub(crate) static FAULT_MODELS: [&dyn FaultModel; Lab::ALL.len()] =
            [$(&labs::$typed::FAULT_MODEL,)+ $(&labs::$declared::MANIFEST,)*];
    };
}

crate::each_lab!(tables);

/// The history checker of each lab that has one.
pub(crate) static HISTORIES: [&dyn Histories; 4] =
    [&raft::HISTORIES, &locks::HISTORIES, &cache::HISTORIES, &system::HISTORIES];
