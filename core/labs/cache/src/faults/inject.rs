//! The cache lab's own random requests and faults.
//!
//! Uniformly random faults would mostly hit nodes that hold no line. So these faults target a
//! line's owner or sharers, as the Raft lab's faults target the leader.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::{LabRun as Run, Nemesis};
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use super::{ASK, CRASH_HOME, CRASH_OWNER, CUT_OFF, NAP};
use crate::CacheConfig;
use crate::ext::*;
use crate::protocol::address::{Address, Line};
use crate::protocol::node::CacheNode;
use crate::protocol::operation::Operation;
use crate::protocol::state::CacheState;

/// The largest value written. Values are few, so that a word often returns to an earlier value.
const VALUES: u64 = 6;
/// The longest pause of a cache without leases, in microseconds.
const LONGEST_NAP_US: u64 = 200 * MILLISECOND_US;

/// Returns the cache on `node`, if it has one.
fn cache(run: &Run, node: NodeId) -> Option<&CacheNode> {
    run.world.node(node).process.cache_node()?.cache()
}

/// Injects one of the faults specific to this lab.
pub(super) fn inject(nemesis: &mut Nemesis, run: &mut Run, fault: u8) {
    let Some(config) = nemesis.profile.config.cache().cloned() else { return };
    match fault {
        ASK => ask(nemesis, run, &config),
        CRASH_OWNER => {
            if let Some((node, _)) = holder(nemesis, run, &config, CacheState::may_write) {
                nemesis.crash(run, node);
            }
        }
        CRASH_HOME => {
            let names = config.names();
            let homes = u8::from(config.is_bus()) + names.homes;
            let home = NodeId(config.caches + config.gap + nemesis.rng.small(0, homes - 1));
            let home = config.placement().node_of(home);
            nemesis.act(run, Choice::Crash(home));
            nemesis.passes(run, Choice::Restart(home));
        }
        CUT_OFF => cut_off(nemesis, run, &config),
        NAP => {
            let Some((node, _)) = holder(nemesis, run, &config, CacheState::may_read) else {
                return;
            };
            let lease_us = config.features.lease_us;
            let asleep_us = if lease_us > 0 {
                nemesis.rng.between(lease_us / 2, lease_us * 3 / 2)
            } else {
                nemesis.rng.scale(MILLISECOND_US, LONGEST_NAP_US)
            };
            nemesis.act(run, Choice::Pause(node));
            nemesis.later(run, asleep_us, Choice::Resume(node));
        }
        _ => nemesis.set_own(run),
    }
}

/// Picks a random cache that is up, and a line of it whose state satisfies `is_so`.
pub(super) fn holder(
    nemesis: &mut Nemesis,
    run: &Run,
    config: &CacheConfig,
    is_so: impl Fn(CacheState) -> bool,
) -> Option<(NodeId, Line)> {
    let up = |node: &NodeId| run.world.node(*node).up;
    let held = (0..config.caches).map(NodeId).filter(up).flat_map(|node| {
        let lines = cache(run, node).map_or(&[][..], |cache| cache.controller().lines());
        let held = (0..).map(Line).zip(lines).filter(|(_, copy)| is_so(copy.state));
        held.map(move |(line, _)| (node, line)).collect::<Vec<_>>()
    });
    let held: Vec<(NodeId, Line)> = held.collect();
    if held.is_empty() { None } else { Some(nemesis.rng.pick(&held)) }
}

/// Cuts a cache that holds a copy off from its home, in one or both directions, or isolates it.
fn cut_off(nemesis: &mut Nemesis, run: &mut Run, config: &CacheConfig) {
    let Some((node, line)) = holder(nemesis, run, config, CacheState::may_read) else { return };
    let Some(watch) = run.monitor.cache() else { return };
    let home = config.placement().node_of(watch.checks.home_of(line));
    if home == node || nemesis.rng.once_in(2) {
        let others = (0..nemesis.nodes()).map(NodeId).filter(|other| *other != node).collect();
        nemesis.fall_apart(run, vec![node], others);
        return;
    }
    let both_ways = nemesis.rng.once_in(2);
    let (from, to) = if nemesis.rng.once_in(2) { (node, home) } else { (home, node) };
    nemesis.act(run, Choice::Cut { from, to, both_ways });
    nemesis.passes(run, Choice::Heal { from, to, both_ways });
}

/// Gives random operations to one to four processors, mostly on the same line.
fn ask(nemesis: &mut Nemesis, run: &mut Run, config: &CacheConfig) {
    let mut line = Line(nemesis.rng.small(0, config.lines - 1));
    for _ in 0..nemesis.rng.between(1, 4) {
        if nemesis.rng.once_in(4) {
            line = Line(nemesis.rng.small(0, config.lines - 1));
        }
        let node = NodeId(nemesis.rng.small(0, config.caches - 1));
        let word = nemesis.rng.small(0, config.words - 1);
        let operation = operation(nemesis, run, node, Address { line, word });
        nemesis.act(run, Choice::Operate { node, operation: AnyRequest::from(operation) });
    }
}

fn operation(nemesis: &mut Nemesis, run: &Run, node: NodeId, address: Address) -> Operation {
    let line = address.line;
    match nemesis.rng.between(0, 15) {
        0..=3 => Operation::Read(address),
        4..=7 => Operation::Write(address, value(nemesis)),
        8..=10 => {
            // Mostly expect the value that the cache holds now.
            let seen = cache(run, node)
                .map_or(0, |cache| cache.controller().line(line).words.get(address.word));
            let old = if nemesis.rng.once_in(4) { value(nemesis) } else { seen };
            Operation::CompareAndSwap(address, old, value(nemesis))
        }
        11 => Operation::Own(line),
        12 | 13 => Operation::Evict(line),
        14 => Operation::Flush(line),
        _ => Operation::Invalidate(line),
    }
}

fn value(nemesis: &mut Nemesis) -> u32 {
    u32::try_from(nemesis.rng.between(0, VALUES)).expect("few values")
}
