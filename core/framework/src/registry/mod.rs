//! The types that stand for a value of any lab, and the tables that have an entry for each.
//!
//! Shared code never branches on the lab. It calls the lab through a trait
//! ([`parts`](crate::lab::parts)), or passes its values along in one of these types. They name no
//! lab's types: a typed lab's values are [`erased`], and a declared lab's are data.
//!
//! - [`checks`]: the checks of all labs, and each protocol's block of numbers.
//! - [`commands`]: the commands and answers of state machines, and requests to nodes.
//! - [`config`]: the lab-specific part of a configuration.
//! - `lab`: the enum of all labs.
//! - [`landmarks`]: lab-specific events to jump to or to stop at.
//! - `list`: the list of labs.
//! - [`messages`]: lab-specific messages and trace events.
//! - [`numbered`]: the bugs and settings of all protocols.
//! - [`numbering`]: the unique numbers and names of checks, bugs and settings.
//! - `pictures`, `parts`: the pictures that a story's step or a link can name, and their parts.
//! - [`requests`]: requests to nodes as one line of text.
//! - [`view`]: the lab-specific part of a view.

pub mod checks;
pub mod commands;
pub mod config;
pub mod erased;
mod lab;
pub mod landmarks;
mod list;
pub mod messages;
pub mod numbered;
pub mod numbering;
pub mod parts;
pub mod pictures;
pub mod requests;
pub mod view;

pub use checks::Check;
pub use config::AnyConfig;
pub use lab::Lab;
pub use landmarks::AnyLandmark;
pub use numbered::{AnyBug, AnySetting};
pub use view::AnyView;
