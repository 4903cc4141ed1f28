//! The rows and sections that the form of every lab is drawn from.

use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::ui::form::{Blank, Fault};
use crate::shared::ui::inputs;
use crate::shared::words::{Language, capitalised, tr};
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{Parts, Value, form};

#[derive(Debug)]
pub(crate) enum Control {
    Number,
    /// A checkbox, whose text is `0` or `1`.
    Switch,
    /// A menu of values, each with its label.
    Choice(Vec<(u64, String)>),
}

/// A row of the form, translated and validated.
#[derive(Debug)]
pub struct Input {
    /// The `name` of the control. The hint has the id `about-{name}`.
    pub(crate) name: String,
    pub(crate) label: String,
    pub(crate) hint: String,
    pub(crate) control: Control,
    pub(crate) blank: Blank,
    pub(crate) text: String,
    /// The fault, which is shown in place of the warning and the hint.
    pub(crate) fault: Option<Fault>,
    pub(crate) warning: Option<String>,
    pub(crate) is_shown: bool,
}

impl Input {
    /// Creates the row of a number, without a fault.
    pub(crate) fn number(name: &str, [label, hint]: [&str; 2], blank: Blank, text: &str) -> Self {
        Self {
            name: name.to_owned(),
            label: label.to_owned(),
            hint: hint.to_owned(),
            control: Control::Number,
            blank,
            text: text.to_owned(),
            fault: None,
            warning: None,
            is_shown: true,
        }
    }

    /// Appends the bounds to the hint.
    pub(crate) fn with_bounds(self, language: Language) -> Self {
        let (low, high) = self.blank.bounds();
        let bounds = language.bounds(self.blank.measure(), low, high);
        Self { hint: language.with_aside(&self.hint, &bounds), ..self }
    }

    /// Returns the label, and the value in words.
    pub(crate) fn value(self, language: Language) -> Value {
        let text = match self.control {
            Control::Number if self.text.is_empty() => String::new(),
            Control::Number => {
                format!("{} {}", language.decimal(&self.text), self.blank.measure().unit())
            }
            Control::Switch if self.text == "1" => tr!(language, "yes").to_owned(),
            Control::Switch => tr!(language, "no").to_owned(),
            Control::Choice(options) => {
                let chosen = options.into_iter().find(|(value, _)| value.to_string() == self.text);
                chosen.map_or(self.text, |(_, label)| label)
            }
        };
        (self.label, text)
    }
}

impl Parts<'_> {
    /// Draws a row. `set` stores the text that the user enters.
    pub(crate) fn input(&self, input: Input, set: impl Fn(&mut NewRun, String) + 'static) -> Html {
        let Input { name, label, hint, control, blank, text, fault, warning, .. } = input;
        let (language, set, about) = (self.page.language, self.set(set), format!("about-{name}"));
        let label = self.short_label(&name).unwrap_or(&label);
        let control = match control {
            Control::Number => {
                numbers::number(language, blank, &text, fault, Some((name, about.clone())), set)
            }
            Control::Switch => switch(name, about.clone(), text == "1", set),
            Control::Choice(options) => choice(name, about.clone(), options, &text, set),
        };
        let fault = fault.map(|fault| language.fault(fault, blank.measure()));
        described(about, label, control, (fault, warning), hint)
    }

    /// Starts an empty section.
    pub(crate) fn section(&self) -> Section<'_> {
        Section { parts: self, rows: Vec::new(), below: None, is_wrong: false }
    }
}

/// A group of rows that is being put together. Its title is marked if any of them is invalid.
pub(crate) struct Section<'a> {
    parts: &'a Parts<'a>,
    rows: Vec<Html>,
    below: Option<Html>,
    is_wrong: bool,
}

