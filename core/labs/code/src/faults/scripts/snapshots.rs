//! The scripts of part D (Raft §7).
//!
//! The adapter takes a snapshot after every seventh entry, and needs 120 ms for it. That is longer
//! than the course's service takes, so that a leader's snapshot can arrive in between.

use lockstep_framework::lab::Choice;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US as MS;

use super::{Script, Stage, script};

pub(super) const SCRIPTS: &[Script] = &[
    script(3, growing_log),
    script(5, behind_a_snapshot),
    script(3, overtaken_tail),
    script(3, late_snapshot),
    script(3, busy_service),
];

/// A time in which a leader sends a heartbeat. The course allows ten in a second.
const HEARTBEAT_US: u64 = 110 * MS;

/// Row `26` of `go-scripts`: Part D: fills the log without any fault, and then restarts all servers
/// twice. The second start needs a snapshot that later saves have kept.
fn growing_log(stage: &mut Stage<'_, '_>) -> Option<()> {
    for _ in 0..22 {
        stage.agree(5)?;
    }
    stage.agree(3)?;
    for _ in 0..2 {
        stage.reboot(stage.all().iter())?;
        stage.agree(1)?;
    }
    Some(())
}

/// Row `27` of `go-scripts`: Part D: leaves two followers behind a snapshot. One gets it from the
/// leader, restarts with it, and then stands to pass it on to the other.
fn behind_a_snapshot(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(1)?;
    let [early, late, rival, _] = stage.others(leader);
    stage.cut_off(&[early, late]);
    stage.agree(14)?;
    stage.cut_off(&[late]);
    stage.agree(1)?;
    stage.reboot([early])?;
    stage.agree(1)?;
    stage.connect(&[&[early, late, rival]]);
    stage.stand(early, rival)?;
    stage.agree(1)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Row `28` of `go-scripts`: Part D: lets a cut-off leader return with a tail that reaches beyond
/// the new leader's snapshot, and then a follower that was down while the snapshots were taken.
fn overtaken_tail(stage: &mut Stage<'_, '_>) -> Option<()> {
    let first = stage.agree(1)?;
    stage.cut_off(&[first]);
    stage.offer(first, 20)?;
    stage.agree(13)?;
    stage.heal();
    stage.agree(1)?;
    stage.reboot([first])?;
    let leader = stage.agree(1)?;
    let [follower] = stage.others(leader);
    stage.act(Choice::Crash(follower));
    stage.agree(12)?;
    stage.act(Choice::Restart(follower));
    // The next leader's log may end with its snapshot.
    stage.cut_off(&[leader]);
    stage.agree(1)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Offers the leader these numbers of commands, and holds all its calls to a follower meanwhile.
/// Returns those. Heartbeats that were held earlier keep the follower from standing.
fn commit_without(
    stage: &mut Stage<'_, '_>,
    (leader, follower): (NodeId, NodeId),
    counts: &[u64],
) -> Option<Vec<MessageId>> {
    let (mut heartbeats, mut held) = (Vec::new(), Vec::new());
    for _ in 0..2 * counts.len() {
        heartbeats.extend(stage.hold((leader, follower), true, HEARTBEAT_US)?);
        stage.wait(HEARTBEAT_US)?;
    }
    for count in counts {
        stage.offer(leader, *count)?;
        for _ in 0..2 {
            held.extend(stage.hold((leader, follower), true, 200 * MS)?);
            stage.deliver(heartbeats.pop());
        }
    }
    stage.deliver(heartbeats);
    Some(held)
}

/// Row `29` of `go-scripts`: Part D: gives a follower entries and a snapshot that its own later
/// snapshots cover.
fn late_snapshot(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(3)?;
    let [follower] = stage.others(leader);
    let held = commit_without(stage, (leader, follower), &[5])?;
    stage.agree(10)?;
    stage.deliver(held);
    stage.agree(1)?;
    stage.reboot([follower])?;
    stage.agree(1).map(drop)
}

/// Row `30` of `go-scripts`: Part D: gives a follower entries and then snapshots in quick
/// succession, so that those come while its service is busy with a snapshot of its own.
fn busy_service(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(3)?;
    let [follower] = stage.others(leader);
    for id in commit_without(stage, (leader, follower), &[5, 5, 3])? {
        stage.deliver([id]);
        stage.wait(3 * MS)?;
    }
    stage.agree(1).map(drop)
}
