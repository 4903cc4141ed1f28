//! The JSON codec for the lock lab's parts of files and results: its configuration, instructions to
//! clients, and the outcomes of lock operations.

use std::any::Any;

use lockstep_framework::check::linearizability::Operation;
use lockstep_framework::format::lazy::LazyJson;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::format::text::duration;
use lockstep_framework::format::{Constraint, ErrorKind, InputError, Kind};
use lockstep_framework::lab::json_codec::{JsonCodec, named_node};
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{LabConfig, Names, Session};
use lockstep_framework::registry::view::{Serializable, seen_as};
use lockstep_kernel::process::NodeId;
use serde_json::{Map, Value, json};

use super::LockConfig;
use super::view::{BeliefView, LockerView, ShelfView};
use crate::LocksView;
use crate::checks::history::FencedLock;
use crate::ext::*;
use crate::protocol::Resource;
use crate::protocol::payload::Request;
use crate::protocol::script::{Script, ScriptError};

/// The lock lab's JSON codec.
pub struct LockCodec;

/// The instance of this lab's JSON codec.
pub static JSON_CODEC: LockCodec = LockCodec;

impl JsonCodec for LockCodec {
    fn read(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        // Row `servers` of `locks/config`: The number of servers, 1 to 9. Default: 3.
        // Row `clients` of `locks/config`: The number of clients, 0 to 8. Default: 3.
        // Row `load` of `locks/config`: `{"every": "120ms"}` makes clients lock one to three
        // resources in random order. Default: none.
        config.locks_mut().map_or(Ok(()), |locks| read(fields, locks))
    }

    fn read_named(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        let names = config.names();
        config.locks_mut().map_or(Ok(()), |locks| read_scripts(fields, names, locks))
    }

    fn write(&self, config: &LabConfig, defaults: &LabConfig, object: &mut Map<String, Value>) {
        if let (Some(locks), Some(defaults)) = (config.locks(), defaults.locks()) {
            write(locks, defaults, config.names(), object);
        }
    }

    fn read_ask(&self, fields: &Fields<'_>, _: &LabConfig) -> Result<AnyRequest, InputError> {
        order(fields).map(AnyRequest::from)
    }

    fn write_ask(&self, ask: &AnyRequest) -> Map<String, Value> {
        let (name, value) = match ask.get::<Request>() {
            Some(Request::Run(script)) => ("run", script.to_string().into()),
            Some(Request::Stop) => ("stop", true.into()),
            Some(Request::Extend(steps)) => ("extend", steps.to_string().into()),
            _ => return Map::new(),
        };
        [(name.to_owned(), value)].into_iter().collect()
    }

    /// Describes the final state of each client and of the vault.
    fn ending(&self, session: &Session) -> Vec<String> {
        let view = session.view(0);
        let Some(locks) = view.locks() else { return Vec::new() };
        let client = |client: &LockerView| {
            let LockerView { name, ended, aborted, .. } = client;
            let doing = client.doing.name();
            let held =
                |held: &BeliefView| format!(" {}:{}@{}", held.resource, held.mode, held.token);
            let holds: String = client.holds.iter().map(held).collect();
            format!("{name} {doing} ended={ended} aborted={aborted} holds:{holds}")
        };
        let shelf = |shelf: &ShelfView| {
            let ShelfView { resource, value, writes, lost, .. } = shelf;
            format!("vault {resource}={value} writes={writes} lost={lost}")
        };
        let clients = locks.clients.iter().map(client);
        clients.chain(locks.vault.shelves.iter().map(shelf)).collect()
    }

    fn history<'a>(&self, session: &'a Session) -> Option<(&'static str, LazyJson<'a>)> {
        let names = session.names();
        let history = session.lock_history()?;
        Some(("lock_history", LazyJson::of_list(history, move |one| lock_operation(one, names))))
    }
}

/// Converts an operation of the lock history to JSON. The operation is a client's request with its
/// reply, or the loss of a lock.
fn lock_operation(operation: &Operation<FencedLock>, names: Names) -> Value {
    let client = operation.action.owner.node().map(|node| names.name(node).to_string());
    json!({
        "client": client,
        "operation": operation.action.to_string(),
        "invoked_us": operation.called,
        "completed_us": operation.returned,
        "answer": operation.answer.map(|answer| answer.to_string()),
    })
}

/// Parses a script. An error includes its position.
fn script(reader: &Reader<'_>) -> Result<Script, InputError> {
    let text = reader.text()?;
    text.parse().map_err(|error| reader.problem(bad_script(error)))
}

