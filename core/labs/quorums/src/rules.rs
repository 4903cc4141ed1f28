//! The rules of the protocol, and the trace events in which they fire. Sections are those of
//! *Dynamo*.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::Parameter;
use super::protocol::{Event, Versions};

/// The conditions for the rules of each source of versions.
const COUNTER: (usize, &[u64]) = (Parameter::Versions as usize, &[Versions::Counter as u64]);
const CLOCK: (usize, &[u64]) = (Parameter::Versions as usize, &[Versions::Clock as u64]);
const VECTOR: (usize, &[u64]) = (Parameter::Versions as usize, &[Versions::Vector as u64]);

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// A read asks all replicas.
        AskAll = Row::new("ask_all", "coordinator", "on_request", "4.5").minor(),
        /// A counted write reads a quorum first.
        ReadVersions =
            Row::new("read_versions", "coordinator", "on_request", "").only(COUNTER).minor(),
        /// A read needs R replies.
        AwaitReplies = Row::new("await_replies", "coordinator", "advance", "4.5").minor(),
        /// A write needs W acknowledgements.
        AwaitAcks = Row::new("await_acks", "coordinator", "advance", "4.5").minor(),
        /// A read returns its merged replies.
        AnswerRead = Row::new("answer_read", "coordinator", "finish_query", "4.5"),
        /// A blocking read puts its result on a quorum first.
        WriteBack = Row::new("write_back", "coordinator", "finish_query", ""),
        /// A read repairs replicas in the background.
        Repair = Row::new("repair_later", "coordinator", "finish_query", "").minor(),
        /// A write is answered once W servers hold it.
        AnswerWrite = Row::new("answer_write", "coordinator", "advance", "4.5"),
        /// Silent replicas are asked again.
        Repeat = Row::new("ask_again", "coordinator", "repeat_overdue", "").minor(),
        /// A request that its client has stopped repeating is given up.
        GiveUp = Row::new("give_up", "coordinator", "repeat_overdue", ""),
        /// A read's late replies are used for repair.
        LateRepair = Row::new("use_late_reply", "repair", "on_late_reply", "5"),
        /// A counter is the highest plus one.
        Count = Row::new("count_up", "versions", "issue_version", "").only(COUNTER),
        /// The clock gives the version.
        Stamp = Row::new("read_clock", "versions", "issue_version", "").only(CLOCK),
        /// A write replaces what its context covers.
        Update = Row::new("replace_read", "versions", "issue_version", "4.4").only(VECTOR),
        /// A repeated put keeps its version.
        Resume = Row::new("keep_version", "coordinator", "on_request", ""),
        /// An empty disk gets a new identity.
        Identity = Row::new("new_identity", "versions", "take_identity", ""),
        /// A replica reports its copy.
        Report = Row::new("report_copy", "replica", "on_query", "4.5"),
        /// A replica merges what it receives.
        Merge = Row::new("merge", "replica", "merge", "4.4").minor(),
        /// A fallback stands in for a silent replica.
        StandIn = Row::new("stand_in", "hints", "stand_ins", "4.6"),
        /// A hint stays until its replica acknowledges it.
        KeepHint = Row::new("keep_hint", "hints", "keep_hint", "4.6"),
    }
}

/// Returns the rule that fires in a trace event.
pub(super) const fn of(event: &Event) -> Rule {
    match event {
        Event::ReadBegun(_) => Rule::AskAll,
        Event::VersionsQueried(_) => Rule::ReadVersions,
        Event::VersionIssued(Versions::Counter, ..) => Rule::Count,
        Event::VersionIssued(Versions::Clock, ..) => Rule::Stamp,
        Event::VersionIssued(Versions::Vector, ..) => Rule::Update,
        Event::PutResumed(_) => Rule::Resume,
        Event::ReplyCounted(..) => Rule::AwaitReplies,
        Event::AckCounted(..) => Rule::AwaitAcks,
        Event::WriteBackBegun(_) => Rule::WriteBack,
        Event::ReadAnswered(..) => Rule::AnswerRead,
        Event::RepairSent(_) => Rule::Repair,
        Event::WriteAnswered(_) => Rule::AnswerWrite,
        Event::Repeated(_) => Rule::Repeat,
        Event::FallbackAsked(..) => Rule::StandIn,
        Event::Replied(_) => Rule::Report,
        Event::Merged(..) | Event::Kept(_) => Rule::Merge,
        Event::HintKept(..) | Event::HintDropped(_) => Rule::KeepHint,
        Event::IdentityTaken => Rule::Identity,
        Event::LateRepairSent(..) => Rule::LateRepair,
        Event::Abandoned(_) => Rule::GiveUp,
    }
}
