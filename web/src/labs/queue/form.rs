//! The queue lab's forms, for a new run and for a message to put, and its quiz.

use lockstep_core::lab::config::{Field, LONGEST_TEXT};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::labs::queue::config::{LOAD_UNTIL_US, MAX_CLIENTS, MAX_GROUPS, TIMES, WORK_US};
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::bug::Bug;
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::labs::queue::protocol::record::Draft;
use lockstep_core::labs::queue::protocol::ring::MAX_BROKERS;
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use yew::prelude::*;

use crate::shared::ui::form::{Fault, Measure};
use crate::shared::words::{Language, text, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{LabForm, Parts};
use crate::tools::new_run::table::Row;
use crate::tools::quiz::LabQuiz;

pub(crate) struct BrokersForm;

pub(crate) static FORM: BrokersForm = BrokersForm;

const BROKERS: Bounds = Bounds::new(1, MAX_BROKERS as u64);
const MEMBERS: Bounds = Bounds::new(0, BROKERS.high);
/// The bounds of the mean time between two messages of a producer.
const LOAD_US: Bounds = Bounds::new(MILLISECOND_US, 60 * SECOND_US);

const ROWS: &[Row] = &[
    Row::number("brokers", Measure::Count, BROKERS, |it| Some(&mut it.queue_mut()?.brokers))
        .label(text!("brokers"))
        .hint(text!("Brokers store and deliver messages. Each owns a part of the hash ring.")),
    Row::number("members", Measure::Count, MEMBERS, |it| Some(&mut it.queue_mut()?.members))
        .label(text!("initially on the ring"))
        .hint(text!(
            "Brokers that start on the ring, counting from n1. You can add the others later. 0: \
             all."
        ))
        .checked(|new_run, members| {
            let brokers = new_run.row_value("brokers")?;
            (members > brokers).then_some(Fault::OutOfBounds(0, brokers))
        }),
    Row::count("consumers", 0, MAX_CLIENTS, |it| Some(&mut it.queue_mut()?.consumers))
        .label(text!("consumers"))
        .hint(text!("Each consumer processes one message at a time.")),
    Row::count("producers", 0, MAX_CLIENTS, |it| Some(&mut it.queue_mut()?.producers))
        .label(text!("producers"))
        .hint(text!(
            "Producers send (put) messages, and retry each one until a broker acknowledges it."
        )),
    Row::number("puts", Measure::Time, LOAD_US, |it| Some(&mut it.load_us))
        .label(text!("a message every"))
        .hint(text!(
            "How often a producer sends a message automatically. Empty: only when you tell it to."
        ))
        .optional(),
    Row::count("groups", 0, MAX_GROUPS, |it| Some(&mut it.queue_mut()?.load.groups))
        .label(text!("groups", context = "of a queue's messages"))
        .hint(text!("Half of the automatic messages belong to this many groups. 0: none does."))
        .only_if(has_load),
    Row::number("puts-until", Measure::Time, LOAD_UNTIL_US, |it| {
        Some(&mut it.queue_mut()?.load.until_us)
    })
    .label(text!("messages until"))
    .hint(text!("The time at which the automatic messages end. Empty: never."))
    .optional()
    .only_if(has_load),
    Row::number("work-min", Measure::Time, WORK_US, |it| Some(&mut it.queue_mut()?.work_us.0))
        .label(text!("shortest job"))
        .hint(text!("The shortest time a consumer takes to process a message.")),
    Row::number("work-max", Measure::Time, WORK_US, |it| Some(&mut it.queue_mut()?.work_us.1))
        .label(text!("longest job"))
        .hint(text!(
            "The longest time. A job that outlasts the visibility timeout is processed twice."
        ))
        .checked(|new_run, longest| {
            (longest < new_run.row_value("work-min")?).then_some(Fault::BelowItsLower)
        }),
    Row::switch("ledger", |it| Some(&mut it.queue_mut()?.ledger)).label(text!("ledger")).hint(
        text!(
            "Records the effect of each job, such as a payment, so you can see what happened twice."
        ),
    ),
];

fn has_load(new_run: &NewRun) -> bool {
    new_run.row_value("puts").is_some()
}

impl LabQuiz for BrokersForm {
    fn guessed(&self) -> Vec<AnyBug> {
        GUESSED.map(AnyBug::from).into()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        self.usual_with(bug)
    }
}

impl LabForm for BrokersForm {
    fn has_disks(&self) -> bool {
        true
    }

    fn has_clients(&self, _: &NewRun) -> bool {
        true
    }

    /// Leaves out the clients' fields but the producers' timeout. The table has their load.
    fn has(&self, field: Field) -> bool {
        !matches!(field, Field::Retry | Field::Load)
    }

    /// Adds a load, so that there is something to see.
    fn default_config(&self) -> LabConfig {
        LabConfig { load_us: Some(100 * MILLISECOND_US), ..LabConfig::default_of(Lab::Queue) }
    }

    fn table(&self) -> &'static [Row] {
        ROWS
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        language.queue_effect(field)
    }

    fn presets(&self, parts: &Parts<'_>) -> Html {
        let language = parts.page.language;
        let effect = tr!(
            language,
            "Three brokers with a service time finish over 1,000 messages a second each, for 30 s. \
             Raise the load until they saturate, and then add a spare one.",
        );
        let like = NewRun { seed: parts.new_run.seed, ..NewRun::of(&LabConfig::of_load_test()) };
        parts.preset("about-load-test", [tr!(language, "Load test"), effect], like)
    }

    fn sections(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let language = parts.page.language;
        let nodes = parts.section().all_rows().transport();
        Html::from_iter([
            nodes.titled("queue", tr!(language, "Nodes and workload")),
            parts
                .section()
                .settings(Lab::Queue)
                .titled("switches", tr!(language, "Queue settings")),
        ])
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        tr!(language, "Planted bugs in the queue")
    }
}

