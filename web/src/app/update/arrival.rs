//! Queues the actions that need a chunk which has not loaded.

use crate::app::action::{Action, Open};
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::parts::{Part, is_here, lazy_ui, outline_reader, viewer};
use crate::app::update::{Before, settle_loaded, update};
use crate::player::interventions::Action::{Drop, Press};
use crate::player::timeline;
use crate::screens::story::Action::{Back, Next, RunTimers, To};
use crate::tools::new_run;
use crate::tools::saved;

/// The requested chunks, and the actions that wait for them.
#[derive(Clone, Debug, Default)]
pub struct Arrivals {
    /// The chunks that are loading.
    asked: Vec<Part>,
    /// The waiting actions, in order.
    waiting: Vec<(Part, Action)>,
    /// A chunk that has failed to load.
    pub missed: Option<Part>,
}

impl Arrivals {
    /// Tells whether a user's request waits for a chunk that is loading.
    #[must_use]
    pub fn is_awaited(&self) -> bool {
        // Every tap on the stage is also a press and a release, which alone ask for nothing.
        let is_request =
            |action: &Action| !matches!(action, Action::Interventions(Press(_) | Drop));
        self.waiting.iter().any(|(part, action)| self.asked.contains(part) && is_request(action))
    }

    /// Tells whether a part is on its way, even if no action waits for it.
    pub(crate) const fn is_loading(&self) -> bool {
        !self.asked.is_empty()
    }

    /// Tells whether the run of the page's address still waits for a chunk.
    #[must_use]
    pub fn is_visited(&self) -> bool {
        let mut on_their_way = self.waiting.iter().filter(|(part, _)| self.asked.contains(part));
        on_their_way.any(|(_, action)| matches!(action, Action::Open(Open::Visit(..))))
    }

    fn ask(&mut self, part: Part) -> Vec<Effect> {
        if self.asked.contains(&part) {
            return Vec::new();
        }
        self.asked.push(part);
        self.missed = self.missed.filter(|missed| *missed != part);
        vec![Effect::Fetch(part)]
    }

    /// Drops the actions that wait for a chunk which has failed to load.
    pub(crate) fn give_up(&mut self) {
        if let Some(missed) = self.missed.take() {
            self.waiting.retain(|(part, _)| *part != missed);
        }
    }

    /// Returns the chunk that a new run waits for. Later actions are meant for that run, so they
    /// wait too.
    fn opening(&self) -> Option<Part> {
        let mut on_their_way = self.waiting.iter().filter(|(part, _)| self.asked.contains(part));
        on_their_way.find(|(_, action)| opens(action)).map(|(part, _)| *part)
    }
}

/// Tells whether an action opens a run.
pub(crate) const fn opens(action: &Action) -> bool {
    matches!(
        action,
        Action::Open(_)
            | Action::NewRun(new_run::Action::Begin)
            | Action::Saved(
                saved::Action::Open(_) | saved::Action::Resume(_) | saved::Action::OpenDraft(_)
            )
    )
}

/// Returns a chunk that an action needs and that has not loaded.
pub(crate) fn lacks(
    model: &Model,
    action: &Action,
    is_here: impl Fn(Part) -> bool,
) -> Option<Part> {
    match action {
        Action::Frame(_) | Action::Timeline(timeline::Action::Measured(_)) => return None,
        Action::Page(crate::app::action::Page::Window(_)) => return None,
        _ => {}
    }
    if let Some(part) = model.arrivals.opening() {
        return Some(part);
    }
    if !is_here(Part::LazyUi) {
        return match (viewer().filter(|_| is_here(Part::Viewer)), action) {
            (Some(viewer), _) => viewer.lacks(model, action, &is_here),
            (None, Action::Open(Open::Visit(None, _))) => Some(Part::Viewer),
            (None, Action::Play(_) | Action::Story(Next | Back | To(_) | RunTimers)) => None,
            (None, _) => Some(Part::LazyUi),
        };
    }
    lazy_ui()?.lacks(model, action, &is_here)
}

/// Lets an action wait for a part.
pub(crate) fn wait(model: &mut Model, action: Action, part: Part) -> Vec<Effect> {
    let mut parts = vec![part];
    if let Action::Open(Open::Visit(None, link)) = &action {
        parts.extend(foreseen(link, is_here));
    }
    model.arrivals.waiting.push((part, action));
    parts.into_iter().flat_map(|part| model.arrivals.ask(part)).collect()
}

