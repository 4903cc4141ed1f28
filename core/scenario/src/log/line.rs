//! The lines of a log as an operator reads them: `became leader for term 2`, `n3 failed`.

use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::machine::{AnyRequest, AnyTraceEvent};
use lockstep_framework::lab::view::{message_fields, message_kind_name};
use lockstep_framework::lab::{Choice, Event, EventKind, Lab, LabConfig, Names, TraceEvent};
use lockstep_framework::raft::state_machine::NamedEvent;
use lockstep_kernel::network::Transport;
use lockstep_kernel::process::NodeId;

use super::{quoted, raft, seconds, simulator};

/// An event that has a line in a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The event.
    pub event: Event,
    /// Whether the simulator writes the line, because no node can know of the event.
    pub by_simulator: bool,
    /// Whether the line is about a packet, or about something as frequent. A log shows such lines
    /// only on request.
    pub is_routine: bool,
    /// Whether the line is about a node's first start, at which its connections are open.
    pub starts_connected: bool,
}

/// The text of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogText {
    /// The event in words, such as `n3 failed`.
    pub words: String,
    /// The fields that the words leave out, such as `by=swim told_by=n1`. May be empty.
    pub fields: String,
}

impl LogLine {
    /// Returns the line of an event in a run of `lab`, if it has one.
    #[must_use]
    pub fn of(event: &Event, lab: Lab) -> Option<Self> {
        let (by_simulator, is_routine) = match &event.what {
            EventKind::Started
            | EventKind::Connected { .. }
            | EventKind::Disconnected { .. }
            | EventKind::Chosen(Choice::Operate { operation: AnyRequest::Store(_), .. }) => {
                (false, false)
            }
            EventKind::Noted(TraceEvent::Own(note)) => (false, note.is_routine()),
            // Other state machines than the store add an entry for every renewal of a lease.
            EventKind::Noted(note) => (false, raft::is_replication(note) && !lab.has_store()),
            EventKind::Sent { .. } | EventKind::Delivered { .. } | EventKind::Unanswered { .. } => {
                (false, true)
            }
            EventKind::Lost { .. } => (true, true),
            EventKind::Chosen(choice) if simulator::logs(choice) => (true, false),
            _ => return None,
        };
        Some(Self { event: event.clone(), by_simulator, is_routine, starts_connected: false })
    }

    /// Returns the line of an event like [`Self::of`]. The first connections have no events, so a
    /// node's first line names them.
    #[must_use]
    pub fn in_run(event: &Event, config: &LabConfig) -> Option<Self> {
        let starts_connected = event.what == EventKind::Started
            && event.id.step() == 0
            && config.transport == Transport::Streams;
        Some(Self { starts_connected, ..Self::of(event, config.lab())? })
    }

    /// Tells whether the line stands in a node's log. A fault stands in every log, because it
    /// explains the lines after it.
    #[must_use]
    pub fn concerns(&self, node: NodeId) -> bool {
        match &self.event.what {
            EventKind::Lost { id, .. } => node == id.from || node == id.to,
            _ => self.by_simulator || node == self.event.node,
        }
    }

    /// Returns the text, without the time and the writer.
    #[must_use]
    pub fn text(&self, names: Names) -> LogText {
        let name = |node: &NodeId| names.name(*node);
        let kind = |message| message_kind_name(message).replace('_', " ");
        let words = match &self.event.what {
            EventKind::Noted(TraceEvent::Own(note)) => return LogText::of_lab(note, names),
            EventKind::Noted(note) => raft::words(note, names),
            EventKind::Started => {
                let peers = (0..names.servers).map(NodeId).filter(|it| *it != self.event.node);
                let peers = Vec::from_iter(peers.map(|peer| name(&peer).to_string())).join(", ");
                match self.starts_connected && !peers.is_empty() {
                    true => format!("started, and connected to {peers}"),
                    false => "started".to_owned(),
                }
            }
            EventKind::Connected { peer, via: None, .. } => format!("connected to {}", name(peer)),
            EventKind::Connected { peer, via: Some(via), .. } => {
                format!("connected to {} through {}", name(peer), name(via))
            }
            EventKind::Disconnected { peer, .. } => {
                format!("lost the connection to {}", name(peer))
            }
            EventKind::Unanswered { peer } => format!("could not connect to {}", name(peer)),
            EventKind::Sent { id, message, .. } => {
                format!("sent to {}: {}", name(&id.to), kind(message))
            }
            EventKind::Delivered { id, message, .. } => {
                format!("received from {}: {}", name(&id.from), kind(message))
            }
            EventKind::Lost { id, message, .. } => {
                format!("lost from {} to {}: {}", name(&id.from), name(&id.to), kind(message))
            }
            EventKind::Chosen(Choice::Operate {
                operation: AnyRequest::Store(operation), ..
            }) => raft::request(operation),
            EventKind::Chosen(choice) => simulator::words(choice, names),
            _ => String::new(),
        };
        let fields = match &self.event.what {
            EventKind::Sent { message, .. } | EventKind::Delivered { message, .. } => {
                message_fields(message, names)
            }
            EventKind::Lost { reason, .. } => vec![("reason", reason.name().to_owned())],
            _ => Vec::new(),
        };
        LogText::new(words, &fields)
    }

    /// Returns the whole line, such as `0.512340 n2: became leader for term 2`.
    #[must_use]
    pub fn printed(&self, names: Names) -> String {
        let (time, node) = (seconds(self.event.time_us), names.name(self.event.node).to_string());
        let writer = if self.by_simulator { "simulator" } else { node.as_str() };
        let LogText { words, fields } = self.text(names);
        format!("{time} {writer}: {words} {fields}").trim_end().to_owned()
    }
}

impl LogText {
    fn new(words: String, fields: &[Field]) -> Self {
        let fields = fields.iter().map(|(name, value)| format!("{name}={}", quoted(value)));
        Self { words, fields: Vec::from_iter(fields).join(" ") }
    }

    /// Fills a trace event's fields into its lab's phrase, and lists the others after it.
    fn of_lab(note: &AnyTraceEvent, names: Names) -> Self {
        let mut fields = note.log_fields(names);
        let Some(phrase) = note.log_phrase() else {
            return Self::new(note.name().replace('_', " "), &fields);
        };
        let mut words = phrase.to_owned();
        fields.retain(|(name, value)| {
            let placeholder = format!("{{{name}}}");
            words = words.replace(&placeholder, value);
            !phrase.contains(&placeholder)
        });
        Self::new(words, &fields)
    }
}
