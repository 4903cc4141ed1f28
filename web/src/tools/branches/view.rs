//! The area below the lanes: the tree of branches, the current branch's controls, and the
//! comparison.

use lockstep_core::lab::session::BranchInfo;
use lockstep_core::scenario::{LONGEST_NAME, rehomed};
use yew::prelude::*;

use crate::player::timeline::{Frame, Timeline};
use crate::shared::run;
use crate::shared::run::Run;
use crate::shared::run::embed::{Control, shows};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::{Language, Text, text, tr};
use crate::tools::branches::{Action, Branches, ENTRY_FIELD, compare, pitch};
use crate::tools::metrics::Metrics;

/// The fraction of the width beyond which a name goes above its branch's line, for lack of room
/// after it.
const LAST_ROOM: f64 = 0.8;

/// Draws the compared branch's lanes and the controls below them. `frame` is that of the main
/// lanes.
pub(crate) fn card(
    branches: &Branches,
    metrics: &Metrics,
    run: &Run,
    timeline: &Timeline,
    frame: Frame,
    page: &Page<Action>,
) -> Html {
    let other = branches.compared.as_ref();
    let other = other.map(|other| compare::diagram(other, metrics, run, timeline, frame, page));
    html! {
        <>
            <div class="compared">{ for other }</div>
            if shows(run.window.embed, Control::Branch) {
                { below(branches, run, &frame, page) }
            }
        </>
    }
}

/// Draws the tree, the row of controls and the description of the first difference.
fn below(branches: &Branches, run: &Run, frame: &Frame, page: &Page<Action>) -> Html {
    let several = run.session.branches().len() > 1;
    let row = match (&branches.entry, branches.removing) {
        (Some(entry), _) => entry_row(run, page, entry),
        (None, Some(gone)) if several => removal_row(run, page, gone),
        _ if several => branch_row(branches, run, page),
        _ => Html::default(),
    };
    html! {
        <div class="below">
            <div class="tree-box">
                if several && branches.compared.is_none() {
                    { tree(run, frame, page) }
                }
            </div>
            <div class="author-box">{ row }</div>
            <div class="difference-box" role="status">{ compare::words(branches, run, page) }</div>
        </div>
    }
}

pub(crate) fn button(page: &Page<Action>, word: Text, action: Action) -> Html {
    html! {
        <button
            type="button"
            class="button"
            onclick={page.on::<MouseEvent>(action)}
        >
            { page.language.translate(word) }
        </button>
    }
}

/// Draws each branch as a line from its fork to the furthest moment played.
fn tree(run: &Run, frame: &Frame, page: &Page<Action>) -> Html {
    let all = run.session.branches();
    let height = (pitch(run.window.form) * all.len()).to_string();
    let row = |(place, info)| limb(run, frame, page, place, info);
    html! {
        <svg
            class="tree"
            {height}
            role="group"
            aria-label={tr!(page.language, "Branches")}
        >
            { for all.iter().enumerate().map(row) }
        </svg>
    }
}

/// Returns the position of a time, as a fraction of the tree's width.
fn share(frame: &Frame, time_us: u64) -> f64 {
    fraction(frame.from_us, frame.to_us, time_us)
}

fn percent(share: f64) -> String {
    format!("{}%", tenths(share * 100.0))
}

/// Draws one branch of the tree.
fn limb(run: &Run, frame: &Frame, page: &Page<Action>, place: usize, branch: &BranchInfo) -> Html {
    let (session, names) = (&run.session, run.branch_names(page.language));
    let pitch = pitch(run.window.form);
    let is_current = place == session.current_branch();
    let edge = if is_current { session.edge() } else { branch.edge };
    let grown = branch.parent.map(|(parent, at)| (parent, at.time_us));
    let middle = |place: usize| (pitch * place + pitch / 2 + 3).to_string();
    // A branch that has never been played ends at its fork.
    let end_us = edge.time_us.max(grown.map_or(0, |(_, time_us)| time_us));
    let (y, end) = (middle(place), share(frame, end_us));
    let start = percent(grown.map_or(0.0, |(_, time_us)| share(frame, time_us)));
    let choice = session.own_choices(place).next().map(|(_, choice)| choice);
    let origin = grown.map(|(parent, time_us)| page.language.origin(names[parent], time_us));
    let short = choice.filter(|_| grown.is_some()).map(|choice| page.language.choice_icon(choice));
    let label = match short {
        Some(short) if !says(names[place], short) => {
            page.language.with_label(&names[place], &short)
        }
        _ => names[place].to_owned(),
    };
    let (shift, anchor) =
        if end < LAST_ROOM { ("translate(8 4)", "start") } else { ("translate(0 -4)", "end") };
    let flags = run.captions.iter().filter(|note| note.branch == place);
    let flags = flags.map(|note| {
        let x = percent(share(frame, note.at.time_us));
        html! { <circle class="flag" cx={x} cy={y.clone()} r="3" /> }
    });
    html! {
        <g
            key={place}
            class={classes!("limb", is_current.then_some("current"))}
            role="button"
            tabindex="0"
            aria-pressed={is_current.to_string()}
            aria-label={label_of(page.language, &label, origin)}
            onclick={page.act::<MouseEvent>(run::Action::Branch(place))}
            onkeydown={by_key(page, place, is_current)}
        >
            <rect
                class="hit"
                width="100%"
                y={(pitch * place).to_string()}
                height={pitch.to_string()}
                rx="5"
            />
            <g>
                if let Some((parent, _)) = grown {
                    <line
                        x1={start.clone()}
                        x2={start.clone()}
                        y1={middle(parent)}
                        y2={y.clone()}
                    />
                }
            </g>
            <line x1={start} x2={percent(end)} y1={y.clone()} y2={y.clone()} />
            <circle cx={percent(end)} cy={y.clone()} r="2.5" />
            <g>{ for flags }</g>
            <text x={percent(end)} {y} transform={shift} text-anchor={anchor}>{ label }</text>
        </g>
    }
}

