//! The Inspect tab: the details of the selected server, client or message.

use lockstep_core::analysis::timeline_data::Arrow;
use lockstep_core::check::LaneState;
use lockstep_core::lab::LabView;
use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{
    ClientView, Countdown, MessageView, PeerView, ReadView, RoleView, ServerView, SessionView,
};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions;
use crate::player::stage::server;
use crate::player::timeline::Timeline;
use crate::shared::picture::emblems::message_icon;
use crate::shared::run;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths, state_icon};
use crate::shared::words::{Language, Text, say, text, tr};
use crate::tools::inspect::{Action, tuning};
use crate::tools::search::{Search, why};

/// Draws the selection, if any. `own` is the lab's addition to a server's details, or the whole
/// view of a node that is neither a server nor a client.
pub(crate) fn selected(
    run: &Run,
    timeline: &Timeline,
    search: &Search,
    own: Option<Html>,
    page: &Page<Action>,
) -> Option<Html> {
    let view = &run.scene.view;
    Some(match run.selection? {
        Selection::Node(node) => match view.servers.get(node.index()) {
            Some(server) => of_server(run, page, server, own.unwrap_or_default()),
            None => match view.clients.iter().find(|client| client.node == node) {
                Some(client) => of_client(run, page, client),
                None => own?,
            },
        },
        Selection::Message(id) => {
            let names = run.session.names();
            match view.messages.iter().find(|message| message.id == id) {
                Some(message) => {
                    let fields = run.session.message_fields(id).unwrap_or_default();
                    of_message(run, page, message, &fields)
                }
                None => match &timeline.gone {
                    Some((arrow, fields)) if arrow.id == id => of_gone(run, page, arrow, fields),
                    _ => html! {
                        <div class="inspect">
                            { title(page, Html::default(), names.message(id).to_string(), "") }
                            <p>{ tr!(page.language, "No longer in flight.") }</p>
                        </div>
                    },
                },
            }
        }
        Selection::Event(id) => {
            let title = |name, remark: &str| title(page, Html::default(), name, remark);
            why::of_event(search, run, &page.of(Action::Search), id, title)
        }
    })
}

/// Draws the selection's title, and the button that clears the selection.
pub(crate) fn title<A>(page: &Page<A>, mark: Html, name: String, remark: &str) -> Html {
    html! {
        <div class="inspect-title">
            { mark }
            <h3>{ name }</h3>
            <span class="remark">{ remark.to_owned() }</span>
            <button
                class="icon-button"
                aria-label={tr!(page.language, "Clear selection")}
                onclick={page.act::<MouseEvent>(run::Action::Select(None))}
            >
                { icon(paths::CLOSE) }
            </button>
        </div>
    }
}

/// Draws one row: a name, its value, and a remark.
fn line(name: &'static str, value: String, remark: &'static str) -> Html {
    html! {
        <div key={name}>
            <dt>{ name }</dt>
            <dd>{ value }</dd>
            <dd class="remark">{ remark }</dd>
        </div>
    }
}

/// Draws a Raft server's state, with the paper's names. `carried` is the lab's own section.
fn of_server(run: &Run, page: &Page<Action>, server: &ServerView, carried: Html) -> Html {
    let view = &*run.scene.view;
    let durable = tr!(page.language, "durable");
    let nobody = || tr!(page.language, "nobody").to_owned();
    let name = |name: Option<NodeName>| name.map_or_else(nobody, |name| name.to_string());
    let log = match (server.first_index, server.last_index) {
        (first, last) if last < first => tr!(page.language, "empty").to_owned(),
        (first, last) => format!("{first}–{last} · {last}@{}", server.last_term),
    };
    let mut lines = vec![
        line("currentTerm", server.current_term.to_string(), durable),
        line("votedFor", name(server.voted_for), durable),
        line("log", log, durable),
    ];
    if let Some(snapshot) = &server.snapshot {
        let text = format!("1–{}@{}", snapshot.last_index, snapshot.last_term);
        lines.push(line(tr!(page.language, "snapshot"), text, durable));
    }
    let committed = if server.members_committed { "" } else { tr!(page.language, "not committed") };
    lines.push(line(tr!(page.language, "members"), server.members.to_string(), committed));
    if server.up {
        lines.push(line("commitIndex", server.commit_index.to_string(), ""));
        lines.push(line("lastApplied", server.last_applied.to_string(), ""));
        lines.push(line(tr!(page.language, "commands run"), server.effects.to_string(), ""));
    }
    lines.extend(of_leader(page, server));
    lines.extend(timers(run, &page.of(Action::Interventions), server.node));
    if let Some(timeout_us) = server.tuned_timeout_us {
        let [from, to] = [timeout_us, 2 * timeout_us].map(|it| page.language.duration(it));
        lines.push(line(page.language.tuned_timeout(), format!("{from}–{to}"), ""));
    }
    if server.role == RoleView::Candidate && server.up {
        let votes = format!("{} / {}", server.votes, server.majority);
        lines.push(line(tr!(page.language, "votes"), votes, ""));
    }
    if server.syncing {
        lines.push(line("disk", tr!(page.language, "writing to disk").to_owned(), ""));
    }
    html! {
        <div class="inspect">
            { title(
                page,
                state_icon(server::state(server)),
                server.name.to_string(),
                &standing(page.language, server),
            ) }
            <dl class="facts three">{ for lines }</dl>
            <div class="dialog-tools">
                { why::role(&page.of(Action::Search), server.node) }
            </div>
            { carried }
            { tuning::round_trips(run, page.language, server) }
            { peers(page, view, server) }
            { store(page, &server.store) }
            { sessions(page, &server.sessions) }
        </div>
    }
}

