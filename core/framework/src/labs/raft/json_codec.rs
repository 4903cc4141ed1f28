//! The JSON codec for requests to the key-value store.

use serde_json::{Map, Value};

use crate::format::InputError;
use crate::format::reader::Fields;
use crate::lab::LabConfig;
use crate::lab::json_codec::JsonCodec;
use crate::lab::machine::AnyRequest;
use crate::lab::store_codec::{read_request, write_operation};

/// The Raft lab's JSON codec.
pub(crate) struct StoreCodec;

/// The instance of this lab's JSON codec.
pub(crate) static JSON_CODEC: StoreCodec = StoreCodec;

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
