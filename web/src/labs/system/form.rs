//! The form for a new run of the whole system, and its quiz.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::labs::cache::config::CACHES;
use lockstep_core::labs::system::SystemConfig;
use lockstep_core::labs::system::config::{MACHINES, Size};
use lockstep_core::labs::system::ext::*;
use lockstep_core::labs::system::protocol::rules::{Bug, Setting};
use lockstep_core::sim::bounds::Bounds;
use yew::prelude::*;

use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Fault, Measure};
use crate::shared::words::{Language, text, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{LabForm, Parts};
use crate::tools::new_run::table::Row;
use crate::tools::quiz::LabQuiz;

pub(crate) struct SystemForm;

pub(crate) static FORM: SystemForm = SystemForm;

/// The bounds of the workers and of the shops. Each has a cache, and there is at least one of each.
const NODES: Bounds = Bounds::new(1, CACHES.high - MACHINES.low - 1);

/// The two counts resize every layer, so `texts` and `read` handle them.
const ROWS: &[Row] = &[
    Row::number("workers", Measure::Count, NODES, |_| None)
        .label(text!("workers"))
        .hint(text!("Workers take orders from the queue and pack them."))
        .without_bounds()
        .checked(|new_run, workers| too_many(new_run, workers, 1)),
    Row::number("shops", Measure::Count, NODES, |_| None)
        .label(text!("shops"))
        .hint(text!("Shops place orders. At most eight machines, workers and shops in total."))
        .without_bounds()
        .checked(|new_run, shops| {
            let workers = Blank::within(Measure::Count, NODES).read(&new_run.own_texts()[0]);
            too_many(new_run, shops, workers.unwrap_or(1))
        }),
];

/// An order that is slow enough to be caught between its sale and its message.
const SLOW_ORDER: &str =
    "lock book x; ask price book; write below 10; work 200ms; read; ask send; repeat after 1s";

/// Returns the fault of a count that exceeds the caches left by the machines and `others`.
fn too_many(new_run: &NewRun, count: i64, others: i64) -> Option<Fault> {
    let machines = new_run.value(Field::Servers).ok().flatten().unwrap_or(0);
    let most = (CACHES.high.cast_signed() - machines - others).max(1);
    (count > most).then_some(Fault::OutOfBounds(1, most))
}

/// Returns the form of a rush that meets all three targets. Keeps the seed.
pub(super) fn with_rush(new_run: &NewRun) -> NewRun {
    let mut config = LabConfig::default_of(Lab::System);
    config.resize_system(Size { machines: 3, workers: 2, shops: 2 });
    config.equip_for_rush();
    config.set(Setting::Rush.into(), 1);
    NewRun { seed: new_run.seed, ..NewRun::of(&config) }
}

impl LabQuiz for SystemForm {
    fn guessed(&self) -> Vec<AnyBug> {
        Bug::ALL.map(AnyBug::from).into()
    }

    /// Uses the same shop for every bug. Packing takes so long that orders are delivered twice.
    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        let mut config = LabConfig::default_of(Lab::System);
        if let (Some(own), Ok(order)) = (config.system_mut(), SLOW_ORDER.parse()) {
            own.locks.scripts = vec![(own.size().workers, order)];
            own.queue.work_us = (700_000, 700_000);
        }
        config.plant(bug).expect("it is a bug of this lab");
        config
    }
}

impl LabForm for SystemForm {
    fn default_config(&self) -> LabConfig {
        LabConfig { load_us: Some(500_000), ..LabConfig::default_of(Lab::System) }
    }

    fn table(&self) -> &'static [Row] {
        ROWS
    }

    fn texts(&self, config: &LabConfig) -> Vec<String> {
        let size = config.system().map(SystemConfig::size);
        size.iter().flat_map(|it| [it.workers, it.shops]).map(|count| count.to_string()).collect()
    }

    /// Carries over the values that only a file can set: items, scripts and workloads.
    fn written(&self, config: &LabConfig) -> Option<Own> {
        let mut rest = config.system()?.clone();
        // The shared form has the bugs.
        rest.bugs.clear();
        rest.locks.bugs.clear();
        rest.cache.bugs.clear();
        rest.queue.bugs.clear();
        rest.detectors.bugs.clear();
        Some(Own::new(rest))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let rest = new_run.own::<SystemConfig>()?;
        let count = |name| u8::try_from(new_run.row_value(name)?).ok();
        let (workers, shops) = (count("workers")?, count("shops")?);
        let (before, size) = (rest.size(), Size { machines: config.servers, workers, shops });
        let own = config.system_mut()?;
        own.clone_from(rest);
        own.queue.members = own.queue.members.min(size.machines);
        // Scripts stay with their clients. Workers are numbered before shops.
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

    /// Leaves out the clients, because workers and shops have their own rows.
    fn has(&self, field: Field) -> bool {
        field != Field::Clients
    }

    fn blank(&self, field: Field) -> Blank {
        if field == Field::Servers {
            Blank::within(Measure::Count, MACHINES)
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

    fn presets(&self, parts: &Parts<'_>) -> Html {
        let language = parts.page.language;
        let effect = tr!(
            language,
            "Two shops, eight items in large stock and a fast network. Customers read prices and \
             order without a pause.",
        );
        parts.preset("about-rush", [tr!(language, "Rush"), effect], with_rush(parts.new_run))
    }

    fn sections(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let section = |lab: &Lab| {
            let is_shop = *lab == Lab::System;
            let section = if is_shop { parts.section().all_rows() } else { parts.section() };
            section.settings(*lab).foldable(lab.name(), parts.page.language.lab(*lab), is_shop)
        };
        [Lab::System].iter().chain(Lab::System.layers()).map(section).collect()
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        tr!(language, "Shop")
    }
}
