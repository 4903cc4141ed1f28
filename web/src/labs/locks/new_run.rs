//! What the form of a new run asks about locks: what can be locked, what each client does, and how
//! deadlocks are dealt with.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::config::MAX_GROUPS;
use lockstep_core::labs::locks::protocol::Resource;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::labs::locks::form::{BACK_OFF, COLLECT_EVERY, LONGEST_NAMES, LockForm};
use crate::labs::locks::view::script::Editor;
use crate::player::interventions::numbers;
use crate::shared::ui::form::Blank;
use crate::tools::new_run::lab::Parts;
use lockstep_core::lab::Session;

impl Parts<'_> {
    /// What only lock labs have.
    pub(crate) fn locks(&self, shown: &Session) -> Html {
        let Some(locks) = self.new_run.own::<LockForm>() else { return Html::default() };
        let language = self.page.language;
        let own = self.new_run.own_settings.iter();
        let managed = self.new_run.is_own_wrong();
        let read = locks.resources();
        let named = read.clone().unwrap_or_default();
        // What cannot be read says nothing about what scripts name.
        let names = if read.is_ok() { Some(&named[..]) } else { None };
        let clients = 0..self.new_run.clients();
        let wrong = read.is_err() || clients.clone().any(|client| locks.script(client).is_err());
        html! {
            <>
                <details key="scripts" open=true>
                    <summary class={wrong.then_some("wrong")}>{ language.lock_lab() }</summary>
                    <div class="numbers-form">
                        { self.resources(locks) }
                        { self.groups(locks) }
                        if locks.groups > 1 {
                            { self.collect_every(locks) }
                        }
                    </div>
                    <div class="scripts">
                        { for clients.map(|client| self.script(shown, locks, client, names)) }
                    </div>
                </details>
                <details key="manager" open=true>
                    <summary class={managed.then_some("wrong")}>
                        { language.lock_manager() }
                    </summary>
                    <div class="numbers-form">
                        { for own.map(|(setting, _)| self.setting(*setting)) }
                        { self.back_off(locks) }
                    </div>
                </details>
            </>
        }
    }

    fn resources(&self, locks: &LockForm) -> Html {
        let [name, effect] = self.page.language.resources();
        let fault = locks.resources().err();
        let set = self.type_lock(|locks, text| locks.resources = text);
        let oninput = Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                set.emit(input.value());
            }
        });
        let control = html! {
            <input
                class="field names"
                name="resources"
                size="24"
                maxlength={LONGEST_NAMES.to_string()}
                spellcheck="false"
                autocapitalize="off"
                aria-invalid={fault.is_some().to_string()}
                aria-describedby="about-resources"
                value={locks.resources.clone()}
                {oninput}
            />
        };
        let fault = fault.map(|fault| self.page.language.name_fault(&fault));
        self.described("about-resources".to_owned(), &name, control, (fault, None), effect)
    }

    fn groups(&self, locks: &LockForm) -> Html {
        let [name, effect] = self.page.language.groups();
        let set = self.type_lock(|locks, text| locks.groups = text.parse().unwrap_or(1));
        let onchange = Callback::from(move |event: Event| {
            if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                set.emit(select.value());
            }
        });
        let option = |groups: u8| {
            let selected = locks.groups == groups;
            html! { <option key={groups} value={groups.to_string()} {selected}>{ groups }</option> }
        };
        let control = html! {
            <select class="field" name="groups" aria-describedby="about-groups" {onchange}>
                { for (1..=MAX_GROUPS).map(option) }
            </select>
        };
        self.described("about-groups".to_owned(), name, control, (None, None), effect.to_owned())
    }

    fn collect_every(&self, locks: &LockForm) -> Html {
        let set = self.type_lock(|locks, text| locks.collect = text);
        self.time(COLLECT_EVERY, "collect_every", &locks.collect, set)
    }

    fn back_off(&self, locks: &LockForm) -> Html {
        let set = self.type_lock(|locks, text| locks.back_off = text);
        self.time(BACK_OFF, "back_off", &locks.back_off, set)
    }

    /// A time that only lock labs have.
    fn time(&self, blank: Blank, name: &str, text: &str, set: Callback<String>) -> Html {
        let language = self.page.language;
        let [words, effect] = match blank {
            BACK_OFF => language.back_off(),
            _ => language.collect_every(),
        };
        let about = format!("about-{name}");
        let fault = blank.read(text).err();
        let named = Some((name.to_owned(), about.clone()));
        let control = numbers::number(language, blank, text, fault, named, set);
        let fault = self.fault(blank, fault);
        self.described(about, words, control, (fault, None), effect.to_owned())
    }

    /// What a client does from the beginning. `names`: what can be locked, if that can be read.
    fn script(
        &self,
        shown: &Session,
        locks: &LockForm,
        client: u8,
        names: Option<&[Resource]>,
    ) -> Html {
        let place = usize::from(client);
        let name = NodeName::Client(client + 1).to_string();
        let Some(text) = locks.scripts.get(place) else { return Html::default() };
        let shown = crate::labs::locks::form::resources(shown);
        let editor = Editor {
            sells: false,
            name: &name,
            label: self.page.language.script_of(&name),
            text,
            optional: true,
            change: self.type_lock(move |locks, text| locks.scripts[place] = text),
            enter: None,
            resources: names.unwrap_or(&shown),
        };
        html! {
            <div key={client} class="script-row">
                <span class="name">{ name.clone() }</span>
                { editor.view(self.page.language) }
            </div>
        }
    }

    /// Changes what only lock labs have by a text.
    fn type_lock(&self, set: impl Fn(&mut LockForm, String) + 'static) -> Callback<String> {
        self.set(move |new_run, text| {
            new_run.change_own(|locks: &mut LockForm| set(locks, text));
        })
    }
}
