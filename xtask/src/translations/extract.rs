//! Finds the English texts: in the page's Rust, in its shell, in the stories' two files, and in the
//! chapters.
//!
//! A file of the core is read only if it has `use lockstep_words::`. The core marks a fixed text
//! with `text!`, and the page shows it with `language.translate_marked(…)`.

use super::{CHAPTERS, PAGE, STORIES};
use crate::shell::root;
use anyhow::{Context, Result, anyhow, bail};
use lockstep_learn::{Book, Kind, Text};
use lockstep_stories::{About, BRANCH, TERMS};
use lockstep_translations::{END_OF_CONTEXT, STORY};
use proc_macro2::{Group, TokenStream, TokenTree};
use std::collections::BTreeMap;
use std::fs;

/// The macros of `web/src/shared/words/macros.rs`.
const MACROS: [&str; 4] = ["tr", "say", "plural", "text"];
/// The start of a comment that is meant for translators.
const HINT: &str = "Translators:";
/// The files whose texts show before the program has loaded.
pub(super) const SHELL: [&str; 6] = [
    "index.html",
    "web/runtime/start.js",
    "web/runtime/stopped.js",
    "web/runtime/terms.js",
    "web/build/stories/words.mjs",
    "web/build/chapters/words.mjs",
];

/// An English text with all its uses.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) context: Option<String>,
    pub(super) english: String,
    pub(super) plural: Option<String>,
    /// The comments for translators.
    pub(super) hints: Vec<String>,
    /// The files that use it. Line numbers would change the catalogues with every edit.
    pub(super) paths: Vec<String>,
}

impl Message {
    /// Returns the key under which the page looks the text up.
    pub(super) fn key(&self) -> String {
        let context = self.context.iter().map(|context| format!("{context}{END_OF_CONTEXT}"));
        context.chain([self.english.clone()]).collect()
    }

    pub(super) fn is_of_story(&self) -> bool {
        self.context.as_deref() == Some(STORY)
    }

    /// Returns the subfolder of its catalogues.
    pub(super) fn domain(&self) -> &'static str {
        let of_chapters = [Kind::Heading, Kind::Prose, Kind::Glossary, Kind::Forms, Kind::Card]
            .map(Kind::context);
        if of_chapters.contains(&self.context.as_deref()) {
            CHAPTERS
        } else if self.is_of_story() {
            STORIES
        } else {
            PAGE
        }
    }
}

/// Lists all texts, in the order of their first use.
pub(super) fn messages() -> Result<Vec<Message>> {
    let shell = SHELL.map(str::to_owned).into_iter();
    let scenarios =
        [paths("core/experiments/src", ".json")?, paths("core/labs", ".json")?].concat();
    let files = shell.chain(paths("web/src", ".rs")?).chain(scenarios);
    let files = files.chain(core_files_with_texts()?);
    let mut uses = Vec::new();
    for path in files.filter(|path| !path.ends_with("tests.rs") && !path.contains("/tests/cases/"))
    {
        let source = fs::read_to_string(root().join(&path)).context(path.clone())?;
        let found = match path.rsplit('.').next() {
            Some("rs") => in_rust(&source),
            Some("json") => quoted_after(&source, "\"en\":", Some(STORY)),
            Some("js" | "mjs") => quoted_after(&source, "translated(", None),
            _ => Ok(in_html(&source)),
        };
        let placed = |it| Message { paths: vec![path.clone()], ..it };
        uses.extend(found.context(path.clone())?.into_iter().map(placed));
    }
    for lab in lockstep_stories::read(&root()).map_err(anyhow::Error::msg)? {
        uses.extend(lab.stories.iter().flat_map(in_about));
    }
    uses.extend(Book::read(&root()).map_err(anyhow::Error::msg)?.texts().into_iter().map(in_book));
    merged(uses)
}

/// Converts a text of the chapters or the glossary.
pub(super) fn in_book(Text { kind, english, path }: Text) -> Message {
    let (context, paths) = (kind.context().map(str::to_owned), vec![path]);
    Message { context, english, paths, ..Message::default() }
}

/// Joins the uses of each text.
fn merged(uses: Vec<Message>) -> Result<Vec<Message>> {
    let (mut messages, mut places) = (Vec::<Message>::new(), BTreeMap::new());
    for found in uses {
        let place = *places.entry(found.key()).or_insert(messages.len());
        let Some(message) = messages.get_mut(place) else {
            messages.push(found);
            continue;
        };
        if message.plural != found.plural {
            let (path, english, other) = (found.paths.concat(), &message.english, &message.paths);
            bail!("{path}: {english:?} has other plural forms in {other:?}; add a context");
        }
        add_new(&mut message.hints, found.hints);
        add_new(&mut message.paths, found.paths);
    }
    Ok(messages)
}

/// Lists the core's files that import the macros of `lockstep-words`, which have the same names.
fn core_files_with_texts() -> Result<Vec<String>> {
    let mut files = paths("core", ".rs")?;
    let source = |path: &String| fs::read_to_string(root().join(path)).unwrap_or_default();
    files.retain(|path| !path.starts_with("core/words/") && path.contains("/src/"));
    files.retain(|path| source(path).contains("use lockstep_words::"));
    Ok(files)
}

/// Lists the texts in the file of facts beside a story.
fn in_about(story: &About) -> Vec<Message> {
    let message = |english: &String, context: Option<&str>| Message {
        context: context.map(str::to_owned),
        english: english.clone(),
        paths: vec![story.path.clone()],
        ..Message::default()
    };
    let texts = story.texts.iter().flatten().map(|text| message(text, None));
    let terms = story.listing.iter().map(|it| message(&it.terms, Some(TERMS)));
    let branches = story.branches.iter().map(|name| message(name, Some(BRANCH)));
    let settings = story.practice.iter().filter_map(|question| question.setting.as_ref());
    let settings = settings.map(|text| message(text, None));
    texts.chain(terms).chain(branches).chain(settings).collect()
}

