//! How a new run of the whole system is set up: who there is, and the settings of every layer.

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::cache::config::CACHES;
use lockstep_core::labs::system::SystemConfig;
use lockstep_core::labs::system::config::{MACHINES, Size};
use lockstep_core::labs::system::protocol::rules::Bug;
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Fault, Measure, Measured};
use crate::shared::words::{Language, Text, text, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{LabForm, Parts, Value};
use crate::tools::quiz::LabQuiz;

/// The form of a new run of this lab.
pub(crate) struct SystemForm;

/// How a new run of this lab is set up.
pub(crate) static FORM: SystemForm = SystemForm;

const fn count(low: u64, high: u64) -> Blank {
    Blank::Own(Measured {
        measure: Measure::Count,
        low: low.cast_signed(),
        high: high.cast_signed(),
    })
}

/// What workers and shops are read as: a cache must be left for one of the other kind.
const NODES: Blank = count(1, CACHES.high - MACHINES.low - 1);
/// The numbers that are typed: each with its name, its label and what it does.
const NUMBERS: [(&str, Text, Text); 2] = [
    ("workers", text!("workers"), text!("Workers take orders from the queue and pack them.")),
    (
        "shops",
        text!("shops"),
        text!("Shops place orders. At most eight machines, workers and shops in total."),
    ),
];
/// An order that is slow enough to be caught between its sale and its message.
const SLOW_ORDER: &str =
    "lock book x; ask price book; write below 10; work 200ms; read; ask send; repeat after 1s";

/// What is set up here alone.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Typed {
    /// What is typed, in the order of [`NUMBERS`].
    pub(super) texts: [String; 2],
    /// What only a file can say comes along: items, scripts, workloads.
    rest: SystemConfig,
}

impl Typed {
    fn size(&self, machines: u8) -> Option<Size> {
        let read = |place: usize| u8::try_from(NODES.read(&self.texts[place]).ok()?).ok();
        Some(Size { machines, workers: read(0)?, shops: read(1)? })
    }
}

impl LabQuiz for SystemForm {
    fn guessed(&self) -> Vec<AnyBug> {
        Bug::ALL.map(AnyBug::Shop).into()
    }

    /// The same shop for every bug. Packing takes so long that orders are delivered twice.
    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        let mut config = LabConfig::usual(Lab::System);
        if let (Some(own), Ok(order)) = (config.system_mut(), SLOW_ORDER.parse()) {
            own.locks.scripts = vec![(own.size().workers, order)];
            own.queue.work_us = (700_000, 700_000);
        }
        config.plant(bug).expect("it is a bug of this lab");
        config
    }
}

impl LabForm for SystemForm {
    fn usual(&self) -> LabConfig {
        LabConfig { load_us: Some(500_000), ..LabConfig::usual(Lab::System) }
    }

    fn written(&self, config: &LabConfig) -> Option<Own> {
        let mut rest = config.system()?.clone();
        // Bugs are ticked as those of every lab are.
        rest.bugs.clear();
        rest.locks.bugs.clear();
        rest.cache.bugs.clear();
        rest.queue.bugs.clear();
        rest.detectors.bugs.clear();
        let Size { workers, shops, .. } = rest.size();
        Some(Own::new(Typed { texts: [workers, shops].map(|count| count.to_string()), rest }))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let typed = new_run.own::<Typed>()?;
        let (before, size) = (typed.rest.size(), typed.size(config.servers)?);
        let own = config.system_mut()?;
        own.clone_from(&typed.rest);
        own.queue.members = own.queue.members.min(size.machines);
        // Scripts stay with their clients, of whom workers are counted first.
        own.locks.scripts.retain_mut(|(client, _)| {
            let Some(shop) = client.checked_sub(before.workers) else {
                return *client < size.workers;
            };
            *client = size.workers + shop;
            shop < size.shops
        });
        config.resize_system(size);
        Some(())
    }

    /// Workers and shops are counted apart.
    fn has(&self, field: Field) -> bool {
        field != Field::Clients
    }

    fn blank(&self, field: Field) -> Blank {
        if field == Field::Servers {
            count(MACHINES.low, MACHINES.high)
        } else {
            Blank::Field(field)
        }
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        match field {
            Field::Servers => Some(tr!(
                language,
                "Each machine runs Raft, locks, a cache, a queue and failure detectors."
            )),
            Field::Load => Some(tr!(
                language,
                "Time between a shop's automatic orders. Leave empty for manual orders only."
            )),
            _ => None,
        }
    }

    fn values(&self, language: Language, new_run: &NewRun) -> Vec<Value> {
        let texts = new_run.own::<Typed>().into_iter().flat_map(|typed| &typed.texts);
        let names = NUMBERS.map(|(_, name, _)| language.translate(name).to_owned());
        names.into_iter().zip(texts.cloned()).collect()
    }

    fn rows(&self, parts: &Parts<'_>, _: &Session) -> Html {
        [Lab::System].iter().chain(Lab::System.layers()).map(|lab| section(parts, *lab)).collect()
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        tr!(language, "Shop")
    }
}

/// The settings of the shop, or of a layer.
fn section(parts: &Parts<'_>, lab: Lab) -> Html {
    let all = parts.new_run.own_settings.iter().map(|(setting, _)| *setting);
    let settings = all.filter(|setting| setting.lab() == lab);
    let is_wrong = settings.clone().any(|setting| parts.new_run.setting(setting).is_err());
    let typed = parts.new_run.own::<Typed>().filter(|_| lab == Lab::System);
    let counts =
        typed.into_iter().flat_map(|typed| [0, 1].map(|place| number(parts, typed, place)));
    html! {
        <details key={lab.name()} open={lab == Lab::System}>
            <summary class={is_wrong.then_some("wrong")}>{ parts.page.language.lab(lab) }</summary>
            <div class="numbers-form">
                { for counts.chain(settings.map(|setting| parts.setting(setting))) }
            </div>
        </details>
    }
}

fn number(parts: &Parts<'_>, typed: &Typed, place: usize) -> Html {
    let (language, (name, label, effect)) = (parts.page.language, NUMBERS[place]);
    let machines = parts.new_run.value(Field::Servers).ok().flatten().unwrap_or(0);
    // Workers leave room for one shop, and shops have what workers leave.
    let others = if place == 0 { 1 } else { NODES.read(&typed.texts[0]).unwrap_or(1) };
    let most = (CACHES.high.cast_signed() - machines - others).max(1);
    let fault = NODES
        .read(&typed.texts[place])
        .map_or_else(Some, |count| (count > most).then_some(Fault::OutOfBounds(1, most)));
    let set = parts.set(move |new_run, text| {
        new_run.change_own(|typed: &mut Typed| typed.texts[place] = text)
    });
    let about = format!("about-{name}");
    let control = numbers::number(
        language,
        NODES,
        &typed.texts[place],
        fault,
        Some((name.to_owned(), about.clone())),
        set,
    );
    parts.described(
        about,
        language.translate(label),
        control,
        (parts.fault(NODES, fault), None),
        language.translate(effect).to_owned(),
    )
}