/// Lists the missing parts that an address is known to need before the viewer can read it. One
/// after the other, their files would leave the network idle in between.
fn foreseen(link: &str, is_here: impl Fn(Part) -> bool) -> Vec<Part> {
    if is_here(Part::LazyUi) {
        return Vec::new();
    }
    let Some(read) = outline_reader().filter(|_| is_here(Part::Outline)) else {
        return vec![Part::Outline];
    };
    let Some(outline) = read(link) else { return Vec::new() };
    let parts = [Some(Part::Lab(outline.lab)), (!outline.is_story).then_some(Part::Laboratory)];
    parts.into_iter().flatten().filter(|part| !is_here(*part)).collect()
}

/// Applies the waiting actions in order, once a chunk has loaded.
pub(crate) fn arrived(model: &mut Model, part: Part) -> Vec<Effect> {
    model.arrivals.asked.retain(|asked| *asked != part);
    let waited = std::mem::take(&mut model.arrivals.waiting);
    let before = Before::of(model, None);
    let mut effects = settle_loaded(model, before, Vec::new());
    effects.extend(waited.into_iter().flat_map(|(_, action)| update(model, action)));
    // Most runs need the checkers soon.
    if part == Part::LazyUi && !is_here(Part::Judge) {
        effects.extend(model.arrivals.ask(Part::Judge));
    }
    effects.extend(in_background(model, is_here));
    effects
}

/// Adds the translations for a part, unless the user has chosen another language meanwhile.
pub(crate) fn add_texts(model: &mut Model, tables: String) -> Vec<Effect> {
    let language = &mut model.preferences.language;
    let extended = language.with(tables);
    if extended.tag() == language.tag() {
        *language = extended;
    }
    Vec::new()
}

/// Fetches the lazy UI once no run waits for a part: before, it would take that part's bandwidth.
fn in_background(model: &mut Model, is_here: impl Fn(Part) -> bool) -> Vec<Effect> {
    // After a failure of its own files, it waits for the user's "Try again".
    let has_failed = matches!(model.arrivals.missed, Some(Part::Viewer | Part::LazyUi));
    if is_here(Part::LazyUi) || has_failed || model.arrivals.opening().is_some() {
        return Vec::new();
    }
    model.arrivals.ask(Part::LazyUi)
}

/// Records that a chunk has failed to load. The next action that needs it tries again.
pub(crate) fn missed(model: &mut Model, part: Part) -> Vec<Effect> {
    model.arrivals.asked.retain(|asked| *asked != part);
    // Without the outline, a link only opens later.
    if part != Part::Outline {
        model.arrivals.missed = Some(part);
    }
    in_background(model, is_here)
}

