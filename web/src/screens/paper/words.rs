//! The messages that explain why a link has no QR code.

use crate::screens::paper::code::LONGEST;
use crate::shared::words::{Language, Text, say, text};

pub(crate) const NO_CODE_FOR_LOCAL: Text = text!(
    "No QR code: this page's address works only on the computer that serves it. For a code that \
     phones can open, use a published copy of Lockstep."
);

impl Language {
    /// Explains that a link of `length` characters is too long for a QR code.
    pub(super) fn too_long_for_code(self, length: usize) -> String {
        say!(
            self,
            "This link has {length} characters, but a scannable QR code holds only {LONGEST}. \
             Share the link itself, or the run as a file.",
        )
    }
}
