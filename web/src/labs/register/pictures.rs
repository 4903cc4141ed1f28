//! The names of the labs' pictures and of their parts, for the story editor.

use lockstep_core::scenario::show::{Element, Picture};

use crate::shared::words::{Language, tr};

impl Language {
    /// Names a picture, or the lab's own choice.
    pub(crate) fn picture_name(self, picture: Option<Picture>) -> &'static str {
        let Some(picture) = picture else { return tr!(self, "Default picture") };
        match picture {
            Picture::Ring => tr!(self, "Ring"),
            Picture::LogTable => self.log_table(),
            Picture::Locks => tr!(self, "Locks"),
            Picture::Servers => tr!(self, "Servers unfolded"),
            Picture::Folded => tr!(self, "Servers folded"),
            Picture::Lease => tr!(self, "Lease"),
            Picture::States => tr!(self, "Stable states"),
            Picture::AllStates => tr!(self, "All states"),
            Picture::Cards => tr!(self, "Caches and homes"),
            Picture::Lines => tr!(self, "Lines", context = "queues of messages"),
            Picture::Pair => tr!(self, "Pair", context = "two nodes"),
            Picture::Everyone => tr!(self, "Everyone", context = "all nodes"),
            Picture::Disks => tr!(self, "Disks", context = "picture"),
            Picture::Sessions => tr!(self, "Sessions"),
            Picture::Leases => tr!(self, "Leases and clocks"),
            Picture::History => tr!(self, "Requests along time"),
            Picture::Members => tr!(self, "Lists of members"),
            Picture::Versions => tr!(self, "Versions"),
            Picture::Votes => tr!(self, "Votes and view change"),
            Picture::Logs => tr!(self, "Terms of entries"),
            Picture::Words => tr!(self, "Words of a line"),
            Picture::Schedule => tr!(self, "Order of accesses"),
        }
    }

    /// Names a part of a picture.
    pub(crate) fn part_name(self, part: Element) -> &'static str {
        match part {
            Element::Terms => tr!(self, "terms", context = "part of a picture"),
            Element::Timers => tr!(self, "timers", context = "part of a picture"),
            Element::Roles => tr!(self, "all roles", context = "part of a picture"),
            Element::Followers => {
                tr!(self, "roles but the leader's", context = "part of a picture")
            }
            Element::Heartbeats => tr!(self, "heartbeats", context = "part of a picture"),
            Element::Copies => tr!(self, "counts of copies", context = "part of a picture"),
            Element::Applied => tr!(self, "applied values", context = "part of a picture"),
            Element::Logs => tr!(self, "logs", context = "part of a picture"),
            Element::Servers => tr!(self, "Raft's servers", context = "part of a picture"),
            Element::Leases => tr!(self, "leases", context = "part of a picture"),
            Element::Tokens => tr!(self, "tokens", context = "part of a picture"),
            Element::Graph => tr!(self, "wait-for graph", context = "part of a picture"),
            Element::Scripts => tr!(self, "scripts", context = "part of a picture"),
            Element::Store => tr!(self, "store", context = "part of a picture"),
            Element::StateDiagram => tr!(self, "state diagram", context = "part of a picture"),
            Element::States => tr!(self, "letters of states", context = "part of a picture"),
            Element::Hits => tr!(self, "hits and misses", context = "part of a picture"),
            Element::Awaited => tr!(self, "awaited messages", context = "part of a picture"),
            Element::Keeper => tr!(self, "keeper", context = "part of a picture"),
            Element::Times => tr!(self, "times", context = "part of a picture"),
            Element::Readings => tr!(self, "readings", context = "part of a picture"),
            Element::Unused => tr!(self, "unused parts", context = "part of a picture"),
            Element::Key => tr!(self, "legend", context = "part of a picture"),
            Element::Switches => tr!(self, "switches", context = "part of a picture"),
            Element::Learners => tr!(self, "learned values", context = "part of a picture"),
            Element::Messages => tr!(self, "messages in flight", context = "part of a picture"),
            Element::Records => {
                tr!(self, "records in memory and on disk", context = "part of a picture")
            }
        }
    }
}
