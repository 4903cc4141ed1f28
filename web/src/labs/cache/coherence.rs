//! What a person looks at in the cache lab: a line, a transaction, a cell of a table.
//!
//! A cache lab has as many faces as it has lines. One line is the chosen one: its states paint the
//! lanes of the timeline and stand in the state diagram. One transaction can be followed: all that
//! belongs to it stays lit, and the rest is dimmed, from the request to the last acknowledgement.

use std::rc::Rc;

use lockstep_core::analysis::timeline_data::about;
use lockstep_core::lab::about::About;
use lockstep_core::lab::machine::Own;
use lockstep_core::lab::{Event, What};
use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark};
use lockstep_core::labs::cache::protocol::message::Transaction;
use lockstep_core::labs::cache::protocol::note::Note;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::{CacheState, DirectoryState};
use lockstep_core::labs::cache::protocol::table::{Cell, Interconnect, Variant, cache_cell};
use lockstep_core::labs::cache::view::VariantView;
use lockstep_core::raft;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;

use lockstep_core::lab::view::{MessageKind, message_kind};

/// Something that a person does in the cache lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// A line is chosen.
    Line(u8),
    /// A transaction about this line is followed; once more, and it is no longer.
    Follow(Transaction, u8),
    /// A transaction is pointed at, or none.
    Point(Option<Transaction>),
    /// The table and the diagram of caches are shown, or those of directories.
    Table {
        /// That of directories.
        of_directory: bool,
    },
    /// The transient states are shown, or only the four stable ones.
    Transient(bool),
    /// A stable state is tapped, which may answer a story's question.
    State(CacheState),
    /// A cell is looked at.
    Cell(CellLandmark),
    /// The story of the gallery is wanted that shows a cell.
    Example(CellLandmark),
    /// What other runs have shown of the tables is to be forgotten.
    Forget,
    /// A processor is asked to do something.
    Ask(NodeId, Operation),
}

/// A state of a line, in a cache or in its directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineState {
    /// In a cache.
    Cache(CacheState),
    /// In the directory.
    Directory(DirectoryState),
}

impl LineState {
    /// Its name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cache(state) => state.name(),
            Self::Directory(state) => state.name(),
        }
    }

    /// Whether nothing is under way.
    #[must_use]
    pub const fn is_stable(self) -> bool {
        match self {
            Self::Cache(state) => state.is_stable(),
            Self::Directory(state) => state.is_stable(),
        }
    }
}

/// Something that has happened to a line in a cache, or in its directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    /// In which step.
    pub step: u64,
    /// In which cache, or at which home.
    pub node: NodeId,
    /// To which line.
    pub line: u8,
    /// The state before.
    pub from: LineState,
    /// What happened.
    pub event: &'static str,
    /// The state after.
    pub to: LineState,
    /// What the home has said in the name of a cache that is lost, if that is what it came of.
    pub recovered: Option<&'static str>,
}

impl Move {
    /// What an event says of a line, if it does.
    #[must_use]
    pub fn of(event: &Event) -> Option<Self> {
        let What::Noted(raft::note::Note::Own(Own::Cache(note))) = &event.what else { return None };
        let (line, from, column, to) = match *note {
            Note::Moved { line, from, event, to } => {
                (line, LineState::Cache(from), event.name(), LineState::Cache(to))
            }
            Note::DirectoryMoved { line, from, event, to, .. } => {
                (line, LineState::Directory(from), event.name(), LineState::Directory(to))
            }
            _ => return None,
        };
        let step = event.id.step();
        let (node, recovered) = (event.node, None);
        Some(Self { step, node, line: line.0, from, event: column, to, recovered })
    }
}

/// The line in which an event carries a cell of a table out, or lets something wait.
#[must_use]
pub const fn line_of(event: &Event) -> Option<u8> {
    let What::Noted(raft::note::Note::Own(Own::Cache(note))) = &event.what else { return None };
    match note {
        Note::Moved { line, .. }
        | Note::DirectoryMoved { line, .. }
        | Note::Stalled { line, .. } => Some(line.0),
        _ => None,
    }
}

/// Which tables are the ones to look at.
#[must_use]
pub const fn variant(view: &VariantView) -> Variant {
    Variant {
        interconnect: if view.bus { Interconnect::Bus } else { Interconnect::Directory },
        exclusive: view.exclusive,
        answer_invalidations: view.answer_invalidations,
        leases: view.leases,
    }
}

/// The states that a line in a cache can come to, in the order of their numbers.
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

/// The state of this name.
#[must_use]
pub fn state_named(name: &str) -> CacheState {
    CacheState::ALL.into_iter().find(|state| state.name() == name).unwrap_or_default()
}

/// The last of what happened to each line in each cache.
#[must_use]
pub fn moves(events: &[Event]) -> Rc<[Move]> {
    let mut moves: Vec<Move> = Vec::new();
    // What has come that is said in the name of somebody who is lost, and has moved nothing yet.
    let mut recovery = None;
    for event in events {
        if let What::Delivered { message, .. } = &event.what {
            let recovers = message_kind(message) == MessageKind::Recovery;
            recovery = about(message).filter(|_| recovers).map(|about| (event.id.step(), about));
        }
        let Some(mut now) = Move::of(event) else { continue };
        let of_now = |(step, about): &(u64, About)| (*step, about.line) == (now.step, now.line);
        if matches!(now.from, LineState::Cache(_)) {
            now.recovered = recovery.take_if(|one| of_now(one)).map(|(_, about)| about.says);
        }
        let of_same = |one: &Move| (one.node, one.line) == (now.node, now.line);
        // What changes the state tells more than what is done in the new one at once.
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
    use lockstep_core::scenario::gallery::{CacheStory, Story};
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
        let told = |story: CacheStory, time_us: u64| -> Vec<_> {
            let mut session = Story::Cache(story).scenario().open();
            session.go(Goal::Moment(Moment::after(time_us)));
            let moves = moves(&session.events(0, session.steps()));
            moves.iter().filter_map(|one| Some((one.event, one.recovered?))).collect()
        };
        let data = ("Data from owner", "Recovered data");
        assert_eq!(told(CacheStory::OwnerCrash, 400_000), [data]);
        let ack = ("Last Inv-Ack", "Recovered ack");
        assert_eq!(told(CacheStory::PartitionedSharer, 300_000), [ack]);
        assert_eq!(told(CacheStory::UpgradeRace, 120_000), []);
    }
}
