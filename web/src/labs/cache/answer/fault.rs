//! The result of a fault in the cache lab, and of its end.

use lockstep_core::lab::{Choice, LabView, TraceEvent};
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::note::TraceEvent as CacheTraceEvent;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::labs::cache::view::CacheNodeView;
use lockstep_core::sim::network::Transport;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::answer::has_workload;
use crate::labs::cache::{own, state_of};
use crate::labs::fault_words;
use crate::labs::obstacle::Fault;
use crate::labs::play::{Answer, Claim, Moved};
use crate::shared::words::{Language, say, sentences};

pub(super) fn answer(language: Language, moved: &Moved<'_>, choice: &Choice) -> Option<Answer> {
    let (now, names) = (own(moved.now), moved.session.names());
    let mut serves = false;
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
        Choice::Restart(id) | Choice::Resume(id) => {
            let node = names.name(id);
            match moved.fault_between(id, now.nodes().map(|it| it.0)) {
                Some(fault) => {
                    sentences([say!(language, "{node} runs again."), fault.stated(language, names)])
                }
                None => {
                    serves = true;
                    say!(language, "{node} runs again, and answers requests.")
                }
            }
        }
        Choice::Partition(_) | Choice::Cut { .. } => cut(language, moved)?,
        Choice::HealAll => match now.nodes().find_map(|it| Fault::of_node(moved.now, it.0)) {
            Some(fault) => {
                sentences([say!(language, "The network is healed."), fault.stated(language, names)])
            }
            None => {
                serves = true;
                say!(language, "The network is healed, so requests get through again.")
            }
        },
        Choice::Heal { .. } => say!(language, "The link is healed."),
        _ => return None,
    };
    // A workload always has accesses under way.
    if has_workload(moved) {
        return Some(Answer::result(text));
    }
    let claims = Vec::from_iter(serves.then_some(Claim::Serves(true)));
    let own = Answer { claims, ..Answer::result(text) };
    let resumed = now.caches.iter().find(|it| *choice == Choice::Resume(it.node));
    let waiter = resumed.filter(|it| it.operation.is_some()).or_else(|| waiter(now));
    let Some(waiter) = waiter else { return Some(own.once(now.transactions.is_empty())) };
    // A wait that has another cause is no answer to a further fault.
    let is_concerned = |fault: Fault| match fault {
        Fault::Cut(..) => choice.cuts(),
        _ => !choice.cuts() && choice.nodes().iter().any(|node| fault.concerns(*node)),
    };
    let is_news = moved.is_repair() || obstacle(moved, waiter).is_some_and(is_concerned);
    Some(match stuck(language, moved, waiter) {
        Some(wait) if is_news => wait,
        Some(wait) => own.once(wait.is_result),
        None => own.once(false),
    })
}

/// Names the caches that cannot reach a home, and says what they can still do.
fn cut(language: Language, moved: &Moved<'_>) -> Option<String> {
    let now = own(moved.now);
    let is_cut =
        |one, other| moved.now.cuts.iter().any(|it| [(one, other), (other, one)].contains(it));
    let homes = now.bus.iter().map(|it| it.node).chain(now.homes.iter().map(|it| it.node));
    let lost = homes.map(|it| moved.session.names().name(it)).find_map(|home| {
        let caches = now.caches.iter().map(|it| it.name).filter(|it| is_cut(*it, home));
        Some((home, Vec::from_iter(caches))).filter(|(_, caches)| !caches.is_empty())
    });
    let Some((home, caches)) = lost else {
        let fault = fault_words::stated(language, moved)?;
        return Some(sentences([fault, say!(language, "Every cache still reaches its home.")]));
    };
    let caches = language.list(&caches);
    Some(match now.variant.leases {
        true => {
            say!(language, "{caches} cannot reach {home}: a miss waits, and no lease is renewed.")
        }
        false => say!(
            language,
            "{caches} cannot reach {home}: a miss waits, but a hit needs no message."
        ),
    })
}

/// Returns the running cache with the newest open access.
fn waiter(view: &CacheView) -> Option<&CacheNodeView> {
    let waiting = view.caches.iter().filter(|it| it.up && !it.paused && it.operation.is_some());
    waiting.max_by_key(|it| it.operation.as_ref().map(|it| it.invoked_us))
}

/// Tells whether a coherence message is on its way to a running node.
fn is_busy(moved: &Moved<'_>) -> bool {
    let mut messages = moved.now.messages.iter().filter(|it| it.coherence().is_some());
    messages.any(|it| moved.fault_between(it.id.from, [it.id.to]).is_none())
}

