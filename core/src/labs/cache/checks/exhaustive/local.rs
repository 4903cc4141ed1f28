//! One node: its state, and what can happen there. Here the protocol's own code runs.

use super::Cells;
use crate::labs::cache::protocol::address::Line;
use crate::labs::cache::protocol::bus::Bus;
use crate::labs::cache::protocol::controller::CacheController;
use crate::labs::cache::protocol::event::{CacheEvent, CellLandmark, DirectoryEvent};
use crate::labs::cache::protocol::home::Home;
use crate::labs::cache::protocol::message::{Message, Request, What};
use crate::labs::cache::protocol::note::Note;
use crate::labs::cache::protocol::operation::Operation;
use crate::labs::cache::protocol::outlet::{Effect, Effects};
use crate::labs::cache::protocol::state::{CacheState, DirectoryState};
use crate::labs::cache::protocol::table::{Cell, cache_cell};
use crate::sim::process::NodeId;

/// A message on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Flight {
    /// Who sent it.
    pub(super) from: NodeId,
    /// To whom.
    pub(super) to: NodeId,
    /// What it says.
    pub(super) message: Message,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Local {
    Cache(CacheController),
    Home(Home),
    Bus(Bus),
}

/// What can happen to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Event {
    /// The message of this number arrives.
    Receive(u32),
    /// The idle processor of a cache does this.
    Begin(Operation),
    /// A cache gives its copy of a line up.
    Replace(Line),
    /// The lease of a cache is over.
    EndLease,
    /// A cache crashes.
    Crash,
    /// The home gives a cache up.
    GiveUp(NodeId),
}

impl Local {
    /// Which node it is.
    pub(super) const fn node(&self) -> NodeId {
        match self {
            Self::Cache(cache) => cache.setup().node,
            Self::Home(home) => home.setup().node,
            Self::Bus(bus) => bus.setup().node,
        }
    }

    /// A message arrives.
    pub(super) fn receive(
        &mut self,
        from: NodeId,
        message: Message,
        effects: &mut Effects,
        cells: &mut Cells,
    ) {
        match self {
            Self::Cache(cache) => {
                number_transactions(cache);
                cache.receive(from, message, effects);
            }
            Self::Home(home) => {
                let cell = cell_of_request(home, &message);
                home.receive(from, message, effects);
                let stalls = |effect: &Effect| matches!(effect, Effect::Note(Note::Stalled { .. }));
                if let Some((state, event)) = cell.filter(|_| effects.list.iter().any(stalls)) {
                    cells.sees_directory(state, event);
                }
            }
            Self::Bus(bus) => bus.receive(from, message, effects),
        }
        self.forget_touched();
    }

    /// Something else happens than that a message arrives.
    pub(super) fn take(&mut self, event: Event, effects: &mut Effects) {
        match (&mut *self, event) {
            (Self::Cache(cache), Event::Begin(operation)) => {
                number_transactions(cache);
                cache.begin(operation, effects);
            }
            (Self::Cache(cache), Event::Replace(line)) => {
                number_transactions(cache);
                cache.present(line, CacheEvent::Replacement, effects);
            }
            (Self::Cache(cache), Event::EndLease) => {
                let home = cache.setup().placement.homes().next().expect("there is a home");
                cache.end_session(home, effects);
            }
            (Self::Cache(cache), Event::Crash) => *cache = cache.recovered(),
            (Self::Home(home), Event::GiveUp(node)) => home.give_up(node, effects),
            _ => unreachable!("{event:?} happens to another kind of node"),
        }
        self.forget_touched();
    }

    /// The line whose copy was invalidated while its data are on their way, if there is one: they
    /// may be read once.
    pub(super) fn invalidated(&self) -> Option<Line> {
        let Self::Cache(cache) = self else { return None };
        let mut lines = (0..).map(Line).zip(cache.lines());
        lines.find(|(_, copy)| copy.state == CacheState::IS_D_I).map(|(line, _)| line)
    }

    /// Which lines were touched is of no interest here, and would tell equal states apart.
    fn forget_touched(&mut self) {
        match self {
            Self::Cache(cache) => cache.take_touched(),
            Self::Home(home) => home.take_touched(),
            Self::Bus(bus) => bus.take_touched(),
        };
    }

    /// Notes the cells that were reached when this state followed with these effects.
    pub(super) fn note_cells(&self, effects: &Effects, cells: &mut Cells) {
        for effect in &effects.list {
            match effect {
                Effect::Note(Note::Moved { from, event, .. }) => cells.sees_cache(*from, *event),
                Effect::Note(Note::DirectoryMoved { from, event, .. }) => {
                    cells.sees_directory(*from, *event);
                }
                Effect::Note(Note::Stalled {
                    cell: Some(CellLandmark::Cache(state, event)),
                    ..
                }) => {
                    cells.sees_cache(*state, *event);
                }
                _ => {}
            }
        }
        if let Self::Cache(cache) = self {
            // Where a processor has to wait it asks for nothing else; that is what a stall is for
            // it.
            let variant = cache.setup().variant();
            for copy in cache.lines() {
                for event in [CacheEvent::Load, CacheEvent::Store, CacheEvent::Replacement] {
                    if matches!(cache_cell(variant, copy.state, event), Cell::Stall) {
                        cells.sees_cache(copy.state, event);
                    }
                }
            }
        }
    }
}

/// The cell of the directory's table that a request to read or to write falls into. It counts as
/// reached also where the request waits for an open grant, whatever the table says.
fn cell_of_request(home: &Home, message: &Message) -> Option<(DirectoryState, DirectoryEvent)> {
    let Message::Coherence { line, what, .. } = message else { return None };
    let event = match what {
        What::Request(Request::GetS) => DirectoryEvent::GetS,
        What::Request(Request::GetM) => DirectoryEvent::GetM,
        _ => return None,
    };
    Some((home.line(*line).state, event))
}

/// Without leases all transactions of a cache have the same number.
fn number_transactions(cache: &mut CacheController) {
    if !cache.setup().variant().leases {
        cache.number_from(0);
    }
}
