//! Puts the events on one axis, on which none precedes its causes.
//!
//! An event's causes are the earlier events of its node, the sending of a message that arrives, and
//! the election of a leader that the node learns of.

use std::collections::BTreeMap;

use super::Timed;
use super::clocks::{self, Demands};
use super::leaders::is_leader;
use super::messages::Pair;
use crate::summary::Lane;
use crate::time::MAX_TIME_US;
use crate::trace::{Event, EventKind};

/// Orders the events, and notes on each lane how far its times were moved.
pub(super) fn of(events: &[Event], pairs: &[Pair], lanes: &mut [Lane]) -> Vec<Timed> {
    let causes = causes(events, pairs);
    let mut demands = Demands::new();
    for (effect, cause) in events.iter().zip(&causes) {
        let Some(cause) = cause.map(|index| &events[index]).filter(|it| it.node != effect.node)
        else {
            continue;
        };
        let latest_us = effect.time_us + u64::from(effect.resolution_us) - 1;
        let early_us = cause.time_us.cast_signed() - latest_us.cast_signed();
        let least_us = demands.entry((cause.node, effect.node)).or_insert(early_us);
        *least_us = early_us.max(*least_us);
    }
    for (shift_us, lane) in clocks::shifts_us(lanes.len(), &demands).into_iter().zip(&mut *lanes) {
        lane.shift_us = shift_us;
    }
    let mut order = by_cause(events, &causes, lanes);
    order.sort_by_key(|timed| timed.time_us);
    order
}

/// Finds each event's cause on another node, if it has one.
fn causes(events: &[Event], pairs: &[Pair]) -> Vec<Option<usize>> {
    let mut causes = vec![None; events.len()];
    pairs.iter().for_each(|(sent, ended)| causes[*ended] = Some(*sent));
    let mut elections = BTreeMap::new();
    for (index, event) in events.iter().enumerate() {
        if let EventKind::State { name, term: Some(term), is_earlier: false, .. } = &event.what
            && is_leader(name)
        {
            let first = elections.entry((event.node, *term)).or_insert(index);
            *first = std::cmp::min_by_key(*first, index, |index| events[*index].time_us);
        }
    }
    for (cause, event) in causes.iter_mut().zip(events) {
        if let EventKind::Follows { leader, term, is_earlier: false } = event.what {
            *cause = elections.get(&(leader, term)).copied();
        }
    }
    causes
}

/// Lists the events so that each follows its causes, and delays those that are still too early.
fn by_cause(events: &[Event], causes: &[Option<usize>], lanes: &mut [Lane]) -> Vec<Timed> {
    // Each node's events, the next one last.
    let mut queues = vec![Vec::new(); lanes.len()];
    events.iter().enumerate().rev().for_each(|(index, event)| queues[event.node].push(index));
    for queue in &mut queues {
        queue.sort_by_key(|index| std::cmp::Reverse(events[*index].time_us));
    }
    let (mut times_us, mut last_us) = (vec![None; events.len()], vec![0; lanes.len()]);
    let mut order = Vec::with_capacity(events.len());
    // The nodes that wait for the one after them to reach a cause.
    let (mut stack, mut is_waiting) = (Vec::new(), vec![false; lanes.len()]);
    for first in 0..lanes.len() {
        while let Some(&wanted) = queues[first].last() {
            stack.push((first, wanted));
            while let Some(&(node, wanted)) = stack.last() {
                is_waiting[node] = times_us[wanted].is_none();
                let Some(&index) = queues[node].last().filter(|_| is_waiting[node]) else {
                    stack.pop();
                    continue;
                };
                // A cause on a node that waits itself closes a cycle, so it cannot be a true one.
                let open = causes[index]
                    .filter(|it| times_us[*it].is_none() && !is_waiting[events[*it].node]);
                if let Some(cause) = open {
                    stack.push((events[cause].node, cause));
                    continue;
                }
                let (event, lane) = (&events[index], &mut lanes[node]);
                let own_us = event.time_us.saturating_add_signed(lane.shift_us).min(MAX_TIME_US);
                let cause_us = causes[index].and_then(|cause| times_us[cause]).unwrap_or(0);
                let time_us = own_us.max(cause_us).max(last_us[node]);
                let delay_us =
                    (time_us - own_us).saturating_sub(u64::from(event.resolution_us) - 1);
                lane.delay_us = lane.delay_us.max(delay_us);
                (times_us[index], last_us[node]) = (Some(time_us), time_us);
                order.push(Timed { index, time_us });
                queues[node].pop();
            }
        }
    }
    order
}
