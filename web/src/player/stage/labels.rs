//! The label below a server, with the detail that matters in this run: a leader's lack of a
//! majority, a lease, a wrong clock, a vote or a tuned timeout. The first chunk draws the plain
//! role.

use lockstep_core::check::LaneState;
use lockstep_core::lab::view::{RoleView, ServerView, Standing};
use lockstep_core::lab::{Choice, Event, EventKind, Lab, LabView, NodeName, TraceEvent};
use lockstep_core::raft::bug::Bug;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;

use crate::player::stage::liars;
use crate::player::stage::log_table::{Summary, summary};
use crate::player::stage::server::{Label, label_as, standing, state};
use crate::shared::run::Run;
use crate::shared::words::{Language, say, tr};

/// The rate of a correct clock, in parts per million.
const TRUE_RATE_PPM: u64 = 1_000_000;
/// The number of past steps in which a refusal is looked for.
const MAX_STEPS_READ: u64 = 300;
/// The planted bugs whose stories are about who voted for whom.
const VOTE_BUGS: [Bug; 6] = [
    Bug::VoteTwice,
    Bug::VoteNotPersisted,
    Bug::VoteForStaleLog,
    Bug::AnswerBeforeSync,
    Bug::VoteDespiteLeader,
    Bug::NoStepDown,
];

/// Returns the label of each server. While a question is open (`is_asking`), no label says "no
/// majority", because that is often the answer.
pub(crate) fn labels(run: &Run, language: Language, is_asking: bool) -> Vec<Label> {
    let view = &*run.scene.view;
    let lists_members = summary(run) == Some(Summary::Members);
    let is_raft_story = run.scene.lab == Lab::Raft && run.is_told() && !run.captions.is_empty();
    let shows_votes =
        is_raft_story && run.session.config().bugs.iter().any(|bug| VOTE_BUGS.contains(bug));
    let winner = fresh_leader(run).filter(|_| is_raft_story && !is_asking);
    // A leader keeps track of its lease even if no read relies on it.
    let shows_lease = run.session.features().reads.uses_leases();
    let label = |server: &ServerView| {
        // Where the table shows that servers disagree on the members, the label takes no side.
        let is_disputed = lists_members && server.members.standing(server.name) == Standing::Voter;
        let standing = match standing(view, server) {
            Standing::Outside if is_disputed => Standing::Voter,
            standing => standing,
        };
        let plain = label_as(language, &run.scene.layout, server, standing);
        if let Some(text) = liars::label(run, language, server) {
            return Label { text, ..plain };
        }
        let role = language.lane_state(state(server));
        let detail = detail(language, server, shows_votes, shows_lease)
            .or_else(|| has_elected(server, winner?).then(|| language.voted_for(server.voted_for)))
            .filter(|_| run.scene.lab == Lab::Raft);
        let weakness = weakness(view, server).filter(|it| !is_asking || *it == Weakness::Stale);
        let text = match (weakness, detail) {
            (Some(Weakness::Stale), None) => language.stale_leader().to_owned(),
            (Some(Weakness::Stale), Some(detail)) => {
                format!("{} · {detail}", language.stale_leader())
            }
            // Raft gives up the lease during a transfer, so one that is kept is worth seeing.
            (_, Some(detail)) if server.transfer.is_some() => format!("{} · {detail}", plain.text),
            // The plain label already has a detail.
            _ if plain.text != role => return plain,
            (_, Some(detail)) => format!("{role} · {detail}"),
            (Some(Weakness::NoMajority), None) => format!("{role} · {}", language.no_majority()),
            (None, None) => return plain,
        };
        Label { text, ..plain }
    };
    let refusers = refusers(run);
    let finished = |server: &ServerView| {
        let mut label = label(server);
        if refusers.contains(&server.node) {
            label.text = format!("{} · {}", language.lane_state(state(server)), language.refuses());
        }
        match state(server) {
            LaneState::Down | LaneState::Paused => {}
            _ if !run.draws(Element::Roles) => label.text = say!(language, "server"),
            // A disk takes the room of a second line.
            LaneState::Leader if run.scene.layout.disk_row().is_some() => {
                label.text.truncate(label.text.find(" · ").unwrap_or(label.text.len()));
            }
            LaneState::Leader => {}
            _ if !run.draws(Element::Followers) => label.text.clear(),
            _ => {}
        }
        label.is_stale = weakness(view, server) == Some(Weakness::Stale);
        label
    };
    view.servers.iter().map(finished).collect()
}

/// Returns the leader, at the step that follows its election, unless all servers have voted for it.
fn fresh_leader(run: &Run) -> Option<&ServerView> {
    let view = &*run.scene.view;
    let leader = view.servers.iter().find(|it| Some(it.name) == view.situation.leader)?;
    let is_fresh = view.time_us < leader.role_since_us + run.session.config().heartbeat_us;
    let steps = run.captions.iter().filter(|step| step.branch == run.scene.branch);
    let first = steps.map(|step| step.at).find(|at| at.time_us >= leader.role_since_us);
    let is_contested = view.servers.iter().any(|it| it.up && it.voted_for != Some(leader.name));
    let is_told = first == Some(run.scene.moment) && leader.last_term < leader.current_term;
    (is_fresh && is_told && is_contested).then_some(leader)
}

