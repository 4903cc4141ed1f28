//! The moments of two different entries at one index, in a Raft that need not show its log.

use super::Selector;
use super::answers::handles;
use crate::labs::code::moments::trace::Event;
use crate::raft::store::Text;
use crate::sim::process::NodeId;

impl Selector<'_> {
    /// Selects the event in which a node has applied an index, or the message before it if a timer
    /// has done so.
    fn add_apply(&mut self, apply: usize) -> Option<usize> {
        let node = self.event(apply).node;
        let is_told = |it: &Event| it.node == node && it.input().is_some() && it.has_changes();
        let told = self.trace.last(0..apply + 1, is_told);
        self.add(told.unwrap_or(apply))
    }

    /// Selects both applications, and the election between them. Without one, selects how the
    /// second server has got its own entry.
    pub(super) fn different_applies(
        &mut self,
        index: usize,
        entries: &[(NodeId, Text); 2],
    ) -> Option<()> {
        let [(_, lost), (node, own)] = entries;
        let applies = |it: &Event| {
            let mut applied = it.activity().into_iter().flat_map(|it| &it.applied);
            applied.any(|(own, _)| usize::try_from(*own) == Ok(index))
        };
        let second = self.add(self.latest(*node))?;
        let first = self.add_apply(self.first(applies)?)?;
        let term = self.event(first).term();
        // The second entry can be an old one, from a leader that has never committed it.
        let carries_own = |it: &Event| it.sent().iter().any(|(_, it)| it.json.contains(&**own));
        let newer = self.first(|it| carries_own(it) && it.term() > term);
        if let Some(leader) = newer.map(|it| self.event(it)) {
            let win = self.add(self.first(|it| it.leads() && it.term() == leader.term()))?;
            let vote = self.add_key(self.trace.cause(win))?;
            let voter = self.event(vote).node;
            let stored = self.trace.first(0..vote, |it| it.node == voter && handles(it, lost));
            let restart = stored.and_then(|stored| self.trace.restart(voter, stored, vote));
            return self.add(restart.or(stored)).map(drop);
        }
        self.add_apply(second);
        self.add(self.first(|it| it.node == *node && (handles(it, own) || carries_own(it))));
        self.add(self.first(|it| it.leads() && it.term() == term)).map(drop)
    }
}
