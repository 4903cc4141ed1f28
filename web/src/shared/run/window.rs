//! The window that the run is shown in.

use crate::shared::geometry::{Form, Room};
use crate::shared::run::embed::Embed;

/// A narrower column gets the drawing that a phone has.
const LEAST_WIDE_COLUMN_PX: u32 = 480;

/// What the window is like.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Surroundings {
    /// The form that the stage has room for.
    pub form: Form,
    /// The width and height that the page leaves for the drawing, once it is drawn; in pixels at
    /// the usual text size.
    pub stage_px: Option<[u32; 2]>,
    /// Whether its reader wants all of a drawing, even where that makes it too small to be read.
    pub wants_whole: bool,
    /// Whether the stage is one of several columns, with other runs beside it.
    pub has_columns: bool,
    /// How wide the timeline is in it, in pixels at the usual text size; 0 until it is measured.
    pub line_px: u32,
    /// Whether it is so low that the stage needs some of the timeline's room.
    pub low: bool,
    /// Whether it is so broad that a preview has room beside a list.
    pub broad: bool,
    /// Whether its owner asks for less motion.
    pub reduced_motion: bool,
    /// Whether the system's theme is dark.
    pub dark: bool,
    /// Whether it is being printed.
    pub prints: bool,
    /// Whether it is shown to a room: large type, few controls.
    pub projector: bool,
    /// How the page is embedded in another, if it is.
    pub embed: Option<Embed>,
}

impl Surroundings {
    /// The room that the drawing has.
    #[must_use]
    pub const fn room(&self) -> Room {
        match self.stage_px {
            // Without a size, a low column is not taken for a phone that lies on its side.
            Some([width, _]) if self.has_columns && width < LEAST_WIDE_COLUMN_PX => {
                Room { form: Form::Narrow, size_px: None }
            }
            size_px => Room { form: self.form, size_px },
        }
    }
}
