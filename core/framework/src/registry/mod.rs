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
//! - `facts`: the items that a share link consists of.
//! - `lab`: the enum of all labs.
//! - [`landmarks`]: lab-specific events to jump to or to stop at.
//! - `log`: the fields and log phrases of lab-specific trace events.
//! - [`messages`]: lab-specific messages and trace events.
//! - [`numbered`]: the bugs and settings of all protocols.
//! - [`numbering`]: the unique numbers and names of checks, bugs and settings.
//! - `pictures`, `parts`: the pictures that a story's step or a link can name, and their parts.
//! - [`requests`]: requests to nodes as one line of text.
//! - `rules`: the rules of the typed labs' protocols.
//! - [`view`]: the lab-specific part of a view.

pub mod checks;
pub mod commands;
pub mod config;
pub mod facts;
mod lab;
pub mod landmarks;
mod log;
pub mod messages;
pub mod numbered;
pub mod numbering;
pub mod parts;
pub mod pictures;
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
    (typed { $($_lab:ident $_name:literal $_block:literal $folder:ident,)+ } declared $_rest:tt) => {
        /// The schema of each typed lab.
        pub(crate) static SCHEMAS: &[&dyn Schema] = &[$(&labs::$folder::SCHEMA),+];

        /// The runtime of each typed lab.
        pub(crate) static RUNTIMES: &[&dyn Runtime] = &[$(&labs::$folder::RUNTIME),+];

        /// The JSON codec of each typed lab.
        pub(crate) static JSON_CODECS: &[&dyn JsonCodec] = &[$(&labs::$folder::JSON_CODEC),+];

        /// The fault model of each typed lab.
        pub(crate) static FAULT_MODELS: &[&dyn FaultModel] = &[$(&labs::$folder::FAULT_MODEL),+];
    };
}

crate::labs::each_lab!(tables);

/// The history checker of each lab that has one.
pub(crate) static HISTORIES: [&dyn Histories; 4] =
    [&raft::HISTORIES, &locks::HISTORIES, &cache::HISTORIES, &system::HISTORIES];
