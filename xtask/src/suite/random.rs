//! Runs all labs with random faults.
//!
//! A false alarm that is found gets fixed, and the count is then repeated on other seeds. These
//! runs of `lockstep random` had none:
//!
//! | Lab | `--from` | `--seeds` |
//! | --- | --- | --- |
//! | `raft` | 54000000 | 20000 |
//! | `queue` | 108800000 | 20000 |
//! | `system` | 108200000 | 5000 |
//! | `system`, with `--rush` | 53000000 | 1640 |
//! | `broadcast` | 53000000 | 100000 |
//! | Each other lab | 53000000 | 20000 |
//!
//! In 20,000 runs of `system` from 53000000, `shop_recovers` holds in 84 % (target: 80 %), and
//! `shipped_in_time` in 30 %. With `--lab pbft --liars 2 --from 1`, honest replicas disagree in 38
//! of 1,000 runs (target: at least one).
//!
//! With `--from 1 --bug all`, the hardest bug takes 1,300 seeds in `raft`, 1,219 in `pbft`, 384 in
//! `quorums`, 229 in `locks`, 99 in `commit`, 93 in `broadcast`, 87 in `paxos`, 57 in `queue`, and
//! at most 8 in each other lab.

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
