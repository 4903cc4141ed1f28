//! The JSON codec for requests to the key-value store.

use serde_json::{Map, Value};

use crate::format::reader::Fields;
use crate::format::{Kind, Must, Problem, Wrong};
use crate::lab::LabConfig;
use crate::lab::json_codec::{JsonCodec, named_node};
use crate::lab::machine::Ask;
use crate::lab::store_codec::{operation, write_operation};

/// The Raft lab's JSON codec.
pub(crate) struct StoreCodec;

/// The instance of this lab's JSON codec.
pub(crate) static JSON_CODEC: StoreCodec = StoreCodec;

impl JsonCodec for StoreCodec {
    fn read_ask(&self, fields: &Fields<'_>, config: &LabConfig) -> Result<Ask, Problem> {
        if !fields.has("connect") {
            return operation(fields).map(Ask::Store);
        }
        let field = fields.require("connect")?;
        let name = field.text().map_err(|_| field.not_a(Kind::Node))?;
        match named_node(&field, name, config.names())? {
            server if server.0 < config.servers => Ok(Ask::Connect(server)),
            _ => Err(field.problem(Wrong::OutOfBounds(Must::NameServers))),
        }
    }

    fn write_ask(&self, ask: &Ask) -> Map<String, Value> {
        match ask {
            Ask::Store(asked) => write_operation(asked),
            Ask::Connect(_) => Map::from_iter([("connect".to_owned(), ask.typed().1.into())]),
            _ => Map::new(),
        }
    }
}
