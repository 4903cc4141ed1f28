//! The third step: the task, the title and the allowed moves.

use lockstep_core::lab::NodeName;
use lockstep_core::scenario::exercise::{MoveKind, Permission};
use lockstep_core::scenario::{LONGEST_CAPTION, LONGEST_TITLE};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use super::{button, hint, number_field, typed};
use crate::screens::exercise::words::move_kind;
use crate::screens::exercise_editor::{Action, Draft, Editor, Number, Text, words};
use crate::shared::ui::Page;
use crate::shared::ui::text_area::TextArea;

pub(super) fn body(editor: &Editor, page: &Page<Action>) -> Html {
    let (language, draft) = (page.language, &editor.draft);
    let permissions = &draft.exercise.allow.moves;
    // A task has no lines of its own.
    let write_task = |text: String| Action::Write(Text::Task, text.replace('\n', " "));
    let mut others = MoveKind::all(&draft.solved.config);
    others.retain(|kind| permissions.iter().all(|it| it.kind != *kind));
    others.retain(|kind| *kind != MoveKind::Timeout || !draft.is_by_hand());
    let other = |kind: MoveKind| {
        let (key, name) = (kind.name(), move_kind(language, draft.solved.config.lab(), &kind));
        let onclick = page.on::<MouseEvent>(Action::ToggleKind(kind));
        html! { <button {key} class="button" {onclick}>{ name }</button> }
    };
    html! {
        <>
            <label class="editor-text">
                { language.translate(words::TASK) }
                <TextArea
                    placeholder={language.translate(words::TASK_HINT)}
                    max_chars={LONGEST_CAPTION}
                    value={editor.shown(&draft.exercise.task, language).to_owned()}
                    on_type={page.dispatch.reform(write_task)}
                />
            </label>
            <label class="editor-text">
                { language.translate(words::TITLE) }
                <input
                    class="field"
                    maxlength={LONGEST_TITLE.to_string()}
                    value={editor.shown(&draft.solved.title, language).to_owned()}
                    oninput={typed(page, |text| Action::Write(Text::Title, text))}
                />
            </label>
            <div>
                <h3>{ language.translate(words::ALLOWED) }</h3>
                if draft.is_by_hand() {
                    { hint(language.translate(words::ALWAYS_ALLOWED)) }
                }
                <ul>{ for permissions.iter().map(|it| permission(draft, it, page)) }</ul>
                <details class="editor-hint">
                    <summary>{ language.translate(words::ALLOW_MORE) }</summary>
                    <div class="editor-buttons">{ for others.into_iter().map(other) }</div>
                </details>
            </div>
            { number_field(editor, Number::MaxMoves, page) }
            if !draft.is_by_hand() {
                { number_field(editor, Number::From, page) }
            }
        </>
    }
}

/// Draws an allowed kind of move, which unfolds to its nodes.
fn permission(draft: &Draft, permission: &Permission, page: &Page<Action>) -> Html {
    let (language, names, kind) = (page.language, draft.solved.config.names(), &permission.kind);
    let needed = draft.needs(kind);
    let has_nodes = !matches!(kind, MoveKind::Set(_) | MoveKind::AtPlace(_));
    let nodes = match &permission.nodes[..] {
        _ if !has_nodes => String::new(),
        [] => language.translate(words::ALL_NODES).to_owned(),
        nodes => words::node_list(page.language, names, nodes),
    };
    let toggle = |(node, name): (NodeId, NodeName)| {
        let is_needed = needed.iter().flatten().any(|it| *it == node);
        html! {
            <button
                key={node.0}
                class="button"
                aria-pressed={permission.covers(node).to_string()}
                aria-disabled={is_needed.to_string()}
                title={is_needed.then_some(language.translate(words::NEEDED))}
                onclick={page.on::<MouseEvent>(Action::ToggleNode(kind.clone(), node))}
            >
                { name.to_string() }
            </button>
        }
    };
    html! {
        <li key={kind.name()}>
            <details>
                <summary>
                    <b>{ move_kind(language, draft.solved.config.lab(), kind) }</b>
                    { " " }
                    <span class="editor-hint">{ nodes }</span>
                </summary>
                <div class="editor-buttons">
                    { for names.nodes().filter(|_| has_nodes).map(toggle) }
                </div>
                if needed.is_some() {
                    { hint(language.translate(words::NEEDED)) }
                } else {
                    { button(words::FORBID, Action::ToggleKind(kind.clone()), page) }
                }
            </details>
        </li>
    }
}
