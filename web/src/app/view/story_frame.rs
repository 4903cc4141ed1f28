//! The frame of a story and of the demo, which gives the picture one size through all steps.
//!
//! At a desk, the caption is above the picture, and the keys and the bar are below it. A phone has
//! the title in the top bar, and all else in one sheet: see `web/style/sheet.css`.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::parts::{lazy_ui, viewer};
use crate::app::view::{Context, header, notice};
use crate::screens::story::Telling;
use crate::shared::words::tr;
use crate::tools::saved;

/// The contents of the frame.
#[derive(Debug)]
pub struct Parts {
    /// Further classes of the page.
    pub(crate) class: Classes,
    pub(crate) title: String,
    /// The caption, and the row of answers or actions.
    pub(crate) head: [Html; 2],
    pub(crate) picture: Html,
    /// The bottom bar.
    pub(crate) bottom: Html,
    /// Invisible contents for which the sheet keeps room.
    pub(crate) reserve: Html,
}

/// Draws the whole page.
pub(crate) fn page(model: &Model, telling: &Telling, page: &Context, parts: Parts) -> Html {
    let Parts { mut class, title, head: [strip, foot], picture, bottom, reserve } = parts;
    let has_sheet = telling.has_sheet(&model.run);
    class.push(if has_sheet {
        Some("sheeted")
    } else {
        model.run.window.projector.then_some("large")
    });
    let (head, inside, below) = match has_sheet {
        true => ("sheet", bottom, html! { <div class="reserve">{ reserve }</div> }),
        false => ("story-head", Html::default(), bottom),
    };
    let title = has_sheet.then_some(title);
    let top = match viewer().filter(|_| model.run.window.embed.is_some()) {
        Some(viewer) => viewer.embedded_head(page, title),
        None => header::titled(model, page, title),
    };
    let code = lazy_ui().and_then(|lazy_ui| lazy_ui.code_panel(model, page));
    html! {
        <div class={classes!("page", "told", class)}>
            { top }
            <main class="telling">
                <div class={head}>{ strip }{ foot }{ inside }</div>
                <div class="picture">{ picture }</div>
                { below }
                { code.unwrap_or_default() }
                { notice::shown(model, page) }
            </main>
            { lazy_ui().map(|lazy_ui| lazy_ui.dialog(model, page)).unwrap_or_default() }
        </div>
    }
}

/// Draws the head of a story in another site's frame, which has no top bar.
pub(crate) fn embedded_head(page: &Context, title: Option<String>) -> Html {
    html! {
        <header class="embedded-head">
            <h1 class="unseen">{ "Lockstep" }</h1>
            if let Some(title) = title {
                <p class="asked">{ title }</p>
                { open_alone(page) }
            }
        </header>
    }
}

/// Draws the button that opens an embedded moment in a window of its own.
pub(crate) fn open_alone(page: &Context) -> Html {
    let onclick = page.on::<MouseEvent>(Action::Saved(saved::Action::OpenAlone));
    let label = tr!(page.language, "Open in Lockstep");
    html! { <button class="button open-alone" {onclick}>{ label }</button> }
}
