//! The queue lab's `Schema` and `Runtime`: the glue that connects its `protocol` and `checks` to
//! the lab framework. The lab has no Raft servers.

use super::QueueConfig;
use super::answers::{answer, answer_in_run, check_subject, named, topics};
use super::fields::packet_fields;
use super::messages::{about, packet_view};
use super::meter::QueueMeter;
use crate::check::Check;
use crate::lab::about::{About, Field};
use crate::lab::config::{ConfigProblem, Constraint};
use crate::lab::machine::{AnyActor, AnyRequest, Payload};
use crate::lab::metrics::Meter;
use crate::lab::monitor::AnyMonitor;
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::lab::parts::{Runtime, Schema, settings_and_bugs};
use crate::lab::query::{Subject, Topic, Witness};
use crate::lab::{Lab, LabConfig, LabView, Names};
use crate::labs::queue::checks::{QueueCheck, QueueMonitor};
use crate::registry::messages::AnyMessageView;

/// The queue lab's part.
#[derive(Debug)]
pub struct QueueRuntime;

/// The instance of this lab's part.
pub static RUNTIME: QueueRuntime = QueueRuntime;

/// The queue lab's setup.
#[derive(Debug)]
pub struct QueueSchema;

/// The instance of this lab's setup.
pub static SCHEMA: QueueSchema = QueueSchema;

pub(super) fn own(config: &LabConfig) -> &QueueConfig {
    config.queue().expect("it is a queue lab")
}

impl Schema for QueueSchema {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::of_brokers()
    }

    fn names(&self, config: &LabConfig) -> Names {
        own(config).names()
    }

    fn shared_fields(&self) -> Vec<&'static str> {
        vec!["disk", "request_timeout", "load"]
    }

    fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        config.check_unused(&self.default_config(), |plain| {
            (plain.sync_min_us, plain.sync_max_us) = (config.sync_min_us, config.sync_max_us);
            (plain.request_timeout_us, plain.load_us) = (config.request_timeout_us, config.load_us);
        })?;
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

    fn has(&self, config: &LabConfig, ask: &AnyRequest) -> bool {
        matches!(ask, AnyRequest::Queue(order) if own(config).has(order))
    }

    settings_and_bugs!(Queue, queue, queue_mut);
}

impl Runtime for QueueRuntime {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn actors(&self, config: &LabConfig) -> Vec<AnyActor> {
        let nodes = config.broker_nodes().into_iter();
        nodes.map(|node| AnyActor::Own(Box::new(node))).collect()
    }

    fn monitor(&self, _: &LabConfig) -> Option<Box<dyn AnyMonitor>> {
        Some(Box::new(QueueMonitor::default()))
    }

    fn meter(&self) -> Option<Box<dyn Meter>> {
        Some(Box::new(QueueMeter::default()))
    }

    fn checks(&self) -> Vec<Check> {
        QueueCheck::ALL.map(Check::Queue).into()
    }

    fn answer(&self, view: &LabView, word: &str, about: &[&str]) -> Option<String> {
        answer(view, word, about)
    }

    fn answer_in_run(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        answer_in_run(run, word, about)
    }

    fn named(&self, view: &LabView) -> Vec<String> {
        named(view)
    }

    fn fields(&self, payload: &Payload, names: Names) -> Vec<Field> {
        if let Payload::Queue(packet) = payload { packet_fields(packet, names) } else { Vec::new() }
    }

    fn message(&self, payload: &Payload, names: Names) -> Option<AnyMessageView> {
        let Payload::Queue(packet) = payload else { return None };
        Some(AnyMessageView::Packet(packet_view(packet, names)))
    }

    fn about(&self, payload: &Payload) -> Option<About> {
        if let Payload::Queue(packet) = payload { about(packet) } else { None }
    }
}
