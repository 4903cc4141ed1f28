//! Draws the form for a new run.

use lockstep_core::lab::config::{Field, Like};
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::labs::raft::planted::Area;
use lockstep_core::raft::bug::Bug;
use lockstep_core::raft::setting::SettingValues;
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::network::Transport;
use yew::prelude::*;

use crate::shared::ui::form::{Blank, Measure};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{capitalised, sentences, tr, words};
use crate::tools::new_run::input::{Control, Input};
use crate::tools::new_run::lab::{First, Parts, form};
use crate::tools::new_run::{Action, NewRun};

/// The fields that count nodes. The others are about time, the network and the disks.
const NODES: [Field; 2] = [Field::Servers, Field::Clients];

/// Returns the `name` of a field's control.
fn field_name(field: Field) -> String {
    format!("{field:?}").to_ascii_lowercase()
}

/// Draws the fields of the form: those that come `first`, and the others in four folded
/// groups. `shown` is the open run.
pub(crate) fn fields(
    new_run: &NewRun,
    shown: &Session,
    page: &Page<Action>,
    first: &[First],
) -> Html {
    let (faults, warnings) = (new_run.faults(), new_run.warnings());
    let all = Parts { page, new_run, faults, warnings, first, omitted: &[] };
    let lecture: Html = first.iter().map(|it| all.first(it)).collect();
    let omitted = &Vec::from_iter(first.iter().map(|it| it.name));
    let (parts, language, lab) = (Parts { omitted, ..all }, page.language, new_run.lab);
    let is_wrong = |fields: &dyn Fn(&Field) -> bool| {
        Field::ALL.iter().zip(&parts.faults).any(|(field, fault)| fields(field) && fault.is_some())
    };
    let is_of_time = |field: &Field| !NODES.contains(field);
    let is_timing_wrong = is_wrong(&is_of_time) || parts.has_wrong_place();
    let is_protocol_wrong = new_run.config().is_none() && !is_timing_wrong;
    let group = |key: &'static str, title: &'static str, is_wrong: bool, content: Html| {
        html! {
            <details {key} class="group">
                <summary class={is_wrong.then_some("wrong")}>{ title }</summary>
                { content }
            </details>
        }
    };
    let timing = html! {
        <>
            <div class="numbers-form">{ for parts.rows(&is_of_time) }</div>
            if lab.has_raft() {
                <div class="numbers-form">{ parts.transport() }</div>
            }
            { parts.places(!shown.config().places.is_empty()) }
        </>
    };
    let whole = html! {
        <div class="whole-run">{ parts.seed() }{ parts.which_lab(shown) }{ parts.defaults() }</div>
    };
    let groups = [
        group(
            "protocol",
            tr!(language, "Nodes and protocol"),
            is_protocol_wrong,
            parts.protocol(shown),
        ),
        group("timing", tr!(language, "Timing, network and disks"), is_timing_wrong, timing),
        group("bugs", tr!(language, "Break a rule"), false, parts.all_bugs()),
        group("whole", tr!(language, "Seed, lab and defaults"), false, whole),
    ];
    html! {
        <>
            if !first.is_empty() {
                <h3>{ tr!(language, "What if") }</h3>
            }
            <div class="numbers-form lecture">{ lecture }</div>
            <div>{ for groups }</div>
        </>
    }
}

