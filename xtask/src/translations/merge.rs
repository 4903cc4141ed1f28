//! Writes templates, and brings a catalogue up to date as gettext's `msgmerge` does.

use super::extract::Message;
use ferrocat_po::{Header, MsgStr, PoFile, PoItem, SerializeOptions, stringify_po};
use lockstep_translations::catalogue::{key, translations};
use lockstep_translations::placeholders;
use std::collections::BTreeMap;

/// The flag of a translation that a translator must review. The page does not show it.
const FUZZY: &str = "fuzzy";
/// The flag with which editors check placeholders such as `{node}`.
const BRACES: &str = "python-brace-format";
/// The similarity of two English texts, from 0 to 1, at which one counts as the other's revision.
const MIN_SIMILARITY: f64 = 0.6;

const TEMPLATE_HEADERS: [(&str, &str); 6] = [
    ("Project-Id-Version", "Lockstep"),
    ("Language", ""),
    ("MIME-Version", "1.0"),
    ("Content-Type", "text/plain; charset=UTF-8"),
    ("Content-Transfer-Encoding", "8bit"),
    ("Plural-Forms", "nplurals=2; plural=(n != 1);"),
];

/// Returns the template for these messages.
pub(super) fn template(messages: &[&Message]) -> String {
    let header = |(key, value): (&str, &str)| Header { key: key.into(), value: value.into() };
    let headers = TEMPLATE_HEADERS.map(header).into();
    catalogue(PoFile { headers, ..PoFile::default() }, messages, 2)
}

/// Returns a catalogue with exactly these messages, and the translations of `old`. A text that has
/// been reworded keeps its translation, marked as fuzzy.
pub(super) fn catalogue(mut old: PoFile, messages: &[&Message], plural_forms: usize) -> String {
    let is_translated = |item: &PoItem| translations(item).iter().any(|text| !text.is_empty());
    let known = old.items.drain(..).filter(|item| is_translated(item) || !item.comments.is_empty());
    let mut unused: BTreeMap<_, _> = known.map(|item| (key(&item), item)).collect();
    let same: Vec<_> = messages.iter().map(|message| unused.remove(&message.key())).collect();
    for (message, same) in messages.iter().zip(same) {
        let mut item = entry(message, plural_forms);
        if let Some(earlier) = same.as_ref().or_else(|| most_similar(message, &unused)) {
            let is_current = same.is_some()
                && earlier.msgid_plural == message.plural
                && !earlier.flags.iter().any(|flag| flag == FUZZY);
            take_over(&mut item, earlier, is_current);
        }
        old.items.push(item);
    }
    // Unfolded, a text can be searched for.
    stringify_po(&old, &SerializeOptions::default().with_fold_length(0))
}

/// Creates a message's untranslated entry.
fn entry(message: &Message, plural_forms: usize) -> PoItem {
    let english = message.plural.as_ref().unwrap_or(&message.english);
    let placeholders = placeholders::names(english).count();
    // Editors would take a brace in a sample of code for a wrong placeholder.
    let is_format = placeholders > 0 && english.matches(['{', '}']).count() == 2 * placeholders;
    PoItem {
        msgctxt: message.context.clone(),
        msgid: message.english.clone(),
        msgid_plural: message.plural.clone(),
        msgstr: match message.plural {
            Some(_) => MsgStr::Plural(vec![String::new(); plural_forms]),
            None => MsgStr::Singular(String::new()),
        },
        references: message.paths.clone().into(),
        extracted_comments: message.hints.clone().into(),
        flags: is_format.then(|| BRACES.to_owned()).into_iter().collect(),
        ..PoItem::new(plural_forms)
    }
}

/// Copies the translations and the translator's comments of an earlier entry.
fn take_over(item: &mut PoItem, earlier: &PoItem, is_current: bool) {
    item.comments = earlier.comments.clone();
    let texts = translations(earlier);
    match &mut item.msgstr {
        MsgStr::Plural(forms) => forms.iter_mut().zip(texts).for_each(|(to, it)| to.clone_from(it)),
        other => *other = MsgStr::Singular(texts.first().cloned().unwrap_or_default()),
    }
    if !is_current {
        item.flags = [FUZZY.to_owned()].into_iter().chain(item.flags.clone()).collect();
    }
}

fn most_similar<'a>(message: &Message, unused: &'a BTreeMap<String, PoItem>) -> Option<&'a PoItem> {
    let scored = unused.values().map(|it| (strsim::sorensen_dice(&it.msgid, &message.english), it));
    let similar = scored.filter(|(similarity, _)| *similarity >= MIN_SIMILARITY);
    similar.max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, item)| item)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_translations::catalogue::{Catalogue, parse};

    const OLD: &str = r#"msgid ""
msgstr "Language: es\n"

# Short, for the button.
msgid "Undo"
msgstr "Deshacer"

msgid "{node} wins the election."
msgstr "{node} gana la elección."

msgid "Gone"
msgstr "Ido"
"#;

    #[test]
    fn translations_stay_and_that_of_a_reworded_text_is_kept_but_not_used() {
        let texts = ["New", "{node} wins the election again.", "Undo"];
        let messages = texts.map(|text| Message { english: text.into(), ..Message::default() });
        let merged = catalogue(parse(OLD).unwrap(), &messages.each_ref(), 2);
        assert!(merged.contains("# Short, for the button.") && !merged.contains("Ido"), "{merged}");
        assert!(merged.contains("fuzzy") && merged.contains("gana la elección"), "{merged}");
        let usable = Catalogue::read("es.po", merged.as_bytes()).unwrap().entries;
        assert_eq!(usable, [("Undo".to_owned(), vec!["Deshacer".to_owned()])]);
        assert_eq!(catalogue(parse(&merged).unwrap(), &messages.each_ref(), 2), merged);
    }
}
