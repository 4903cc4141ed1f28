//! The values in which configurations of one lab differ, in the words of the form for a new run.

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::AnySetting;

use crate::shared::ui::form::{Blank, as_set};
use crate::shared::words::{Language, capitalised, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{Value, form};

/// The text of a value that is absent.
const NONE: &str = "–";

/// Returns the values in which the configurations differ: a name, and a text for each.
pub(super) fn differing(language: Language, configs: &[&LabConfig]) -> Vec<(String, Vec<String>)> {
    let all: Vec<Vec<Value>> = configs.iter().map(|config| values(language, config)).collect();
    let row = |(index, (name, _)): (usize, &Value)| {
        let text = |values: &Vec<Value>| {
            let text = values.get(index).map_or("", |(_, text)| text.trim());
            if text.is_empty() { NONE } else { text }.to_owned()
        };
        let texts: Vec<String> = all.iter().map(text).collect();
        texts.iter().any(|text| *text != texts[0]).then(|| (capitalised(name), texts))
    };
    all.iter().take(1).flatten().enumerate().filter_map(row).collect()
}

/// Returns a title for each configuration. The first is that of the run that is shown.
pub(super) fn titles(language: Language, configs: &[&LabConfig]) -> Vec<String> {
    let differing = differing(language, configs);
    let title = |index: usize| {
        let parts = differing.iter().map(|(name, texts)| language.with_label(&name, &texts[index]));
        match (parts.collect::<Vec<_>>().join(" · "), index) {
            (title, _) if !title.is_empty() => title,
            (_, 0) => tr!(language, "This run").to_owned(),
            _ => tr!(language, "Variant").to_owned(),
        }
    };
    (0..configs.len()).map(title).collect()
}

/// Lists the values of a configuration. All configurations of a lab have the same list of names.
fn values(language: Language, config: &LabConfig) -> Vec<Value> {
    let (new_run, mut values) = (NewRun::of(config), Vec::new());
    let mut put = |name: &str, text: String| values.push((name.to_owned(), text));
    for field in Field::ALL {
        let range = |low: Field| {
            let from = Blank::Field(low).write(low.get(config).unwrap_or(0).cast_signed());
            let is_fixed = low.get(config) == field.get(config);
            if is_fixed { as_set(field, config) } else { from + "–" + &as_set(field, config) }
        };
        let (name, text) = match field {
            Field::ElectionMin | Field::DelayMin => continue,
            Field::ElectionMax => (tr!(language, "election timeout"), range(Field::ElectionMin)),
            Field::DelayMax => (tr!(language, "message delay"), range(Field::DelayMin)),
            _ => (language.field(field), as_set(field, config)),
        };
        put(name, if new_run.has(field) { language.decimal(&text) } else { String::new() });
    }
    for setting in AnySetting::of_lab(config.lab()) {
        let text = config.setting(setting).map(|value| language.setting_value(setting, value));
        put(language.setting(setting), text.unwrap_or_default());
    }
    put(language.transport()[0], language.transport_kind(config.transport).to_owned());
    put(language.voters()[0], new_run.voters.clone());
    // Only their number, because a quiz may ask for their names.
    put(tr!(language, "planted bugs"), config.all_bugs().count().to_string());
    let places = config.places.nodes.iter().map(|(_, place)| language.place(*place));
    put(tr!(language, "places"), language.enumerated(places));
    let form = form(config.lab());
    let mut all = form.other_values(language, &new_run);
    all.extend(form.inputs(language, &new_run).into_iter().map(|input| input.value(language)));
    all.append(&mut values);
    all
}
