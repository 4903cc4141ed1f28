//! The scripts of part B (Raft §5.3 and §5.4).

use lockstep_kernel::time::{MILLISECOND_US as MS, SECOND_US};

use super::{Script, Stage, script};

pub(super) const SCRIPTS: &[Script] = &[
    script(3, quiet),
    script(3, long_tail),
    script(3, short_log),
    script(3, figure_8),
    script(5, figure_7),
];

/// Row `6` of `go-scripts`: Part B: offers commands to all servers without any fault, and then
/// leaves them idle.
fn quiet(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(1)?;
    stage.agree(1)?;
    for follower in stage.others::<2>(leader) {
        stage.offer(follower, 1)?;
    }
    stage.agree(5)?;
    stage.wait(2_200 * MS)?;
    stage.agree(1).map(drop)
}

/// Row `7` of `go-scripts`: Part B: lets a cut-off leader return with a log that is longer but
/// older. It must not win (§5.4.1).
fn long_tail(stage: &mut Stage<'_, '_>) -> Option<()> {
    let first = stage.agree(1)?;
    stage.cut_off(&[first]);
    stage.offer(first, 20)?;
    let second = stage.agree(3)?;
    stage.cut_off(&[second]);
    stage.stand(first, stage.all().without(first).without(second).iter().next()?)?;
    stage.agree(1)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Row `8` of `go-scripts`: Part B: lets a follower stand that has missed entries of its last term.
/// It must not win (§5.4.1).
fn short_log(stage: &mut Stage<'_, '_>) -> Option<()> {
    let leader = stage.agree(1)?;
    let [absent, present] = stage.others(leader);
    stage.cut_off(&[absent]);
    stage.agree(3)?;
    stage.cut_off(&[leader]);
    stage.stand(absent, present)?;
    stage.agree(1)?;
    stage.heal();
    // A leader that returns at once has a tail which the next leader's commit index covers.
    let leader = stage.agree(1)?;
    stage.cut_off(&[leader]);
    stage.offer(leader, 4)?;
    stage.agree(3)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Row `9` of `go-scripts`: Part B: puts an earlier term's entry on a majority, and then overwrites
/// it (§5.4.2, figure 8).
fn figure_8(stage: &mut Stage<'_, '_>) -> Option<()> {
    let first = stage.agree(1)?;
    stage.cut_off(&[first]);
    stage.offer(first, 1)?;
    let second = stage.elect()?;
    stage.connect(&[]);
    stage.offer(second, 1)?;
    // The third server lacks both entries, so each of the two wins with its vote.
    stage.cut_off(&[second]);
    stage.elect()?;
    stage.wait(SECOND_US)?;
    stage.cut_off(&[first]);
    stage.agree(1)?;
    stage.heal();
    stage.agree(1).map(drop)
}

/// Row `10` of `go-scripts`: Part B: leaves leader after leader with one follower and new entries,
/// so that the logs miss entries and have extra ones of several terms (§5.3, figure 7).
fn figure_7(stage: &mut Stage<'_, '_>) -> Option<()> {
    let mut leader = stage.agree(1)?;
    for tail in [6, 3, 8] {
        let [a, b, c, companion] = stage.others(leader);
        stage.connect(&[&[a, b, c], &[leader, companion]]);
        stage.offer(leader, tail)?;
        leader = stage.agree(4)?;
    }
    stage.heal();
    stage.agree(1).map(drop)
}
