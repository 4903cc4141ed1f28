//! A row of steppers below a picture in the laboratory.

use crate::labs::declared::shapes::SMALL;
use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::run::Run;

/// The height of the row in a wide picture, and in a narrow one.
const HEIGHTS: [f64; 2] = [36.0, 68.0];
/// The height of the lowest wide room that can spare the row, in pixels.
const LEAST_ROOM_PX: u32 = 285;
/// The greatest width of a stepper with its label, in a wide picture.
const MAX_WIDTH: f64 = 250.0;

/// Returns the height of the row, or `None` if the picture needs the whole room.
fn height(room: Room) -> Option<f64> {
    match room.form {
        Form::Wide => room.size_px.is_none_or(|[_, px]| px >= LEAST_ROOM_PX).then_some(HEIGHTS[0]),
        Form::Narrow => Some(HEIGHTS[1]),
    }
}

/// Lays a picture out with `lay_out`, and adds the row below it. A story's picture has none.
pub(crate) fn above_row(room: Room, is_told: bool, lay_out: &dyn Fn(Room) -> Layout) -> Layout {
    let Some(row) = height(room).filter(|_| !is_told) else { return lay_out(room) };
    // The row grows with the picture.
    let size_px = room.size_px.map(|[width, px]| [width, px.saturating_sub((px * 2 / 21).max(36))]);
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
        let area = row.column(index, count);
        match layout.form {
            Form::Wide => Stepper::beside(*counted, label, area.inset(2.0, 3.0), 14.0),
            Form::Narrow => {
                let area = Area { top: area.top + 3.0, ..area };
                Stepper::below(*counted, label, area.inset(3.0, 4.0), SMALL + 1.0)
            }
        }
    };
    (0..).zip(counts).map(place).collect()
}