/// Tells whether another running server has voted for a leader.
fn has_elected(server: &ServerView, leader: &ServerView) -> bool {
    state(server) == LaneState::Follower
        && (server.current_term, server.voted_for) == (leader.current_term, Some(leader.name))
}

/// Lists the servers that have refused an administrator's request since the previous step of a
/// story. A refusal changes no state, so only the trace has it.
fn refusers(run: &Run) -> Vec<NodeId> {
    let steps = if run.is_told() { run.told_on(run.scene.branch) } else { Vec::new() };
    let Some([before, now]) = steps.windows(2).find(|two| two[1].at == run.scene.moment) else {
        return Vec::new();
    };
    let was_asked = run.session.choices().iter().any(|(at, choice)| {
        (before.at..=now.at).contains(at) && matches!(choice, Choice::Instruct { .. })
    });
    if !was_asked || run.session.is_travelling() {
        return Vec::new();
    }
    let last = run.session.steps();
    let events = run.session.events(last.saturating_sub(MAX_STEPS_READ).max(1), last);
    let is_refusal = |event: &&Event| {
        event.time_us >= before.at.time_us
            && matches!(event.what, EventKind::Noted(TraceEvent::Unwilling { .. }))
    };
    events.iter().filter(is_refusal).map(|event| event.node).collect()
}

/// Returns a running server's lease, wrong clock, vote or tuned timeout.
fn detail(
    language: Language,
    server: &ServerView,
    shows_votes: bool,
    shows_lease: bool,
) -> Option<String> {
    if !server.up {
        None
    } else if shows_lease && server.lease_left_us.is_some_and(|left_us| left_us > 0) {
        Some(tr!(language, "lease").to_owned())
    } else if server.clock_rate_ppm.abs_diff(TRUE_RATE_PPM) >= TRUE_RATE_PPM / 10 {
        Some(language.clock_rate(server.clock_rate_ppm))
    } else if shows_votes && server.voted_for != Some(server.name) && server.current_term > 0 {
        Some(language.voted_for(server.voted_for))
    } else {
        server.tuned_timeout_us.map(|timeout_us| language.duration(timeout_us))
    }
}

/// The reason why a server that considers itself the leader cannot commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Weakness {
    /// It reaches no majority of its members.
    NoMajority,
    /// It reaches no majority, and one of its members leads a newer term.
    Stale,
}

fn weakness(view: &LabView, server: &ServerView) -> Option<Weakness> {
    if state(server) != LaneState::Leader {
        return None;
    }
    let running = || view.servers.iter().filter(|other| other.up);
    let reaches = |name: &&NodeName| {
        let is_cut =
            [(server.name, **name), (**name, server.name)].map(|it| view.cuts.contains(&it));
        is_cut == [false; 2] && running().any(|other| other.name == **name)
    };
    let has_majority = |voters: &[NodeName]| {
        voters.is_empty() || 2 * voters.iter().filter(reaches).count() > voters.len()
    };
    if has_majority(&server.members.voters) && has_majority(&server.members.outgoing) {
        return None;
    }
    let is_replaced = running().any(|other| {
        other.role == RoleView::Leader
            && other.current_term > server.current_term
            && server.members.standing(other.name) != Standing::Outside
    });
    Some(if is_replaced { Weakness::Stale } else { Weakness::NoMajority })
}

#[cfg(test)]
mod tests {
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::sim::run::Goal;

    use super::*;

    fn at_step(name: &str, step: usize) -> LabView {
        let story = Story::named(name);
        let scenario = story.expect("the story exists").scenario();
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.captions[step - 1].at));
        session.view(16)
    }

    #[test]
    fn a_leader_without_a_majority_is_stale_once_it_is_replaced() {
        let weaknesses = |step| {
            let view = at_step("minority-leader", step);
            [2, 3].map(|server| weakness(&view, &view.servers[server]))
        };
        assert_eq!(weaknesses(2), [None, Some(Weakness::NoMajority)]);
        assert_eq!(weaknesses(3), [None, Some(Weakness::Stale)]);
        assert_eq!(weaknesses(5), [None, None]);
    }

    #[test]
    fn a_member_of_either_leader_is_not_outside() {
        let view = at_step("bug-two-changes-at-once", 5);
        assert!(view.servers.iter().all(|server| standing(&view, server) == Standing::Voter));
        assert_eq!(weakness(&view, &view.servers[0]), None, "n1 has three of its five members");
    }

    #[test]
    fn a_removed_server_stays_outside_while_there_is_no_leader() {
        let view = at_step("removed-server", 4);
        assert_eq!(standing(&view, &view.servers[3]), Standing::Outside);
    }

    #[test]
    fn a_lease_a_fast_clock_and_a_forgotten_vote_are_named() {
        let said = |name, step, server: usize| {
            detail(Language::ENGLISH, &at_step(name, step).servers[server], true, true)
        };
        assert_eq!(said("stale-lease", 2, 0).as_deref(), Some("lease"));
        assert_eq!(
            detail(Language::ENGLISH, &at_step("stale-lease", 2).servers[0], false, false),
            None
        );
        assert_eq!(said("stale-lease", 2, 1).as_deref(), Some("clock ×10"));
        assert_eq!(said("bug-vote-not-persisted", 1, 2).as_deref(), Some("voted n1"));
        assert_eq!(said("bug-vote-not-persisted", 2, 2).as_deref(), Some("no vote"));
    }
}
