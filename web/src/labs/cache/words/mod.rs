//! The cache lab's texts.

mod account;
pub(crate) mod bugs;
pub(crate) mod bus;
pub(crate) mod checks;
pub(crate) mod evidence;
pub(crate) mod harm;
pub(crate) mod mesi;
pub(crate) mod notes;
pub(crate) mod queries;
pub(crate) mod run;
pub(crate) mod settings;
pub(crate) mod situation;
pub(crate) mod stage;
pub(crate) mod transient;

pub use crate::labs::cache::words::stage::cell_name;
