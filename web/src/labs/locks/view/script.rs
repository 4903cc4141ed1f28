//! Where a script is written: the text, and below it what is wrong with it, where it is wrong.

use lockstep_core::lab::Names;
use lockstep_core::labs::locks::protocol::Resource;
use lockstep_core::labs::locks::protocol::script::{Script, ScriptError};
use lockstep_core::labs::locks::view::LockerView;
use yew::prelude::*;

use crate::labs::locks::form::{
    LONGEST_SCRIPT, ScriptForm, Snippet, cut, orders, parse_order, resources, stranger,
};
use crate::labs::locks::update::{Ordered, is_busy, open_transaction, typed_order};
use crate::labs::{Action, Shown};
use crate::player::interventions::{Action as Act, view as tools};
use crate::shared::ui::inputs;
use crate::shared::ui::{ENTER, Page};
use crate::shared::words::{Language, tr};

/// The text of a script.
pub(crate) struct Editor<'a> {
    /// What the element is called, and what describes it.
    pub(crate) name: &'a str,
    /// What it is about, for those who do not see it.
    pub(crate) label: String,
    /// What is typed.
    pub(crate) text: &'a str,
    /// Whether nothing typed is right, too.
    pub(crate) optional: bool,
    /// Something is typed.
    pub(crate) change: Callback<String>,
    /// Enter is pressed; with Shift it begins a line, as it does where nothing else is to happen.
    pub(crate) enter: Option<Callback<()>>,
    /// Whether it may be an order.
    pub(crate) sells: bool,
    /// What can be locked.
    pub(crate) resources: &'a [Resource],
    /// The client whose open transaction the script continues.
    pub(crate) open: Option<&'a LockerView>,
}

impl Editor<'_> {
    /// What is wrong with the script, if something is.
    fn error(&self) -> Option<ScriptError> {
        let blank = self.optional && self.text.trim().is_empty();
        if blank { None } else { parse_order(self.text, self.open).err() }
    }

    /// The field, and what is wrong with what stands in it.
    pub(crate) fn view(&self, language: Language) -> Html {
        let (error, about) = (self.error(), format!("about-{}", self.name));
        html! {
            <div class="script-box">
                { self.field(error.is_some(), about.clone()) }
                <small id={about} class="effect script-said" role="status">
                    { self.said(language, error) }
                </small>
            </div>
        }
    }

    fn field(&self, wrong: bool, about: String) -> Html {
        let change = self.change.clone();
        let oninput = inputs::typed(change);
        let enter = self.enter.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if let Some(enter) = &enter
                && event.key() == "Enter"
                && !event.shift_key()
                && !event.is_composing()
            {
                event.prevent_default();
                enter.emit(());
            }
        });
        html! {
            <textarea
                class="field script"
                name={self.name.to_owned()}
                rows="2"
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                maxlength={LONGEST_SCRIPT.to_string()}
                aria-label={self.label.clone()}
                aria-invalid={wrong.to_string()}
                aria-describedby={about}
                value={self.text.to_owned()}
                {oninput}
                {onkeydown}
            />
        }
    }

    /// What is wrong, with the script marked where it is; or what will be refused.
    fn said(&self, language: Language, error: Option<ScriptError>) -> Html {
        if let Some(error) = error {
            let [before, wrong, after] = cut(self.text, error);
            // The words before are enough to find the place by.
            let near: String = before.chars().rev().take(24).collect();
            let near: String = near.chars().rev().collect();
            let cut_short = near.len() < before.len();
            let after: String = after.chars().take(16).collect();
            let wrong = if wrong.is_empty() { "…" } else { wrong };
            return html! {
                <>
                    <span class="wrong">{ language.script_error(error) }</span>
                    <code class="script-place">
                        if cut_short { { "…" } }
                        { near }<mark>{ wrong.to_owned() }</mark>{ after }
                    </code>
                </>
            };
        }
        let script = Script::extension(self.text).ok();
        if !self.sells && script.as_ref().is_some_and(Script::is_order) {
            return html! { <span class="wrong">{ language.only_shops() }</span> };
        }
        let stranger = script.as_ref().and_then(|script| stranger(script, self.resources));
        match stranger {
            Some(resource) => html! {
                <span class="unwise">{ format!("⚠ {}", language.no_such_resource(resource)) }</span>
            },
            None if self.open.is_some() => Html::from(tr!(
                language,
                "These steps continue the open transaction, unless they end in “repeat”.",
            )),
            None if self.sells => html! { language.order_hint() },
            None => html! { language.script_hint() },
        }
    }
}

