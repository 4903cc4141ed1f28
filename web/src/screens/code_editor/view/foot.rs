//! Draws the row below the editor: the drawers' buttons, and the menu of files and versions.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::screens::code_editor::drafts::RECENT_VERSIONS;
use crate::screens::code_editor::view::button;
use crate::screens::code_editor::{Action, Drawer, Writing, list, words};
use crate::shared::ui::Page;
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::file::read;
use crate::shared::words::{say, tr};

pub(super) fn row(writing: &Writing, page: &Page<Action>, hand_in: Html) -> Html {
    let language = page.language;
    let toggle = |drawer| super::toggle(writing, page, "drawer-button", drawer);
    let record = &writing.record;
    let is_saved = record.draft.is_some() && !record.is_unsaved && writing.foreign.is_none();
    let saved = tr!(language, "Saved");
    let place = tr!(language, "Saved in this browser");
    html! {
        <div class="code-foot">
            { for [Drawer::Api, Drawer::Console].map(toggle) }
            <p title={place}>{ if is_saved { saved } else { "" } }</p>
            { menu(writing, page) }
            { hand_in }
        </div>
    }
}

/// Draws the button that saves the text as a file.
pub(super) fn save(page: &Page<Action>) -> Html {
    let label = tr!(page.language, "Save as a .js file");
    button(page, "button", label, Action::Save)
}

fn menu(writing: &Writing, page: &Page<Action>) -> Html {
    let language = page.language;
    let file = tr!(language, "File", context = "name of a menu");
    let open = tr!(language, "Open a .js file…");
    let link = tr!(language, "Copy a link to this code");
    let reset = tr!(language, "Reset to starter");
    let earlier = tr!(language, "Restore an earlier version");
    let load = page.dispatch.reform(Action::Load);
    let onchange = move |event: Event| {
        let files = event.target_dyn_into().and_then(|input: HtmlInputElement| input.files());
        files.and_then(|files| files.get(0)).iter().for_each(|file| read(file, load.clone()));
    };
    let versions = &writing.record.earlier;
    let count = RECENT_VERSIONS;
    let delete = say!(language, "Delete all but the newest {count}");
    let version = |(index, text): (usize, &String)| {
        button(page, "button", &words::version(language, index, text), Action::Restore(index))
    };
    html! {
        <Dropdown class="code-files upwards" label={Html::from(file)}>
            <label class="button file-button">
                { open }
                <input type="file" accept=".js,.mjs,text/javascript" {onchange} />
            </label>
            { save(page) }
            { button(page, "button", link, Action::CopyLink) }
            { button(page, "button", reset, Action::Reset) }
            if writing.record.has_offer {
                <p>{ list::offer(language, writing.challenge) }</p>
                { button(page, "button", list::claim(language), Action::Claim) }
            }
            if !versions.is_empty() {
                <p>{ earlier }</p>
                { for versions.iter().enumerate().map(version) }
            }
            if versions.len() > count {
                { button(page, "button", &delete, Action::DeleteOldVersions) }
            }
        </Dropdown>
    }
}
