//! The sentences that several labs share: for faults, forced timers and refused instructions.

use lockstep_core::lab::{Choice, EventKind, NodeName, TraceEvent};
use lockstep_core::raft::note::Unwillingness;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::{NodeId, TimerKind};

use crate::labs::play::{Answer, Moved};
use crate::shared::run::Run;
use crate::shared::words::events::called;
use crate::shared::words::{Language, say, sentences};

/// States what a move has done to a node or to the network. Returns `None` for any other move.
pub(crate) fn stated(language: Language, moved: &Moved<'_>) -> Option<String> {
    let (names, choice) = (moved.session.names(), moved.choices.last()?);
    let Some(node) = choice.nodes().first().map(|node| called(names.name(*node))) else {
        return (*choice == Choice::HealAll).then(|| say!(language, "The network is healed."));
    };
    Some(match (choice, node == NodeName::Coordinator) {
        (Choice::Crash(_), true) => say!(language, "The coordinator is down."),
        (Choice::Crash(_), false) => say!(language, "{node} is down."),
        (Choice::Pause(_), true) => say!(language, "The coordinator is paused."),
        (Choice::Pause(_), false) => say!(language, "{node} is paused."),
        (Choice::Restart(_) | Choice::Resume(_), true) => {
            say!(language, "The coordinator is back.")
        }
        (Choice::Restart(_) | Choice::Resume(_), false) => say!(language, "{node} is back."),
        (Choice::Partition(sides), true) if sides[0].len() == 1 => {
            say!(language, "The coordinator is cut off.")
        }
        (Choice::Partition(sides), false) if sides[0].len() == 1 => {
            say!(language, "{node} is cut off.")
        }
        (Choice::Partition(_), _) => say!(language, "The network is partitioned."),
        (Choice::Cut { .. }, _) if moved.choices.len() == 1 => say!(language, "The link is cut."),
        (Choice::Cut { .. }, _) => say!(language, "The links are cut."),
        (Choice::Heal { .. }, _) => say!(language, "The link is healed."),
        (Choice::StopLying(_), _) => say!(language, "{node} has stopped lying."),
        _ => return None,
    })
}

/// Answers a partition that cuts one client off, if that is the move.
pub(crate) fn lone_client(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let [Choice::Partition(sides)] = moved.choices else { return None };
    let [client] = sides.first()?[..] else { return None };
    let client = moved.session.names().name(client);
    let is_lone = matches!(client, NodeName::Client(_))
        && moved.now.cuts.iter().all(|it| it.0 == client || it.1 == client);
    is_lone.then(|| {
        Answer::result(say!(language, "{client} is cut off, so its requests get no answer."))
    })
}

/// Says what a client can do after a fault of its own or its end, if that is the move.
pub(crate) fn of_client(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (Choice::Crash(node) | Choice::Pause(node) | Choice::Restart(node) | Choice::Resume(node)) =
        *moved.choices.last()?
    else {
        return None;
    };
    let names = moved.session.names();
    let NodeName::Client(_) = names.name(node) else { return None };
    let fault = || moved.fault_between(node, NodeSet::first(names.servers).iter());
    Some(Answer::result(match moved.is_repair() {
        true if let Some(fault) = fault() => {
            let can_send = !fault.concerns(node);
            let effect = can_send.then(|| say!(language, "It can send requests again."));
            sentences([effect.unwrap_or_default(), fault.stated(language, names)])
        }
        true => say!(language, "It reaches every server, and can send requests again."),
        false => say!(language, "The servers do not need it, and keep their state."),
    }))
}

/// Gives a server's reason for refusing the instruction of a move.
pub(crate) fn refusal(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let [Choice::Instruct { .. }] = moved.choices else { return None };
    let (names, events) = (moved.session.names(), moved.last.first_events());
    let event =
        events.iter().find(|it| matches!(it.what, EventKind::Noted(TraceEvent::Unwilling { .. })));
    let event =
        event.or_else(|| events.iter().find(|it| matches!(it.what, EventKind::Ignored(..))))?;
    let needs_commit = matches!(
        event.what,
        EventKind::Noted(TraceEvent::Unwilling { reason: Unwillingness::NothingCommitted })
    );
    let advice = needs_commit.then(|| say!(language, "Write a value first."));
    Some(Answer::result(sentences([language.event(names, event)?, advice.unwrap_or_default()])))
}

/// Says which timer a move has made expire, and what its node has done about that.
pub(crate) fn timeout(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let [choice @ Choice::Fire { node, timer }] = moved.choices else { return None };
    let (names, events) = (moved.session.names(), moved.last.first_events());
    let is_over = moved.elapsed_us()
        > moved.session.config().sync_max_us + 2 * moved.session.network().delay_max_us;
    let reply = moved.find(|event, note| {
        let is_reply = match *note {
            TraceEvent::RefusedPreVote { candidate, .. } => candidate == *node,
            TraceEvent::BecameLeader { .. } => event.node == *node,
            _ => false,
        };
        is_reply.then(|| language.event(names, event))?
    });
    let mut notes = events.iter().rev().filter(|it| matches!(it.what, EventKind::Noted(_)));
    let effect =
        reply.or_else(|| notes.find_map(|it| language.event(names, it))).unwrap_or_else(|| {
            let reached = moved.last.aftermath.borrow_mut().reached(moved.session);
            let peers =
                language.list(&Vec::from_iter(reached.iter().map(|it| called(names.name(it)))));
            let fault = moved.obstacle(*node).map(|it| it.stated(language, names));
            match (peers.is_empty(), fault) {
                (false, fault) => sentences([
                    say!(language, "It reaches {peers} ahead of time."),
                    fault.unwrap_or_default(),
                ]),
                (true, Some(fault)) => fault,
                (true, None) if is_over => say!(language, "No other node has heard of that."),
                (true, None) => String::new(),
            }
        });
    let timer = Timer::ALL.iter().find(|it| it.number() == *timer && !names.has_named_timers);
    let cause = timer.map_or_else(
        || language.choice(names, choice),
        |timer| {
            let (node, timer) = (called(names.name(*node)), language.timer(*timer));
            say!(language, "{node}'s {timer} expires.")
        },
    );
    Some(Answer::result(effect).after(cause).once(is_over))
}

/// Formats the sum of the jumps of a node's clock up to the cursor, unless it is zero.
pub(crate) fn clock_offset(run: &Run, language: Language, id: NodeId) -> Option<String> {
    let jumps = run.applied().iter().filter_map(|(_, choice)| match choice {
        Choice::ClockJump { node, by_us } if *node == id => Some(*by_us),
        _ => None,
    });
    let sum_us = jumps.fold(0, i64::saturating_add);
    let sign = if sum_us < 0 { '−' } else { '+' };
    (sum_us != 0).then(|| format!("{sign}{}", language.duration(sum_us.unsigned_abs())))
}
