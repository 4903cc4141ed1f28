//! Shows the history entry or the address that the browser has gone to.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{ShortLink, Story};

use crate::app::action::Open;
use crate::app::effect::Effect;
use crate::app::features;
use crate::app::features::trail;
use crate::app::model::Model;
use crate::app::parts::Part;
use crate::app::screen;
use crate::app::update::open::{decoded, of_short, open, show, tell_as_left};
use crate::labs::play;
use crate::screens::screen::Screen;
use crate::screens::story::{Telling, begins_at_a_step, is_story};
use crate::shared::run::{Origin, stories};
use crate::tools::saved::trail::{Held, View, with_edited_story};

/// Shows the run and the view that the entry's state holds, else what its address says.
pub(crate) fn visit(model: &mut Model, state: Option<&str>, fragment: &str) -> Vec<Effect> {
    if trail::comes_back(model, state, fragment) {
        return Vec::new();
    }
    let is_embedded = model.run.window.embed.is_some();
    let was_in_laboratory = model.trail.view == Some(View::Laboratory);
    let is_reload = cfg!(development) && model.trail.here.is_none();
    let edited = state.filter(|_| is_reload).and_then(with_edited_story);
    let held = edited.as_deref().or(state).and_then(Held::of_text);
    let list = Screen::of_fragment(fragment).or_else(|| features::list::screen_of(fragment));
    let list = list.filter(|_| !is_embedded);
    model.dialog = None;
    screen::show_run(model);
    model.uncover();
    let mut effects = match &held {
        Some(held) => resume(model, held),
        None if list.is_some() => Vec::new(),
        None if fragment.is_empty() && is_embedded => open(model, Open::Story(Story::ALL[0])),
        None if fragment.is_empty() => open(model, Open::Welcome),
        None => of_short(model, fragment).unwrap_or_else(|| shared(model, fragment)),
    };
    if let Some(list) = list {
        effects.extend(screen::cover(model, list));
    }
    let is_back = held.is_some() || fragment.is_empty();
    // The next visit begins where this one has ended.
    if is_back && was_in_laboratory && model.story.is_some() {
        model.preferences.laboratory = false;
        effects.push(Effect::Prefer(model.preferences, model.theme()));
    }
    if held.is_some() {
        features::tuning::come_back(model);
        if play::lab_in(fragment).is_some() && model.run.session.choices().is_empty() {
            features::autoplay::bring_to_life(model);
        }
    }
    trail::visited(model, is_back);
    effects
}

/// Shows a run as it was left.
fn resume(model: &mut Model, Held { view, place }: &Held) -> Vec<Effect> {
    let was_told = model.story.is_some();
    let is_told = match view {
        Some(View::Laboratory | View::Sheet) => false,
        // The entry does not say: a story is told again where stories are preferred.
        Some(View::Dialog) | None => {
            let is_one = matches!(place.origin, Origin::Gallery(_))
                || Scenario::decode(&place.link).as_ref().is_ok_and(is_story);
            was_told || is_one && !model.preferences.laboratory
        }
        Some(_) => true,
    };
    // An unchanged run keeps the state that no link holds, such as a guess.
    let is_there = trail::here(model).is_ok_and(|here| here.text() == place.text());
    if is_there && is_told == was_told {
        if let Some(telling) = model.story.as_mut().filter(|_| *view == Some(View::Story)) {
            telling.leave_home();
        }
        return Vec::new();
    }
    model.story = is_told.then(Telling::default);
    let effects = decoded(model, &place.link, place.origin);
    if let Some(solving) = &mut model.per_run.exercise {
        solving.come_back();
    }
    effects
}

/// Opens a shared link: as a story if it tells one, and else in the laboratory.
fn shared(model: &mut Model, link: &str) -> Vec<Effect> {
    let scenario = Scenario::decode(link);
    model.story = scenario.as_ref().is_ok_and(|run| is_told(model, run)).then(Telling::default);
    let effects = show(model, scenario.clone(), Origin::Link);
    if let Ok(scenario) = &scenario {
        features::saved::receive(model, scenario);
    }
    effects
}

/// Tells whether a shared run is shown as a story.
pub(super) fn is_told(model: &Model, run: &Scenario) -> bool {
    // Only the laboratory shows a comparison, metrics or a chosen layer.
    let needs_laboratory = compares(run) || run.metrics || run.layer.is_some();
    let is_embedded = model.run.window.embed.is_some();
    let is_wanted = features::saved_screen::is_told(run)
        .unwrap_or_else(|| !is_embedded || begins_at_a_step(run));
    is_story(run) && !needs_laboratory && is_wanted
}

/// Returns the next part to load before [`open_early`] can open an address. That is the lazy UI if
/// the viewer cannot open it at all.
pub(crate) fn lacks(model: &Model, link: &str, is_here: &dyn Fn(Part) -> bool) -> Option<Part> {
    let missing = |part| (!is_here(part)).then_some(part);
    if Screen::of_fragment(link).is_some() {
        return Some(Part::LazyUi);
    }
    match ShortLink::story_in(link) {
        Some(Ok(story)) => missing(Part::Lab(story.section().lab())).or_else(|| {
            // The lazy UI explains a step that does not exist.
            let has_step = ShortLink::read_with(link, stories::scenario)?.is_ok();
            (!has_step || !is_only_played(&stories::scenario(story))).then_some(Part::LazyUi)
        }),
        Some(Err(_)) => Some(Part::LazyUi),
        None => match Scenario::decode(link) {
            Ok(run) if is_only_played(&run) => missing(Part::Lab(run.config.lab()))
                .or_else(|| missing(Part::Laboratory).filter(|_| !is_told(model, &run))),
            _ => Some(Part::LazyUi),
        },
    }
}

/// Tells whether a run opens beside another branch or configuration.
const fn compares(run: &Scenario) -> bool {
    run.compare.is_some() || !run.beside.is_empty()
}

/// Tells whether a run opens and plays without any feature of the lazy UI.
fn is_only_played(run: &Scenario) -> bool {
    let has_task = run.exercise.is_some()
        || run.hand_in.is_some()
        || run.quiz
        || run.config.lab().has_program();
    let inspects =
        run.screen.as_ref().is_some_and(|it| it.panel.is_some() || it.selection.is_some());
    !has_task && !inspects && !compares(run) && !run.metrics && run.breakpoints.is_empty()
}

/// Opens an address that [`lacks`] nothing, before the lazy UI has loaded. No list or dialog can be
/// open then, and the page has made no entry in the browser's history.
pub(crate) fn open_early(model: &mut Model, link: &str) -> Vec<Effect> {
    let effects = match ShortLink::read_with(link, stories::scenario) {
        Some(Ok(short)) => tell_as_left(model, short, link),
        _ => shared(model, link),
    };
    trail::visited(model, false);
    effects
}
