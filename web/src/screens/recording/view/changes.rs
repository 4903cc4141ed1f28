//! The list of leader changes, each with its cause and a link to a story about that cause.

use lockstep_core::recording::{Change, english, wording};
use yew::prelude::*;

use crate::screens::recording::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::{plural, tr};

const MAX_CHANGES: usize = 50;

pub(super) fn card(shown: &Shown, page: &Page<Action>) -> Html {
    let (language, summary) = (page.language, &shown.excerpt.summary);
    if summary.changes.is_empty() {
        return Html::default();
    }
    let change = |(index, change): (usize, &Change)| {
        let at = language.recorded_moment(summary.scale, change.leadership.period.to_us);
        let label = tr!(language, "See it in a story");
        html! {
            <li key={index} class={change.reason.is_inferred().then_some("inferred")}>
                <p><time>{ at }</time>{ " " }{ wording::reason(language, summary, change) }</p>
                if let Some(line) = &change.line {
                    <p>{ super::quote(summary, line) }</p>
                }
                if let Some((cure, href)) =
                    english::cure(change.reason).map(|it| language.translate_marked(it))
                        .zip(change.reason.story()) {
                    <p>{ wording::settings(language, summary, change) }</p>
                    <p>{ cure }{ " " }<a {href}>{ label }</a></p>
                }
            </li>
        }
    };
    let more = summary.changes.len().saturating_sub(MAX_CHANGES);
    let content = html! {
        <>
            <ul>{ for summary.changes.iter().take(MAX_CHANGES).enumerate().map(change) }</ul>
            if more > 0 {
                <p class="recorded-note">
                    { plural!(
                        language,
                        more,
                        "{more} more change: `lockstep trace` lists them all.",
                        "{more} more changes: `lockstep trace` lists them all.",
                    ) }
                </p>
            }
        </>
    };
    let title = tr!(language, "Why the leader changed");
    super::card("recorded-changes", title, content)
}
