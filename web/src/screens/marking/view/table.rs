//! The count of each group, and the table of foldable groups.

use lockstep_core::marking::{Group, Table};
use yew::prelude::*;

use super::row::{class, row, sign};
use crate::screens::marking::{Action, Marking, Task, words};
use crate::shared::ui::Page;
use crate::shared::words::Language;

/// Returns the number of rows that a folded group shows.
const fn folded_len(group: Group) -> usize {
    if matches!(group, Group::Attention) { 20 } else { 3 }
}

/// Draws the number of rows in each group.
pub(super) fn tiles(table: &Table, task: &Task, language: Language) -> Html {
    let flagged_reached = table.reached_count() - table.group(Group::Reached).len();
    let tile = |group: Group| {
        let count = table.group(group).len();
        html! {
            <li key={class(group)} class={classes!(class(group), (count == 0).then_some("none"))}>
                { sign(group) }
                <b>{ count }</b>
                <span>
                    { " " }
                    if group == Group::Reached && flagged_reached > 0 {
                        { words::others_reached(language, task, count) }
                    } else {
                        { words::group(language, task, group, count) }
                    }
                    if group == Group::Attention && flagged_reached > 0 {
                        <small>
                            { " " }{ words::flagged_reached(language, task, flagged_reached) }
                        </small>
                    }
                </span>
            </li>
        }
    };
    let groups = [Group::Attention, Group::NotReached, Group::Reached];
    html! { <ul class="marking-tiles">{ for groups.map(tile) }</ul> }
}

pub(super) fn table(marking: &Marking, task: &Task, page: &Page<Action>, is_printed: bool) -> Html {
    let body = |group: Group| {
        let (rows, folded_len) = (marking.table.group(group), folded_len(group));
        // Folding a single row away would save nothing.
        let can_fold = rows.len() > folded_len + 1 && !is_printed;
        let is_folded = can_fold && !marking.unfolded.contains(&group);
        let shown = if is_folded { &rows[..folded_len] } else { rows };
        let watched =
            shown.iter().position(|it| Some(&it.entry.source) == marking.watched.as_ref());
        let shown = shown.iter().enumerate();
        let rows_html = shown.map(|(index, it)| row(index, it, task, page, watched == Some(index)));
        let fold =
            can_fold.then(|| fold(task, group, is_folded.then_some(rows.len() - folded_len), page));
        html! { <tbody class={class(group)}>{ for rows_html.chain(fold) }</tbody> }
    };
    let [attention, not_reached, reached, not_marked] = Group::ALL.map(body);
    // Code has neither moves nor tries.
    let (checked, deeds, [checked_span, claimed_span]) = match task {
        Task::Exercise(_) => (words::CHECKED, words::DEEDS, ["3", "2"]),
        Task::Code(_) => (words::code::CHECKED, words::code::FINDING, ["2", "1"]),
        Task::Problems(_) => (words::CHECKED, words::code::FINDING, ["3", "2"]),
    };
    html! {
        <div class="card marking-table">
            <table>
                <thead>
                    <tr>
                        <th rowspan="2" scope="col">
                            { page.language.translate(words::NAME) }{ " " }
                            <small>{ page.language.translate(words::AS_GIVEN) }</small>
                        </th>
                        <th class="checked" colspan={checked_span} scope="colgroup">
                            { page.language.translate(checked) }
                        </th>
                        <th class="claimed" colspan={claimed_span} scope="colgroup">
                            { page.language.translate(words::CLAIMED) }
                        </th>
                        <th class="to-run" rowspan="2" scope="col">
                            <span class="unseen">{ page.language.translate(words::WATCH) }</span>
                        </th>
                    </tr>
                    <tr>
                        <th class="mark-result" scope="col">
                            { page.language.translate(words::RESULT) }
                        </th>
                        <th class="mark-deeds" scope="col">{ page.language.translate(deeds) }</th>
                        if !task.is_code() {
                            <th class="mark-moves" scope="col">
                                { page.language.translate(words::MOVES) }
                            </th>
                            <th class="mark-tries" scope="col">
                                { page.language.translate(words::TRIES) }
                            </th>
                        }
                        <th class="mark-reason" scope="col">
                            { page.language.translate(words::REASON) }
                        </th>
                    </tr>
                </thead>
                { attention }{ not_reached }{ reached }{ not_marked }
            </table>
        </div>
    }
}

/// Draws the button that shows a group's `hidden` rows, or folds it if none are hidden.
fn fold(task: &Task, group: Group, hidden: Option<usize>, page: &Page<Action>) -> Html {
    let label = match hidden {
        Some(count) => words::more(page.language, task, group, count),
        None => page.language.translate(words::FEWER).to_owned(),
    };
    let onclick = page.on::<MouseEvent>(Action::ToggleFold(group));
    html! {
        <tr key="fold" class="mark-fold">
            <td colspan={if task.is_code() { "5" } else { "7" }}>
                <button aria-expanded={hidden.is_none().to_string()} {onclick}>{ label }</button>
            </td>
        </tr>
    }
}
