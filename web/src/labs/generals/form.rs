//! How a new run of the two generals is set up: by the hour and the number of confirmations.

use lockstep_core::lab::Lab;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::generals::GeneralsConfig;
use lockstep_core::labs::generals::config::HOUR_US;
use lockstep_core::labs::generals::protocol::rules::Bug;
use lockstep_core::registry::OwnConfig;
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Measure, Measured};
use crate::shared::words::Language;
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{self, LabForm, Parts, Value};
use crate::tools::quiz::LabQuiz;
use lockstep_core::lab::Session;

/// The form of a new run of this lab.
pub(crate) struct GeneralsForm;

/// How a new run of this lab is set up.
pub(crate) static FORM: GeneralsForm = GeneralsForm;

/// The hour, as it is typed.
const HOUR: Blank = Blank::Own(Measured {
    measure: Measure::Time,
    low: HOUR_US.low.cast_signed(),
    high: HOUR_US.high.cast_signed(),
});

impl LabQuiz for GeneralsForm {
    fn guessed(&self) -> Vec<AnyBug> {
        Bug::ALL.map(AnyBug::Generals).into()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        let mut config = self.usual();
        config.plant(bug).expect("it is a bug of this lab");
        config
    }
}

impl LabForm for GeneralsForm {
    fn usual(&self) -> LabConfig {
        LabConfig::usual(Lab::Generals)
    }

    fn written(&self, config: &LabConfig) -> Option<Own> {
        let hour_us = config.generals().map_or(0, |generals| generals.hour_us);
        Some(Own::new(HOUR.write(hour_us.cast_signed())))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let hour = new_run.own::<String>()?;
        let hour_us = HOUR.read(hour).ok()?.unsigned_abs();
        // Settings and bugs are typed and ticked as those of every lab are.
        config.own = OwnConfig::Generals(GeneralsConfig { hour_us, ..GeneralsConfig::default() });
        Some(())
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        language.generals_effect(field)
    }

    fn values(&self, language: Language, new_run: &NewRun) -> Vec<Value> {
        let [name, _] = language.generals_hour_field();
        new_run
            .own::<String>()
            .map(|it| lab::number(language, name, it, HOUR))
            .into_iter()
            .collect()
    }

    fn rows(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let Some(hour) = parts.new_run.own::<String>() else { return Html::default() };
        let language = parts.page.language;
        let fault = HOUR.read(hour).err();
        let set = parts.set(|new_run, text| new_run.own = Some(Own::new(text)));
        let about = "about-hour".to_owned();
        let control = numbers::number(
            language,
            HOUR,
            hour,
            fault,
            Some(("hour".to_owned(), about.clone())),
            set,
        );
        let [name, effect] = language.generals_hour_field();
        let (low, high) = HOUR.bounds();
        let effect = language.with_aside(&effect, &language.bounds(HOUR.measure(), low, high));
        let fault = parts.fault(HOUR, fault);
        let settings = parts.new_run.own_settings.iter();
        html! {
            <div class="numbers-form">
                { parts.described(about, name, control, (fault, None), effect) }
                { for settings.map(|(setting, _)| parts.setting(*setting)) }
            </div>
        }
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        language.generals_bugs()
    }
}