/// Finds the fault that holds up a cache's access. A message for a broken connection waits at its
/// sender and has no event, so the directory then tells whom the access needs.
fn obstacle(moved: &Moved<'_>, cache: &CacheNodeView) -> Option<Fault> {
    moved.obstacle(cache.node).or_else(|| {
        if is_busy(moved) {
            return None;
        }
        let line = own(moved.now).lines.get(usize::from(cache.operation.as_ref()?.line))?;
        let is_writing = line.owner == Some(cache.name) && cache.operation.as_ref()?.is_access;
        let names = moved.session.names();
        let sharers = line.sharers.iter().filter(|_| line.awaits_data || is_writing);
        let is_reading = line.awaits_data && line.sharers.contains(&cache.name);
        let has_arrived =
            is_writing || is_reading || line.stalled.iter().any(|it| it.0 == cache.name);
        let home = names.id(line.home?)?;
        let holders = sharers.chain(&line.owner).filter_map(|it| names.id(*it));
        if !has_arrived {
            let older =
                Fault::of_node(moved.now, home).filter(|_| moved.has_crashed_before_cut(home));
            // The home may have passed the request on before a later cut, and forgotten it since.
            let invoked_us = cache.operation.as_ref()?.invoked_us;
            let mut made =
                moved.session.choices().iter().filter(|it| it.0 < moved.session.moment());
            let is_cut_later = made.any(|(at, choice)| at.time_us > invoked_us && choice.cuts());
            let between = moved.fault_between(cache.node, [home]);
            return older.or(between.filter(|it| !is_cut_later || !matches!(it, Fault::Cut(..))));
        }
        // A holder that waits itself has had its message from the home. So may one that has crashed
        // after the request.
        let has_crashed_since = |id| {
            let made = moved.session.choices().iter().filter(|it| it.0 < moved.session.moment());
            let is_request =
                |it: &Choice| matches!(*it, Choice::Operate { node, .. } if node == cache.node);
            made.rev().take_while(|it| !is_request(&it.1)).any(|it| it.1 == Choice::Crash(id))
        };
        let waits =
            |id| own(moved.now).caches.iter().any(|it| it.node == id && it.operation.is_some());
        let holders = holders.filter(|it| !waits(*it) && !has_crashed_since(*it));
        holders.clone().find_map(|it| Fault::of_node(moved.now, it)).or_else(|| {
            moved.fault_between(home, holders).filter(|it| matches!(it, Fault::Cut(..)))
        })
    })
}

/// Tells that a home has given up on a cache with a Modified copy.
pub(super) fn loss(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let names = moved.session.names();
    moved.find(|event, note| {
        let TraceEvent::Own(note) = note else { return None };
        let Some(&CacheTraceEvent::PossiblyLost { line, node: id }) = note.get() else {
            return None;
        };
        let was = own(moved.before).caches.iter().find(|it| it.node == id)?;
        let (home, node) = (names.name(event.node), was.name);
        let text = match state_of(was, line.0) {
            CacheState::M => {
                say!(language, "{home} gave up on {node}, so its write of {line} is lost.")
            }
            _ => say!(language, "{home} gave up on {node}, which may have written {line}."),
        };
        Some(moved.telling(text, event, &[id]))
    })
}

fn crash(language: Language, moved: &Moved<'_>, id: NodeId) -> String {
    let node = moved.session.names().name(id);
    let Some(cache) = own(moved.before).caches.iter().find(|it| it.node == id) else {
        return match own(moved.now).variant.leases {
            true => say!(language, "{node} is down, so it serves no miss and renews no lease."),
            false => {
                say!(language, "{node} is down, so it serves no miss. A hit does not need it.")
            }
        };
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

/// Tells of a cache that waits for a fault, or although no message is under way, and how to go on.
pub(super) fn stuck(
    language: Language,
    moved: &Moved<'_>,
    cache: &CacheNodeView,
) -> Option<Answer> {
    let (now, names, operation) =
        (own(moved.now), moved.session.names(), cache.operation.as_ref()?);
    let (node, line, obstacle) = (cache.name, Line(operation.line), obstacle(moved, cache));
    if obstacle.is_none() && is_busy(moved) {
        return None;
    }
    let fact = match obstacle {
        Some(Fault::Paused(other)) => {
            let other = names.name(other);
            say!(language, "{node} waits for {line} while {other} is paused.")
        }
        Some(Fault::Down(other)) => {
            let other = names.name(other);
            say!(language, "{node} waits for {line} while {other} is down.")
        }
        Some(Fault::Cut(..)) => say!(language, "{node} waits for {line} while a link is cut."),
        None => say!(language, "{node} waits for {line}, but gets no answer."),
    };
    let is_open = |later: &LabView| {
        own(later).caches.iter().any(|it| it.node == cache.node && it.operation == cache.operation)
    };
    if !moved.stays(is_open) {
        return Some(Answer::pending(fact));
    }
    let mut answer = Answer::result(fact).claiming(Claim::Blocked(cache.node));
    answer.claims.extend(obstacle.map(|fault| Claim::Blames(cache.node, fault)));
    // A message to a node that is down is lost for good, unless reliable links send it again. One
    // behind a pause or a cut is not.
    let config = moved.session.config();
    let is_retried =
        config.transport != Transport::Streams || config.cache().is_some_and(|it| it.reliable);
    let is_held = now.nodes().any(|(_, up, paused)| up && paused) || !moved.now.cuts.is_empty();
    // After a restart, or a healing that has come after the crash, a node keeps its messages until
    // its connection opens.
    let made = || moved.session.choices().iter().take_while(|it| it.0 < moved.session.moment());
    let reconnects = |down: NodeId| {
        let mut since = made().skip_while(|it| it.1 != Choice::Crash(down));
        made().any(|it| matches!(it.1, Choice::Restart(_)))
            || since.any(|it| it.1 == Choice::HealAll)
    };
    let is_held = is_held || now.nodes().any(|(node, up, _)| !up && reconnects(node));
    let advice = Answer::result(say!(language, "Without leases, only Undo ends the wait."));
    let advice = advice.claiming(Claim::Stuck(cache.node));
    Some(answer.and((!now.variant.leases && !is_held && !is_retried).then_some(advice)))
}