fn add_new(known: &mut Vec<String>, more: impl IntoIterator<Item = String>) {
    for text in more {
        if !known.contains(&text) {
            known.push(text);
        }
    }
}

/// Lists the files below a folder whose names have an ending, sorted, as paths from the root.
pub(super) fn paths(folder: &str, ending: &str) -> Result<Vec<String>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(root().join(folder)).context(folder.to_owned())? {
        let entry = entry?;
        let path = format!("{folder}/{}", entry.file_name().display());
        if entry.path().is_dir() {
            found.extend(paths(&path, ending)?);
        } else if path.ends_with(ending) {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}

/// Finds the JSON strings that follow a marker.
fn quoted_after(source: &str, marker: &str, context: Option<&str>) -> Result<Vec<Message>> {
    let rests = source.split(marker).skip(1).filter(|rest| rest.trim_start().starts_with('"'));
    let message = |rest: &str| {
        let english = serde_json::Deserializer::from_str(rest).into_iter().next();
        let english = english.context("a text is missing")??;
        Ok(Message { context: context.map(str::to_owned), english, ..Message::default() })
    };
    rests.map(message).collect()
}

/// Finds the texts of the elements whose last attribute is `data-text`. Its value is their context.
fn in_html(source: &str) -> Vec<Message> {
    let message = |rest: &str| {
        let (context, content) = rest.split_once("\">")?;
        let context = Some(context.to_owned()).filter(|context| !context.is_empty());
        let english = content.split_once('<')?.0.to_owned();
        Some(Message { context, english, ..Message::default() })
    };
    source.split("data-text=\"").skip(1).filter_map(message).collect()
}

/// Finds the calls of the [`MACROS`], except in a file's tests.
fn in_rust(source: &str) -> Result<Vec<Message>> {
    let source = source.split("\n#[cfg(test)]\nmod tests {").next().unwrap_or(source);
    let tokens = source.parse().map_err(|error| anyhow!("{error}"))?;
    let mut messages = Vec::new();
    in_tokens(tokens, &Vec::from_iter(source.lines()), &mut messages);
    Ok(messages)
}

fn in_tokens(tokens: TokenStream, lines: &[&str], messages: &mut Vec<Message>) {
    let tokens = Vec::from_iter(tokens);
    for (index, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else { continue };
        if let [.., TokenTree::Ident(name), TokenTree::Punct(sign)] = &tokens[..index]
            && sign.as_char() == '!'
            && MACROS.iter().any(|known| name == known)
            && let Some(message) = of_arguments(group)
        {
            let hints = hint(&lines[..name.span().start().line - 1]).into_iter().collect();
            messages.push(Message { hints, ..message });
        }
        in_tokens(group.stream(), lines, messages);
    }
}

/// Reads a macro's arguments. Returns `None` if it has no literal, as in a macro's definition.
fn of_arguments(arguments: &Group) -> Option<Message> {
    let (mut texts, mut context, mut is_context) = (Vec::new(), None, false);
    for token in arguments.stream() {
        match token {
            TokenTree::Punct(sign) => is_context = sign.as_char() == '=',
            TokenTree::Literal(literal) => match syn::Lit::new(literal) {
                syn::Lit::Str(text) if is_context => context = Some(text.value()),
                syn::Lit::Str(text) => texts.push(text.value()),
                _ => {}
            },
            TokenTree::Group(_) | TokenTree::Ident(_) => {}
        }
    }
    let mut texts = texts.into_iter();
    Some(Message { context, english: texts.next()?, plural: texts.next(), ..Message::default() })
}

/// Returns the hint in the comment with which `lines` end, if it has one.
fn hint(lines: &[&str]) -> Option<String> {
    let comment = lines.iter().rev().map_while(|line| line.trim().strip_prefix("// "));
    let mut comment = Vec::from_iter(comment);
    comment.reverse();
    Some(comment.join(" ").split_once(HINT)?.1.trim().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_found_with_context_plural_and_hint_even_inside_other_macros() {
        let source = r#"
fn view() {
    // tr!(language, "a comment")
    html! { <p title={tr!(pick("no text"), "Run", context = "verb")} /> };
    // Translators: a count
    // of moves.
    plural!(language, all["key"] + 1, "one\u{a0}move", "{count} \
        moves");
}
#[cfg(test)]
mod tests {
    const ONLY_HERE: Text = text!("a test");
}"#;
        let [run, moves] = &in_rust(source).unwrap()[..] else { panic!("two texts") };
        assert_eq!((run.key().as_str(), run.hints.len()), ("verb\u{4}Run", 0));
        assert_eq!(
            (moves.key(), moves.plural.as_deref()),
            ("one\u{a0}move".into(), Some("{count} moves"))
        );
        assert_eq!(moves.hints, ["a count of moves."]);
    }

    #[test]
    fn texts_are_found_in_stories_and_in_the_shell() {
        let keys = |messages: Vec<Message>| Vec::from_iter(messages.iter().map(Message::key));
        let story = r#"{ "say": { "en": "A \"b\".", "answers": [{"en":"Yes"}] } }"#;
        let found = quoted_after(story, "\"en\":", Some(STORY)).unwrap();
        assert_eq!(keys(found), ["story\u{4}A \"b\".", "story\u{4}Yes"]);
        let shell = r#"<p data-text="">Loading</p><h2 class="a" data-text="story">Who?</h2>"#;
        assert_eq!(keys(in_html(shell)), ["Loading", "story\u{4}Who?"]);
    }
}
