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

// Several labs run Raft, so the reader of scenario files reads the cluster's fields itself.
//
// Row `like` of `raft/config`: `"etcd"` starts from etcd's default settings. Other fields override
// them. Links and saved files hold the resulting values.
// Row `servers` of `raft/config`: The number of servers, 1 to 9. Default: 5.
// Row `clients` of `raft/config`: The number of clients, 0 to 4. Default: 1.
// Row `voters` of `raft/config`: The number of initial members, counted from `n1`; the other
// servers wait to be added. Default: 0, which means all.
// Row `election_timeout` of `raft/config`: The minimum and maximum election timeout, 1 ms to 3600
// s. A tuned timeout doubles with each attempt at an election, up to this range. Default:
// `["150ms", "300ms"]`.
// Row `heartbeat` of `raft/config`: The heartbeat interval, 1 ms to 3600 s. With `tuned_timeouts`,
// timed heartbeats have the shortest interval that any follower needs, and at most this one.
// Default: `"50ms"`.
// Row `most_entries` of `raft/config`: The maximum number of entries per message, 1 to 100.
// Default: 16.
// Row `start` of `raft/config`: The initial contents of the servers' disks: a `term`, a `vote` and
// a `log` for each server. A log has at most 100 entries. Default: empty.

/// The Raft lab's JSON codec.
pub struct StoreCodec;

/// The instance of this lab's JSON codec.
pub static JSON_CODEC: StoreCodec = StoreCodec;

impl JsonCodec for StoreCodec {
    fn read_ask(&self, fields: &Fields<'_>, config: &LabConfig) -> Result<AnyRequest, InputError> {
        // Row `"client": "c1", "put": ["x", "9"]` of `raft/choices`: Sets `x` to 9. In every
        // operation, keys and values have at most 100 bytes.
        // Row `"client": "c1", "get": "x"` of `raft/choices`: Reads `x`.
        // Row `"client": "c1", "append": ["x", "9"]` of `raft/choices`: Appends 9 to the value of
        // `x`.
        // Row `"client": "c1", "cas": ["x", "9", "10"]` of `raft/choices`: Compare-and-swap: sets
        // `x` to 10 if it is 9.
        // Row `"client": "c1", "add": ["x", 1]` of `raft/choices`: Adds 1 to `x`. A key that does
        // not hold an integer counts as 0. The amount is at most 4,294,967,295.
        // Row `"client": "c1", "connect": "n2"` of `raft/choices`: The client asks `n2` next, and
        // makes it its endpoint for local reads.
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

// The reader of scenario files also reads the instructions to servers.
//
// Row `"transfer": "n1", "to": "n2"` of `raft/choices`: The leader `n1` transfers leadership to
// `n2`.
// Row `"reconfigure": "n1", "voters": ["n1", "n2"], "learners": ["n3"]` of `raft/choices`: The
// leader `n1` changes the membership. `learners` is optional.

/// Returns nothing, because the lab has no view beside that of its cluster.
#[must_use]
pub const fn serializable(_: &dyn Any) -> Option<&dyn Serializable> {
    None
}
