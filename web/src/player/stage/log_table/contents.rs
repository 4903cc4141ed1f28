//! The facts that the log table shows. They stay equal while only heartbeats and timers move.

use std::rc::Rc;

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{PeerView, RoleView, ServerView};
use lockstep_core::scenario::show::{Detail, Elements};
use lockstep_core::sim::process::NodeId;
use yew::Properties;

use crate::player::stage::log_table::{Summary, asked, summary};
use crate::player::stage::subject;
use crate::shared::geometry::log_table::LogTable;
use crate::shared::run::{Run, Selection};
use crate::shared::words::Language;

/// All inputs of the table's drawing.
#[derive(PartialEq, Properties)]
pub(super) struct Contents {
    pub(super) language: Language,
    pub(super) table: LogTable,
    pub(super) logs: Logs,
    /// The second copy of each split server.
    pub(super) twins: Vec<ServerView>,
    pub(super) summary: Option<Summary>,
    /// The leader's records of its followers, if the step shows `nextIndex`.
    pub(super) peers: Vec<PeerView>,
    /// The terms of the log that a question asks about.
    pub(super) asked: Option<Vec<u64>>,
    pub(super) selection: Option<Selection>,
    pub(super) without: Elements,
    /// The index of the entry that the step's sentence names.
    pub(super) named: Option<u64>,
    /// The logs that a message is about to overwrite, each with the first such index.
    pub(super) replaced: Vec<(NodeId, u64)>,
}

impl Contents {
    /// Reads the contents at the cursor, if the run's layout has a table.
    pub(super) fn of(run: &Run, language: Language) -> Option<Self> {
        let (view, table) = (&run.scene.view, *run.scene.layout.log_table()?);
        let twin = |node| run.session.twin_server(node, view.first_index);
        let names_peers = run.caption().is_some_and(|step| step.shows(Detail::NextIndex));
        let leader = view.servers.iter().find(|it| Some(it.name) == view.situation.leader);
        let beats = run.beats().into_iter();
        Some(Self {
            language,
            table,
            logs: Logs(Rc::clone(view)),
            twins: view.liars.iter().filter_map(|liar| twin(liar.node)).collect(),
            summary: summary(run),
            peers: leader.filter(|_| names_peers).map(|it| it.peers.clone()).unwrap_or_default(),
            asked: asked::at_cursor(run),
            selection: run.selection,
            without: run.window.without,
            named: subject::index(run, language),
            replaced: beats.flat_map(|beats| beats.replaced(run.scene.moment)).collect(),
        })
    }
}

/// A view that is compared only by the fields that the table reads.
pub(super) struct Logs(pub(super) Rc<LabView>);

impl PartialEq for Logs {
    fn eq(&self, other: &Self) -> bool {
        fn row(it: &ServerView) -> impl PartialEq {
            let state = (
                it.up,
                it.paused,
                it.role,
                (it.role == RoleView::Leader).then_some(it.current_term),
            );
            let matched = Vec::from_iter(it.peers.iter().map(|peer| peer.match_index));
            (state, matched, it.first_index, it.last_index, &it.log, &it.store, &it.members)
        }
        let (one, other) = (&*self.0, &*other.0);
        let is_stuck = |view: &LabView| !view.hung_disks.is_empty();
        // The count of copies depends on the writes that wait for a hung disk.
        !is_stuck(one)
            && !is_stuck(other)
            && one.cuts == other.cuts
            && one.liars.len() == other.liars.len()
            && one.servers.iter().map(row).eq(other.servers.iter().map(row))
    }
}
