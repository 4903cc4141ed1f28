//! The titles, addresses and cards of the challenges, for use by the rest of the page.

use lockstep_core::lab::Lab;
use lockstep_core::labs::code::Challenge;
use lockstep_core::scenario::fragment::Fragment;
use yew::prelude::*;

use crate::screens::exercise::list::tick;
use crate::shared::words::{Language, Text, say, text, tr, words};

/// The fragment of the editor's address. A challenge's address appends `=` and its name.
pub(crate) const ADDRESS: &str = "write";

/// A pair of angle brackets with a slash.
pub(crate) const ICON: &str = "M5.6 5 .6 10l5 5 1.2-1.2L3 10l3.8-3.8zM14.4 5l-1.2 1.2L17 10\
                               l-3.8 3.8 1.2 1.2 5-5zM10.9 3 7.5 16.6l1.6.4 3.4-13.6z";

/// The search terms that find the editor.
pub(crate) const TERMS: Text =
    // Translators: Search terms, separated by commas. Add or drop any.
    text!(
        "write your own, implement implementation, test my code, coding, program, programming, \
         JavaScript JS editor, challenge, Maelstrom, Glomers, Golang, MIT 6.5840 6.824, wasm",
        context = "search terms"
    );

/// Further terms that a search for the editor may contain.
pub(crate) const SUBJECTS: Text =
    // Translators: Search terms, separated by commas. Add or drop any.
    text!(
        "Raft, Paxos, consensus, protocol, node, echo, broadcast, election, leader, register, \
         store, Go, lab",
        context = "search terms"
    );

/// Lists the challenges in the page's order, which ends with the blank one.
pub(crate) fn in_order() -> impl Iterator<Item = Challenge> {
    Challenge::ALL.into_iter().skip(1).chain([Challenge::Blank])
}

/// Returns the name after the [`ADDRESS`] in a link, which is empty if there is none. Returns
/// `None` if the link leads elsewhere.
pub(crate) fn name_in(link: &str) -> Option<String> {
    let fragment = Fragment::read(link).filter(|fragment| fragment.key == ADDRESS)?;
    Some(fragment.named(Challenge::named).map_or_else(|name| name, |it| it.name().to_owned()))
}

/// Tells whether a file name has a JavaScript extension.
pub(crate) fn is_program(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, ending)| ["js", "mjs", "JS"].contains(&ending))
}

/// Returns the challenge that a file is named after.
pub(crate) fn named_in(file: &str) -> Option<Challenge> {
    Challenge::ALL.into_iter().find(|challenge| file.starts_with(challenge.name()))
}

pub(crate) fn go_title(language: Language) -> &'static str {
    tr!(language, "Test a Go program")
}

pub(crate) fn go_goal(language: Language) -> &'static str {
    tr!(language, "Bring your Raft from MIT 6.5840, finished or not.")
}

/// Draws the link to the screen for Go, and a sentence about it.
pub(crate) fn go_link(language: Language) -> Html {
    let (title, goal) = (go_title(language), go_goal(language));
    html! { <><a class="button" href="#go">{ title }</a><p>{ goal }</p></> }
}

/// Says that a challenge has code without an owner.
pub(crate) fn offer(language: Language, challenge: Challenge) -> String {
    let title = title(challenge, language);
    say!(language, "This browser has code for “{title}” that was written without a student number.")
}

/// Returns the label of the button that makes such code one's own.
pub(crate) fn claim(language: Language) -> &'static str {
    tr!(language, "It is mine")
}

/// Returns the subject of the tick for a pass.
pub(crate) fn record(challenge: Challenge) -> String {
    format!("{ADDRESS}-{}", challenge.name())
}

/// Returns the feature's title and subtitle.
pub(crate) fn door(language: Language) -> [&'static str; 2] {
    [tr!(language, "Write your own"), tr!(language, "Code it, then test it")]
}

pub(crate) fn title(challenge: Challenge, language: Language) -> &'static str {
    match challenge {
        Challenge::Blank => {
            tr!(language, "Blank", context = "challenge without a task")
        }
        _ => words(Lab::Code).term(language, challenge.name()),
    }
}

/// Returns the goal of a challenge in one line.
pub(crate) fn goal(challenge: Challenge, language: Language) -> &'static str {
    match challenge {
        Challenge::Blank => {
            tr!(language, "Write any protocol, and assert its rules.")
        }
        Challenge::Echo => tr!(language, "Answer every request, though messages get lost."),
        Challenge::ExactlyOnce => {
            tr!(language, "Count each request once, however often it comes.")
        }
        Challenge::Broadcast => tr!(language, "Deliver every value on every living node."),
        Challenge::CausalOrder => tr!(language, "Never deliver an answer before its question."),
        Challenge::Register => {
            tr!(language, "Always read the latest write.")
        }
        Challenge::Election => tr!(language, "Elect a leader, and never two in one term."),
        Challenge::Decision => {
            tr!(language, "Agree on one value, for good.")
        }
        Challenge::RaftStore => {
            tr!(language, "Replicate a key-value store with Raft.")
        }
    }
}

/// Draws a card for each challenge.
pub(crate) fn cards(language: Language, is_solved: &dyn Fn(&str) -> bool) -> Html {
    let card = |challenge: Challenge| {
        let ticked = tick(is_solved(&record(challenge)), language);
        html! {
            <li key={challenge.name()}>
                <a class="exercise-card" href={format!("#{ADDRESS}={}", challenge.name())}>
                    <b>{ title(challenge, language) }{ ticked }</b>
                    <span>{ goal(challenge, language) }</span>
                </a>
            </li>
        }
    };
    html! {
        <section class="exercise-list challenge-list">
            <h3>{ door(language)[0] }</h3>
            <p>
                { tr!(
                    language,
                    "Implement a node in JavaScript. Test finds a run that breaks it.",
                ) }
            </p>
            <ul class="exercise-cards">{ for in_order().map(card) }</ul>
            <div class="found-code">{ go_link(language) }</div>
        </section>
    }
}