/// Tells whether a branch's name already mentions the intervention `done`.
fn says(name: &str, done: &str) -> bool {
    let plain = |text: &str| text.replace(' ', "").to_ascii_lowercase();
    plain(name).contains(&plain(done))
}

/// Returns a branch's label for screen readers: its name and its origin.
fn label_of(language: Language, name: &str, origin: Option<String>) -> String {
    origin.map_or_else(|| name.to_owned(), |origin| language.with_clause(name, &origin))
}

/// Returns a branch's key handler: Enter or Space selects it, and F2 and Delete act on the current
/// one.
fn by_key(page: &Page<Action>, place: usize, is_current: bool) -> Callback<KeyboardEvent> {
    let (dispatch, run) = (page.dispatch.clone(), page.run.clone());
    Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            "Enter" | " " => run.emit(run::Action::Branch(place)),
            "F2" if is_current => dispatch.emit(Action::Rename),
            "Delete" if is_current => dispatch.emit(Action::Remove),
            _ => return,
        }
        event.prevent_default();
    })
}

/// Draws the controls that rename, delete and compare the current branch.
fn branch_row(branches: &Branches, run: &Run, page: &Page<Action>) -> Html {
    let (names, current) = (run.branch_names(page.language), run.session.current_branch());
    let other = branches.other();
    let onchange = page.dispatch.reform(|value: String| Action::Compare(value.parse().ok()));
    let option = |(place, name): (Option<usize>, &str)| {
        let value = place.map_or_else(String::new, |place| place.to_string());
        html! {
            <option key={value.clone()} {value} selected={other == place}>
                { name.to_owned() }
            </option>
        }
    };
    let none = (None, tr!(page.language, "none", context = "no branch"));
    let others = names.iter().enumerate().filter(|(place, _)| *place != current);
    let others = others.map(|(place, name)| (Some(place), *name));
    html! {
        <div class="author-row branch-row">
            <strong>{ names[current].to_owned() }</strong>
            { button(page, text!("Rename"), Action::Rename) }
            { button(page, text!("Delete"), Action::Remove) }
            <label class="picker">
                <span>{ tr!(page.language, "Compare with") }</span>
                { inputs::select(onchange, html! {
                    <select>
                        { for std::iter::once(none).chain(others).map(option) }
                    </select>
                }) }
            </label>
        </div>
    }
}

/// Draws the confirmation for deleting a branch, with what will be lost.
fn removal_row(run: &Run, page: &Page<Action>, branch: usize) -> Html {
    let (session, names) = (&run.session, run.branch_names(page.language));
    let lost = run.captions.len() - rehomed(&run.captions, session, branch).len();
    let all = session.branches();
    let children = all.iter().zip(&names);
    let children = children.filter(|(info, _)| info.parent.is_some_and(|(from, _)| from == branch));
    let children: Vec<&str> = children.map(|(_, name)| *name).collect();
    let own = session.own_choices(branch).count();
    html! {
        <div class="author-row" role="group">
            <p role="alert">
                { page.language.ask_to_remove(names[branch], own, lost, &children) }
            </p>
            { button(page, text!("Delete"), Action::ConfirmRemove) }
            { button(page, text!("Keep it"), Action::Cancel) }
        </div>
    }
}

/// Draws the form that renames a branch.
fn entry_row(run: &Run, page: &Page<Action>, (branch, name): &(usize, String)) -> Html {
    let before = run.branch_names(page.language).get(*branch).map(ToString::to_string);
    let oninput = inputs::typed(page.dispatch.reform(Action::Draft));
    let onsubmit = page.submit(Action::Enter);
    let label = tr!(page.language, "Branch name");
    html! {
        <form class="author-row" aria-label={label} {onsubmit}>
            <strong>{ before }</strong>
            <input
                id={ENTRY_FIELD}
                class="field"
                aria-label={label}
                placeholder={label}
                maxlength={LONGEST_NAME.to_string()}
                value={name.clone()}
                {oninput}
            />
            <button class="button strong" type="submit">
                { tr!(page.language, "Save") }
            </button>
            <button
                type="button"
                class="button"
                onclick={page.on::<MouseEvent>(Action::Cancel)}
            >
                { tr!(page.language, "Cancel") }
            </button>
        </form>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_name_says_is_not_said_again() {
        assert!(says("Write back within 20 ms", "Write back within"));
        assert!(says("CheckQuorum", "Check quorum"));
        assert!(!says("MSI", "Protocol") && !says("B", "bug"));
    }
}
