//! The lab-specific texts, which load with their lab or with the lazy UI chunk.

use lockstep_core::check::{Check, Failure, LaneState};
use lockstep_core::lab::declared::Rule;
use lockstep_core::lab::machine::{Ask, Own};
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::view::MessageKind;
use lockstep_core::lab::{Lab, LabView, Names, NodeName};
use lockstep_core::raft::participant::Timer;
use lockstep_core::registry::OwnLandmark;
use lockstep_core::scenario::gallery::Story;

use crate::shared::table::Table;
use crate::shared::words::queries::Asked;
use crate::shared::words::{Language, tr};

/// The words of a lab, in every language. Whatever is given is of this lab.
pub trait LabWords: Sync {
    /// Returns the label for a name in a declared lab's table.
    fn term(&self, _: Language, name: &'static str) -> &'static str {
        name
    }

    /// Returns the label and the explanation of a name, if a declared lab's dictionary has it.
    fn own_term(&self, _: Language, _name: &str) -> Option<[&'static str; 2]> {
        None
    }

    /// Translates the value of a declared lab's field, or the answer to one of its queries.
    fn translated<'a>(&self, _: Language, value: &'a str) -> &'a str {
        value
    }

    /// Returns the lab's own name for a kind of message, if it has one.
    fn message_kind(&self, _: Language, _: MessageKind) -> Option<&'static str> {
        None
    }

    /// Returns the name of the state that a lane's colour stands for.
    fn lane_state(&self, language: Language, state: LaneState) -> &'static str {
        language.lane_state(state)
    }

    /// Tells whether any other trace event of the same step or tap describes it better.
    fn is_minor(&self, _: &Own) -> bool {
        false
    }

    /// Returns the lab's own name for a timer, if it has one.
    fn timer(&self, _: Language, _: Timer) -> Option<&'static str> {
        None
    }

    /// A check: its name, and what it says of a run.
    fn check(&self, language: Language, check: Check) -> [&'static str; 2];

    /// Returns a story's title, its question, and what to look at. A planted bug's story has the
    /// bug's name as its title, and its question is not used.
    fn story(&self, language: Language, story: Story) -> [&'static str; 3];

    /// A question about a run, and what the run answers to it, as a statement without a full stop:
    /// "Who leads?", "n3 leads".
    fn query(&self, asked: &Asked<'_>) -> [String; 2];

    /// Returns common failures to search for, as
    /// [goals](lockstep_core::analysis::futures::Outcome). `…` stands for the run's first name of
    /// that kind, such as its first key.
    fn fears(&self) -> &'static [&'static str] {
        &[]
    }

    /// A bug: what nodes do that have it, and why the rule is needed that it breaks.
    fn bug(&self, _: Language, _: AnyBug) -> [&'static str; 2] {
        [""; 2]
    }

    /// Whether a bug that is planted in a run that is under way is named.
    fn names_bugs(&self) -> bool {
        true
    }

    /// A setting: its name, and what it buys and costs.
    fn setting(&self, _: Language, _: AnySetting) -> [&'static str; 2] {
        [""; 2]
    }

    /// What a setting is set to.
    fn setting_value(&self, _: Language, _: AnySetting, value: u64) -> String {
        value.to_string()
    }

    /// Which check's assumption is void while a setting is so, if one is.
    fn voids(&self, _: Language, _: AnySetting, _value: u64) -> &'static str {
        ""
    }

    /// The values of a setting that are offered in a run that is under way.
    fn offered(&self, _: AnySetting) -> &'static [u64] {
        &[0, 1]
    }

    /// Whether a setting with two values is one thing or another, and not on or off.
    fn is_choice(&self, _: AnySetting) -> bool {
        false
    }

    /// What a metric of this lab is called, or one of the values that it is told apart by.
    fn metric(&self, _: Language, _name: &str) -> &'static str {
        ""
    }

    /// Something that is worth going to.
    fn mark(&self, _: Language, _: OwnLandmark) -> String {
        String::new()
    }

    /// What a node says of itself, in a sentence.
    fn note(&self, _: Language, _: Names, _: NodeName, _: &Own) -> String {
        String::new()
    }

    /// Returns the text of a declared lab's rule, and the heading of its group.
    fn rule(&self, _: Language, rule: &Rule) -> [&'static str; 2] {
        [rule.name, rule.file]
    }

    /// That somebody is asked for something, in a sentence, where there is more to say than what.
    fn asked(&self, _: Language, _: NodeName, _: &Ask) -> Option<String> {
        None
    }

    /// Returns the label of a request on the timeline, if the lab has one of its own.
    fn asked_briefly(&self, _: Language, _: NodeName, _: &Ask) -> Option<String> {
        None
    }

    /// What shows a failure, where its check tells.
    fn evidence(&self, _: Language, _: Names, _: &Failure) -> Option<String> {
        None
    }

    /// Says in whole sentences what a failed check has found, if the lab's view records that.
    fn finding(&self, _: Language, _: Names, _: &LabView, _: Check) -> Option<String> {
        None
    }

    /// What a failure is about besides nodes, where that is no term and no entry of a log.
    fn place(&self, _: Language, _: &Failure) -> Option<String> {
        None
    }

    /// What to try first, where nothing is selected.
    fn hint(&self, language: Language) -> &'static str {
        tr!(language, "Select a server, a client or a message to look inside.")
    }

    /// Whether the side panel lists what clients saw.
    fn lists_history(&self) -> bool {
        true
    }

    /// What is to be done where a planted bug of this lab is to be found.
    fn quiz(&self, _: Language) -> &'static str {
        ""
    }

    /// What the rules can be about that are to be found, and the bugs that break them.
    fn areas(&self, _: Language) -> Vec<(&'static str, Vec<AnyBug>)> {
        Vec::new()
    }
}

/// The texts of the labs that have loaded.
pub static WORDS: Table<dyn LabWords> = Table::new();

/// Returns a lab's texts. They are empty while neither the lab nor the lazy UI chunk has loaded: a
/// link can name a bug or a setting of another lab than its own.
pub(crate) fn words(lab: Lab) -> &'static dyn LabWords {
    WORDS.get(lab).unwrap_or(&NotLoaded)
}

/// The texts of a lab that has not loaded.
struct NotLoaded;

impl LabWords for NotLoaded {
    fn check(&self, _: Language, _: Check) -> [&'static str; 2] {
        [""; 2]
    }

    fn story(&self, _: Language, _: Story) -> [&'static str; 3] {
        [""; 3]
    }

    fn query(&self, _: &Asked<'_>) -> [String; 2] {
        Default::default()
    }
}
