//! The choice of picture: that of a story's step, and the reader's own on top of it.

use std::rc::Rc;

use lockstep_core::scenario::show::{Detail, Elements, Picture, Show};
use lockstep_core::sim::time::Moment;
use yew::prelude::*;

use crate::labs::{Action, arrange, page};
use crate::player::closeups;
use crate::player::map;
use crate::shared::geometry::STAGES;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Puts the picture of a story's step on the stage. The reader's own choice lasts until the next
/// step that names a picture.
pub(crate) fn show_step(run: &mut Run, place: (usize, Moment)) {
    if let Some(step) = run.captions.iter().position(|caption| caption.place() == place) {
        let before = run.focus.step.replace(step);
        if before.is_some_and(|before| before != step) {
            run.focus.keeps_layer = false;
            if run.step_show().is_some_and(|show| show.picture.is_some()) {
                run.focus.forget_picture();
            }
        }
        let is_hidden = hides_map(run, Some(step));
        if is_hidden != hides_map(run, before) {
            map::update::hide(run, is_hidden);
        }
        page(run.scene.lab).show_step(run, step);
    }
    leave_out(run);
    arrange(run);
}

/// Lays the picture out again if the step that is told, or free play, leaves other parts out.
pub(crate) fn leave_out(run: &mut Run) {
    let step = run.captions.get(run.focus.step.unwrap_or(0)).filter(|_| run.is_told());
    let details = || STAGES.of(run.scene.layout.lab).fine_parts().iter().copied().collect();
    let without = match step.and_then(|step| step.show.as_ref()) {
        _ if let (Some(_), Some(without)) = (step, run.focus.without) => without,
        Some(show) => show.without,
        None if run.is_free_play() => run.focus.without.unwrap_or_else(details),
        None => Elements::NONE,
    };
    if std::mem::replace(&mut run.window.without, without) != without {
        run.lay_out_like(&Rc::clone(&run.scene.layout));
    }
}

/// Draws the switch for the parts that free play leaves out, if there are any.
pub(crate) fn details_switch(run: &Run, page: &Page<Action>) -> Html {
    let are_shown = run.focus.without.is_some();
    let onclick = page.on::<MouseEvent>(Action::Details(!are_shown));
    html! {
        if run.is_free_play() && !STAGES.of(run.scene.layout.lab).fine_parts().is_empty() {
            <button class="button" aria-pressed={are_shown.to_string()} {onclick}>
                { tr!(page.language, "Logs and other details") }
            </button>
        }
    }
}

/// Draws the switch of each close-up that the run's lab has.
pub(crate) fn closeup_switches(run: &Run, page: &Page<Action>) -> Html {
    let switch = |picture: &Picture| {
        let is_shown = run.scene.layout.closeup == Some(*picture);
        let onclick = page.on::<MouseEvent>(Action::Closeup((!is_shown).then_some(*picture)));
        let pressed = is_shown.to_string();
        html! {
            <button key={picture.name()} class="button" aria-pressed={pressed} {onclick}>
                { page.language.picture_name(Some(*picture)) }
            </button>
        }
    };
    let all = run.scene.lab.pictures().iter().filter(|it| it.is_closeup());
    html! { <>{ for all.filter(|_| closeups::is_possible(run)).map(switch) }</> }
}

fn hides_map(run: &Run, step: Option<usize>) -> bool {
    step.and_then(|step| run.captions.get(step)).is_some_and(|step| step.shows(Detail::NoMap))
}

/// Drops the reader's choice, so that the story's step decides again.
pub(crate) fn forget(run: &mut Run) {
    run.focus.forget_picture();
    (run.focus.step, run.focus.keeps_layer) = (None, false);
    map::update::hide(run, false);
}

/// Returns the step's picture with the reader's changes.
pub(crate) fn seen(run: &Run) -> Show {
    let step = run.step_show().filter(|_| run.is_told());
    let (mut show, focus) = (step.cloned().unwrap_or_default(), &run.focus);
    let lab = run.scene.layout.lab;
    show.layer = (lab != run.scene.lab).then_some(lab);
    show.picture = focus.picture.filter(|it| lab.pictures().contains(it)).or(show.picture);
    if focus.subject.is_some() {
        (show.subject, show.observer) = (focus.subject, focus.observer);
    }
    if show.details.contains(&Detail::NoMap) != map::update::is_hidden(run) {
        show.details.retain(|detail| *detail != Detail::NoMap);
        show.details.extend(map::update::is_hidden(run).then_some(Detail::NoMap));
    }
    show
}

/// Tells whether the reader has chosen another picture than that of the story's step.
pub(crate) fn is_changed(run: &Run) -> bool {
    let step = run.focus.step.and_then(|step| run.captions.get(step)?.show.as_deref());
    let step = step.cloned().unwrap_or_default();
    // The page itself may show another layer, where the step's does not fit.
    if step.layer.unwrap_or(run.scene.lab) != run.scene.layout.lab {
        return run.focus.keeps_layer;
    }
    Show { layer: step.layer, ..seen(run) } != step
}

/// Shows a picture as if the reader had chosen it.
pub(crate) fn choose(run: &mut Run, show: &Show) {
    if let Some(layer) = show.layer {
        page(run.scene.lab).show_layer(run, layer);
        run.focus.keeps_layer = run.is_told();
    }
    let focus = &mut run.focus;
    (focus.picture, focus.subject, focus.observer) = (show.picture, show.subject, show.observer);
    map::update::hide(run, show.details.contains(&Detail::NoMap));
}
