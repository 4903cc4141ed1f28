//! Requests to nodes as one line of text, such as `put x 1`: a verb and its arguments.
//!
//! An exercise allows requests by their verbs, and a student types the arguments.

use lockstep_kernel::process::NodeId;

use super::Lab;
use super::commands::AnyRequest;
use crate::lab::declared::Request;
use crate::lab::{LabConfig, NodeName};
use crate::raft::setting::Reads;
use crate::raft::store::Operation;

/// A kind of request that can be typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestForm {
    /// The verb, as in scenario files.
    pub verb: &'static str,
    /// An example of its arguments; empty if it has none.
    pub example: String,
}

impl LabConfig {
    /// Lists the requests that can be typed in this run.
    #[must_use]
    pub fn request_forms(&self) -> Vec<RequestForm> {
        let form = |&(verb, example): &(&'static str, &str)| RequestForm {
            verb,
            example: example.to_owned(),
        };
        let typed: &[_] = match self.lab() {
            _ if self.only_puts_and_gets() => &[("put", "x 1"), ("get", "x")],
            _ if self.asks_store() => {
                &[("put", "x 1"), ("get", "x"), ("append", "x 1"), ("cas", "x 1 2"), ("add", "x 1")]
            }
            lab => lab.schema().request_forms(self),
        };
        let manifest = self.lab().manifest().filter(|_| !self.asks_store());
        let rows = manifest.map_or(&[][..], |manifest| manifest.requests);
        let declared = rows.iter().map(|row| {
            let defaults: Vec<_> = row.arguments.iter().map(|it| it.text(it.default)).collect();
            RequestForm { verb: row.name, example: defaults.join(" ") }
        });
        let has_endpoints = self.lab().has_store() && self.features.reads == Reads::Local;
        let connect = has_endpoints.then_some(&("connect", "n1"));
        typed.iter().chain(connect).map(form).chain(declared).collect()
    }
}

impl AnyRequest {
    /// Splits the request into its verb and the text of its arguments.
    #[must_use]
    pub fn typed(&self) -> (String, String) {
        let text = self.to_string();
        let (verb, arguments) = match self {
            Self::Typed(request) if let Some(verb) = request.implied_verb() => (verb, &*text),
            _ => text.split_once(' ').unwrap_or((&text, "")),
        };
        (verb.to_owned(), arguments.to_owned())
    }

    /// Parses a typed request. Returns `None` if the lab has no such verb, or the arguments do not
    /// fit it. [`LabConfig::allows`] checks the names and bounds.
    #[must_use]
    pub fn parse(lab: Lab, verb: &str, arguments: &str) -> Option<Self> {
        let words: Vec<&str> = arguments.split_whitespace().collect();
        Some(match (lab, verb, &words[..]) {
            _ if let Some(operation) =
                operation(verb, &words).filter(|_| lab.has_store_clients()) =>
            {
                operation.into()
            }
            (Lab::Raft, "connect", [name]) => Self::Connect(server(name)?),
            _ if lab.manifest().is_none() => lab.runtime().parse_request(verb, arguments)?,
            _ => {
                let mut requests = lab.manifest()?.requests.iter().enumerate();
                let (kind, row) = requests.find(|(_, row)| row.name == verb)?;
                let rows = Some(row.arguments).filter(|rows| rows.len() == words.len())?;
                let arguments = rows.iter().zip(words).map(|(row, word)| row.parse(word));
                let arguments = arguments.collect::<Option<_>>()?;
                Self::Declared(Request { lab: lab as u8, kind: kind.try_into().ok()?, arguments })
            }
        })
    }
}

/// Reads the name of a server, such as `n1`.
#[must_use]
pub fn server(name: &str) -> Option<NodeId> {
    let NodeName::Server(number) = name.parse::<NodeName>().ok()? else { return None };
    number.checked_sub(1).map(NodeId)
}

fn operation(verb: &str, words: &[&str]) -> Option<Operation> {
    Some(match (verb, words) {
        ("put", &[key, value]) => Operation::Put(key.into(), value.into()),
        ("get", &[key]) => Operation::Get(key.into()),
        ("append", &[key, value]) => Operation::Append(key.into(), value.into()),
        ("cas", &[key, old, new]) => Operation::CompareAndSet(key.into(), old.into(), new.into()),
        ("add", &[key, amount]) => Operation::Add(key.into(), amount.parse().ok()?),
        _ => return None,
    })
}
