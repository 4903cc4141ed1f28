//! The failure detector lab's `Schema` and `Runtime`: the glue that connects its `protocol` and
//! `checks` to the lab framework. The lab has no Raft servers.

use std::rc::Rc;

use lockstep_framework::check::Check;
use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::config::{ConfigProblem, Constraint};
use lockstep_framework::lab::machine::{AnyActor, AnyRequest, AnyTraceEvent, Payload};
use lockstep_framework::lab::metrics::Meter;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::parts::{Runtime, Schema, Table};
use lockstep_framework::lab::query::{Subject, Topic, Witness};
use lockstep_framework::lab::{Lab, LabConfig, LabView, Names, Session};
use lockstep_framework::registry::commands::{LabRequest, decoded};
use lockstep_framework::registry::view::AnyMessageView;
use lockstep_framework::settings_and_bugs;
use lockstep_kernel::process::NodeId;

use super::DetectorConfig;
use super::answers::{answer, answer_in_run, check_subject, exact_answer, named, topics};
use super::fields::packet_fields;
use super::messages::speech_view;
use super::meter::DetectorMeter;
use super::sweep::sweep;
use crate::checks::{DetectorCheck, DetectorMonitor};
use crate::ext::*;
use crate::protocol::message::{Packet, Request};
use crate::protocol::note::{Evidence, TraceEvent};
use crate::protocol::opinion::Detector;

/// This lab's part.
#[derive(Debug)]
pub struct DetectorsRuntime;

/// The instance of this lab's runtime.
pub static RUNTIME: DetectorsRuntime = DetectorsRuntime;

/// This lab's setup.
#[derive(Debug)]
pub struct DetectorsSetup;

/// The instance of this lab's schema.
pub static SCHEMA: DetectorsSetup = DetectorsSetup;

fn own(config: &LabConfig) -> &DetectorConfig {
    config.detectors().expect("it is a lab of failure detectors")
}

impl Schema for DetectorsSetup {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::of_detectors()
    }

    fn names(&self, config: &LabConfig) -> Names {
        own(config).names()
    }

    fn shared_fields(&self) -> Vec<&'static str> {
        vec!["disk", "load"]
    }

    fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        config.check_unused(&self.default_config(), |plain| {
            (plain.sync_min_us, plain.sync_max_us) = (config.sync_min_us, config.sync_max_us);
            plain.load_us = config.load_us;
        })?;
        own(config).check()
    }

    fn topics(&self) -> Vec<&'static Topic> {
        topics()
    }

    fn check_subject(
        &self,
        _: &LabConfig,
        word: &str,
        subject: Subject,
        name: &str,
    ) -> Result<(), Vec<String>> {
        check_subject(word, subject, name)
    }

    fn has(&self, config: &LabConfig, ask: &AnyRequest) -> bool {
        matches!(ask.get::<Request>(), Some(order) if own(config).has(*order))
    }

    settings_and_bugs!(detectors, detectors_mut);

    fn last_aspect(&self, _: &LabConfig) -> u8 {
        u8::try_from(Detector::ALL.len()).unwrap_or(u8::MAX)
    }

    fn table(&self) -> Table {
        crate::TABLE
    }
}

impl Runtime for DetectorsRuntime {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }

    fn actors(&self, config: &LabConfig) -> Vec<AnyActor> {
        let nodes = config.detector_nodes().into_iter();
        nodes.map(|node| AnyActor::Own(Box::new(node))).collect()
    }

    fn monitor(&self, _: &LabConfig) -> Option<Box<dyn AnyMonitor>> {
        Some(Box::new(DetectorMonitor::default()))
    }

    fn meter(&self) -> Option<Box<dyn Meter>> {
        Some(Box::new(DetectorMeter::default()))
    }

    fn checks(&self) -> Vec<Check> {
        DetectorCheck::ALL.map(Check::from).into()
    }

    fn answer(&self, view: &LabView, word: &str, about: &[&str]) -> Option<String> {
        answer(view, word, about)
    }

    fn answer_in_run(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        answer_in_run(run, word, about)
    }

    fn exact_answer(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        exact_answer(run, word, about)
    }

    fn named(&self, view: &LabView) -> Vec<String> {
        named(view)
    }

    fn silent(&self, note: &AnyTraceEvent) -> Option<NodeId> {
        let Some(TraceEvent::Failed(node, _, Evidence::Silence { .. })) = note.get::<TraceEvent>()
        else {
            return None;
        };
        Some(*node)
    }

    fn fields(&self, payload: &Payload, names: Names) -> Vec<Field> {
        let Some(packet) = payload.get::<Packet>() else { return Vec::new() };
        packet_fields(packet, names)
    }

    /// Measures one step of a sweep of the detectors' settings, on the run's network and faults.
    fn sweep(&self, session: &Session, number: usize) -> Option<(String, u64)> {
        let (dots, percent) = sweep(session, number)?;
        let lines: Vec<String> = dots.iter().map(ToString::to_string).collect();
        Some((lines.join("\n"), percent))
    }

    fn message(&self, payload: &Payload, names: Names) -> Option<AnyMessageView> {
        let packet = payload.get::<Packet>()?;
        Some(AnyMessageView::from(speech_view(packet, names)))
    }

    fn request_of(&self, bytes: &[u8]) -> Option<Rc<dyn LabRequest>> {
        decoded::<Request>(bytes)
    }
}
