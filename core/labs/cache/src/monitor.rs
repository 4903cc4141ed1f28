//! The cache lab's monitor: the checks, and a tally of misses.

use lockstep_framework::check::{Check, Failure, Overdue, Verdict};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::view::{AnyView, MessageView};
use lockstep_framework::lab::{Lab, LabMonitor, LabView, Names, NodeName};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::view::AnyMessageView;
use lockstep_kernel::network::Transport;
use lockstep_kernel::world::{Stepped, World};

use super::CacheConfig;
use super::messages::{CoherenceView, Travelling};
use super::tally::Tally;
use super::view::{CacheView, cache_view};
use crate::checks::{CacheCheck, CacheMonitor};
use crate::ext::*;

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
    pub fn new(cache: &CacheConfig, transport: Transport) -> Self {
        let checks = CacheMonitor::new(cache.placement(), cache.lines, cache.links(transport));
        Self { checks, tally: Tally::new(cache.caches) }
    }
}

/// The lab's methods for a `LabMonitor`.
#[easy_ext::ext(MonitorExt)]
pub impl LabMonitor {
    /// Returns the cache's monitor, if the lab has one.
    fn cache(&self) -> Option<&CacheWatch> {
        self.own_as()
    }
}

/// The lab's methods for a `LabView`.
#[easy_ext::ext(ViewExt)]
pub impl LabView {
    /// Returns the view of the cache, if the lab has one.
    fn cache(&self) -> Option<&CacheView> {
        self.own.as_ref()?.of(Lab::Cache)
    }
}

/// The lab's methods for a `MessageView`.
#[easy_ext::ext(MessageViewExt)]
pub impl MessageView {
    /// Returns the message's contents, if it is a coherence message.
    fn coherence(&self) -> Option<&CoherenceView> {
        self.own.as_ref().and_then(AnyMessageView::get::<CoherenceView>)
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
        match check.get::<CacheCheck>() {
            Some(check) => self.checks.verdict(check),
            None => Verdict::NotReached,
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
        self.checks.failures().map(|(check, failure)| (Check::from(check), failure)).collect()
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
        cache_view(world, names, &messages, (&self.checks, &self.tally)).map(AnyView::from)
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
