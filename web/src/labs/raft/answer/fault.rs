//! The answer to a fault, or to its end: one sentence on the move, and one on the leader.

use lockstep_core::lab::view::{OutcomeView, RoleView, ServerView};
use lockstep_core::lab::{Choice, LabView};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::raft::participant::Timer;
use lockstep_core::raft::store::Operation;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::{NodeId, TimerKind};

use super::{have_timers_run, logs, news, standstill};
use crate::labs::fault_words;
use crate::labs::play::{Answer, Claim, Moved};
use crate::labs::raft::reach::{
    Reach, has_majority, majority_leader, minority_leader, reached, running,
};
use crate::player::stage::server::short_operation;
use crate::shared::words::{Language, plural, say};

/// Says what has come of a choice that may change the leader.
pub(super) fn answer(language: Language, moved: &Moved<'_>, choice: &Choice) -> Option<Answer> {
    if let Choice::Instruct { instruction, operand, .. } = *choice
        && let Some(Instruction::Reconfigure { .. }) =
            Instruction::from_numbers(instruction, operand)
    {
        let asked = language.choice(moved.session.names(), choice);
        return Some(news::change_of_members(language, moved, asked));
    }
    let (view, cause) = (moved.now, cause(language, moved, choice)?);
    if let Some(reason) = standstill(language, view) {
        return Some(reason.after(cause).once(have_timers_run(moved)));
    }
    let is_settled = |leader: &&ServerView| is_followed(moved, leader) || moved.has_waited();
    let Some(leader) = majority_leader(view).filter(is_settled) else {
        let lack = moved.has_waited().then(|| say!(language, "No leader reaches a majority yet."));
        return Some(moved.waiting(lack.unwrap_or_default()).after(cause));
    };
    let was = moved.before.servers.get(leader.node.index())?;
    let answer = if was.role != RoleView::Leader || was.current_term != leader.current_term {
        election(language, moved, leader, cause)
    } else if let Some(answer) =
        moved.is_repair().then(|| rejoined(language, moved, leader)).flatten()
    {
        answer
    } else {
        let refusal =
            choice.nodes().first().and_then(|it| news::refused_pre_vote(language, moved, *it));
        let (Reach { some, all, .. }, leader) = (Reach::of(view, leader), leader.name);
        let kept = say!(
            language,
            "{leader} still leads, and reaches a majority: {some} of {all} servers."
        );
        let effect = Answer::result(last_write(language, moved, choice).unwrap_or(kept));
        refusal.unwrap_or(Answer::result(cause)).and(effect).once(have_timers_run(moved))
    };
    // A planted bug may keep a leader with a majority from committing.
    Some(if moved.plants_bug() { answer } else { answer.claiming(Claim::Serves(true)) })
}

/// Tells an election with the most notable thing about it: the fate of a write, a refused vote, or
/// else its `cause`.
fn election(language: Language, moved: &Moved<'_>, leader: &ServerView, cause: String) -> Answer {
    let elected = Answer::result(elected(language, moved, leader));
    let fate = match moved.is_repair() {
        true => change_of_logs(language, moved, leader),
        false => logs::inherited(language, moved, leader),
    };
    match (fate, news::stale_candidate(language, moved, leader.node)) {
        (Some(fate), _) => elected.and(Answer::result(fate)),
        (_, Some(refusal)) => refusal.and(elected),
        _ => elected.after(cause),
    }
}

/// Says that the last write of a client that has stopped does not depend on it.
fn last_write(language: Language, moved: &Moved<'_>, choice: &Choice) -> Option<String> {
    let (Choice::Crash(node) | Choice::Pause(node)) = choice else { return None };
    let last = moved.before.clients.iter().find(|it| it.node == *node)?.last.as_ref()?;
    let write = short_operation(&last.operation);
    (last.outcome == OutcomeView::Ok && matches!(last.operation, Operation::Put(..)))
        .then(|| say!(language, "Its write {write} stays committed."))
}

/// Describes the move. Returns `None` if it is of another kind, or a script has reversed it.
fn cause(language: Language, moved: &Moved<'_>, choice: &Choice) -> Option<String> {
    let view = moved.now;
    let server = |node: &NodeId| view.servers.get(node.index());
    let plain = || language.choice(moved.session.names(), choice);
    match choice {
        Choice::Crash(node)
        | Choice::Pause(node)
        | Choice::Restart(node)
        | Choice::Resume(node)
            if server(node).is_none() =>
        {
            fault_words::stated(language, moved)
        }
        Choice::Crash(node) | Choice::Pause(node) => stopped(language, moved, server(node)?),
        Choice::Restart(node) | Choice::Resume(node) => server(node)?.up.then(plain),
        Choice::Partition(_) | Choice::Cut { .. } if !view.cuts.is_empty() => {
            cut_off(language, view).or_else(|| fault_words::stated(language, moved))
        }
        Choice::Heal { .. } | Choice::HealAll => {
            Some(disruption(language, moved).unwrap_or_else(plain))
        }
        Choice::Fire { node, timer } if *timer == Timer::Election.number() => {
            let node = server(node)?.name;
            Some(say!(language, "{node} times out, and asks for votes."))
        }
        Choice::Instruct { instruction, operand, .. } => {
            let instruction = Instruction::from_numbers(*instruction, *operand)?;
            matches!(instruction, Instruction::Transfer(_)).then(plain)
        }
        _ => None,
    }
}

