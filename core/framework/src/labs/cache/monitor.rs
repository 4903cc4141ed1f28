//! The cache lab's monitor: the checks, and a tally of misses.

use lockstep_kernel::network::Transport;
use lockstep_kernel::world::{Stepped, World};

use super::CacheConfig;
use super::messages::{CoherenceView, Travelling};
use super::tally::Tally;
use super::view::{CacheView, cache_view};
use crate::check::{Check, Failure, Overdue, Verdict};
use crate::lab::machine::AnyStateMachine;
use crate::lab::monitor::AnyMonitor;
use crate::lab::view::{AnyView, MessageView};
use crate::lab::{LabMonitor, LabView, Names, NodeName};
use crate::labs::cache::checks::{CacheCheck, CacheMonitor};
use crate::raft::ClusterNode;
use crate::registry::messages::AnyMessageView;

/// The monitor of the caches.
#[derive(Clone, Debug)]
pub struct CacheWatch {
    /// The checks.
    pub checks: CacheMonitor,
    /// The counts of hits, and of misses by cause.
    pub tally: Tally,
}

impl CacheWatch {
    /// Creates a monitor for the configuration `cache`.
    pub(crate) fn new(cache: &CacheConfig, transport: Transport) -> Self {
        let checks = CacheMonitor::new(cache.placement(), cache.lines, cache.links(transport));
        Self { checks, tally: Tally::new(cache.caches) }
    }
}

impl LabMonitor {
    /// Returns the cache's monitor, if the lab has one.
    #[must_use]
    pub fn cache(&self) -> Option<&CacheWatch> {
        self.own_as()
    }
}

impl LabView {
    /// Returns the view of the cache, if the lab has one.
    #[must_use]
    pub const fn cache(&self) -> Option<&CacheView> {
        match &self.own {
            Some(AnyView::Cache(cache)) => Some(cache),
            Some(AnyView::System(system)) => Some(&system.cache),
            _ => None,
        }
    }
}

impl MessageView {
    /// Returns the message's contents, if it is a coherence message.
    #[must_use]
    pub const fn coherence(&self) -> Option<&CoherenceView> {
        if let Some(AnyMessageView::Coherence(about)) = &self.own { Some(about) } else { None }
    }
}

impl AnyMonitor for CacheWatch {
    fn observe(&mut self, stepped: Stepped, world: &World<ClusterNode<AnyStateMachine>>) {
        self.tally.observe(stepped, world);
        self.checks.observe(stepped, world, |process, place| match place {
            0 => process.cache_node(),
            _ => process.lodger(place),
        });
    }

    fn verdict(&self, check: Check) -> Verdict {
        match check {
            Check::Cache(check) => self.checks.verdict(check),
            _ => Verdict::NotReached,
        }
    }

    fn overdue(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let is_own = check == CacheCheck::Answered || check == CacheCheck::DeadGivenUp;
        self.checks.overdue(world.now_us()).filter(|_| is_own)
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        self.checks.failures().map(|(check, failure)| (Check::Cache(check), failure)).collect()
    }

    fn is_settling(&self) -> bool {
        self.checks.is_settling()
    }

    fn view(
        &self,
        world: &World<ClusterNode<AnyStateMachine>>,
        names: Names,
        view: &LabView,
    ) -> Option<AnyView> {
        let messages: Vec<_> = view.messages.iter().filter_map(travelling).collect();
        cache_view(world, names, &messages, (&self.checks, &self.tally)).map(AnyView::Cache)
    }
}

/// Converts the view of a message in flight, if it is a coherence message.
fn travelling(message: &MessageView) -> Option<Travelling<'_>> {
    let MessageView { name, from, to, sent_us, .. } = *message;
    let about = message.coherence()?;
    let end = |name, is_home| match name {
        NodeName::Server(number) if is_home => NodeName::Home(number),
        other => other,
    };
    let (from, to) = (end(from, about.homes.0), end(to, about.homes.1));
    Some(Travelling { name, from, to, sent_us, about })
}
