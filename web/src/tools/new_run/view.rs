//! The form of a new run: every number of the lab, with its unit, its bounds, what it does, and
//! what is wrong or unwise about it.

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::{Field, Like};
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::raft::advice::Warning;
use lockstep_core::labs::raft::planted::Area;
use lockstep_core::raft::bug::Bug;
use lockstep_core::raft::setting::Features;
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::network::Transport;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::player::interventions::numbers;
use crate::shared::ui::Page;
use crate::shared::ui::form::{Blank, Fault};
use crate::shared::words::{sentences, tr, words};
use crate::tools::new_run::lab::{Parts, form};
use crate::tools::new_run::{Action, NewRun};

/// The numbers that most people want to change; the others stand below them.
pub(crate) const BASIC: [Field; 9] = [
    Field::Servers,
    Field::Clients,
    Field::ElectionMin,
    Field::ElectionMax,
    Field::Heartbeat,
    Field::DelayMin,
    Field::DelayMax,
    Field::Loss,
    Field::Load,
];

/// What is in the dialog. `shown`: the run that is shown.
pub(crate) fn form_of(new_run: &NewRun, shown: &Session, page: &Page<Action>) -> Html {
    let lab = new_run.lab;
    let parts = Parts { page, new_run, faults: new_run.faults(), warnings: new_run.warnings() };
    let begin = page.dispatch.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        begin.emit(Action::Begin);
    });
    let beyond = parts.is_beyond_wrong();
    let has = |field: &Field| new_run.has(*field);
    let basic = BASIC.into_iter().filter(has);
    let advanced = Field::ALL.into_iter().filter(|field| has(field) && !BASIC.contains(field));
    // What is wrong must be found, though it is folded away.
    let hidden = Field::ALL
        .into_iter()
        .zip(&parts.faults)
        .any(|(field, fault)| fault.is_some() && !BASIC.contains(&field));
    html! {
            <form class="new-run-form" {onsubmit}>
                if new_run.compares {
                    <p class="hint">{ page.language.runs_beside() }</p>
                } else {
                    <p class="hint">{ page.language.begins_from() }</p>
                    { parts.which_lab(shown) }
                }
                { for lab.has_store().then(|| parts.like_etcd()) }
                { form(lab).presets(&parts) }
                <div class="numbers-form">
                    { for basic.map(|field| parts.row(field)) }
                </div>
                { form(lab).rows(&parts, shown) }
                { parts.places(!shown.config().places.is_empty()) }
                if lab.has_raft() {
                    <details key="beyond" open={lab.has_store()}>
                        <summary class={beyond.then_some("wrong")}>
                            { page.language.beyond() }
                        </summary>
                        { parts.beyond() }
                    </details>
                }
                if !new_run.compares {
                    { parts.seed() }
                    { parts.keep(shown) }
                }
                <details key="more">
                    <summary class={hidden.then_some("wrong")}>
                        { page.language.more_numbers() }
                    </summary>
                    <div class="numbers-form">
                        { for advanced.map(|field| parts.row(field)) }
                        if lab.has_raft() {
                            { parts.transport() }
                        }
                    </div>
                    <h3>{ page.language.bugs() }</h3>
                    { for [lab].iter().chain(lab.layers()).map(|lab| parts.own_bugs(*lab)) }
                    if lab.has_raft() {
                        { for Area::ALL.map(|area| parts.bugs(area)) }
                    }
                    <p class="hint">{ parts.presets(shown) }</p>
                </details>
                { parts.foot() }
            </form>
    }
}

