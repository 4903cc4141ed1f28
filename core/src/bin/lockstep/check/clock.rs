//! How `lockstep check` prints the times of a history: as numbers, or as dates and times in UTC
//! where they count microseconds since 1970.

use lockstep_core::recording::time::{DATES_US, DAY_US, Scale, date};

/// The way to print the times of one report.
#[derive(Clone, Copy)]
pub(super) struct Clock {
    /// The day since 1970 that the report's first line names; `None` if times are plain numbers.
    day: Option<u64>,
}

impl Clock {
    /// Chooses the way by the first time of a report.
    pub(super) fn starting_at(time: u64) -> Self {
        Self { day: DATES_US.contains(&time).then_some(time / DAY_US) }
    }

    /// Returns the date of the first time, if times are dates.
    pub(super) fn date(self) -> Option<String> {
        self.day.map(|day| date(day * DAY_US))
    }

    /// Formats a time. It has a date only if that is not the date of the first time.
    pub(super) fn format(self, time: u64) -> String {
        let day = time / DAY_US;
        // Programs write a huge number for "never".
        let Some(first) = self.day.filter(|_| DATES_US.contains(&time)) else {
            return time.to_string();
        };
        let date = if day == first { String::new() } else { format!("{} ", date(time)) };
        date + &Scale::Dates.number(time, 6)
    }
}
