//! The frame of all dialogs, and the list of keys.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::features::steps;
use crate::app::keys::{Group, Shortcut};
use crate::app::model::{Dialog, Model};
use crate::app::update::short_link;
use crate::app::view::{Context, about, example, lab_page, notice, paper, settings, use_page};
use crate::screens::teach;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Text, text, tr};
use crate::tools::film;
use crate::tools::saved;

/// Draws the open dialog, if there is one.
pub(crate) fn open(model: &Model, page: &Context) -> Html {
    let dialog = model.dialog.as_ref().map(|dialog| match dialog {
        Dialog::Keys => keys(model, page),
        Dialog::Link { link, copied } => {
            let file = html! { <>{ about::save_file(page) }{ about::film(page) }</> };
            let (code, print) = (paper::code_button(page), paper::print_button(model, page));
            // A story's page has no address that a sheet can read.
            let sheet = add_to_sheet(
                page,
                short_link(model)
                    .filter(|_| model.screen.shows_run())
                    .map_or_else(|| link.clone(), |it| it.to_string()),
            );
            let file = html! { <>{ sheet }{ code }{ about::still(page) }{ print }{ file }</> };
            let link = (link.as_str(), *copied);
            let content = saved::view::link(
                &model.saved,
                &page.of(Action::Saved),
                link,
                file,
                to_story(model, page),
            );
            framed(model, page, text!("A link to this moment"), content)
        }
        Dialog::Code(link) => html! {
            <Frame title={text!("QR code")} class="wall">{ paper::wall(model, page, link) }</Frame>
        },
        Dialog::Settings(pane) => settings::panel(model, page, *pane),
        Dialog::Saved => {
            let files = about::files(page);
            let content = saved::view::dialog(&model.saved, &page.of(Action::Saved), files);
            framed(model, page, text!("Save, open, export"), content)
        }
        Dialog::Drafts => {
            let list = saved::view::drafts(&model.saved, &page.of(Action::Saved));
            framed(model, page, text!("My drafts"), html! { <>{ list }{ about::back_up(page) }</> })
        }
        Dialog::Film => {
            let content = film::view::dialog(&model.per_run.film, &page.of(Action::Film));
            framed(model, page, text!("Export a five-second video"), content)
        }
        Dialog::Still => {
            let content = film::still::dialog(&model.per_run.film.still, &page.of(Action::Still));
            framed(model, page, text!("Save a picture"), content)
        }
        Dialog::Example => {
            let own = page.of(Action::Example);
            framed(
                model,
                page,
                example::TITLE,
                crate::tools::example::view::form(&model.example, &own),
            )
        }
        Dialog::Table => html! {
            <Frame title={text!("Transition table")} class="wide table">
                { lab_page(model).table(&model.shown(), &page.of(Action::from)) }
            </Frame>
        },
    });
    html! { <div class="dialogs">{ for dialog }</div> }
}

/// Draws the button that adds a link to the lecturer's latest sheet.
pub(crate) fn add_to_sheet(page: &Context, link: String) -> Html {
    let onclick = page.once(Action::Teach(teach::Action::Collect(link)));
    html! {
        <button type="button" class="button" {onclick}>
            { tr!(page.language, "Add to sheet") }
        </button>
    }
}

/// Draws the button that turns the run's steps into a story, if it has steps without a caption.
fn to_story(model: &Model, page: &Context) -> Option<Html> {
    let onclick = page.click(|| Action::Page(Page::MakeStory));
    let label = tr!(page.language, "Make a story");
    steps::story::applies(model)
        .then(|| html! { <button class="button" {onclick}>{ label }</button> })
}

/// Draws a dialog that shows the page's notice inside itself.
fn framed(model: &Model, page: &Context, title: Text, content: Html) -> Html {
    html! {
        <Frame {title} class="keeping">
            { content }
            { notice::bar(model, model.notice.as_ref(), page) }
        </Frame>
    }
}

/// Tells whether the open dialog shows the page's notice.
pub(crate) const fn speaks(model: &Model) -> bool {
    matches!(
        model.dialog,
        Some(
            Dialog::Saved
                | Dialog::Drafts
                | Dialog::Example
                | Dialog::Link { .. }
                | Dialog::Settings(_)
        )
    )
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct FrameProps {
    pub(crate) title: Text,
    #[prop_or_default]
    pub(crate) class: &'static str,
    /// The controls beside the title.
    #[prop_or_default]
    pub(crate) tools: Html,
    pub(crate) children: Html,
}

/// Draws a dialog's frame. The browser keeps the focus in it, and closes it with Escape.
#[component]
pub(crate) fn Frame(props: &FrameProps) -> Html {
    let page = use_page();
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            // This fails only if the dialog is already open.
            let _ = dialog.show_modal();
        }
    });
    let close = Action::Page(Page::CloseDialog);
    html! {
        <dialog
            ref={node}
            class={classes!("dialog", props.class)}
            aria-labelledby="dialog-title"
            onclose={page.on::<Event>(close.clone())}
        >
            <div class="dialog-head">
                <h2 id="dialog-title">{ page.language.translate(props.title) }</h2>
                <button
                    class="icon-button"
                    aria-label={tr!(page.language, "Close")}
                    onclick={page.on::<MouseEvent>(close)}
                >
                    { icon(paths::CLOSE) }
                </button>
                { props.tools.clone() }
            </div>
            { props.children.clone() }
        </dialog>
    }
}

/// Draws the switch of the shortcuts that are one character (WCAG 2.1.4). It holds for every
/// screen. The exercise editor lacks the page's menu, so only its list of keys has the switch.
pub(crate) fn single_keys(checked: bool, page: &Context) -> Html {
    let onchange = page.on::<Event>(Action::Page(Page::ToggleSingleKeys));
    html! {
        <label class="button single-keys">
            { tr!(page.language, "Single-key shortcuts") }
            <input type="checkbox" {checked} {onchange} />
        </label>
    }
}

/// Draws the list of keys.
fn keys(model: &Model, page: &Context) -> Html {
    let group = |group: Group| {
        let of_group = Shortcut::ALL.into_iter().filter(move |shortcut| shortcut.group() == group);
        html! {
            <section key={page.language.key_group(group)}>
                <h3>{ page.language.key_group(group) }</h3>
                <dl class="keys">
                    { for of_group.map(|shortcut| html! {
                        <div key={shortcut.label()}>
                            <dt><kbd>{ shortcut.label() }</kbd></dt>
                            <dd>{ page.language.shortcut(shortcut) }</dd>
                        </div>
                    }) }
                </dl>
            </section>
        }
    };
    html! {
        <Frame title={text!("Keys")} class="wide">
            { single_keys(!model.preferences.ignores_characters, page) }
            <div class="key-groups">
                { for [Group::Watch, Group::Act, Group::Page].into_iter().map(group) }
            </div>
        </Frame>
    }
}
