//! Generates the page's tables of the chapters as Rust source. They hold none of the prose.
//!
//! Each table is an item of its own, so that it lands only in the chunk that reads it.

use crate::{Book, Chapter, Figure, Kind, Term};

/// Generates each chapter's slug, the stories of its figures and those that it cites, as an array.
/// An unknown story fails to compile, with its file and line.
#[must_use]
pub fn outlines(book: &Book) -> String {
    array(book.chapters.iter().map(|chapter @ Chapter { slug, path, .. }| {
        let named = |story: &str, line: usize| {
            let unknown = format!("{path}:{line}: the gallery has no such story");
            format!("named({story:?}).expect({unknown:?})")
        };
        let of_figure = |Figure { story, line, .. }: &Figure| named(story, *line);
        let linked = chapter.prose().flat_map(|prose| {
            let stories = prose.links().filter_map(|link| link.strip_prefix("#story="));
            stories.filter_map(|it| it.split('&').next()).map(|story| named(story, prose.line))
        });
        let stories = array(chapter.figures().map(of_figure));
        let cited = array(chapter.tasks().map(|task| of_figure(&task.figure)).chain(linked));
        format!("Outline {{ slug: {slug:?}, stories: &{stories}, cited: &{cited} }}")
    }))
}

/// Generates the chapters' titles, as an array.
#[must_use]
pub fn titles(book: &Book) -> String {
    array(book.chapters.iter().map(|chapter| text(Kind::Listing, &chapter.title)))
}

/// Generates what a search reads of each chapter, as an array: its lead, its headings, and the
/// terms that it defines.
#[must_use]
pub fn contents(book: &Book) -> String {
    array(book.chapters.iter().map(|chapter| {
        let is_defined = |term: &&Term| chapter.defined_terms().any(|id| id == term.id);
        format!(
            "Contents {{ lead: {}, headings: &{}, terms: &{} }}",
            text(Kind::Listing, &chapter.lead),
            array(chapter.headings().map(|heading| text(Kind::Heading, heading))),
            array(book.terms.iter().filter(is_defined).map(term)),
        )
    }))
}

fn term(Term { id, name, definition, forms, .. }: &Term) -> String {
    let [name, definition] = [name, definition].map(|english| text(Kind::Glossary, english));
    let forms = text(Kind::Forms, &forms.join(", "));
    format!("Term {{ id: {id:?}, name: {name}, forms: {forms}, definition: {definition} }}")
}

fn text(kind: Kind, english: &str) -> String {
    match kind.context() {
        Some(context) => format!("text!({english:?}, context = {context:?})"),
        None => format!("text!({english:?})"),
    }
}

fn array(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", Vec::from_iter(items).join(",\n"))
}
