//! The tokens: where each cache stands in the diagram, and how it has got there.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::labs::cache::view::CacheNodeView;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use crate::labs::Action;
use crate::labs::cache::transitions::{Cause, Transition, stable};
use crate::labs::cache::view::mesi::plan::Plan;
use crate::labs::cache::{activity_of, state_of};
use crate::shared::geometry::Point;
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Handlers, Item, Role, disc, group, list, text};
use crate::shared::run::{self, Run, Selection};
use crate::shared::ui::Page;
use crate::shared::words::number::real;

/// One cache in the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Token {
    node: NodeId,
    pub(crate) name: NodeName,
    pub(crate) state: CacheState,
    /// The transition that it waits on, in a transient state.
    pub(crate) awaited: Option<Transition>,
    /// The transition that it has taken in the last operation, and the step.
    pub(crate) taken: Option<(Transition, u64)>,
    outage: Option<Outage>,
    is_selected: bool,
}

/// Returns each cache's token for the chosen line.
pub(crate) fn of(run: &Run, cache: &CacheView) -> Vec<Token> {
    let state = |one: &CacheNodeView| state_of(one, run.focus.line);
    let has_none = |one| matches!(state(one), CacheState::I | CacheState::IS_D);
    let is_alone = cache.variant.exclusive && cache.caches.iter().all(has_none);
    let taken = activity_of(run).map_or(&[][..], |activity| &activity.taken);
    let token = |one: &CacheNodeView| {
        let state = state(one);
        // A crash takes a copy away without a transition.
        let mut own =
            taken.iter().filter(|(node, it, _)| (*node, it.to) == (one.node, stable(state)));
        Token {
            node: one.node,
            name: one.name,
            state,
            awaited: Transition::awaited_in(state, is_alone),
            taken: own.next().map(|(_, transition, step)| (*transition, *step)),
            outage: Outage::of(one.up, one.paused),
            is_selected: run.selection == Some(Selection::Node(one.node)),
        }
    };
    cache.caches.iter().filter(|it| run.scene.layout.shows(it.node.index())).map(token).collect()
}

/// Draws the tokens, and an outline on each seat that one has just left.
pub(super) fn all(page: &Page<Action>, plan: Plan, tokens: &[Token]) -> Item {
    let outline = |(seat, token): (usize, &Token)| {
        let left = token.awaited.or(token.taken.map(|(transition, _)| transition));
        let (centre, radius) = plan.seat(left.filter(|it| it.from != it.to)?.from, seat);
        let name = text("aside", centre, Font::PLAIN, &token.name.to_string());
        Some(group("left-seat", [disc("", centre, radius).role(Role::Hollow), name]))
    };
    list([
        list(tokens.iter().enumerate().filter_map(outline)),
        list((0..tokens.len()).map(|seat| token(page, plan, tokens, seat))),
    ])
}

/// Returns the places that a token has passed, ending with the one where it is.
fn way(plan: Plan, tokens: &[Token], seat: usize) -> Vec<Point> {
    let token = &tokens[seat];
    let seat_in = |state| plan.seat(state, seat).0;
    if let Some(awaited) = token.awaited {
        // Tokens that wait on the same arrow stand in a row along it.
        let count = |tokens: &[Token]| {
            real(tokens.iter().filter(|it| it.awaited == token.awaited).count() as u64)
        };
        let arrow = plan.arrow(awaited.from, awaited.to);
        let share = (count(&tokens[..seat]) + 0.5) / count(tokens);
        return vec![seat_in(awaited.from), arrow.from, arrow.at(share)];
    }
    match token.taken {
        Some((Transition { from, to, cause }, _)) if from != to => {
            let arrow = plan.arrow(from, to);
            // Only the silent upgrade of a cache's own transitions has no transient state.
            let has_waited = match cause {
                Cause::Write => from != CacheState::E,
                Cause::Read | Cause::Eviction => true,
                Cause::Lease | Cause::Other => false,
            };
            match has_waited {
                true => vec![arrow.at(0.5), arrow.to, seat_in(to)],
                false => vec![seat_in(from), arrow.from, arrow.to, seat_in(to)],
            }
        }
        _ => vec![seat_in(stable(token.state))],
    }
}

/// Draws a token where it is. Each leg of its way is a pair of opposite shifts; the style sheet
/// fades the inner one in, which moves the token along that leg. Without animations they cancel.
fn token(page: &Page<Action>, plan: Plan, tokens: &[Token], seat: usize) -> Item {
    let (token, way) = (&tokens[seat], way(plan, tokens, seat));
    let radius = plan.seat(CacheState::I, seat).1;
    let is_active = token.awaited.is_some() || token.taken.is_some();
    let parts = [
        disc("node-halo", Point::ORIGIN, radius + 5.0).role(Role::Hollow),
        disc("ring", Point::ORIGIN, radius + 2.5).role(Role::Hollow),
        disc("body disc", Point::ORIGIN, radius).role(Role::Sign),
        text("token-name on-body", Point::ORIGIN, Font::BOLD, &token.name.to_string()),
    ];
    let selected = token.is_selected.then_some("selected");
    let body = group(classes!("node", token.outage.map(Outage::class), selected), parts);
    let legs = ["leg", "leg second", "leg third"].into_iter().zip(way.windows(2));
    let moved = legs.fold(body, |inner, (class, ends)| {
        let (x, y) = (ends[1].x - ends[0].x, ends[1].y - ends[0].y);
        list([group(class, [inner]).at(Point::new(x, y))]).at(Point::new(-x, -y))
    });
    // A new key starts the motion. Going from one transient state to the next is no motion.
    let key = match (token.awaited, token.taken) {
        (Some(Transition { from, to, .. }), _) => [from.name(), to.name()].concat(),
        (None, taken) => taken.map_or(0, |(_, step)| step).to_string(),
    };
    group(classes!("token", is_active.then_some("active")), [moved.key(key)])
        .key(token.node.0)
        .at(way[way.len() - 1])
        .with("data-token", token.name.to_string())
        .with("data-state", token.state.name())
        .on(Handlers::acting(page, run::Action::Touch(token.node)))
}
