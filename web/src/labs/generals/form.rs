//! The form for a new run of the two generals, and their quiz.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::labs::generals::config::HOUR_US;
use lockstep_core::labs::generals::ext::*;
use lockstep_core::labs::generals::protocol::rules::Bug;

use crate::shared::ui::form::Measure;
use crate::shared::words::{Language, text};
use crate::tools::new_run::lab::LabForm;
use crate::tools::new_run::table::Row;
use crate::tools::quiz::LabQuiz;

pub(crate) struct GeneralsForm;

pub(crate) static FORM: GeneralsForm = GeneralsForm;

const ROWS: &[Row] =
    &[Row::number("hour", Measure::Time, HOUR_US, |it| Some(&mut it.generals_mut()?.hour_us))
        .label(text!("attack time"))
        .hint(text!(
            "When both generals plan to attack. Messages that arrive after that are too late."
        ))];

impl LabQuiz for GeneralsForm {
    fn guessed(&self) -> Vec<AnyBug> {
        Bug::ALL.map(AnyBug::from).into()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        self.usual_with(bug)
    }
}

impl LabForm for GeneralsForm {
    fn default_config(&self) -> LabConfig {
        LabConfig::default_of(Lab::Generals)
    }

    fn table(&self) -> &'static [Row] {
        ROWS
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        language.generals_effect(field)
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        language.generals_bugs()
    }
}
