//! The nodes: servers that run the user's code, and the built-in clients and echo server.

mod activity;
mod budget;
mod client;
mod compiled;
mod echo;
mod effect;
mod halt;
mod hint;
mod message;
mod server;
pub(crate) mod shown;
mod statement;
mod timers;

pub use activity::{Activity, Change, Line, Trigger};
pub(super) use client::{Call, Client, Outcome, Request};
pub(super) use echo::EchoServer;
pub use halt::{Halt, Limit, Reason};
pub use hint::Hint;
pub(super) use hint::is_in_name;
pub use message::{LINE_FIELD, Message};
pub(super) use server::Server;
pub use shown::Entry;
pub(super) use shown::{Shown, writes_in};
pub use statement::{Statement, Wait};

use lockstep_framework::lab::declared::{Config, Fields, Names};
use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::{self, NodeId, Process};
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::Text;

use super::{Challenge, Parameter, State, Timer};

type Context<'a> = process::Context<'a, Node>;

/// The node that is the built-in server of [`Challenge::Echo`].
pub(super) const ECHO_SERVER: NodeId = NodeId(1);

/// A server's disk. Keys and values are JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub(super) entries: SharedMap<Text, Text>,
    /// The length of all keys and values together.
    pub(super) bytes: usize,
}

/// A user's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClientRequest {
    /// A server of the blank challenge gets a `request` with this value.
    Request(u64),
    /// A client ends its pause.
    NextRequest,
    /// A server in a part of a course's lab passes so many new commands to `Start`.
    Start(u64),
}

impl Encode for ClientRequest {
    fn encode(&self, digest: &mut Digest) {
        digest.word(match *self {
            Self::Request(value) => value,
            Self::NextRequest => u64::MAX,
            Self::Start(count) => u64::MAX - count,
        });
    }
}

/// A trace event: its name and its contents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceEvent(pub(super) &'static str, pub(super) Fields);

/// A node of the lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node(Role);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Role {
    Server(Box<Server>),
    Client(Client),
    Echo(EchoServer),
}

impl Node {
    pub(super) fn create(id: NodeId, names: Names, config: &Config) -> Self {
        let challenge = Challenge::in_config(config).expect("the configuration has been checked");
        Self(if id.0 >= names.servers {
            let mut client =
                Client::new(id, names, challenge, config.parameter_us(Parameter::Pause));
            client.insists = config.program.as_ref().is_some_and(|program| program.sandbox > 1);
            Role::Client(client)
        } else if challenge == Challenge::Echo && id == ECHO_SERVER {
            Role::Echo(EchoServer::default())
        } else {
            Role::Server(Box::new(Server::new(names, challenge, config)))
        })
    }

    /// Returns the server, if the node runs the user's code.
    pub(super) fn server(&self) -> Option<&Server> {
        if let Role::Server(server) = &self.0 { Some(server) } else { None }
    }

    pub(super) const fn client(&self) -> Option<&Client> {
        if let Role::Client(client) = &self.0 { Some(client) } else { None }
    }

    pub(super) const fn echo_server(&self) -> Option<&EchoServer> {
        if let Role::Echo(server) = &self.0 { Some(server) } else { None }
    }

    pub(super) fn visible_state(&self) -> State {
        match &self.0 {
            Role::Server(server) if server.halt.is_some() => State::Stopped,
            // The role that it has shown last may be out of date.
            Role::Server(server) if !server.stated.waits.is_empty() => State::Waiting,
            Role::Server(server) => server.shown.role.unwrap_or(State::Running),
            Role::Client(client) if client.is_waiting() => State::Waiting,
            Role::Client(_) | Role::Echo(_) => State::Running,
        }
    }

    pub(super) fn visible_fields(&self) -> Fields {
        match &self.0 {
            Role::Server(server) => server.shown.fields(),
            Role::Client(client) => client.fields(),
            Role::Echo(server) => Fields::new().with("echoes", server.echoes),
        }
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Operation = ClientRequest;
    type TraceEvent = TraceEvent;

    fn start(&mut self, context: &mut Context<'_>) {
        match &mut self.0 {
            Role::Server(server) => server.start(context),
            Role::Client(client) => client.pause(context),
            Role::Echo(server) => server.start(context),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        match &mut self.0 {
            Role::Server(server) => server.receive(from, message, context),
            Role::Client(client) => client.receive(from, &message, context),
            Role::Echo(server) => server.receive(from, &message, context),
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        match &mut self.0 {
            Role::Server(server) => server.timeout(timer, context),
            Role::Client(client) => client.timeout(timer, context),
            Role::Echo(_) => {}
        }
    }

    fn operate(&mut self, ask: ClientRequest, context: &mut Context<'_>) -> bool {
        match (&mut self.0, ask) {
            (Role::Server(server), ClientRequest::Request(value)) => {
                server.take_request(value, context)
            }
            (Role::Server(server), ClientRequest::Start(count)) => {
                server.take_commands(count, context)
            }
            (Role::Client(client), ClientRequest::NextRequest) => client.hurry(context),
            _ => false,
        }
    }

    fn durable(&self) -> Disk {
        self.server().map(|server| server.disk.clone()).unwrap_or_default()
    }

    /// The built-in nodes keep their state: they stand for the world outside the challenge.
    fn recover(&self, disk: &Disk) -> Self {
        let recovered = |server: &Server| Self(Role::Server(Box::new(server.recover(disk))));
        self.server().map_or_else(|| self.clone(), recovered)
    }
}

/// Shortens a text for display.
pub(super) fn shortened(text: &str, max_chars: usize) -> Text {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]).into(),
        None => text.into(),
    }
}

/// Returns the content of a JSON string, and any other JSON as it is.
pub(super) fn unquoted(json: &str) -> String {
    serde_json::from_str(json).unwrap_or_else(|_| json.to_owned())
}