impl Parts<'_> {
    /// Draws a value that comes first. A number that "What if" switches has that switch, and its
    /// field only while it is on.
    fn first(&self, &First { name, label, on }: &First) -> Html {
        let setting = AnySetting::of_lab(self.new_run.lab).find(|it| it.name() == name);
        let Some((setting, on)) = setting.zip(on.filter(|on| *on > 1)) else {
            return self.named(name);
        };
        let is_on = self.new_run.setting_text(setting) != "0";
        let hint = if is_on { "" } else { self.page.language.setting_effect(setting) };
        let (name, text) = (format!("has_{name}"), u8::from(is_on).to_string());
        let number = Input::number(&name, [label, hint], Blank::Setting(setting), &text);
        let switch = self.input(Input { control: Control::Switch, ..number }, move |form, text| {
            form.type_setting(setting, if text == "1" { on.to_string() } else { text });
        });
        let rows = [switch].into_iter().chain(is_on.then(|| self.setting(setting)));
        html! { <key={name}>{ for rows }</> }
    }

    /// Draws the field, the lab's own row or the setting that has this name.
    fn named(&self, name: &str) -> Html {
        let setting = AnySetting::of_lab(self.new_run.lab).find(|it| it.name() == name);
        let field = || self.rows(&|field| field_name(*field) == name).next();
        let own = || self.section().rows(&[name]).bare();
        setting.map(|it| self.setting(it)).or_else(field).unwrap_or_else(own)
    }

    /// Draws the shared fields that this lab has, among those that `is_wanted` accepts.
    fn rows(&self, is_wanted: &dyn Fn(&Field) -> bool) -> impl Iterator<Item = Html> {
        let is_shown = move |it: &Field| {
            is_wanted(it) && self.new_run.has(*it) && !self.omits(&field_name(*it))
        };
        Field::ALL.into_iter().filter(is_shown).map(|it| self.row(it))
    }

    /// Draws the presets, the numbers of nodes, and the protocol's own values.
    fn protocol(&self, shown: &Session) -> Html {
        let (lab, language) = (self.new_run.lab, self.page.language);
        html! {
            <>
                { for lab.has_store().then(|| self.like_etcd()) }
                { form(lab).presets(self) }
                <div class="numbers-form">{ for self.rows(&|it| NODES.contains(it)) }</div>
                if lab == Lab::Raft {
                    <p class="hint">{ tr!(
                        language,
                        "To start from your own logs, switch “By hand” on, and tap a log.",
                    ) }</p>
                } else {
                    <div>{ form(lab).sections(self, shown) }</div>
                }
                if lab.has_raft() {
                    <details key="beyond" open={lab.has_store()}>
                        <summary class={self.is_beyond_wrong().then_some("wrong")}>
                            { language.beyond() }
                        </summary>
                        { self.beyond() }
                    </details>
                }
                <p class="hint">{ self.presets(shown) }</p>
            </>
        }
    }

    /// Draws the checkboxes of all bugs of the lab and of its layers.
    fn all_bugs(&self) -> Html {
        let lab = self.new_run.lab;
        html! {
            <>
                <div>{ for [lab].iter().chain(lab.layers()).map(|lab| self.own_bugs(*lab)) }</div>
                if lab.has_raft() {
                    <div>{ for Area::ALL.map(|area| self.bugs(area)) }</div>
                }
            </>
        }
    }

    /// Draws the menu of labs.
    fn which_lab(&self, shown: &Session) -> Html {
        let language = self.page.language;
        let dispatch = self.page.dispatch.clone();
        let (config, seed): (LabConfig, u64) = (shown.config().clone(), self.new_run.seed);
        let onchange = dispatch.reform(move |name: String| {
            let new_run = NewRun::of_lab(Lab::named(&name).unwrap_or_default(), &config);
            Action::Change(Box::new(NewRun { seed, ..new_run }))
        });
        let option = |lab: Lab| {
            let (name, selected) = (lab.name(), self.new_run.lab == lab);
            let text = language.lab_subject(lab);
            html! { <option key={name} value={name} {selected}>{ text }</option> }
        };
        // The lab for users' code is offered only where there is code.
        let own = Some(shown.config().lab()).filter(|lab| lab.has_program());
        html! {
            <div class="row">
                <label for="lab">{ capitalised(tr!(language, "laboratory")) }</label>
                { inputs::select(onchange, html! {
                    <select id="lab" name="lab" class="field">
                        { for Lab::with_protocol().chain(own).map(option) }
                    </select>
                }) }
            </div>
        }
    }

    fn like_etcd(&self) -> Html {
        self.preset("about-like", self.page.language.like_etcd(), self.new_run.like(Like::Etcd))
    }

    /// Draws the button of a preset, which turns the form into `like`. It is pressed while the form
    /// has the preset's values. `about` is the id of its description.
    pub(crate) fn preset(
        &self,
        about: impl Into<AttrValue>,
        [name, effect]: [&'static str; 2],
        like: NewRun,
    ) -> Html {
        let about: AttrValue = about.into();
        let pressed = (like == *self.new_run).to_string();
        let onclick = self.page.on::<MouseEvent>(Action::Change(Box::new(like)));
        html! {
            <div class="like">
                <button
                    type="button"
                    class="button"
                    aria-pressed={pressed}
                    aria-describedby={about.clone()}
                    {onclick}
                >
                    { name }
                </button>
                <small id={about} class="effect">{ effect }</small>
            </div>
        }
    }

    /// Draws the checkboxes of a lab's own bugs.
    fn own_bugs(&self, lab: Lab) -> Html {
        let own = AnyBug::all().filter(|bug| bug.lab() == lab && lab != Lab::Raft);
        let own: Vec<Html> = own.map(|bug| self.own_bug(bug)).collect();
        if own.is_empty() {
            return Html::default();
        }
        html! {
            <fieldset class={format!("bugs own-bugs {}-bugs", lab.name())}>
                <legend>{ form(lab).bugs_title(self.page.language) }</legend>
                { for own }
            </fieldset>
        }
    }

    fn own_bug(&self, bug: AnyBug) -> Html {
        let [rule, lesson] = words(bug.lab()).bug(self.page.language, bug);
        let change =
            inputs::ticked(self.change(move |new_run, is_on| new_run.plant_own(bug, is_on)));
        html! {
            <label key={bug.name()} class="tick">
                <input
                    type="checkbox"
                    name={bug.name()}
                    checked={self.new_run.own_bugs.contains(&bug)}
                    oninput={change}
                />
                <span>
                    { rule }
                    <small class="effect">{ lesson }</small>
                </span>
            </label>
        }
    }

    /// Draws the button that resets the form to the lab's defaults.
    fn defaults(&self) -> Html {
        let onclick = self.page.on::<MouseEvent>(Action::Change(Box::new(self.new_run.defaults())));
        let label = tr!(self.page.language, "Defaults");
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    }

    fn row(&self, field: Field) -> Html {
        let (language, new_run) = (self.page.language, self.new_run);
        let index = Field::ALL.iter().position(|other| *other == field).unwrap_or(0);
        let name = field_name(field);
        let hint = form(new_run.lab).effect(language, field);
        let words = [language.field(field), hint.unwrap_or_else(|| language.effect(field))];
        let warning = self.warnings.iter().find(|warning| warning.field() == Some(field));
        let input = Input {
            fault: self.faults[index],
            warning: warning.map(|warning| language.warning(*warning)),
            ..Input::number(&name, words, new_run.blank(field), &new_run.texts[index])
        };
        self.input(input.with_bounds(language), move |new_run, text| new_run.texts[index] = text)
    }

    fn seed(&self) -> Html {
        let page = self.page;
        let change = inputs::typed(self.change(|new_run, text: String| {
            new_run.seed = text.parse().unwrap_or(new_run.seed);
        }));
        html! {
            <div class="row">
                <label for="seed">{ capitalised(tr!(page.language, "seed")) }</label>
                <span class="seed-box">
                    <input
                        id="seed"
                        class="field"
                        inputmode="numeric"
                        pattern="[0-9]{1,19}"
                        maxlength="19"
                        size="10"
                        value={self.new_run.seed.to_string()}
                        oninput={change}
                    />
                    <button
                        type="button"
                        class="button"
                        onclick={page.on::<MouseEvent>(Action::OtherSeed)}
                    >
                        { tr!(page.language, "Another seed") }
                    </button>
                </span>
            </div>
        }
    }

    /// Draws the checkboxes of the bugs in one area of Raft.
    fn bugs(&self, area: Area) -> Html {
        let name = self.page.language.area(area);
        html! {
            <fieldset key={name} class="bugs">
                <legend>{ name }</legend>
                { for area.bugs().map(|bug| self.bug(bug)) }
            </fieldset>
        }
    }

    fn bug(&self, bug: Bug) -> Html {
        let change = inputs::ticked(self.change(move |new_run, is_on: bool| {
            new_run.bugs.retain(|other| *other != bug);
            if is_on {
                let next = |other: &Bug| other.number() < bug.number();
                new_run.bugs.insert(new_run.bugs.partition_point(next), bug);
            }
        }));
        html! {
            <label key={bug.name()} class="tick">
                <input
                    type="checkbox"
                    name={bug.name()}
                    checked={self.new_run.bugs.contains(&bug)}
                    oninput={change}
                />
                { self.page.language.bug_rule(bug) }
            </label>
        }
    }

    /// Tells whether one of Raft's settings or the number of initial members is invalid.
    fn is_beyond_wrong(&self) -> bool {
        self.new_run.features().is_none() || self.new_run.members().is_err()
    }

    /// Draws Raft's settings and the number of initial members.
    fn beyond(&self) -> Html {
        let page = self.page;
        let preset = |on: bool| {
            let mut new_run = self.new_run.clone();
            new_run.set_features(&if on {
                SettingValues::full()
            } else {
                SettingValues::default()
            });
            let change = Action::Change(Box::new(new_run));
            html! {
                <button
                    type="button"
                    class="button"
                    onclick={page.on::<MouseEvent>(change)}
                >
                    { page.language.all_settings(on) }
                </button>
            }
        };
        html! {
            <>
                <div class="dialog-tools">{ preset(true) }{ preset(false) }</div>
                <div class="numbers-form">
                    { for self.raft_settings().map(|setting| self.setting(setting)) }
                    if self.has_voters() {
                        { self.voters() }
                    }
                </div>
            </>
        }
    }

    /// Lists those of Raft's settings that apply to this lab.
    fn raft_settings(&self) -> impl Iterator<Item = AnySetting> {
        let of_lab = AnySetting::of_lab(self.new_run.lab);
        of_lab.filter(|it| matches!(it, AnySetting::Raft(_)) && !self.omits(it.name()))
    }

    /// Tells whether the initial members can be chosen, which requires a single cluster.
    fn has_voters(&self) -> bool {
        form(self.new_run.lab).groups(self.new_run) == 1
    }

    /// Draws a setting as a checkbox, a menu or a number, depending on its bounds.
    pub(super) fn setting(&self, setting: AnySetting) -> Html {
        let (language, value) = (self.page.language, self.new_run.setting(setting));
        let options = |Bounds { low, high }| {
            let option = |value| (value, language.setting_value(setting, value));
            Control::Choice((low..=high).map(option).collect())
        };
        let narrowed = form(self.new_run.lab).narrowed(self.new_run, setting);
        let control = match (narrowed, setting.bounds()) {
            (Some(bounds), _) | (None, bounds @ Bounds { low: 0, high: 2..=4 }) => options(bounds),
            (None, Bounds::SWITCH) if words(setting.lab()).is_choice(setting) => {
                options(Bounds::SWITCH)
            }
            (None, Bounds::SWITCH) => Control::Switch,
            _ => Control::Number,
        };
        let voids = language.voids(setting, value.map_or(1, i64::unsigned_abs));
        let hint = sentences([language.setting_effect(setting), voids]);
        let mut warnings = self.warnings.iter();
        let warning = warnings.find(|it| it.setting().map(AnySetting::Raft) == Some(setting));
        let words = [language.setting(setting), &hint];
        let limited = narrowed.zip(value.ok()).map(|(it, value)| it.clamp(value.unsigned_abs()));
        let limited = limited.map(|value| value.to_string());
        let text = limited.as_deref().unwrap_or_else(|| self.new_run.setting_text(setting));
        let input = Input {
            control,
            fault: value.err(),
            warning: warning.map(|warning| language.warning(*warning)),
            ..Input::number(setting.name(), words, Blank::Setting(setting), text)
        };
        self.input(input, move |new_run, text| new_run.type_setting(setting, text))
    }

    pub(super) fn transport(&self) -> Html {
        let language = self.page.language;
        let labels = Transport::ALL.map(|it| language.transport_kind(it).to_owned());
        let index = Transport::ALL.iter().position(|it| *it == self.new_run.transport).unwrap_or(0);
        let blank = Blank::within(Measure::Count, Bounds::new(0, labels.len() as u64 - 1));
        let input = Input {
            control: Control::Choice((0..).zip(labels).collect()),
            ..Input::number("transport", language.transport(), blank, &index.to_string())
        };
        self.input(input, |new_run, text| {
            let chosen = text.parse().ok().and_then(|index: usize| Transport::ALL.get(index));
            new_run.transport = chosen.copied().unwrap_or_default();
        })
    }

    fn voters(&self) -> Html {
        let input = Input {
            fault: self.new_run.members().err(),
            ..Input::number(
                "voters",
                self.page.language.voters(),
                Blank::Voters,
                &self.new_run.voters,
            )
        };
        self.input(input, |new_run, text| new_run.voters = text)
    }

    /// Makes a callback that changes the form by a text.
    pub(crate) fn set(&self, set: impl Fn(&mut NewRun, String) + 'static) -> Callback<String> {
        self.change(set)
    }

    /// Names the servers whose initial states are carried over from a file.
    fn presets(&self, shown: &Session) -> String {
        let servers = self.new_run.presets.iter();
        let names: Vec<_> = servers.map(|(server, _)| shown.names().name(*server)).collect();
        match names.is_empty() {
            true => String::new(),
            false => self.page.language.presets_come_along(&self.page.language.list(&names)),
        }
    }

    /// Makes a callback that changes the form by a control's value.
    pub(super) fn change<V: 'static>(
        &self,
        change: impl Fn(&mut NewRun, V) + 'static,
    ) -> Callback<V> {
        let new_run = self.new_run.clone();
        self.page.dispatch.reform(move |value| {
            let mut new_run = new_run.clone();
            change(&mut new_run, value);
            Action::Change(Box::new(new_run))
        })
    }
}
