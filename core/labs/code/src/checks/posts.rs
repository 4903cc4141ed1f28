//! Reliable and causal broadcast (Cachin, Guerraoui and Rodrigues, *Introduction to Reliable and
//! Secure Distributed Programming*, §3.3 and §3.9).
//!
//! The checker keeps its own vector clocks. A node is *living* while it has never crashed.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_raft::store::Text;
use serde_json::Value as Json;

use super::{Finding, Requests};
use crate::node::shortened;

/// The time within which a node must deliver its own post, whatever the network does.
const OWN_POST_US: u64 = 100 * MILLISECOND_US;

#[derive(Clone, Debug)]
struct Post {
    origin: NodeId,
    /// The number of each node's posts that precede it.
    clock: Rc<[usize]>,
    /// The time at which it was posted, or at which it has last reached a further node.
    moved_us: u64,
    delivered: NodeSet,
}

#[derive(Clone, Debug)]
pub(super) struct Posts {
    /// Each post by the JSON of its value.
    posts: SharedMap<Text, Post>,
    /// The values posted at each node, in order.
    posted: Vec<SharedList<Text>>,
    /// For each node, the number of each node's posts that it has delivered.
    clocks: Vec<Vec<usize>>,
    /// For each node, the number of each node's first posts that it has all delivered.
    complete: Vec<Vec<usize>>,
    /// The posts. One counts as answered once a majority has delivered it.
    pub(super) requests: Requests,
}

impl Posts {
    pub(super) fn new(servers: u8) -> Self {
        let count = usize::from(servers);
        let zeros = vec![vec![0; count]; count];
        let posted = vec![SharedList::default(); count];
        let (posts, requests) = (SharedMap::default(), Requests::default());
        Self { posts, posted, clocks: zeros.clone(), complete: zeros, requests }
    }

    pub(super) fn post(&mut self, origin: NodeId, request: &Json, now_us: u64) {
        let value: Text = request["value"].to_string().into();
        let mut clock = self.clocks[origin.index()].clone();
        clock[origin.index()] = self.posted[origin.index()].len();
        self.posted[origin.index()].push(value.clone());
        let post =
            Post { origin, clock: clock.into(), moved_us: now_us, delivered: NodeSet::EMPTY };
        self.posts.insert(value, post);
        self.requests.begun += 1;
    }

    pub(super) fn deliver(
        &mut self,
        node: NodeId,
        value: &Text,
        is_causal: bool,
        now_us: u64,
    ) -> Option<Finding> {
        // No creation (RB3).
        let Some(post) = self.posts.get_mut(value) else {
            return Some(Finding::NeverPosted { node, value: shortened(value, 40) });
        };
        // No duplication (RB2).
        if post.delivered.contains(node) {
            return Some(Finding::DeliveredTwice { node, value: value.clone() });
        }
        (post.delivered, post.moved_us) = (post.delivered.with(node), now_us);
        let Post { origin, clock, delivered, .. } = post.clone();
        self.requests.answered += u64::from(delivered.len() as usize == self.posted.len() / 2 + 1);
        self.clocks[node.index()][origin.index()] += 1;
        while self.first_missing(node, origin).is_some_and(|(_, it)| it.delivered.contains(node)) {
            self.complete[node.index()][origin.index()] += 1;
        }
        // Causal delivery (CRB5).
        let complete = &self.complete[node.index()];
        let mut origins = (0..).map(NodeId).zip(complete.iter().zip(&*clock));
        let (lacking, _) = origins.find(|(_, (has, needs))| is_causal && has < needs)?;
        let earlier = self.first_missing(node, lacking)?.0.clone();
        Some(Finding::OutOfOrder { node, value: value.clone(), origin, earlier })
    }

    /// Returns the first post of `origin` after those that `node` is known to have all delivered.
    fn first_missing(&self, node: NodeId, origin: NodeId) -> Option<(&Text, &Post)> {
        let value = self.posted[origin.index()].get(self.complete[node.index()][origin.index()])?;
        Some((value, self.posts.get(value)?))
    }

    /// Returns the oldest post that a living node must deliver and has not: one of a living node
    /// (validity, RB1), or one that a living node has delivered (agreement, RB4).
    pub(super) fn oldest(&self, living: NodeSet) -> Option<(u64, Finding)> {
        let origins = || (0..).map(NodeId).zip(&self.posted);
        let pairs = living.iter().flat_map(|node| origins().map(move |origin| (node, origin)));
        let missing = pairs.filter_map(|(node, (origin, values))| {
            let later = values.iter_from(self.complete[node.index()][origin.index()]);
            let mut posts = later.filter_map(|value| Some((node, value, self.posts.get(value)?)));
            posts.find(|(_, _, post)| {
                let is_due =
                    living.contains(origin) || !post.delivered.intersection(living).is_empty();
                is_due && !post.delivered.contains(node)
            })
        });
        let (node, value, post) = missing.min_by_key(|(_, _, post)| post.moved_us)?;
        let (origin, by) = (post.origin, post.delivered.intersection(living));
        let (value, has_crashed) = (value.clone(), !living.contains(origin));
        Some((post.moved_us, Finding::NotDelivered { node, value, origin, has_crashed, by }))
    }

    /// Finds a post that its own node has not delivered in time.
    pub(super) fn late_own_post(&self, now_us: u64) -> Option<Finding> {
        let mut nodes = (0..).map(NodeId).take(self.posted.len());
        nodes.find_map(|node| {
            let (value, post) = self.first_missing(node, node)?;
            let is_late = now_us > post.moved_us + OWN_POST_US;
            is_late.then(|| Finding::OwnPostLate { node, value: value.clone() })
        })
    }
}
