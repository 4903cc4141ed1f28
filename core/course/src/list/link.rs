//! A list's link.
//!
//! ```text
//! link    = "list=", then a payload packed as in a scenario's link
//! payload = the marker, the kind 1, the version 1, then in postcard's encoding:
//!           the list's name, and the address and name of each item
//! ```
//!
//! An item is stored as the fragment of its own address. A new kind of item therefore needs no new
//! version, and an older page opens the rest of the list.

use lockstep_framework::format::{Constraint, ErrorKind, InputError, Unit};
use lockstep_scenario::fragment::Fragment;
use lockstep_scenario::link::{LONGEST_LINK, payload_in, written};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Item, List, MAX_ITEMS, MAX_NAME_CHARS, Target};

/// The beginning of the fragment of every link to a list.
pub const LINK_PREFIX: &str = "list=";

/// The first bytes of a payload. A reader of scenarios takes them for a fact of a newer version, so
/// it tells a whole link of this kind from a damaged one.
pub const MARKER: [u8; 3] = [1, 0xff, 0x7f];
/// The version of the format that is written.
pub const VERSION: u8 = 1;
/// The characters of a link that are kept free, so that naming never makes it too long.
const NAMES_CHARS: usize = (MAX_ITEMS + 1) * MAX_NAME_CHARS * 6;

/// The kind of a payload.
#[derive(Clone, Copy)]
pub enum Kind {
    /// A list.
    List = 1,
    /// The hand-in of a list.
    HandIn = 2,
}

/// Version 1 of a list's contents: **it never changes.**
type Payload = (String, Vec<(String, String)>);

impl List {
    /// Returns the fragment of the list's link, without `#`.
    #[must_use]
    pub fn link(&self) -> String {
        let item = |item: &Item| (item.target.fragment(), item.name.clone());
        let payload: Payload = (self.name.clone(), self.items.iter().map(item).collect());
        [LINK_PREFIX, &pack(Kind::List, &payload)].concat()
    }

    /// Reads an address or its fragment, and repairs damage from mail and chat programs. Returns
    /// `None` if it is no link to a list. It needs no lab to be loaded.
    #[must_use]
    pub fn read(link: &str) -> Option<Result<Self, InputError>> {
        Fragment::with_key(link, "list")?.value().map(Self::decode)
    }

    /// Decodes a link without its prefix.
    pub fn decode(code: &str) -> Result<Self, InputError> {
        let bytes = payload_in(code)?;
        let (name, items): Payload = unpack(Kind::List, &bytes)
            .unwrap_or(Err(InputError::new("link", ErrorKind::Altered)))?;
        check_count("items", items.len(), MAX_ITEMS)?;
        let mut list = Self { name: checked_name(name)?, items: Vec::new() };
        for (fragment, name) in items {
            let target = Target::stored(fragment);
            // No page writes such a list.
            list.admit(&target).map_err(|_| InputError::new("link", ErrorKind::Altered))?;
            list.items.push(Item { target, name: checked_name(name)? });
        }
        Ok(list)
    }

    /// Tells whether the link stays within its limit, whatever names are given.
    pub(super) fn has_room_for_names(&self) -> bool {
        // Base64 makes four characters of three bytes, in case nothing can be deflated.
        let chars: usize = self.items.iter().map(|item| item.target.fragment().len()).sum();
        chars.div_ceil(3) * 4 + NAMES_CHARS <= LONGEST_LINK
    }
}

/// Writes a payload as the code of a link.
pub fn pack(kind: Kind, payload: &impl Serialize) -> String {
    let body = postcard::to_vec(payload).expect("plain values can be written");
    written(&[&MARKER[..], &[kind as u8, VERSION], &body].concat())
}

/// Reads a payload. Returns `None` if it is of another kind.
pub(super) fn unpack<T: DeserializeOwned>(
    kind: Kind,
    bytes: &[u8],
) -> Option<Result<T, InputError>> {
    let versioned = bytes.strip_prefix(&MARKER)?.strip_prefix(&[kind as u8])?;
    let read = match versioned.strip_prefix(&[VERSION]).map(postcard::take_from_bytes) {
        Some(Ok((payload, []))) => Ok(payload),
        Some(_) => Err(ErrorKind::Altered),
        None => Err(ErrorKind::Newer),
    };
    Some(read.map_err(|wrong| InputError::new("link", wrong)))
}

pub(super) fn check_count(place: &str, count: usize, max: usize) -> Result<(), InputError> {
    let too_many =
        || InputError::new(place, ErrorKind::OutOfBounds(Constraint::LieBetween(0, max as u64)));
    if count > max { Err(too_many()) } else { Ok(()) }
}

pub(super) fn checked_name(name: String) -> Result<String, InputError> {
    let too_long =
        || InputError::new("name", ErrorKind::TooLong(MAX_NAME_CHARS as u64, Unit::Characters));
    if name.chars().count() > MAX_NAME_CHARS { Err(too_long()) } else { Ok(name) }
}
