//! The JSON codec for requests to the key-value store.

use serde_json::{Map, Value};

use crate::format::Problem;
use crate::format::reader::Fields;
use crate::lab::LabConfig;
use crate::lab::json_codec::JsonCodec;
use crate::lab::machine::Ask;
use crate::lab::store_codec::{operation, write_operation};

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
