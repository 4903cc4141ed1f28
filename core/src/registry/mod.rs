//! The registry: the enums and tables that have an entry for each lab.
//!
//! Shared code never branches on the lab. It calls the lab through a trait
//! ([`parts`](crate::lab::parts)), or passes lab-specific values along in one of these enums. To
//! name the labs' types, the registry imports from the layers above it.
//!
//! A typed lab has its own variant in each enum that it needs. All declared labs share one variant,
//! so a new lab needs only a line in [the list of labs](crate::each_lab).
//!
//! - [`checks`]: the checks of all labs, and each protocol's block of numbers.
//! - [`commands`]: the commands and answers of state machines, and requests to nodes.
//! - [`config`]: the lab-specific part of a configuration.
//! - `contenders`: the protocols that a comparison runs.
//! - `facts`: the items that a share link consists of.
//! - `lab`: the enum of all labs.
//! - [`landmarks`]: lab-specific events to jump to or to stop at.
//! - `log`: the fields and log phrases of lab-specific trace events.
//! - [`messages`]: lab-specific messages and trace events.
//! - [`numbered`]: the bugs and settings of all protocols.
//! - [`numbering`]: the unique numbers and names of checks, bugs and settings.
//! - `pictures`, `parts`: the pictures that a story's step or a link can name, and their parts.
//! - `releases`: the contents of each released version, and the checks that have changed since.
//! - [`requests`]: requests to nodes as one line of text.
//! - `rules`: the rules of the typed labs' protocols.
//! - [`view`]: the lab-specific part of a view.

pub mod checks;
pub mod commands;
pub mod config;
pub(crate) mod contenders;
pub(crate) mod facts;
mod lab;
pub mod landmarks;
mod log;
pub mod messages;
pub mod numbered;
pub mod numbering;
pub(crate) mod parts;
pub(crate) mod pictures;
pub(crate) mod releases;
pub mod requests;
mod rules;
pub mod view;

pub use config::AnyConfig;
pub use lab::Lab;
pub use landmarks::AnyLandmark;
pub use view::AnyView;

pub use crate::labs::locks::protocol::script::ScriptError;

use crate::lab::faults::FaultModel;
use crate::lab::json_codec::JsonCodec;
use crate::lab::linearizability::Histories;
use crate::lab::parts::{Runtime, Schema};
use crate::labs::{self, cache, locks, raft, system};

macro_rules! tables {
    (
        typed { $($_lab:ident $_name:literal $_block:literal $typed:ident,)+ }
        declared { $($__lab:ident $__name:literal $__block:literal $declared:ident,)* }
    ) => {
        /// The schema of each lab.
        pub(crate) static SCHEMAS: [&dyn Schema; Lab::ALL.len()] =
            [$(&labs::$typed::SCHEMA,)+ $(&labs::$declared::MANIFEST,)*];

        /// The runtime of each lab.
        pub(crate) static RUNTIMES: [&dyn Runtime; Lab::ALL.len()] =
            [$(&labs::$typed::RUNTIME,)+ $(&labs::$declared::RUNTIME,)*];

        /// The JSON codec of each lab.
        pub(crate) static JSON_CODECS: [&dyn JsonCodec; Lab::ALL.len()] =
            [$(&labs::$typed::JSON_CODEC,)+ $(&labs::$declared::MANIFEST,)*];

        /// The fault model of each lab.
        pub(crate) static FAULT_MODELS: [&dyn FaultModel; Lab::ALL.len()] =
            [$(&labs::$typed::FAULT_MODEL,)+ $(&labs::$declared::MANIFEST,)*];
    };
}

crate::labs::each_lab!(tables);

/// The history checker of each lab that has one.
pub(crate) static HISTORIES: [&dyn Histories; 4] =
    [&raft::HISTORIES, &locks::HISTORIES, &cache::HISTORIES, &system::HISTORIES];
