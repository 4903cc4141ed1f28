//! The JSON codec for the cache lab's parts of files and results: its configuration, requests to
//! processors, and what the processors observed.

use std::any::Any;
use std::fmt::Display;

use lockstep_framework::check::coherence::Memory;
use lockstep_framework::check::linearizability::Operation as Seen;
use lockstep_framework::check::{Evidence, Failure};
use lockstep_framework::format::lazy::LazyJson;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::format::text::duration;
use lockstep_framework::format::{ErrorKind, InputError, Kind};
use lockstep_framework::lab::json_codec::JsonCodec;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{LabConfig, Names, Session};
use lockstep_framework::registry::view::{Serializable, seen_as};
use lockstep_kernel::process::NodeId;
use serde_json::{Map, Value, json};

use super::CacheConfig;
use super::view::{CacheNodeView, CopyView, LineView};
use crate::CacheView;
use crate::checks::Evidence as Own;
use crate::ext::*;
use crate::messages::CoherenceView;
use crate::protocol::address::{Address, Line, Word};
use crate::protocol::operation::Operation;
use crate::protocol::state::{CacheState, DirectoryState};
use crate::protocol::table::Interconnect;
use crate::protocol::workload::{Pattern, Workload};

/// The cache lab's JSON codec.
pub struct CacheCodec;

/// The instance of this lab's JSON codec.
pub static JSON_CODEC: CacheCodec = CacheCodec;

impl JsonCodec for CacheCodec {
    fn read(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        config.cache_mut().map_or(Ok(()), |cache| read(fields, cache))
    }

    fn write(&self, config: &LabConfig, defaults: &LabConfig, object: &mut Map<String, Value>) {
        if let (Some(cache), Some(defaults)) = (config.cache(), defaults.cache()) {
            write(cache, defaults, object);
        }
    }

    fn read_ask(&self, fields: &Fields<'_>, config: &LabConfig) -> Result<AnyRequest, InputError> {
        operation(fields, super::part::own(config)).map(AnyRequest::from)
    }

    fn write_ask(&self, ask: &AnyRequest) -> Map<String, Value> {
        if let Some(asked) = ask.get::<Operation>() { write_operation(*asked) } else { Map::new() }
    }

    /// Describes the final copies in each cache, and each line's directory entry and memory.
    fn ending(&self, session: &Session) -> Vec<String> {
        let view = session.view(0);
        let Some(cache) = view.cache() else { return Vec::new() };
        let node = |node: &CacheNodeView| {
            let copy =
                |copy: &CopyView| format!(" {}:{}[{}]", copy.name, copy.state, row(&copy.words));
            let copies: String = node.copies.iter().map(copy).collect();
            let up = if node.up { "up" } else { "down" };
            format!("{} {up} copies:{copies}", node.name)
        };
        let line = |line: &LineView| {
            let LineView { name, state, owner, sharers, memory, .. } = line;
            let owner = owner.map_or("nobody".to_owned(), |owner| owner.to_string());
            let state = state.unwrap_or("none");
            let (sharers, memory) = (row(sharers), row(memory));
            format!("{name} state={state} owner={owner} sharers={sharers} memory={memory}")
        };
        cache.caches.iter().map(node).chain(cache.lines.iter().map(line)).collect()
    }

    fn history<'a>(&self, session: &'a Session) -> Option<(&'static str, LazyJson<'a>)> {
        let history = session.memory_history()?;
        Some(("memory_history", LazyJson::of_list(history, memory_operation)))
    }

    fn line(&self, failure: &Failure) -> Option<String> {
        failure.line().map(|line| line.to_string())
    }

    fn evidence(&self, evidence: &Evidence, names: Names) -> Value {
        let Some(evidence) = evidence.get::<crate::checks::Evidence>() else { return Value::Null };
        let name = |node: &NodeId| names.name(*node).to_string();
        let states = |copies: &[(NodeId, CacheState)]| -> Value {
            let state = |(node, state): &(NodeId, CacheState)| (name(node), state.name().into());
            copies.iter().map(state).collect::<Map<String, Value>>().into()
        };
        match evidence {
            Own::Value { seen, node, address, found, written } => json!({
                "seen": seen.name(),
                "node": name(node),
                "address": address.to_string(),
                "found": found,
                "written": written,
            }),
            Own::States(copies) => json!({ "states": states(copies) }),
            Own::Directory { home, state, owner, sharers, copies } => json!({
                "home": name(home),
                "directory": state.map(DirectoryState::name),
                "owner": owner.as_ref().map(name),
                "sharers": sharers.iter().map(|node| name(&node)).collect::<Vec<_>>(),
                "states": states(copies),
            }),
            Own::Waits { node, since_us } => {
                json!({ "node": name(node), "waits_since_us": since_us })
            }
        }
    }
}

