//! One chapter: its title, lead, sections and figures.
//!
//! Headings and figures without a name get the anchors `section-1`, `figure-1` and so on, counted
//! among themselves. If a term moves to another chapter, its old anchor leads to the glossary.
//!
//! A figure leaves out a story's question if the answer lies after the figure's last step. Its
//! title names the situation, and not that answer.
//!
//! No figure may show a term before the section that defines it. A phone's figure is measured at
//! 390 × 664. Its labels have at least 13 px there, and the median figure opens with at most 25.
//!
//! A link is an address of the first page, such as `#lab=raft`, or another chapter, such as
//! `../log/`. A paragraph that only links to a problem becomes that problem's still, and a button.
//!
//! The table in the last chapter has figures from runs. For each protocol, write a scenario with
//! fixed delays, instant disks and one write, and count that write's messages and their delays in
//! `lockstep log FILE --packets`. Raft has three servers there, and PBFT four.

use std::ops::RangeInclusive;
use std::slice;

use crate::ending::{self, Question, Task};
use crate::markdown::{self, Element, Mistake};
use crate::prose::{Inline, Prose};
use crate::{Kind, is_name};

/// A chapter.
#[derive(Clone, Debug)]
pub struct Chapter {
    /// The file's name without its number, which the chapter's address ends with.
    pub slug: String,
    /// The path of the file, from the repository's root.
    pub path: String,
    /// The title, as plain text.
    pub title: String,
    /// The first paragraph, as plain text.
    pub lead: String,
    /// All that follows the lead.
    pub blocks: Vec<Block>,
}

/// A part of a chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// The heading with which a section begins.
    Heading {
        /// Its plain text.
        text: String,
        /// Its anchor. Headings without a name in the file are numbered among themselves.
        anchor: String,
    },
    /// A paragraph.
    Paragraph(Prose),
    /// A list.
    List {
        /// Whether its items are numbered.
        is_ordered: bool,
        /// Its items.
        items: Vec<Prose>,
    },
    /// A table. Its first row and its first column are headers.
    Table {
        /// The number of cells in a row.
        columns: usize,
        /// Its cells, row by row.
        cells: Vec<Prose>,
    },
    /// A figure.
    Figure(Figure),
    /// The card of the lab with this name.
    Card(String),
    /// A figure that the reader plays.
    Task(Task),
    /// A question with its answers.
    Question(Question),
}

/// Some steps of a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    /// Its line in the chapter's file, from 1.
    pub line: usize,
    /// The description of its picture, as plain text.
    pub description: String,
    /// The story's name.
    pub story: String,
    /// The steps, counted from 1.
    pub steps: RangeInclusive<usize>,
    /// Its anchor. Figures without one are numbered.
    pub name: Option<String>,
    /// The options that the program reads, each after an `&`.
    pub options: String,
    /// The plain texts that explain its marks, each with the step that shows them.
    pub notes: Vec<(usize, String)>,
}

impl Figure {
    pub(crate) fn texts(&mut self) -> impl Iterator<Item = &mut String> {
        [&mut self.description].into_iter().chain(self.notes.iter_mut().map(|(_, text)| text))
    }
}

impl Block {
    /// Returns its paragraph, the items of its list, or the cells of its table.
    #[must_use]
    pub fn prose(&self) -> &[Prose] {
        match self {
            Self::Paragraph(prose) => slice::from_ref(prose),
            Self::List { items, .. } | Self::Table { cells: items, .. } => items,
            _ => &[],
        }
    }

    /// Lists its plain texts.
    fn plain_texts(&mut self) -> Vec<&mut String> {
        match self {
            Self::Heading { text, .. } => vec![text],
            Self::Figure(figure) => figure.texts().collect(),
            Self::Task(task) => task.texts().collect(),
            Self::Question(question) => question.texts().collect(),
            Self::Paragraph(_) | Self::List { .. } | Self::Table { .. } | Self::Card(_) => {
                Vec::new()
            }
        }
    }
}

impl Chapter {
    pub(crate) fn parse(slug: &str, path: &str, source: &str) -> Result<Self, Mistake> {
        let mut elements = markdown::parse(source)?.into_iter();
        let (Some((_, Element::Title(title))), Some((_, Element::Paragraph(lead)))) =
            (elements.next(), elements.next())
        else {
            return Err(Mistake::new(1, "begin with \"# Title\" and a paragraph, the lead"));
        };
        let (mut blocks, mut numbered) = (Vec::new(), 0);
        for (line, element) in elements {
            let block = ending::joined(&mut blocks, block(line, element, &mut numbered)?)?;
            blocks.push(block);
        }
        Ok(Self {
            slug: slug.to_owned(),
            path: path.to_owned(),
            title: title.unmarked()?,
            lead: lead.unmarked()?,
            blocks,
        })
    }

