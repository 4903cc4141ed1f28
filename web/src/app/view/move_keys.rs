//! The row of keys with a lab's usual moves.

use lockstep_core::lab::Choice;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features::autoplay;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::labs;
use crate::labs::play::{self, Key};
use crate::player::interventions;
use crate::player::interventions::Action::{Make, Refuse};
use crate::screens::screen::Screen;
use crate::shared::run::embed::{Control, shows};
use crate::shared::words::tr;

/// The number of keys that a phone has room for.
const PLACES: usize = 3;

/// Tells whether the screen is one of free play.
pub(crate) fn applies(model: &Model) -> bool {
    model.screen == Screen::Laboratory && !model.run.scene.view.manual && !model.run.window.prints
}

/// Lists the keys of the open run. An embedded page has those that its controls allow.
pub(crate) fn of(model: &Model, page: &Context) -> Vec<Key> {
    let mut keys = if applies(model) { play::keys(&model.run, page.language) } else { Vec::new() };
    if let Some(embed) = model.run.window.embed {
        keys.retain(|key| action(key).is_allowed(embed));
    }
    keys
}

/// Draws the keys in a story whose reader has acted, or those of a chapter's task. A key that plans
/// a fault needs the laboratory.
pub(crate) fn in_story(model: &Model, page: &Context) -> Option<Html> {
    let (run, telling) = (&model.run, model.story.as_ref()?);
    let is_free = autoplay::is_on(model) && !interventions::view::is_message(run);
    let is_played = telling.is_left(run) || telling.task().is_some();
    if !is_played || !is_free || !shows(run.window.embed, Control::Act) {
        return None;
    }
    let mut keys = play::keys(run, page.language);
    keys.retain(|key| !matches!(key.action, Ok(labs::Action::Plan(_))));
    if let Some(task) = telling.task() {
        keys.retain(|key| task.keys.iter().any(|name| name == key.name));
    }
    (!keys.is_empty()).then(|| row(model, page, keys))
}

/// Tells whether a key heals all links.
pub(crate) fn heals(key: &Key) -> bool {
    matches!(&key.action, Ok(labs::Action::Interventions(Make(it))) if *it == [Choice::HealAll])
}

/// Draws the row, unless it is empty.
pub(crate) fn row(model: &Model, page: &Context, keys: Vec<Key>) -> Html {
    let (is_narrow, is_held) = (model.has_sheet(), model.run.player.plays_move());
    let lab = model.run.scene.lab.name();
    html! {
        if !keys.is_empty() {
            <Row key={lab} page={page.clone()} {keys} {is_narrow} {is_held} />
        }
    }
}

fn action(key: &Key) -> Action {
    key.action.clone().map_or_else(|reason| Action::Interventions(Refuse(reason)), Action::from)
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct Props {
    page: Context,
    keys: Vec<Key>,
    is_narrow: bool,
    /// Whether a move is under way. Keys that cease to apply meanwhile keep their places.
    is_held: bool,
}

/// Draws the keys. As a component, it remembers their places on a phone.
#[component]
fn Row(props: &Props) -> Html {
    let Props { page, keys, is_narrow, is_held } = props;
    let places = use_mut_ref(Vec::<&'static str>::new);
    let mut shown: Vec<&Key> = keys.iter().collect();
    if *is_narrow {
        shown = placed(keys, &places.take(), *is_held);
        places.replace(shown.iter().map(|key| key.name).collect());
    }
    let row = use_node_ref();
    // A key that vanishes with its own tap, as Restart does, hands the focus to its neighbour.
    let had_focus = row.cast::<Element>().is_some_and(|it| it.matches(":focus-within") == Ok(true));
    use_effect_with(Vec::from_iter(shown.iter().map(|key| key.name)), {
        let row = row.clone();
        move |_| {
            let row = row.cast::<Element>().filter(|it| it.matches(":focus-within") == Ok(false));
            if let Some(last) = row.filter(|_| had_focus).and_then(|it| it.last_element_child()) {
                focus(&last);
            }
        }
    });
    let button = |key: &Key| {
        let title = key.action.as_ref().err().map(|reason| page.language.reason(*reason));
        html! {
            <button
                key={key.name}
                data-key={key.name}
                class={classes!(heals(key).then_some("heals"))}
                {title}
                aria-disabled={key.action.is_err().to_string()}
                onclick={page.on::<MouseEvent>(action(key))}
            >
                { key.label.clone() }
            </button>
        }
    };
    html! {
        <div ref={row} class="move-keys" role="group" aria-label={tr!(page.language, "Moves")}>
            { for shown.into_iter().map(button) }
        </div>
    }
}

/// Draws the button that takes the keyboard to the first key. It shows only with the focus.
pub(crate) fn skip_link(page: &Context) -> Html {
    let onclick = |event: MouseEvent| {
        let document = event.target_dyn_into().and_then(|it: Element| it.owner_document());
        let first = document.and_then(|it| it.query_selector(".move-keys > button").ok()?);
        first.iter().for_each(focus);
    };
    let label = tr!(page.language, "Go to the moves");
    html! { <button class="button to-keys" {onclick}>{ label }</button> }
}

fn focus(key: &Element) {
    if let Some(key) = key.dyn_ref::<HtmlElement>() {
        // Fails only for an element that cannot have the focus.
        let _ = key.focus();
    }
}

/// Chooses a phone's keys: those that apply, and then those that are not minor. A key keeps the
/// place that it had `before`, and new keys fill the other places in the lab's order.
fn placed<'a>(keys: &'a [Key], before: &[&str], is_held: bool) -> Vec<&'a Key> {
    let is_old = |key: &Key| before.contains(&key.name);
    let rank = |index: usize| {
        let key = &keys[index];
        (!(is_held && is_old(key)), key.action.is_err(), key.is_minor, index)
    };
    let better = |index: usize| (0..keys.len()).filter(|other| rank(*other) < rank(index)).count();
    let chosen: Vec<&Key> =
        (0..keys.len()).filter(|index| better(*index) < PLACES).map(|index| &keys[index]).collect();
    let mut new = chosen.iter().copied().filter(|key| !is_old(key));
    let kept = |place: usize| chosen.iter().copied().find(|it| before.get(place) == Some(&it.name));
    (0..PLACES).filter_map(|place| kept(place).or_else(|| new.next())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::run::Reason;

    /// Places the keys a to e, of which b is minor.
    fn names(applicable: &str, before: &[&str], is_held: bool) -> String {
        let keys = ["a", "b", "c", "d", "e"].map(|name| {
            let choices = applicable.contains(name).then(Vec::new).ok_or(Reason::NobodyLeads);
            Key::making(name, name, choices).minor(name == "b")
        });
        placed(&keys, before, is_held).iter().map(|key| key.name).collect()
    }

    #[test]
    fn a_phone_prefers_keys_that_apply_and_then_those_that_are_not_minor() {
        assert_eq!(names("abcde", &[], false), "acd");
        assert_eq!(names("bde", &[], false), "bde");
        assert_eq!(names("e", &[], false), "ace");
    }

    #[test]
    fn a_key_keeps_its_place_and_none_leaves_during_a_move() {
        assert_eq!(names("ade", &["a", "c", "d"], false), "aed");
        assert_eq!(names("ade", &["a", "c", "d"], true), "acd");
    }
}
