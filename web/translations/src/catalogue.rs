//! Reads and checks the catalogue in a PO file.

use std::collections::BTreeSet;
use std::fmt;

use ferrocat_po::{MsgStr, PoFile, PoItem, parse_po};

use crate::plural::Forms;
use crate::{END_OF_CONTEXT, escapes, placeholders, table};

/// The plural rule of a file that states none.
const ENGLISH_FORMS: &str = "nplurals=2; plural=(n != 1);";

/// A fault in a PO file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line, from 1.
    pub line: usize,
    /// The cause, in English.
    pub cause: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "line {}: {}", self.line, self.cause)
    }
}

/// The usable translations of a PO file.
#[derive(Debug)]
pub struct Catalogue {
    /// The language's tag (BCP 47).
    pub tag: String,
    /// Each [`key`] with its translations, one per plural form. Fuzzy entries are left out.
    pub entries: Vec<(String, Vec<String>)>,
    /// The faults of the entries that were left out.
    pub problems: Vec<Problem>,
    forms: Forms,
}

impl Catalogue {
    /// Reads a PO file. Its language is that of its header, or else its name without the extension.
    ///
    /// # Errors
    /// The file is not text, has a syntax error or a wrong plural rule, or names no language.
    pub fn read(name: &str, bytes: &[u8]) -> Result<Self, Problem> {
        let not_text =
            |error: lockstep_text::NotText| Problem { line: 1, cause: error.to_string() };
        let text = &*lockstep_text::decode(bytes).map_err(not_text)?.text;
        let file = parse(text)?;
        let in_header = |name: &str, cause: &str| Problem {
            line: text.lines().position(|line| line.contains(name)).unwrap_or(0) + 1,
            cause: cause.to_owned(),
        };
        let stem = name.split('.').next().unwrap_or(name);
        let tag = tag_of(header(&file, "Language").unwrap_or(stem)).ok_or_else(|| {
            in_header("Language:", "the header needs a language's code, as in \"Language: es\\n\"")
        })?;
        let forms = Forms::parse(header(&file, "Plural-Forms").unwrap_or(ENGLISH_FORMS));
        let forms = forms.ok_or_else(|| {
            let cause = format!("the header Plural-Forms is not a rule such as {ENGLISH_FORMS}");
            in_header("Plural-Forms:", &cause)
        })?;

        let mut catalogue = Self { tag, entries: Vec::new(), problems: Vec::new(), forms };
        let items: Vec<_> = file.items.iter().filter(|item| !item.obsolete).collect();
        // The parser keeps no positions, so entries are matched with their lines from the end.
        let mut lines: Vec<_> = lines_of_entries(text).collect();
        lines.drain(..lines.len().saturating_sub(items.len()));
        for (index, item) in items.into_iter().enumerate() {
            catalogue.add(item, lines.get(index).copied().unwrap_or(1));
        }
        Ok(catalogue)
    }

    fn add(&mut self, item: &PoItem, line: usize) {
        let translations = translations(item);
        let is_fuzzy = item.flags.iter().any(|flag| flag == "fuzzy");
        if is_fuzzy || translations.iter().all(String::is_empty) {
            return;
        }
        match fault(item, translations, &self.forms) {
            Some(cause) => self.problems.push(Problem { line, cause }),
            None => self.entries.push((key(item), translations.to_vec())),
        }
    }

    /// Returns the translation of a key, in its first form.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&str> {
        let (_, translations) = self.entries.iter().find(|entry| entry.0 == key)?;
        translations.first().map(String::as_str)
    }

    /// Returns the language's number of plural forms.
    #[must_use]
    pub const fn plural_forms(&self) -> usize {
        self.forms.count
    }

    /// Compiles the entries whose keys `is_wanted` accepts into a [table].
    pub fn table(&self, is_wanted: impl Fn(&str) -> bool) -> String {
        let entries = self.entries.iter().filter(|(key, _)| is_wanted(key));
        let entries = entries.map(|(key, translations)| (key.as_str(), translations.as_slice()));
        table::write(&self.tag, &self.forms.digits, entries)
    }
}

/// Parses a PO file, with the line of a syntax error.
///
/// # Errors
/// The first syntax error.
pub fn parse(text: &str) -> Result<PoFile, Problem> {
    // The parser takes a string without its closing quote for a shorter one.
    let is_open = |line: &str| {
        let unescaped = line.replace("\\\\", "").replace("\\\"", "");
        let is_string = line.starts_with("msg") || line.starts_with('"');
        is_string && (unescaped.matches('"').count() != 2 || !unescaped.ends_with('"'))
    };
    if let Some(index) = text.lines().position(|line| is_open(line.trim())) {
        let cause = "a text must stand between two straight quotes, with \\\" for a quote inside";
        return Err(Problem { line: index + 1, cause: cause.to_owned() });
    }
    parse_po(&escapes::decode_bytes(text)?).map_err(|error| Problem {
        line: error.position().map_or(1, |position| position.line()),
        cause: error.message().to_owned(),
    })
}

