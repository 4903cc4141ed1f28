//! The numbering of the bugs, settings and checks of all protocols.
//!
//! Each protocol has its own lists. A number encodes the protocol and an index into its list:
//!
//! ```text
//! bits 0 to 4    low bits of the index: the first 32 entries
//! bits 5 to 7    low bits of the protocol: the first eight protocols
//! bits 8 and 9   high bits of the index: up to 128 entries per list
//! bits 10 to 15  high bits of the protocol
//! ```
//!
//! This layout keeps the numbers below 256 compatible with existing share links, where a number
//! below 255 [takes one byte](compact). [`first`] returns a protocol's first number. Subtracting it
//! gives a relative number, which [`picked`] looks up in the protocol's list.

/// The number of list entries that the low five bits can address.
pub const BLOCK: u16 = 32;
/// The maximum length of a list.
pub const LONGEST: usize = 4 * BLOCK as usize;

const PROTOCOLS: u16 = 8;

/// Returns the first number of the protocol with index `protocol`.
#[must_use]
pub const fn first(protocol: u16) -> u16 {
    protocol % PROTOCOLS * BLOCK + protocol / PROTOCOLS * 4 * PROTOCOLS * BLOCK
}

/// Returns the number of the list index `place`, relative to its protocol's first number.
#[must_use]
pub const fn of_place(place: u8) -> u16 {
    let place = place as u16;
    place % BLOCK + place / BLOCK * PROTOCOLS * BLOCK
}

/// Returns the list index for a number that is relative to its protocol's first number, or `None`
/// if the number belongs to another protocol.
#[must_use]
pub fn place(number: u16) -> Option<usize> {
    let (low, further) = (number % (PROTOCOLS * BLOCK), number / (PROTOCOLS * BLOCK));
    (low < BLOCK && further < 4).then_some(usize::from(further * BLOCK + low))
}

/// Returns the entry of `list` for a number that is relative to its protocol's first number, if
/// there is one.
#[must_use]
pub fn picked<T: Copy>(list: &[T], number: u16) -> Option<T> {
    list.get(place(number)?).copied()
}

/// The encoding of a number in share links: one byte below 255, more bytes from 255 on.
pub mod compact {
    use std::fmt;

    use serde::de::{Error, SeqAccess, Visitor};
    use serde::{Deserializer, Serialize, Serializer};

    /// The escape byte for numbers from 255 on. The number minus 255 follows it.
    const MORE: u8 = u8::MAX;

    /// Writes a number.
    ///
    /// # Errors
    /// If the serializer fails.
    #[allow(clippy::trivially_copy_pass_by_ref, reason = "serde hands on a reference")]
    pub fn serialize<S: Serializer>(number: &u16, writer: S) -> Result<S::Ok, S::Error> {
        match u8::try_from(*number) {
            Ok(number) if number < MORE => number.serialize(writer),
            _ => (MORE, number - u16::from(MORE)).serialize(writer),
        }
    }

    /// Reads a number.
    ///
    /// # Errors
    /// If the deserializer fails, or the number exceeds `u16::MAX`.
    pub fn deserialize<'a, D: Deserializer<'a>>(reader: D) -> Result<u16, D::Error> {
        reader.deserialize_tuple(2, Number)
    }

    struct Number;

    impl<'a> Visitor<'a> for Number {
        type Value = u16;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            formatter.write_str("a number")
        }

        fn visit_seq<A: SeqAccess<'a>>(self, mut parts: A) -> Result<u16, A::Error> {
            let cut = || A::Error::custom("a number");
            let first: u8 = parts.next_element()?.ok_or_else(cut)?;
            if first < MORE {
                return Ok(first.into());
            }
            let more: u16 = parts.next_element()?.ok_or_else(cut)?;
            more.checked_add(first.into()).ok_or_else(cut)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::{Deserialize, Serialize};

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Written(#[serde(with = "compact")] u16, u8);

    #[test]
    fn each_place_of_each_protocol_has_a_number_of_its_own() {
        let list: Vec<usize> = (0..LONGEST).collect();
        let mut seen = std::collections::BTreeSet::new();
        for protocol in 0..16 {
            for place in 0..LONGEST {
                let own = of_place(u8::try_from(place).expect("a short list"));
                assert!(seen.insert(first(protocol) + own));
                for other in 0..16 {
                    let counted = (first(protocol) + own).checked_sub(first(other));
                    let found = counted.and_then(|number| picked(&list, number));
                    assert_eq!(found, (other == protocol).then_some(place));
                }
            }
        }
    }

    #[test]
    fn a_small_number_takes_one_byte() {
        for (number, length) in
            [(0, 1), (127, 1), (128, 1), (254, 1), (255, 2), (300, 2), (u16::MAX, 4)]
        {
            let written = postcard::to_vec(&Written(number, 7)).expect("memory");
            assert_eq!(written.len(), length + 1, "{number}");
            assert_eq!(postcard::from_bytes(&written), Ok(Written(number, 7)));
        }
    }
}
