//! The headline for a result that a single copy would not have given.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::quorums::checks::{Anomaly, Outcome};
use lockstep_core::labs::quorums::picture::{Board, Row};

use crate::shared::run::wrong_read::Earlier;
use crate::shared::words::{Language, say, tr};

/// Returns the value that a finished operation has written, or else read.
fn value_of(row: &Row) -> Option<String> {
    let Outcome::Answered(object) = &row.outcome else { return None };
    row.value.as_deref().map(str::to_owned).or_else(|| Some(object.value()?.to_string()))
}

/// Describes the anomaly of the latest operation, if it has one. It names the contradicted value
/// if the rows still show it.
pub(super) fn sentence(language: Language, board: &Board) -> Option<String> {
    let (row, before) = board.rows.split_last()?;
    let (anomaly, value) = (row.anomaly?, value_of(row));
    let servers = u8::try_from(board.columns.len()).ok()?;
    let client = NodeName::Client(row.request.client.0 - servers + 1);
    let is_write = anomaly != Anomaly::Reversed;
    let alike = before.iter().filter(|it| it.value.is_some() == is_write && it.anomaly.is_none());
    let other = alike.filter_map(value_of).next_back().filter(|it| Some(it) != value.as_ref());
    let read = |earlier| language.wrong_read(client, value.as_deref(), earlier);
    let value =
        value.as_deref().unwrap_or(tr!(language, "nothing", context = "no value is stored"));
    Some(match (anomaly, other.as_deref()) {
        (Anomaly::Lost, _) => {
            say!(language, "{client}'s write of {value} is done, but loses to an earlier write.")
        }
        (Anomaly::Reversed, Some(other)) => read(Earlier::Read(other)),
        (Anomaly::Stale, Some(other)) => read(Earlier::Write(other)),
        (Anomaly::Reversed, None) => {
            say!(language, "{client} reads {value}, although an earlier read saw a newer value.")
        }
        (Anomaly::Stale, None) => {
            say!(language, "{client} reads {value}, and misses a write that had finished.")
        }
    })
}
