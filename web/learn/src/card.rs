//! A card, which states one protocol whole. Each of its lines is tied to the protocol's code.
//!
//! A line is lit when one of its markers fires. Its ties have these special forms:
//!
//! - `raft/apply` is another lab's marker.
//! - `: bug` names an extension's bug, which needs no marker.
//! - `; #problem=raft-vote` at the end leads to the line's problems.
//! - `on a bus;` at the start takes the markers over from their other lines, on a snooping bus.
//! - `persist` and `restart` need no rule: they fire at a server's disk write and restart.
//!
//! In the book, a card comes right before the task of its protocol's last chapter. Its section has
//! the card's title, and the anchor `card`.

use crate::markdown::{self, Element, Mistake};
use crate::prose::{Inline, Prose};
use crate::{Kind, is_name};

/// The heading of the last group, whose lines name what goes beyond the taught protocol.
const EXTENSIONS: &str = "Extensions";

/// A card.
#[derive(Clone, Debug)]
pub struct Card {
    /// The name of its lab, and of its file.
    pub lab: String,
    /// The path of the file, from the repository's root.
    pub path: String,
    /// The title, as plain text.
    pub title: String,
    /// The protocol's assumptions, as plain text.
    pub lead: String,
    /// The lines, by role.
    pub groups: Vec<Group>,
}

/// The lines under one heading.
#[derive(Clone, Debug)]
pub struct Group {
    /// The heading, as plain text.
    pub name: String,
    /// Whether its lines name extensions. All other lines are numbered.
    pub has_extensions: bool,
    /// Its lines.
    pub lines: Vec<Line>,
}

/// A rule, or an extension.
#[derive(Clone, Debug)]
pub struct Line {
    /// Its text, in which only bold is allowed.
    pub text: Prose,
    /// The places in the code that it stands for.
    pub ties: Vec<Tie>,
    /// The address of the problems that practise it, without `#`.
    pub problems: Option<String>,
    /// Whether it stands for its markers on a bus, in place of their other lines.
    pub is_of_bus: bool,
}

/// A marker in the protocol's code, with the planted bugs that break its rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tie {
    /// The marker as `LAB/NAME`. The bugs of an extension may have none.
    pub marker: Option<String>,
    /// The names of the bugs.
    pub bugs: Vec<String>,
}

impl Card {
    pub(crate) fn parse(lab: &str, path: &str, source: &str) -> Result<Self, Mistake> {
        let mut elements = markdown::parse(source)?.into_iter();
        let (Some((_, Element::Title(title))), Some((_, Element::Paragraph(lead)))) =
            (elements.next(), elements.next())
        else {
            return Err(Mistake::new(1, "begin with \"# Title\" and a paragraph, the lead"));
        };
        let mut groups = Vec::new();
        while let Some((place, heading)) = elements.next() {
            let (Element::Heading { text, .. }, Some((_, Element::List { items, .. }))) =
                (heading, elements.next())
            else {
                return Err(Mistake::new(place, "a group is a heading with ## and a list"));
            };
            let name = text.unmarked()?;
            let lines = items.into_iter().map(|item| line(lab, item)).collect::<Result<_, _>>()?;
            groups.push(Group { has_extensions: name == EXTENSIONS, name, lines });
        }
        let (lab, path) = (lab.to_owned(), path.to_owned());
        Ok(Self { lab, path, title: title.unmarked()?, lead: lead.unmarked()?, groups })
    }

    /// Lists the lines of all groups.
    pub fn lines(&self) -> impl Iterator<Item = &Line> {
        self.groups.iter().flat_map(|group| &group.lines)
    }

    /// Replaces each text that `lookup` has a translation for.
    pub(crate) fn translate(
        &mut self,
        mut lookup: impl FnMut(Kind, &str) -> Option<String>,
    ) -> Result<(), Mistake> {
        for text in [&mut self.title, &mut self.lead] {
            *text = lookup(Kind::Card, text).unwrap_or_else(|| text.clone());
        }
        for Group { name, lines, .. } in &mut self.groups {
            *name = lookup(Kind::Card, name).unwrap_or_else(|| name.clone());
            for Line { text, .. } in lines {
                if let Some(markdown) = lookup(Kind::Card, &text.markdown) {
                    *text = text.translated(&markdown)?;
                }
            }
        }
        Ok(())
    }
}

/// Splits an item into its text and the ties that end it.
fn line(lab: &str, mut text: Prose) -> Result<Line, Mistake> {
    let mistake = |cause| Mistake::new(text.line, cause);
    let Some(Inline::Code(ties)) = text.inlines.pop() else {
        return Err(mistake("a line ends with its ties, like `marker: bug bug; marker`"));
    };
    if !text.inlines.iter().all(|it| matches!(it, Inline::Text(_) | Inline::Strong(_))) {
        return Err(mistake("a line has only plain and bold text"));
    }
    let (ties, problems) = match ties.split_once("; #") {
        Some((ties, address)) => (ties, Some(address.to_owned())),
        None => (&*ties, None),
    };
    let (ties, is_of_bus) = ties.strip_prefix("on a bus; ").map_or((ties, false), |it| (it, true));
    let ties = ties.split(';').map(|written| tie(lab, written)).collect::<Option<_>>();
    let ties = ties.ok_or_else(|| mistake("a tie is like `marker`, `marker: bug` or `: bug`"))?;
    let sentence = text.markdown.split('`').next().unwrap_or_default();
    text.markdown.truncate(sentence.trim_end().len());
    Ok(Line { text, ties, problems, is_of_bus })
}

fn tie(lab: &str, written: &str) -> Option<Tie> {
    let (marker, bugs) = written.split_once(':').unwrap_or((written, ""));
    let bugs = Vec::from_iter(bugs.split_whitespace().map(str::to_owned));
    let (lab, name) = marker.trim().split_once('/').unwrap_or((lab, marker.trim()));
    if name.is_empty() {
        return (!bugs.is_empty()).then_some(Tie { marker: None, bugs });
    }
    is_name(&name.replace('_', "-")).then(|| Tie { marker: Some(format!("{lab}/{name}")), bugs })
}
