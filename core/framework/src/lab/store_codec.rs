//! Reads and writes the key-value store's operations and client settings in scenario files.

use serde_json::{Map, Value};

use crate::format::reader::{Fields, Reader};
use crate::format::{Constraint, ErrorKind, InputError, Kind, Unit};
use crate::lab::LabConfig;
use crate::lab::config::LONGEST_TEXT;
use crate::lab::json_codec::named_node;
use crate::lab::machine::AnyRequest;
use crate::raft::store::{Operation, Text};

/// Reads the timeouts and the load of the store's clients.
pub fn read_clients(fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
    fields.read("request_timeout", &mut config.request_timeout_us, Reader::duration)?;
    fields.read("retry", &mut config.retry_us, Reader::duration)?;
    if let Some(load) = fields.get("load") {
        let load = load.fields()?;
        config.load_us = Some(load.require("every")?.duration()?);
        config.lab().json_codec().read_load(&load, config)?;
        load.finish()?;
    }
    Ok(())
}

/// Reads an operation.
pub fn operation(fields: &Fields<'_>) -> Result<Operation, InputError> {
    let kind = Kind::Operation;
    // The store holds texts; a number is the text of its digits.
    let text = |reader: &Reader<'_>| {
        let text = reader.spelling().ok_or_else(|| reader.not_a(Kind::Text))?;
        let is_short = text.len() as u64 <= LONGEST_TEXT;
        let too_long = || reader.problem(ErrorKind::TooLong(LONGEST_TEXT, Unit::Bytes));
        if is_short { Ok(Text::from(text)) } else { Err(too_long()) }
    };
    let (name, field) = fields.only(&["put", "get", "append", "cas", "add"], kind)?;
    if name == "get" {
        return Ok(Operation::Get(text(&field)?));
    }
    if name == "cas" {
        let [key, old, new] = field.tuple(kind)?;
        return Ok(Operation::CompareAndSet(text(&key)?, text(&old)?, text(&new)?));
    }
    let [key, value] = field.tuple(kind)?;
    if name == "add" {
        return Ok(Operation::Add(text(&key)?, value.narrow()?));
    }
    let operation = if name == "put" { Operation::Put } else { Operation::Append };
    Ok(operation(text(&key)?, text(&value)?))
}

/// Writes an operation.
pub fn write_operation(operation: &Operation) -> Map<String, Value> {
    match serde_json::to_value(operation) {
        Ok(Value::Object(object)) => object,
        _ => unreachable!("an operation is written as an object"),
    }
}

/// Reads a request to a client of the store: an operation, or `connect`.
pub fn read_request(fields: &Fields<'_>, config: &LabConfig) -> Result<AnyRequest, InputError> {
    if !fields.has("connect") {
        return operation(fields).map(AnyRequest::Store);
    }
    let field = fields.require("connect")?;
    let name = field.text().map_err(|_| field.not_a(Kind::Node))?;
    match named_node(&field, name, config.names())? {
        server if server.0 < config.servers => Ok(AnyRequest::Connect(server)),
        _ => Err(field.problem(ErrorKind::OutOfBounds(Constraint::NameServers))),
    }
}
