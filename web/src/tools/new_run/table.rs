//! The table in which a typed lab describes its own rows of the form.
//!
//! A row names a value of the configuration. Its text, validation, control and entry in a
//! comparison all follow from the row.

use lockstep_core::lab::LabConfig;
use lockstep_core::sim::bounds::Bounds;

use crate::shared::ui::form::{Blank, Fault, Measure};
use crate::shared::words::{Language, Text};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::input::{Control, Input};
use crate::tools::new_run::lab::form;

/// A value of a configuration, seen as a number.
pub(crate) trait Slot {
    /// Returns `None` if the value is absent.
    fn get(&self) -> Option<u64>;

    /// Returns `None` if the value does not fit.
    fn set(&mut self, value: u64) -> Option<()>;
}

macro_rules! integer_slots {
    ($($integer:ty),+) => {$(
        impl Slot for $integer {
            fn get(&self) -> Option<u64> {
                Some(u64::from(*self))
            }

            fn set(&mut self, value: u64) -> Option<()> {
                *self = Self::try_from(value).ok()?;
                Some(())
            }
        }
    )+};
}
integer_slots!(u8, u32, u64);

impl Slot for bool {
    fn get(&self) -> Option<u64> {
        Some(u64::from(*self))
    }

    fn set(&mut self, value: u64) -> Option<()> {
        *self = value == 1;
        Some(())
    }
}

impl Slot for Option<u64> {
    fn get(&self) -> Option<u64> {
        *self
    }

    fn set(&mut self, value: u64) -> Option<()> {
        *self = Some(value);
        Some(())
    }
}

/// A function that finds a row's value in a configuration. If it returns `None`, the lab's `texts`
/// and `read` must handle the value.
type Find = fn(&mut LabConfig) -> Option<&mut dyn Slot>;

#[derive(Clone, Copy, Debug)]
enum Kind {
    Number,
    Switch,
    /// A menu, with the function that names each value.
    Choice(fn(Language, u64) -> String),
}

/// One value that only this lab has.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// The `name` of the control.
    name: &'static str,
    label: Text,
    hint: Text,
    kind: Kind,
    blank: Blank,
    find: Find,
    shows_bounds: bool,
    is_optional: bool,
    applies: fn(&NewRun) -> bool,
    check: fn(&NewRun, i64) -> Option<Fault>,
    hint_of: Option<fn(Language, u64) -> &'static str>,
}

impl Row {
    pub(crate) const fn number(
        name: &'static str,
        measure: Measure,
        bounds: Bounds,
        find: Find,
    ) -> Self {
        Self {
            name,
            label: Text::EMPTY,
            hint: Text::EMPTY,
            kind: Kind::Number,
            blank: Blank::within(measure, bounds),
            find,
            shows_bounds: true,
            is_optional: false,
            applies: |_| true,
            check: |_, _| None,
            hint_of: None,
        }
    }

    pub(crate) const fn count(name: &'static str, low: u8, high: u8, find: Find) -> Self {
        Self::number(name, Measure::Count, Bounds::new(low as u64, high as u64), find)
    }

    pub(crate) const fn switch(name: &'static str, find: Find) -> Self {
        Self { kind: Kind::Switch, ..Self::count(name, 0, 1, find).without_bounds() }
    }

    /// Creates a menu of the values within `bounds`, each named by `option`.
    pub(crate) const fn choice(
        name: &'static str,
        bounds: Bounds,
        option: fn(Language, u64) -> String,
        find: Find,
    ) -> Self {
        let number = Self::number(name, Measure::Count, bounds, find).without_bounds();
        Self { kind: Kind::Choice(option), ..number }
    }

    pub(crate) const fn label(self, label: Text) -> Self {
        Self { label, ..self }
    }

    pub(crate) const fn hint(self, hint: Text) -> Self {
        Self { hint, ..self }
    }

    /// Makes the hint depend on the value.
    pub(crate) const fn hint_of(self, hint: fn(Language, u64) -> &'static str) -> Self {
        Self { hint_of: Some(hint), ..self }
    }

