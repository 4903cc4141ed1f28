//! Queries about a Raft cluster and the clients of its key-value store.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::time::MILLISECOND_US;

use crate::lab::query::{Answers, Max, NOBODY, Subject, Topic, Values, Witness};
use crate::lab::view::{ClientView, OutcomeView, RoleView, ServerView};
use crate::lab::{LabView, NodeName};
use crate::raft::client::Outcome;

/// The query topics for Raft servers, whatever their state machine.
pub static OF_SERVERS: [Topic; 10] = [
    // The leader, or `nobody`.
    Topic::new("leader", &[], Answers::Server),
    // The server's role: `follower`, `candidate`, `leader`, `down` or `paused`.
    Topic::new(
        "role",
        &[Subject::Server],
        Answers::OneOf(&["follower", "candidate", "leader", "down"]),
    )
    .giving(Values::Words(&["follower", "candidate", "leader", "down", "paused"])),
    // The server's vote in its current term, or `nobody`.
    Topic::new("voted", &[Subject::Server], Answers::Server),
    // All running servers that consider themselves the leader, or `nobody`.
    Topic::open("leaders", &[], Values::Servers),
    // The voters according to the server.
    Topic::open("voters", &[Subject::Server], Values::Servers),
    // The index of the last entry in the server's snapshot.
    Topic::open("snapshot", &[Subject::Server], Values::Count).optional(),
    // The server's term.
    Topic::open("term", &[Subject::Server], Values::Count),
    // The length of the server's log.
    Topic::open("entries", &[Subject::Server], Values::Count),
    // The number of committed entries.
    Topic::open("committed", &[], Values::Count),
    // The tuned timeout that the follower uses, in whole milliseconds, or `nothing`. The picture
    // shows it as a label of the follower, such as "28 ms".
    Topic::open("tuned", &[Subject::Server], Values::Count).optional(),
];

const TOLD: Values = Values::Text(&["ok", "true", "false", "—", "unknown", "nothing yet"]);
const OUTCOMES: Values = Values::Text(&["ok", "true", "false", "—", "committed", "uncommitted"]);

/// The query topics for the key-value store and its clients.
pub static OF_STORE: [Topic; 8] = [
    // `yes` if the client's last request is committed and has not since been lost to a bug or a
    // destroyed disk; otherwise `no`.
    Topic::new("kept", &[Subject::Client], Answers::OneOf(&["yes", "no"])),
    // The number of servers with the client's last request in their log or snapshot.
    Topic::open("copies", &[Subject::Client], Values::Count).up_to(Max::Servers),
    // The reply to the client's last request. Without one, `nothing yet` while the client waits,
    // and `unknown` afterwards.
    Topic::open("told", &[Subject::Client], TOLD).optional(),
    // The key's value on the server that has applied the most entries.
    Topic::open("value", &[Subject::Name], Values::Text(&[])).optional(),
    // Whether the client's last request has been answered: `yes` or `no`.
    Topic::new("answered", &[Subject::Client], Answers::OneOf(&["yes", "no"])).optional(),
    // The reply to the client's request with this number, counted from 1, as in `outcome c1 3`.
    // Without a reply, `committed` or `uncommitted`.
    Topic::open("outcome", &[Subject::Client, Subject::Request], OUTCOMES).optional(),
    // The time that the client's last request took, in whole milliseconds; `nothing` unless it was
    // answered.
    Topic::open("latency", &[Subject::Client], Values::Count).optional(),
    // The number of servers outside the place that has the most; `nothing` if no server has a
    // place.
    Topic::open("survivors", &[], Values::Count).optional().up_to(Max::Servers),
];

/// Returns the store's keys on the server that has applied the most entries.
pub fn named(view: &LabView) -> Vec<String> {
    let furthest = view.servers.iter().max_by_key(|server| server.last_applied);
    furthest.map_or_else(Vec::new, |it| it.store.iter().map(|(key, _)| key.clone()).collect())
}

/// Evaluates the query `word`, with arguments `about`, against `view`. Returns `None` if the view
/// has no answer.
pub fn answer(view: &LabView, word: &str, about: &[&str]) -> Option<String> {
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
        "tuned" => (named()?.tuned_timeout_us? / MILLISECOND_US).to_string(),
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

/// Joins node names with spaces. Returns `NOBODY` if there are none.
pub fn listed(names: impl Iterator<Item = NodeName>) -> String {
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

/// Returns the servers whose log holds a client's last request, and whether each knows it to be
/// committed.
pub fn stored_by<'a>(
    view: &'a LabView,
    client: &'a ClientView,
) -> impl Iterator<Item = (&'a ServerView, bool)> {
    let asked = client.last.as_ref().map(|last| (last.client, last.request));
    view.servers.iter().filter_map(move |server| {
        let entry = server.log.iter().find(|entry| asked.is_some() && entry.asked == asked)?;
        Some((server, entry.committed))
    })
}

/// Returns the answer to a client's last request, as text.
fn told(client: &ClientView) -> Option<String> {
    let last = client.last.as_ref()?;
    Some(match (last.outcome, &last.answer) {
        (OutcomeView::Ok, Some(answer)) => answer.to_string(),
        (OutcomeView::Pending, _) => "nothing yet".to_owned(),
        _ => "unknown".to_owned(),
    })
}

/// Evaluates a query against the run: snapshots and crashes hide from a view what is committed.
pub fn answer_in_run(run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
    let (world, commits) = (run.world(), run.monitor().commits().first()?);
    let client = || {
        let node = run.names().id(about.first()?.parse().ok()?)?;
        Some((node, world.node(node).process.client()?.record()))
    };
    // Requests are numbered from 1, so a client that has made none has no entries.
    let last_request = || client().map(|(node, record)| (node, record.len() as u64));
    Some(match word {
        "kept" => if commits.is_kept(last_request()?, world) { "yes" } else { "no" }.to_owned(),
        "copies" => commits.copies(last_request()?, world).to_string(),
        "outcome" => {
            let (node, record) = client()?;
            let operated = record.get(about.get(1)?.parse::<usize>().ok()?.checked_sub(1)?)?;
            match &operated.outcome {
                Outcome::Ok(answer) => answer.of_store().to_string(),
                _ if commits.is_kept((node, operated.request), world) => "committed".to_owned(),
                _ => "uncommitted".to_owned(),
            }
        }
        "latency" => {
            let last = client()?.1.last().filter(|last| matches!(last.outcome, Outcome::Ok(_)))?;
            ((last.completed_us? - last.invoked_us) / MILLISECOND_US).to_string()
        }
        "survivors" => {
            let servers = NodeSet::first(run.config.servers);
            let together = |node| Some(world.nodes_in(world.place_of(node)?).intersection(servers));
            let most = servers.iter().filter_map(together).map(NodeSet::len).max()?;
            u64::from(servers.len() - most).to_string()
        }
        "value" if let Some(machine) = commits.wiped(world) => {
            let mut pairs = machine.store()?.iter();
            pairs.find(|(key, _)| about.first() == Some(&&***key))?.1.to_string()
        }
        _ => return answer(run.view(), word, about),
    })
}

/// Returns a key's value on the server that has applied the most entries.
fn value(view: &LabView, key: &str) -> Option<String> {
    let furthest = view.servers.iter().max_by_key(|server| server.last_applied)?;
    let mut pairs = furthest.store.iter();
    pairs.find(|(other, _)| other == key).map(|(_, value)| value.clone())
}
