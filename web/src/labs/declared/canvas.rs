//! The size of a picture for the manual mode, and the slots of its waiting messages.
//!
//! Text is never smaller than 12 units. A wide picture of the least size therefore has 18 pixels in
//! projector mode at 1280 × 720, and on a phone a unit is a pixel.

use crate::shared::geometry::inbox::Direction;
use crate::shared::geometry::room::LEAST_SCALE;
use crate::shared::geometry::{Area, Form, Room};

/// The least size of a wide picture.
const LEAST_WIDE: (f64, f64) = (808.0, 290.0);
/// The least size of a narrow picture, unless it is [low](Canvas::low).
const LEAST_NARROW: (f64, f64) = (366.0, 470.0);
/// The least and the greatest height of a slot: in a wide picture, and in a narrow one.
const SLOT_HEIGHTS: [(f64, f64); 2] = [(19.5, 26.0), (36.0, 44.0)];
/// The least height of a slot or a button in a low picture.
const LOW_TARGET: f64 = 26.0;
/// The space between two slots.
pub(crate) const SLOT_GAP: f64 = 2.0;
/// The space that the tip of a message needs above or below its slot.
pub(crate) const TIP: f64 = 7.0;

/// The size of a picture for the manual mode.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Canvas {
    pub(crate) width: f64,
    pub(crate) height: f64,
    pub(crate) is_wide: bool,
    pub(crate) is_low: bool,
}

impl Canvas {
    /// Fills a room with a picture that has at least the given size. A narrow picture does not
    /// depend on its room, because a phone's room follows the picture.
    pub(crate) fn new(room: Room, (width, height): (f64, f64)) -> Self {
        if room.form == Form::Wide {
            let (width, height) =
                room.filled_by_few(width.max(LEAST_WIDE.0), height.max(LEAST_WIDE.1));
            return Self { width, height, is_wide: true, is_low: false };
        }
        Self {
            width: LEAST_NARROW.0,
            height: height.max(LEAST_NARROW.1),
            is_wide: false,
            is_low: false,
        }
    }

    /// Fills a phone's room that is too low for the usual picture, if it has `least_height` units.
    pub(crate) fn low(room: Room, least_height: f64) -> Option<Self> {
        let ([_, height_px], (width, height)) = (room.size_px?, room.upright());
        let is_low =
            room.form == Form::Narrow && f64::from(height_px) < LEAST_NARROW.1 * LEAST_SCALE;
        (is_low && height >= least_height).then_some(Self { width, height, is_wide: false, is_low })
    }

    /// Returns the height of a button.
    pub(crate) const fn button(self) -> f64 {
        if self.is_wide {
            22.0
        } else if self.is_low {
            LOW_TARGET
        } else {
            36.0
        }
    }

    /// Fills an area with `columns` of slots, in at most `rows` rows. The slots nearest to the
    /// receiver come first.
    pub(crate) fn slots(
        self,
        area: Area,
        [columns, rows]: [u8; 2],
        points: Direction,
    ) -> Vec<Area> {
        let (least, greatest) = SLOT_HEIGHTS[usize::from(!self.is_wide)];
        let least = least.min(self.button());
        let pitch = |rows: u8| (area.height + SLOT_GAP) / f64::from(rows);
        let rows = (1..=rows).rfind(|rows| pitch(*rows) + 0.01 >= least + SLOT_GAP).unwrap_or(1);
        let pitch = pitch(rows).min(greatest + SLOT_GAP);
        let spare = area.height + SLOT_GAP - pitch * f64::from(rows);
        let slot = |index: u8| {
            let (column, row, top) = match points {
                Direction::Left => (index / rows, index % rows, spare / 2.0),
                Direction::Right => (columns - 1 - index / rows, index % rows, spare / 2.0),
                Direction::Up => (index % columns, index / columns, 0.0),
                Direction::Down => (index % columns, rows - 1 - index / columns, spare),
            };
            let column = Area { width: area.width + SLOT_GAP, ..area }.column(column, columns);
            let top = area.top + top + pitch * f64::from(row);
            Area::new(column.left, top, column.width - SLOT_GAP, pitch - SLOT_GAP)
        };
        (0..columns * rows).map(slot).collect()
    }
}

/// Checks of the pictures for the manual mode.
#[cfg(test)]
pub(crate) mod checks {
    use crate::shared::geometry::inbox::Inboxes;
    use crate::shared::geometry::{Area, Form, Layout, Room};

    /// The rooms in projector mode at 1280 × 720, and in an exercise on a phone.
    pub(crate) const PROJECTOR: Room = Room::of(Form::Wide, [1_240, 439]);
    pub(crate) const PHONE: Room = Room::of(Form::Narrow, [366, 470]);

    /// Lists the rooms in which a picture is checked.
    pub(crate) fn rooms() -> impl Iterator<Item = Room> {
        Room::samples().chain([PROJECTOR, PHONE])
    }

    /// Returns the pixels per unit of a layout in a measured room.
    pub(crate) fn scale(layout: &Layout, room: Room) -> f64 {
        let [width, height] = room.size_px.expect("the room is measured").map(f64::from);
        (width / layout.width).min(height / layout.height)
    }

    /// Lists the areas of all slots and buttons, each once.
    pub(crate) fn targets(inboxes: &Inboxes) -> Vec<Area> {
        let slots = inboxes.inboxes.iter().flat_map(|inbox| inbox.slots.iter().copied());
        let mut all: Vec<_> = slots.chain(inboxes.buttons.iter().map(|it| it.area)).collect();
        all.dedup();
        all
    }
}