/// Draws the rows that only a leader has: transfer target, next members, lease and held reads.
fn of_leader(page: &Page<Action>, server: &ServerView) -> Vec<Html> {
    let read = |read: &ReadView| {
        let index = read.index.map_or_else(String::new, |index| format!(" ≥ {index}"));
        let sign = if read.confirmed { " ✓" } else { "" };
        format!("{}#{}{index}{sign}", read.client, read.request)
    };
    let reads: Vec<String> = server.reads.iter().map(read).collect();
    let facts = [
        (text!("Transfer to"), server.transfer.map(|to| to.to_string())),
        (text!("next members"), server.target.as_ref().map(ToString::to_string)),
        (text!("lease"), server.lease_left_us.map(|left_us| page.language.duration(left_us))),
        (text!("reads held"), (!reads.is_empty()).then(|| reads.join(", "))),
    ];
    let fact = |(word, value): (Text, Option<String>)| {
        Some(line(page.language.translate(word), value?, ""))
    };
    facts.into_iter().filter_map(fact).collect()
}

/// Draws a server's client sessions: each client's last request, and its answer.
fn sessions(page: &Page<Action>, sessions: &[SessionView]) -> Html {
    let rows = sessions.iter().map(|session| {
        let name = format!("{}#{}", session.client, session.request);
        (name, session.answer.to_string())
    });
    listed(tr!(page.language, "Sessions"), &rows.collect::<Vec<_>>())
}

/// Describes a server's role, and since when it has had that role.
fn standing(language: Language, server: &ServerView) -> String {
    let state = server::state(server);
    let role = language.lane_state(state);
    if matches!(state, LaneState::Down | LaneState::Paused) {
        return role.to_owned();
    }
    let since = language.seconds(server.role_since_us);
    say!(language, "{role} since {since} s")
}

/// Draws a row for each running timer of a node, with its remaining time and a button that fires
/// it.
pub(crate) fn timers(run: &Run, page: &Page<interventions::Action>, node: NodeId) -> Vec<Html> {
    let now_us = run.scene.view.time_us;
    let timer = |(timer, Countdown { set_us, due_us }): (Timer, Countdown)| {
        let left = page.language.duration(due_us.saturating_sub(now_us));
        let whole = page.language.duration(due_us.saturating_sub(set_us));
        let own = run.session.timer_name(node, timer);
        let own =
            own.or_else(|| crate::shared::words::words(run.scene.lab).timer(page.language, timer));
        // On a Raft server, the probe timer sends the timed heartbeats.
        let is_timed = timer == Timer::Probe && run.scene.lab.has_raft();
        let own = own.or_else(|| is_timed.then(|| page.language.timed_heartbeat()));
        let name = own.unwrap_or_else(|| page.language.running_timer(timer));
        let whose = page.language.layer(timer.split().0);
        let name =
            whose.map_or_else(|| name.to_owned(), |whose| page.language.with_label(whose, name));
        let fire = page.language.fire();
        html! {
            <div key={format!("{} timer", timer.name())} class="timer">
                <dt>{ name.clone() }</dt>
                <dd>{ format!("{left} / {whole}") }</dd>
                <dd class="remark">
                    <button
                        class="button small"
                        aria-label={page.language.with_label(&fire, &name)}
                        onclick={page.on::<MouseEvent>(interventions::Action::Fire(node, timer))}
                    >
                        { fire }
                    </button>
                </dd>
            </div>
        }
    };
    run.session.timers(node).into_iter().map(timer).collect()
}

