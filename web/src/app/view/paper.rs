//! The views for print and for projection.

use lockstep_core::scenario::Caption;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::features::paper::link_of_story;
use crate::app::model::Model;
use crate::app::view::{Context, signs, stage_card, story};
use crate::labs;
use crate::labs::Shown;
use crate::player::interventions::Interventions;
use crate::screens::paper::handout::{Hands, steps};
use crate::screens::paper::view::Head;
use crate::screens::paper::{code, view};
use crate::screens::story::Telling;
use crate::shared::run::Run;
use crate::shared::words::{text, tr};

/// Draws the story as a handout. Returns `None` if it has no steps.
pub(crate) fn handout(model: &Model, telling: &Telling, page: &Context) -> Option<Html> {
    let (language, nothing_in_hand) = (page.language, Interventions::default());
    let draw = |run: &Run, step: &Caption| {
        let interventions = &nothing_in_hand;
        let shown =
            Shown { run, step: Some(step), interventions, timeline_data: None, ..model.shown() };
        stage_card::picture(&shown, page)
    };
    let say = |run: &Run, telling: &Telling| story::texts(run, telling, language);
    let hands = Hands { draw: &draw, say: &say, counted: &model.answers };
    let steps = steps(&model.run, telling.branch, language, &hands);
    let head = Head {
        title: story::title(model, telling, language),
        signs: signs(&model.run, labs::page(model.run.scene.lab), language),
        link: link_of_story(model, telling),
    };
    (!steps.is_empty()).then(|| view::handout(language, head, &steps))
}

/// Draws a link as a QR code that a whole room can scan.
pub(crate) fn wall(model: &Model, page: &Context, link: &str) -> Html {
    let title = model.story.as_ref().map(|telling| story::title(model, telling, page.language));
    code::wall(page.language, title.unwrap_or_default(), link)
}

/// Draws the button that shows the QR code.
pub(crate) fn code_button(page: &Context) -> Html {
    button(page, tr!(page.language, "QR code"), Page::ShowCode)
}

/// Draws the button that prints the run or its story's handout.
pub(crate) fn print_button(model: &Model, page: &Context) -> Html {
    let word = if model.story.is_some() { text!("Print a handout") } else { text!("Print") };
    button(page, page.language.translate(word), Page::Print)
}

fn button(page: &Context, text: &'static str, action: Page) -> Html {
    let onclick = page.on::<MouseEvent>(Action::Page(action));
    html! { <button type="button" class="button" {onclick}>{ text }</button> }
}
