//! The timeline's card, in which several features draw: playing, the lanes, and the branches below
//! them.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features;
use crate::app::model::Model;
use crate::app::view::{Context, lab_page};
use crate::branches::{compare, notes, view as tree};
use crate::futures;
use crate::inspect::Tab;
use crate::metrics::view as metrics;
use crate::playback::view as playback;
use crate::search::view as search;
use crate::timeline::view::Over;
use crate::timeline::{controls, moments, view as timeline};
use crate::words::Word;

/// The card.
pub(crate) fn card(model: &Model, page: &Context) -> Html {
    let own = page.of(Action::Timeline);
    let lab = lab_page(model);
    let groups = lab.groups().iter().map(|group| {
        let (word, kind) = lab.group(page.language, *group);
        (*group, word, kind)
    });
    let more = match model.run.window.embed {
        None => html! {
            <>
                { metrics::button(model.metrics.is_open, &page.of(Action::Metrics)) }
                if model.exercise_editor.is_none() {
                    { futures::form::opener(model.tab == Tab::Futures, &page.of(Action::Futures)) }
                }
            </>
        },
        Some(_) => Html::default(),
    };
    let frame = features::timeline::frame(model);
    let steps = search::steps(model.search.target, &model.run, &page.of(Action::Search));
    let notes = notes::buttons(&model.branches, &model.run, &page.of(Action::Branches));
    // A draft of an exercise keeps no notes.
    let notes = if model.exercise_editor.is_some() { Html::default() } else { notes };
    let class = classes!("card", "timeline", model.branches.other().map(|_| "compares"));
    html! {
        <section {class} aria-label={page.word(Word::Timeline)}>
            { timeline::handle(&own, &frame) }
            { playback::row(&model.run, page, steps, notes) }
            { controls::row(&model.timeline, &model.run, &own, groups.collect(), more) }
            if let Some(compared) = &model.branches.compared {
                { compare::summary(compared, &model.metrics, &model.run, page.language) }
            }
            { lanes(model, page) }
            { futures::curve::under_lanes(
                &model.futures,
                &model.run,
                frame.window(),
                &page.of(Action::Futures),
            ) }
            { tree::card(
                &model.branches,
                &model.metrics,
                &model.run,
                &model.timeline,
                frame,
                &page.of(Action::Branches),
            ) }
        </section>
    }
}

/// The lanes, with what other features mark on them.
pub(crate) fn lanes(model: &Model, page: &Context) -> Html {
    let input = features::timeline::input(model);
    let frame = &input.frame;
    let compared = model.branches.compared.as_ref().map(|compared| {
        let side = compare::Side::Current;
        compare::overlay(compared, side, &model.metrics, &model.run, frame, page.language)
    });
    let branches = page.of(Action::Branches);
    let mut key_moments = lab_page(model).key_moments(page.language, &model.run.scene.view);
    if let Some(harm) = moments::harm_by_liars(page.language, &model.run.scene.checks) {
        key_moments.insert(key_moments.partition_point(|it| it.time_us <= harm.time_us), harm);
    }
    let over = Over {
        below_cursor: html! {
            <>
                <g>{ compared.unwrap_or_default() }</g>
                { moments::marks(&key_moments, frame) }
                <g>{ for notes::flags(&model.run, &branches, frame) }</g>
            </>
        },
        above_cursor: metrics::pointed(model.metrics.pointed_us, frame, page.language),
    };
    let own = page.of(Action::Timeline);
    timeline::line((&model.timeline, &input), &model.run, &own, over)
}
