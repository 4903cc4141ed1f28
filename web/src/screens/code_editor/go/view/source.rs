//! Draws a file of a Go program's source code, with the line that the run leads to.

use std::rc::Rc;

use lockstep_core::labs::code::Picture;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::screens::code_editor::Writing;
use crate::shared::run::{Run, Selection};

/// The most lines of a file that are drawn.
const MAX_LINES: usize = 10_000;

/// Returns the file and line of the selected moment. Without one, they are those of the last event
/// of the selected server, or of any. A playing run has none, since the text would keep jumping.
pub(super) fn place(writing: &Writing, run: &Run) -> Option<(&'static str, u32)> {
    if let Some((failure, index)) = writing.explained() {
        return failure.moments[index].file.zip(failure.moments[index].line);
    }
    let picture = run.scene.view.picture::<Picture>().filter(|_| !run.player.is_playing())?;
    let selected =
        picture.servers.iter().find(|it| run.selection == Some(Selection::Node(it.node)));
    let server = selected.or_else(|| picture.latest())?;
    let halt = server.halt.as_ref().and_then(|halt| halt.file.zip(halt.line));
    let sent = server.activity.sent.iter().find_map(|(_, it)| Some((it.file?, it.line)));
    halt.or(server.activity.file.zip(Some(server.activity.line))).or(sent)
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) name: &'static str,
    pub(super) text: Rc<str>,
    pub(super) line: Option<u32>,
}

/// Draws the file. It is a component so that Yew skips it while the run plays.
#[component]
pub(super) fn Source(props: &Props) -> Html {
    let frame = use_node_ref();
    let scrolled = frame.clone();
    use_effect(move || _ = scroll_to_mark(&scrolled));
    let row = |(number, text): (u32, &str)| {
        let class = classes!(text.trim_start().starts_with("//").then_some("comment"));
        let current = (props.line == Some(number)).then_some("location");
        html! { <li key={number} {class} aria-current={current}>{ text }</li> }
    };
    html! {
        <section class="go-source" ref={frame} tabindex="0" aria-label={props.name}>
            <ol translate="no">{ for (1..).zip(props.text.lines().take(MAX_LINES)).map(row) }</ol>
        </section>
    }
}

/// Puts the marked line near the top, since the code that follows it matters most.
fn scroll_to_mark(frame: &NodeRef) -> Option<()> {
    let frame: Element = frame.cast()?;
    let marked: HtmlElement = frame.query_selector("[aria-current]").ok()??.unchecked_into();
    frame.set_scroll_top(marked.offset_top() - frame.client_height() / 6);
    Some(())
}
