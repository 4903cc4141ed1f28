//! The cache lab's `Schema` and `Runtime`: the glue that connects its `protocol` and `checks` to
//! the lab framework. The lab has no Raft servers.

use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::time::MILLISECOND_US;

use super::CacheConfig;
use super::answers::{answer, check_answer, check_subject, named, topics};
use super::fields::packet_fields;
use super::messages::{about, coherence_view};
use super::meter::CacheMeter;
use super::monitor::CacheWatch;
use crate::check::Check;
use crate::lab::about::{About, Field};
use crate::lab::config::{ConfigProblem, Constraint};
use crate::lab::machine::{AnyActor, AnyRequest, Payload};
use crate::lab::metrics::Meter;
use crate::lab::monitor::AnyMonitor;
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::lab::parts::{Runtime, Schema, settings_and_bugs};
use crate::lab::query::{Subject, Topic};
use crate::lab::{Lab, LabConfig, LabView, Names};
use crate::labs::cache::checks::CacheCheck;
use crate::registry::AnyConfig;
use crate::registry::messages::AnyMessageView;

/// The cache lab's part.
#[derive(Debug)]
pub struct CacheRuntime;

/// The instance of this lab's part.
pub static RUNTIME: CacheRuntime = CacheRuntime;

/// The cache lab's setup.
#[derive(Debug)]
pub struct CacheSchema;

/// The instance of this lab's setup.
pub static SCHEMA: CacheSchema = CacheSchema;

impl LabConfig {
    /// Returns the default cache lab: nearby nodes, and a network that keeps the messages between
    /// each pair in order. It must never change, because links omit default values.
    #[must_use]
    pub fn of_cache() -> Self {
        Self {
            network: LinkSettings {
                delay_min_us: 2 * MILLISECOND_US,
                delay_max_us: 6 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            transport: Transport::Streams,
            own: AnyConfig::Cache(CacheConfig::default()),
            ..Self::default()
        }
    }
}

pub(super) fn own(config: &LabConfig) -> &CacheConfig {
    config.cache().expect("it is a cache lab")
}

impl Schema for CacheSchema {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::of_cache()
    }

    fn names(&self, config: &LabConfig) -> Names {
        own(config).names()
    }

    fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        config.check_unused(&self.default_config(), |_| {})?;
        own(config).check()
    }

    fn topics(&self) -> Vec<&'static Topic> {
        topics()
    }

    fn check_subject(
        &self,
        config: &LabConfig,
        _: &str,
        subject: Subject,
        name: &str,
    ) -> Result<(), Vec<String>> {
        check_subject(config, subject, name)
    }

    fn check_answer(&self, config: &LabConfig, _: &str, answer: &str) -> Result<(), Vec<String>> {
        check_answer(config, answer)
    }

    fn has(&self, config: &LabConfig, ask: &AnyRequest) -> bool {
        matches!(ask, AnyRequest::Cache(operation) if own(config).has(*operation))
    }

    settings_and_bugs!(Cache, cache, cache_mut);
}

impl Runtime for CacheRuntime {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn history_check(&self) -> Option<Check> {
        Some(CacheCheck::CacheHistory.into())
    }

    fn actors(&self, config: &LabConfig) -> Vec<AnyActor> {
        let nodes = own(config).nodes(config.transport).into_iter();
        nodes.map(|node| AnyActor::Own(Box::new(node))).collect()
    }

    fn monitor(&self, config: &LabConfig) -> Option<Box<dyn AnyMonitor>> {
        Some(Box::new(CacheWatch::new(own(config), config.transport)))
    }

    fn meter(&self) -> Option<Box<dyn Meter>> {
        Some(Box::new(CacheMeter::default()))
    }

    fn checks(&self) -> Vec<Check> {
        CacheCheck::watched().map(Check::Cache).collect()
    }

    fn answer(&self, view: &LabView, word: &str, about: &[&str]) -> Option<String> {
        answer(view, word, about)
    }

    fn named(&self, view: &LabView) -> Vec<String> {
        named(view)
    }

    fn fields(&self, payload: &Payload, names: Names) -> Vec<Field> {
        payload.cache_packet().map_or_else(Vec::new, |packet| packet_fields(packet, names))
    }

    fn message(&self, payload: &Payload, names: Names) -> Option<AnyMessageView> {
        let mut view = coherence_view(payload.cache_packet()?, names)?;
        if let Payload::Seated(seated) = payload {
            view.homes = (seated.from_home, seated.to_home);
        }
        Some(AnyMessageView::Coherence(view))
    }

    fn about(&self, payload: &Payload) -> Option<About> {
        about(payload.cache_packet()?)
    }
}
