//! What a new run of the queue lab is set up with, as it is typed; and a message that a producer of
//! a run that is under way is to put, as a person puts it together.

use lockstep_core::lab::Lab;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;
use lockstep_core::lab::config::LONGEST_TEXT;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::brokers::BrokerConfig;
use lockstep_core::labs::brokers::config::{MAX_CLIENTS, TIMES, WORK_US};
use lockstep_core::labs::brokers::protocol::bug::Bug;
use lockstep_core::labs::brokers::protocol::message::Order;
use lockstep_core::labs::brokers::protocol::record::Draft;
use lockstep_core::labs::brokers::protocol::ring::MAX_BROKERS;
use lockstep_core::registry::OwnConfig;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::MILLISECOND_US;
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Fault, Measure, Measured};
use crate::shared::words::Language;
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{self, LabForm, Parts, Value};
use crate::tools::quiz::LabQuiz;
use lockstep_core::lab::Session;

/// The form of a new run of the queue.
pub(crate) struct BrokersForm;

/// How a new run of this lab is set up.
pub(crate) static FORM: BrokersForm = BrokersForm;

/// A number that only queue labs have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueBlank {
    /// How many brokers.
    Brokers,
    /// How many of them belong to the ring at first.
    Members,
    /// How many consumers.
    Consumers,
    /// How many producers.
    Producers,
    /// The mean time between two messages of a producer.
    Load,
    /// The shortest time that work takes.
    WorkMin,
    /// The longest.
    WorkMax,
}

impl QueueBlank {
    /// Every one, in the order of the form.
    pub const ALL: [Self; 7] = [
        Self::Brokers,
        Self::Members,
        Self::Consumers,
        Self::Producers,
        Self::Load,
        Self::WorkMin,
        Self::WorkMax,
    ];

    /// Its name in the form.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Brokers => "brokers",
            Self::Members => "members",
            Self::Consumers => "consumers",
            Self::Producers => "producers",
            Self::Load => "puts",
            Self::WorkMin => "work-min",
            Self::WorkMax => "work-max",
        }
    }

    /// What it is read as.
    const fn blank(self) -> Blank {
        let (measure, low, high) = match self {
            Self::Brokers => (Measure::Count, 1, MAX_BROKERS as i64),
            Self::Members => (Measure::Count, 0, MAX_BROKERS as i64),
            Self::Consumers | Self::Producers => (Measure::Count, 0, MAX_CLIENTS as i64),
            Self::Load => (Measure::Time, 1_000, 60_000_000),
            Self::WorkMin | Self::WorkMax => {
                (Measure::Time, WORK_US.low.cast_signed(), WORK_US.high.cast_signed())
            }
        };
        Blank::Own(Measured { measure, low, high })
    }
}

/// What only a queue lab has, as it is typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueForm {
    /// The numbers, in the order of [`QueueBlank::ALL`]. Nothing for the load: producers put only
    /// what they are told.
    texts: [String; 7],
    /// Whether there is a ledger.
    ledger: bool,
}

impl QueueForm {
    fn of(config: &LabConfig, own: &BrokerConfig) -> Self {
        let count = |count: u8| i64::from(count);
        let time = u64::cast_signed;
        let values = [
            Some(count(own.brokers)),
            Some(count(own.members)),
            Some(count(own.consumers)),
            Some(count(own.producers)),
            config.load_us.map(time),
            Some(time(own.work_us.0)),
            Some(time(own.work_us.1)),
        ];
        let text = |place: usize| {
            let value = values[place];
            value.map_or(String::new(), |value| QueueBlank::ALL[place].blank().write(value))
        };
        Self { texts: [0, 1, 2, 3, 4, 5, 6].map(text), ledger: own.ledger }
    }

    /// The same with another text in one place.
    #[cfg(test)]
    pub(super) fn with(&self, place: usize, text: &str) -> Self {
        let mut form = self.clone();
        text.clone_into(&mut form.texts[place]);
        form
    }

    fn text(&self, number: QueueBlank) -> &str {
        &self.texts[number as usize]
    }

    /// A number; nothing where there is no load.
    fn number(&self, number: QueueBlank) -> Result<Option<i64>, Fault> {
        let text = self.text(number).trim();
        if text.is_empty() && number == QueueBlank::Load {
            return Ok(None);
        }
        let value = number.blank().read(text)?;
        let shortest = || self.number(QueueBlank::WorkMin).ok().flatten();
        let brokers = || self.number(QueueBlank::Brokers).ok().flatten();
        if number == QueueBlank::Members
            && let Some(brokers) = brokers().filter(|brokers| value > *brokers)
        {
            return Err(Fault::OutOfBounds(0, brokers));
        }
        if number == QueueBlank::WorkMax && shortest().is_some_and(|low| value < low) {
            return Err(Fault::BelowItsLower);
        }
        Ok(Some(value))
    }

    fn config(&self) -> Option<(BrokerConfig, Option<u64>)> {
        let number = |number| self.number(number).ok();
        let count = |blank| u8::try_from(number(blank)??).ok();
        let time = |blank| Some(number(blank)??.unsigned_abs());
        let own = BrokerConfig {
            brokers: count(QueueBlank::Brokers)?,
            members: count(QueueBlank::Members)?,
            consumers: count(QueueBlank::Consumers)?,
            producers: count(QueueBlank::Producers)?,
            ledger: self.ledger,
            work_us: (time(QueueBlank::WorkMin)?, time(QueueBlank::WorkMax)?),
            // Settings and bugs are typed and ticked as those of every lab are.
            ..BrokerConfig::default()
        };
        Some((own, number(QueueBlank::Load)?.map(i64::unsigned_abs)))
    }
}

