//! The sentence on a node that heads its menu on a phone.

use lockstep_core::check::LaneState;
use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::sim::process::NodeId;

use crate::player::interventions::condition;
use crate::shared::run::Run;
use crate::shared::words::{Language, say, words};

/// Says what a node is doing.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> String {
    let (view, name) = (&run.scene.view, language.node_label(run.session.names().name(node)));
    let server = view.servers.get(node.index()).filter(|_| run.scene.layout.lab.has_raft());
    match (condition(view, node), server) {
        ((false, _), _) => say!(language, "{name} is down."),
        ((_, true), _) => say!(language, "{name} is paused."),
        (_, Some(server)) => of_server(language, server),
        (_, None) => match state(run, language, node) {
            // Translators: {state} is a node's state, such as "in doubt" or "holds a lock".
            Some(state) => say!(language, "{name} is running: {state}."),
            None => say!(language, "{name} is running."),
        },
    }
}

fn of_server(language: Language, server: &ServerView) -> String {
    let (name, term) = (server.name, server.current_term);
    match (server.role, server.leader) {
        (RoleView::Leader, _) => say!(language, "{name} is the leader of term {term}."),
        (RoleView::Candidate, _) => say!(language, "{name} asks for votes in term {term}."),
        (RoleView::PreCandidate, _) => say!(language, "{name} asks for pre-votes."),
        (RoleView::Follower, Some(leader)) => {
            say!(language, "{name} follows {leader} in term {term}.")
        }
        (RoleView::Follower, None) => say!(language, "{name} knows no leader in term {term}."),
    }
}

/// Names the state of a declared lab's node, or that of a server or client on the timeline.
fn state(run: &Run, language: Language, node: NodeId) -> Option<&'static str> {
    let lab = run.scene.lab;
    if let Some(view) = run.scene.view.declared_nodes().iter().find(|it| it.node == node) {
        return Some(words(lab).term(language, view.state.name));
    }
    let lanes = run.session.lanes(run.focus.line);
    let lane = lanes.get(node.index()).filter(|_| run.scene.layout.lab == lab)?;
    let begun = lane.bands.partition_point(|band| band.step <= run.session.steps());
    let state = LaneState::from_number(lane.bands[..begun].last()?.state)?;
    let has_states = matches!(lane.name, NodeName::Server(_) | NodeName::Client(_));
    (has_states && state != LaneState::Client).then(|| words(lab).lane_state(language, state))
}
