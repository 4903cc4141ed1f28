//! What is in the dialogs for saving runs and handing them on. The page draws their frames, and
//! what it puts into them: its buttons for scenario files.

use lockstep_core::scenario::export::Format;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::shared::run::Origin;
use crate::shared::ui::Page;
use crate::shared::words::Word;
use crate::tools::saved::link::{LONGEST_LINK, embed_code};
use crate::tools::saved::trail::Last;
use crate::tools::saved::{Action, Edit, Kept, LONGEST_NAME, Saved, SavedWord, clean_name};

/// Runs that are kept, files, and exports.
pub(crate) fn dialog(saved: &Saved, page: &Page<Action>, files: Html) -> Html {
    let word = |word| page.language.saved(word);
    html! {
        <>
            { keep(saved, page) }
            if !saved.last.is_empty() {
                <section>
                    <h3>{ word(SavedWord::LastRuns) }</h3>
                    <p class="hint">{ word(SavedWord::LastRunsHint) }</p>
                    <ul class="kept last">
                        { for saved.last.iter().map(|last| resume(page, last)) }
                    </ul>
                </section>
            }
            <section>
                <h3>{ word(SavedWord::Files) }</h3>
                <div class="dialog-tools">{ files }</div>
                <p class="hint">{ word(SavedWord::DropHint) }</p>
            </section>
            <section>
                <h3>{ word(SavedWord::Exports) }</h3>
                { exports(saved, page) }
            </section>
        </>
    }
}

fn button(page: &Page<Action>, keep: Action, text: &str) -> Html {
    html! {
        <button
            type="button"
            class="button"
            onclick={page.on::<MouseEvent>(keep)}
        >
            { text }
        </button>
    }
}

/// The runs in the browser's memory, and the way there.
fn keep(saved: &Saved, page: &Page<Action>) -> Html {
    let word = |word| page.language.saved(word);
    let taken = saved.has(&clean_name(&saved.name));
    let save = if taken { SavedWord::Overwrite } else { SavedWord::Save };
    html! {
        <section>
            <h3>{ word(SavedWord::InBrowser) }</h3>
            <form class="dialog-tools" onsubmit={submit(page, Action::Save)}>
                { name(page, &saved.name, Action::Name) }
                <button class="primary" type="submit">{ word(save) }</button>
            </form>
            <p class="hint">{ word(SavedWord::InBrowserHint) }</p>
            if saved.kept.is_empty() {
                <p class="hint">{ word(SavedWord::NothingKept) }</p>
            }
            <ul class="kept">
                { for saved.kept.iter().map(|kept| row(page, saved.editing.as_ref(), kept)) }
            </ul>
        </section>
    }
}

/// One of the last runs: what it was, and a button that opens it.
fn resume(page: &Page<Action>, last: &Last) -> Html {
    let name = match last.place.origin {
        Origin::Gallery(story) => page.language.story(story),
        Origin::Link => page.word(Word::FromLink).to_owned(),
        Origin::File => page.word(Word::FromFile).to_owned(),
        Origin::Own => page.word(Word::OwnRun).to_owned(),
    };
    html! {
        <li key={last.place.text()}>
            { kept_run(page, Action::Resume(last.clone()), &name, page.language.last_run(last)) }
        </li>
    }
}

/// A button that opens a run.
fn kept_run(page: &Page<Action>, keep: Action, name: &str, about: String) -> Html {
    html! {
        <button class="kept-run" onclick={page.on::<MouseEvent>(keep)}>
            <b>{ name }</b>
            <small>{ about }</small>
        </button>
    }
}

/// A field for a run's name.
fn name(page: &Page<Action>, value: &str, typed: impl Fn(String) -> Action + 'static) -> Html {
    let dispatch = page.dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            dispatch.emit(typed(input.value()));
        }
    });
    html! {
        <input
            class="field"
            aria-label={page.language.saved(SavedWord::Name)}
            placeholder={page.language.saved(SavedWord::Name)}
            maxlength={LONGEST_NAME.to_string()}
            required=true
            value={value.to_owned()}
            {oninput}
        />
    }
}

fn submit(page: &Page<Action>, keep: Action) -> Callback<SubmitEvent> {
    page.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        keep.clone()
    })
}

