//! Playback speeds, from a thousandth of real time to a hundred times real time.

/// The speed at each stop of the slider, in thousandths of real time.
const STOPS: [u32; 16] =
    [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];

/// A stop of the speed slider, whose scale is logarithmic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(u8);

impl Default for Speed {
    /// Returns a tenth of real time, at which an election of about 200 ms can be watched.
    fn default() -> Self {
        Self(6)
    }
}

impl Speed {
    pub const LAST: u8 = 15;

    /// Creates a speed from a stop, which is capped at [`Self::LAST`].
    #[must_use]
    pub fn new(stop: u8) -> Self {
        Self(stop.min(Self::LAST))
    }

    #[must_use]
    pub const fn stop(self) -> u8 {
        self.0
    }

    /// Returns the speed that is `stops` faster, or slower if negative.
    #[must_use]
    pub fn changed(self, stops: i8) -> Self {
        Self::new(self.0.saturating_add_signed(stops))
    }

    /// Returns the stop whose ratio to a factor of real time is closest to 1.
    #[must_use]
    pub fn near(factor: f64) -> Self {
        // The boundary between two stops is their geometric mean.
        let faster = |stop: &u8| {
            let [low, high] = [*stop, stop + 1].map(|stop| Self(stop).microseconds_a_millisecond());
            factor * 1_000.0 > (low * high).sqrt()
        };
        Self::new(u8::try_from((0..Self::LAST).take_while(faster).count()).unwrap_or(0))
    }

    /// Returns the simulated microseconds per real millisecond.
    #[must_use]
    pub fn microseconds_a_millisecond(self) -> f64 {
        f64::from(self.thousandths())
    }

    /// Returns whether single events can be followed at this speed.
    #[must_use]
    pub const fn can_be_read(self) -> bool {
        self.thousandths() <= 100
    }

    /// Returns whether a listener can follow the run, which is up to real time.
    #[must_use]
    pub const fn can_be_heard(self) -> bool {
        self.thousandths() <= 1_000
    }

    const fn thousandths(self) -> u32 {
        STOPS[self.0 as usize]
    }

    /// Formats the speed, such as `0.001×` or `20×`.
    #[must_use]
    pub fn text(self) -> String {
        factor(self.thousandths())
    }

    /// Returns the speed in thousandths of the default.
    pub(crate) fn thousandths_of_default(self) -> u32 {
        self.thousandths() * 1_000 / Self::default().thousandths()
    }
}

/// Formats a factor that is given in thousandths.
pub(crate) fn factor(thousandths: u32) -> String {
    let (whole, rest) = (thousandths / 1_000, thousandths % 1_000);
    if rest == 0 {
        return format!("{whole}×");
    }
    let decimals = format!("{rest:03}");
    format!("{whole}.{}×", decimals.trim_end_matches('0'))
}

/// The playback speed of a story.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tempo {
    /// Slow enough to follow each message.
    #[default]
    Usual,
    Half,
    Quarter,
}

impl Tempo {
    #[must_use]
    pub const fn slower(self) -> Self {
        match self {
            Self::Usual => Self::Half,
            Self::Half | Self::Quarter => Self::Quarter,
        }
    }

    #[must_use]
    pub const fn faster(self) -> Self {
        match self {
            Self::Usual | Self::Half => Self::Usual,
            Self::Quarter => Self::Half,
        }
    }

    /// Returns the factor relative to the default tempo.
    #[must_use]
    pub const fn share(self) -> f64 {
        match self {
            Self::Usual => 1.0,
            Self::Half => 0.5,
            Self::Quarter => 0.25,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slider_spans_five_decades() {
        assert_eq!(Speed::new(0).text(), "0.001×");
        assert_eq!(Speed::default().text(), "0.1×");
        assert_eq!(Speed::new(200).text(), "100×");
    }

    #[test]
    fn the_nearest_stop_is_found_by_ratio() {
        let near = [0.0, 0.1, 0.14, 0.15, 1.0, 1e9].map(|factor| Speed::near(factor).text());
        assert_eq!(near, ["0.001×", "0.1×", "0.1×", "0.2×", "1×", "100×"]);
    }

    #[test]
    fn faster_and_slower_stop_at_the_ends() {
        assert_eq!(Speed::new(0).changed(-1), Speed::new(0));
        assert_eq!(Speed::new(Speed::LAST).changed(1), Speed::new(Speed::LAST));
        assert_eq!(Speed::new(4).changed(2), Speed::new(6));
    }

    #[test]
    fn real_time_is_a_thousand_microseconds_a_millisecond() {
        let real = (0..=Speed::LAST).map(Speed::new).find(|speed| speed.text() == "1×");
        let real = real.expect("real time is a stop");
        assert!((real.microseconds_a_millisecond() - 1_000.0).abs() < f64::EPSILON);
    }
}
