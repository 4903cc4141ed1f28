//! The messages, trace events and requests of declared labs, without the labs' own types.
//!
//! Each is one variant of an enum in the [registry](crate::registry), for all declared labs
//! together. Only a [`Packet`] holds a lab's type, behind a trait object. So the registry reaches
//! no code of a declared lab, and none lies in the page's first chunk.

use std::any::Any;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use serde::{Deserialize, Serialize};

use super::{Fields, Label, Protocol, RequestKind, Rule, Shape};
use crate::lab::Lab;
use crate::registry::erased::Value;

/// A message of a declared lab.
#[derive(Clone)]
pub struct Packet {
    /// The lab.
    pub lab: Lab,
    /// Whether it travels on the second connection: see
    /// [`is_apart`](lockstep_kernel::process::Process::is_apart).
    pub is_apart: bool,
    body: Rc<dyn Body>,
}

trait Body: Value + Encode {
    fn kind(&self) -> &'static Label<Shape>;
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct BodyOf<P: Protocol>(P::Message);

impl<P: Protocol> Body for BodyOf<P> {
    fn kind(&self) -> &'static Label<Shape> {
        P::message_kind(&self.0)
    }
}

impl<P: Protocol> Encode for BodyOf<P> {
    fn encode(&self, digest: &mut Digest) {
        self.0.encode(digest);
    }
}

impl Packet {
    pub(super) fn new<P: Protocol>(message: P::Message) -> Self {
        let is_apart = P::is_apart(&message);
        Self { lab: P::MANIFEST.lab, is_apart, body: Rc::new(BodyOf::<P>(message)) }
    }

    /// Returns the kind of the message.
    #[must_use]
    pub fn kind(&self) -> &'static Label<Shape> {
        self.body.kind()
    }

    /// Returns the message, if it belongs to protocol `P`.
    #[must_use]
    pub fn get<P: Protocol>(&self) -> Option<&P::Message> {
        let body: &dyn Any = &*self.body;
        body.downcast_ref::<BodyOf<P>>().map(|body| &body.0)
    }

    pub(super) fn take<P: Protocol>(self) -> Option<P::Message> {
        let body: Rc<dyn Any> = self.body;
        Some(Rc::unwrap_or_clone(body.downcast::<BodyOf<P>>().ok()?).0)
    }
}

/// Only the message enters the digest.
impl Encode for Packet {
    fn encode(&self, digest: &mut Digest) {
        self.body.encode(digest);
    }
}

impl PartialEq for Packet {
    fn eq(&self, other: &Self) -> bool {
        (*self.body).is_same(&*other.body)
    }
}

impl Eq for Packet {}

impl Hash for Packet {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (*self.body).hash_into(hasher);
    }
}

impl fmt::Debug for Packet {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.kind().name)
    }
}

/// A trace event of a declared lab's node. It is built only while events are recorded.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DeclaredEvent {
    /// The lab.
    pub lab: Lab,
    /// The name in results.
    pub name: &'static str,
    /// The contents.
    pub fields: Fields,
    /// The rule that the node has followed, if the event reports one.
    pub rule: Option<&'static Rule>,
}

/// A user's request to a node of a declared lab. Links store it: **its fields never change.**
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Request {
    /// The index of the lab in [`Lab::ALL`].
    pub lab: u8,
    /// The index of its kind in the manifest.
    pub kind: u8,
    /// The arguments.
    pub arguments: Vec<u64>,
}

impl Request {
    /// Returns the lab. An unknown index gives Raft's lab, which refuses the request.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        let index = self.lab as usize;
        Lab::ALL[if index < Lab::ALL.len() { index } else { 0 }]
    }

    /// Returns its row in the manifest, if there is one.
    #[must_use]
    pub fn row(&self) -> Option<&'static RequestKind> {
        self.lab().manifest()?.requests.get(usize::from(self.kind))
    }
}

impl fmt::Display for Request {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.row().map_or("?", |row| row.name))?;
        let mut pairs = self.row().into_iter().flat_map(|row| row.arguments).zip(&self.arguments);
        pairs.try_for_each(|(row, value)| write!(formatter, " {}", row.text(*value)))
    }
}

impl Encode for Request {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.kind.into());
        self.arguments.iter().for_each(|argument| digest.word(*argument));
    }
}
