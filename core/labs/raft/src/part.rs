//! The Raft lab's `Schema` and `Runtime`: the glue that adds the key-value store's clients to a
//! Raft cluster.

use lockstep_framework::check::Check;
use lockstep_framework::check::raft::RaftCheck;
use lockstep_framework::lab::cluster::answers::{
    OF_SERVERS, OF_STORE, answer, answer_in_run, named,
};
use lockstep_framework::lab::machine::{AnyActor, AnyRequest};
use lockstep_framework::lab::parts::{Runtime, Schema};
use lockstep_framework::lab::query::{Topic, Witness};
use lockstep_framework::lab::{Lab, LabConfig, LabView, Names};
use lockstep_raft::client::Client;

/// The Raft lab's part.
#[derive(Debug)]
pub struct RaftRuntime;

/// The instance of this lab's runtime.
pub static RUNTIME: RaftRuntime = RaftRuntime;

/// The Raft lab's schema.
#[derive(Debug)]
pub struct RaftSchema;

/// The instance of this lab's schema.
pub static SCHEMA: RaftSchema = RaftSchema;

impl Schema for RaftSchema {
    fn lab(&self) -> Lab {
        Lab::Raft
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::default()
    }

    fn names(&self, config: &LabConfig) -> Names {
        Names { servers: config.servers, clients: config.clients, ..Names::default() }
    }

    fn topics(&self) -> Vec<&'static Topic> {
        OF_SERVERS.iter().chain(&OF_STORE).collect()
    }

    fn has(&self, config: &LabConfig, ask: &AnyRequest) -> bool {
        match ask {
            AnyRequest::Connect(server) => server.0 < config.servers,
            _ => matches!(ask, AnyRequest::Store(_)),
        }
    }
}

impl Runtime for RaftRuntime {
    fn lab(&self) -> Lab {
        Lab::Raft
    }

    fn history_check(&self) -> Option<Check> {
        Some(RaftCheck::LinearizableHistory.into())
    }

    fn answer(&self, view: &LabView, word: &str, about: &[&str]) -> Option<String> {
        answer(view, word, about)
    }

    fn answer_in_run(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        answer_in_run(run, word, about)
    }

    fn reads_logs(&self, word: &str) -> bool {
        matches!(word, "kept" | "copies")
    }

    fn named(&self, view: &LabView) -> Vec<String> {
        named(view)
    }

    fn actors(&self, config: &LabConfig) -> Vec<AnyActor> {
        (0..config.clients).map(|_| AnyActor::Client(Client::new(config.client()))).collect()
    }
}