/// Joins `things` with commas.
fn row(things: &[impl ToString]) -> String {
    things.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}

/// Converts an operation of the memory history to JSON.
fn memory_operation(operation: &Seen<Memory>) -> Value {
    json!({
        "client": operation.client,
        "operation": operation.action.to_string(),
        "invoked_us": operation.called,
        "completed_us": operation.returned,
        "answer": operation.answer.map(|answer| answer.to_string()),
    })
}

/// Reads the fields that are present and leaves the others unchanged.
fn read(fields: &Fields<'_>, cache: &mut CacheConfig) -> Result<(), InputError> {
    fields.read("caches", &mut cache.caches, Reader::few)?;
    fields.read("homes", &mut cache.homes, Reader::few)?;
    let mut bus = cache.is_bus();
    fields.read("bus", &mut bus, Reader::boolean)?;
    cache.interconnect = if bus { Interconnect::Bus } else { Interconnect::Directory };
    fields.read("lines", &mut cache.lines, Reader::few)?;
    fields.read("words", &mut cache.words, Reader::few)?;
    fields.read("reliable_links", &mut cache.reliable, Reader::boolean)?;
    if let Some(workload) = fields.get("workload") {
        cache.workload = read_workload(&workload)?;
    }
    Ok(())
}

/// Parses a workload: an object, or only the name of a pattern.
fn read_workload(reader: &Reader<'_>) -> Result<Workload, InputError> {
    let pattern = |field: &Reader<'_>| field.one_of(&Pattern::ALL, Pattern::name);
    let mut workload = Workload::default();
    if reader.text().is_ok() {
        return Ok(Workload { pattern: pattern(reader)?, ..workload });
    }
    let fields = reader.fields()?;
    fields.read("pattern", &mut workload.pattern, pattern)?;
    fields.read("writes_percent", &mut workload.writes_percent, Reader::few)?;
    fields.read("think", &mut workload.think_us, Reader::duration)?;
    fields.read("zipf_hundredths", &mut workload.zipf_hundredths, Reader::narrow)?;
    fields.finish()?;
    Ok(workload)
}

/// Writes the fields that differ from the defaults.
fn write(cache: &CacheConfig, defaults: &CacheConfig, object: &mut Map<String, Value>) {
    let mut unless = |is_default: bool, name: &str, value: Value| {
        if !is_default {
            object.insert(name.to_owned(), value);
        }
    };
    unless(cache.caches == defaults.caches, "caches", cache.caches.into());
    unless(cache.homes == defaults.homes, "homes", cache.homes.into());
    unless(cache.interconnect == defaults.interconnect, "bus", cache.is_bus().into());
    unless(cache.lines == defaults.lines, "lines", cache.lines.into());
    unless(cache.words == defaults.words, "words", cache.words.into());
    unless(cache.reliable == defaults.reliable, "reliable_links", cache.reliable.into());
    unless(cache.workload == defaults.workload, "workload", write_workload(&cache.workload));
}

fn write_workload(workload: &Workload) -> Value {
    let Workload { pattern, writes_percent, think_us, zipf_hundredths } = *workload;
    json!({
        "pattern": pattern.name(),
        "writes_percent": writes_percent,
        "think": duration(think_us),
        "zipf_hundredths": zipf_hundredths,
    })
}

