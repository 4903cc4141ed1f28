//! The facts about each story that are not part of its scenario: title, search terms and so on.
//!
//! They stand in `NAME.about.jsonc` beside the scenario `NAME.json`, whose contents go into links.
//! The page's build turns them into [`tables`], and `cargo xtask translations` collects their
//! texts. docs/adding-a-story.md describes the fields.

mod fields;
pub mod tables;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::path::Path;

use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

use crate::fields::{Fields, Mistake};

/// The folder of the labs, from the repository's root.
pub const LABS: &str = "core/labs";
/// The translation context of search terms.
pub const TERMS: &str = "search terms";
/// The translation context of the names of branches.
pub const BRANCH: &str = "branch";

const SCENARIO_ENDING: &str = ".json";
const ABOUT_ENDING: &str = ".about.jsonc";

const FIELDS: [&str; 10] = [
    "title",
    "question",
    "guide",
    "loads_with_viewer",
    "topic",
    "place",
    "terms",
    "branches",
    "practice",
    "code",
];
/// The fields of a planted bug's story, whose texts and place follow from the bug.
const BUG_FIELDS: [&str; 3] = ["branches", "practice", "code"];

/// The stories of one lab.
#[derive(Debug)]
pub struct Lab {
    /// The name of the lab's folder.
    pub folder: String,
    /// The stories that have a file of facts, sorted by name.
    pub stories: Vec<About>,
}

/// The facts about one story.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct About {
    /// The story's name.
    pub name: String,
    /// The path of the file, from the repository's root.
    pub path: String,
    /// The title, the question and the guide. A planted bug's story has none: it takes the bug's.
    pub texts: Option<[String; 3]>,
    /// Whether those texts load with the viewer instead of the lab.
    pub loads_with_viewer: bool,
    /// The place in the catalogue; `None` for a planted bug, and in a lab without topics.
    pub listing: Option<Listing>,
    /// The names of branches that are to be translated.
    pub branches: Vec<String>,
    /// The questions that practice asks.
    pub practice: Vec<Question>,
    /// The steps that show their code.
    pub code: Vec<Decision>,
}

/// A story's place in the catalogue.
#[derive(Debug, PartialEq, Eq)]
pub struct Listing {
    /// The key of the topic.
    pub topic: String,
    /// The rank within the topic, lowest first. Without one, the story comes last.
    pub place: Option<u32>,
    /// The search terms, separated by commas.
    pub terms: String,
}

/// A step of a story that practice asks alone.
#[derive(Debug, PartialEq, Eq)]
pub struct Question {
    /// The step, counted from 1.
    pub step: u32,
    /// The sentences before the question; `None` keeps those of the step.
    pub setting: Option<String>,
    /// Whether the picture is shown before the answer.
    pub shows_picture: bool,
    /// The options that change the picture, as in a chapter's figure.
    pub figure: String,
    /// The number of the next step's sentences that explain the answer; `None` keeps all.
    pub sentences: Option<u32>,
}

/// The rule that decided a step.
#[derive(Debug, PartialEq, Eq)]
pub struct Decision {
    /// The step, counted from 1.
    pub step: u32,
    /// The rule's name.
    pub rule: String,
    /// The name of the node at which it fired.
    pub node: String,
}

/// Reads the stories of all labs, sorted by folder. `root` is the repository's root.
///
/// # Errors
/// Names the first mistake, with its file, line and column.
pub fn read(root: &Path) -> Result<Vec<Lab>, String> {
    let mut labs = Vec::new();
    for folder in names_in(root, LABS, Path::is_dir)? {
        let stories = format!("{LABS}/{folder}/stories");
        let mut files = BTreeMap::new();
        if root.join(&stories).is_dir() {
            // An editor's lock file may be a dangling link, which is not a file.
            for name in names_in(root, &stories, Path::is_file)? {
                let path = format!("{stories}/{name}");
                let text = if name.ends_with(ABOUT_ENDING) {
                    lockstep_text::read(&root.join(&path)).map_err(|it| format!("{path}: {it}"))?
                } else {
                    String::new()
                };
                files.insert(name, text);
            }
        }
        labs.push(Lab::of_files(folder, &files)?);
    }
    Ok(labs)
}

/// Lists the entries of a folder that `is_wanted` accepts, sorted.
fn names_in(
    root: &Path,
    folder: &str,
    is_wanted: fn(&Path) -> bool,
) -> Result<Vec<String>, String> {
    let entries = root.join(folder).read_dir().and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let entries = entries.map_err(|error| format!("{folder}: {error}"))?;
    let wanted = entries.iter().filter(|entry| is_wanted(&entry.path()));
    let mut names: Vec<_> = wanted.map(|entry| entry.file_name().display().to_string()).collect();
    names.sort();
    Ok(names)
}