impl Parts<'_> {
    /// Of which lab the run is.
    pub(crate) fn which_lab(&self, shown: &Session) -> Html {
        let language = self.page.language;
        let dispatch = self.page.dispatch.clone();
        let (config, seed): (LabConfig, u64) = (shown.config().clone(), self.new_run.seed);
        let onchange = Callback::from(move |event: Event| {
            if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                let lab = Lab::named(&select.value()).unwrap_or_default();
                let new_run = NewRun::of_lab(lab, &config);
                dispatch.emit(Action::Change(Box::new(NewRun { seed, ..new_run })));
            }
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
                <label for="lab">{ language.which_lab() }</label>
                <select id="lab" name="lab" class="field" {onchange}>
                    { for Lab::with_protocol().chain(own).map(option) }
                </select>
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

    /// The bugs that only this lab has.
    pub(crate) fn own_bugs(&self, lab: Lab) -> Html {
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
        let change = self.change(move |new_run, input| new_run.plant_own(bug, input.checked()));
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

    /// Begins the run, or says why it cannot begin.
    pub(crate) fn foot(&self) -> Html {
        let page = self.page;
        let defaults = Action::Change(Box::new(self.new_run.defaults()));
        let cannot = self.new_run.config().is_none();
        let (class, said) = match (cannot, self.warnings.len()) {
            (true, _) => ("wrong", page.language.fix_first().to_owned()),
            (false, 0) => ("effect unwise", String::new()),
            (false, count) => ("effect unwise", page.language.unwise(count)),
        };
        html! {
            <div class="dialog-foot">
                <button type="button" class="button" onclick={page.on::<MouseEvent>(defaults)}>
                    { page.language.defaults() }
                </button>
                <span {class} role="status">{ said }</span>
                <button class="primary" type="submit" aria-disabled={cannot.to_string()}>
                    if self.new_run.compares {
                        { page.language.compare() }
                    } else {
                        { tr!(page.language, "Begin") }
                    }
                </button>
            </div>
        }
    }

    /// One number.
    pub(crate) fn row(&self, field: Field) -> Html {
        let page = self.page;
        let place = Field::ALL.iter().position(|other| *other == field).unwrap_or(0);
        let blank = self.new_run.blank(field);
        let name = format!("{field:?}").to_ascii_lowercase();
        let about = format!("about-{name}");
        let change = self.set(move |new_run, text| new_run.texts[place] = text);
        let fault = self.faults[place];
        let warning = self.warnings.iter().find(|warning| warning.field() == Some(field));
        let measure = blank.measure();
        let (class, words) = match (fault, warning) {
            (Some(fault), _) => ("effect wrong", page.language.fault(fault, measure)),
            (None, Some(warning)) => {
                ("effect unwise", format!("⚠ {}", page.language.warning(*warning)))
            }
            (None, None) => {
                let (low, high) = blank.bounds();
                let bounds = page.language.bounds(measure, low, high);
                ("effect", page.language.with_aside(&self.effect(field), &bounds))
            }
        };
        html! {
            <label key={name.clone()} class="number-row">
                <span class="name">{ page.language.field(field) }</span>
                {
                    numbers::number(self.page.language,
                        blank,
                        &self.new_run.texts[place],
                        fault,
                        Some((name, about.clone())),
                        change,
                    )
                }
                <small id={about} {class}>{ words }</small>
            </label>
        }
    }

    /// What a number does in this lab.
    pub(crate) fn effect(&self, field: Field) -> &'static str {
        let language = self.page.language;
        let own = form(self.new_run.lab).effect(language, field);
        own.unwrap_or_else(|| language.effect(field))
    }

    /// The seed: everything random follows from it.
    pub(crate) fn seed(&self) -> Html {
        let page = self.page;
        let change = self.change(|new_run, input| {
            if let Ok(seed) = input.value().parse() {
                new_run.seed = seed;
            }
        });
        html! {
            <div class="row">
                <label for="seed">{ tr!(page.language, "seed") }</label>
                <span class="seed-box">
                    <input
                        id="seed"
                        class="field"
                        inputmode="numeric"
                        pattern="[0-9]{1,19}"
                        maxlength="19"
                        size="10"
                        disabled={self.new_run.keeps}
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

    /// Whether the seed and the interventions of the run that is shown are kept.
    pub(crate) fn keep(&self, shown: &Session) -> Html {
        let (all, kept) = self.new_run.can_keep(shown);
        let change = self.change(|new_run, input| new_run.keeps = input.checked());
        html! {
            <label class="tick">
                <input type="checkbox" name="keep" checked={self.new_run.keeps} oninput={change} />
                { self.page.language.keep_interventions(all, kept) }
            </label>
        }
    }

    /// The bugs of a part of Raft.
    pub(crate) fn bugs(&self, area: Area) -> Html {
        let name = self.page.language.area(area);
        html! {
            <fieldset key={name} class="bugs">
                <legend>{ name }</legend>
                { for area.bugs().map(|bug| self.bug(bug)) }
            </fieldset>
        }
    }

    pub(crate) fn bug(&self, bug: Bug) -> Html {
        let change = self.change(move |new_run, input| {
            new_run.bugs.retain(|other| *other != bug);
            if input.checked() {
                let next = |other: &Bug| other.number() < bug.number();
                new_run.bugs.insert(new_run.bugs.partition_point(next), bug);
            }
        });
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

    /// Whether something is wrong with what goes beyond the basics.
    pub(crate) fn is_beyond_wrong(&self) -> bool {
        self.new_run.features().is_none() || self.new_run.members().is_err()
    }

    /// What is switched on, and who belongs to the cluster at first.
    pub(crate) fn beyond(&self) -> Html {
        let page = self.page;
        let preset = |on: bool| {
            let mut new_run = self.new_run.clone();
            new_run.set_features(&if on { Features::full() } else { Features::default() });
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

    /// Raft's settings that make a difference in this lab.
    pub(crate) fn raft_settings(&self) -> impl Iterator<Item = AnySetting> {
        let of_lab = AnySetting::of_lab(self.new_run.lab);
        of_lab.filter(|setting| matches!(setting, AnySetting::Raft(_)))
    }

    /// Whether it can be said who is a member at first: not of one cluster among several.
    pub(crate) fn has_voters(&self) -> bool {
        form(self.new_run.lab).groups(self.new_run) == 1
    }

    /// One setting: a switch, a number, or a choice of a few.
    pub(crate) fn setting(&self, setting: AnySetting) -> Html {
        let (page, name) = (self.page, setting.name());
        let about = format!("about-{name}");
        let text = self.new_run.setting_text(setting);
        let fault = self.new_run.setting(setting).err();
        let set = self.set(move |new_run, text| new_run.type_setting(setting, text));
        let control = match setting.bounds() {
            Bounds::SWITCH if !words(setting.lab()).is_choice(setting) => switch(name, text, set),
            Bounds { low: 0, high: high @ 1..=4 } => {
                let onchange = Callback::from(move |event: Event| {
                    if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                        set.emit(select.value());
                    }
                });
                let option = |value: u64| {
                    let text_of = value.to_string();
                    html! {
                        <option key={value} selected={text == text_of} value={text_of.clone()}>
                            { page.language.setting_value(setting, value) }
                        </option>
                    }
                };
                html! {
                    <select class="field" {name} aria-describedby={about.clone()} {onchange}>
                        { for (0..=high).map(option) }
                    </select>
                }
            }
            _ => {
                let named = Some((name.to_owned(), about.clone()));
                numbers::number(
                    self.page.language,
                    Blank::Setting(setting),
                    text,
                    fault,
                    named,
                    set,
                )
            }
        };
        let value = self.new_run.setting(setting).map_or(1, i64::unsigned_abs);
        let effect = page.language.setting_effect(setting);
        let effect = sentences([effect, page.language.voids(setting, value)]);
        let is_about = |one: &&Warning| one.setting().map(AnySetting::Raft) == Some(setting);
        let warning = self.warnings.iter().find(is_about);
        let warning = warning.map(|one| format!("⚠ {}", page.language.warning(*one)));
        let name = page.language.setting(setting);
        let fault = self.fault(Blank::Setting(setting), fault);
        self.described(about, name, control, (fault, warning), effect)
    }

    /// What messages travel over.
    pub(crate) fn transport(&self) -> Html {
        let language = self.page.language;
        let [name, effect] = language.transport();
        let option = |one| (language.transport_kind(one), one == self.new_run.transport);
        let set = self.set(|new_run, text| {
            let chosen = text.parse().ok().and_then(|place: usize| Transport::ALL.get(place));
            new_run.transport = chosen.copied().unwrap_or_default();
        });
        let control = choice("transport", &Transport::ALL.map(option), set);
        self.described("about-transport".to_owned(), name, control, (None, None), effect.into())
    }

    /// How many servers are members at first.
    pub(crate) fn voters(&self) -> Html {
        let [name, effect] = self.page.language.voters();
        let fault = self.new_run.members().err();
        let set = self.set(|new_run, text| new_run.voters = text);
        let about = "about-voters".to_owned();
        let named = Some(("voters".to_owned(), about.clone()));
        let control = numbers::number(
            self.page.language,
            Blank::Voters,
            &self.new_run.voters,
            fault,
            named,
            set,
        );
        let fault = self.fault(Blank::Voters, fault);
        self.described(about, name, control, (fault, None), effect.to_owned())
    }

    pub(crate) fn fault(&self, blank: Blank, fault: Option<Fault>) -> Option<String> {
        fault.map(|fault| self.page.language.fault(fault, blank.measure()))
    }

    /// A row: a name, what is set, and below it what that does, or what is wrong.
    pub(crate) fn described(
        &self,
        about: String,
        name: &str,
        control: Html,
        (fault, warning): (Option<String>, Option<String>),
        effect: String,
    ) -> Html {
        let (class, words) = match (fault, warning) {
            (Some(fault), _) => ("effect wrong", fault),
            (None, Some(warning)) => ("effect unwise", warning),
            (None, None) => ("effect", effect),
        };
        html! {
            <label key={about.clone()} class="number-row">
                <span class="name">{ name.to_owned() }</span>
                { control }
                <small id={about} {class}>{ words }</small>
            </label>
        }
    }

    /// Changes the new run by a text.
    pub(crate) fn set(&self, set: impl Fn(&mut NewRun, String) + 'static) -> Callback<String> {
        let (dispatch, new_run) = (self.page.dispatch.clone(), self.new_run.clone());
        Callback::from(move |text: String| {
            let mut new_run = new_run.clone();
            set(&mut new_run, text);
            dispatch.emit(Action::Change(Box::new(new_run)));
        })
    }

    /// What servers begin with.
    pub(crate) fn presets(&self, shown: &Session) -> String {
        let servers = self.new_run.presets.iter();
        let names: Vec<_> = servers.map(|(server, _)| shown.names().name(*server)).collect();
        match names.is_empty() {
            true => String::new(),
            false => self.page.language.presets_come_along(&self.page.language.list(&names)),
        }
    }

    /// Changes the new run by what was typed.
    pub(crate) fn change(
        &self,
        change: impl Fn(&mut NewRun, &HtmlInputElement) + 'static,
    ) -> Callback<InputEvent> {
        let (dispatch, new_run) = (self.page.dispatch.clone(), self.new_run.clone());
        Callback::from(move |event: InputEvent| {
            let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
            let mut new_run = new_run.clone();
            change(&mut new_run, &input);
            dispatch.emit(Action::Change(Box::new(new_run)));
        })
    }
}

/// Draws a checkbox whose text is `0` or `1`.
pub(crate) fn switch(name: &'static str, text: &str, set: Callback<String>) -> Html {
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            set.emit(u8::from(input.checked()).to_string());
        }
    });
    let about = format!("about-{name}");
    let checked = text == "1";
    html! { <input type="checkbox" {name} aria-describedby={about} {checked} {oninput} /> }
}

/// One of a few, by its place; each with whether it is the one.
pub(crate) fn choice(
    name: &'static str,
    options: &[(&'static str, bool)],
    set: Callback<String>,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            set.emit(select.value());
        }
    });
    let option = |(place, (text, selected)): (usize, &(&'static str, bool))| {
        let value = place.to_string();
        html! { <option key={*text} {value} selected={*selected}>{ *text }</option> }
    };
    html! {
        <select class="field" {name} aria-describedby={format!("about-{name}")} {onchange}>
            { for options.iter().enumerate().map(option) }
        </select>
    }
}
