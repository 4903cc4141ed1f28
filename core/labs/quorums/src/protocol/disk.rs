//! A server's disk.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::Text;

use super::Object;

/// The content of a disk. The default is the empty disk that replaces a destroyed one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The incarnation under which the server issues versions, once it has one.
    pub incarnation: Option<u64>,
    /// A replica's copy of each key. With version vectors, every coordinator keeps one.
    pub copies: SharedMap<Text, Object>,
    /// The writes that a fallback keeps, by key and by the replica that they are meant for.
    pub hints: SharedMap<(Text, NodeId), Object>,
    /// The last counter that the server has issued for each key.
    pub issued: SharedMap<Text, u64>,
    /// The number and the object of each client's last `put` that has got a version here.
    pub puts: SharedMap<NodeId, (u64, Object)>,
}

impl Disk {
    /// Returns the copy of a key.
    #[must_use]
    pub fn copy(&self, key: &Text) -> Object {
        self.copies.get(key).cloned().unwrap_or_default()
    }

    /// Lists the hints for a key, each with its replica.
    pub fn hints_of(&self, key: &Text) -> impl Iterator<Item = (NodeId, &Object)> {
        let hints = self.hints.range((key.clone(), NodeId(0))..=(key.clone(), NodeId(u8::MAX)));
        hints.map(|((_, replica), hint)| (*replica, hint))
    }

    /// Merges the hints for a key.
    #[must_use]
    pub fn hinted(&self, key: &Text) -> Object {
        self.hints_of(key).fold(Object::default(), |all, (_, hint)| all.merged(hint))
    }
}
