//! Places: the cities or regions that nodes are in, and the delays between them.
//!
//! A message between two places takes half their round trip, and up to a tenth more. Within a
//! place, and for a node without one, the network's settings apply.
//!
//! The round trips between the seven [`CITIES`] are the medians that Microsoft publishes for Azure
//! (<https://learn.microsoft.com/azure/networking/azure-network-latency>, 2 July 2026). The regions
//! are Indonesia Central, Southeast Asia, Japan East, Australia East, West Europe, East US and
//! Brazil South. **They never change**, because share links omit them. Each stands for both
//! directions, which differ by up to 6 ms in the source.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::bounds::Bounds;
use super::digest::{Digest, Encode};
use super::time::MILLISECOND_US;

/// The maximum length of a place's name, in bytes.
pub const MAX_NAME_BYTES: usize = 24;

/// A place, identified by its name: one of the [`CITIES`], or a name that the user chose.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place([u8; MAX_NAME_BYTES]);

/// The places whose round trips are built in.
pub static CITIES: [Place; 7] = [
    city("jakarta"),
    city("singapore"),
    city("tokyo"),
    city("sydney"),
    city("amsterdam"),
    city("virginia"),
    city("sao_paulo"),
];

/// The round trips from each city to the cities before it, in milliseconds.
#[rustfmt::skip]
const PUBLISHED_MS: [u16; 21] = [
    17,
    84, 74,
    108, 96, 103,
    172, 171, 232, 265,
    245, 237, 171, 203, 87,
    342, 338, 264, 298, 191, 121,
];

const fn city(name: &str) -> Place {
    Place::named(name).expect("a city has a valid name")
}

impl Place {
    /// Returns the place with this name, or `None` unless the name consists of 1 to 24 letters from
    /// a to z, digits, `-` and `_`.
    #[must_use]
    pub const fn named(name: &str) -> Option<Self> {
        let (name, mut bytes, mut index) = (name.as_bytes(), [0; MAX_NAME_BYTES], 0);
        if name.is_empty() || name.len() > MAX_NAME_BYTES {
            return None;
        }
        while index < name.len() {
            if !matches!(name[index], b'a'..=b'z' | b'0'..=b'9' | b'-' | b'_') {
                return None;
            }
            bytes[index] = name[index];
            index += 1;
        }
        Some(Self(bytes))
    }

    /// Returns the name used in scenario files, such as `sao_paulo`.
    #[must_use]
    pub fn name(&self) -> &str {
        let length = self.0.iter().take_while(|byte| **byte != 0).count();
        str::from_utf8(&self.0[..length]).unwrap_or_default()
    }

    /// Returns the index in [`CITIES`], or `None` for a place that the user named.
    #[must_use]
    pub fn city(&self) -> Option<usize> {
        CITIES.iter().position(|city| city == self)
    }
}

impl fmt::Display for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

impl fmt::Debug for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

impl Serialize for Place {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

impl<'de> Deserialize<'de> for Place {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        Self::named(&name).ok_or_else(|| de::Error::custom("not a place"))
    }
}

impl Encode for Place {
    fn encode(&self, digest: &mut Digest) {
        self.0.iter().for_each(|byte| digest.word(u64::from(*byte)));
    }
}

/// A round trip that the user gave.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RoundTrip {
    /// The two places, in ascending order.
    pub between: [Place; 2],
    /// The time there and back, in microseconds.
    pub time_us: u64,
}

/// Returns the round trip between two different places in microseconds: the user's from `own`, or
/// else the published one. Returns `None` if there is neither, or if the places are the same.
#[must_use]
pub fn round_trip_us(own: &[RoundTrip], one: &Place, other: &Place) -> Option<u64> {
    if one == other {
        return None;
    }
    if let Some(trip) = own.iter().find(|it| it.between.contains(one) && it.between.contains(other))
    {
        return Some(trip.time_us);
    }
    let (one, other) = (one.city()?, other.city()?);
    let (row, column) = (one.max(other), one.min(other));
    Some(u64::from(PUBLISHED_MS[row * (row - 1) / 2 + column]) * MILLISECOND_US)
}

/// Returns the bounds of a message's delay over a distance with this round trip, in microseconds.
#[must_use]
pub const fn delay_us(round_trip_us: u64) -> Bounds {
    Bounds::new(round_trip_us / 2, round_trip_us / 2 + round_trip_us / 20)
}

/// An intervention in all nodes of a place. Share links store the variant's index: **variants are
/// never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum PlaceAction {
    /// A cut of all links between the place and the other nodes.
    CutOff,
    /// The repair of those links, except to places that are still cut off.
    Reconnect,
    /// A crash of every node in the place that is up.
    PowerOff,
    /// A restart of every node in the place that is down.
    PowerOn,
}

impl PlaceAction {
    /// Every action.
    pub const ALL: [Self; 4] = [Self::CutOff, Self::Reconnect, Self::PowerOff, Self::PowerOn];

    /// Returns the name used in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::CutOff => "cut_off",
            Self::Reconnect => "reconnect",
            Self::PowerOff => "power_off",
            Self::PowerOn => "power_on",
        }
    }

    /// Tells whether the action affects links, as opposed to power.
    #[must_use]
    pub const fn is_about_links(self) -> bool {
        matches!(self, Self::CutOff | Self::Reconnect)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_round_trips_are_the_published_ones_in_both_directions() {
        let rows: [&[u64]; 6] = [
            &[17, 84, 108, 172, 245, 342],
            &[74, 96, 171, 237, 338],
            &[103, 232, 171, 264],
            &[265, 203, 298],
            &[87, 191],
            &[121],
        ];
        for (index, (one, row)) in CITIES.iter().zip(rows).enumerate() {
            assert_eq!(round_trip_us(&[], one, one), None);
            for (other, time_ms) in CITIES[index + 1..].iter().zip(row) {
                assert_eq!(round_trip_us(&[], one, other), Some(time_ms * 1_000));
                assert_eq!(round_trip_us(&[], other, one), Some(time_ms * 1_000));
            }
        }
    }

    #[test]
    fn a_name_is_short_and_plain() {
        for name in ["a", "eu-west-1", "sao_paulo", "abcdefghijklmnopqrstuvwx"] {
            assert_eq!(Place::named(name).expect("it is valid").name(), name);
        }
        for name in ["", "Tokyo", "são_paulo", "new york", "abcdefghijklmnopqrstuvwxy"] {
            assert_eq!(Place::named(name), None);
        }
    }
}
