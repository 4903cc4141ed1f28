//! Writes a run in the trace format of `docs/trace-format.md`, which `lockstep trace` and the page
//! read back.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use lockstep_framework::check::LaneState;
use lockstep_framework::lab::cluster::server::entry_view;
use lockstep_framework::lab::machine::{AnyStateMachine, Command};
use lockstep_framework::lab::session::{EventReader, Lane};
use lockstep_framework::lab::{Event, EventKind, Names, Session};
use lockstep_framework::raft::log::{Index, Log};
use lockstep_framework::raft::server::Server;
use lockstep_kernel::choice::Choice;
use lockstep_kernel::network::MessageId;
use serde_json::{Value, json};

use crate::report::what_json;

/// The version of the trace format.
pub const VERSION: u64 = 1;

/// Returns the first line, which fixes the order of the lanes.
pub(super) fn head(names: Names) -> String {
    let nodes: Vec<_> = names.nodes().map(|(_, name)| name).collect();
    format!("{}\n", json!({ "lockstep_trace": VERSION, "nodes": nodes }))
}

/// Returns the last lines: each node's sign of life at the cursor, and the clients' operations.
pub(super) fn ending(session: &Session) -> String {
    let time_us = session.moment().time_us;
    let alive = |(_, name)| json!({ "time_us": time_us, "node": name, "event": "alive" });
    let operations = session.each_operation().map(|operation| {
        let mut line = json!(operation);
        line["event"] = "operation".into();
        line
    });
    session.names().nodes().map(alive).chain(operations).map(|line| format!("{line}\n")).collect()
}

/// The writer of the lines in between. It remembers what it has written of each node.
#[derive(Clone, Debug, Default)]
pub(super) struct Writer {
    nodes: Vec<Written>,
    /// The messages whose sending is written, and whose end is not.
    in_flight: BTreeSet<MessageId>,
}

#[derive(Clone, Debug, Default)]
struct Written {
    state: Option<(LaneState, Option<u64>)>,
    /// A server's log. Logs share their entries, so the copy is cheap.
    log: Option<Log<Command>>,
}

impl Writer {
    /// Writes the events of the step that `reader` has just taken, and the changes that it made.
    pub(super) fn write(
        &mut self,
        session: &Session,
        reader: &EventReader,
        events: &[Event],
        piece: &mut String,
    ) {
        let (names, time_us) = (session.names(), reader.moment().time_us);
        // A step's arrival comes before the change of state that it causes, and that before the
        // messages that are sent.
        let (first, rest) = events.split_at(events.len().min(1));
        let mut lines: Vec<Value> =
            events.iter().filter_map(|it| self.missing_sending(it, names)).collect();
        lines.extend(first.iter().filter_map(|event| event_line(event, names)));
        self.nodes.resize_with(names.count().into(), Written::default);
        let lanes = session.lanes_of(reader.branch(), 0);
        // A trace has one cluster. With terms, the leaders of two groups would read as rivals.
        let is_one_cluster = session.config().groups() <= 1;
        for (((node, name), written), lane) in names.nodes().zip(&mut self.nodes).zip(&lanes) {
            let server = reader.run().world.node(node).process.server().filter(|_| is_one_cluster);
            let state =
                state_after(lane, reader.steps()).map(|it| (it, server.map(Server::current_term)));
            if let Some((look, term)) = state.filter(|_| state != written.state) {
                let mut line = json!({ "time_us": time_us, "node": name, "event": "state" });
                line["state"] = state_name(session, look).into();
                line["look"] = json!(Some(look.name()).filter(|look| line["state"] != *look));
                line["term"] = json!(term);
                line.as_object_mut().expect("it is an object").retain(|_, value| !value.is_null());
                lines.push(line);
            }
            written.state = state;
            if let Some(log) = server.and_then(|server| written.new_entries(server, names)) {
                lines.push(
                    json!({ "time_us": time_us, "node": name, "event": "stored", "log": log }),
                );
            }
        }
        lines.extend(rest.iter().filter_map(|event| event_line(event, names)));
        // Writing into a string does not fail.
        lines.iter().for_each(|line| _ = writeln!(piece, "{line}"));
    }

    /// Returns the sending of a message that ends without one. A duplicate starts in the network.
    fn missing_sending(&mut self, event: &Event, names: Names) -> Option<Value> {
        match &event.what {
            EventKind::Sent { id, .. } => _ = self.in_flight.insert(*id),
            EventKind::Delivered { id, sent_us, message }
            | EventKind::Lost { id, sent_us, message, .. }
                if !self.in_flight.remove(id) =>
            {
                let what =
                    EventKind::Sent { id: *id, due_us: event.time_us, message: message.clone() };
                return event_line(
                    &Event { time_us: *sent_us, node: id.from, what, ..event.clone() },
                    names,
                );
            }
            _ => {}
        }
        None
    }
}

impl Written {
    /// Lists the entries that differ from the log as it was last written, and the one before them.
    fn new_entries(
        &mut self,
        server: &Server<AnyStateMachine>,
        names: Names,
    ) -> Option<Vec<Value>> {
        let log = server.log();
        let is_kept = |index: &Index| {
            self.log.as_ref().is_some_and(|old| old.prefix_hash(*index) == log.prefix_hash(*index))
        };
        let kept = (log.first_index()..=log.last_index()).rev().find(is_kept);
        if kept == Some(log.last_index()) || log.last_index() < log.first_index() {
            return None;
        }
        self.log = Some(log.clone());
        let entries = (kept.unwrap_or(log.first_index())..=log.last_index())
            .filter_map(|index| entry_view(server, names, index));
        Some(
            entries
                .map(|entry| json!([entry.index, entry.term, entry.operation.to_string()]))
                .collect(),
        )
    }
}

fn state_after(lane: &Lane<'_>, step: u64) -> Option<LaneState> {
    lane.bands[..lane.bands.partition_point(|band| band.step <= step)].last().map(Lane::state)
}

/// Returns a declared lab's own name for a state, or else the shared one.
fn state_name(session: &Session, state: LaneState) -> &'static str {
    let labels = session.config().lab().manifest().map_or(&[][..], |manifest| manifest.states);
    labels.iter().find(|label| label.look.lane_state() == state).map_or(state.name(), |it| it.name)
}

fn event_line(event: &Event, names: Names) -> Option<Value> {
    let mut line = match &event.what {
        EventKind::Sent { id, .. }
        | EventKind::Delivered { id, .. }
        | EventKind::Lost { id, .. } => {
            let mut line = what_json(&event.what, names);
            let fields = line.as_object_mut().expect("it is an object");
            fields.retain(|name, _| !name.ends_with("_us"));
            if matches!(event.what, EventKind::Sent { .. }) {
                fields.insert("to".to_owned(), json!(names.name(id.to)));
            } else {
                fields.remove("fields");
                fields.insert("from".to_owned(), json!(names.name(id.from)));
            }
            line
        }
        EventKind::Chosen(Choice::Operate { .. }) => return None,
        EventKind::Chosen(_) => {
            let choice = what_json(&event.what, names)["choice"].take();
            return Some(json!({ "time_us": event.time_us, "event": "fault", "fields": choice }));
        }
        EventKind::Noted(_) | EventKind::Connected { .. } | EventKind::Disconnected { .. } => {
            what_json(&event.what, names)
        }
        _ => return None,
    };
    line["time_us"] = event.time_us.into();
    line["node"] = json!(names.name(event.node));
    Some(line)
}