impl Section<'_> {
    /// Adds the lab's own rows that have these names, in this order.
    pub(crate) fn rows(self, names: &[&str]) -> Self {
        names.iter().fold(self, |section, wanted| section.rows_where(&|name| name == *wanted))
    }

    pub(crate) fn all_rows(self) -> Self {
        self.rows_where(&|_| true)
    }

    fn rows_where(mut self, is_wanted: &dyn Fn(&str) -> bool) -> Self {
        let parts = self.parts;
        let form = form(parts.new_run.lab);
        let inputs = form.inputs(parts.page.language, parts.new_run).into_iter().enumerate();
        let is_drawn = |it: &Input| it.is_shown && is_wanted(&it.name) && !parts.omits(&it.name);
        for (index, input) in inputs.filter(|(_, it)| is_drawn(it)) {
            self.is_wrong |= input.fault.is_some();
            let set = move |new_run: &mut NewRun, text| {
                form.retype(new_run.own_texts_mut(), index, text);
            };
            self.rows.push(parts.input(input, set));
        }
        self
    }

    /// Adds the settings of a lab, or of one layer of the whole system.
    pub(crate) fn settings(mut self, lab: Lab) -> Self {
        let parts = self.parts;
        let settings = parts.new_run.own_settings.iter().map(|(it, _)| it);
        for setting in settings.filter(|it| it.lab() == lab && !parts.omits(it.name())) {
            self.is_wrong |= parts.new_run.setting(*setting).is_err();
            self.rows.push(parts.setting(*setting));
        }
        self
    }

    pub(crate) fn transport(self) -> Self {
        let row = self.parts.transport();
        self.row(row, false)
    }

    /// Adds a row that the lab has drawn itself.
    pub(crate) fn row(mut self, row: Html, is_wrong: bool) -> Self {
        self.rows.push(row);
        self.is_wrong |= is_wrong;
        self
    }

    /// Adds content below the rows. Only a section with a title draws it.
    pub(crate) fn below(self, below: Html, is_wrong: bool) -> Self {
        Self { below: Some(below), is_wrong: self.is_wrong || is_wrong, ..self }
    }

    /// Draws the first row alone.
    pub(crate) fn bare(self) -> Html {
        self.rows.into_iter().next().unwrap_or_default()
    }

    /// Draws the rows without a title.
    pub(crate) fn plain(self) -> Html {
        html! { <div class="numbers-form">{ for self.rows }</div> }
    }

    /// Draws the rows, unfolded, under a title.
    pub(crate) fn titled(self, key: &'static str, title: &'static str) -> Html {
        self.foldable(key, title, true)
    }

    pub(crate) fn foldable(mut self, key: &'static str, title: &'static str, open: bool) -> Html {
        let (class, below) = (self.is_wrong.then_some("wrong"), self.below.take());
        html! {
            <details {key} {open}>
                <summary {class}>{ title }</summary>
                { self.plain() }
                { for below }
            </details>
        }
    }
}

/// Draws a label, a control, and below them the fault, or else the warning, or else the hint.
pub(crate) fn described(
    about: String,
    label: &str,
    control: Html,
    (fault, warning): (Option<String>, Option<String>),
    hint: String,
) -> Html {
    let (class, words) = match (fault, warning) {
        (Some(fault), _) => ("effect wrong", fault),
        (None, Some(warning)) => ("effect unwise", format!("⚠ {warning}")),
        (None, None) => ("effect", hint),
    };
    html! {
        <label key={about.clone()} class="number-row">
            <span class="name">{ capitalised(label) }</span>
            { control }
            <small id={about} {class}>{ words }</small>
        </label>
    }
}

fn switch(name: String, about: String, checked: bool, set: Callback<String>) -> Html {
    let oninput = inputs::ticked(set.reform(|is_on: bool| u8::from(is_on).to_string()));
    html! { <input type="checkbox" {name} aria-describedby={about} {checked} {oninput} /> }
}

fn choice(
    name: String,
    about: String,
    options: Vec<(u64, String)>,
    text: &str,
    set: Callback<String>,
) -> Html {
    let option = |(value, label): (u64, String)| {
        let (key, value) = (format!("{value} {label}"), value.to_string());
        let selected = value == text;
        html! { <option {key} {value} {selected}>{ label }</option> }
    };
    let list = html! {
        <select class="field" {name} aria-describedby={about}>
            { for options.into_iter().map(option) }
        </select>
    };
    inputs::select(set, list)
}
