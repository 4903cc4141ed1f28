//! Reads Maelstrom's `jepsen.log`: Jepsen's history, and the messages that `--log-net-send` and
//! `--log-net-recv` add to it.

use std::collections::BTreeMap;

use clojure_reader::edn::Edn;
use lockstep_histories::linearizability::format::edn;
use lockstep_histories::store::Text;

use super::jepsen::{Jepsen, ends_in_result};
use super::{Format, Found, Reader};
use crate::problem::Problem;
use crate::trace::{Event, EventKind, Place, shortened};

pub(super) const FORMAT: Format = Format {
    name: "Maelstrom",
    recognises: |start| start.contains(LOGGER),
    reader: || Box::new(Maelstrom::default()),
};

/// The logger of messages.
const LOGGER: &str = "maelstrom.net";

#[derive(Default)]
struct Maelstrom {
    jepsen: Jepsen,
    /// The process that each worker thread has last logged an event for.
    processes: BTreeMap<String, String>,
    /// The client node through which each process sends.
    clients: BTreeMap<String, Text>,
}

impl Reader for Maelstrom {
    fn line(&mut self, text: &str, place: Place, found: &mut Found) -> Result<(), Problem> {
        let thread =
            text.find("jepsen worker ").and_then(|at| text[at + 14..].split([']', ' ']).next());
        let Some((is_sent, message)) = logged_message(text) else {
            if let Some((thread, (before, _))) = thread.zip(text.split_once(":invoke")) {
                let process = before.split_whitespace().next_back().unwrap_or_default();
                self.processes.insert(thread.to_owned(), process.to_owned());
            }
            return self.jepsen.line(text, place, found);
        };
        let time_us = self.jepsen.time_us(text, found);
        let Some((time_us, message)) = time_us.zip(Message::parse(message)) else {
            found.trace.sources[place.file].cut_off = Some(place.line);
            return Ok(());
        };
        let Message { id, from, to, kind, term, body } = message;
        if is_sent && let Some(process) = thread.and_then(|thread| self.processes.get(thread)) {
            self.clients.entry(process.clone()).or_insert_with(|| from.as_str().into());
        }
        let (from, to) = (found.trace.node(&from), found.trace.node(&to));
        let (node, what) = if is_sent {
            (from, EventKind::Sent { message: id, to: Some(to), kind, term })
        } else {
            (to, EventKind::Ended { message: id, from: Some(from), kind, is_lost: false })
        };
        found.trace.events.push(Event { time_us, resolution_us: 1, node, what, text: body, place });
        found.trace.use_line(place);
        Ok(())
    }

    fn unfinished_line(
        &mut self,
        text: &str,
        place: Place,
        found: &mut Found,
    ) -> Result<(), Problem> {
        if ends_in_result(text) {
            found.distrust(place);
            return Ok(());
        }
        self.line(text, place, found)
    }

    fn end_file(&mut self, file: usize, found: &mut Found) -> Result<(), Problem> {
        let Self { mut jepsen, clients, .. } = std::mem::take(self);
        let mut history = jepsen.history(file, found)?;
        // A client's operations and its messages share a lane.
        for call in &mut history.calls {
            if let Some(client) = clients.get(&*call.client) {
                call.client = client.clone();
            }
        }
        found.trace.faults.append(&mut history.faults);
        found.histories.push(history);
        Ok(())
    }
}

/// Returns whether a line tells of a sending or an arrival, and the text after that.
fn logged_message(line: &str) -> Option<(bool, &str)> {
    let (_, rest) = line.split_once(LOGGER)?;
    let rest =
        rest.strip_prefix(": ").or_else(|| rest.strip_prefix(" - ")).unwrap_or(rest).trim_start();
    let sent = rest.strip_prefix(":send").map(|message| (true, message));
    sent.or_else(|| rest.strip_prefix(":recv").map(|message| (false, message)))
}

struct Message {
    id: Text,
    from: String,
    to: String,
    kind: Text,
    term: Option<u64>,
    body: Text,
}

impl Message {
    /// Parses `{:id 6, :src "c4", :dest "n0", :body {:type "write", …}}`, with or without a tag.
    fn parse(text: &str) -> Option<Self> {
        let (map, _) = edn::next(&text[text.find('{')?..]).ok()??;
        let name = |map, field| edn::field(map, field).and_then(edn::name);
        let body = edn::field(&map, "body")?;
        Some(Self {
            id: edn::value(edn::field(&map, "id")?).ok()??,
            from: name(&map, "src")?.to_owned(),
            to: name(&map, "dest")?.to_owned(),
            kind: shortened(name(body, "type").unwrap_or("message")),
            term: match edn::field(body, "term") {
                Some(Edn::Int(term)) => u64::try_from(*term).ok(),
                _ => None,
            },
            body: shortened(&edn::value(body).ok()??),
        })
    }
}