/// Parses the name of a line that exists in `cache`.
fn line(reader: &Reader<'_>, cache: &CacheConfig) -> Result<Line, InputError> {
    let line = reader.parsed(Kind::Line, |text| text.trim().to_lowercase().parse().ok())?;
    let all = (0..cache.lines).map(Line);
    known(reader, line, all)
}

/// Parses the address of a word that exists in `cache`.
fn address(reader: &Reader<'_>, cache: &CacheConfig) -> Result<Address, InputError> {
    let address = reader.parsed(Kind::Address, |text| text.trim().to_lowercase().parse().ok())?;
    let words = |line| (0..cache.words).map(move |word| Address { line: Line(line), word });
    known(reader, address, (0..cache.lines).flat_map(words))
}

/// Returns `place` if it is in `all`, and an unknown-name error otherwise.
fn known<T: PartialEq + Display>(
    reader: &Reader<'_>,
    place: T,
    all: impl Iterator<Item = T> + Clone,
) -> Result<T, InputError> {
    if all.clone().any(|one| one == place) {
        return Ok(place);
    }
    let names: Vec<String> = all.map(|one| one.to_string()).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    Err(reader.unknown(&place.to_string(), &names, ErrorKind::NoSuchName))
}

fn word(reader: &Reader<'_>) -> Result<Word, InputError> {
    reader.narrow()
}

/// Parses a request to a processor, which must name exactly one operation.
fn operation(fields: &Fields<'_>, cache: &CacheConfig) -> Result<Operation, InputError> {
    let names = ["read", "write", "cas", "own", "evict", "flush", "invalidate"];
    let (name, field) = fields.only(&names, Kind::Access)?;
    Ok(match name {
        // Row `"client": "n1", "read": "x"` of `cache/choices`: Reads a word. A busy cache queues
        // this request, like any other.
        "read" => Operation::Read(address(&field, cache)?),
        // Row `"client": "n1", "write": ["x", 7]` of `cache/choices`: Writes a word.
        "write" => {
            let [to, value] = field.tuple(Kind::Access)?;
            Operation::Write(address(&to, cache)?, word(&value)?)
        }
        // Row `"client": "n1", "cas": ["x", 0, 7]` of `cache/choices`: Atomically writes 7 if the
        // word is 0.
        "cas" => {
            let [at, old, new] = field.tuple(Kind::Access)?;
            Operation::CompareAndSwap(address(&at, cache)?, word(&old)?, word(&new)?)
        }
        // Row `"client": "n1", "own": "x"` of `cache/choices`: Acquires the only copy of the line
        // for a later write (read for ownership). A cache that has to ask for it ends in M,
        // although it has written nothing.
        "own" => Operation::Own(line(&field, cache)?),
        // Row `"client": "n1", "evict": "x"` of `cache/choices`: Evicts the cache's copy.
        "evict" => Operation::Evict(line(&field, cache)?),
        // Row `"client": "n1", "flush": "x"` of `cache/choices`: Writes the line back and drops the
        // copy if it is in M, so the next access misses. Any other copy stays.
        "flush" => Operation::Flush(line(&field, cache)?),
        // Row `"client": "n1", "invalidate": "x"` of `cache/choices`: Removes the line from all
        // caches, and brings memory up to date.
        _ => Operation::Invalidate(line(&field, cache)?),
    })
}

/// Converts a request to a processor to JSON.
fn write_operation(operation: Operation) -> Map<String, Value> {
    let text = |address: Address| address.to_string();
    let value = match operation {
        Operation::Read(address) => json!(text(address)),
        Operation::Write(address, value) => json!([text(address), value]),
        Operation::CompareAndSwap(address, old, new) => json!([text(address), old, new]),
        Operation::Own(line)
        | Operation::Evict(line)
        | Operation::Flush(line)
        | Operation::Invalidate(line) => json!(line.to_string()),
    };
    [(operation.name().to_owned(), value)].into_iter().collect()
}

/// Returns one of the lab's views as a value that can be written.
#[must_use]
pub fn serializable(view: &dyn Any) -> Option<&dyn Serializable> {
    seen_as::<CacheView>(view).or_else(|| seen_as::<CoherenceView>(view))
}
