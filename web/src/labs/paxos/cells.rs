//! Draws the cells of a single decree, for both of its layouts.

use lockstep_core::labs::paxos::picture::{BallotRow, Decree};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::shapes::{centred, inset, rounded};
use crate::labs::paxos::notes;
use crate::player::stage::drawn::width;
use crate::shared::geometry::Area;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// The width up to which a cell has a word only if it need not be squeezed.
const NARROW_CELL: f64 = 40.0;

/// Defines the pattern of a cell whose server has promised a higher ballot.
pub(super) fn hatch() -> Html {
    html! {
        <pattern id="paxos-hatch" width="9" height="9" patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)">
            <rect width="9" height="9" />
            <path d="M4 0v9" />
        </pattern>
    }
}

/// Draws a server's promise or vote in a ballot.
pub(super) fn cell(language: Language, row: &BallotRow, server: NodeId, area: Area) -> Html {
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
    let squeeze = if area.width > NARROW_CELL { 1.15 } else { 1.0 };
    let label = match vote {
        Some(_) => centred("strong", area, words, (0.62 * area.height).min(26.0)),
        None if width(words) < squeeze * (area.width - 4.0) => centred("quiet", area, words, 13.0),
        // A narrow cell has a sign in place of its word.
        None if class == "promised" => centred("quiet", area, "◆", 13.0),
        None => Html::default(),
    };
    html! {
        <g key={server.0} class={classes!(class, vote.map(value_class))}>
            { rounded("cell", area, 6.0) }{ label }
            if is_lost {
                <path class="strike" d={diagonal(inset(area, 4.0, 4.0))} />
            }
        </g>
    }
}

/// Draws the value that a server has learned, if any.
pub(super) fn learner(language: Language, decree: &Decree, server: NodeId, area: Area) -> Html {
    let learned = &decree.learned[server.index()];
    let (class, style, long, short) = match learned {
        Some(value) => {
            let long = say!(language, "✓ knows {value}");
            ("learned", "strong", long, format!("✓{value}"))
        }
        None => {
            let long = say!(language, "doesn’t know");
            ("unaware", "quiet", long, "?".to_owned())
        }
    };
    let is_wrong = learned.as_ref().is_some_and(|value| !decree.has_chosen(value));
    let words = if area.width > 86.0 { long } else { short };
    html! {
        <g key={server.0} class={classes!(class, is_wrong.then_some("wrong"))}>
            { rounded("cell", area, area.height / 2.0) }
            { centred(style, inset(area, 2.0, 0.0), &words, 15.0) }
        </g>
    }
}

/// Returns the path from an area's lower left corner to its upper right one.
fn diagonal(area: Area) -> String {
    let [x, y, width, height] = [area.left, area.bottom(), area.width, area.height].map(tenths);
    format!("M{x} {y}l{width} -{height}")
}

/// Returns the class that gives a value its colour.
pub(super) fn value_class(value: &str) -> String {
    format!("value-{}", value.to_ascii_lowercase())
}
