//! The JSON codec for requests to the key-value store.

use serde_json::{Map, Value};

use crate::format::reader::{Fields, Reader};
use crate::format::{Kind, Problem, Unit, Wrong};
use crate::lab::LabConfig;
use crate::lab::config::LONGEST_TEXT;
use crate::lab::json_codec::JsonCodec;
use crate::lab::machine::Ask;
use crate::raft::store::{Operation, Text};

/// The Raft lab's JSON codec.
pub(crate) struct StoreCodec;

/// The instance of this lab's JSON codec.
pub(crate) static JSON_CODEC: StoreCodec = StoreCodec;

impl JsonCodec for StoreCodec {
    fn read_ask(&self, fields: &Fields<'_>, _: &LabConfig) -> Result<Ask, Problem> {
        operation(fields).map(Ask::Store)
    }

    fn write_ask(&self, ask: &Ask) -> Map<String, Value> {
        if let Ask::Store(asked) = ask { write_operation(asked) } else { Map::new() }
    }
}

/// Reads an operation.
pub(crate) fn operation(fields: &Fields<'_>) -> Result<Operation, Problem> {
    let kind = Kind::Operation;
    // The store holds texts; a number is the text of its digits.
    let text = |reader: &Reader<'_>| {
        let text = reader.spelling().ok_or_else(|| reader.not_a(Kind::Text))?;
        let is_short = text.len() as u64 <= LONGEST_TEXT;
        let too_long = || reader.problem(Wrong::TooLong(LONGEST_TEXT, Unit::Bytes));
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
pub(crate) fn write_operation(operation: &Operation) -> Map<String, Value> {
    match serde_json::to_value(operation) {
        Ok(Value::Object(object)) => object,
        _ => unreachable!("an operation is written as an object"),
    }
}