/// The bugs of the quiz: those that a player can expose by hand.
const GUESSED: [Bug; 10] = [
    Bug::OneCopyEnough,
    Bug::LeaverTakesAll,
    Bug::AckOnDelivery,
    Bug::NeverReclaimed,
    Bug::ExtensionIgnored,
    Bug::AckNotCopied,
    Bug::NeverGivenBack,
    Bug::NextAfterTimeout,
    Bug::BackOfLine,
    Bug::DedupUntilDone,
];

/// The bugs of the quiz, grouped by subject.
pub(super) const AREAS: [&[Bug]; 3] = [
    &[Bug::OneCopyEnough, Bug::AckNotCopied, Bug::NeverGivenBack],
    &[Bug::LeaverTakesAll, Bug::AckOnDelivery, Bug::NeverReclaimed, Bug::ExtensionIgnored],
    &[Bug::NextAfterTimeout, Bug::BackOfLine, Bug::DedupUntilDone],
];

/// A message for a producer to put, as entered so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutForm {
    pub producer: NodeId,
    pub body: String,
    /// The message's group; empty for none.
    pub group: String,
    /// The number of times that the message is put.
    pub times: String,
    /// The duration of the job, in milliseconds; empty for the run's default.
    pub work: String,
    pub work_outcome: WorkOutcome,
}

/// The result of a consumer's processing of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WorkOutcome {
    #[default]
    Works,
    FailsOnce,
    Fails,
    /// The consumer crashes.
    Kills,
}

impl WorkOutcome {
    /// All outcomes, in the order of the menu.
    pub const ALL: [Self; 4] = [Self::Works, Self::FailsOnce, Self::Fails, Self::Kills];
}

impl PutForm {
    /// Creates the form for one message without a group.
    #[must_use]
    pub fn of(producer: NodeId) -> Self {
        let (group, work, work_outcome) = (String::new(), String::new(), WorkOutcome::default());
        Self { producer, body: "job".to_owned(), group, times: "1".to_owned(), work, work_outcome }
    }

    /// Returns the producer's order, or `None` while an entry is invalid.
    #[must_use]
    pub fn order(&self) -> Option<Request> {
        let is_short = |text: &String| text.len() as u64 <= LONGEST_TEXT;
        let times = self
            .times
            .trim()
            .parse()
            .ok()
            .filter(|times: &u16| TIMES.contains(u64::from(*times)))?;
        let work = self.work.trim();
        let work_us = match work.parse::<u64>() {
            _ if work.is_empty() => None,
            Ok(work_ms) => Some(work_ms.checked_mul(MILLISECOND_US)?),
            Err(_) => return None,
        };
        let group = self.group.trim().to_owned();
        let draft = Draft {
            body: self.body.clone(),
            group: (!group.is_empty()).then_some(group),
            work_us,
            fails: match self.work_outcome {
                WorkOutcome::FailsOnce => 1,
                WorkOutcome::Fails => u8::MAX,
                WorkOutcome::Works | WorkOutcome::Kills => 0,
            },
            kills: self.work_outcome == WorkOutcome::Kills,
        };
        let fits = is_short(&draft.body)
            && draft.group.as_ref().is_none_or(is_short)
            && work_us.is_none_or(|work_us| WORK_US.contains(work_us));
        fits.then_some(Request::Put(draft, times))
    }
}
