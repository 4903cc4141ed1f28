//! The sentence at the top of the cache lab's stage, and the remark below it.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::situation::{CacheSituation, Status};

use crate::labs::cache::coherence::state_named;
use crate::labs::cache::transitions::stable;
use crate::labs::cache::words::bus::shown_name;
use crate::shared::words::{Language, say, tr};

impl Language {
    #[must_use]
    pub fn cache_headline(self, view: &CacheView) -> String {
        match &view.situation.going {
            Status::Lost { line, node, .. } => say!(self, "{line} may have been lost with {node}"),
            Status::WaitingOut { node, home, .. } => {
                say!(self, "{home} is still waiting for {node}")
            }
            Status::Invalidating { writer, line, left, .. } => {
                say!(self, "{writer} needs {left} more Inv-Ack to write {line}")
            }
            Status::Handing { from, to, line, .. } => {
                say!(self, "{line} moves from {from} to {to}")
            }
            Status::Fetching { node, line, .. } => {
                say!(self, "{node} waits for {line}")
            }
            Status::GivingUp { node, line } => {
                say!(self, "{node} releases {line}")
            }
            Status::Pending { node, operation } => {
                say!(self, "{node} waits: {operation}")
            }
            // Translators: {says} is the name of a message, such as GetM.
            Status::Travelling { says, line, from, to } => {
                let says = shown_name(says, view.variant.bus);
                say!(self, "{says} {line} is in flight from {from} to {to}")
            }
            Status::Quiet => tr!(self, "Nothing in progress").to_owned(),
        }
    }

    /// Returns the remark below the headline.
    #[must_use]
    pub fn cache_remark(self, view: &CacheView) -> String {
        match &view.situation.going {
            Status::Lost { node, kept: true, .. } => {
                say!(self, "But {node} is up and still has its copy.")
            }
            Status::Lost { .. } => {
                tr!(self, "That node was the owner, and memory has only what it wrote back.")
                    .to_owned()
            }
            Status::WaitingOut { node, line, .. } => say!(
                self,
                "The directory says {node} has {line}, but {node} is down or its lease has \
                 expired.",
            ),
            Status::Invalidating { readers, .. } if readers.is_empty() => {
                tr!(self, "No other cache has a copy now.").to_owned()
            }
            Status::Invalidating { readers, .. } => {
                let readers = self.list(readers);
                say!(self, "The old value can still be read from copies in {readers}.")
            }
            Status::Handing { from, to, to_write, keeps, .. } => {
                let asked = self.asked(view, *to, *to_write);
                match keeps.map(|state| stable(state_named(state)).name()) {
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    Some(state) => {
                        say!(self, "{asked}: {from} sends the data and keeps a copy in {state}.")
                    }
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    None => say!(self, "{asked}: {from} sends the data and drops its copy."),
                }
            }
            Status::Fetching { node, to_write, message, .. } => {
                let asked = self.asked(view, *node, *to_write);
                let named = |(says, from, to)| (shown_name(says, view.variant.bus), from, to);
                match message.map(named) {
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    Some((says, from, to)) => {
                        say!(self, "{asked}: {says} is in flight from {from} to {to}.")
                    }
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    None => say!(self, "{asked}: no message is in flight for it."),
                }
            }
            Status::GivingUp { .. } if view.variant.bus => {
                tr!(self, "The bus has not acknowledged it yet.").to_owned()
            }
            Status::GivingUp { .. } => {
                tr!(self, "The home has not acknowledged it yet.").to_owned()
            }
            Status::Pending { .. } => tr!(
                self,
                "Its processor is waiting, but its cache has not requested the line yet.",
            )
            .to_owned(),
            Status::Travelling { .. } | Status::Quiet => self.memory_behind(view),
        }
    }

    /// Describes a node's request: "n1 asked to write (GetM)".
    fn asked(self, view: &CacheView, node: NodeName, to_write: bool) -> String {
        let request = shown_name(if to_write { "GetM" } else { "GetS" }, view.variant.bus);
        match to_write {
            true => say!(self, "{node} asked to write ({request})"),
            false => say!(self, "{node} asked to read ({request})"),
        }
    }

    /// Says which copies and how much of memory are stale.
    pub(super) fn memory_behind(self, view: &CacheView) -> String {
        let CacheSituation { modified, kept, outdated, .. } = &view.situation;
        if let Some((node, line)) = outdated {
            return say!(self, "{node}'s copy of {line} is stale.");
        }
        if *modified == 0 {
            return tr!(self, "Every copy matches memory.").to_owned();
        }
        let late = view.lines.iter().filter(|line| line.stale.contains(&true));
        let late = self.listed(&late.map(|line| line.name.clone()).collect::<Vec<_>>());
        match kept {
            // Translators: {late} lists cache lines.
            true => say!(self, "Memory lacks the last write to {late}: only a cache has it."),
            // Translators: {late} lists cache lines.
            false => say!(self, "Memory lacks the last write to {late}."),
        }
    }
}
