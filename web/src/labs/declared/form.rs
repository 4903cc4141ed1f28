//! The form for a new run of a declared lab: a row for each node count, parameter and setting.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::declared::{Count, Number, Preset};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::sim::bounds::Bounds;
use yew::prelude::*;

use crate::labs::declared::{DeclaredUi, manifest};
use crate::player::interventions::numbers;
use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Measure, Measured};
use crate::shared::words::{LabWords, Language, capitalised, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{self, LabForm, Parts, Value};
use crate::tools::new_run::view::{choice, switch};
use crate::tools::quiz::LabQuiz;

/// The text typed for the servers, for the clients, and then for each parameter.
type Typed = Vec<String>;

/// The index of the clients in [`Typed`].
const CLIENTS: usize = 1;

/// Returns the input field for a number.
pub(super) fn blank(row: &Number) -> Blank {
    let measure = if row.is_time { Measure::Milliseconds } else { Measure::Count };
    let Bounds { low, high } = row.bounds;
    Blank::Own(Measured { measure, low: low.cast_signed(), high: high.cast_signed() })
}

/// Parses the text typed for a number. Returns `None` if it is no number within the bounds.
pub(super) fn parse(row: &Number, text: &str) -> Option<u64> {
    blank(row).read(text).ok().map(i64::unsigned_abs)
}

/// Lists the numbers of the form, in the order of [`Typed`].
fn numbers(lab: Lab) -> impl Iterator<Item = Number> {
    let manifest = manifest(lab);
    let count =
        |name, it: Count| Number::new(name, it.default.into(), it.min.into(), it.max.into());
    let counts = [count("servers", manifest.servers), count("clients", manifest.clients)];
    counts.into_iter().chain(manifest.parameters.iter().copied())
}

/// Puts values, in the order of [`Typed`], into a configuration.
fn fill(config: &mut LabConfig, values: &[u64]) -> Option<()> {
    let ([servers, clients], parameters) = values.split_first_chunk()?;
    (config.servers, config.clients) = ((*servers).try_into().ok()?, (*clients).try_into().ok()?);
    config.declared_mut()?.parameters = parameters.to_vec();
    Some(())
}

/// Lists the numbers with the bounds that the other numbers leave them. An invalid number counts
/// as its default.
fn narrowed(lab: Lab, typed: &[String]) -> Vec<Number> {
    let value = |(row, text): (Number, &String)| parse(&row, text).unwrap_or(row.default);
    let mut config = LabConfig::usual(lab);
    fill(&mut config, &numbers(lab).zip(typed).map(value).collect::<Vec<_>>());
    let narrow = |row: Number| Number {
        bounds: manifest(lab).narrowed(row.name, &config).unwrap_or(row.bounds),
        ..row
    };
    numbers(lab).map(narrow).collect()
}

/// Sets the text of one number. If it is valid, moves the numbers that depend on it into their new
/// bounds.
pub(super) fn retype(lab: Lab, typed: &mut [String], index: usize, text: String) {
    let before = narrowed(lab, typed);
    let is_valid = parse(&before[index], &text).is_some();
    typed[index] = text;
    if !is_valid {
        return;
    }
    for ((old, new), text) in before.iter().zip(narrowed(lab, typed)).zip(typed) {
        if old.bounds != new.bounds && parse(&new, text).is_none() {
            *text = new.bounds.clamp(text.trim().parse().unwrap_or(new.default)).to_string();
        }
    }
}

/// Returns a form with a preset's parameters and settings. Those that the preset does not name get
/// their defaults, and everything else stays as it was typed.
pub(in crate::labs) fn like(new_run: &NewRun, preset: &Preset) -> NewRun {
    let mut config = LabConfig::usual(new_run.lab);
    config.declared_mut().into_iter().for_each(preset.apply);
    let NewRun { own, own_settings, .. } = NewRun::of(&config);
    let mut like = NewRun { own, own_settings, ..new_run.clone() };
    if let Some(before) = new_run.own::<Typed>() {
        like.change_own(|typed: &mut Typed| {
            typed[..=CLIENTS].clone_from_slice(&before[..=CLIENTS])
        });
    }
    like
}

impl DeclaredUi {
    fn row(&self, parts: &Parts<'_>, index: usize, number: &Number, text: &str) -> Html {
        let language = parts.page.language;
        let [name, effect] = match [Field::Servers, Field::Clients].get(index) {
            Some(field) => [language.field(*field), ""],
            None => self.explained(language, number.name),
        };
        // A parameter may share its entry with a message, whose label is in lower case.
        let name = &if index > CLIENTS { capitalised(name) } else { name.to_owned() };
        let about = format!("about-{}", number.name);
        let set = parts.set(move |new_run, text| {
            let lab = new_run.lab;
            new_run.change_own(|typed: &mut Typed| retype(lab, typed, index, text));
        });
        let is_switch = |row: Number| row.bounds == Bounds::SWITCH && row.options.is_empty();
        if index > CLIENTS && numbers(self.lab).nth(index).is_some_and(is_switch) {
            let control = switch(number.name, text, set);
            return parts.described(about, name, control, (None, None), effect.to_owned());
        }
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
        let effect = language.with_aside(&effect, &language.bounds(blank.measure(), low, high));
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

    fn has_store_clients(&self, new_run: &NewRun) -> bool {
        let has_clients = |typed: &Typed| typed[CLIENTS].trim() != "0";
        manifest(self.lab).has_store && new_run.own().is_some_and(has_clients)
    }

    fn written(&self, config: &LabConfig) -> Option<Own> {
        let counts = [config.servers, config.clients].map(u64::from);
        let values = counts.iter().chain(&config.declared()?.parameters);
        Some(Own::new(values.map(u64::to_string).collect::<Typed>()))
    }

    fn read(&self, new_run: &NewRun, config: &mut LabConfig) -> Option<()> {
        let pairs = numbers(self.lab).zip(new_run.own::<Typed>()?);
        let values = pairs.map(|(number, text)| parse(&number, text));
        fill(config, &values.collect::<Option<Vec<_>>>()?)
    }

    fn effect(&self, language: Language, field: Field) -> Option<&'static str> {
        match field {
            Field::DelayMax => Some(tr!(language, "The longest time that a message takes.")),
            Field::Loss => Some(tr!(language, "The share of messages that never arrive.")),
            _ => None,
        }
    }

    fn values(&self, language: Language, new_run: &NewRun) -> Vec<Value> {
        let Some(typed) = new_run.own::<Typed>() else { return Vec::new() };
        let value = |(index, (number, text)): (usize, (Number, &String))| {
            let count = [Field::Servers, Field::Clients].get(index).map(|it| language.field(*it));
            let name = count.unwrap_or_else(|| self.term(language, number.name));
            match text.parse().ok().and_then(|index: usize| number.options.get(index)) {
                Some(option) => (name.to_owned(), self.term(language, option).to_owned()),
                None if index > CLIENTS && number.bounds == Bounds::SWITCH => {
                    lab::switch(language, name, text == "1")
                }
                None => lab::number(language, name, text, blank(&number)),
            }
        };
        numbers(self.lab).zip(typed).enumerate().map(value).collect()
    }

    fn alternatives(&self, config: &LabConfig) -> Vec<Vec<LabConfig>> {
        let Some(declared) = config.declared() else { return Vec::new() };
        let group = |(index, (row, now)): (usize, (&Number, &u64))| {
            let values = match row.options {
                // A program is written for one challenge.
                [_, ..] if self.lab.has_program() => Vec::new(),
                _ if row.is_time => lab::shorter_and_longer(*now).to_vec(),
                [] if row.bounds != Bounds::SWITCH => Vec::new(),
                _ => (row.bounds.low..=row.bounds.high).collect(),
            };
            let with = |value| {
                let mut other = config.clone();
                other.declared_mut()?.parameters[index] = value;
                Some(other)
            };
            values.into_iter().filter_map(with).collect()
        };
        manifest(self.lab)
            .parameters
            .iter()
            .zip(&declared.parameters)
            .enumerate()
            .map(group)
            .collect()
    }

    fn presets(&self, parts: &Parts<'_>) -> Html {
        let button = |preset: &Preset| {
            let words = self.explained(parts.page.language, preset.name);
            parts.preset(format!("about-{}", preset.name), words, like(parts.new_run, preset))
        };
        manifest(self.lab).presets.iter().map(button).collect()
    }

    fn rows(&self, parts: &Parts<'_>, _: &Session) -> Html {
        let Some(typed) = parts.new_run.own::<Typed>() else { return Html::default() };
        let numbers = narrowed(self.lab, typed).into_iter().zip(typed).enumerate();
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

    fn to_find(&self, bug: AnyBug, seed: u64) -> LabConfig {
        manifest(self.lab).quiz_config(bug, seed)
    }
}
