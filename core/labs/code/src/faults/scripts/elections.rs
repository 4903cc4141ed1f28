//! The scripts of part A (Raft §5.2).

use lockstep_kernel::time::SECOND_US;

use super::{Script, Stage, script};

pub(super) const SCRIPTS: &[Script] =
    &[script(3, quiet), script(3, lost_leader), script(5, changing_majorities)];

/// Row `0` of `go-scripts`: Part A: lets a leader last without any fault.
fn quiet(stage: &mut Stage<'_, '_>) -> Option<()> {
    stage.last()
}

/// Row `1` of `go-scripts`: Part A: replaces a leader that is cut off, lets it return, and then
/// leaves each server alone.
fn lost_leader(stage: &mut Stage<'_, '_>) -> Option<()> {
    let first = stage.elect()?;
    stage.cut_off(&[first]);
    stage.last()?;
    stage.heal();
    let second = stage.elect()?;
    // A server alone stands again and again, and must never win.
    stage.connect(&[]);
    stage.wait(2 * SECOND_US)?;
    stage.cut_off(&[second]);
    stage.elect()?;
    stage.heal();
    stage.elect().map(drop)
}

/// Row `2` of `go-scripts`: Part A: cuts off each leader, together with one follower or with none.
/// Two of five are no majority.
fn changing_majorities(stage: &mut Stage<'_, '_>) -> Option<()> {
    for round in 0..4 {
        let leader = stage.elect()?;
        let [a, b, c, d] = stage.others(leader);
        if round % 2 == 0 {
            stage.connect(&[&[a, b, c], &[leader, d]]);
        } else {
            stage.connect(&[&[leader, a, b], &[c, d]]);
            stage.wait(2 * SECOND_US)?;
        }
        stage.elect()?;
        stage.heal();
    }
    stage.elect().map(drop)
}
