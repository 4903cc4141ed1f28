//! The reader's progress: beside a story, above the labs, and at the end of the tour.

use lockstep_core::scenario::gallery::{Story, TourPart};
use yew::prelude::*;

use crate::screens::catalogue::progress::{Progress, Score};
use crate::screens::catalogue::view::button;
use crate::screens::catalogue::{Action, Find};
use crate::screens::story::Telling;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, text, tr};

fn in_tour(progress: &Progress) -> Score {
    progress.score(TourPart::ALL.map(Story::of_tour))
}

/// Draws the mark of a story that the reader has seen or guessed in.
pub(super) fn mark(progress: &Progress, story: Story, language: Language) -> Html {
    let score = progress.score([story]);
    html! {
        if score != Score::default() {
            <span class="seen-mark">{ language.seen_mark(score) }</span>
        }
    }
}

/// Draws the progress in all stories, once there is any.
pub(super) fn summary(progress: &Progress, page: &Page<Action>) -> Html {
    let (score, language) = (progress.score(Story::ALL), page.language);
    html! {
        if score != Score::default() {
            <p class="seen-summary">
                if in_tour(progress).seen == TourPart::ALL.len() {
                    <b>{ tr!(language, "✓ You have finished the tour.") }</b>
                }
                <span>{ language.seen_stories(score, Story::ALL.len()) }</span>
                { button(page, "forget", text!("Clear my progress"), Action::Forget) }
            </p>
        }
    }
}

/// Draws the reader's result at the last step of the tour.
pub(crate) fn tour_result(
    find: &Find,
    telling: &Telling,
    run: &Run,
    language: Language,
) -> Option<Html> {
    let is_last = telling.story?.tour_part()? == TourPart::Conclusion;
    let is_over = is_last && telling.is_at_end(run) && !telling.is_left(run);
    is_over.then(|| {
        let result = language.tour_result(in_tour(&find.progress), TourPart::ALL.len());
        html! { <b class="tour-result" role="status">{ result }</b> }
    })
}
