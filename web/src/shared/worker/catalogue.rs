//! Compiles a catalogue that a translator has dropped on the page.

use lockstep_translations::catalogue::Catalogue;

use crate::shared::words::{Language, plural, say};
use crate::shared::worker::Answer;

/// The character between the parts of an answer. No file's name contains it.
const SEPARATOR: &str = "\0";

/// Compiles a PO file. See [`unpack`] for the answer.
pub(super) fn compile(language: Language, name: &str, bytes: &[u8]) -> Answer {
    let catalogue = Catalogue::read(name, bytes).map_err(|problem| {
        // Translators: {problem} is a line number and a cause, in English.
        say!(language, "{name} was not loaded: {problem}.")
    })?;
    let count = catalogue.entries.len();
    let shown = plural!(
        language,
        count,
        "{name}: {count} translation is shown, in this tab only.",
        "{name}: {count} translations are shown, in this tab only.",
    );
    let count = catalogue.problems.len();
    let left_out = catalogue.problems.first().map(|problem| {
        // Translators: {problem} is a line number and a cause, in English.
        plural!(
            language,
            count,
            "One is left out: {problem}.",
            "{count} are left out. The first: {problem}.",
        )
    });
    let table = catalogue.table(|_| true);
    Ok([catalogue.tag, shown, left_out.unwrap_or_default(), table].join(SEPARATOR))
}

/// Splits an answer into the language's tag, a sentence on the usable entries, one on the wrong
/// entries, which may be empty, and the table.
pub(crate) fn unpack(answer: &str) -> Option<[&str; 4]> {
    Vec::from_iter(answer.splitn(4, SEPARATOR)).try_into().ok()
}
