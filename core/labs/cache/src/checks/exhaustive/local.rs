//! The state and events of one node. This is where the search calls the protocol's code.

use lockstep_kernel::process::NodeId;

use super::Cells;
use crate::protocol::address::Line;
use crate::protocol::bus::Bus;
use crate::protocol::controller::CacheController;
use crate::protocol::event::{CacheEvent, CellLandmark, DirectoryEvent};
use crate::protocol::home::Home;
use crate::protocol::message::{Body, Message, Request};
use crate::protocol::note::TraceEvent;
use crate::protocol::operation::Operation;
use crate::protocol::outlet::{Effect, Effects};
use crate::protocol::state::{CacheState, DirectoryState};
use crate::protocol::table::{Cell, cache_cell};

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Flight {
    /// The sender.
    pub(super) from: NodeId,
    /// The receiver.
    pub(super) to: NodeId,
    /// The message.
    pub(super) message: Message,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Local {
    Cache(CacheController),
    Home(Home),
    Bus(Bus),
}

/// An event at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Event {
    /// The message of this number arrives.
    Receive(u32),
    /// A cache's idle processor begins this operation.
    Begin(Operation),
    /// A cache evicts this line.
    Replace(Line),
    /// A cache's lease expires.
    EndLease,
    /// A cache crashes.
    Crash,
    /// The home gives up on this cache.
    GiveUp(NodeId),
}

impl Local {
    /// Returns the node's ID.
    pub(super) const fn node(&self) -> NodeId {
        match self {
            Self::Cache(cache) => cache.setup().node,
            Self::Home(home) => home.setup().node,
            Self::Bus(bus) => bus.setup().node,
        }
    }

    /// Delivers a message to the node.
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
                let stalls = |effect: &Effect| {
                    matches!(effect, Effect::TraceEvent(TraceEvent::Stalled { .. }))
                };
                if let Some((state, event)) = cell.filter(|_| effects.list.iter().any(stalls)) {
                    cells.sees_directory(state, event);
                }
            }
            Self::Bus(bus) => bus.receive(from, message, effects),
        }
        self.forget_touched();
    }

    /// Applies an event other than a delivery.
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

    /// Returns the line that was invalidated while its data is in flight, if any. That data may be
    /// read once.
    pub(super) fn invalidated(&self) -> Option<Line> {
        let Self::Cache(cache) = self else { return None };
        let mut lines = (0..).map(Line).zip(cache.lines());
        lines.find(|(_, copy)| copy.state == CacheState::IS_D_I).map(|(line, _)| line)
    }

    /// Clears the set of touched lines, which would make equal states look different.
    fn forget_touched(&mut self) {
        match self {
            Self::Cache(cache) => cache.take_touched(),
            Self::Home(home) => home.take_touched(),
            Self::Bus(bus) => bus.take_touched(),
        };
    }

    /// Records the cells reached by the transition that produced this state and `effects`.
    pub(super) fn note_cells(&self, effects: &Effects, cells: &mut Cells) {
        for effect in &effects.list {
            match effect {
                Effect::TraceEvent(TraceEvent::Moved { from, event, .. }) => {
                    cells.sees_cache(*from, *event)
                }
                Effect::TraceEvent(TraceEvent::DirectoryMoved { from, event, .. }) => {
                    cells.sees_directory(*from, *event);
                }
                Effect::TraceEvent(TraceEvent::Stalled {
                    cell: Some(CellLandmark::Cache(state, event)),
                    ..
                }) => {
                    cells.sees_cache(*state, *event);
                }
                _ => {}
            }
        }
        if let Self::Cache(cache) = self {
            // A waiting processor issues nothing else, so count its stall cells as reached as soon
            // as the line is in their state.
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

/// Returns the directory cell for a `GetS` or `GetM`. The cell counts as reached even if the
/// request waits for an open grant instead.
fn cell_of_request(home: &Home, message: &Message) -> Option<(DirectoryState, DirectoryEvent)> {
    let Message::Coherence { line, what, .. } = message else { return None };
    let event = match what {
        Body::Request(Request::GetS) => DirectoryEvent::GetS,
        Body::Request(Request::GetM) => DirectoryEvent::GetM,
        _ => return None,
    };
    Some((home.line(*line).state, event))
}

/// Resets the transaction counter if there are no leases, so that all transactions share a number.
fn number_transactions(cache: &mut CacheController) {
    if !cache.setup().variant().leases {
        cache.number_from(0);
    }
}
