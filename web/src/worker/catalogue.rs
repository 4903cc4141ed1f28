//! Compiles a catalogue that a translator has dropped on the page.

use lockstep_translations::catalogue::Catalogue;

use crate::words::{Language, append_sentence, plural};
use crate::worker::Answer;

/// The character between the parts of an answer. No file's name contains it.
const SEPARATOR: char = '\0';

/// Compiles a PO file. The answer has its language's tag, a report and its table.
pub(super) fn compile(language: Language, name: &str, bytes: &[u8]) -> Answer {
    let catalogue = Catalogue::read(name, bytes).map_err(|problem| format!("{name}, {problem}"))?;
    let count = catalogue.entries.len();
    let mut report = plural!(
        language,
        count,
        "{name}: {count} translation is shown, in this tab only.",
        "{name}: {count} translations are shown, in this tab only.",
    );
    if let Some(problem) = catalogue.problems.first() {
        let count = catalogue.problems.len();
        // Translators: {problem} is a line number and a cause, in English.
        let left_out = plural!(
            language,
            count,
            "One is left out: {problem}.",
            "{count} are left out. The first: {problem}.",
        );
        append_sentence(&mut report, &left_out);
    }
    Ok(format!("{}{SEPARATOR}{report}{SEPARATOR}{}", catalogue.tag, catalogue.table(|_| true)))
}

/// Splits an answer into the tag, the report and the table.
pub(crate) fn unpack(answer: &str) -> Option<(&str, &str, &str)> {
    let mut parts = answer.splitn(3, SEPARATOR);
    Some((parts.next()?, parts.next()?, parts.next()?))
}
