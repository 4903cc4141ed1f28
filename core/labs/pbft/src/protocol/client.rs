//! The client, which trusts no single replica (sections 4.1 and 5.1).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::NodeId;
use lockstep_raft::caller::{Call, Caller};
use lockstep_raft::store::{Answer, Operation};

use super::{Bug, Cluster, Message, Replica, Reply, Request, Setting, Signed, View};

/// A client's way to call the replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    id: NodeId,
    cluster: Cluster,
    has_fast_reads: bool,
    bugs: Planted<Bug>,
    /// The highest view that it knows to have been reached.
    view: View,
    /// The timestamp of its latest request.
    timestamp: u64,
    /// Whether its latest attempt is a fast read.
    pub(crate) is_reading_fast: bool,
    /// Each replica's last reply to its latest request.
    replies: Vec<(NodeId, Reply)>,
}

impl Client {
    /// Creates client `id` of `cluster`.
    #[must_use]
    pub fn of(id: NodeId, cluster: Cluster) -> Self {
        Self {
            id,
            cluster,
            has_fast_reads: false,
            bugs: Planted::default(),
            view: 0,
            timestamp: 0,
            is_reading_fast: false,
            replies: Vec::new(),
        }
    }

    /// Returns the number of matching replies that it needs.
    #[must_use]
    pub fn needed(&self) -> u32 {
        if self.bugs.has(Bug::FirstReplyBelieved) {
            return 1;
        }
        if self.has_fast_reads || self.is_reading_fast {
            // A fast read must meet an honest replica that has executed every answered request, so
            // both need a quorum (section 5.1; Berger, Reiser and Bessani).
            self.cluster.quorum
        } else {
            // One of f + 1 replicas is honest (section 4.1).
            self.cluster.tolerated() + 1
        }
    }

    /// Returns a replica's reply to the latest request.
    #[must_use]
    pub fn reply_of(&self, replica: NodeId) -> Option<&Reply> {
        self.replies.iter().find(|(author, _)| *author == replica).map(|(_, reply)| reply)
    }

    /// Returns the size of the largest group of matching replies.
    #[must_use]
    pub fn matching(&self) -> u32 {
        self.replies.iter().map(|(_, reply)| self.authors_like(reply).len()).max().unwrap_or(0)
    }

    /// Returns the replicas whose replies match `reply`. Fast reads must also have seen the same
    /// number: a value can come back, so equal values may be from an old and a new state.
    fn authors_like(&self, reply: &Reply) -> NodeSet {
        let is_like = |it: &Reply| (&it.answer, it.read_at) == (&reply.answer, reply.read_at);
        self.replies.iter().filter(|(_, it)| is_like(it)).map(|(author, _)| *author).collect()
    }
}

impl Caller for Client {
    type Server = Replica;

    fn target(&self) -> NodeId {
        self.cluster.primary(self.view)
    }

    fn call(&mut self, timestamp: u64, attempt: u32, operation: &Operation) -> Call<Message> {
        let is_first = attempt == 1;
        if is_first || self.is_reading_fast {
            self.replies.clear();
        }
        self.timestamp = timestamp;
        // A fast read whose replies do not match in time is ordered after all (section 5.1).
        self.is_reading_fast =
            is_first && self.has_fast_reads && matches!(operation, Operation::Get(_));
        let request = Request { client: self.id, timestamp, operation: operation.clone() };
        let request = Signed::new(request, NodeSet::of(self.id));
        let (message, to) = match (self.is_reading_fast, is_first) {
            (true, _) => (Message::FastRead(request), self.cluster.replicas()),
            (false, true) => (Message::Request(request), NodeSet::of(self.target())),
            // The primary may be faulty, so a retry goes to all replicas (section 4.1).
            (false, false) => (Message::Request(request), self.cluster.replicas()),
        };
        Call { message, to, retry_us: self.cluster.resend_us }
    }

    fn receive(&mut self, from: NodeId, message: Message) -> Option<Answer> {
        let Message::Reply(reply) = message else { return None };
        if reply.timestamp != self.timestamp || reply.read_at.is_some() != self.is_reading_fast {
            return None;
        }
        self.replies.retain(|(author, _)| *author != from);
        self.replies.push((from, reply.clone()));
        // Up to f replicas may lie: believe a result only once f + 1 have sent it, or a quorum if
        // fast reads are on (Castro and Liskov §4.1).
        let authors = self.authors_like(&reply);
        // Rule: match_replies, with needed
        if authors.len() < self.needed() {
            return None;
        }
        // A liar can name any view, but not raise the lowest.
        let views = authors.iter().filter_map(|author| Some(self.reply_of(author)?.view));
        self.view = self.view.max(views.min()?);
        Some(reply.answer)
    }

    fn set(&mut self, setting: u16, value: u64) {
        if Setting::numbered(setting) == Some(Setting::FastReads) {
            self.has_fast_reads = value == 1;
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = Bug::numbered(bug) {
            self.bugs.set(bug, planted);
        }
    }
}
