//! The menu at a node: its verbs, and then the faults that apply to it now.
//!
//! The laboratory, stories, exercises and the projector all draw this menu. In a wide picture it
//! stands beside its node. On a phone it is a sheet at the foot of the screen.

use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions::placement;
use crate::shared::geometry::Area;
use crate::shared::run::{self, Run};
use crate::shared::ui::Page;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, columns, say, tr};

/// The width and the height of a cell with its gap, as in `menus.css`.
const CELL: (f64, f64) = (96.0, 30.0);
/// The menu's padding and border, both sides together, less one gap.
const FRAME: f64 = 8.0;
/// The most characters of a label that fit into one cell.
const MAX_CELL_CHARS: usize = 11;
/// The most pixels per unit of the menu: in a window, and on a projector.
const MAX_SCALES: [f64; 2] = [1.1, 1.35];

/// An entry of the menu. It takes one cell, or two.
#[derive(Clone, Debug)]
pub struct Entry {
    class: Option<&'static str>,
    content: Html,
}

impl Entry {
    /// Creates the entry for a button that has this label.
    pub(crate) fn of_button(label: &str, content: Html) -> Self {
        Self { class: (columns(label) > MAX_CELL_CHARS).then_some("long"), content }
    }

    /// Creates a plain entry.
    pub(crate) fn new(label: &str, onclick: Callback<MouseEvent>) -> Self {
        Self::of_button(label, html! { <button class="button" {onclick}>{ label }</button> })
    }

    /// Creates the entry of a verb. `change` has the text of its arguments, and opens their form.
    pub(crate) fn of_verb(
        language: Language,
        label: &str,
        onclick: Callback<MouseEvent>,
        change: Option<(String, Callback<MouseEvent>)>,
    ) -> Self {
        let change = change.map(|(arguments, onclick)| {
            // Translators: {arguments} are those of a request, such as "x = 1".
            let name = say!(language, "Change {arguments}");
            html! {
                <button class="button change" title={name.clone()} aria-label={name} {onclick}>
                    <span>{ arguments }</span>
                </button>
            }
        });
        let content = html! {
            <><button class="button" {onclick}>{ label }</button>{ for change }</>
        };
        Self { class: Some("long verb"), content }
    }

    fn draw(self) -> Html {
        html! { <div class={self.class}>{ self.content }</div> }
    }
}

/// Returns the menu's area in the drawing, and the factor by which it is drawn smaller.
fn area(run: &Run, node: NodeId, cells: u64) -> (Area, f64) {
    let layout = &run.scene.layout;
    let (room, scale) = placement::room(layout, run.window.room().size_px);
    let factor = (MAX_SCALES[usize::from(run.window.projector)] / scale).min(1.0);
    let sizes = [2, 4].map(|columns: u64| {
        let (width, height) = (real(columns) * CELL.0, real(cells.div_ceil(columns)) * CELL.1);
        ((width + FRAME) * factor, (height + FRAME) * factor)
    });
    (placement::place(layout, room, node.index(), &sizes), factor)
}

/// Draws the menu as a part of the drawing.
pub(crate) fn beside(run: &Run, node: NodeId, entries: Vec<Entry>) -> Html {
    let cells = entries.iter().map(|entry| 1 + u64::from(entry.class.is_some())).sum();
    let (Area { left, top, width, height }, factor) = area(run, node, cells);
    let percent = tenths(factor * 100.0);
    html! {
        <foreignObject
            key="node-menu"
            transform={format!("translate({} {}) scale({percent}e-2)", tenths(left), tenths(top))}
            width={tenths(width / factor)}
            height={tenths(height / factor)}
        >
            <div
                xmlns="http://www.w3.org/1999/xhtml"
                class="menu node-menu"
                role="group"
                aria-label={run.session.names().name(node).to_string()}
            >
                { for entries.into_iter().map(Entry::draw) }
            </div>
        </foreignObject>
    }
}

/// Draws the menu as a sheet, with the node's name and a button that closes it.
pub(crate) fn sheet<A>(run: &Run, page: &Page<A>, node: NodeId, entries: Vec<Entry>) -> Html {
    let name = run.session.names().name(node).to_string();
    let clear = tr!(page.language, "Clear selection");
    let close = page.act::<MouseEvent>(run::Action::Select(None));
    html! {
        <div class="menu node-menu node-sheet" role="group" aria-label={name.clone()}>
            { for entries.into_iter().map(Entry::draw) }
            <b aria-hidden="true">{ name }</b>
            <button class="button close" aria-label={clear} onclick={close}>{ "×" }</button>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use super::*;
    use crate::app::action::{Action, Open};
    use crate::app::update::tests::{act, page};
    use crate::player::interventions::placement::overlap;

    /// The picture's room in a window of 1280 × 720.
    const ROOM_PX: [u32; 2] = [1_248, 490];

    #[test]
    fn a_menu_stays_in_the_room_and_beside_its_node_and_in_a_ring_off_all_nodes() {
        for lab in Lab::ALL {
            let mut model = page();
            act(&mut model, [Action::Open(Open::Lab(lab))]);
            model.run.resize(ROOM_PX);
            let layout = &model.run.scene.layout;
            let (room, _) = placement::room(layout, Some(ROOM_PX));
            for (index, node) in (0..layout.bodies()).zip((0..).map(NodeId)) {
                let (area, _) = area(&model.run, node, 14);
                assert!(overlap(area, room) > area.width * area.height - 0.1, "{lab:?} {index}");
                let covers = |body| overlap(area, layout.card(body)) > 0.1;
                assert!(!covers(index), "{lab:?} {index}");
                let gap = placement::gap(area, layout.card(index));
                assert!(gap < 80.0 || !layout.shows(index), "{lab:?} {index}: {gap}");
                assert!(lab != Lab::Raft || !(0..layout.bodies()).any(covers), "{index}");
            }
        }
    }
}
