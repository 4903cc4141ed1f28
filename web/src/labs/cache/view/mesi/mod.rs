//! MESI as it is taught: the four stable states of one line, and a token for each cache.
//!
//! The arrows of the last operation are lit. A solid arrow is a cache's own action, a dashed one
//! another cache's. In a transient state, a token waits on its arrow.
//!
//! - `plan`: the geometry;
//! - `arrows`: the arrows and their labels;
//! - `tokens`: each cache's position, and its motion.

mod arrows;
pub(crate) mod plan;
pub(crate) mod tokens;

use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use yew::classes;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::picture::asks_for_state;
use crate::labs::cache::view::mesi::plan::Plan;
use crate::labs::cache::view::{line_name, state_class};
use crate::labs::cache::words::mesi::state_name;
use crate::labs::cache::words::transient::state_label;
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Handlers, Item, Role, fitted, group, list, rect, text};
use crate::shared::ui::Page;
use crate::shared::words::Language;

/// Draws the diagram of the chosen line into `area`. For a screen reader it is one image: the
/// cards and a question's buttons offer all that can be tapped in it.
pub(super) fn diagram(
    shown: &Shown<'_>,
    page: &Page<Action>,
    cache: &CacheView,
    area: Area,
) -> Item {
    let (language, has_exclusive) = (page.language, cache.variant.exclusive);
    let tokens = tokens::of(shown.run, cache);
    let is_row = shown.run.scene.layout.cache().is_some_and(|places| places.folding.is_row);
    let plan = Plan { area, seats: tokens.len(), is_row };
    let said = tokens
        .iter()
        .map(|it| format!("{} {}", it.name, state_label(it.state, has_exclusive, false)));
    let line = format!("{} {}", language.line_switch(), line_name(shown, shown.run.focus.line));
    let is_asked = shown.step.is_some_and(asks_for_state);
    let state =
        |it| state_box(page, plan, it).class((it == E && !has_exclusive).then_some("unused"));
    let parts = [
        list([M, E, S, I].map(state)),
        arrows::all(language, plan, &tokens, has_exclusive),
        tokens::all(page, plan, &tokens),
    ];
    group(classes!("mesi", is_asked.then_some("answerable")), parts)
        .with("role", "img")
        .named(language.with_label(&line, &language.enumerated(said)))
}

fn state_box(page: &Page<Action>, plan: Plan, state: CacheState) -> Item {
    let (area, language) = (plan.state(state), page.language);
    let content =
        if plan.is_row { name(language, area, state) } else { head(language, plan, state) };
    let body = rect("body", Area { left: 0.0, top: 0.0, ..area }, 12.0).role(Role::Body);
    group(classes!("mesi-state", state_class(state.name())), [body].into_iter().chain(content))
        .at(Point::new(area.left, area.top))
        .with("data-state", state.name())
        .on(Handlers::sending(page, Look::State(state).into()))
}

/// Writes a state's name alone.
fn name(language: Language, area: Area, state: CacheState) -> Vec<Item> {
    let at = Point::new(area.width / 2.0, 13.0);
    let forms = [state_name(language, state), state.name()];
    vec![fitted("state-name", at, Font::BOLD.sized(13.0), &forms, area.width - 6.0)]
}

/// Draws a state's letter, name and meaning.
fn head(language: Language, plan: Plan, state: CacheState) -> Vec<Item> {
    let area = plan.state(state);
    let (tile, size, name, meaning) = match plan.is_roomy() {
        true => {
            (Area::new(8.0, 7.0, 32.0, 32.0), 21.0, Point::new(46.0, 16.0), Point::new(46.0, 33.0))
        }
        false => {
            (Area::new(6.0, 5.0, 18.0, 18.0), 12.0, Point::new(29.0, 14.0), Point::new(6.0, 31.0))
        }
    };
    let (said, end) = (state_name(language, state), area.width - 3.0);
    vec![
        rect("", tile, tile.width / 5.0).role(Role::Sign),
        text("", tile.centre(), Font::BOLD.sized(size), state.name()),
        text("state-name", name, Font::BOLD.sized(15.0).start().shrunk(said, end - name.x), said),
        fitted(
            "meaning",
            meaning,
            Font::PLAIN.start(),
            &language.state_meaning(state),
            end - meaning.x,
        ),
    ]
}
