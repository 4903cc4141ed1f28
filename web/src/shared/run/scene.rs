//! The scene: plain values that are read from the session once per picture.
//!
//! Components compare their properties with the previous ones, so a value behind an `Rc` is rebuilt
//! only if it may have changed.

use std::rc::Rc;

use lockstep_core::lab::LabView;
use lockstep_core::lab::session::{BranchInfo, CheckReport};
use lockstep_core::lab::view::{MessageView, OperationView};
use lockstep_core::lab::{Event, Lab, Session};
use lockstep_core::sim::time::Moment;

use crate::shared::geometry::{LabStage, Layout, Room, STAGES};
use crate::shared::table::Own;
use crate::shared::words::number::whole;

/// The most messages that a waiting message is drawn behind.
const MAX_QUEUED: usize = 4;
/// The number of entries of each log that the side panel shows.
pub(crate) const LISTED_ENTRIES: u64 = 16;
/// The number of operations that the side panel shows.
const LISTED_OPERATIONS: usize = 100;
/// The number of operations shown during playback. Rows move in every frame, and only these are
/// visible.
const LISTED_IN_PLAY: usize = 14;

/// The interval at which the list and the picture of operations take turns to update during fast
/// playback.
const TURN_MS: f64 = 100.0;

/// The clients' operations, for the side panel.
#[derive(Clone, Debug, Default)]
pub struct Listed {
    /// The operations in the list, the newest last.
    pub rows: Rc<[OperationView]>,
    /// The operations in the picture.
    pub bars: Rc<[OperationView]>,
    /// The time at which `bars` was read.
    pub bars_us: u64,
    /// The number of the last turn: see [`TURN_MS`].
    turn: i64,
}

impl Listed {
    /// Reads the last `shown` operations at the cursor. `hurried_ms` is the browser's clock while
    /// playback is too fast to read.
    pub fn update(&mut self, session: &Session, shown: usize, hurried_ms: Option<f64>) {
        let turn = hurried_ms.filter(|_| !self.rows.is_empty()).map(|ms| whole(ms / TURN_MS));
        if turn == Some(self.turn) {
            return;
        }
        let operations: Rc<[OperationView]> = session.last_operations(shown).into();
        self.turn = turn.unwrap_or_default();
        if turn.is_none_or(|turn| turn % 2 == 0) {
            self.rows = Rc::clone(&operations);
        }
        if turn.is_none_or(|turn| turn % 2 == 1) {
            (self.bars, self.bars_us) = (operations, session.moment().time_us);
        }
    }
}

/// The data for drawing the run at its cursor.
#[derive(Clone, Debug)]
pub struct Scene {
    pub lab: Lab,
    pub layout: Rc<Layout>,
    pub view: Rc<LabView>,
    pub moment: Moment,
    /// The latest moment seen on this branch.
    pub edge: Moment,
    /// The digest up to the cursor.
    pub digest: u64,
    pub checks: Rc<[CheckReport]>,
    pub branches: Rc<[BranchInfo]>,
    /// The branch that the cursor is on.
    pub branch: usize,
    /// The recent events, the newest last. Empty while playback is too fast to read them.
    pub events: Rc<[Event]>,
    /// The lab's own data about recent events.
    pub own: Option<Own>,
    /// The lab's own data about earlier events, which each scene hands on to the next.
    pub kept: Option<Own>,
    /// The clients' operations, if they are shown.
    pub operations: Listed,
}

/// The events that a scene fetches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Narration {
    /// None, because playback is too fast to read them.
    Silent,
    /// Those of the last step.
    LastStep,
}

impl Scene {
    /// Builds the scene at the cursor. `lists` includes the operations, and `told` selects a
    /// story's layout.
    #[must_use]
    pub fn of(session: &Session, room: Room, lists: bool, told: bool) -> Self {
        let mut operations = Listed::default();
        operations.update(session, listed(lists, false), None);
        Self::seen(session, Rc::new(layout(session, room, told)), operations, Narration::LastStep)
    }

