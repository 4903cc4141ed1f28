//! The chapters, their cards and their glossary, read from Markdown.
//!
//! Only the build uses this crate, so neither the parser nor the prose is part of the program.
//! docs/chapters.md describes the files. Each error names its file and line.

pub mod card;
mod chapter;
mod ending;
pub mod forms;
mod glossary;
mod markdown;
mod order;
mod prose;
pub mod tables;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::Path;

pub use card::Card;
pub use chapter::{Block, Chapter, Figure};
pub use ending::{Answer, Question, Task};
pub use glossary::Term;
pub use order::Way;
pub use prose::{Inline, Prose};

use crate::markdown::Mistake;

/// The folder of the chapters, from the repository's root.
pub const CHAPTERS: &str = "web/learn/chapters";
/// The folder of the cards, from the repository's root.
pub const CARDS: &str = "web/learn/cards";
/// The glossary's file, from the repository's root.
pub const GLOSSARY: &str = "web/learn/glossary.md";

/// The purpose of a translatable text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A chapter's title or lead.
    Listing,
    /// The heading of a section.
    Heading,
    /// A paragraph or an item as Markdown, or a plain text of a figure or a question.
    Prose,
    /// A term's name or definition.
    Glossary,
    /// A term's forms, joined by `", "`.
    Forms,
    /// A text of a card. A line is Markdown with only bold.
    Card,
}

impl Kind {
    /// Returns the context of such a text in the catalogues.
    #[must_use]
    pub const fn context(self) -> Option<&'static str> {
        match self {
            Self::Listing => None,
            Self::Heading => Some("heading in a chapter"),
            Self::Prose => Some("chapter"),
            Self::Glossary => Some("glossary"),
            Self::Forms => Some("forms of a term"),
            Self::Card => Some("card"),
        }
    }
}

/// A text that the catalogues translate as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    /// Its purpose.
    pub kind: Kind,
    /// The text, on one line.
    pub english: String,
    /// Its file, from the repository's root.
    pub path: String,
}

/// All chapters, with their cards and the glossary.
#[derive(Clone, Debug)]
pub struct Book {
    /// The chapters, in the order of their numbers.
    pub chapters: Vec<Chapter>,
    /// The cards, in the order of their chapters.
    pub cards: Vec<Card>,
    /// The glossary's terms, in the order of its file.
    pub terms: Vec<Term>,
}

impl Book {
    /// Reads the chapters, their cards and the glossary of the repository at `root`.
    ///
    /// # Errors
    /// A file is unreadable or malformed, or a chapter uses a term that the glossary lacks.
    pub fn read(root: &Path) -> Result<Self, String> {
        let book = Self::new(chapters(root)?, glossary(root)?)?;
        let card = |lab: &str| {
            let path = format!("{CARDS}/{lab}.md");
            Card::parse(lab, &path, &read(root, &path)?).map_err(|mistake| mistake.in_file(&path))
        };
        let cards = book.chapters.iter().filter_map(Chapter::card).map(card);
        Ok(Self { cards: cards.collect::<Result<_, _>>()?, ..book })
    }

    fn new(chapters: Vec<Chapter>, terms: Vec<Term>) -> Result<Self, String> {
        for chapter in &chapters {
            for prose in chapter.prose() {
                if let Some((id, _)) =
                    prose.terms().find(|used| terms.iter().all(|term| term.id != used.0))
                {
                    let cause = format!("the glossary has no term {id:?}");
                    return Err(Mistake::new(prose.line, cause).in_file(&chapter.path));
                }
            }
        }
        Ok(Self { chapters, cards: Vec::new(), terms })
    }

    /// Returns the first chapter that defines the term with this identifier.
    #[must_use]
    pub fn chapter_of(&self, id: &str) -> Option<&Chapter> {
        self.chapters.iter().find(|chapter| chapter.defined_terms().any(|defined| defined == id))
    }

    /// Lists all translatable texts.
    #[must_use]
    pub fn texts(&self) -> Vec<Text> {
        let mut texts = Vec::new();
        let listed = self.translated(|text| {
            texts.push(text);
            None
        });
        listed.expect("only a translation can be wrong");
        texts
    }

    /// Returns the book in another language. A text without a translation stays English.
    ///
    /// # Errors
    /// A translation is malformed, or has other links than its English.
    pub fn translated(
        &self,
        mut translation: impl FnMut(Text) -> Option<String>,
    ) -> Result<Self, String> {
        let mut book = self.clone();
        let mut lookup = |path: &str, kind, english: &str| {
            translation(Text { kind, english: english.to_owned(), path: path.to_owned() })
        };
        for chapter in &mut book.chapters {
            let path = chapter.path.clone();
            let translated = chapter.translate(|kind, english| lookup(&path, kind, english));
            translated.map_err(|mistake| mistake.in_file(&path))?;
        }
        for card in &mut book.cards {
            let path = card.path.clone();
            let translated = card.translate(|kind, english| lookup(&path, kind, english));
            translated.map_err(|mistake| mistake.in_file(&path))?;
        }
        for term in &mut book.terms {
            term.translate(|kind, english| lookup(GLOSSARY, kind, english));
        }
        Ok(book)
    }
}

/// Reads the chapters alone, in the order of their numbers.
///
/// # Errors
/// A file is unreadable, misnamed or malformed.
pub fn chapters(root: &Path) -> Result<Vec<Chapter>, String> {
    let unreadable = |error| format!("{CHAPTERS}: {error}");
    let mut numbered = Vec::new();
    for entry in fs::read_dir(root.join(CHAPTERS)).map_err(unreadable)? {
        let name = entry.map_err(unreadable)?.file_name().display().to_string();
        let Some(stem) = name.strip_suffix(".md") else { continue };
        let path = format!("{CHAPTERS}/{name}");
        let (number, slug) = number_and_slug(stem)
            .ok_or_else(|| format!("{path}: name a chapter like 2-election.md"))?;
        let chapter = Chapter::parse(slug, &path, &read(root, &path)?);
        numbered.push((number, chapter.map_err(|mistake| mistake.in_file(&path))?));
    }
    numbered.sort_by_key(|(number, _)| *number);
    Ok(numbered.into_iter().map(|(_, chapter)| chapter).collect())
}

/// Reads the glossary alone.
///
/// # Errors
/// The file is unreadable or malformed.
pub fn glossary(root: &Path) -> Result<Vec<Term>, String> {
    glossary::parse(&read(root, GLOSSARY)?).map_err(|mistake| mistake.in_file(GLOSSARY))
}

fn read(root: &Path, path: &str) -> Result<String, String> {
    lockstep_text::read(&root.join(path)).map_err(|error| format!("{path}: {error}"))
}

fn number_and_slug(stem: &str) -> Option<(u32, &str)> {
    let (number, slug) = stem.split_once('-')?;
    Some((number.parse().ok()?, is_name(slug).then_some(slug)?))
}

/// Tells whether a text can stand in an address as it is.
fn is_name(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    !text.is_empty() && text.bytes().all(is_allowed)
}
