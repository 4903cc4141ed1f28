//! Runs all labs with random faults.
//!
//! A false alarm that is found gets fixed, and the count is then repeated on other seeds.
//!
//! Row `lockstep random` of `measurements`: Runs without a false alarm: 20,000 of `raft` from seed
//! 54000000, 20,000 of `queue` from 108800000, and 5,000 of `system` from 108200000. From 53000000,
//! there are 1,640 of `system` with `--rush`, 100,000 of `broadcast`, and 20,000 of each other lab.
//! Row `lockstep random` of `measurements`: In 20,000 runs of `system` from seed 53000000,
//! `shop_recovers` holds in 84 % (target: 80 %), and `shipped_in_time` in 30 %.
//! Row `lockstep random` of `measurements`: With `--lab pbft --liars 2 --from 1`, honest replicas
//! disagree in 38 of 1,000 runs (target: at least one).
//! Row `lockstep random` of `measurements`: Seeds until `--from 1 --bug all` detects a lab's
//! hardest planted bug (target: 10,000): `raft` 1,300, `pbft` 1,219, `quorums` 384, `locks` 229,
//! `commit` 99, `broadcast` 93, `paxos` 87, `queue` 57. Each other lab takes at most 8.

use super::Extent;
use crate::command_line::Build;
use crate::shell::{self, command};
use anyhow::Result;

/// Tries random runs of all labs in turn. Without a planted bug no check may fail, even with
/// `--wild`, `--liars` or `--rush`. A run that fails is printed as a link.
///
/// The Rust tests detect each planted bug from fixed seeds. `--all` does so here from fresh ones.
pub(super) fn check(extent: Extent) -> Result<()> {
    let runs: &[&str] = match extent {
        Extent::Sample => &["--seeds 3000", "--wild --seeds 1600", "--liars 2 --seeds 300"],
        Extent::Whole { .. } => &[
            "--seeds 300000",
            "--wild --seeds 160000",
            "--liars 2 --seeds 30000",
            "--lab system --rush --seeds 2000",
            "--bug all",
        ],
    };
    for options in runs {
        let mut lockstep = command(Build::Tests.program()?)?;
        lockstep.args(["random", "--from", &extent.first_seed().to_string()]);
        shell::run_watched(lockstep.args(options.split(' ')), is_finding)?;
    }
    Ok(())
}

/// Tells whether an output line of the random runs reports a problem: a violation, with its seed,
/// check and link, or a planted bug that no check detected.
fn is_finding(line: &str) -> bool {
    let says = |what: &str| line.contains(what);
    says(r#""type":"conviction""#) || says(r#""type":"bug""#) && says(r#""check":null"#)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_random_runs_find_is_told_at_the_end() {
        assert!(is_finding(r##"{"check":"data_value","link":"#A","seed":7,"type":"conviction"}"##));
        assert!(is_finding(r#"{"bug":"vote_twice","check":null,"seeds":null,"type":"bug"}"#));
        assert!(!is_finding(r#"{"bug":"vote_twice","check":"election_safety","type":"bug"}"#));
        assert!(!is_finding(r#"{"seeds":7,"type":"progress"}"#));
    }
}
