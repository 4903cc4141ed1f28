//! The frame of all dialogs, and the list of keys.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::keys::{Group, Shortcut};
use crate::app::model::{Dialog, Model};
use crate::app::view::{Context, about, lab_page, notice, paper, use_page};
use crate::player::interventions::settings;
use crate::screens::side_by_side;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Text, text, tr};
use crate::tools::film;
use crate::tools::new_run::view as new_run;
use crate::tools::saved;
use crate::tools::tuning;

/// Draws the open dialog, if there is one.
pub(crate) fn open(model: &Model, page: &Context) -> Html {
    let dialog = model.dialog.as_ref().map(|dialog| match dialog {
        Dialog::Keys => keys(page),
        Dialog::NewRun => html! {
            <Frame
                title={if model.new_run.compares {
                    text!("Same seed, one change")
                } else {
                    text!("A new run")
                }}
                class="wide"
            >
                { new_run::form_of(&model.new_run, &model.run.session, &page.of(Action::NewRun)) }
            </Frame>
        },
        Dialog::Link { link, copied } => {
            let file = html! { <>{ about::save_file(page) }{ about::film(page) }</> };
            let (code, print) = (paper::code_button(page), paper::print_button(model, page));
            let file = html! { <>{ code }{ about::still(page) }{ print }{ file }</> };
            let link = (link.as_str(), *copied);
            let content = saved::view::link(&model.saved, &page.of(Action::Saved), link, file);
            framed(model, page, text!("A link to this moment"), content)
        }
        Dialog::Code(link) => html! {
            <Frame title={text!("QR code")} class="wall">{ paper::wall(model, page, link) }</Frame>
        },
        Dialog::Settings => html! {
            <Frame title={text!("Same seed, one change")} class="wide">
                { side_by_side::view::dialog(&model.run, &page.of(Action::SideBySide)) }
                { settings::dialog(&model.run, &page.of(Action::Interventions)) }
            </Frame>
        },
        Dialog::Saved => {
            let files = about::files(page);
            let content = saved::view::dialog(&model.saved, &page.of(Action::Saved), files);
            framed(model, page, text!("Save, open, export"), content)
        }
        Dialog::Film => {
            let content = film::view::dialog(&model.per_run.film, &page.of(Action::Film));
            framed(model, page, text!("Export a five-second video"), content)
        }
        Dialog::Still => {
            let content = film::still::dialog(&model.per_run.film.still, &page.of(Action::Still));
            framed(model, page, text!("Save a picture"), content)
        }
        Dialog::Tuning => {
            let own = page.of(Action::Tuning);
            html! {
                <Frame title={text!("Find better settings")} class="tuning">
                    { for model.tuning.as_ref().map(|it| tuning::view::dialog(it, &own)) }
                    { notice::bar(model, model.notice.as_ref(), page) }
                </Frame>
            }
        }
        Dialog::Table => html! {
            <Frame title={text!("Transition table")} class="wide table">
                { lab_page(model).table(&model.shown(), &page.of(Action::from)) }
            </Frame>
        },
    });
    html! { <div class="dialogs">{ for dialog }</div> }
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
    matches!(model.dialog, Some(Dialog::Saved | Dialog::Link { .. } | Dialog::Tuning))
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct FrameProps {
    pub(crate) title: Text,
    #[prop_or_default]
    pub(crate) class: &'static str,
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
            </div>
            { props.children.clone() }
        </dialog>
    }
}

/// Draws the list of keys.
fn keys(page: &Context) -> Html {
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
            <div class="key-groups">
                { for [Group::Watch, Group::Act, Group::Page].into_iter().map(group) }
            </div>
        </Frame>
    }
}
