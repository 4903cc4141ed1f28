//! What a new run of this lab is set up with, as it is typed.

use lockstep_core::lab::Lab;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::detectors::DetectorConfig;
use lockstep_core::labs::detectors::config::NODES;
use lockstep_core::labs::detectors::protocol::bug::Bug;
use lockstep_core::registry::OwnConfig;
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Measure, Measured};
use crate::shared::words::{Language, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{self, LabForm, Parts, Value};
use crate::tools::quiz::LabQuiz;
use lockstep_core::lab::Session;

/// The form of a new run of this lab.
pub(crate) struct DetectorsForm;

/// How a new run of this lab is set up.
pub(crate) static FORM: DetectorsForm = DetectorsForm;

/// What the number of nodes is read as.
const COUNT: Blank = Blank::Own(Measured {
    measure: Measure::Count,
    low: NODES.low.cast_signed(),
    high: NODES.high.cast_signed(),
});

/// The bugs that can be found by playing: each shows where one would look for it.
const GUESSED: [Bug; 9] = [
    Bug::WaitsForSecondBeat,
    Bug::BlamesOthers,
    Bug::LateBeatRevives,
    Bug::DeafToRefutation,
    Bug::SilentToFailed,
    Bug::RefutesEqual,
    Bug::HelperKeepsAck,
    Bug::HearsayRevives,
    Bug::RestartUnheard,
];

/// What the rules are about that are to be found.
pub(super) const AREAS: [&[Bug]; 3] = [
    &[Bug::WaitsForSecondBeat, Bug::BlamesOthers, Bug::LateBeatRevives],
    &[Bug::DeafToRefutation, Bug::SilentToFailed, Bug::RefutesEqual, Bug::HelperKeepsAck],
    &[Bug::HearsayRevives, Bug::RestartUnheard],
];

impl LabQuiz for DetectorsForm {
    fn guessed(&self) -> Vec<AnyBug> {
        GUESSED.map(AnyBug::Detector).into()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        let mut config = self.usual();
        config.plant(bug).expect("it is a bug of this lab");
        config
    }
}

impl LabForm for DetectorsForm {
    fn has_disks(&self) -> bool {
        true
    }

    fn usual(&self) -> LabConfig {
        LabConfig::usual(Lab::Detectors)
    }

    fn written(&self, config: &LabConfig) -> Option<Own> {
        let nodes = config.detectors().map_or(0, |own| own.nodes);
        Some(Own::new(COUNT.write(nodes.into())))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let nodes = new_run.own::<String>()?;
        let nodes = u8::try_from(COUNT.read(nodes).ok()?).ok()?;
        // Settings and bugs are typed and ticked as those of every lab are.
        config.own = OwnConfig::Detectors(DetectorConfig { nodes, ..DetectorConfig::default() });
        Some(())
    }

    /// Nobody waits for an answer here.
    fn has(&self, field: Field) -> bool {
        field != Field::RequestTimeout
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        let is_delay = matches!(field, Field::DelayMax);
        is_delay.then(|| tr!(
            language,
            "The longest message delay. A detector that waits less than this mistakes live nodes \
             for dead ones.",
        ))
    }

    fn values(&self, language: Language, new_run: &NewRun) -> Vec<Value> {
        let name = tr!(language, "nodes");
        new_run
            .own::<String>()
            .map(|it| lab::number(language, name, it, COUNT))
            .into_iter()
            .collect()
    }

    fn rows(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let Some(nodes) = parts.new_run.own::<String>() else { return Html::default() };
        let language = parts.page.language;
        let fault = COUNT.read(nodes).err();
        let about = "about-nodes".to_owned();
        let set = parts.set(|new_run, text| new_run.own = Some(Own::new(text)));
        let named = Some(("nodes".to_owned(), about.clone()));
        let control = numbers::number(language, COUNT, nodes, fault, named, set);
        let name = tr!(language, "nodes");
        let effect = tr!(language, "Each node monitors all the others.").to_owned();
        let row = parts.described(about, name, control, (parts.fault(COUNT, fault), None), effect);
        let settings = parts.new_run.own_settings.iter();
        let is_wrong = fault.is_some() || parts.new_run.is_own_wrong();
        html! {
            <details key="detectors" open=true>
                <summary class={is_wrong.then_some("wrong")}>
                    { tr!(language, "Nodes and detectors") }
                </summary>
                <div class="numbers-form">
                    { row }
                    { parts.transport() }
                    { for settings.map(|(setting, _)| parts.setting(*setting)) }
                </div>
            </details>
        }
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        tr!(language, "Planted detector bugs")
    }
}
