//! The list of the events and operations that the timeline shows.

use yew::prelude::*;

use crate::screens::recording::rows::{PAGE, Rows};
use crate::screens::recording::{Action, Item, Shown};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::number::grouped;
use crate::shared::words::{say, tr};

pub(super) fn card(shown: &Shown, page: &Page<Action>) -> Html {
    let Some((.., Rows { items, skipped, total })) = &shown.drawn else { return Html::default() };
    let (language, excerpt) = (page.language, &shown.excerpt);
    let row = |(index, item): (usize, &Item)| {
        let row = language.row(excerpt, *item);
        let is_cause =
            matches!(item, Item::Operation(index) if excerpt.operations[*index].is_cause);
        let is_picked = shown.picked == Some(*item);
        let onclick = page.on::<MouseEvent>(Action::Pick((!is_picked).then_some(*item)));
        html! {
            <li key={skipped + index} class={is_cause.then_some("causing")}>
                <button aria-pressed={is_picked.to_string()} {onclick}>
                    <time>
                        { language.recorded_moment(excerpt.summary.scale, row.period.from_us) }
                    </time>
                    <b>{ row.who }</b>
                    <span>{ row.what }{ " " }<code>{ row.text }</code></span>
                </button>
            </li>
        }
    };
    let oninput = inputs::typed(page.dispatch.reform(Action::Search));
    let turn = |label, skipped: Option<usize>| {
        let onclick = skipped.map(|skipped| page.on::<MouseEvent>(Action::Skip(skipped)));
        html! {
            <button class="button" aria-disabled={skipped.is_none().to_string()} {onclick}>
                { label }
            </button>
        }
    };
    let end = skipped + items.len();
    let [first, last, all] = [end.min(skipped + 1), end, *total].map(|count| grouped(count as u64));
    let search = tr!(language, "Search");
    let content = html! {
        <>
            <div class="recorded-options">
                <input
                    type="search"
                    aria-label={search}
                    placeholder={search}
                    value={shown.search.clone()}
                    {oninput}
                />
                <span>
                    { say!(
                        language,
                        "{first} to {last} of {all}",
                        context = "rows of a list",
                    ) }
                </span>
                if *total > PAGE {
                    { turn(tr!(
                        language,
                        "Previous",
                        context = "previous page",
                    ), skipped.checked_sub(PAGE)) }
                    { turn(
                        tr!(language, "Next", context = "next page"),
                        Some(end).filter(|end| end < total),
                    ) }
                }
            </div>
            <ol>{ for items.iter().enumerate().map(row) }</ol>
        </>
    };
    super::card("recorded-events", tr!(language, "Events on the timeline"), content)
}
