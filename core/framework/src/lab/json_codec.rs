//! Lab-specific JSON in scenario files and results.
//!
//! The page's main program reads no files and prints no results, so it contains none of this code.

use lockstep_kernel::process::NodeId;
use serde_json::{Map, Value};

pub use super::about::Field;
use super::machine::AnyRequest;
use super::{LabConfig, Names, Session};
use crate::check::{Evidence, Failure};
use crate::format::lazy::LazyJson;
use crate::format::reader::{Fields, Reader};
use crate::format::word::{instead, meant, shortened};
use crate::format::{Constraint, ErrorKind, InputError};

/// The JSON codec of one lab. Every configuration passed to it belongs to that lab.
pub trait JsonCodec: Sync {
    /// Reads the lab-specific fields of a configuration. Absent fields keep their values.
    fn read(&self, _: &Fields<'_>, _: &mut LabConfig) -> Result<(), InputError> {
        Ok(())
    }

    /// Reads the lab-specific fields of a configuration's `load`.
    fn read_load(&self, _: &Fields<'_>, _: &mut LabConfig) -> Result<(), InputError> {
        Ok(())
    }

    /// Reads the fields that name nodes. Called once the set of nodes is known.
    fn read_named(&self, _: &Fields<'_>, _: &mut LabConfig) -> Result<(), InputError> {
        Ok(())
    }

    /// Writes the lab-specific fields that differ from the default configuration.
    fn write(&self, _: &LabConfig, _default: &LabConfig, _: &mut Map<String, Value>) {}

    /// Reads a request to a node. The default implementation rejects every request.
    fn read_ask(&self, fields: &Fields<'_>, _: &LabConfig) -> Result<AnyRequest, InputError> {
        Err(fields.problem(ErrorKind::OutOfBounds(Constraint::BelongToLab)))
    }

    /// Writes a request to a node.
    fn write_ask(&self, _: &AnyRequest) -> Map<String, Value> {
        Map::new()
    }

    /// Describes the state of the lab-specific nodes for golden scripts, one line per node.
    fn ending(&self, _: &Session) -> Vec<String> {
        Vec::new()
    }

    /// Returns the clients' history and its key in results, unless it is the history of a key-value
    /// store.
    fn history<'a>(&self, _: &'a Session) -> Option<(&'static str, LazyJson<'a>)> {
        None
    }

    /// Returns the memory line that a failure concerns, if any.
    fn line(&self, _: &Failure) -> Option<String> {
        None
    }

    /// Encodes the evidence for a failure.
    fn evidence(&self, _: &Evidence, _: Names) -> Value {
        Value::Null
    }
}

/// Resolves a node name that is the value or the key at the reader's position.
pub fn named_node(reader: &Reader<'_>, name: &str, names: Names) -> Result<NodeId, InputError> {
    node_of(reader.path(), name, names)
}

/// Resolves a node name that the user wrote. `place` is the name's location, for error messages.
///
/// # Errors
/// If no node has this name. The error suggests existing names.
pub fn node_of(place: &str, name: &str, names: Names) -> Result<NodeId, InputError> {
    let (nodes, known): (Vec<NodeId>, Vec<String>) =
        names.nodes().map(|(node, name)| (node, name.to_string())).unzip();
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    let problem = || InputError::new(place, ErrorKind::NoSuchNode(shortened(name)));
    let number = meant(name, &known).ok_or_else(|| problem().instead(instead(name, &known)))?;
    Ok(nodes[number])
}

/// Reads the field `disk` of a configuration.
pub fn read_disk(fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
    if let Some(disk) = fields.get("disk") {
        let disk = disk.fields()?;
        let mut sync = (config.sync_min_us, config.sync_max_us);
        disk.read("sync", &mut sync, Reader::durations)?;
        (config.sync_min_us, config.sync_max_us) = sync;
        disk.finish()?;
    }
    Ok(())
}
