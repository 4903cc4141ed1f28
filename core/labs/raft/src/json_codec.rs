//! The JSON codec for requests to the key-value store.

use std::any::Any;

use lockstep_framework::format::InputError;
use lockstep_framework::format::reader::Fields;
use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::json_codec::JsonCodec;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::store_codec::{read_request, write_operation};
use lockstep_framework::registry::view::Serializable;
use serde_json::{Map, Value};

/// The Raft lab's JSON codec.
pub struct StoreCodec;

/// The instance of this lab's JSON codec.
pub static JSON_CODEC: StoreCodec = StoreCodec;

impl JsonCodec for StoreCodec {
    fn read_ask(&self, fields: &Fields<'_>, config: &LabConfig) -> Result<AnyRequest, InputError> {
        read_request(fields, config)
    }

    fn write_ask(&self, ask: &AnyRequest) -> Map<String, Value> {
        match ask {
            AnyRequest::Store(asked) => write_operation(asked),
            AnyRequest::Connect(_) => {
                Map::from_iter([("connect".to_owned(), ask.typed().1.into())])
            }
            _ => Map::new(),
        }
    }
}

/// Returns nothing, because the lab has no view beside that of its cluster.
#[must_use]
pub const fn serializable(_: &dyn Any) -> Option<&dyn Serializable> {
    None
}
