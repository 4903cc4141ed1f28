//! Typed numbers: their units, bounds and faults.
//!
//! A form keeps texts, so that a half-typed number stays as it is. Parsing uses only integers:
//! `0.5` ms is 500 µs, and a percentage becomes the nearest of the core's 2³² probabilities.

use lockstep_core::lab::Choice;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::{Field, Unit};
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::scenario::text::{scaled, unscaled};
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::network::{LinkSettings, MessageId};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::LONGEST_RUN_US;

/// A field for a number, which determines its unit and bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Blank {
    Field(Field),
    /// A setting that is a count or a time.
    Setting(AnySetting),
    /// A number that only one lab has.
    Own(Measured),
    /// The number of initial members.
    Voters,
    /// The extra delay of a message.
    DelayBy,
    /// A clock's rate, in parts per million of true time.
    ClockRate,
    /// A clock's jump; negative for backwards.
    ClockJump,
    /// The time that each sync of a slow disk takes.
    DiskSync,
}

/// The unit and the inclusive bounds of a lab's own number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measured {
    pub measure: Measure,
    pub low: i64,
    pub high: i64,
}

/// The reason why a text is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    NotANumber,
    /// The number is outside these inclusive bounds.
    OutOfBounds(i64, i64),
    /// The upper end of a range is below its lower end.
    BelowItsLower,
    /// The servers cannot be divided evenly among this many groups.
    NotDealtOut(u8),
}

/// The unit in which a number is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    Count,
    /// Microseconds, typed as milliseconds with decimals.
    Time,
    /// Whole milliseconds.
    Milliseconds,
    /// A probability in parts of 2³², typed in percent.
    Chance,
    /// Parts per million, typed in percent.
    Rate,
    /// Whole percent.
    Percent,
    /// Hundredths, typed with at most two decimals.
    Factor,
}

/// A percentage with eight decimals tells any two chances apart.
const PERCENT_DECIMALS: u32 = 8;
const WHOLE: u128 = 100 * 10_u128.pow(PERCENT_DECIMALS);

impl Measure {
    /// Returns the symbol that follows the number.
    #[must_use]
    pub const fn unit(self) -> &'static str {
        match self {
            Self::Count | Self::Factor => "",
            Self::Time | Self::Milliseconds => "ms",
            Self::Chance | Self::Rate | Self::Percent => "%",
        }
    }

    fn read(self, text: &str) -> Option<i64> {
        let text = text.trim().replace(',', ".");
        let (sign, digits) = match text.strip_prefix(['-', '−']) {
            Some(digits) => (-1, digits),
            None => (1, &*text),
        };
        let number = match self {
            Self::Count | Self::Milliseconds | Self::Percent => scaled(digits, 0)?,
            Self::Time => scaled(digits, 3)?,
            Self::Rate => scaled(digits, 4)?,
            Self::Factor => scaled(digits, 2)?,
            Self::Chance => {
                let percent = u128::from(scaled(digits, PERCENT_DECIMALS)?);
                u64::try_from(((percent << 32) + WHOLE / 2) / WHOLE).ok()?
            }
        };
        Some(i64::try_from(number).ok()? * sign)
    }

    /// Writes a number as it would be typed.
    #[must_use]
    pub fn write(self, value: i64) -> String {
        let sign = if value < 0 { "-" } else { "" };
        let value = value.unsigned_abs();
        let digits = match self {
            Self::Count | Self::Milliseconds | Self::Percent => value.to_string(),
            Self::Time => unscaled(value, 3),
            Self::Rate => unscaled(value, 4),
            Self::Factor => unscaled(value, 2),
            Self::Chance => percent(value),
        };
        format!("{sign}{digits}")
    }
}

/// Returns the shortest percentage that parses back to this many parts of 2³².
fn percent(parts: u64) -> String {
    let spelling = |decimals: u32| {
        let hundred = 100 * 10_u128.pow(decimals);
        let rounded = (u128::from(parts) * hundred + (1 << 31)) >> 32;
        unscaled(u64::try_from(rounded).unwrap_or(u64::MAX), decimals)
    };
    let reads_back = |text: &String| Measure::Chance.read(text) == i64::try_from(parts).ok();
    let mut spellings = (0..PERCENT_DECIMALS).map(spelling);
    spellings.find(reads_back).unwrap_or_else(|| spelling(PERCENT_DECIMALS))
}

