//! Where a processor of the cache lab is asked for something: which node, what, which line and
//! word, and the values.

use lockstep_core::lab::Names;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::cache::form::{AccessForm, AccessKind, LONGEST_VALUE};
use crate::labs::{Action, Shown};
use crate::player::interventions::asking;
use crate::shared::ui::Page;
use crate::shared::words::{Text, text, tr};

/// The row for what is put together.
pub(crate) fn bar(shown: &Shown<'_>, page: &Page<Action>, names: Names, form: &AccessForm) -> Html {
    let language = page.language;
    let Some(lab) = shown.run.session.config().cache() else { return Html::default() };
    let fault = form.operation().is_none().then(|| language.not_a_value());
    let nodes = (0..lab.caches).map(|cache| (cache, names.name(NodeId(cache)).to_string()));
    let kinds = (0..).zip(AccessKind::ALL).map(|(place, kind)| (place, language.access(kind)));
    let kinds = kinds.map(|(place, text)| (place, text.to_owned()));
    let lines = (0..lab.lines).map(|line| (line, Line(line).to_string()));
    let words = (0..lab.words).map(|word| (word, word.to_string()));
    let kind_now = AccessKind::ALL.iter().position(|kind| *kind == form.kind);
    let kind_now = kind_now.and_then(|place| u8::try_from(place).ok()).unwrap_or(0);
    let [which_cache, which_line, which_word] =
        [language.which_cache(), language.which_line(), language.which_word()];
    let expected = text!("Expected value");
    let fields = html! {
        <>
            {
                choice(page, form, which_cache, form.cache.0, nodes, |form, cache| {
                    form.cache = NodeId(cache);
                })
            }
            {
                choice(page, form, tr!(page.language, "Operation"), kind_now, kinds, |form, kind| {
                    let kind = AccessKind::ALL.get(usize::from(kind));
                    form.kind = kind.copied().unwrap_or_default();
                })
            }
            { choice(page, form, which_line, form.line, lines, |form, line| form.line = line) }
            if form.kind.is_of_word() && lab.words > 1 {
                { choice(page, form, which_word, form.word, words, |form, word| form.word = word) }
            }
            if form.kind == AccessKind::CompareAndSwap {
                { value(page, form, expected, &form.old, |form, text| form.old = text) }
            }
            if form.kind.has_value() {
                { value(page, form, text!("Value"), &form.value, |form, text| form.value = text) }
            }
        </>
    };
    asking::bar(&page.of(Action::Interventions), fields, fault)
}

/// One of several, by its number.
fn choice(
    page: &Page<Action>,
    form: &AccessForm,
    label: &'static str,
    now: u8,
    options: impl Iterator<Item = (u8, String)>,
    set: fn(&mut AccessForm, u8),
) -> Html {
    asking::choice(label, now, options, changed(page, form, set))
}

/// A value that is typed.
fn value(
    page: &Page<Action>,
    form: &AccessForm,
    label: Text,
    text: &str,
    set: fn(&mut AccessForm, String),
) -> Html {
    asking::text(page.language.translate(label), text, (6, LONGEST_VALUE), changed(page, form, set))
}

/// What is put together is otherwise from now on.
fn changed<T: 'static>(
    page: &Page<Action>,
    form: &AccessForm,
    set: fn(&mut AccessForm, T),
) -> Callback<T> {
    let (dispatch, form) = (page.dispatch.clone(), form.clone());
    Callback::from(move |value| {
        let mut form = form.clone();
        set(&mut form, value);
        dispatch.emit(Action::from(form));
    })
}
