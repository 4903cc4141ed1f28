//! The JSON form of settings: `true` or `false` for a switch, a name if every value has one, a time
//! with its unit if it can be below a millisecond, and a number otherwise.

use lockstep_framework::format::Constraint;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::format::text::duration;
use lockstep_framework::format::word::{meant, plain};
use lockstep_framework::lab::numbered::AnySetting;
use lockstep_framework::lab::{Lab, LabConfig};
use lockstep_kernel::bounds::Bounds;
use serde_json::{Map, Value};

use crate::{ErrorKind, InputError};

/// The setting that a text names. One of another lab is known too, and refused elsewhere; what is
/// offered is this lab's.
pub(super) fn named(reader: &Reader<'_>, lab: Lab) -> Result<AnySetting, InputError> {
    if let Some(own) = reader.text().ok().and_then(|name| AnySetting::with_short_name(name, lab)) {
        return Ok(own);
    }
    let all: Vec<AnySetting> = AnySetting::all().collect();
    let known = reader.one_of(&all, AnySetting::name);
    let here: Vec<AnySetting> = AnySetting::of_lab(lab).collect();
    known.or_else(|_| reader.one_of(&here, AnySetting::name))
}

/// Whether it is either on or off, and not one of two things that have names.
fn is_switch(setting: AnySetting) -> bool {
    setting.bounds() == Bounds::SWITCH && setting.options().is_empty()
}

/// What a setting is set to.
pub(super) fn value(setting: AnySetting, reader: &Reader<'_>) -> Result<u64, InputError> {
    if is_switch(setting) {
        return reader.boolean().map(u64::from);
    }
    let options = setting.options();
    if !options.is_empty() {
        return reader.which(&options).map(|place| place as u64);
    }
    let Bounds { low, high } = setting.bounds();
    let (value, must) = match setting {
        _ if setting.is_fine_time() => (reader.duration()?, Constraint::LastBetween(low, high)),
        _ if setting.is_time() => (reader.milliseconds()?, Constraint::LieBetween(low, high)),
        _ => (reader.number()?, Constraint::LieBetween(low, high)),
    };
    let out_of_bounds = || reader.problem(ErrorKind::OutOfBounds(must));
    if setting.bounds().contains(value) { Ok(value) } else { Err(out_of_bounds()) }
}

/// Returns the JSON form of `value` for this setting.
pub(super) fn spelled(setting: AnySetting, value: u64) -> Value {
    let options = setting.options();
    let name = usize::try_from(value).ok().and_then(|place| options.get(place));
    match name {
        Some(name) => (*name).into(),
        None if is_switch(setting) => (value != 0).into(),
        None if setting.is_fine_time() => duration(value).into(),
        None => value.into(),
    }
}

/// Refuses a setting that stands among the `fields` of a configuration, and is none of them.
pub(super) fn refuse_misplaced(fields: &Fields<'_>, lab: Lab) -> Result<(), InputError> {
    let is_setting = |name: &str| {
        let is_named = |setting: AnySetting| plain(setting.name()) == plain(name);
        AnySetting::with_short_name(name, lab).is_some() || AnySetting::of_lab(lab).any(is_named)
    };
    match fields.unknown() {
        Some((name, field)) if is_setting(name) => Err(field.problem(ErrorKind::BelongsInFeatures)),
        _ => Ok(()),
    }
}

/// Reads what is set; the rest stays as it is.
pub(super) fn read(reader: &Reader<'_>, config: &mut LabConfig) -> Result<(), InputError> {
    let all = AnySetting::all().filter(|one| config.setting(*one).is_some());
    let all: Vec<AnySetting> = all.collect();
    let names: Vec<&str> = all.iter().copied().map(AnySetting::name).collect();
    let mut listed = Vec::new();
    for (name, field) in reader.fields()?.all() {
        let unknown = || field.unknown(name, &names, |_| ErrorKind::UnknownField);
        let own = AnySetting::with_short_name(name, config.lab());
        let setting = own.or_else(|| Some(all[meant(name, &names)?])).ok_or_else(unknown)?;
        // A short name and the full one are two spellings of one field.
        if listed.contains(&setting) {
            return Err(field.problem(ErrorKind::Repeated));
        }
        listed.push(setting);
        if !field.is_null() {
            config.set(setting, value(setting, &field)?);
        }
    }
    Ok(())
}

/// What differs from what is usual.
pub(super) fn write(config: &LabConfig, usual: &LabConfig) -> Map<String, Value> {
    let differing = AnySetting::all().filter_map(|one| {
        let value = config.setting(one)?;
        (usual.setting(one) != Some(value)).then(|| (one.name().to_owned(), spelled(one, value)))
    });
    differing.collect()
}