/// The row below the stage in which a client of the lock manager is given a script.
pub(crate) fn bar(shown: &Shown<'_>, page: &Page<Action>, names: Names, form: &ScriptForm) -> Html {
    let client = names.name(form.client).to_string();
    let (language, busy) = (page.language, is_busy(shown.run, form.client));
    let confirm = Action::Interventions(Act::Confirm);
    let onsubmit = page.submit(confirm.clone());
    let (send, enter) = (page.dispatch.clone(), confirm);
    let resources = resources(&shown.run.session);
    let editor = Editor {
        name: "script",
        label: language.with_label(&client, &language.script()),
        text: &form.text,
        optional: false,
        change: typed(page, form),
        enter: Some(Callback::from(move |()| send.emit(enter.clone()))),
        resources: &resources,
        open: open_transaction(shown.run, form.client),
        sells: !orders(&shown.run.session, form.client).is_empty(),
    };
    let wrong = typed_order(shown.run, form).is_none();
    let (stop, after) = [Ordered::Stop(form.client), Ordered::RunAfter].map(Action::from).into();
    html! {
        <form class="tools asking scripting" aria-label={language.script()} {onsubmit}>
            <strong class="ask">{ client }</strong>
            { snippets(page, form, &resources) }
            { editor.view(page.language) }
            <span class="pair">
                <button class="button strong" type="submit" aria-disabled={wrong.to_string()}>
                    { language.run_script() }
                    <kbd>{ ENTER }</kbd>
                </button>
                if busy && editor.open.is_none() {
                    { button(page, language.run_after(), wrong, after) }
                }
                if busy {
                    { button(page, language.stop_script(), false, stop) }
                }
            </span>
            { tools::cancel(&page.of(Action::Interventions)) }
        </form>
    }
}

fn button(page: &Page<Action>, text: &'static str, disabled: bool, action: Action) -> Html {
    html! {
        <button
            key={text}
            type="button"
            class="button"
            aria-disabled={disabled.to_string()}
            onclick={page.on::<MouseEvent>(action)}
        >
            { text }
        </button>
    }
}

fn typed(page: &Page<Action>, form: &ScriptForm) -> Callback<String> {
    let (dispatch, client) = (page.dispatch.clone(), form.client);
    Callback::from(move |text: String| {
        dispatch.emit(Action::from(Ordered::Typed(ScriptForm { client, text })));
    })
}

/// Scripts to begin with. One that is chosen is written, and can be changed.
fn snippets(page: &Page<Action>, form: &ScriptForm, resources: &[Resource]) -> Html {
    let texts: Vec<String> = Snippet::ALL.map(|snippet| snippet.script(resources)).into();
    let change = typed(page, form);
    let known = texts.clone();
    let onchange = Callback::from(move |chosen: String| {
        let place = chosen.parse::<usize>().ok();
        if let Some(text) = place.and_then(|place| known.get(place)) {
            change.emit(text.clone());
        }
    });
    let is_one = texts.contains(&form.text);
    let option = |(place, snippet): (usize, Snippet)| {
        let selected = texts[place] == form.text;
        html! {
            <option key={place} value={place.to_string()} {selected}>
                { page.language.snippet(snippet) }
            </option>
        }
    };
    let list = html! {
        <select class="field" aria-label={page.language.snippets()}>
            <option value="" selected={!is_one}>
                { format!("{} …", page.language.snippets()) }
            </option>
            { for Snippet::ALL.into_iter().enumerate().map(option) }
        </select>
    };
    inputs::select(onchange, list)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(text: &str, optional: bool) -> Option<ScriptError> {
        let editor = Editor {
            name: "script",
            label: String::new(),
            text,
            optional,
            change: Callback::noop(),
            enter: None,
            resources: &[],
            sells: false,
            open: None,
        };
        editor.error()
    }

    #[test]
    fn nothing_typed_is_right_only_where_nothing_need_be_done() {
        assert_eq!(said("  ", true), None);
        assert!(said("  ", false).is_some());
        assert!(said("lock", true).is_some());
    }
}
