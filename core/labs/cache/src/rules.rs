//! The main cells of MESI's tables over a directory, and the trace events in which they fire.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::protocol::event::{CacheEvent as On, DirectoryEvent};
use super::protocol::note::TraceEvent;
use super::protocol::state::{CacheState, DirectoryState};
use CacheState::{E, I, IM_AD, IS_D, M, S, SM_A, SM_AD};

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// A read without a copy asks the home.
        ReadMiss = Row::new("read_miss", "table/cache", "on_event", ""),
        /// A write without a copy asks for the only copy.
        WriteMiss = Row::new("write_miss", "table/cache", "on_event", ""),
        /// The only reader gets an exclusive copy.
        TakeExclusive = Row::new("take_exclusive", "table/cache", "on_event", ""),
        /// A further reader gets a shared copy.
        TakeShared = Row::new("take_shared", "table/cache", "on_event", ""),
        /// A writer that has the only copy writes.
        TakeModified = Row::new("take_modified", "table/cache", "on_event", ""),
        /// A shared copy serves reads.
        ReadShared = Row::new("read_shared", "table/cache", "on_event", ""),
        /// A write to a shared copy asks the home first.
        Upgrade = Row::new("upgrade", "table/cache", "on_event", ""),
        /// A sharer gives its copy up for a writer.
        Invalidate = Row::new("invalidate", "table/cache", "on_event", ""),
        /// A writer goes on once all sharers have given their copies up.
        FinishUpgrade = Row::new("finish_upgrade", "table/cache", "on_event", ""),
        /// A modified copy serves reads and writes.
        UseModified = Row::new("use_modified", "table/cache", "on_event", ""),
        /// The owner serves a reader, and keeps a shared copy.
        ShareLine = Row::new("share_line", "table/cache", "on_event", ""),
        /// An exclusive copy is written without a message.
        WriteExclusive = Row::new("write_exclusive", "table/cache", "on_event", ""),
        /// The home invalidates all other copies for a writer.
        InvalidateSharers = Row::new("invalidate_sharers", "table/directory", "on_request", ""),
        /// The home makes the owner pass its line to the next writer.
        ForwardWrite = Row::new("forward_write", "table/directory", "on_request", ""),
        /// The owner gives its copy to the next writer.
        PassLine = Row::new("pass_line", "table/cache", "on_event", "").minor(),
        /// A message or an operation waits until the line's request is done.
        Stall = Row::new("stall", "table/cache", "on_event", "").minor(),
        /// A cache drops a copy to make room.
        Evict = Row::new("evict", "table/cache", "on_event", "").minor(),
        /// The home answers from memory.
        SupplyLine = Row::new("supply_line", "table/directory", "on_request", "").minor(),
        /// The home makes the owner serve a reader.
        ForwardRead = Row::new("forward_read", "table/directory", "on_request", "").minor(),
        /// The home handles an eviction.
        TakeBack = Row::new("take_back", "table/directory", "on_request", "").minor(),
    }
}

/// Returns the rule that fires in a trace event, if any.
pub(crate) const fn of(note: &TraceEvent) -> Option<Rule> {
    match *note {
        TraceEvent::Moved { from, event, to, .. } => of_cache(from, event, to),
        TraceEvent::DirectoryMoved { from, event, .. } => of_directory(from, event),
        TraceEvent::Stalled { .. } => Some(Rule::Stall),
        _ => None,
    }
}

const fn of_directory(from: DirectoryState, event: DirectoryEvent) -> Option<Rule> {
    use DirectoryEvent::{
        GetM, GetS, PutEFromOther, PutEFromOwner, PutMFromOther, PutMFromOwner, PutSLast,
        PutSNotLast,
    };
    Some(match (from, event) {
        (DirectoryState::I, GetS | GetM) | (DirectoryState::S, GetS) => Rule::SupplyLine,
        (DirectoryState::S, GetM) => Rule::InvalidateSharers,
        (DirectoryState::E | DirectoryState::M, GetS) => Rule::ForwardRead,
        (DirectoryState::E | DirectoryState::M, GetM) => Rule::ForwardWrite,
        (_, PutMFromOwner | PutEFromOwner | PutMFromOther | PutEFromOther) => Rule::TakeBack,
        (_, PutSLast | PutSNotLast) => Rule::TakeBack,
        _ => return None,
    })
}

const fn of_cache(from: CacheState, event: On, to: CacheState) -> Option<Rule> {
    Some(match (from, event, to) {
        (I, On::Load, IS_D) => Rule::ReadMiss,
        (I, On::Store, IM_AD) => Rule::WriteMiss,
        (IS_D, On::ExclusiveData, E) => Rule::TakeExclusive,
        (IS_D, On::Data | On::DataFromOwner, S) => Rule::TakeShared,
        (IM_AD, On::Data | On::DataFromOwner, M) => Rule::TakeModified,
        (S, On::Load, S) => Rule::ReadShared,
        (S, On::Store, SM_AD) => Rule::Upgrade,
        (S, On::Invalidate, I) => Rule::Invalidate,
        (SM_A, On::LastInvalidateAck, M) => Rule::FinishUpgrade,
        (M, On::Load | On::Store, M) => Rule::UseModified,
        (M | E, On::ForwardGetS, S) => Rule::ShareLine,
        (M | E, On::ForwardGetM, I) => Rule::PassLine,
        (M | E | S, On::Replacement, _) => Rule::Evict,
        (E, On::Store, M) => Rule::WriteExclusive,
        _ => return None,
    })
}
