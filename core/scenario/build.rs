//! Lists the stories, and adds the Indonesian of `locales/stories/id.po` to the built-in texts.
//!
//! It writes these files to `OUT_DIR`:
//!
//! - `stories/NAME.json`: each story's file, with an `"id"` after each translated `"en"`;
//! - `stories.rs`: the gallery's table;
//! - `story_questions.rs`: the question in each story's `.about.jsonc`, for the command line;
//! - `indonesian.rs`: the English texts in ascending order, each with its translation;
//! - `fingerprints.rs`: the fingerprint of the translation of each story and exercise.

#[path = "src/translation/fingerprint.rs"]
mod fingerprint;
#[path = "build/table.rs"]
mod table;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use jsonc_parser::ast::Value;
use jsonc_parser::common::Ranged;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

use crate::fingerprint::Fingerprint;
use ferrocat_po::{PoItem, parse_po};

const CATALOGUE: &str = "../locales/stories/id.po";
const LABS: &str = "../labs";

/// The translation of each English text.
type Catalogue = BTreeMap<String, String>;

/// A translated `"en"` field of a file.
struct Field<'a> {
    /// The byte offset of the field's name.
    start: usize,
    /// The byte offset after its value.
    end: usize,
    english: &'a str,
    indonesian: &'a str,
}

fn main() -> io::Result<()> {
    // A new lab needs a line there. Watching all of `LABS` would recompile this crate for each edit
    // of a protocol.
    println!("cargo::rerun-if-changed=../framework/src/registry/list.rs");
    println!("cargo::rerun-if-changed={CATALOGUE}");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    let catalogue = read_catalogue()?;

    // The copy of a deleted story must not stay behind.
    let stories = out.join("stories");
    if stories.exists() {
        fs::remove_dir_all(&stories)?;
    }
    fs::create_dir(&stories)?;

    let (mut fingerprints, mut questions) = (vec![], BTreeMap::new());
    for folder in ["stories", "exercises"] {
        for path in json_files(folder)? {
            let text = fs::read_to_string(&path)?;
            let fields = translated_fields(&text, &catalogue);
            let mut fingerprint = Fingerprint::default();
            fields.iter().for_each(|field| fingerprint.add(field.english, field.indonesian));
            fingerprints.push(fingerprint.0);
            if folder == "stories" {
                let copy = stories.join(path.file_name().unwrap_or_default());
                assert!(!copy.exists(), "{}: another lab has a story of this name", path.display());
                fs::write(copy, with_translations(&text, &fields))?;
                let name = path.file_stem().unwrap_or_default().display().to_string();
                questions.extend(question(&path).map(|question| (name, question)));
            }
        }
    }
    fs::write(out.join("stories.rs"), table::source(&json_files("stories")?)?)?;
    fs::write(out.join("story_questions.rs"), format!("&{:?}", Vec::from_iter(questions)))?;
    fingerprints.sort_unstable();
    fs::write(out.join("fingerprints.rs"), format!("&{fingerprints:?}"))?;
    fs::write(out.join("indonesian.rs"), format!("&{:?}", Vec::from_iter(catalogue)))
}

/// Reads the question from the file beside a story. The page's build reports mistakes in that file.
fn question(story: &Path) -> Option<String> {
    let text = lockstep_text::read(&story.with_extension("about.jsonc")).ok()?;
    let parsed = parse_to_ast(&text, &CollectOptions::default(), &ParseOptions::default()).ok()?;
    Some(parsed.value?.as_object()?.get_string("question")?.value.to_string())
}

/// Reads the catalogue, without its fuzzy, obsolete and empty entries.
fn read_catalogue() -> io::Result<Catalogue> {
    let file = parse_po(&fs::read_to_string(CATALOGUE)?)
        .map_err(|error| io::Error::other(format!("{CATALOGUE}: {error}")))?;
    let entry = |item: PoItem| {
        let is_current = !item.obsolete && !item.flags.iter().any(|flag| flag == "fuzzy");
        let translation = item.msgstr.first().filter(|text| is_current && !text.is_empty())?;
        Some((item.msgid, translation.to_owned()))
    };
    Ok(file.items.into_iter().filter_map(entry).collect())
}

/// Lists the JSON files in each lab's folder of this name.
fn json_files(folder: &str) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for lab in Path::new(LABS).read_dir()? {
        let folder = lab?.path().join(folder);
        if folder.is_dir() {
            println!("cargo::rerun-if-changed={}", folder.display());
            for file in folder.read_dir()? {
                paths.push(file?.path());
            }
        }
    }
    // An editor's lock file may be a dangling link.
    paths.retain(|path| path.is_file() && path.extension().is_some_and(|it| it == "json"));
    Ok(paths)
}

/// Finds the fields that have a translation, in the file's order. An invalid file has none: the
/// reader of scenarios reports its error with a position.
fn translated_fields<'a>(text: &str, catalogue: &'a Catalogue) -> Vec<Field<'a>> {
    let parsed = parse_to_ast(text, &CollectOptions::default(), &ParseOptions::default());
    let mut pending = Vec::from_iter(parsed.ok().and_then(|parsed| parsed.value));
    let mut fields = Vec::new();
    while let Some(value) = pending.pop() {
        match value {
            Value::Array(array) => pending.extend(array.elements),
            Value::Object(object) => {
                if let (Some(field), None) = (object.get("en"), object.get("id"))
                    && let Value::StringLit(english) = &field.value
                    && let Some((english, indonesian)) = catalogue.get_key_value(&*english.value)
                {
                    let (start, end) = (field.start(), field.end());
                    fields.push(Field { start, end, english, indonesian });
                }
                pending.extend(object.properties.into_iter().map(|field| field.value));
            }
            _ => {}
        }
    }
    fields.sort_by_key(|field| field.start);
    fields
}

/// Inserts an `"id"` after each field. It gets a line of its own if the field starts a line.
fn with_translations(text: &str, fields: &[Field<'_>]) -> String {
    let (mut translated, mut copied) = (String::new(), 0);
    for field in fields {
        let before = &text[..field.start];
        let space = &before[before.trim_end().len()..];
        let gap = if space.contains('\n') { space } else { " " };
        translated.extend([&text[copied..field.end], ",", gap, "\"id\": "]);
        translated.push_str(&serde_json::Value::from(field.indonesian).to_string());
        copied = field.end;
    }
    translated + &text[copied..]
}