    /// Leaves the bounds out of the hint.
    pub(crate) const fn without_bounds(self) -> Self {
        Self { shows_bounds: false, ..self }
    }

    /// Accepts an empty text, which leaves the lab's default.
    pub(crate) const fn optional(self) -> Self {
        Self { is_optional: true, ..self }
    }

    /// Hides the row, and leaves the lab's default, unless the condition holds.
    pub(crate) const fn only_if(self, applies: fn(&NewRun) -> bool) -> Self {
        Self { applies, ..self }
    }

    /// Adds a check against other rows, for a value that is within its own bounds.
    pub(crate) const fn checked(self, check: fn(&NewRun, i64) -> Option<Fault>) -> Self {
        Self { check, ..self }
    }

    /// Writes the row's value as it would be typed.
    pub(super) fn text(&self, config: &mut LabConfig) -> String {
        let value = (self.find)(config).and_then(|slot| slot.get());
        value.map(|value| self.blank.write(value.cast_signed())).unwrap_or_default()
    }

    /// Parses a text. Returns `Ok(None)` for an optional row that is empty.
    fn parse(&self, new_run: &NewRun, text: &str) -> Result<Option<i64>, Fault> {
        if self.is_optional && text.trim().is_empty() {
            return Ok(None);
        }
        let value = self.blank.read(text)?;
        (self.check)(new_run, value).map_or(Ok(Some(value)), Err)
    }

    pub(super) fn input(&self, language: Language, new_run: &NewRun, text: &str) -> Input {
        let (value, (low, high)) = (self.parse(new_run, text), self.blank.bounds());
        let hint = match (self.hint_of, value) {
            (Some(hint), Ok(Some(value))) => hint(language, value.unsigned_abs()),
            _ => language.translate(self.hint),
        };
        let control = match self.kind {
            Kind::Number => Control::Number,
            Kind::Switch => Control::Switch,
            Kind::Choice(option) => {
                let values = low.unsigned_abs()..=high.unsigned_abs();
                Control::Choice(values.map(|value| (value, option(language, value))).collect())
            }
        };
        let words = [language.translate(self.label), hint];
        let input = Input {
            control,
            fault: value.err(),
            is_shown: (self.applies)(new_run),
            ..Input::number(self.name, words, self.blank, text)
        };
        if self.shows_bounds { input.with_bounds(language) } else { input }
    }
}

impl NewRun {
    /// Lists the rows of the lab's table, each with its text.
    pub(super) fn rows(&self) -> impl Iterator<Item = (&'static Row, &String)> {
        form(self.lab).table().iter().zip(self.own_texts())
    }

    /// Returns the value of a row of the lab's table, or `None` if it is empty or invalid.
    pub(crate) fn row_value(&self, name: &str) -> Option<i64> {
        let (row, text) = self.rows().find(|(row, _)| row.name == name)?;
        row.parse(self, text).ok()?
    }

    /// Puts the rows of the lab's table into a configuration. Returns `None` if one is invalid.
    pub(super) fn read_rows(&self, config: &mut LabConfig) -> Option<()> {
        for (row, text) in self.rows().filter(|(row, _)| (row.applies)(self)) {
            if let (Some(value), Some(slot)) = (row.parse(self, text).ok()?, (row.find)(config)) {
                slot.set(value.unsigned_abs())?;
            }
        }
        Some(())
    }

    /// Returns this form with a text typed into a row of the lab's table.
    #[cfg(test)]
    pub(crate) fn with(&self, name: &str, text: &str) -> Self {
        let index = self.rows().position(|(row, _)| row.name == name).expect("the row exists");
        let mut new_run = self.clone();
        form(self.lab).retype(new_run.own_texts_mut(), index, text.to_owned());
        new_run
    }

    /// Returns the fault that the form shows in a row of the lab's table.
    #[cfg(test)]
    pub(crate) fn row_fault(&self, name: &str) -> Option<Fault> {
        let (row, text) = self.rows().find(|(row, _)| row.name == name).expect("the row exists");
        row.parse(self, text).err()
    }
}
