//! The result of a fault in the cache lab, and of its end.

use lockstep_core::lab::Choice;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::own;
use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, say, sentences};

pub(super) fn answer(language: Language, moved: &Moved<'_>, choice: &Choice) -> Option<Answer> {
    let (now, names) = (own(moved.now), moved.session.names());
    let text = match *choice {
        Choice::Crash(node) => crash(language, moved, node),
        Choice::Pause(node) => {
            let node = names.name(node);
            say!(language, "{node} is paused, so a request that needs it has to wait.")
        }
        Choice::Restart(node) if now.caches.iter().any(|it| it.node == node) => {
            let node = names.name(node);
            say!(language, "{node} restarts with an empty cache, so its next access is a miss.")
        }
        Choice::Restart(node) | Choice::Resume(node) => {
            let node = names.name(node);
            say!(language, "{node} runs again, and answers requests.")
        }
        Choice::Partition(_) | Choice::Cut { .. } if now.variant.leases => {
            say!(
                language,
                "A cache that is cut off may use its copies only until its lease expires."
            )
        }
        Choice::Partition(_) | Choice::Cut { .. } => {
            say!(language, "A cache that is cut off can use its copies, but cannot get new ones.")
        }
        Choice::HealAll => say!(language, "The network is healed, so requests get through again."),
        Choice::Heal { .. } => say!(language, "The link is healed."),
        _ => return None,
    };
    if now.transactions.is_empty() {
        return Some(Answer::Result(text));
    }
    stuck(language, moved).or(Some(Answer::Pending(text)))
}

fn crash(language: Language, moved: &Moved<'_>, id: NodeId) -> String {
    let node = moved.session.names().name(id);
    let Some(cache) = own(moved.before).caches.iter().find(|it| it.node == id) else {
        return say!(language, "{node} is down, so it serves no miss. A hit does not need it.");
    };
    match cache.copies.iter().find(|it| it.status == CacheState::M).map(|it| &it.name) {
        Some(line) => {
            say!(
                language,
                "{node} is down. Its copy of {line} was Modified, so that write is lost."
            )
        }
        // A write-back may or may not have left the cache in time.
        None if cache.copies.iter().any(|it| it.status == CacheState::MI_A) => {
            say!(language, "{node} is down.")
        }
        None => say!(language, "{node} is down. It had no Modified copy, so no write is lost."),
    }
}

/// Tells of a cache that waits although no message about its line is under way, and how to go on.
pub(super) fn stuck(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (now, names) = (own(moved.now), moved.session.names());
    let running = now.caches.iter().filter(|it| it.up && !it.paused);
    let waiting = running.filter_map(|it| Some((it.name, it.operation.as_ref()?)));
    let (node, operation) = waiting.max_by_key(|(_, it)| it.invoked_us)?;
    let line = Line(operation.line);
    let mut messages = moved.now.messages.iter().filter(|it| it.coherence().is_some());
    let paused = now.nodes().find(|(_, up, paused)| *up && *paused).map(|it| it.0);
    if messages.any(|it| Some(it.id.to) != paused) {
        return None;
    }
    let down = now.nodes().find(|(_, up, _)| !up).map(|it| names.name(it.0));
    let is_cut = !moved.now.cuts.is_empty();
    let fact = match (paused.map(|it| names.name(it)), down) {
        (Some(other), _) => say!(language, "{node} waits for {line} while {other} is paused."),
        (_, Some(other)) => say!(language, "{node} waits for {line} while {other} is down."),
        _ if is_cut => say!(language, "{node} waits for {line} while a link is cut."),
        _ => say!(language, "{node} waits for {line}, but gets no answer."),
    };
    // A lease, or a message that is sent again, can end the wait.
    Some(if now.variant.leases || moved.session.clone().next_time_us().is_some() {
        Answer::Pending(fact)
    } else if paused.is_some() || is_cut {
        Answer::Result(fact)
    } else {
        Answer::Result(sentences([
            fact,
            say!(language, "Without leases, only Undo ends the wait."),
        ]))
    })
}