impl Blank {
    /// Creates the field of a number that only one lab has.
    #[must_use]
    pub const fn within(measure: Measure, Bounds { low, high }: Bounds) -> Self {
        Self::Own(Measured { measure, low: low.cast_signed(), high: high.cast_signed() })
    }

    #[must_use]
    pub const fn measure(self) -> Measure {
        match self {
            Self::Field(field) => match field.unit() {
                Unit::Count => Measure::Count,
                Unit::Time => Measure::Time,
                Unit::Probability => Measure::Chance,
            },
            Self::Setting(setting) if setting.is_time() => Measure::Milliseconds,
            Self::Setting(setting) if setting.is_fine_time() => Measure::Time,
            Self::Own(Measured { measure, .. }) => measure,
            Self::Setting(_) | Self::Voters => Measure::Count,
            Self::DelayBy | Self::ClockJump | Self::DiskSync => Measure::Time,
            Self::ClockRate => Measure::Rate,
        }
    }

    /// Returns the inclusive bounds.
    #[must_use]
    pub const fn bounds(self) -> (i64, i64) {
        let hour = LONGEST_RUN_US.cast_signed();
        match self {
            Self::Field(field) => {
                let Bounds { low, high } = field.bounds();
                (low.cast_signed(), high.cast_signed())
            }
            Self::Setting(setting) => {
                let Bounds { low, high } = setting.bounds();
                (low.cast_signed(), high.cast_signed())
            }
            Self::Voters => (1, Field::Servers.bounds().high.cast_signed()),
            Self::Own(Measured { low, high, .. }) => (low, high),
            Self::DelayBy | Self::DiskSync => (0, hour),
            Self::ClockRate => (1, 100_000_000),
            Self::ClockJump => (-hour, hour),
        }
    }

    /// Parses a text.
    ///
    /// # Errors
    /// Fails if the text is no number, or is out of bounds.
    pub fn read(self, text: &str) -> Result<i64, Fault> {
        let value = self.measure().read(text).ok_or(Fault::NotANumber)?;
        let (low, high) = self.bounds();
        let bounded = (low..=high).contains(&value);
        if bounded { Ok(value) } else { Err(Fault::OutOfBounds(low, high)) }
    }

    /// Writes a number as it would be typed.
    #[must_use]
    pub fn write(self, value: i64) -> String {
        self.measure().write(value)
    }
}

/// Writes a field's exact value with its unit, or nothing if it has no value.
#[must_use]
pub fn as_set(field: Field, config: &LabConfig) -> String {
    let blank = Blank::Field(field);
    field.get(config).map_or_else(String::new, |value| {
        format!("{} {}", blank.write(value.cast_signed()), blank.measure().unit())
    })
}

/// The intervention that a [`NumberForm`] asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asked {
    Delay(MessageId),
    /// New settings for all links.
    Network,
    /// New settings for one link.
    Link {
        from: NodeId,
        to: NodeId,
        both_ways: bool,
    },
    /// A new rate and a jump for a node's clock.
    Clock(NodeId),
    /// A sync time for a node's disk.
    Disk(NodeId),
}

/// The numbers of an intervention, as entered so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NumberForm {
    pub asked: Asked,
    /// The texts, in the order of [`Asked::blanks`].
    pub texts: Vec<String>,
}

/// The default extra delay of a message, in microseconds.
const USUAL_DELAY: i64 = 50_000;
/// The default duration of a slow disk's syncs, in microseconds.
const DEFAULT_SLOW_SYNC_US: u64 = 200_000;
/// The rate of an exact clock, in parts per million.
const TRUE_RATE: i64 = 1_000_000;

impl NumberForm {
    #[must_use]
    pub fn delay(message: MessageId) -> Self {
        Self { asked: Asked::Delay(message), texts: vec![Blank::DelayBy.write(USUAL_DELAY)] }
    }