/// Draws a leader's replication progress for each peer.
fn peers(page: &Page<Action>, view: &LabView, server: &ServerView) -> Html {
    let LabView { time_us: now_us, last_index, .. } = view;
    if server.peers.is_empty() {
        return html! { <div class="no-peers" /> };
    }
    let row = |peer: &PeerView| {
        // A split leader can receive acknowledgements of entries that only its other copy has.
        let share = (peer.match_index.min(*last_index) * 100).checked_div(*last_index).unwrap_or(0);
        let heard = peer.heard_us.map_or_else(
            || tr!(page.language, "never").to_owned(),
            |heard_us| page.language.duration(now_us.saturating_sub(heard_us)),
        );
        html! {
            <tr key={peer.name.to_string()}>
                <th scope="row">{ peer.name.to_string() }</th>
                <td>{ peer.match_index }</td>
                <td>{ next(peer) }</td>
                <td class="bar-cell">
                    <svg class="share" aria-hidden="true">
                        <rect class="all" width="100%" height="6" rx="3" />
                        <rect class="part" width={format!("{share}%")} height="6" rx="3" />
                    </svg>
                </td>
                <td class="heard">{ heard }</td>
            </tr>
        }
    };
    html! {
        <table class="peers">
            <thead>
                <tr>
                    <th scope="col">{ tr!(page.language, "Peers") }</th>
                    <th scope="col">{ tr!(page.language, "match") }</th>
                    <th scope="col">{ tr!(page.language, "next") }</th>
                    <th scope="col" colspan="2">{ tr!(page.language, "last heard") }</th>
                </tr>
            </thead>
            <tbody>{ for server.peers.iter().map(row) }</tbody>
        </table>
    }
}

/// Formats a peer's next index, with its batches in flight or a sign that it needs a snapshot.
fn next(peer: &PeerView) -> String {
    let next = peer.next_index;
    match peer.in_flight {
        _ if peer.needs_snapshot => format!("≡ {next}"),
        0 => next.to_string(),
        batches => format!("{next} ×{batches}"),
    }
}

fn store(page: &Page<Action>, store: &[(String, String)]) -> Html {
    listed(tr!(page.language, "Store"), store)
}

/// Draws a titled list of keys and values, unless it is empty.
fn listed(title: &'static str, pairs: &[(String, String)]) -> Html {
    if pairs.is_empty() {
        return html! { <div class="no-store" /> };
    }
    html! {
        <div class="store">
            <h3 class="section">{ title }</h3>
            <ul>
                { for pairs.iter().map(|(key, value)| html! {
                    <li key={key.clone()}><span>{ key }</span>{ format!(" = {value}") }</li>
                }) }
            </ul>
        </div>
    }
}

fn of_client(run: &Run, page: &Page<Action>, client: &ClientView) -> Html {
    let state = match (client.up, client.paused) {
        (false, _) => LaneState::Down,
        (_, true) => LaneState::Paused,
        _ => LaneState::Client,
    };
    let mut lines = vec![
        line(tr!(page.language, "sends to"), client.target.to_string(), ""),
        line(tr!(page.language, "waiting"), client.waiting.to_string(), ""),
    ];
    lines.extend(timers(run, &page.of(Action::Interventions), client.node));
    if let Some(last) = &client.last {
        lines.push(line(tr!(page.language, "last"), last.operation.to_string(), ""));
        lines.push(line("", page.language.outcome(last), ""));
    }
    html! {
        <div class="inspect">
            { title(
                page,
                state_icon(state),
                client.name.to_string(),
                page.language.lane_state(state),
            ) }
            <dl class="facts three">{ for lines }</dl>
        </div>
    }
}

/// Draws a message that is no longer in flight: its outcome and its fields.
fn of_gone(
    run: &Run,
    page: &Page<Action>,
    arrow: &Arrow,
    fields: &[(&'static str, String)],
) -> Html {
    let mark = message_icon(arrow.kind, u64::from(arrow.entries));
    let kind = page.language.message_in(run.scene.lab, arrow.kind, arrow.kind_name);
    let fields = fields.iter().map(|(name, value)| line(name, value.clone(), ""));
    html! {
        <div class="inspect">
            { title(page, mark, run.session.names().message(arrow.id).to_string(), kind) }
            <p>{ page.language.arrow(&run.session, arrow) }</p>
            <dl class="facts three">{ for fields }</dl>
        </div>
    }
}

/// Draws a message in flight: its times, and its fields with the names of the paper's figure 2.
fn of_message(
    run: &Run,
    page: &Page<Action>,
    message: &MessageView,
    fields: &[(&'static str, String)],
) -> Html {
    let now_us = run.scene.view.time_us;
    let mark = message_icon(message.kind, message.entries);
    let due = match (message.held, message.breaks_us) {
        (true, _) => tr!(page.language, "held back").to_owned(),
        (_, Some(_)) => tr!(page.language, "will be lost").to_owned(),
        _ => page.language.duration(message.due_us.saturating_sub(now_us)),
    };
    let kind = page.language.message_in(run.scene.lab, message.kind, message.kind_name);
    let times = [
        line(
            tr!(page.language, "sent"),
            format!("{} s", page.language.seconds(message.sent_us)),
            "",
        ),
        line(tr!(page.language, "due"), due, ""),
    ];
    let fields = fields.iter().map(|(name, value)| line(name, value.clone(), ""));
    html! {
        <div class="inspect">
            { title(page, mark, message.name.to_string(), kind) }
            // Two lists, because a program may name a field like one of the times.
            <dl class="facts three"><>{ for times }</><>{ for fields }</></dl>
        </div>
    }
}
