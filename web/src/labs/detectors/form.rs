//! The form for a new run of the failure detectors, and their quiz.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::labs::detectors::config::NODES;
use lockstep_core::labs::detectors::ext::*;
use lockstep_core::labs::detectors::protocol::bug::Bug;
use yew::prelude::*;

use crate::shared::ui::form::Measure;
use crate::shared::words::{Language, text, tr};
use crate::tools::new_run::lab::{LabForm, Parts};
use crate::tools::new_run::table::Row;
use crate::tools::quiz::LabQuiz;

pub(crate) struct DetectorsForm;

pub(crate) static FORM: DetectorsForm = DetectorsForm;

const ROWS: &[Row] =
    &[Row::number("nodes", Measure::Count, NODES, |it| Some(&mut it.detectors_mut()?.nodes))
        .label(text!("nodes"))
        .hint(text!("Each node monitors all the others."))
        .without_bounds()];

/// The bugs of the quiz: those that a player can expose by hand.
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

/// The bugs of the quiz, grouped by subject.
pub(super) const AREAS: [&[Bug]; 3] = [
    &[Bug::WaitsForSecondBeat, Bug::BlamesOthers, Bug::LateBeatRevives],
    &[Bug::DeafToRefutation, Bug::SilentToFailed, Bug::RefutesEqual, Bug::HelperKeepsAck],
    &[Bug::HearsayRevives, Bug::RestartUnheard],
];

impl LabQuiz for DetectorsForm {
    fn guessed(&self) -> Vec<AnyBug> {
        GUESSED.map(AnyBug::from).into()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        self.usual_with(bug)
    }
}

impl LabForm for DetectorsForm {
    fn has_disks(&self) -> bool {
        true
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::default_of(Lab::Detectors)
    }

    fn table(&self) -> &'static [Row] {
        ROWS
    }

    /// Leaves out the request timeout, because this lab has no clients.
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

    fn sections(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let section = parts.section().all_rows().transport().settings(Lab::Detectors);
        section.titled("detectors", tr!(parts.page.language, "Nodes and detectors"))
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        tr!(language, "Planted detector bugs")
    }
}
