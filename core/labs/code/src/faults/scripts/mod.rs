//! The short runs with which each part of a course's lab begins.
//!
//! Each sets up one situation of the Raft paper (Ongaro and Ousterhout 2014), and then lets the
//! servers agree. So a broken rule shows in what they apply, and no script reads a log.

mod elections;
mod log;
mod persistence;
mod snapshots;

use lockstep_framework::lab::faults::LabRun;

use super::Faults;
use super::stage::Stage;
use crate::Part;

/// A number of servers, and what happens to them.
#[derive(Clone, Copy)]
pub(crate) struct Script {
    pub(crate) servers: u8,
    play: fn(&mut Stage<'_, '_>) -> Option<()>,
}

const fn script(servers: u8, play: fn(&mut Stage<'_, '_>) -> Option<()>) -> Script {
    Script { servers, play }
}

const OF_PARTS: [&[Script]; Part::ALL.len()] =
    [elections::SCRIPTS, log::SCRIPTS, persistence::SCRIPTS, snapshots::SCRIPTS];

/// The number of each part's scripts. As a constant, it keeps their code out of the page.
pub(crate) const COUNTS: [usize; Part::ALL.len()] =
    [OF_PARTS[0].len(), OF_PARTS[1].len(), OF_PARTS[2].len(), OF_PARTS[3].len()];

impl Script {
    /// Returns the script of a seed, unless its run is a random one.
    pub(crate) fn of_seed(seed: u64) -> Option<Self> {
        let (part, number) = Part::of_seed(seed);
        OF_PARTS[part as usize].get(number).copied()
    }

    pub(crate) fn play(self, faults: &mut Faults<'_>, run: &mut LabRun) {
        // A step may have waited in vain while a fault excused that.
        if (self.play)(&mut Stage { faults, run }).is_none() {
            faults.finish(run);
        }
    }
}
