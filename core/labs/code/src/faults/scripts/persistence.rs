//! The scripts of part C: crashes, and messages that come late (Raft, figure 2).

use lockstep_framework::lab::Choice;
use lockstep_kernel::time::{MILLISECOND_US as MS, SECOND_US};

use super::{Script, Stage, script};

pub(super) const SCRIPTS: &[Script] = &[
    script(3, power_failures),
    script(3, only_holder),
    script(3, second_vote),
    script(3, late_call),
    script(3, late_reply),
    script(3, far_apart),
];

/// The time in which a leader has sent a new entry, even if it waits for its next heartbeat.
const SENDING_US: u64 = 220 * MS;

/// Row `14` of `go-scripts`: Part C: restarts all servers at once, and then the leader alone.
fn power_failures(stage: &mut Stage<'_, '_>) -> Option<()> {
    stage.agree(2)?;
    stage.reboot(stage.all().iter())?;
    let leader = stage.agree(1)?;
    stage.reboot([leader])?;
    stage.agree(1)?;
    stage.reboot(stage.all().iter())?;
    stage.agree(1).map(drop)
}

/// Row `15` of `go-scripts`: Part C: leaves committed entries on only one running server, which has
/// just restarted: first on the follower, and then on the leader.
fn only_holder(stage: &mut Stage<'_, '_>) -> Option<()> {
    for is_leader_kept in [false, true] {
        let leader = stage.agree(1)?;
        let [absent, follower] = stage.others(leader);
        stage.cut_off(&[absent]);
        stage.agree(2)?;
        let [kept, down] = if is_leader_kept { [leader, follower] } else { [follower, leader] };
        stage.act(Choice::Crash(down));
        stage.reboot([kept])?;
        stage.heal();
        stage.stand(absent, kept)?;
        stage.agree(1)?;
        stage.act(Choice::Restart(down));
    }
    stage.agree(1).map(drop)
}

/// Row `16` of `go-scripts`: Part C: asks a server for its vote by two candidates of one term, with
/// a restart in between (§5.2).
fn second_vote(stage: &mut Stage<'_, '_>) -> Option<()> {
    let (mut held, mut candidates) = (Vec::new(), Vec::new());
    stage.all().iter().take(2).for_each(|node| stage.faults.fire(stage.run, node, None, MS));
    stage.until(5 * SECOND_US, |stage| {
        for id in stage.in_flight(true) {
            stage.act(Choice::Hold(id));
            held.push(id);
            candidates.extend(Some(id.from).filter(|from| !candidates.contains(from)));
        }
        candidates.len() > 1
    })?;
    let [first, second, ..] = candidates[..] else { return None };
    let voter = stage.all().without(first).without(second).iter().next()?;
    // The rest of the second candidate's calls may leave a moment later.
    held.extend(stage.hold((second, voter), true, 2 * MS)?);
    let to_voter = |from| held.iter().copied().filter(move |id| (id.from, id.to) == (from, voter));
    stage.act(Choice::Cut { from: first, to: second, both_ways: true });
    stage.deliver(to_voter(first));
    stage.until(10 * MS, |stage| !stage.in_flight(false).is_empty())?;
    stage.reboot([voter])?;
    stage.deliver(to_voter(second));
    stage.wait(100 * MS)?;
    stage.heal();
    stage.deliver(held.iter().copied().filter(|id| id.to != voter));
    stage.agree(1).map(drop)
}

/// Row `17` of `go-scripts`: Part C: gives a follower an old call after newer ones, just before the
/// leader is cut off. Only a conflict may remove entries (§5.3).
fn late_call(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(1)?;
    let [absent, follower] = stage.others(leader);
    stage.cut_off(&[absent]);
    stage.offer(leader, 1)?;
    let held = stage.hold((leader, follower), true, SENDING_US)?;
    stage.agree(2)?;
    stage.deliver(held.into_iter().rev());
    stage.wait(1)?;
    stage.cut_off(&[leader]);
    stage.agree(1)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Row `18` of `go-scripts`: Part C: gives a leader replies to old calls after its log has grown.
/// They say nothing of the new entries, which the next leader overwrites.
fn late_reply(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(1)?;
    let [absent, follower] = stage.others(leader);
    stage.cut_off(&[absent]);
    stage.offer(leader, 1)?;
    let held = stage.hold((follower, leader), false, SENDING_US)?;
    stage.act(Choice::Cut { from: leader, to: follower, both_ways: false });
    stage.offer(leader, 2)?;
    stage.deliver(held);
    stage.wait(SENDING_US)?;
    stage.cut_off(&[leader]);
    stage.agree(1)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Row `19` of `go-scripts`: Part C: makes a new leader find where a log that is far from its own
/// begins to differ (§5.3).
fn far_apart(stage: &mut Stage<'_, '_>) -> Option<()> {
    let first = stage.agree(1)?;
    stage.cut_off(&[first]);
    stage.offer(first, 120)?;
    let second = stage.agree(200)?;
    stage.cut_off(&[second]);
    stage.agree(1).map(drop)
}
