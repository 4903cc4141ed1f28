//! The reader's focus in the cache lab: a line, a transaction or a cell of a table.
//!
//! One memory line is chosen at a time. Its states colour the timeline's lanes and appear in the
//! state diagram. One transaction can be followed: its messages stay lit from the request to the
//! last acknowledgement, and the rest are dimmed.

use std::rc::Rc;

use lockstep_core::analysis::timeline_data::about;
use lockstep_core::lab::about::About;
use lockstep_core::lab::view::{MessageKind, message_kind};
use lockstep_core::lab::{Event, EventKind};
use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark};
use lockstep_core::labs::cache::protocol::message::Transaction;
use lockstep_core::labs::cache::protocol::note::TraceEvent;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::{CacheState, DirectoryState};
use lockstep_core::labs::cache::protocol::table::{Cell, Interconnect, Variant, cache_cell};
use lockstep_core::labs::cache::view::VariantView;
use lockstep_core::registry::messages::traced;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;

/// An action in the cache lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// Chooses a line.
    Line(u8),
    /// Follows a transaction on this line, or stops following it.
    Follow(Transaction, u8),
    /// Highlights the transaction under the pointer.
    Point(Option<Transaction>),
    /// Shows the table and the diagram of caches, or those of directories.
    Table { of_directory: bool },
    /// Shows the transient states too, or only the four stable ones.
    Transient(bool),
    /// Shows the whole diagram of the four states on a phone, or only their row.
    Whole(bool),
    /// Picks a stable state, which may answer a story's question.
    State(CacheState),
    /// Selects a cell of the table.
    Cell(CellLandmark),
    /// Opens the story that demonstrates a cell.
    Example(CellLandmark),
    /// Forgets the cells seen in other runs.
    Forget,
    /// Sends a request to a processor.
    Ask(NodeId, Operation),
}

/// A state of a line, in a cache or in its directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineState {
    Cache(CacheState),
    Directory(DirectoryState),
}

impl LineState {
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cache(state) => state.name(),
            Self::Directory(state) => state.name(),
        }
    }

    /// Returns whether the line has no request in progress.
    #[must_use]
    pub const fn is_stable(self) -> bool {
        match self {
            Self::Cache(state) => state.is_stable(),
            Self::Directory(state) => state.is_stable(),
        }
    }
}

/// A transition of a line, in a cache or in its directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    pub step: u64,
    /// The cache, or the directory's home.
    pub node: NodeId,
    pub line: u8,
    pub from: LineState,
    /// The name of the event that caused it.
    pub event: &'static str,
    pub to: LineState,
    /// The message that the home sent on behalf of a lost cache, if that caused the transition.
    pub recovered: Option<&'static str>,
}

impl Move {
    /// Returns the transition that an event records, if any.
    #[must_use]
    pub fn of(event: &Event) -> Option<Self> {
        let note = traced::<TraceEvent>(&event.what)?;
        let (line, from, column, to) = match *note {
            TraceEvent::Moved { line, from, event, to } => {
                (line, LineState::Cache(from), event.name(), LineState::Cache(to))
            }
            TraceEvent::DirectoryMoved { line, from, event, to, .. } => {
                (line, LineState::Directory(from), event.name(), LineState::Directory(to))
            }
            _ => return None,
        };
        let step = event.id.step();
        let (node, recovered) = (event.node, None);
        Some(Self { step, node, line: line.0, from, event: column, to, recovered })
    }
}

/// Returns the line that an event moves or stalls, if any.
#[must_use]
pub fn line_of(event: &Event) -> Option<u8> {
    let note = traced::<TraceEvent>(&event.what)?;
    match note {
        TraceEvent::Moved { line, .. }
        | TraceEvent::DirectoryMoved { line, .. }
        | TraceEvent::Stalled { line, .. } => Some(line.0),
        _ => None,
    }
}

/// Returns the variant of the protocol, which selects its tables.
#[must_use]
pub const fn variant(view: &VariantView) -> Variant {
    Variant {
        interconnect: if view.bus { Interconnect::Bus } else { Interconnect::Directory },
        exclusive: view.exclusive,
        answer_invalidations: view.answer_invalidations,
        leases: view.leases,
    }
}

/// Lists the cache states that a variant can reach, in the order of their numbers.
#[must_use]
pub fn states(variant: Variant) -> Vec<CacheState> {
    let mut reached = vec![CacheState::I];
    let mut place = 0;
    while let Some(state) = reached.get(place).copied() {
        for event in CacheEvent::ALL {
            if let Cell::Do { next, .. } = cache_cell(variant, state, event)
                && !reached.contains(&next)
            {
                reached.push(next);
            }
        }
        place += 1;
    }
    arrange(&mut reached, |state| (*state as u64, 0));
    reached
}

#[must_use]
pub fn state_named(name: &str) -> CacheState {
    CacheState::ALL.into_iter().find(|state| state.name() == name).unwrap_or_default()
}

/// Returns the latest transition of each line in each cache.
#[must_use]
pub fn moves(events: &[Event]) -> Rc<[Move]> {
    let mut moves: Vec<Move> = Vec::new();
    // A delivered message on behalf of a lost cache, until it has caused a transition.
    let mut recovery = None;
    for event in events {
        if let EventKind::Delivered { message, .. } = &event.what {
            let recovers = message_kind(message) == MessageKind::Recovery;
            recovery = about(message).filter(|_| recovers).map(|about| (event.id.step(), about));
        }
        let Some(mut now) = Move::of(event) else { continue };
        let of_now = |(step, about): &(u64, About)| (*step, about.line) == (now.step, now.line);
        if matches!(now.from, LineState::Cache(_)) {
            now.recovered = recovery.take_if(|one| of_now(one)).map(|(_, about)| about.says);
        }
        let of_same = |one: &Move| (one.node, one.line) == (now.node, now.line);
        // Prefer a change of state to a self-loop that follows it in the same step.
        let rests = now.from == now.to;
        if rests
            && moves.iter().any(|one| of_same(one) && one.step == now.step && one.from != one.to)
        {
            continue;
        }
        moves.retain(|one| !of_same(one));
        moves.push(now);
    }
    moves.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    #[test]
    fn the_states_of_a_variant_are_the_rows_of_its_table() {
        let msi = states(Variant::MSI);
        let mesi = states(Variant::MESI);
        assert_eq!((msi.len(), mesi.len()), (11, 13));
        assert!(!msi.contains(&CacheState::E) && mesi.contains(&CacheState::EI_A));
        let own = states(Variant { answer_invalidations: true, ..Variant::MESI });
        assert!(own.contains(&CacheState::IS_D_I));
    }

    #[test]
    fn every_state_is_found_by_its_name() {
        assert!(CacheState::ALL.into_iter().all(|state| state_named(state.name()) == state));
    }

    #[test]
    fn what_a_home_answers_for_a_lost_cache_is_told_as_that() {
        let told = |story: Story, time_us: u64| -> Vec<_> {
            let mut session = story.scenario().open();
            session.go(Goal::Moment(Moment::after(time_us)));
            let moves = moves(&session.events(0, session.steps()));
            moves.iter().filter_map(|one| Some((one.event, one.recovered?))).collect()
        };
        let data = ("Data from owner", "Recovered data");
        assert_eq!(told(story!("cache-owner-crash"), 400_000), [data]);
        let ack = ("Last Inv-Ack", "Recovered ack");
        assert_eq!(told(story!("cache-partitioned-sharer"), 300_000), [ack]);
        assert_eq!(told(story!("cache-upgrade-race"), 120_000), []);
    }
}
