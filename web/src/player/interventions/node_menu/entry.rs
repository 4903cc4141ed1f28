//! The entries of a node's menu, their order, and their division into pages.

use yew::prelude::*;

use crate::player::interventions::Command;
use crate::shared::words::{Language, say};

/// The most buttons on a page, with the one that turns it.
pub(super) const MAX_ENTRIES: usize = 8;

/// The place of an entry. Every menu has this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    /// Crash or Restart.
    Crash,
    Verb,
    TimeOut,
    /// The entry that chooses the node's side of a partition.
    CutOff,
    Pause,
    LogLines,
    /// An entry behind More.
    Rare,
}

/// A button of the menu.
#[derive(Clone, Debug)]
pub struct Entry {
    label: String,
    rank: Rank,
    onclick: Callback<MouseEvent>,
    /// The command whose shortcut does the same.
    command: Option<Command>,
    /// The entry that changes a verb's arguments.
    change: Option<Box<Self>>,
}

impl Entry {
    /// Creates an entry that stands among the verbs.
    pub(crate) fn new(label: &str, onclick: Callback<MouseEvent>) -> Self {
        Self { label: label.to_owned(), rank: Rank::Verb, onclick, command: None, change: None }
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
            Box::new(Self::new(&say!(language, "Change {arguments}"), onclick).at(Rank::Rare))
        });
        Self { change, ..Self::new(label, onclick) }
    }

    /// Gives the entry another place.
    pub(crate) fn at(self, rank: Rank) -> Self {
        Self { rank, ..self }
    }

    /// Adds a command's meaning and shortcut as a tooltip.
    pub(crate) fn explained(self, command: Command) -> Self {
        Self { command: Some(command), ..self }
    }

    fn draw(&self, language: Language, key: String) -> Html {
        let title = |it: Command| language.with_aside(&language.command_meaning(it), &it.key());
        html! {
            <button
                {key}
                class={classes!("button", (self.rank == Rank::Crash).then_some("main"))}
                title={self.command.map(title)}
                aria-keyshortcuts={self.command.map(Command::key)}
                onclick={self.onclick.clone()}
            >
                { self.label.clone() }
            </button>
        }
    }
}

/// Draws entries. Their keys are their labels, so that a button keeps its meaning under a finger or
/// the focus while the run changes the others.
pub(super) fn buttons(entries: &[Entry], language: Language) -> Html {
    let button = |(index, entry): (usize, &Entry)| {
        let namesakes = entries[..index].iter().filter(|it| it.label == entry.label).count();
        entry.draw(language, format!("{} {namesakes}", entry.label))
    };
    entries.iter().enumerate().map(button).collect()
}

/// Sorts entries into at least one page. Each page but the last leaves room for More.
pub(super) fn pages(mut entries: Vec<Entry>) -> Vec<Vec<Entry>> {
    let changes: Vec<_> = entries.iter_mut().filter_map(|it| Some(*it.change.take()?)).collect();
    entries.extend(changes);
    entries.sort_by_key(|entry| entry.rank);
    let usual = entries.partition_point(|entry| entry.rank < Rank::Rare);
    // More would take as much room as the only entry behind it.
    if entries.len() <= MAX_ENTRIES.min(usual + 1) {
        return vec![entries];
    }
    let mut rest = entries.split_off(usual);
    while entries.len() >= MAX_ENTRIES {
        let last = |rank| entries.iter().rposition(|entry| entry.rank == rank);
        let spare = [Rank::TimeOut, Rank::CutOff, Rank::Verb].into_iter().find_map(last);
        rest.insert(0, entries.remove(spare.unwrap_or(MAX_ENTRIES - 1)));
    }
    rest.sort_by_key(|entry| entry.rank);
    let mut pages = vec![entries];
    while rest.len() > MAX_ENTRIES {
        pages.push(rest.drain(..MAX_ENTRIES - 1).collect());
    }
    pages.push(rest);
    pages
}