/// Returns the key under which the page looks an entry up: its context and its English singular.
#[must_use]
pub fn key(item: &PoItem) -> String {
    match &item.msgctxt {
        Some(context) => format!("{context}{END_OF_CONTEXT}{}", item.msgid),
        None => item.msgid.clone(),
    }
}

/// Returns an entry's translations, one per plural form.
#[must_use]
pub fn translations(item: &PoItem) -> &[String] {
    match &item.msgstr {
        MsgStr::None => &[],
        MsgStr::Singular(translation) => std::slice::from_ref(translation),
        MsgStr::Plural(translations) => translations,
    }
}

fn header<'a>(file: &'a PoFile, name: &str) -> Option<&'a str> {
    let header = file.headers.iter().find(|header| header.key.eq_ignore_ascii_case(name))?;
    Some(header.value.trim()).filter(|value| !value.is_empty())
}

/// Converts gettext's code of a language, such as `pt_BR` or `sr@latin`, to a tag.
fn tag_of(code: &str) -> Option<String> {
    let tag = code.replace(['_', '@'], "-");
    let is_subtag = |subtag: &str| {
        (2..=8).contains(&subtag.len()) && subtag.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    let primary = tag.split('-').next()?;
    (primary.len() <= 3 && tag.split('-').all(is_subtag)).then_some(tag)
}

/// Lists the line of each entry's first translation, including the header's.
fn lines_of_entries(text: &str) -> impl Iterator<Item = usize> {
    let is_first = |line: &str| {
        let rest = line.trim_start().strip_prefix("msgstr");
        rest.is_some_and(|rest| !rest.starts_with('[') || rest.starts_with("[0]"))
    };
    (1..).zip(text.lines()).filter(move |(_, line)| is_first(line)).map(|(number, _)| number)
}

/// Finds the first fault of an entry's translations.
fn fault(item: &PoItem, translations: &[String], rule: &Forms) -> Option<String> {
    let forms = if item.msgid_plural.is_some() { rule.count } else { 1 };
    if translations.len() != forms || translations.iter().any(String::is_empty) {
        return Some(format!("the entry needs {forms} translations, one for each plural form"));
    }
    let names = |text| BTreeSet::from_iter(placeholders::names(text));
    let one = names(&item.msgid);
    let many = item.msgid_plural.as_deref().map_or_else(|| one.clone(), names);
    let mut used = BTreeSet::new();
    for translation in translations {
        if translation.chars().any(|letter| letter.is_control() && !letter.is_whitespace()) {
            return Some("the translation has a control character".to_owned());
        }
        used.append(&mut names(translation));
    }
    if let Some(name) = used.iter().find(|name| !one.contains(*name) && !many.contains(*name)) {
        return Some(format!("the English text has no placeholder {{{name}}}"));
    }
    if let Some(name) = many.difference(&used).next() {
        return Some(format!("the translation lacks the placeholder {{{name}}}"));
    }
    translations.iter().enumerate().find_map(|(form, translation)| {
        let own = names(translation);
        let mut lacking = many.difference(&own);
        // A form for a single count may spell it out, and may lack what the English singular lacks.
        let name = if rule.is_for_one_count(form) {
            lacking.filter(|name| one.contains(*name)).nth(1)
        } else {
            lacking.next()
        }?;
        Some(format!("msgstr[{form}] lacks the placeholder {{{name}}}"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::table::{Table, hash};

    const POLISH: &str = r#"msgid ""
msgstr ""
"Language: pl_PL\n"
"Plural-Forms: nplurals=3; plural=n==1 ? 0 : n%10>=2 && n%10<=4 && "
"(n%100<10 || n%100>=20) ? 1 : 2;\n"

msgid "{count} move"
msgid_plural "{count} moves"
msgstr[0] "jeden ruch"
msgstr[1] "{count} ruchy"
msgstr[2] "{count} ruchów"

msgctxt "verb"
msgid "Run"
msgstr "Uruchom"

#, fuzzy
msgid "Stop"
msgstr "Start"

msgid "Undo"
msgstr ""

#~ msgid "Gone"
#~ msgstr "Nie ma"

msgid "{node} leads."
msgstr "{węzeł} {server} prowadzi."

msgid "{node} votes."
msgstr "Głosuje."
"#;

    #[test]
    fn a_table_has_contexts_and_plural_forms_and_no_unfinished_entry() {
        let text = Catalogue::read("x.po", POLISH.as_bytes()).unwrap().table(|_| true);
        let (table, rest) = Table::read(&text).unwrap();
        assert_eq!((table.tag, table.source, rest), ("pl-PL", text.as_str(), ""));
        let moves = [1, 3, 12, 1_022].map(|count| table.get(hash(&["{count} move"]), Some(count)));
        let [few, many] = [Some("{count} ruchy"), Some("{count} ruchów")];
        assert_eq!(moves, [Some("jeden ruch"), few, many, few]);
        assert_eq!(table.get(hash(&["verb\u{4}Run"]), None), Some("Uruchom"));
        for key in ["Run", "Stop", "Undo", "Gone", "{node} leads."] {
            assert_eq!(table.get(hash(&[key]), None), None, "{key}");
        }
    }

    #[test]
    fn a_wrong_placeholder_is_reported_with_its_line() {
        for text in [POLISH.to_owned(), format!("\u{feff}{}", POLISH.replace('\n', "\r\n"))] {
            let problems = Catalogue::read("x.po", text.as_bytes()).unwrap().problems;
            assert_eq!(
                Vec::from_iter(problems.iter().map(ToString::to_string)),
                [
                    "line 28: the English text has no placeholder {server}",
                    "line 31: the translation lacks the placeholder {node}"
                ]
            );
        }
    }

    #[test]
    fn only_a_form_for_a_single_count_may_lack_the_count() {
        let problems = |rule: &str, one: &str, many: &str| {
            let text = format!(
                "msgid \"\"\nmsgstr \"Plural-Forms: nplurals=2; plural={rule};\\n\"\n\n\
                 msgid \"{{of}} holds {{n}} job\"\nmsgid_plural \"{{of}} holds {{n}} jobs\"\n\
                 msgstr[0] \"{one}\"\nmsgstr[1] \"{many}\"\n"
            );
            let problems = Catalogue::read("es.po", text.as_bytes()).unwrap().problems;
            String::from_iter(problems.iter().map(ToString::to_string))
        };
        let (whole, spelt_out) = ("{of} tiene {n}", "{of} tiene uno");
        assert_eq!(problems("n!=1", spelt_out, whole), "");
        let lacks =
            |form: u8, name| format!("line 6: msgstr[{form}] lacks the placeholder {{{name}}}");
        assert_eq!(problems("n!=1", whole, "tiene mensajes"), lacks(1, "n"));
        assert_eq!(problems("n!=1", "tiene uno", whole), lacks(0, "of"));
        assert_eq!(problems("n%10!=1", spelt_out, whole), lacks(0, "n"), "also for 21");
    }

    #[test]
    fn escaped_bytes_are_those_of_utf_8() {
        let read = |text: &str| {
            let text = format!("# \\377\nmsgid \"Undo\"\nmsgstr \"{text}\"\n");
            let catalogue = Catalogue::read("es.po", text.as_bytes()).map_err(|it| it.line)?;
            Ok(catalogue.get("Undo").unwrap().to_owned())
        };
        for text in [r"Atr\303\241s", r"\101tr\xc3\xA1s", "Atr\\303\"\n\"\\241s"] {
            assert_eq!(read(text), Ok("Atrás".to_owned()), "{text}");
        }
        assert_eq!(read(r"a\\303"), Ok(r"a\303".to_owned()));
        for text in [r"Atr\341s", r"Atr\241s", r"Atr\303"] {
            assert_eq!(read(text), Err(3), "{text}");
        }
    }

    #[test]
    fn a_file_without_a_header_is_named_after_its_language() {
        let text = b"msgid \"Run\"\nmsgstr \"Ejecutar\"\n";
        assert_eq!(Catalogue::read("es.po", text).unwrap().tag, "es");
        assert!(Catalogue::read("template.pot", text).unwrap_err().cause.contains("Language"));
    }

    #[test]
    fn an_unreadable_file_is_refused_with_the_line() {
        let line = |text: &[u8]| Catalogue::read("es.po", text).unwrap_err().line;
        assert_eq!(line(b"m\0s\0g\0i\0d\0"), 1);
        assert_eq!(line(b"msgid \"a\"\nmsgstr \"b\n"), 2);
        assert_eq!(line(b"msgid \"a\"\nmsgstr \"say \"b\" now\"\n"), 2);
        assert_eq!(line(b"msgid \"a\"\nmsgstr \"b\"\nhello\n"), 3);
        assert_eq!(line(POLISH.replace("n==1 ?", "n==1 ??").as_bytes()), 4);
    }
}