    /// Creates the form for all links, which have these settings now.
    #[must_use]
    pub fn network(now: LinkSettings) -> Self {
        let config = LabConfig { network: now, ..LabConfig::default() };
        let text = |blank: &Blank| match blank {
            Blank::Field(field) => blank.write(field.get(&config).map_or(0, u64::cast_signed)),
            _ => String::new(),
        };
        Self { asked: Asked::Network, texts: Asked::Network.blanks().iter().map(text).collect() }
    }

    /// Creates the form for one link, which has these settings now.
    #[must_use]
    pub fn link(from: NodeId, to: NodeId, both_ways: bool, now: LinkSettings) -> Self {
        Self { asked: Asked::Link { from, to, both_ways }, ..Self::network(now) }
    }

    /// Creates the form for a node's clock, which has this rate now.
    #[must_use]
    pub fn clock(node: NodeId, rate_ppm: u64) -> Self {
        let rate = Blank::ClockRate.write(rate_ppm.cast_signed());
        Self { asked: Asked::Clock(node), texts: vec![rate, "0".to_owned()] }
    }

    /// Creates the form for a node's disk, which has this speed now.
    #[must_use]
    pub fn disk(node: NodeId, speed: DiskSpeed) -> Self {
        let sync_us =
            if let DiskSpeed::Slow(now_us) = speed { now_us } else { DEFAULT_SLOW_SYNC_US };
        Self { asked: Asked::Disk(node), texts: vec![Blank::DiskSync.write(sync_us.cast_signed())] }
    }

    /// Parses each text.
    #[must_use]
    pub fn read(&self) -> Vec<Result<i64, Fault>> {
        let blanks = self.asked.blanks().iter().zip(&self.texts);
        let mut read: Vec<_> = blanks.map(|(blank, text)| blank.read(text)).collect();
        if let (Asked::Network | Asked::Link { .. }, [Ok(low), Ok(high), ..]) =
            (self.asked, &read[..])
            && high < low
        {
            read[1] = Err(Fault::BelowItsLower);
        }
        read
    }

    /// Returns the choices to make, or `None` while a text is invalid.
    #[must_use]
    pub fn choices(&self) -> Option<Vec<Choice>> {
        let values: Vec<i64> = self.read().into_iter().collect::<Result<_, _>>().ok()?;
        Some(match (self.asked, &values[..]) {
            (Asked::Delay(message), [by_us]) => {
                vec![Choice::Delay { message, by_us: by_us.unsigned_abs() }]
            }
            (Asked::Disk(node), [sync_us]) => {
                vec![Choice::Disk { node, speed: DiskSpeed::Slow(sync_us.unsigned_abs()) }]
            }
            (Asked::Clock(node), [rate, jump]) => {
                let rate_ppm = rate.unsigned_abs();
                let jumps = *jump != 0;
                let jump = jumps.then_some(Choice::ClockJump { node, by_us: *jump });
                let rate =
                    (!jumps || *rate != TRUE_RATE).then_some(Choice::ClockRate { node, rate_ppm });
                rate.into_iter().chain(jump).collect()
            }
            (asked @ (Asked::Network | Asked::Link { .. }), values) => {
                let mut config = LabConfig::default();
                for (blank, value) in Asked::Network.blanks().iter().zip(values) {
                    if let Blank::Field(field) = blank {
                        field.set(&mut config, value.unsigned_abs());
                    }
                }
                let settings = config.network;
                vec![match asked {
                    Asked::Link { from, to, both_ways } => {
                        Choice::Link { from, to, both_ways, settings }
                    }
                    _ => Choice::Network(settings),
                }]
            }
            _ => return None,
        })
    }
}

