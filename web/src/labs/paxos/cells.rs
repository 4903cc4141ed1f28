//! Draws the cells of a single decree, for both of its layouts.

use lockstep_core::labs::paxos::picture::{BallotRow, Decree};
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::shapes::{centred, plate, write};
use crate::labs::paxos::notes;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::signs::entry;
use crate::shared::picture::{Font, Item, line, list};
use crate::shared::words::{Language, say, tr};

/// Draws a value that is a `vote`, `chosen`, `learned` or `lost`. Only a learned one is filled,
/// because a server does not know that its vote has made a value chosen.
pub(super) fn value_box(class: &'static str, area: Area, content: Item) -> Item {
    entry(area, class == "learned", content).class(class)
}

/// Draws a server's promise or vote in a ballot.
pub(super) fn cell(language: Language, row: &BallotRow, server: NodeId, area: Area) -> Item {
    let value = notes::proposed(row);
    let vote = row.voted.contains(server).then_some(value.as_str());
    let is_lost = row.forgotten.contains(server);
    let (class, words) = match vote {
        Some(value) if is_lost => ("lost", value),
        Some(value) => (if row.is_chosen { "chosen" } else { "vote" }, value),
        None if is_lost => ("lost", tr!(language, "promise")),
        None if row.too_late.contains(server) => {
            ("late", tr!(language, "too late", context = "a narrow cell of a ballot"))
        }
        None if row.promised.contains(server) => ("promised", tr!(language, "promise")),
        None => ("empty", tr!(language, "no vote", context = "a narrow cell of a ballot")),
    };
    let inner = area.inset(4.0, 4.0);
    let (from, to) = (Point::new(inner.left, inner.bottom()), Point::new(inner.right(), inner.top));
    let strike = is_lost.then(|| line("strike", Lane::straight(from, to))).into();
    if vote.is_some() {
        let label = centred("", area, Font::BOLD.sized((0.62 * area.height).min(26.0)), words);
        return value_box(class, area, list([label, strike])).class(value_class(words));
    }
    // A narrow cell has a sign in place of its word.
    let forms = [words, if class == "promised" { "◆" } else { "–" }];
    let label = write("quiet", area.inset(2.0, 0.0), Font::PLAIN.sized(13.0), &forms);
    plate(class, area, 5.0, list([label, strike]))
}

/// Draws the value that a server has learned, if any.
pub(super) fn learner(language: Language, decree: &Decree, server: NodeId, area: Area) -> Item {
    let inner = area.inset(4.0, 0.0);
    let Some(value) = &decree.learned[server.index()] else {
        let forms = [tr!(language, "doesn’t know"), "?"];
        return plate("unaware", area, 5.0, write("quiet", inner, Font::PLAIN.sized(14.0), &forms));
    };
    let (long, short) = (say!(language, "✓ knows {value}"), format!("✓{value}"));
    value_box("learned", area, write("", inner, Font::BOLD.sized(14.0), &[&long, &short]))
        .class(value_class(&value.to_string()))
        .class((!decree.has_chosen(value)).then_some("wrong"))
}

/// Returns the class that gives a value its colour.
pub(super) fn value_class(value: &str) -> String {
    format!("value-{}", value.to_ascii_lowercase())
}
