//! The contents of the save and share dialogs. The page draws their frames, and passes in its
//! buttons for scenario files.

use lockstep_core::scenario::export::Format;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::shared::run::Origin;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{text, tr};
use crate::tools::saved::draft::Draft;
use crate::tools::saved::link::LONGEST_LINK;
use crate::tools::saved::trail::Last;
use crate::tools::saved::{Action, Edit, Kept, LONGEST_NAME, Saved, clean_name};

/// Draws the save dialog: saved runs, recent runs, scenario files and exports.
pub(crate) fn dialog(saved: &Saved, page: &Page<Action>, files: Html) -> Html {
    html! {
        <>
            { keep(saved, page) }
            if !saved.drafts.is_empty() {
                <section>
                    <h3>{ tr!(page.language, "My drafts") }</h3>
                    { drafts(saved, page) }
                </section>
            }
            if !saved.last.is_empty() {
                <section>
                    <h3>{ tr!(page.language, "Recent runs") }</h3>
                    <p class="hint">
                        { tr!(page.language, "Autosaved until newer runs replace them.") }
                    </p>
                    <ul class="kept last">
                        { for saved.last.iter().map(|last| resume(page, last)) }
                    </ul>
                </section>
            }
            <section>
                <h3>{ tr!(page.language, "Scenario files") }</h3>
                <div class="dialog-tools">{ files }</div>
                <p class="hint">
                    { tr!(
                        page.language,
                        "You can also drop a scenario or your own logs anywhere on the page.",
                    ) }
                </p>
            </section>
            <section>
                <h3>{ tr!(page.language, "Export this run up to here") }</h3>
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

/// Draws the form that saves the run, and the list of saved runs.
fn keep(saved: &Saved, page: &Page<Action>) -> Html {
    let taken = saved.has(&clean_name(&saved.name));
    let save = if taken { text!("Overwrite") } else { text!("Save") };
    html! {
        <section>
            <h3>{ tr!(page.language, "Save in this browser") }</h3>
            <form class="dialog-tools" onsubmit={page.submit(Action::Save)}>
                { name(page, &saved.name, Action::Name) }
                <button class="primary" type="submit">{ page.language.translate(save) }</button>
            </form>
            <p class="hint">
                { tr!(
                    page.language,
                    "Saved on this device only. Some browsers delete a site's data after a week \
                     without a visit, so save a file to be safe.",
                ) }
            </p>
            if saved.kept.is_empty() {
                <p class="hint">{ tr!(page.language, "No saved runs yet.") }</p>
            }
            <ul class="kept">
                { for saved.kept.iter().map(|kept| row(page, saved.editing.as_ref(), kept)) }
            </ul>
        </section>
    }
}

/// Draws the list of drafts.
pub(crate) fn drafts(saved: &Saved, page: &Page<Action>) -> Html {
    let row = |it: &Draft| draft(page, it, saved.deleting == Some(it.contents));
    html! {
        <>
            <p class="hint">
                { tr!(
                    page.language,
                    "The stories and exercises that you write stay in this browser until you \
                     delete them.",
                ) }
            </p>
            if saved.drafts.is_empty() {
                <p class="hint">{ tr!(page.language, "No drafts yet.") }</p>
            }
            <ul class="kept drafts">{ for saved.drafts.iter().map(row) }</ul>
        </>
    }
}

/// Draws a draft. Delete turns into Cancel, so it keeps the focus, and a double click is harmless.
fn draft(page: &Page<Action>, draft: &Draft, is_deleting: bool) -> Html {
    let language = page.language;
    let (title, open) = (language.draft_title(draft), Action::OpenDraft(Box::new(draft.clone())));
    let text = if is_deleting { tr!(language, "Cancel") } else { tr!(language, "Delete") };
    let onclick =
        page.on::<MouseEvent>(Action::AskToDelete((!is_deleting).then_some(draft.contents)));
    let class = classes!("dialog-tools", draft.is_unsaved.then_some("unsaved"));
    let delete = Action::DeleteDraft(draft.keys.clone());
    html! {
        <li key={draft.contents} {class}>
            { kept_run(page, open, &title, language.about_draft(draft)) }
            if is_deleting {
                { button(page, delete, tr!(language, "Yes, delete")) }
            }
            <button class="button" aria-label={language.with_label(&text, &title)} {onclick}>
                { text }
            </button>
        </li>
    }
}

/// Draws an autosaved run, named after its origin.
fn resume(page: &Page<Action>, last: &Last) -> Html {
    let name = match last.place.origin {
        Origin::Gallery(story) => page.language.story(story),
        Origin::Link => tr!(page.language, "From a link").to_owned(),
        Origin::File => tr!(page.language, "From a file").to_owned(),
        Origin::Own => tr!(page.language, "Your own run").to_owned(),
    };
    html! {
        <li key={last.place.text()}>
            { kept_run(page, Action::Resume(last.clone()), &name, page.language.last_run(last)) }
        </li>
    }
}

/// Draws the button that opens a saved or an autosaved run.
fn kept_run(page: &Page<Action>, keep: Action, name: &str, about: String) -> Html {
    html! {
        <button class="kept-run" onclick={page.on::<MouseEvent>(keep)}>
            <b>{ name }</b>
            <small>{ about }</small>
        </button>
    }
}

/// Draws the field for a run's name.
fn name(page: &Page<Action>, value: &str, typed: impl Fn(String) -> Action + 'static) -> Html {
    let oninput = inputs::typed(page.dispatch.reform(typed));
    html! {
        <input
            class="field"
            aria-label={tr!(page.language, "Name", context = "of a saved run")}
            placeholder={tr!(page.language, "Name", context = "of a saved run")}
            maxlength={LONGEST_NAME.to_string()}
            required=true
            value={value.to_owned()}
            {oninput}
        />
    }
}

/// Draws a saved run with its buttons, or the form that renames or deletes it.
fn row(page: &Page<Action>, editing: Option<&(String, Edit)>, kept: &Kept) -> Html {
    let begin = |edit, text| {
        let label = page.language.with_label(&page.language.translate(text), &kept.name);
        let editing = Action::Edit(Some((kept.key.clone(), edit)));
        html! {
            <button
                class="button"
                aria-label={label}
                onclick={page.on::<MouseEvent>(editing)}
            >
                { page.language.translate(text) }
            </button>
        }
    };
    let cancel = || button(page, Action::Edit(None), tr!(page.language, "Cancel"));
    let content = match editing.filter(|(key, _)| *key == kept.key) {
        Some((old, Edit::Rename(typed))) => {
            let old = old.clone();
            let typed_on = move |typed| Action::Edit(Some((old.clone(), Edit::Rename(typed))));
            html! {
                <form class="dialog-tools" onsubmit={page.submit(Action::Confirm)}>
                    { name(page, typed, typed_on) }
                    <button class="button" type="submit">{ tr!(page.language, "Rename") }</button>
                    { cancel() }
                </form>
            }
        }
        Some((_, Edit::Delete)) => html! {
            <div class="dialog-tools">
                <b>{ &kept.name }</b>
                { button(page, Action::Confirm, tr!(page.language, "Yes, delete")) }
                { cancel() }
            </div>
        },
        None => html! {
            <div class="dialog-tools">
                { kept_run(page, Action::Open(kept.clone()), &kept.name, page.language.kept(kept)) }
                { begin(Edit::Rename(kept.name.clone()), text!("Rename")) }
                { begin(Edit::Delete, text!("Delete")) }
            </div>
        },
    };
    let class = kept.is_unsaved.then_some("unsaved");
    html! { <li key={kept.key.clone()} {class}>{ content }</li> }
}

/// Draws the export buttons, or the progress of a running export.
fn exports(saved: &Saved, page: &Page<Action>) -> Html {
    if let Some(percent) = saved.writing {
        let percent = percent.to_string();
        return html! {
            <div class="dialog-tools">
                <progress
                    max="100"
                    value={percent}
                    aria-label={tr!(page.language, "Export this run up to here")}
                />
                { button(page, Action::StopWriting, tr!(page.language, "Stop")) }
            </div>
        };
    }
    let write = |format, text| button(page, Action::Write(format), page.language.translate(text));
    html! {
        <div class="dialog-tools">
            { button(page, Action::Draw, tr!(page.language, "Timeline (SVG)")) }
            { write(Format::Ndjson, text!("Events (NDJSON)")) }
            { write(Format::Mermaid, text!("Diagram (Mermaid)")) }
            { write(Format::Trace, text!("Trace (JSONL)")) }
            { write(Format::Golden, text!("Copy as golden script")) }
            { button(page, Action::Details, tr!(page.language, "Link and embed code")) }
        </div>
    }
}

/// Draws the share dialog: the link, the way to a `story` if there is one, and the embed code.
pub(crate) fn link(
    saved: &Saved,
    page: &Page<Action>,
    (link, copied): (&str, bool),
    file: Html,
    story: Option<Html>,
) -> Html {
    let characters = link.chars().count();
    let long = characters > LONGEST_LINK;
    let state = if copied {
        text!("The link is in your clipboard.")
    } else {
        text!("The browser blocked copying. Select the link and copy it yourself.")
    };
    let embedding = tr!(page.language, "Embed in slides and course pages");
    html! {
        <>
            <section>
                <p>{ page.language.translate(state) }</p>
                { copyable(page, tr!(page.language, "Link"), link) }
                <p class={classes!("hint", "length", long.then_some("trouble"))}>
                    { page.language.link_length(characters) }
                </p>
                if long {
                    <p class="trouble">
                        { tr!(
                            page.language,
                            "Some apps truncate links this long. Send the file instead.",
                        ) }
                    </p>
                }
                <div class="dialog-tools">{ file }</div>
            </section>
            if let Some(story) = story {
                <section>
                    <h3>{ tr!(page.language, "As a story") }</h3>
                    <p class="hint">
                        { tr!(page.language, "Each step becomes a caption, which you can reword.") }
                    </p>
                    <div class="dialog-tools">{ story }</div>
                </section>
            }
            <section>
                <h3>{ embedding }</h3>
                { saved.embedding.switches(page) }
                { copyable(page, embedding, &saved.embedding.code(link)) }
            </section>
        </>
    }
}

/// Draws a read-only field with a Copy button. Focusing the field selects its text.
fn copyable(page: &Page<Action>, label: &'static str, text: &str) -> Html {
    let select = Callback::from(|event: FocusEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            input.select();
        }
    });
    let copy = tr!(page.language, "Copy", context = "verb: to the clipboard");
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