/// Tells by its name whether a story shows a planted bug.
fn shows_bug(name: &str) -> bool {
    name.starts_with("bug-") || name.contains("-bug-")
}

impl Lab {
    /// Reads a lab's stories from the names of its files, and the contents of the files of facts.
    fn of_files(folder: String, files: &BTreeMap<String, String>) -> Result<Self, String> {
        let mut stories = Vec::new();
        for (file, text) in files {
            let path = format!("{LABS}/{folder}/stories/{file}");
            if let Some(name) = file.strip_suffix(ABOUT_ENDING) {
                if !files.contains_key(&format!("{name}{SCENARIO_ENDING}")) {
                    return Err(format!("{path}: there is no {name}{SCENARIO_ENDING} beside it"));
                }
                let about = About::parse(name, text).map_err(|it| it.report(&path, text))?;
                stories.push(About { path, ..about });
            } else if let Some(name) = file.strip_suffix(SCENARIO_ENDING) {
                // A short link is read in lower case, and ends at other characters.
                if !name.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'-')) {
                    return Err(format!("{path}: a story's name may have only a-z, 0-9 and -"));
                }
                if !shows_bug(name) && !files.contains_key(&format!("{name}{ABOUT_ENDING}")) {
                    return Err(format!(
                        "{path}: {name}{ABOUT_ENDING} is missing beside it, with the fields \
                         \"title\", \"question\" and \"guide\""
                    ));
                }
            }
        }
        let is_unlisted = |story: &&About| story.texts.is_some() && story.listing.is_none();
        if stories.iter().any(|story| story.listing.is_some())
            && let Some(About { path, .. }) = stories.iter().find(is_unlisted)
        {
            return Err(format!("{path}: \"topic\" is missing, and this lab lists by topic"));
        }
        Ok(Self { folder, stories })
    }
}

impl About {
    fn parse(name: &str, text: &str) -> Result<Self, Mistake> {
        let parsed = parse_to_ast(text, &CollectOptions::default(), &ParseOptions::default());
        let parsed = parsed.map_err(|error| Mistake {
            offset: error.range().start,
            message: error.kind().to_string(),
        })?;
        let empty = || Mistake { offset: 0, message: "the file is empty".to_owned() };
        let value = parsed.value.ok_or_else(empty)?;
        let mut fields = Fields::of(&value, if shows_bug(name) { &BUG_FIELDS } else { &FIELDS })?;
        let mut about = Self { name: name.to_owned(), ..Self::default() };
        if !shows_bug(name) {
            let [title, question, guide] =
                ["title", "question", "guide"].map(|name| fields.required(name, fields::text));
            about.texts = Some([title?, question?, guide?]);
            about.loads_with_viewer =
                fields.optional("loads_with_viewer", fields::switch)?.unwrap_or(false);
            about.listing = Listing::parse(&mut fields)?;
        }
        about.branches = fields.list("branches", fields::text)?;
        about.practice = fields.list("practice", Question::parse)?;
        about.code = fields.list("code", Decision::parse)?;
        Ok(about)
    }
}

impl Listing {
    fn parse(fields: &mut Fields<'_>) -> Result<Option<Self>, Mistake> {
        if !["topic", "place", "terms"].iter().any(|name| fields.has(name)) {
            return Ok(None);
        }
        Ok(Some(Self {
            topic: fields.required("topic", fields::text)?,
            place: fields.optional("place", fields::number)?,
            terms: fields.required("terms", fields::text)?,
        }))
    }
}

impl Question {
    fn parse(value: &jsonc_parser::ast::Value<'_>) -> Result<Self, Mistake> {
        let mut fields = Fields::of(value, &["step", "setting", "picture", "figure", "sentences"])?;
        Ok(Self {
            step: fields.required("step", fields::number)?,
            setting: fields.optional("setting", fields::text)?,
            shows_picture: fields.optional("picture", fields::switch)?.unwrap_or(true),
            figure: fields.optional("figure", fields::text)?.unwrap_or_default(),
            sentences: fields.optional("sentences", fields::number)?,
        })
    }
}

impl Decision {
    fn parse(value: &jsonc_parser::ast::Value<'_>) -> Result<Self, Mistake> {
        let mut fields = Fields::of(value, &["step", "rule", "node"])?;
        Ok(Self {
            step: fields.required("step", fields::number)?,
            rule: fields.required("rule", fields::text)?,
            node: fields.required("node", fields::text)?,
        })
    }
}
