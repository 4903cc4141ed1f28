//! The statements of the course's adapter about a Raft in Go, and a server's record of them.

use lockstep_raft::store::Text;
use serde_json::Value as Json;

use super::effect::file_and_line;
use super::shortened;

/// The most items of a list, and the most characters of a name.
const MAX_ITEMS: usize = 8;
const MAX_CHARS: usize = 60;

/// A fact that the adapter states. Its texts are untrusted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "each variant's comment names its fields")]
pub enum Statement {
    /// `Start` has returned this `index`, `term` and `is_leader` for a `command`, which is JSON.
    Started { command: Text, index: i64, term: i64, is_leader: bool },
    /// The service calls `Snapshot` with this index.
    Snapshot(i64),
    /// The service continues from a snapshot, which `holds` the entries up to an index unless it is
    /// none of the service's. One from `applyCh` has come with a `claimed` index.
    Restored { claimed: Option<i64>, holds: Option<i64> },
    /// The `Persister` now has `state_bytes` and `snapshot_bytes`.
    Saved { state_bytes: u64, snapshot_bytes: u64 },
    /// These calls have not returned: the oldest of each name, with its id.
    Unreturned(Vec<(Text, u64)>),
    /// The solution's goroutines wait at these places.
    Waits(Vec<Wait>),
    /// An RPC has dropped the value of this field.
    Dropped(Text),
}

/// A place at which goroutines wait.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Wait {
    /// The function.
    pub function: Text,
    /// Its file.
    pub file: Option<&'static str>,
    /// The line.
    pub line: u32,
    /// The operation that blocks, such as `sync.Mutex.Lock`.
    pub operation: Text,
}

fn name(json: &Json) -> Option<Text> {
    Some(shortened(json.as_str()?, MAX_CHARS))
}

fn items<T>(list: &Json, read: impl Fn(&Json) -> Option<T>) -> Option<Vec<T>> {
    list.as_array()?.iter().take(MAX_ITEMS).map(read).collect()
}

impl Statement {
    /// Parses a list of a kind and its values.
    pub(super) fn parse(json: &str) -> Option<Self> {
        let list: Json = serde_json::from_str(json).ok()?;
        let (first, second) = (&list[1], &list[2]);
        Some(match list[0].as_str()? {
            "started" => Self::Started {
                command: shortened(&first.to_string(), MAX_CHARS),
                index: second.as_i64()?,
                term: list[3].as_i64()?,
                is_leader: list[4].as_bool()?,
            },
            "snapshot" => Self::Snapshot(first.as_i64()?),
            "restored" => Self::Restored { claimed: first.as_i64(), holds: second.as_i64() },
            "saved" => {
                Self::Saved { state_bytes: first.as_u64()?, snapshot_bytes: second.as_u64()? }
            }
            "unreturned" => Self::Unreturned(items(first, |it| name(&it[0]).zip(it[1].as_u64()))?),
            "waits" => Self::Waits(items(first, |it| {
                let (file, line) = file_and_line(it[1].as_str()?);
                Some(Wait { function: name(&it[0])?, file, line, operation: name(&it[2])? })
            })?),
            "dropped" => Self::Dropped(name(first)?),
            _ => return None,
        })
    }
}

/// A call into the solution that has not returned.
#[derive(Clone, Debug)]
pub(crate) struct OpenCall {
    pub(crate) name: Text,
    id: u64,
    /// The true time and the step at which it was first stated.
    pub(crate) since_us: u64,
    pub(crate) step: u64,
}

/// The record of the statements that outlast their event.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stated {
    /// The open calls, the oldest first.
    pub(crate) calls: Vec<OpenCall>,
    /// The places at which goroutines have waited while the oldest call was open.
    pub(crate) waits: Vec<Wait>,
    /// Whether `GetState` has ever had to wait, so that a term may have been shown late.
    pub(crate) was_late: bool,
    pub(crate) dropped: Vec<Text>,
}

impl Stated {
    pub(super) fn record(&mut self, statement: &Statement, now_us: u64, step: u64) {
        match statement {
            Statement::Unreturned(calls) => {
                let call = |(name, id): &(Text, u64)| {
                    let known = self.calls.iter().find(|it| it.id == *id).cloned();
                    known.unwrap_or(OpenCall {
                        name: name.clone(),
                        id: *id,
                        since_us: now_us,
                        step,
                    })
                };
                let calls = Vec::from_iter(calls.iter().map(call));
                if calls.first().map(|it| it.id) != self.calls.first().map(|it| it.id) {
                    self.waits.clear();
                }
                self.was_late |= calls.iter().any(|it| *it.name == *"GetState");
                self.calls = calls;
            }
            Statement::Waits(waits) => self.waits.clone_from(waits),
            Statement::Dropped(field)
                if !self.dropped.contains(field) && self.dropped.len() < MAX_ITEMS =>
            {
                self.dropped.push(field.clone());
            }
            _ => {}
        }
    }

    /// Forgets the calls of a program that has crashed.
    pub(super) fn restart(&mut self) {
        (self.calls, self.waits) = (Vec::new(), Vec::new());
    }
}