/// Says that a server is down or paused, and why that starts an election.
fn stopped(language: Language, moved: &Moved<'_>, server: &ServerView) -> Option<String> {
    let (view, node) = (moved.now, server.name);
    let starts_election = majority_leader(moved.before).is_some_and(|it| it.name == node)
        && running(view).any(|it| has_majority(view, it))
        && !moved.untaught.contains(Element::Heartbeats);
    Some(match (server.up, starts_election) {
        (false, true) => say!(language, "{node} is down, so its heartbeats stop."),
        (false, false) => say!(language, "{node} is down."),
        _ if !server.paused => return None,
        (true, true) => say!(language, "{node} is paused, so its heartbeats stop."),
        (true, false) => say!(language, "{node} is paused."),
    })
}

/// Names the servers that cuts keep from the majority, or the leader among them.
fn cut_off(language: Language, view: &LabView) -> Option<String> {
    let names: Vec<_> =
        running(view).filter(|it| !has_majority(view, it)).map(|it| it.name).collect();
    if names.len() == running(view).count() {
        return Some(say!(language, "The network is cut."));
    }
    if let Some(leader) = minority_leader(view).map(|it| it.name) {
        return Some(say!(language, "{leader} is cut off, but still thinks it leads."));
    }
    let nodes = language.list(&names);
    (!names.is_empty())
        .then(|| plural!(language, names.len(), "{nodes} is cut off.", "{nodes} are cut off."))
}

/// Names a server whose term grew while it was cut off, once that term has deposed the leader.
fn disruption(language: Language, moved: &Moved<'_>) -> Option<String> {
    let was = majority_leader(moved.before)?;
    let rival = running(moved.before).max_by_key(|server| server.current_term)?;
    let is = moved.now.servers.get(was.node.index())?;
    let (node, leader) = (rival.name, was.name);
    (was.current_term < rival.current_term.min(is.current_term))
        .then(|| say!(language, "{node} is back with a newer term, so {leader} steps down."))
}

/// Tells whether all voters that a leader reaches follow it, and have its entries from before the
/// move. A server whose disk hangs acknowledges none.
fn is_followed(moved: &Moved<'_>, leader: &ServerView) -> bool {
    let (view, index) = (moved.now, leader.last_index.min(moved.before.last_index));
    reached(view, leader).all(|server| {
        let lags = leader.peers.iter().any(|it| it.name == server.name && it.match_index < index);
        follows(server, leader) && (!lags || view.hung_disks.contains(server.node))
    })
}

fn follows(server: &ServerView, leader: &ServerView) -> bool {
    server.leader == Some(leader.name) && server.current_term == leader.current_term
}

fn elected(language: Language, moved: &Moved<'_>, server: &ServerView) -> String {
    let (leader, term, voters) = (server.name, server.current_term, &server.members.voters);
    if moved.untaught.contains(Element::Terms) {
        return say!(language, "{leader} is the new leader.");
    }
    let view = moved.now;
    let has_voted = |it: &&ServerView| {
        (it.current_term, it.voted_for) == (term, Some(leader)) && voters.contains(&it.name)
    };
    let (votes, all) = (view.servers.iter().filter(has_voted).count(), voters.len());
    // A voter that has gone on to a later term has forgotten its vote.
    if 2 * votes <= all {
        return say!(language, "{leader} is elected for term {term}.");
    }
    say!(language, "{leader} is elected for term {term} with {votes} of {all} votes.")
}

fn change_of_logs(language: Language, moved: &Moved<'_>, leader: &ServerView) -> Option<String> {
    logs::overwritten(language, moved)
        .or_else(|| logs::resumed(language, moved, leader))
        .or_else(|| logs::left_over(language, moved.now, leader))
}

/// Names a server that the leader has regained, and says what has become of the logs.
fn rejoined(language: Language, moved: &Moved<'_>, server: &ServerView) -> Option<Answer> {
    let Moved { before, now, .. } = *moved;
    let was = |it: &ServerView| &before.servers[it.node.index()];
    let has_led = |it: &ServerView| was(it).up && was(it).role == RoleView::Leader;
    let is_back = |it: &&ServerView| {
        it.node != server.node && reached(before, server).all(|other| other.node != it.node)
    };
    let follower = reached(now, server).filter(is_back).max_by_key(|it| has_led(it))?;
    let (node, leader, term) = (follower.name, server.name, server.current_term);
    let kept_term = (was(follower).role == RoleView::PreCandidate)
        .then(|| say!(language, "It asked only for pre-votes, so it forces no election."));
    let change = (change_of_logs(language, moved, server).map(Answer::result))
        .or_else(|| news::snapshot(language, moved, follower))
        .or_else(|| {
            kept_term.or_else(|| logs::caught_up(language, before, follower)).map(Answer::result)
        });
    let back = if has_led(follower) {
        say!(language, "{node} sees {leader}'s newer term and steps down.")
    } else if change.is_some() {
        say!(language, "{node} is back, and follows {leader}.")
    } else {
        say!(language, "{node} is back, and follows {leader}, the leader of term {term}.")
    };
    Some(Answer::result(back).and(change))
}
