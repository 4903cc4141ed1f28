//! The menu at a node: the usual moves that apply to it now, and the others behind More.
//!
//! The laboratory, stories, exercises and the projector all draw this menu. In a wide picture it
//! is a column beside its node. On a phone it covers the sheet below the picture.

mod entry;
mod heading;
mod placement;
#[cfg(test)]
mod tests;

use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions::Action;
use crate::shared::geometry::Area;
use crate::shared::run::{self, Run};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::tr;
use entry::MAX_ENTRIES;
pub(crate) use entry::{Entry, Rank};

/// The id of the menu's element.
pub(crate) const MENU: &str = "node-menu";
/// The width and the height of a button with its gap, as in `menus.css`.
const CELL: (f64, f64) = (152.0, 26.0);
/// The menu's padding and border, both sides together, less one gap.
const FRAME: f64 = 8.0;
/// The most pixels per unit of the menu: in a window, and on a projector.
const MAX_SCALES: [f64; 2] = [1.0, 1.35];

/// The open page of a node's menu.
#[derive(Debug)]
pub(crate) struct Menu {
    node: NodeId,
    entries: Vec<Entry>,
    /// The number of the page that More or Back leads to. Back leads to 0.
    turns_to: Option<usize>,
    /// The number of buttons that the menu keeps room for, so that it stays put as they change.
    reserved: usize,
}

impl Menu {
    /// Returns the page of `entries` with this number, or else the last.
    pub(crate) fn new(node: NodeId, entries: Vec<Entry>, number: usize) -> Self {
        let mut pages = entry::pages(entries);
        let count = pages.len();
        let number = number.min(count - 1);
        let entries = pages.swap_remove(number);
        let turns_to = (count > 1 && entries.len() < MAX_ENTRIES).then_some((number + 1) % count);
        let reserved = if count > 1 { MAX_ENTRIES } else { entries.len() };
        Self { node, entries, turns_to, reserved }
    }

    /// Draws the menu as a part of the drawing.
    pub(crate) fn beside(&self, run: &Run, page: &Page<Action>) -> Html {
        let (Area { left, top, width, height }, factor) = area(run, self.node, self.reserved);
        let [left, top, percent] = [left, top, factor * 100.0].map(tenths);
        html! {
            <foreignObject
                key={MENU}
                class="menu-room"
                transform={format!("translate({left} {top}) scale({percent}e-2)")}
                width={tenths(width / factor)}
                height={tenths(height / factor)}
            >
                <div
                    xmlns="http://www.w3.org/1999/xhtml"
                    id={MENU}
                    class="menu node-menu"
                    role="group"
                    tabindex="-1"
                    aria-label={run.session.names().name(self.node).to_string()}
                >
                    { self.buttons(page) }
                </div>
            </foreignObject>
        }
    }

    /// Draws the menu as a sheet, with a sentence on the node and a button that closes it.
    pub(crate) fn sheet(&self, run: &Run, page: &Page<Action>) -> Html {
        html! {
            <div
                id={MENU}
                class="menu node-menu node-sheet"
                role="group"
                tabindex="-1"
                aria-label={run.session.names().name(self.node).to_string()}
            >
                <p>{ heading::of(run, page.language, self.node) }</p>
                { self.buttons(page) }
                <button
                    class="icon-button"
                    aria-label={tr!(page.language, "Clear selection")}
                    onclick={page.act::<MouseEvent>(run::Action::Select(None))}
                >
                    { icon(paths::CLOSE) }
                </button>
            </div>
        }
    }

    fn buttons(&self, page: &Page<Action>) -> Html {
        let turn = self.turns_to.map(|number| {
            let (class, label) = match number {
                0 => ("button first-entries", tr!(page.language, "Back")),
                _ => ("button more-entries", tr!(page.language, "More")),
            };
            let onclick = page.on::<MouseEvent>(Action::TurnMenu(number));
            html! { <button {class} {onclick}>{ label }</button> }
        });
        html! { <>{ entry::buttons(&self.entries, page.language) }{ turn.unwrap_or_default() }</> }
    }
}

/// Returns the area of a menu with so many buttons, and the factor by which it is drawn smaller.
/// It has a second column only if the room is too low for one.
fn area(run: &Run, node: NodeId, buttons: usize) -> (Area, f64) {
    let layout = &run.scene.layout;
    let (room, scale) = placement::room(layout, run.window.room().size_px);
    let factor = (MAX_SCALES[usize::from(run.window.projector)] / scale).min(1.0);
    let [tall, low] = [1, 2].map(|columns: u64| {
        let rows = (buttons as u64).div_ceil(columns);
        ((real(columns) * CELL.0 + FRAME) * factor, (real(rows) * CELL.1 + FRAME) * factor)
    });
    let size = if tall.1 <= room.height { tall } else { low };
    (placement::place(layout, room, node.index(), size), factor)
}
