//! The built-in exercises: their addresses, their cards, and the page that lists them.

use std::rc::Rc;

use lockstep_core::exercise::BuiltIn;
use lockstep_core::lab::Lab;
use lockstep_core::scenario::Wording;
use lockstep_core::scenario::fragment::Fragment;
use yew::prelude::*;

use crate::labs::register::doors::emblem;
use crate::screens::exercise::words;
use crate::shared::ui::sending;
use crate::shared::words::{Language, say, tr};

const PREFIX: &str = "exercise=";

/// A built-in exercise, as lists show it.
#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) built_in: BuiltIn,
    pub(crate) title: Wording,
    pub(crate) task: Wording,
    max_moves: u8,
}

thread_local! {
    static ENTRIES: Rc<[Entry]> = BuiltIn::all().filter_map(Entry::of).collect();
}

/// Lists the built-in exercises. They are decoded once.
pub(crate) fn entries() -> Rc<[Entry]> {
    ENTRIES.with(Rc::clone)
}

/// Returns the exercise at an address such as `#exercise=split-vote`, or else its unknown name.
pub(crate) fn named_in(link: &str) -> Option<Result<BuiltIn, String>> {
    Some(Fragment::with_key(link, "exercise")?.named(BuiltIn::named))
}

/// Returns the name under which a lab's search for a planted bug is ticked.
pub(crate) fn bug_hunt(lab: Lab) -> String {
    format!("planted-bug-{}", lab.name())
}

impl Entry {
    fn of(built_in: BuiltIn) -> Option<Self> {
        let scenario = built_in.in_english();
        let exercise = scenario.exercise?;
        let max_moves = exercise.allow.max_moves;
        Some(Self { built_in, title: scenario.title, task: exercise.task, max_moves })
    }

    /// Returns the exercise's address, without `#`.
    pub(crate) fn fragment(&self) -> String {
        format!("{PREFIX}{}", self.built_in.name)
    }

    /// Draws the exercise's card as an item of a list.
    pub(crate) fn card(&self, is_solved: bool, language: Language) -> Html {
        let moves = words::moves(language, self.max_moves.into());
        html! {
            <li key={self.built_in.name}>
                <a class="exercise-card" href={format!("#{}", self.fragment())}>
                    <b>{ language.text(&self.title) }{ tick(is_solved, language) }</b>
                    <span>{ language.text(&self.task) }</span>
                    <small>{ say!(language, "Up to {moves}") }</small>
                </a>
            </li>
        }
    }
}

/// Draws the mark of a solved exercise.
pub(crate) fn tick(is_solved: bool, language: Language) -> Html {
    html! {
        if is_solved {
            <span class="seen-mark">{ tr!(language, "✓ solved") }</span>
        }
    }
}

/// Returns the heading of the exercises.
pub(crate) fn heading(language: Language) -> &'static str {
    tr!(language, "Exercises")
}

/// Draws the exercises of some labs, each lab with the id of its section. `find_bug` starts a lab's
/// search for a planted bug.
pub(crate) fn by_lab(
    language: Language,
    labs: &[(Lab, String)],
    is_solved: &dyn Fn(&str) -> bool,
    find_bug: &Callback<Lab>,
) -> Html {
    let entries = entries();
    let hunt =
        tr!(language, "One rule of the protocol is broken. Make a check fail, then name the rule.");
    let any_moves = tr!(language, "Any moves; for practice only");
    let section = |(lab, id): (Lab, String)| {
        let of_lab = entries.iter().filter(|entry| entry.built_in.lab == lab);
        let cards = of_lab.map(|entry| entry.card(is_solved(entry.built_in.name), language));
        let ticked = tick(is_solved(&bug_hunt(lab)), language);
        let bug = html! {
            <li key="planted-bug">
                <button class="exercise-card" onclick={sending(find_bug, lab)}>
                    <b>{ tr!(language, "Find the planted bug") }{ ticked }</b>
                    <span>{ hunt }</span>
                    <small>{ any_moves }</small>
                </button>
            </li>
        };
        html! {
            <section key={lab.name()} {id} tabindex="-1">
                <h3>{ emblem(lab) }{ language.lab(lab) }</h3>
                <ul class="exercise-cards">{ for cards.chain([bug]) }</ul>
            </section>
        }
    };
    let solved = entries.iter().filter(|entry| is_solved(entry.built_in.name)).count();
    let all = entries.len();
    let intro = tr!(
        language,
        "Reach a goal with a few moves. Your student number gives you your own variant, and you \
         hand it in as a link.",
    );
    html! {
        <div class="exercise-list">
            <p>
                { intro }
                if solved > 0 {
                    <b class="seen-mark">
                        { say!(
                            language,
                            "{solved} of {all} solved in this browser",
                        ) }
                    </b>
                }
            </p>
            <div>{ for labs.iter().cloned().map(section) }</div>
        </div>
    }
}
