//! What can be asked about a cluster, and about clients of its store.

use super::view::{ClientView, OutcomeView, RaftView, RoleView, ServerView};
use crate::lab::query::{Answers, NOBODY, Subject, Topic};
use crate::lab::{Names, Node, NodeName};
use crate::raft::client::Outcome;
use crate::sim::world::World;

/// The query about one request of a client.
pub(in crate::lab) const OUTCOME: &str = "outcome";

/// What can be asked about servers, whatever they carry.
pub(in crate::lab) static OF_SERVERS: [Topic; 9] = [
    Topic::new("leader", &[], Answers::Server),
    Topic::new(
        "role",
        &[Subject::Server],
        Answers::OneOf(&["follower", "candidate", "leader", "down"]),
    ),
    Topic::new("voted", &[Subject::Server], Answers::Server),
    Topic::new("leaders", &[], Answers::Open),
    Topic::new("voters", &[Subject::Server], Answers::Open),
    Topic::new("snapshot", &[Subject::Server], Answers::Open),
    Topic::new("term", &[Subject::Server], Answers::Open),
    Topic::new("entries", &[Subject::Server], Answers::Open),
    Topic::new("committed", &[], Answers::Open),
];

/// What can be asked about the store and its clients.
pub(in crate::lab) static OF_STORE: [Topic; 6] = [
    Topic::new("kept", &[Subject::Client], Answers::OneOf(&["yes", "no"])),
    Topic::new("copies", &[Subject::Client], Answers::Open),
    Topic::new("told", &[Subject::Client], Answers::Open),
    Topic::new("value", &[Subject::Name], Answers::Open),
    Topic::new("answered", &[Subject::Client], Answers::OneOf(&["yes", "no"])),
    Topic::new(OUTCOME, &[Subject::Client, Subject::Request], Answers::Open),
];

/// The keys that the store has where most has been applied.
pub(super) fn named(view: &RaftView) -> Vec<String> {
    let furthest = view.servers.iter().max_by_key(|server| server.last_applied);
    furthest.map_or_else(Vec::new, |it| it.store.iter().map(|(key, _)| key.clone()).collect())
}

/// What there is to see says to this.
pub(in crate::lab) fn answer(view: &RaftView, word: &str, about: &[&str]) -> Option<String> {
    let named = || {
        let name = about.first()?.parse().ok()?;
        view.servers.iter().find(|server| server.name == name)
    };
    let client = || {
        let name = about.first()?.parse().ok()?;
        view.clients.iter().find(|client| client.name == name)
    };
    Some(match word {
        "leader" => view.situation.leader.map_or(NOBODY.to_owned(), |name| name.to_string()),
        "leaders" => {
            let leads = |server: &&ServerView| server.up && server.role == RoleView::Leader;
            listed(view.servers.iter().filter(leads).map(|server| server.name))
        }
        "voted" => named()?.voted_for.map_or(NOBODY.to_owned(), |name| name.to_string()),
        "voters" => listed(named()?.configuration.iter().copied()),
        "snapshot" => named()?.snapshot.as_ref()?.last_index.to_string(),
        "committed" => view.situation.committed.to_string(),
        "role" => role(named()?).to_owned(),
        "term" => named()?.current_term.to_string(),
        "entries" => named()?.last_index.to_string(),
        "kept" => {
            let kept = stored_by(view, client()?).any(|(_, committed)| committed);
            if kept { "yes" } else { "no" }.to_owned()
        }
        "copies" => stored_by(view, client()?).count().to_string(),
        "told" => told(client()?)?,
        "answered" => {
            let is_answered = client()?.last.as_ref()?.outcome == OutcomeView::Ok;
            if is_answered { "yes" } else { "no" }.to_owned()
        }
        "value" => value(view, about.first()?)?,
        _ => return None,
    })
}

/// Several nodes, with a space between them.
pub(in crate::lab) fn listed(names: impl Iterator<Item = NodeName>) -> String {
    let names: Vec<String> = names.map(|name| name.to_string()).collect();
    if names.is_empty() { NOBODY.to_owned() } else { names.join(" ") }
}

const fn role(server: &ServerView) -> &'static str {
    match (server.up, server.paused, server.role) {
        (false, ..) => "down",
        (_, true, _) => "paused",
        (.., RoleView::Follower) => "follower",
        (.., RoleView::Candidate | RoleView::PreCandidate) => "candidate",
        (.., RoleView::Leader) => "leader",
    }
}

/// The servers that store what a client asked for last, and whether each knows it to be committed.
pub fn stored_by<'a>(
    view: &'a RaftView,
    client: &'a ClientView,
) -> impl Iterator<Item = (&'a ServerView, bool)> {
    let asked = client.last.as_ref().map(|last| (last.client, last.request));
    view.servers.iter().filter_map(move |server| {
        let entry = server.log.iter().find(|entry| asked.is_some() && entry.asked == asked)?;
        Some((server, entry.committed))
    })
}

/// What a client was told last.
fn told(client: &ClientView) -> Option<String> {
    let last = client.last.as_ref()?;
    Some(match (last.outcome, &last.answer) {
        (OutcomeView::Ok, Some(answer)) => answer.to_string(),
        (OutcomeView::Pending, _) => "nothing yet".to_owned(),
        _ => "unknown".to_owned(),
    })
}

/// What became of a request: its answer, or else what the logs say. A view has only the last
/// request of a client, so this reads the nodes.
pub(in crate::lab) fn outcome(world: &World<Node>, names: Names, about: &[&str]) -> Option<String> {
    let client = names.id(about.first()?.parse().ok()?)?;
    let request: u64 = about.get(1)?.parse().ok()?;
    let record = world.node(client).process.client()?.record();
    if let Outcome::Ok(answer) = &record.iter().find(|one| one.request == request)?.outcome {
        return Some(answer.of_store().to_string());
    }
    let servers = world.nodes().iter().filter_map(|node| node.process.server());
    let furthest = servers.max_by_key(|server| server.commit_index())?;
    let log = furthest.log();
    let is_committed = (log.first_index()..=furthest.commit_index())
        .filter_map(|index| log.entry(index))
        .any(|entry| (entry.proposal.client, entry.proposal.request) == (Some(client), request));
    let outcome = match is_committed {
        true => "committed",
        // A snapshot does not say whose entries it stands for.
        false if log.first_index() > 1 => "unanswered",
        false => "uncommitted",
    };
    Some(outcome.to_owned())
}

/// What a key holds where most has been applied.
fn value(view: &RaftView, key: &str) -> Option<String> {
    let furthest = view.servers.iter().max_by_key(|server| server.last_applied)?;
    let mut pairs = furthest.store.iter();
    pairs.find(|(other, _)| other == key).map(|(_, value)| value.clone())
}
