//! An independent store, which executes the decided numbers in order and so knows every result.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::{Answer, Operation, Store, Text};

use crate::picture::{Fork, Tag};
use crate::protocol::{Command, Number, Signed, Vote};

/// A request's client and timestamp.
type RequestId = (NodeId, u64);

/// A request that a client has begun.
#[derive(Clone, Debug)]
struct Asked {
    /// Its place among the requests of all clients.
    place: u64,
    operation: Operation,
    /// Its number and result, once it and all lower numbers are decided.
    result: Option<(Number, Answer)>,
}

/// A number that an honest replica has decided, and has on its disk.
#[derive(Clone, Debug)]
struct Decided {
    /// The first replica to do so.
    by: NodeId,
    commits: Signed<Vote>,
    /// Whether another honest replica has decided something else.
    is_forked: bool,
}

/// The requests that clients have made, and the results of those that are decided.
#[derive(Clone, Debug, Default)]
pub struct Oracle {
    requests: SharedMap<RequestId, Asked>,
    decided: SharedMap<Number, Decided>,
    /// The store after each number, up to the first that is not decided.
    stores: SharedList<Rc<Store>>,
    /// The timestamp of each client's last executed request.
    executed: SharedMap<NodeId, u64>,
    /// The lowest number under which honest replicas have decided different commands.
    pub fork: Option<Fork>,
}

impl Oracle {
    /// Records a request that a client begins.
    pub(super) fn add_request(&mut self, id: RequestId, operation: Operation) {
        let place = self.requests.len() as u64;
        self.requests.insert(id, Asked { place, operation, result: None });
    }

    /// Records an honest replica's decision. Returns one that has decided otherwise, if any.
    pub(super) fn add_decision(&mut self, by: NodeId, commits: &Signed<Vote>) -> Option<NodeId> {
        let number = commits.number;
        let Some(first) = self.decided.get(&number) else {
            self.decided.insert(number, Decided { by, commits: commits.clone(), is_forked: false });
            self.execute();
            return None;
        };
        if first.commits.command == commits.command {
            return None;
        }
        let sides =
            [(first.by, self.tag(&first.commits.command)), (by, self.tag(&commits.command))];
        if self.fork.as_ref().is_none_or(|fork| number < fork.number) {
            self.fork = Some(Fork { number, sides });
        }
        let first = self.decided.get_mut(&number)?;
        first.is_forked = true;
        Some(first.by)
    }

    /// Executes the decided numbers up to the first gap.
    fn execute(&mut self) {
        while let Some(decided) = self.decided.get(&(self.prefix() + 1)) {
            let (number, mut store) =
                (self.prefix() + 1, self.stores.last().cloned().unwrap_or_default());
            if let Command::Request(request) = &decided.commits.command
                && self.executed.get(&request.client).is_none_or(|last| *last < request.timestamp)
                && let Some(asked) = self.requests.get_mut(&(request.client, request.timestamp))
            {
                asked.result = Some((number, Rc::make_mut(&mut store).carry_out(&asked.operation)));
                self.executed.insert(request.client, request.timestamp);
            }
            self.stores.push(store);
        }
    }

    /// Returns the last number before the first that is not decided.
    #[must_use]
    pub const fn prefix(&self) -> Number {
        self.stores.len() as u64
    }

    /// Returns the first certificate with which an honest replica has decided a number.
    #[must_use]
    pub fn decided(&self, number: Number) -> Option<&Signed<Vote>> {
        self.decided.get(&number).map(|decided| &decided.commits)
    }

    /// Returns the replica that has made that certificate, or adopted it.
    pub(super) fn first_to_decide(&self, number: Number) -> Option<NodeId> {
        self.decided.get(&number).map(|decided| decided.by)
    }

    /// Lists those certificates for the numbers above `after`.
    pub(super) fn decided_after(&self, after: Number) -> impl Iterator<Item = &Signed<Vote>> {
        self.decided.range(after + 1..).map(|(_, decided)| &decided.commits)
    }

    /// Tells whether honest replicas have decided different commands under a number.
    #[must_use]
    pub fn is_forked(&self, number: Number) -> bool {
        self.decided.get(&number).is_some_and(|decided| decided.is_forked)
    }

    /// Returns the store after a number of the prefix.
    pub(super) fn store(&self, number: Number) -> Option<&Store> {
        self.stores.get(usize::try_from(number.checked_sub(1)?).ok()?).map(Rc::as_ref)
    }

    /// Returns a key's value after a number of the prefix.
    #[must_use]
    pub fn value(&self, number: Number, key: &str) -> Option<&Text> {
        self.store(number)?.iter().find(|(own, _)| &***own == key).map(|(_, value)| value)
    }

    /// Returns the operation of a request.
    pub(super) fn operation(&self, id: RequestId) -> Option<&Operation> {
        self.requests.get(&id).map(|asked| &asked.operation)
    }

    /// Returns the number and the result of a request that is in the prefix.
    #[must_use]
    pub fn result(&self, id: RequestId) -> Option<&(Number, Answer)> {
        self.requests.get(&id)?.result.as_ref()
    }

    /// Returns the timestamp of a client's latest request; 0 before its first.
    #[must_use]
    pub fn last_timestamp(&self, client: NodeId) -> u64 {
        let last = self.requests.range((client, 0)..=(client, u64::MAX)).next_back();
        last.map_or(0, |((_, timestamp), _)| *timestamp)
    }

    /// Names a command for the picture.
    #[must_use]
    pub fn tag(&self, command: &Command) -> Tag {
        match command {
            Command::Null => Tag::Null,
            Command::Request(it) if it.is_genuine() => self.tag_of(it.client, it.timestamp),
            Command::Request(_) => Tag::Forged,
        }
    }

    /// Names a client's request for the picture.
    #[must_use]
    pub fn tag_of(&self, client: NodeId, timestamp: u64) -> Tag {
        self.requests.get(&(client, timestamp)).map_or(Tag::Forged, |asked| Tag::Request {
            place: asked.place,
            client,
            operation: asked.operation.clone(),
        })
    }
}
