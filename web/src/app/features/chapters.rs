//! The chapters on the page: their pages in the reader's language, and the link from a story.

use yew::prelude::*;

use crate::app::features::story_page;
use crate::app::model::Model;
use crate::screens::chapters::Chapter;
use crate::screens::chapters::pages::Pages;
use crate::screens::story::Telling;
use crate::shared::ui::site;
use crate::shared::words::{Language, tr};

/// Returns the chapters' pages in the reader's language.
pub(crate) fn pages(model: &Model) -> Pages {
    Pages { folder: story_page::folder(model) }
}

/// Returns the chapter to which the story's last step leads. Nothing leads out of an embedded page.
pub(crate) fn of_story(model: &Model, telling: &Telling) -> Option<Chapter> {
    let story = telling.of_gallery(&model.run).filter(|_| model.run.window.embed.is_none());
    Chapter::of_story(story.filter(|_| !telling.is_welcome)?)
}

/// Draws the link to the first chapter, at the end of the first page's story.
pub(crate) fn after_welcome(model: &Model, telling: &Telling, language: Language) -> Option<Html> {
    let run = &model.run;
    let is_over = telling.is_at_end(run) && !telling.is_left(run) && !telling.is_on_its_way();
    let first = Chapter::all().next().filter(|_| telling.is_welcome && is_over)?;
    let href = site::address_of(&pages(model).chapter(first));
    Some(html! { <a class="primary next" {href}>{ tr!(language, "Read chapter 1") }</a> })
}
