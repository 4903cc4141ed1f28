//! The laboratory with the editor: the code beside its run.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features::code_editor::shown;
use crate::app::features::work;
use crate::app::model::Model;
use crate::app::parts::lazy_ui;
use crate::app::view::{
    Context, exercise, header, notice, panel, spoken, stage_card, timeline_card,
};
use crate::screens::code_editor::hand_in;
use crate::screens::code_editor::view::banner::Banner;
use crate::screens::code_editor::view::{Additions, Pane, instead_of_run, switch};
use crate::screens::list;
use crate::shared::words::joining::stated;

/// Draws the page, if the open run is one of the user's code. A phone shows either the code or the
/// run. The hidden editor stays in the page, and so keeps its history of edits.
pub(crate) fn page(model: &Model, page: &Context, pane: Pane) -> Option<Html> {
    let (run, own) = (&model.run, page.of(Action::Write));
    let writing =
        model.writing.as_ref().filter(|_| shown(model).is_some() && !run.window.prints)?;
    let banner = Banner::of(writing, run, page.language);
    let said = banner.as_ref().map(|it| stated(page.language, &it.verdict, &it.headline));
    let banner = banner.map(|banner| banner.draw(writing, &own));
    let is_narrow = model.has_sheet();
    let substitute = instead_of_run(writing, run, &own, banner.as_ref(), is_narrow);
    let is_listed = model.lists.open_target().is_some_and(list::Target::is_task);
    let is_own = writing.other_author().is_none();
    let hand_in = match model.lists.following.as_ref().filter(|_| is_listed) {
        _ if !is_own => Html::default(),
        Some(following) => list::view::bar::to_hand_in(following, page.language),
        None => hand_in::view(writing, &own),
    };
    let hand_in = html! { <>{ hand_in }{ exercise::way_back(model, page) }</> };
    let is_solved = &|name: &str| is_own && model.find.progress.is_solved(name);
    let student = work::student(model, page);
    let student = (is_listed || !student.number.is_empty()).then(|| student.number());
    let additions =
        Additions { timeline: &model.per_run.timeline, hand_in, student, is_solved, is_narrow };
    let has_run = writing.shows_run || !is_narrow;
    let class = classes!("page", "with-editor", run.window.projector.then_some("large"));
    Some(html! {
        <div {class}>
            { header::bar(model, page) }
            <main class={classes!("writing", has_run.then_some("has-run"))}>
                if is_narrow {
                    { switch(writing, &own) }
                }
                { pane(writing, run, &own, additions) }
                if has_run && substitute.is_none() {
                    <div class={classes!("layout", model.shows_panel().then_some("has-details"))}>
                        { stage_card::card_under(model, page, banner) }
                        if model.shows_panel() {
                            { panel::card(model, page) }
                        }
                        { timeline_card::card(model, page) }
                    </div>
                } else {
                    { for substitute.filter(|_| has_run) }
                    { notice::shown(model, page) }
                }
                <p class="unseen" role="status">{ said.unwrap_or_default() }</p>
            </main>
            { spoken(model) }
            { lazy_ui().map(|lazy_ui| lazy_ui.dialog(model, page)).unwrap_or_default() }
        </div>
    })
}