    /// Builds the scene at the cursor, reusing this scene's layout and operations.
    #[must_use]
    pub fn next(&self, session: &Session, narration: Narration) -> Self {
        let next = Self::seen(session, Rc::clone(&self.layout), self.operations.clone(), narration);
        Self { kept: self.kept.clone(), ..next }
    }

    /// Returns the number of steps up to the cursor.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.view.steps
    }

    fn seen(
        session: &Session,
        layout: Rc<Layout>,
        operations: Listed,
        narration: Narration,
    ) -> Self {
        let entries = LISTED_ENTRIES.max(layout.entries as u64);
        let own = STAGES.of(layout.lab);
        let mut view = session.view(entries);
        if view.manual {
            queue_up(&mut view.messages);
        }
        mark_committed(session, &mut view);
        STAGES.of(session.config().lab()).stage(&layout, &mut view);
        let lately = events(session, own, narration);
        let last = session.steps();
        Self {
            lab: session.config().lab(),
            view: Rc::new(view),
            moment: session.moment(),
            edge: session.edge(),
            digest: session.digest(),
            checks: session.checks().into(),
            branches: session.branches().into(),
            branch: session.current_branch(),
            events: lately.iter().filter(|event| event.id.step() == last).cloned().collect(),
            own: own.lately_seen(&lately),
            kept: None,
            operations,
            layout,
        }
    }
}

/// Marks the committed entries of each server that is down. The server itself has forgotten them.
fn mark_committed(session: &Session, view: &mut LabView) {
    for server in view.servers.iter_mut().filter(|server| !server.up) {
        let last = session.committed_prefix(server.node);
        // The committed prefix ends before an entry that a later leader has lost.
        let lost = session.lost_entry().map(|entry| (entry.index, entry.term));
        for entry in &mut server.log {
            entry.committed = entry.index <= last || lost == Some((entry.index, entry.term));
        }
    }
}

/// Moves the held messages to their receivers, where the later ones of a link queue behind.
fn queue_up(messages: &mut [MessageView]) {
    for index in 0..messages.len() {
        let MessageView { id, sent_us, due_us, held: true, .. } = messages[index] else { continue };
        let ahead = messages.iter().filter(|it| (it.id.from, it.id.to) == (id.from, id.to));
        let ahead = ahead.filter(|other| other.id < id).take(MAX_QUEUED).count() as u64;
        messages[index].held_us = Some(sent_us + (due_us - sent_us) * (11 - ahead) / 12);
    }
}

/// Returns the number of operations to list. `moving` is true during playback or a seek.
#[must_use]
pub const fn listed(lists: bool, moving: bool) -> usize {
    match (lists, moving) {
        (false, _) => 0,
        (true, true) => LISTED_IN_PLAY,
        (true, false) => LISTED_OPERATIONS,
    }
}

/// Returns the lab's layout for a story, or for the laboratory.
#[must_use]
pub fn layout(session: &Session, room: Room, told: bool) -> Layout {
    let page = STAGES.of(session.config().lab());
    if told { page.told_layout(session, room) } else { page.layout(session, room) }
}

fn events(session: &Session, own: &dyn LabStage, narration: Narration) -> Vec<Event> {
    let last = session.steps();
    if last == 0 || narration == Narration::Silent {
        return Vec::new();
    }
    session.events(last.saturating_sub(own.lately()).max(1), last)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::bench;
    use lockstep_core::sim::run::Goal;

    #[test]
    fn in_a_hurry_list_and_picture_take_turns_and_at_rest_both_are_of_now() {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        let mut listed = Listed::default();
        let mut changes = |hurried_ms| {
            session.go(Goal::Steps(session.steps() + 2_000));
            let before = listed.clone();
            listed.update(&session, LISTED_IN_PLAY, hurried_ms);
            [before.rows != listed.rows, before.bars != listed.bars]
        };
        assert_eq!(changes(Some(0.0)), [true, true], "there was nothing");
        assert_eq!(changes(Some(100.0)), [false, true]);
        assert_eq!(changes(Some(116.0)), [false, false]);
        assert_eq!(changes(Some(200.0)), [true, false]);
        assert_eq!(changes(None), [true, true]);
    }
}