/// Fetches a chunk ahead of its use, or again after a failure.
pub(crate) fn fetch(model: &mut Model, part: Part) -> Vec<Effect> {
    model.arrivals.ask(part)
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;
    use lockstep_core::scenario::Scenario;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::scenario::show::SavedScreen;
    use lockstep_core::scenario::story;

    use super::*;
    use crate::app::update::tests::page;
    use crate::app::update::visit;
    use crate::labs::first_story;
    use crate::screens::exercise;
    use crate::shared::run::{Origin, Play};

    #[test]
    fn the_first_program_plays_and_all_else_needs_the_lazy_ui() {
        let model = page();
        let nothing = |_| false;
        assert_eq!(lacks(&model, &Action::Play(Play::Start), nothing), None);
        assert_eq!(lacks(&model, &Action::Share, nothing), Some(Part::LazyUi));
    }

    #[test]
    fn the_lazy_ui_is_fetched_only_after_the_parts_of_the_address() {
        let (mut model, nothing) = (page(), |_| false);
        let visit = Action::Open(Open::Visit(None, "story=split-vote".to_owned()));
        assert_eq!(lacks(&model, &visit, nothing), Some(Part::Viewer));
        wait(&mut model, visit, Part::Viewer);
        assert_eq!(in_background(&mut model, nothing), []);
        missed(&mut model, Part::Viewer);
        assert_eq!(in_background(&mut model, nothing), []);
        fetch(&mut model, Part::Viewer);
        arrived(&mut model, Part::Viewer);
        assert_eq!(in_background(&mut model, nothing), [Effect::Fetch(Part::LazyUi)]);
    }

    #[test]
    fn the_outline_foresees_all_that_a_link_waits_for_after_the_viewer() {
        let (model, outline) = (page(), |part| part == Part::Outline);
        for lab in Lab::with_protocol() {
            let story = first_story(lab).scenario();
            let in_laboratory = SavedScreen { is_story: Some(false), ..SavedScreen::default() };
            for run in [
                Scenario { captions: Vec::new(), ..story.clone() },
                Scenario { screen: Some(Box::new(in_laboratory)), ..story.clone() },
                story,
            ] {
                let link = run.encode();
                assert_eq!(foreseen(&link, |_| false), [Part::Outline]);
                let mut parts = foreseen(&link, outline);
                let lacks = |parts: &[Part]| visit::lacks(&model, &link, &|it| parts.contains(&it));
                assert_eq!(lacks(&parts), None, "{link}");
                assert_eq!(parts.pop(), lacks(&parts), "it foresees too much for {link}");
            }
        }
        assert_eq!(foreseen("damaged", outline), []);
    }

    #[test]
    fn a_missing_outline_is_not_reported() {
        let mut model = page();
        fetch(&mut model, Part::Outline);
        missed(&mut model, Part::Outline);
        assert_eq!((model.arrivals.missed, model.arrivals.is_loading()), (None, false));
    }

    #[test]
    fn checking_an_exercise_waits_for_the_classroom_and_the_history_checkers() {
        let (model, check) = (page(), Action::Exercise(exercise::Action::Check));
        assert_eq!(lacks(&model, &check, |part| part == Part::LazyUi), Some(Part::Classroom));
        assert_eq!(lacks(&model, &check, |part| part != Part::Judge), Some(Part::Judge));
    }

    #[test]
    fn what_is_fetched_ahead_keeps_nobody_waiting() {
        let mut model = page();
        let fetch = [Effect::Fetch(Part::LazyUi)];
        assert_eq!(update(&mut model, Action::Fetch(Part::LazyUi)), fetch);
        assert!(!model.arrivals.is_awaited());
    }

    #[test]
    fn work_is_pending_until_a_part_has_arrived_and_a_seek_has_ended() {
        let mut model = page();
        assert!(!model.has_pending_work());
        update(&mut model, Action::Fetch(Part::Judge));
        assert!(model.has_pending_work());
        update(&mut model, Action::Arrived(Part::Judge));
        assert!(!model.has_pending_work());

        update(&mut model, Action::Play(Play::Seek(600_000_000)));
        assert!(model.has_pending_work());
        for frame in 0..10_000 {
            if model.has_pending_work() {
                update(&mut model, Action::Frame(f64::from(frame) * 16.0));
                update(&mut model, Action::Judge);
            }
        }
        assert!(!model.has_pending_work());
        assert_eq!(model.run.scene.moment.time_us, 600_000_000);
    }

    #[test]
    fn a_lab_is_fetched_when_one_of_its_runs_is_opened_and_what_follows_waits_for_that() {
        let mut model = page();
        let story = story!("lock-opposite-order");
        let link = story.scenario().encode();
        let only_lazy_ui = |part| part == Part::LazyUi;
        let locks = Some(Part::Lab(Lab::Locks));
        for open in [Open::Story(story), Open::Lab(Lab::Locks), Open::Link(link)] {
            assert_eq!(lacks(&model, &Action::Open(open), only_lazy_ui), locks);
        }
        let open = Action::Open(Open::Story(story));
        let fetch = [Effect::Fetch(Part::Lab(Lab::Locks))];
        assert_eq!(wait(&mut model, open.clone(), Part::Lab(Lab::Locks)), fetch);
        assert!(model.arrivals.is_awaited());
        assert_eq!(lacks(&model, &Action::Play(Play::Start), only_lazy_ui), locks);
        assert_eq!(wait(&mut model, Action::Play(Play::Start), Part::Lab(Lab::Locks)), []);
        missed(&mut model, Part::Lab(Lab::Locks));
        assert_eq!(
            lacks(&model, &Action::Play(Play::Start), only_lazy_ui),
            None,
            "the old run plays"
        );
        assert_eq!((model.arrivals.missed, model.arrivals.is_awaited()), (locks, false));
        assert_eq!(crate::app::update::arrival::fetch(&mut model, Part::Lab(Lab::Locks)), fetch);
        arrived(&mut model, Part::Lab(Lab::Locks));
        assert_eq!(
            (model.run.origin, model.run.player.is_playing()),
            (Origin::Gallery(story), true)
        );
    }

    #[test]
    fn who_opens_another_run_has_given_up_the_one_that_did_not_come() {
        let mut model = page();
        let open = Action::Open(Open::Story(story!("lock-opposite-order")));
        wait(&mut model, open, Part::Lab(Lab::Locks));
        missed(&mut model, Part::Lab(Lab::Locks));
        let other = Story::ALL[1];
        update(&mut model, Action::Open(Open::Story(other)));
        assert_eq!(model.arrivals.missed, None);
        arrived(&mut model, Part::Judge);
        assert_eq!(model.run.origin, Origin::Gallery(other));
    }

    #[test]
    fn who_opens_a_link_does_not_see_another_run_first() {
        let (mut model, locks) = (page(), Part::Lab(Lab::Locks));
        assert!(!model.arrivals.is_visited());
        wait(&mut model, Action::Open(Open::Visit(None, "link".to_owned())), locks);
        assert!(model.arrivals.is_visited());
        missed(&mut model, locks);
        assert!(!model.arrivals.is_visited(), "then it is better than nothing");
    }
}
