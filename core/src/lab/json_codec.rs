//! How scenario files and results spell what is of one lab alone.
//!
//! The page's own program reads no files and prints no results, so none of this is in it.

use serde_json::{Map, Value};

use super::LabConfig;
pub use super::about::Field;
use super::machine::{Ask, Own};
use super::{Lab, Names, Session};
use crate::check::{Evidence, Failure};
use crate::format::lazy::LazyJson;
use crate::format::reader::{Fields, Reader};
use crate::format::word::{instead, meant, shortened};
use crate::format::{Must, Problem, Wrong};
use crate::registry;
use crate::sim::process::NodeId;

/// What each lab says. Where a configuration is given, it is one of this lab.
pub(crate) trait JsonCodec: Sync {
    /// Reads what a configuration has that only this lab has; what is not given stays as it is.
    fn read(&self, _: &Fields<'_>, _: &mut LabConfig) -> Result<(), Problem> {
        Ok(())
    }

    /// Reads what names nodes: by now it is known which there are.
    fn read_named(&self, _: &Fields<'_>, _: &mut LabConfig) -> Result<(), Problem> {
        Ok(())
    }

    /// Writes what only this lab has, where it differs from what is usual.
    fn write(&self, _: &LabConfig, _usual: &LabConfig, _: &mut Map<String, Value>) {}

    /// Reads what somebody is asked; nobody can be asked for anything where nothing else is said.
    fn read_ask(&self, fields: &Fields<'_>, _: &LabConfig) -> Result<Ask, Problem> {
        Err(fields.problem(Wrong::OutOfBounds(Must::BelongToLab)))
    }

    /// Writes what somebody is asked.
    fn write_ask(&self, _: &Ask) -> Map<String, Value> {
        Map::new()
    }

    /// What a note says besides its name.
    fn note(&self, _: &Own, _: Names) -> Vec<Field> {
        Vec::new()
    }

    /// Where the nodes are that only this lab has, a line for each: for golden scripts.
    fn ending(&self, _: &Session) -> Vec<String> {
        Vec::new()
    }

    /// What the clients of this lab saw, and what that is called in results, where it is no history
    /// of a store.
    fn history<'a>(&self, _: &'a Session) -> Option<(&'static str, LazyJson<'a>)> {
        None
    }

    /// The line of memory that a failure is about, if it is about one.
    fn line(&self, _: &Failure) -> Option<String> {
        None
    }

    /// What shows a failure.
    fn evidence(&self, _: &Evidence, _: Names) -> Value {
        Value::Null
    }
}

impl Lab {
    /// How files and results spell what is of this lab alone.
    pub(crate) fn json_codec(self) -> &'static dyn JsonCodec {
        registry::JSON_CODECS[self as usize]
    }
}

/// The node of a name that stands at a place or is the place's own.
pub(crate) fn named_node(reader: &Reader<'_>, name: &str, names: Names) -> Result<NodeId, Problem> {
    node_of(reader.path(), name, names)
}

/// The node that somebody means by a name.
///
/// # Errors
/// If nobody is called so: who there is instead. `place` says where the name stands.
pub fn node_of(place: &str, name: &str, names: Names) -> Result<NodeId, Problem> {
    let (nodes, known): (Vec<NodeId>, Vec<String>) =
        names.nodes().map(|(node, name)| (node, name.to_string())).unzip();
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    let problem = || Problem::new(place, Wrong::NoSuchNode(shortened(name)));
    let number = meant(name, &known).ok_or_else(|| problem().instead(instead(name, &known)))?;
    Ok(nodes[number])
}

/// Reads the field `disk` of a configuration.
pub(crate) fn read_disk(fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), Problem> {
    if let Some(disk) = fields.get("disk") {
        let disk = disk.fields()?;
        let mut sync = (config.sync_min_us, config.sync_max_us);
        disk.read("sync", &mut sync, Reader::durations)?;
        (config.sync_min_us, config.sync_max_us) = sync;
        disk.finish()?;
    }
    Ok(())
}
