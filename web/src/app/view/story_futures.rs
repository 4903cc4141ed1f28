//! The sentence, foot and timeline of a story while it shows futures.

use lockstep_core::analysis::futures::Outcome;
use lockstep_core::lab::Choice;
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features::futures::here;
use crate::app::lazy_ui::Instead;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::screens::story::course::{self, Extent};
use crate::screens::story::{Detour, Telling};
use crate::shared::words::sentences;
use crate::shared::worker::futures::Question;
use crate::tools::futures::form::{from_when, when_decided};
use crate::tools::futures::told::{self, Lines};
use crate::tools::futures::update::failure;
use crate::tools::search::compose::fact;

/// The distance between the nodes' lines in pixels, which leaves room for their names.
const PITCH: f64 = 13.0;

/// Draws the replaced parts, if a question about futures is shown.
pub(crate) fn instead(model: &Model, telling: &Telling, page: &Context) -> Option<Instead> {
    let (run, language, own) = (&model.run, page.language, page.of(Action::Futures));
    let is_away = telling.detour == Detour::Taken;
    let (asked, is_revealed) =
        if is_away { (model.per_run.futures.asked.as_ref()?, true) } else { here(model)? };
    let found = || language.finding_of_futures(&run.session, asked);
    let sentence = match language.tapped(asked) {
        _ if is_away => language.in_future(&run.session, asked, !run.player.is_on_its_way()),
        Some(tapped) => sentences([tapped, found()]),
        None => language.marked(asked, run).unwrap_or_else(found),
    };
    let (foot, course) = match asked.question {
        Question::FromWhen { .. } => {
            let end_us = asked.at.time_us + asked.at.time_us / 32 + 1;
            let extent = Extent { end_us, seen_us: run.scene.moment.time_us, pitch: Some(PITCH) };
            let say = |choice: &Choice| Some(language.choice_label(run.session.names(), choice));
            let drawn = course::line(run, language, extent, &say);
            let lines = Lines { drawn, end_us, top: course::first_middle(PITCH), pitch: PITCH };
            // The curve takes the foot's room, unless that has actions for a selection.
            let foot = run.selection.is_none().then(Html::default);
            (foot, Some(told::timeline(asked, is_revealed, &lines, run, &own)))
        }
        Question::CanHappen { .. } => {
            (run.selection.is_none().then(|| told::answers(asked, is_revealed, run, &own)), None)
        }
        Question::GoWrong { .. } => return None,
    };
    Some(Instead { sentence: is_revealed.then_some(sentence), foot, course, ..Instead::default() })
}

/// Draws the button that asks when a failed check, or the answer just given, was decided.
pub(crate) fn offer(model: &Model, telling: &Telling, page: &Context) -> Option<Html> {
    let run = &model.run;
    if run.selection.is_some() || run.player.is_on_its_way() {
        return None;
    }
    let answered = || {
        let before = telling.step(run).filter(|_| !telling.is_left(run))?.checked_sub(1)?;
        let query = telling.steps(run)[before].ask.as_ref()?.query()?;
        Some(Outcome::of(fact(&run.session, query.to_owned()), false))
    };
    let page = page.of(Action::Futures);
    let failed = failure(&run.session).map(|outcome| from_when(outcome, &page));
    failed.or_else(|| Some(when_decided(answered()?, &page)))
}
