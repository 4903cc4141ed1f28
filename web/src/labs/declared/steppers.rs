//! A row of steppers below a wide picture in the laboratory.

use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::run::Run;

/// The height of the row.
const HEIGHT: f64 = 32.0;
/// The height of the lowest wide room that can spare the row, in pixels.
const LEAST_ROOM_PX: u32 = 285;
/// The greatest width of a stepper with its label.
const MAX_WIDTH: f64 = 250.0;

/// Returns the height of the row, or `None` if the picture needs the whole room.
fn height(room: Room) -> Option<f64> {
    let is_high = room.size_px.is_none_or(|[_, px]| px >= LEAST_ROOM_PX);
    (room.form == Form::Wide && is_high).then_some(HEIGHT)
}

/// Lays a picture out with `lay_out`, and adds the row below it. A story's picture has none.
pub(crate) fn above_row(room: Room, is_told: bool, lay_out: &dyn Fn(Room) -> Layout) -> Layout {
    let Some(row) = height(room).filter(|_| !is_told) else { return lay_out(room) };
    // The row grows with the picture.
    let size_px = room.size_px.map(|[width, px]| [width, px.saturating_sub((px * 2 / 23).max(32))]);
    let layout = lay_out(Room { size_px, ..room });
    Layout { height: layout.height + row, ..layout }
}

/// Places steppers side by side in the row of a layout that [`above_row`] has made.
pub(crate) fn row(run: &Run, counts: &[(Counted, &'static str)]) -> Vec<Stepper> {
    let layout = &run.scene.layout;
    let Some(height) = height(run.window.room()).filter(|_| !layout.told) else {
        return Vec::new();
    };
    let count = u8::try_from(counts.len()).unwrap_or(u8::MAX);
    let width = layout.width.min(MAX_WIDTH * f64::from(count));
    let row = Area::new((layout.width - width) / 2.0, layout.height - height, width, height);
    let place = |(index, (counted, label)): (u8, &(Counted, &'static str))| {
        Stepper::beside(*counted, label, row.column(index, count).inset(2.0, 1.5), 14.0)
    };
    (0..).zip(counts).map(place).collect()
}
