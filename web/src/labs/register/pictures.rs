//! The names of the labs' pictures and of their parts, for the story editor.

use lockstep_core::scenario::show::{Part, Picture};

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
    pub(crate) fn part_name(self, part: Part) -> &'static str {
        match part {
            Part::Terms => tr!(self, "terms", context = "part of a picture"),
            Part::Timers => tr!(self, "timers", context = "part of a picture"),
            Part::Roles => tr!(self, "all roles", context = "part of a picture"),
            Part::Followers => tr!(self, "roles but the leader's", context = "part of a picture"),
            Part::Heartbeats => tr!(self, "heartbeats", context = "part of a picture"),
            Part::Copies => tr!(self, "counts of copies", context = "part of a picture"),
            Part::Applied => tr!(self, "applied values", context = "part of a picture"),
            Part::Logs => tr!(self, "logs", context = "part of a picture"),
            Part::Servers => tr!(self, "Raft's servers", context = "part of a picture"),
            Part::Leases => tr!(self, "leases", context = "part of a picture"),
            Part::Tokens => tr!(self, "tokens", context = "part of a picture"),
            Part::Graph => tr!(self, "wait-for graph", context = "part of a picture"),
            Part::Scripts => tr!(self, "scripts", context = "part of a picture"),
            Part::Store => tr!(self, "store", context = "part of a picture"),
            Part::StateDiagram => tr!(self, "state diagram", context = "part of a picture"),
            Part::States => tr!(self, "letters of states", context = "part of a picture"),
            Part::Hits => tr!(self, "hits and misses", context = "part of a picture"),
            Part::Awaited => tr!(self, "awaited messages", context = "part of a picture"),
            Part::Keeper => tr!(self, "keeper", context = "part of a picture"),
            Part::Times => tr!(self, "times", context = "part of a picture"),
            Part::Readings => tr!(self, "readings", context = "part of a picture"),
            Part::Unused => tr!(self, "unused parts", context = "part of a picture"),
            Part::Key => tr!(self, "legend", context = "part of a picture"),
            Part::Switches => tr!(self, "switches", context = "part of a picture"),
            Part::Learners => tr!(self, "learned values", context = "part of a picture"),
            Part::Messages => tr!(self, "messages in flight", context = "part of a picture"),
            Part::Records => {
                tr!(self, "records in memory and on disk", context = "part of a picture")
            }
        }
    }
}
