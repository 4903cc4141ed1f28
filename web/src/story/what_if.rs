//! What can be done to what is selected in a story: the few things that "what if?" needs.

use lockstep_core::lab::session::usual_name;
use yew::prelude::*;

use crate::interventions::{Command, condition, lie};
use crate::run;
use crate::run::{Run, Selection};
use crate::story::strip::branch_name;
use crate::story::words::TellWord;
use crate::story::{Action, Telling};
use crate::ui::Page;
use crate::words::Word;

/// The row below the picture. `command`: intervenes; `signs`: what letters and numbers in the
/// picture mean; `offer`: what else can be asked here.
pub(crate) fn row(
    telling: &Telling,
    run: &Run,
    page: &Page<Action>,
    command: &Callback<Command>,
    signs: &'static str,
    offer: Option<Html>,
) -> Html {
    let look = button(page.language.telling(TellWord::LookInside), page.on(Action::LookInside));
    selected(run, page, command, Some(look)).unwrap_or_else(|| {
        let hint = page.language.telling(TellWord::Hint);
        // A phone has room for one of them: first for what one can do, then for what one sees.
        let later = telling.step(run).is_some_and(|step| step > 0 && !signs.is_empty());
        html! {
            <>
                <span class={classes!("hint", later.then_some("known"))}>{ hint }</span>
                { for heal(run, page, command) }
                { for others(telling, run, page) }
                { for offer }
                <span class="hint letters">{ signs }</span>
            </>
        }
    })
}

/// Draws the button that heals all links, if any is cut.
fn heal(run: &Run, page: &Page<Action>, command: &Callback<Command>) -> Option<Html> {
    let is_cut = !run.scene.view.cuts.is_empty();
    is_cut.then(|| button(page.word(Word::Heal), command.reform(|_| Command::Heal)))
}

/// Draws the faults that can be injected into the selection, followed by `extra`. Returns `None` if
/// nothing is selected.
pub(crate) fn selected(
    run: &Run,
    page: &Page<Action>,
    command: &Callback<Command>,
    extra: Option<Html>,
) -> Option<Html> {
    let does = |word, what| button(page.word(word), command.reform(move |_| what));
    let names = run.session.names();
    let (name, buttons) = match run.selection? {
        Selection::Node(node) => {
            let cut_off = page.on(Action::CutOff(node));
            let cut_off = button(page.language.telling(TellWord::CutOff), cut_off);
            let mut buttons = match condition(&run.scene.view, node) {
                (false, _) => vec![does(Word::Restart, Command::Restart)],
                (true, paused) => {
                    let pause = if paused { Word::ResumeNode } else { Word::PauseNode };
                    vec![does(Word::Crash, Command::Crash), does(pause, Command::Pause), cut_off]
                }
            };
            if lie::toggle(run, node).is_ok() {
                let label = page.language.lie_button(lie::selected(run).is_some());
                // Second, so that a phone shows it without scrolling.
                buttons.insert(1, button(label, command.reform(|_| Command::Lie)));
            }
            (names.name(node).to_string(), buttons)
        }
        Selection::Message(id) => {
            (names.message(id).to_string(), vec![does(Word::Lose, Command::Lose)])
        }
        Selection::Event(_) => (String::new(), Vec::new()),
    };
    let clear = page.act(run::Action::Select(None));
    Some(html! {
        <>
            <b class="chosen-name">{ name }</b>
            { for buttons }
            { for heal(run, page, command) }
            { for extra }
            { button(page.word(Word::ClearSelection), clear) }
        </>
    })
}

/// At its end, a story leads to its other branches: what would have been, had something else been
/// done.
fn others(telling: &Telling, run: &Run, page: &Page<Action>) -> Vec<Html> {
    if !telling.is_at_end(run) || telling.is_left(run) || telling.came_from.is_some() {
        return Vec::new();
    }
    let button = |branch: usize| {
        html! {
            <button
                key={branch}
                class="button"
                onclick={page.on::<MouseEvent>(Action::Branch(branch))}
            >
                { branch_name(run, page, branch) }
            </button>
        }
    };
    // Somebody has something to say there: by its name, or by sentences of its own.
    let is_told = |branch: &usize| {
        let is_named = run.session.branch_names()[*branch] != usual_name(*branch);
        let speaks = || run.captions.iter().any(|caption| caption.branch == *branch);
        is_named || *branch > 0 && speaks()
    };
    let others = (0..run.scene.branches.len()).filter(|branch| *branch != run.scene.branch);
    others.filter(is_told).map(button).collect()
}

fn button(label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={label} class="button" {onclick}>{ label }</button> }
}
