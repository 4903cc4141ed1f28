//! The keys and values that the key-value store can hold in a run, to tell misspelt ones.

use lockstep_kernel::liar::Edit;

use crate::lab::machine::AnyRequest;
use crate::lab::{Choice, LabConfig, TimedChoice};
use crate::raft::store::{Operation, Text};

/// The keys that the clients' load and random requests use.
const RANDOM_KEYS: [&str; 3] = ["x", "y", "z"];
/// The text that random requests append. Their other values are numbers.
const RANDOM_SUFFIX: &str = "a";
/// The text between the values that concurrent writes have left.
const SIBLING_SEPARATOR: &str = " | ";

/// The texts that a run's script, initial logs and liars name.
#[derive(Clone, Debug)]
pub(crate) struct Texts {
    keys: Vec<Text>,
    values: Vec<Text>,
}

impl Texts {
    /// Collects them from a configuration and choices.
    pub(crate) fn of<'a>(
        config: &LabConfig,
        choices: impl Iterator<Item = &'a TimedChoice>,
    ) -> Self {
        let mut texts = Self { keys: RANDOM_KEYS.map(Text::from).into(), values: Vec::new() };
        for (_, preset) in &config.presets {
            preset.operations().for_each(|(_, operation)| texts.add(&operation));
        }
        for (_, choice) in choices {
            if let Choice::Operate { operation: AnyRequest::Store(operation), .. } = choice {
                texts.add(operation);
            }
        }
        if !config.lab().edits().is_empty() {
            texts.values.push(Edit::FALSE_VALUE.into());
        }
        if config.only_puts_and_gets() {
            texts.values.push(SIBLING_SEPARATOR.into());
        }
        texts
    }

    fn add(&mut self, operation: &Operation) {
        for (place, text) in operation.texts().into_iter().flatten().enumerate() {
            let known = if place == 0 { &mut self.keys } else { &mut self.values };
            if !known.contains(text) {
                known.push(text.clone());
            }
        }
    }

    /// Lists the keys.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &str> {
        self.keys.iter().map(|key| &**key)
    }

    /// Lists the values.
    pub(crate) fn values(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(|value| &**value)
    }

    /// Tells whether a key can come to hold `text`: a number, or values appended to each other.
    pub(crate) fn can_hold(&self, text: &str) -> bool {
        // By byte offset: whether the text up to there consists of whole pieces.
        let mut is_reached = vec![false; text.len() + 1];
        is_reached[0] = true;
        for (start, letter) in text.char_indices() {
            if is_reached[start] {
                is_reached[start + 1] |= letter.is_ascii_digit() || letter == '-' && start == 0;
                let pieces = self.values().chain([RANDOM_SUFFIX]);
                for piece in pieces.filter(|piece| text[start..].starts_with(piece)) {
                    is_reached[start + piece.len()] = true;
                }
            }
        }
        is_reached[text.len()]
    }
}