impl Asked {
    /// Lists the fields of the form.
    #[must_use]
    pub const fn blanks(self) -> &'static [Blank] {
        match self {
            Self::Delay(_) => &[Blank::DelayBy],
            Self::Disk(_) => &[Blank::DiskSync],
            Self::Clock(_) => &[Blank::ClockRate, Blank::ClockJump],
            Self::Network | Self::Link { .. } => &[
                Blank::Field(Field::DelayMin),
                Blank::Field(Field::DelayMax),
                Blank::Field(Field::Loss),
                Blank::Field(Field::Duplicate),
                Blank::Field(Field::Reorder),
            ],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::lab::config::bounds::check_choice;

    #[test]
    fn numbers_are_read_in_their_units_and_written_back() {
        for (blank, text, value) in [
            (Blank::Field(Field::Servers), "7", 7),
            (Blank::Field(Field::Heartbeat), "0.5", 500),
            (Blank::Field(Field::Heartbeat), "50", 50_000),
            (Blank::Field(Field::Loss), "50", 1 << 31),
            (Blank::Field(Field::Loss), "0.1", 4_294_967),
            (Blank::ClockRate, "100", 1_000_000),
            (Blank::ClockJump, "-20", -20_000),
        ] {
            assert_eq!(blank.measure().read(text), Some(value), "{text}");
            assert_eq!(blank.write(value), text, "{value}");
        }
        assert_eq!(Measure::Time.read(" 1,5 "), Some(1_500), "as Indonesian writes it");
        for parts in [1, 3, 429_496_730, (1 << 32) - 1] {
            assert_eq!(Measure::Chance.read(&percent(parts)), Some(parts.cast_signed()));
        }
    }

    #[test]
    fn what_is_no_number_or_out_of_bounds_is_told_apart() {
        let blank = Blank::Field(Field::Servers);
        for text in ["", "a", "1.5", "1e3", "--1"] {
            assert_eq!(blank.read(text), Err(Fault::NotANumber), "{text}");
        }
        for text in ["0", "10", "-3", "999999"] {
            assert_eq!(blank.read(text), Err(Fault::OutOfBounds(1, 9)), "{text}");
        }
        assert_eq!(Blank::DelayBy.read("99999999999999999999"), Err(Fault::NotANumber));
    }

    #[test]
    fn the_network_as_it_is_comes_back_unchanged_and_a_range_ascends() {
        let mut form = NumberForm::network(LinkSettings::default());
        assert_eq!(form.choices(), Some(vec![Choice::Network(LinkSettings::default())]));
        form.texts[1] = "2".to_owned();
        assert_eq!(form.read()[1], Err(Fault::BelowItsLower));
        assert_eq!(form.choices(), None);
    }

    #[test]
    fn what_was_set_is_shown_as_it_was_typed() {
        let mut config = LabConfig::default();
        let mut shown = |field: Field, text: &str| {
            let value = Blank::Field(field).read(text).expect("a number").unsigned_abs();
            field.set(&mut config, value);
            as_set(field, &config)
        };
        for percent in 0..=100 {
            let percent = percent.to_string();
            assert_eq!(shown(Field::Loss, &percent), format!("{percent} %"));
        }
        assert_eq!(shown(Field::Loss, "0.25"), "0.25 %");
        assert_eq!(shown(Field::DelayMax, "12.5"), "12.5 ms");
        config.load_us = None;
        assert_eq!(as_set(Field::Load, &config), "");
    }

    #[test]
    fn a_clock_can_run_otherwise_and_jump() {
        let node = NodeId(2);
        let mut form = NumberForm::clock(node, 1_000_000);
        form.texts[1] = "-250".to_owned();
        let jump = Choice::ClockJump { node, by_us: -250_000 };
        assert_eq!(form.choices(), Some(vec![jump.clone()]));
        form.texts[0] = "90".to_owned();
        let rate = Choice::ClockRate { node, rate_ppm: 900_000 };
        assert_eq!(form.choices(), Some(vec![rate, jump]));
    }

    #[test]
    fn whatever_may_be_typed_the_core_takes() {
        let message = MessageId { from: NodeId(0), to: NodeId(1), count: 1, copy: 0 };
        let link = Asked::Link { from: NodeId(0), to: NodeId(1), both_ways: false };
        for asked in [Asked::Delay(message), Asked::Network, link, Asked::Clock(NodeId(0))] {
            for low in [true, false] {
                let end = |blank: &Blank| {
                    let (least, most) = blank.bounds();
                    blank.write(if low { least } else { most })
                };
                let form = NumberForm { asked, texts: asked.blanks().iter().map(end).collect() };
                let choices = form.choices().unwrap_or_else(|| panic!("{form:?}"));
                assert!(choices.iter().all(|choice| check_choice(choice) == Ok(())), "{form:?}");
            }
        }
    }
}