/// A kept run: open, rename, delete.
fn row(page: &Page<Action>, editing: Option<&(String, Edit)>, kept: &Kept) -> Html {
    let word = |word| page.language.saved(word);
    let begin = |edit, text| {
        let label = page.language.with_label(&word(text), &kept.name);
        let editing = Action::Edit(Some((kept.name.clone(), edit)));
        html! {
            <button
                class="button"
                aria-label={label}
                onclick={page.on::<MouseEvent>(editing)}
            >
                { word(text) }
            </button>
        }
    };
    let cancel = || button(page, Action::Edit(None), page.word(Word::Cancel));
    let content = match editing.filter(|(name, _)| *name == kept.name) {
        Some((old, Edit::Rename(typed))) => {
            let old = old.clone();
            let typed_on = move |typed| Action::Edit(Some((old.clone(), Edit::Rename(typed))));
            html! {
                <form class="dialog-tools" onsubmit={submit(page, Action::Confirm)}>
                    { name(page, typed, typed_on) }
                    <button class="button" type="submit">{ word(SavedWord::Rename) }</button>
                    { cancel() }
                </form>
            }
        }
        Some((_, Edit::Delete)) => html! {
            <div class="dialog-tools">
                <b>{ &kept.name }</b>
                { button(page, Action::Confirm, word(SavedWord::ReallyDelete)) }
                { cancel() }
            </div>
        },
        None => html! {
            <div class="dialog-tools">
                { kept_run(page, Action::Open(kept.clone()), &kept.name, page.language.kept(kept)) }
                { begin(Edit::Rename(kept.name.clone()), SavedWord::Rename) }
                { begin(Edit::Delete, SavedWord::Delete) }
            </div>
        },
    };
    html! { <li key={kept.name.clone()}>{ content }</li> }
}

/// The run as a file for other programs; while one is written, how far it is.
fn exports(saved: &Saved, page: &Page<Action>) -> Html {
    let word = |word| page.language.saved(word);
    if let Some(percent) = saved.writing {
        let percent = percent.to_string();
        return html! {
            <div class="dialog-tools">
                <progress
                    max="100"
                    value={percent}
                    aria-label={word(SavedWord::Exports)}
                />
                { button(page, Action::StopWriting, word(SavedWord::Stop)) }
            </div>
        };
    }
    let write = |format, text| button(page, Action::Write(format), word(text));
    html! {
        <div class="dialog-tools">
            { button(page, Action::Draw, word(SavedWord::Svg)) }
            { write(Format::Ndjson, SavedWord::Ndjson) }
            { write(Format::Mermaid, SavedWord::Mermaid) }
            { write(Format::Trace, SavedWord::Trace) }
            { write(Format::Golden, SavedWord::Golden) }
            { button(page, Action::Details, word(SavedWord::Details)) }
        </div>
    }
}

/// A link, what is in it, and the code that puts its moment into another page.
pub(crate) fn link(
    saved: &Saved,
    page: &Page<Action>,
    (link, copied): (&str, bool),
    file: Html,
) -> Html {
    let word = |word| page.language.saved(word);
    let characters = link.chars().count();
    let long = characters > LONGEST_LINK;
    let state = if copied { SavedWord::IsCopied } else { SavedWord::CopyYourself };
    html! {
        <>
            <section>
                <p>{ word(state) }</p>
                { copyable(page, page.word(Word::Link), link) }
                <p class={classes!("hint", "length", long.then_some("trouble"))}>
                    { page.language.link_length(characters) }
                </p>
                if long {
                    <p class="trouble">{ word(SavedWord::TooLong) }</p>
                }
                <p class="hint">{ page.language.inside(saved.inside) }</p>
                <div class="dialog-tools">{ file }</div>
            </section>
            <section>
                <h3>{ word(SavedWord::Embed) }</h3>
                { copyable(page, word(SavedWord::Embed), &embed_code(link)) }
                <p class="hint">{ word(SavedWord::EmbedHint) }</p>
            </section>
        </>
    }
}

/// A text that is copied by a button, or by hand: going into its field selects it.
fn copyable(page: &Page<Action>, label: &'static str, text: &str) -> Html {
    let select = Callback::from(|event: FocusEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            input.select();
        }
    });
    let copy = page.language.saved(SavedWord::Copy);
    html! {
        <div class="dialog-tools">
            <input
                class="field link"
                readonly=true
                aria-label={label}
                value={text.to_owned()}
                onfocus={select}
            />
            { button(page, Action::Copy(text.to_owned()), copy) }
        </div>
    }
}