impl LabQuiz for BrokersForm {
    fn guessed(&self) -> Vec<AnyBug> {
        GUESSED.map(AnyBug::Broker).into()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        let mut config = self.usual();
        config.plant(bug).expect("it is a bug of this lab");
        config
    }
}

impl LabForm for BrokersForm {
    fn has_disks(&self) -> bool {
        true
    }

    /// Producers put a message now and then: there is something to see.
    fn usual(&self) -> LabConfig {
        LabConfig { load_us: Some(100 * MILLISECOND_US), ..LabConfig::usual(Lab::Brokers) }
    }

    fn written(&self, config: &LabConfig) -> Option<Own> {
        config.brokers().map(|own| Own::new(QueueForm::of(config, own)))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let form = new_run.own::<QueueForm>()?;
        let (own, load_us) = form.config()?;
        (config.own, config.load_us) = (OwnConfig::Brokers(own), load_us);
        Some(())
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        language.queue_effect(field)
    }

    fn values(&self, language: Language, new_run: &NewRun) -> Vec<Value> {
        let Some(form) = new_run.own::<QueueForm>() else { return Vec::new() };
        let number = |it: QueueBlank| {
            lab::number(language, language.queue_number(it)[0], form.text(it), it.blank())
        };
        let ledger = lab::switch(language, language.queue_ledger()[0], form.ledger);
        QueueBlank::ALL.into_iter().map(number).chain([ledger]).collect()
    }

    fn rows(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let Some(form) = parts.new_run.own::<QueueForm>() else { return Html::default() };
        let is_wrong = QueueBlank::ALL.into_iter().any(|number| form.number(number).is_err());
        let language = parts.page.language;
        let settings = parts.new_run.own_settings.iter();
        html! {
            <>
                <details key="queue" open=true>
                    <summary class={is_wrong.then_some("wrong")}>{ language.queue_lab() }</summary>
                    <div class="numbers-form">
                        { for QueueBlank::ALL.into_iter().map(|one| number_row(parts, form, one)) }
                        { ledger_row(parts, form) }
                        { parts.transport() }
                    </div>
                </details>
                <details key="switches" open=true>
                    <summary class={parts.new_run.is_own_wrong().then_some("wrong")}>
                        { language.queue_switches() }
                    </summary>
                    <div class="numbers-form">
                        { for settings.map(|(setting, _)| parts.setting(*setting)) }
                    </div>
                </details>
            </>
        }
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        language.queue_rules()
    }
}

/// The bugs that can be found by playing: each shows where one would look for it.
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

/// What the rules are about that are to be found.
pub(super) const AREAS: [&[Bug]; 3] = [
    &[Bug::OneCopyEnough, Bug::AckNotCopied, Bug::NeverGivenBack],
    &[Bug::LeaverTakesAll, Bug::AckOnDelivery, Bug::NeverReclaimed, Bug::ExtensionIgnored],
    &[Bug::NextAfterTimeout, Bug::BackOfLine, Bug::DedupUntilDone],
];

fn number_row(parts: &Parts<'_>, form: &QueueForm, number: QueueBlank) -> Html {
    let language = parts.page.language;
    let [words, effect] = language.queue_number(number);
    let (blank, name) = (number.blank(), number.name());
    let about = format!("about-{name}");
    let fault = form.number(number).err();
    let set = parts.set(move |new_run, text| {
        new_run.change_own(|form: &mut QueueForm| form.texts[number as usize] = text);
    });
    let named = Some((name.to_owned(), about.clone()));
    let control = numbers::number(language, blank, form.text(number), fault, named, set);
    let (low, high) = blank.bounds();
    let effect = language.with_aside(&effect, &language.bounds(blank.measure(), low, high));
    parts.described(about, words, control, (parts.fault(blank, fault), None), effect)
}

fn ledger_row(parts: &Parts<'_>, form: &QueueForm) -> Html {
    let [name, effect] = parts.page.language.queue_ledger();
    let about = "about-ledger".to_owned();
    let change = parts.change(|new_run, input| {
        new_run.change_own(|form: &mut QueueForm| form.ledger = input.checked());
    });
    let control = html! {
        <input
            type="checkbox"
            name="ledger"
            aria-describedby={about.clone()}
            checked={form.ledger}
            oninput={change}
        />
    };
    parts.described(about, name, control, (None, None), effect.to_owned())
}

/// A message that a producer is to put, as it is typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutForm {
    /// The producer.
    pub producer: NodeId,
    /// What the message says.
    pub body: String,
    /// Its group; nothing for none.
    pub group: String,
    /// How many times it is put.
    pub times: String,
    /// How long the work takes, in milliseconds; nothing for as long as usual.
    pub work: String,
    /// What the consumer does with it.
    pub work_outcome: WorkOutcome,
}

/// What a consumer does with a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WorkOutcome {
    /// It does the work.
    #[default]
    Works,
    /// It fails the first time.
    FailsOnce,
    /// It always fails.
    Fails,
    /// It crashes.
    Kills,
}

impl WorkOutcome {
    /// Every one, in the order in which they are offered.
    pub const ALL: [Self; 4] = [Self::Works, Self::FailsOnce, Self::Fails, Self::Kills];
}

impl PutForm {
    /// One message without a group.
    #[must_use]
    pub fn of(producer: NodeId) -> Self {
        let (group, work, work_outcome) = (String::new(), String::new(), WorkOutcome::default());
        Self { producer, body: "job".to_owned(), group, times: "1".to_owned(), work, work_outcome }
    }

    /// What the producer is asked; nothing while something is wrong with it.
    #[must_use]
    pub fn order(&self) -> Option<Order> {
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
        fits.then_some(Order::Put(draft, times))
    }
}
