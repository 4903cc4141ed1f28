//! Former kernel behaviour, kept so that saved runs replay. See [`rules`](super::rules).

use super::rules::Old;

/// A kernel rule of an earlier engine version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// Processes were not notified of settings changes. A running timer kept its old deadline, so a
    /// timeout lowered from a minute to half a second still took a minute.
    SettingsUnheard,
    /// After the manual mode, an overdue timer started again with the time from its start to its
    /// expiry. A change of the clock moves an overdue expiry to the present, so a timer of 0.2 s
    /// could take as long as the mode had lasted.
    ClocksStretchTimers,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::SettingsUnheard => 1,
            Self::ClocksStretchTimers => 6,
        }
    }
}