    /// Lists the heading and the anchor of each section.
    pub fn sections(&self) -> impl Iterator<Item = (&str, &str)> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Heading { text, anchor } => Some((text.as_str(), anchor.as_str())),
            _ => None,
        })
    }

    /// Lists the figures.
    pub fn figures(&self) -> impl Iterator<Item = &Figure> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Figure(figure) => Some(figure),
            _ => None,
        })
    }

    /// Returns the name of the lab whose card the chapter has.
    #[must_use]
    pub fn card(&self) -> Option<&str> {
        self.blocks.iter().find_map(|block| match block {
            Block::Card(lab) => Some(lab.as_str()),
            _ => None,
        })
    }

    /// Lists the tasks.
    pub fn tasks(&self) -> impl Iterator<Item = &Task> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Task(task) => Some(task),
            _ => None,
        })
    }

    /// Lists the questions.
    pub fn questions(&self) -> impl Iterator<Item = &Question> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Question(question) => Some(question),
            _ => None,
        })
    }

    /// Lists the paragraphs after the lead, the items of lists and the cells of tables.
    pub fn prose(&self) -> impl Iterator<Item = &Prose> {
        self.blocks.iter().flat_map(Block::prose)
    }

    /// Lists the identifiers of the terms that it defines.
    pub fn defined_terms(&self) -> impl Iterator<Item = &str> {
        let terms = self.prose().flat_map(Prose::terms);
        terms.filter_map(|(id, is_defined_here)| is_defined_here.then_some(id))
    }

    /// Counts the words of the lead and of all [prose](Self::prose).
    #[must_use]
    pub fn word_count(&self) -> usize {
        let texts = self.prose().map(Prose::plain).chain([self.lead.clone()]);
        texts.map(|text| text.split_whitespace().count()).sum()
    }

    /// Replaces each text that `lookup` has a translation for.
    pub(crate) fn translate(
        &mut self,
        mut lookup: impl FnMut(Kind, &str) -> Option<String>,
    ) -> Result<(), Mistake> {
        for text in [&mut self.title, &mut self.lead] {
            *text = lookup(Kind::Listing, text).unwrap_or_else(|| text.clone());
        }
        for block in &mut self.blocks {
            let is_heading = matches!(block, Block::Heading { .. });
            let kind = if is_heading { Kind::Heading } else { Kind::Prose };
            for text in block.plain_texts() {
                *text = lookup(kind, text).unwrap_or_else(|| text.clone());
            }
            let paragraphs = match block {
                Block::Paragraph(prose) => slice::from_mut(prose),
                Block::List { items, .. } | Block::Table { cells: items, .. } => items,
                _ => continue,
            };
            for prose in paragraphs {
                if let Some(markdown) = lookup(Kind::Prose, &prose.markdown) {
                    *prose = prose.translated(&markdown)?;
                }
            }
        }
        Ok(())
    }
}

/// Converts an element. `numbered` counts the headings without a name.
fn block(line: usize, element: Element, numbered: &mut usize) -> Result<Block, Mistake> {
    Ok(match element {
        Element::Title(_) => return Err(Mistake::new(line, "a section begins with ##")),
        Element::Heading { id: Some(name), .. } if !is_name(&name) => {
            return Err(Mistake::new(line, "an anchor has only a-z, 0-9 and -"));
        }
        Element::Heading { text, id } => {
            *numbered += usize::from(id.is_none());
            let anchor = id.unwrap_or_else(|| format!("section-{numbered}"));
            Block::Heading { text: text.unmarked()?, anchor }
        }
        Element::Paragraph(prose) => card(&prose).unwrap_or(Block::Paragraph(prose)),
        Element::List { is_ordered, items } => Block::List { is_ordered, items },
        Element::Table(rows) => Block::Table { columns: rows[0].len(), cells: rows.concat() },
        Element::Image { address, text } => {
            let cause = "a figure's address is like #story=first-election&steps=1-3";
            Block::Figure(
                figure(line, text.unmarked()?, &address).ok_or(Mistake::new(line, cause))?,
            )
        }
    })
}

/// Reads a paragraph that is only a link to a card's file.
fn card(prose: &Prose) -> Option<Block> {
    let [Inline::Link { address, .. }] = &prose.inlines[..] else { return None };
    Some(Block::Card(address.strip_prefix("../cards/")?.strip_suffix(".md")?.to_owned()))
}

fn figure(line: usize, description: String, address: &str) -> Option<Figure> {
    let mut fields = address.split('&').map(|field| field.split_once('='));
    let (Some(("#story", story)), Some(("steps", steps))) = (fields.next()?, fields.next()?) else {
        return None;
    };
    let (first, last) = steps.split_once('-').unwrap_or((steps, steps));
    let (first, last) = (first.parse().ok()?, last.parse().ok()?);
    let (mut name, mut options) = (None, String::new());
    for field in fields {
        match field? {
            ("name", value) if is_name(value) => name = Some(value.to_owned()),
            (key @ ("picture" | "without" | "view" | "keys" | "moves"), value) => {
                options.extend(["&", key, "=", value])
            }
            _ => return None,
        }
    }
    let is_valid = is_name(story) && (1..=last).contains(&first);
    let (story, steps) = (story.to_owned(), first..=last);
    is_valid.then_some(Figure { line, description, story, steps, name, options, notes: Vec::new() })
}
