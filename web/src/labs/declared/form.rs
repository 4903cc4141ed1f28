//! The form for a new run of a declared lab: a row for each node count, parameter and setting.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::declared::{Count, Number};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{LabConfig, Session};
use lockstep_core::sim::bounds::Bounds;
use yew::prelude::*;

use crate::interventions::numbers;
use crate::labs::declared::{DeclaredUi, manifest};
use crate::new_run::NewRun;
use crate::new_run::lab::{LabForm, Parts};
use crate::new_run::view::choice;
use crate::quiz::LabQuiz;
use crate::table::Own;
use crate::ui::form::{Blank, Measure, Measured};
use crate::words::{LabWords, Language, choose};

/// The text typed for the servers, for the clients, and then for each parameter.
type Typed = Vec<String>;

/// Returns the input field for a number.
pub(super) fn blank(row: &Number) -> Blank {
    let measure = if row.is_time { Measure::Milliseconds } else { Measure::Count };
    let Bounds { low, high } = row.bounds;
    Blank::Own(Measured { measure, low: low.cast_signed(), high: high.cast_signed() })
}

impl DeclaredUi {
    /// Lists the numbers of the form, in the order of [`Typed`].
    fn numbers(&self) -> impl Iterator<Item = Number> {
        let manifest = manifest(self.lab);
        let count =
            |name, it: Count| Number::new(name, it.default.into(), it.min.into(), it.max.into());
        let counts = [count("servers", manifest.servers), count("clients", manifest.clients)];
        counts.into_iter().chain(manifest.parameters.iter().copied())
    }

    fn row(&self, parts: &Parts<'_>, index: usize, number: &Number, text: &str) -> Html {
        let language = parts.page.language;
        let [name, effect] = match [Field::Servers, Field::Clients].get(index) {
            Some(field) => [language.field(*field), ""],
            None => self.explained(language, number.name),
        };
        let about = format!("about-{}", number.name);
        let set =
            parts.set(move |new_run, text| new_run.change_own(|all: &mut Typed| all[index] = text));
        if !number.options.is_empty() {
            let option = |(value, name): (u64, &&'static str)| {
                (self.term(language, name), value.to_string() == text)
            };
            let options: Vec<_> = (0..).zip(number.options).map(option).collect();
            let control = choice(number.name, &options, set);
            return parts.described(about, name, control, (None, None), effect.to_owned());
        }
        let (blank, named) = (blank(number), Some((number.name.to_owned(), about.clone())));
        let (fault, (low, high)) = (blank.read(text).err(), blank.bounds());
        let control = numbers::number(language, blank, text, fault, named, set);
        let effect = format!("{effect} ({})", language.bounds(blank.measure(), low, high));
        parts.described(about, name, control, (parts.fault(blank, fault), None), effect)
    }
}

impl LabForm for DeclaredUi {
    fn usual(&self) -> LabConfig {
        LabConfig::usual(self.lab)
    }

    fn has_disks(&self) -> bool {
        manifest(self.lab).has_disks
    }

    fn written(&self, config: &LabConfig) -> Option<Own> {
        let counts = [config.servers, config.clients].map(u64::from);
        let values = counts.iter().chain(&config.declared()?.parameters);
        Some(Own::new(values.map(u64::to_string).collect::<Typed>()))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let pairs = self.numbers().zip(new_run.own::<Typed>()?);
        let values =
            pairs.map(|(number, text)| blank(&number).read(text).ok().map(i64::unsigned_abs));
        let values: Vec<u64> = values.collect::<Option<_>>()?;
        let ([servers, clients], parameters) = values.split_first_chunk()?;
        (config.servers, config.clients) =
            ((*servers).try_into().ok()?, (*clients).try_into().ok()?);
        config.declared_mut()?.parameters = parameters.to_vec();
        Some(())
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        match field {
            Field::DelayMax => Some(choose!(
                language,
                "The longest time that a message takes.",
                "Waktu terlama yang diperlukan sebuah pesan.",
            )),
            Field::Loss => Some(choose!(
                language,
                "The share of messages that never arrive.",
                "Bagian pesan yang tidak pernah tiba.",
            )),
            _ => None,
        }
    }

    fn rows(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let Some(typed) = parts.new_run.own::<Typed>() else { return Html::default() };
        let numbers = self.numbers().zip(typed).enumerate();
        let chosen = numbers.filter(|(_, (number, _))| number.bounds.low < number.bounds.high);
        let rows = chosen.map(|(index, (number, text))| self.row(parts, index, &number, text));
        let settings =
            parts.new_run.own_settings.iter().map(|(setting, _)| parts.setting(*setting));
        html! { <div class="numbers-form">{ for rows.chain(settings) }</div> }
    }

    fn bugs_title(&self, language: Language) -> &'static str {
        language.lab_subject(self.lab)
    }
}

impl LabQuiz for DeclaredUi {
    fn guessed(&self) -> Vec<AnyBug> {
        manifest(self.lab).all_bugs().collect()
    }

    fn to_find(&self, bug: AnyBug, _: u64) -> LabConfig {
        let mut config = self.usual();
        config.plant(bug).expect("the bug is one of this lab");
        config
    }
}
