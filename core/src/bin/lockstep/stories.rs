//! `lockstep stories`: lists the built-in stories, or prints one as a scenario file.

use std::collections::BTreeSet;
use std::process::ExitCode;

use clap::Args;
use lockstep_core::scenario::gallery::QUESTIONS;
use lockstep_core::scenario::gallery::Story;

use crate::failure::Failure;
use crate::terminal::print;
use crate::usage;

/// The arguments of `lockstep stories`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// The story to print, or words that each listed story must have.
    #[arg(value_name = "NAME|WORD")]
    words: Vec<String>,
}

pub(crate) fn run(Arguments { words }: Arguments) -> Result<ExitCode, Failure> {
    let name = words.join(" ");
    if let Some(story) = Story::named(&name) {
        return print(story.json());
    }
    let wanted = words_of(&name);
    let has_all = |line: &&str| wanted.is_subset(&words_of(line));
    let lines: String = list().split_inclusive('\n').filter(has_all).collect();
    if !lines.is_empty() {
        return print(&lines);
    }
    let hint = match usage::nearest(&name, Story::ALL.map(Story::name)) {
        Some(nearest) => format!("did you mean `{nearest}`?"),
        None => "see `lockstep stories`".to_owned(),
    };
    Err(Failure::Input(format!("unknown story {name:?}; {hint}")))
}

/// Splits a text into its words, in lower case and without the s of a plural.
fn words_of(text: &str) -> BTreeSet<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
    words.map(|word| word.to_lowercase().trim_end_matches('s').to_owned()).collect()
}

/// Returns one line for each story, lab by lab: its name, lab and question.
fn list() -> String {
    let question = |story: Story| QUESTIONS.iter().find(|(name, _)| *name == story.name());
    let mut stories = Story::ALL;
    stories.sort_by_key(|story| (story.section().lab() as usize, question(*story).is_none()));
    let width = stories.iter().map(|story| story.name().len()).max().unwrap_or_default();
    let line = |story: Story| {
        let question = question(story).map_or("A planted bug", |(_, question)| question);
        format!("{:width$}  {:9}  {question}\n", story.name(), story.section().lab().name())
    };
    stories.into_iter().map(line).collect()
}