/// Parses an instruction to a client: `"run": "…"`, `"stop": true` or `"extend": "…"`.
fn order(fields: &Fields<'_>) -> Result<Request, InputError> {
    // Row `"client": "c2", "run": "lock stock s; read"` of `locks/choices`: Runs a script, which
    // has at most 64 steps.
    // Row `"client": "c2", "stop": true` of `locks/choices`: Stops the running script.
    // Row `"client": "c2", "extend": "lock stock x"` of `locks/choices`: Runs these steps in the
    // client's current transaction, or in a new one, and leaves it open. They are ignored if it
    // would have more than 64 steps, or if a `read` or `write` names no resource and the
    // transaction has locked none. `repeat` is refused, except in runs of engines 1 to 5.
    match fields.only(&["run", "stop", "extend"], Kind::Order)? {
        ("run", run) => script(&run).map(Request::Run),
        ("extend", steps) => Script::extension(steps.text()?)
            .map(Request::Extend)
            .map_err(|error| steps.problem(bad_script(error))),
        (_, stop) if stop.boolean()? => Ok(Request::Stop),
        (_, stop) => Err(stop.not_a(Kind::Order)),
    }
}

/// Reads the fields that are present and leaves the others unchanged. Whether the clients exist is
/// checked later, with the whole configuration.
fn read(fields: &Fields<'_>, locks: &mut LockConfig) -> Result<(), InputError> {
    // Row `resources` of `locks/config`: The names of the 1 to 8 lockable resources. A name uses
    // only `a` to `z`, `0` to `9`, `_` and `-`. Default: `["orders", "stock", "ledger"]`.
    if let Some(resources) = fields.get("resources") {
        let names = resources.list()?;
        locks.resources =
            names.iter().map(|name| name.text().map(Resource::from)).collect::<Result<_, _>>()?;
    }
    // Row `groups` of `locks/config`: The number of clusters that the table is split over, 1 or 2.
    // With 2, each has half of the servers and every second resource, so `servers` must be even.
    // Default: 1.
    fields.read("groups", &mut locks.groups, Reader::few)?;
    // Row `collect_every` of `locks/config`: How often the collector fetches the wait-for graphs of
    // the two tables, 10 ms to 60 s. Default: `"200ms"`.
    fields.read("collect_every", &mut locks.collect_us, Reader::duration)?;
    // Row `back_off` of `locks/config`: An aborted client waits between half of this time and all
    // of it before it retries, 1 ms to 10 s. The time doubles with each attempt, up to 16 times its
    // first value. Default: `"20ms"`.
    fields.read("back_off", &mut locks.back_off_us, Reader::duration)
}

/// Reads the clients' scripts. The number of clients must already be known.
fn read_scripts(
    fields: &Fields<'_>,
    names: Names,
    locks: &mut LockConfig,
) -> Result<(), InputError> {
    // Row `scripts` of `locks/config`: The script that each client runs at the start and after
    // every restart, by the client's name. Default: none.
    let Some(scripts) = fields.get("scripts") else { return Ok(()) };
    for (name, field) in scripts.fields()?.all() {
        let client = named_node(&field, name, names)?.0.checked_sub(names.servers);
        let client = client.filter(|client| *client < names.clients);
        let nobody = || field.problem(ErrorKind::OutOfBounds(Constraint::NameClients));
        locks.scripts.push((client.ok_or_else(nobody)?, script(&field)?));
    }
    locks.scripts.sort_unstable_by_key(|(client, _)| *client);
    Ok(())
}

/// Writes the fields that differ from the defaults.
fn write(locks: &LockConfig, defaults: &LockConfig, names: Names, object: &mut Map<String, Value>) {
    let mut unless = |is_default: bool, name: &str, value: Value| {
        if !is_default {
            object.insert(name.to_owned(), value);
        }
    };
    let resources: Vec<&str> = locks.resources.iter().map(AsRef::as_ref).collect();
    unless(locks.resources == defaults.resources, "resources", resources.into());
    unless(locks.groups == defaults.groups, "groups", locks.groups.into());
    let every = duration(locks.collect_us);
    unless(locks.collect_us == defaults.collect_us, "collect_every", every.into());
    let rest = duration(locks.back_off_us);
    unless(locks.back_off_us == defaults.back_off_us, "back_off", rest.into());
    let name = |client: u8| names.name(NodeId(names.servers + client)).to_string();
    let scripts = locks.scripts.iter();
    let scripts = scripts.map(|(client, script)| (name(*client), script.to_string().into()));
    unless(locks.scripts.is_empty(), "scripts", Value::Object(scripts.collect()));
}

fn bad_script(error: ScriptError) -> ErrorKind {
    ErrorKind::BadScript(Box::new((error.to_string(), error.into())))
}

/// Returns one of the lab's views as a value that can be written.
#[must_use]
pub fn serializable(view: &dyn Any) -> Option<&dyn Serializable> {
    seen_as::<LocksView>(view)
}
