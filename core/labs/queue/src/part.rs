//! The queue lab's `Schema` and `Runtime`: the glue that connects its `protocol` and `checks` to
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
use lockstep_framework::lab::query::{Subject, Topic, Witness};
use lockstep_framework::lab::{Lab, LabConfig, LabView, Names};
use lockstep_framework::registry::commands::{LabRequest, decoded};
use lockstep_framework::registry::requests;
use lockstep_framework::registry::view::AnyMessageView;
use lockstep_framework::settings_and_bugs;

use super::QueueConfig;
use super::answers::{answer, answer_in_run, check_subject, named, topics};
use super::fields::packet_fields;
use super::messages::{about, packet_view};
use super::meter::QueueMeter;
use crate::checks::{QueueCheck, QueueMonitor};
use crate::ext::*;
use crate::protocol::message::{Packet, Request};
use crate::protocol::record::Draft;

/// The queue lab's part.
#[derive(Debug)]
pub struct QueueRuntime;

/// The instance of this lab's runtime.
pub static RUNTIME: QueueRuntime = QueueRuntime;

/// The queue lab's schema.
#[derive(Debug)]
pub struct QueueSchema;

/// The instance of this lab's schema.
pub static SCHEMA: QueueSchema = QueueSchema;

pub(super) fn own(config: &LabConfig) -> &QueueConfig {
    config.queue().expect("it is a queue lab")
}

impl Schema for QueueSchema {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::of_queue()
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
        matches!(ask.get::<Request>(), Some(order) if own(config).has(order))
    }

    settings_and_bugs!(queue, queue_mut);

    fn request_forms(&self, config: &LabConfig) -> &'static [(&'static str, &'static str)] {
        if own(config).features.manual_consumers {
            &[("put", "job"), ("leave", ""), ("join", ""), ("take", "n1"), ("ack", "")]
        } else {
            &[("put", "job"), ("leave", ""), ("join", "")]
        }
    }

    fn table(&self) -> Table {
        crate::TABLE
    }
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
        QueueCheck::ALL.map(Check::from).into()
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
        if let Some(packet) = payload.get::<Packet>() {
            packet_fields(packet, names)
        } else {
            Vec::new()
        }
    }

    fn message(&self, payload: &Payload, names: Names) -> Option<AnyMessageView> {
        let packet = payload.get::<Packet>()?;
        Some(AnyMessageView::from(packet_view(packet, names)))
    }

    fn about(&self, payload: &Payload) -> Option<About> {
        about(payload.get::<Packet>()?)
    }

    fn parse_request(&self, verb: &str, arguments: &str) -> Option<AnyRequest> {
        let words = Vec::from_iter(arguments.split_whitespace());
        let request = match (verb, &words[..]) {
            ("put", [_, ..]) => {
                Request::Put(Draft { body: words.join(" "), ..Draft::default() }, 1)
            }
            ("leave", []) => Request::Leave,
            ("join", []) => Request::Join,
            ("take", [name]) => Request::Take(requests::server(name)?),
            ("ack", []) => Request::Ack,
            _ => return None,
        };
        Some(request.into())
    }

    fn request_of(&self, bytes: &[u8]) -> Option<Rc<dyn LabRequest>> {
        decoded::<Request>(bytes)
    }
}
