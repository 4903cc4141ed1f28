//! The answers to the queries that no field or fact answers.

use lockstep_framework::lab::declared::{Observed, Value};
use lockstep_framework::lab::query::one_of;
use lockstep_framework::lab::{LabConfig, NodeName};
use lockstep_kernel::node_set::NodeSet;
use lockstep_raft::session::Seen;

use super::checks::Checks;
use super::picture::{Tag, round};
use super::protocol::{Client, Replica};
use super::{FORGED, NONE, NULL, SEVERAL};

/// Evaluates the query `word` about `subject`.
pub(super) fn answer(
    checks: &Checks,
    world: &Observed<'_, Replica>,
    word: &str,
    subject: &str,
) -> Option<Value> {
    let oracle = &checks.oracle;
    let node = || checks.names.id(subject.parse::<NodeName>().ok()?);
    let replica = || Some(world.nodes().find(|it| Some(it.id) == node())?.process());
    let last_round = || replica().map(|replica| round(checks, replica, replica.assigned));
    let last_request = || node().map(|client| (client, oracle.last_timestamp(client)));
    Some(match word {
        "last_accepted" => name(last_round()?.told),
        "last_executed" => {
            let replica = replica()?;
            let own = replica.log.get(&replica.state.executed).and_then(|it| it.decided.as_ref());
            let decided = own.or_else(|| oracle.decided(replica.state.executed));
            name(decided.map(|vote| oracle.tag(&vote.command)))
        }
        "prepares" => last_round().map(|round| round.matching(&round.prepares) as u64)?.into(),
        "commits" => last_round().map(|round| round.matching(&round.commits) as u64)?.into(),
        "number" => {
            let number = subject.parse().ok()?;
            if oracle.is_forked(number) {
                return Some(SEVERAL.into());
            }
            name(oracle.decided(number).map(|vote| oracle.tag(&vote.command)))
        }
        "executed_by" => {
            let (client, timestamp) = last_request()?;
            let honest = world.nodes().filter(|node| !checks.faulty.contains(node.id));
            let done = honest.filter(|node| {
                matches!(node.process().state.sessions.seen(client, timestamp), Seen::Last(_))
            });
            done.map(|node| node.id).collect::<NodeSet>().into()
        }
        "number_of" => oracle.result(last_request()?).map(|(number, _)| *number).into(),
        "replies" => {
            let (_, client) = world.store_clients().find(|(id, _)| Some(*id) == node())?;
            client.caller::<Client>()?.matching().into()
        }
        "value" => oracle.value(oracle.prefix(), subject).map(|value| &**value).into(),
        _ => return None,
    })
}

/// Checks an answer that [names](name) a request.
pub(super) fn check_answer(_: &LabConfig, word: &str, answer: &str) -> Result<(), Vec<String>> {
    if matches!(answer.as_bytes(), [b'A'..=b'Z']) {
        return Ok(());
    }
    let several = (word == "number").then_some(SEVERAL);
    one_of(answer, ["A", "B", "C", NULL, FORGED, NONE].into_iter().chain(several))
}

/// Names a request by its letter.
fn name(tag: Option<Tag>) -> Value {
    match tag {
        None => NONE.into(),
        Some(Tag::Null) => NULL.into(),
        Some(tag) => tag.letter().map_or_else(|| FORGED.into(), |it| it.to_string().into()),
    }
}
