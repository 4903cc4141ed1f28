//! The cache lab's `Schema` and `Runtime`: the glue that connects its `protocol` and `checks` to
//! the lab framework. The lab has no Raft servers.

use std::rc::Rc;

use lockstep_framework::check::Check;
use lockstep_framework::lab::about::{About, Field};
use lockstep_framework::lab::config::{ConfigProblem, Constraint};
use lockstep_framework::lab::machine::{AnyActor, AnyRequest, Payload};
use lockstep_framework::lab::metrics::Meter;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::parts::{Runtime, Schema, Table};
use lockstep_framework::lab::query::{Subject, Topic};
use lockstep_framework::lab::{Lab, LabConfig, LabView, Names};
use lockstep_framework::registry::AnyConfig;
use lockstep_framework::registry::commands::{LabRequest, decoded};
use lockstep_framework::registry::view::AnyMessageView;
use lockstep_framework::settings_and_bugs;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::time::MILLISECOND_US;

use super::CacheConfig;
use super::answers::{answer, check_answer, check_subject, named, topics};
use super::fields::packet_fields;
use super::messages::{about, coherence_view};
use super::meter::CacheMeter;
use super::monitor::CacheWatch;
use crate::checks::CacheCheck;
use crate::ext::*;
use crate::protocol::operation::Operation;
use crate::seated::Seated;

/// The cache lab's part.
#[derive(Debug)]
pub struct CacheRuntime;

/// The instance of this lab's runtime.
pub static RUNTIME: CacheRuntime = CacheRuntime;

/// The cache lab's schema.
#[derive(Debug)]
pub struct CacheSchema;

/// The instance of this lab's schema.
pub static SCHEMA: CacheSchema = CacheSchema;

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(DefaultConfigExt)]
pub impl LabConfig {
    /// Returns the default cache lab: nearby nodes, and a network that keeps the messages between
    /// each pair in order. It must never change, because links omit default values.
    fn of_cache() -> Self {
        Self {
            network: LinkSettings {
                delay_min_us: 2 * MILLISECOND_US,
                delay_max_us: 6 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            transport: Transport::Streams,
            own: AnyConfig::from(CacheConfig::default()),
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
        matches!(ask.get::<Operation>(), Some(operation) if own(config).has(*operation))
    }

    settings_and_bugs!(cache, cache_mut);

    fn request_forms(&self, _: &LabConfig) -> &'static [(&'static str, &'static str)] {
        &[
            ("read", "x"),
            ("write", "x 1"),
            ("cas", "x 0 1"),
            ("own", "x"),
            ("evict", "x"),
            ("flush", "x"),
        ]
    }

    fn last_aspect(&self, config: &LabConfig) -> u8 {
        config.cache().map_or(0, |cache| cache.lines.saturating_sub(1))
    }

    fn table(&self) -> Table {
        crate::TABLE
    }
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
        CacheCheck::watched().map(Check::from).collect()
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
        if let Some(seated) = payload.get::<Seated>() {
            view.homes = (seated.from_home, seated.to_home);
        }
        Some(AnyMessageView::from(view))
    }

    fn about(&self, payload: &Payload) -> Option<About> {
        about(payload.cache_packet()?)
    }

    fn parse_request(&self, verb: &str, arguments: &str) -> Option<AnyRequest> {
        access(verb, &Vec::from_iter(arguments.split_whitespace())).map(Into::into)
    }

    fn request_of(&self, bytes: &[u8]) -> Option<Rc<dyn LabRequest>> {
        decoded::<Operation>(bytes)
    }
}

/// Parses an operation of a processor.
fn access(verb: &str, words: &[&str]) -> Option<Operation> {
    Some(match (verb, words) {
        ("read", [address]) => Operation::Read(address.parse().ok()?),
        ("write", [address, value]) => Operation::Write(address.parse().ok()?, value.parse().ok()?),
        ("cas", [address, old, new]) => {
            Operation::CompareAndSwap(address.parse().ok()?, old.parse().ok()?, new.parse().ok()?)
        }
        ("own", [line]) => Operation::Own(line.parse().ok()?),
        ("evict", [line]) => Operation::Evict(line.parse().ok()?),
        ("flush", [line]) => Operation::Flush(line.parse().ok()?),
        _ => return None,
    })
}
