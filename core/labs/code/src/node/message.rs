//! A message between nodes: a JSON object with a `type`.

use std::fmt;

use lockstep_framework::lab::declared::{Fields, Label, Shape};
use lockstep_framework::lab::machine::{AnyStateMachine, Payload};
use lockstep_kernel::digest::{Digest, Encode};
use lockstep_raft::message::Message as Packet;
use lockstep_raft::store::Text;
use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value as Json;

use super::shown::{MAX_FIELDS, displayed};
use crate::{MessageKind, Node, names};

/// The name of the field that is shown after a message's own, with the line that sent it. No
/// program can give a field this name.
pub const LINE_FIELD: &str = "node.js:line";

/// The start of the last field in a reply of a Raft in Go.
const REPLY_ID: &str = "\"in_reply_to\":";

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// Its `type`.
    pub kind: Text,
    /// The whole object, as JSON. It is untrusted.
    pub json: Text,
    /// The line of the user's code that sent it, or 0.
    pub line: u32,
    /// The file of that line, in a Go program.
    pub file: Option<&'static str>,
    /// The step in which its sender made it. It can leave later, after a write.
    pub(crate) step: u64,
    pub(super) shape: Shape,
}

/// Only the JSON enters the digest, so a comment or a blank line in the code does not change it.
impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        digest.text(&self.json);
    }
}

impl Message {
    /// Creates a `request`. `rest` is the JSON of its other fields, without braces.
    pub(super) fn request(id: u64, rest: &str, step: u64) -> Self {
        let Label { name, look } = *MessageKind::Request.row();
        let json = format!(r#"{{"type":"{name}","id":{id},{rest}}}"#).into();
        Self { kind: name.into(), json, line: 0, file: None, step, shape: look }
    }

    /// Creates the message that passes commands to a Raft's `Start`.
    pub(super) fn start(commands: &[String], step: u64) -> Self {
        let json = format!(r#"{{"type":"Start","commands":{}}}"#, Json::from(commands)).into();
        Self { kind: "Start".into(), json, ..Self::request(0, "", step) }
    }

    /// Returns the message inside one of the kernel.
    pub(crate) fn within(packet: &Packet<AnyStateMachine>) -> Option<&Self> {
        let Packet::Payload(Payload::Declared(packet)) = packet else { return None };
        packet.get::<Node>()
    }

    pub(crate) fn is(&self, kind: MessageKind) -> bool {
        *self.kind == *kind.name()
    }

    /// Tells whether it is a call of a Raft in Go, and not the reply to one.
    pub(crate) fn is_call(&self) -> bool {
        !self.json.contains(REPLY_ID)
    }

    /// Tells whether two messages differ at most in the id of the call that they answer.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        self.json.split(REPLY_ID).next() == other.json.split(REPLY_ID).next()
    }

    /// Parses the object. The result is `null` if it is nested too deeply.
    pub(crate) fn parsed(&self) -> Json {
        serde_json::from_str(&self.json).unwrap_or_default()
    }

    /// Returns its name and shape.
    #[must_use]
    pub fn label(&self) -> &'static Label<Shape> {
        names::label(&self.kind, self.shape)
    }

    /// Lists its fields in their own order, without `type`, and for JavaScript then [`LINE_FIELD`].
    #[must_use]
    pub fn fields(&self) -> Fields {
        let mut reader = serde_json::Deserializer::from_str(&self.json);
        let fields = reader.deserialize_map(InOrder).unwrap_or_default();
        if self.line == 0 || self.file.is_some() {
            fields
        } else {
            fields.with(LINE_FIELD, self.line)
        }
    }
}

struct InOrder;

impl<'de> Visitor<'de> for InOrder {
    type Value = Fields;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Fields, A::Error> {
        let mut fields = Fields::new();
        while let Some((name, value)) = map.next_entry::<String, Json>()? {
            if name != "type" && fields.iter().count() < MAX_FIELDS {
                fields = fields.with(names::stored(&name), displayed(&value.to_string()));
            }
        }
        Ok(fields)
    }
}
