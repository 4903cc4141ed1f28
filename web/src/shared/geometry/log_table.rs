//! The layout of a cluster whose logs are drawn as a table, and not below the servers.

use crate::shared::geometry::rows::rows;
use crate::shared::geometry::{Area, Form, LOWEST, Layout, Point, RING_GAP, Room};
use crate::shared::table::Own;

/// The height of the table's key and of its line of indexes.
pub(crate) const HEAD_HEIGHT: f64 = 46.0;
/// The height of a line of text.
pub(crate) const LINE_HEIGHT: f64 = 16.0;
/// The least height of a row with two lines of text.
pub(crate) const TWO_LINES_HEIGHT: f64 = 29.0;
/// The least height of a row with one line of text.
const ONE_LINE_HEIGHT: f64 = 18.0;
/// The most servers whose rows have two lines where space is short.
const MAX_TWO_LINE_ROWS: u8 = 6;
/// The least width of a drawing in which the table stands beside the servers.
const SIDE_BY_SIDE_WIDTH: f64 = 800.0;
/// The height of the ring of servers below a table.
const RING_HEIGHT: f64 = 186.0;
/// The ring's height on a phone with more than five servers, which stand in two straight rows.
const FLAT_RING_HEIGHT: f64 = 168.0;

/// The place of the table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LogTable {
    /// The area of the head and the rows. A footnote, if there is one, lies below it.
    pub(crate) area: Area,
    /// The distance from one row to the next.
    pub(crate) row_height: f64,
}

impl Layout {
    /// Returns the place of the log table, if this layout has one.
    pub(crate) fn log_table(&self) -> Option<&LogTable> {
        self.own.as_ref()?.get()
    }

    /// Lays out the same nodes with a log table: beside them in a wide room, otherwise above them.
    /// `footnote` is the height that stays free below the table.
    pub(crate) fn with_log_table(&self, room: Room, footnote: f64) -> Self {
        let [servers, clients] = [&self.servers, &self.clients]
            .map(|places| u8::try_from(places.len()).unwrap_or(u8::MAX));
        let mut layout = Self { entries: 0, entry_height: 0.0, ..self.clone() };
        let least_row =
            if servers > MAX_TWO_LINE_ROWS { ONE_LINE_HEIGHT } else { TWO_LINES_HEIGHT };
        let table_height = |row: f64| HEAD_HEIGHT + row * f64::from(servers);
        let least_height = table_height(least_row) + footnote + 4.0;
        let is_broad = |[width, _]: [u32; 2]| f64::from(width) >= SIDE_BY_SIDE_WIDTH;

        let (table, nodes) = if room.form == Form::Wide && room.size_px.is_none_or(is_broad) {
            let (width, height) = room.filled(SIDE_BY_SIDE_WIDTH, least_height.max(LOWEST));
            let row_height =
                ((height - HEAD_HEIGHT - footnote - 4.0) / f64::from(servers)).min(44.0);
            let (table_width, used) = (width * 0.42, table_height(row_height));
            let top = (height - used - footnote) / 2.0;
            let area = Area::new(2.0, top, table_width, used);
            let left = table_width + 24.0;
            (LogTable { area, row_height }, Area::new(left, 0.0, width - left, height))
        } else {
            let (width, height) = match room.form {
                Form::Wide => room.filled_by_few(500.0, least_height + RING_HEIGHT),
                Form::Narrow => {
                    let cards = if clients > 0 { layout.card_height + 6.0 } else { 0.0 };
                    let ring = if servers > 5 { FLAT_RING_HEIGHT } else { RING_HEIGHT };
                    (layout.width, (least_height + ring + cards).max(400.0))
                }
            };
            let area = Area::new(2.0, 0.0, width - 4.0, table_height(least_row));
            let nodes = Area::new(0.0, least_height, width, height - least_height);
            (LogTable { area, row_height: least_row }, nodes)
        };
        (layout.width, layout.height) = (nodes.left + nodes.width, nodes.bottom());
        let ring = layout.place_clients(clients, nodes);
        layout.place_servers(servers, ring);
        Self { own: Some(Own::new(table)), ..layout }
    }

    /// Places the clients at the right or the bottom of an area, and returns the rest of it.
    fn place_clients(&mut self, count: u8, area: Area) -> Area {
        if count == 0 {
            return area;
        }
        if self.form == Form::Narrow {
            let y = area.bottom() - self.card_height / 2.0 - 2.0;
            let place = |nth| Point::new(area.column(nth, count).middle(), y);
            self.clients = (0..count).map(place).collect();
            return Area { height: area.height - self.card_height - 6.0, ..area };
        }
        self.card_width = self.card_width.min(144.0);
        let pitch = (area.height / f64::from(count)).clamp(self.card_height + 1.0, 150.0);
        let x = area.left + area.width - self.card_width / 2.0 - 2.0;
        let height = area.height.max(pitch * f64::from(count));
        let top = area.top + (height - pitch * f64::from(count)) / 2.0;
        let place = |nth| Point::new(x, top + pitch * (f64::from(nth) + 0.5));
        self.clients = (0..count).map(place).collect();
        self.height = area.top + height;
        Area { width: area.width - self.card_width - 20.0, ..area }
    }

    /// Places the servers in a ring that fills an area.
    fn place_servers(&mut self, count: u8, area: Area) {
        let pitch = area.width / f64::from(count.div_ceil(2).max(2));
        let fitting = (area.height / 7.4).min(pitch / 2.0 - RING_GAP - 2.0);
        self.radius = fitting.min(if count > 5 { 28.0 } else { 34.0 });
        if count > 5 && area.height < 1.2 * RING_HEIGHT {
            self.radius = self.radius.min(22.0);
        }
        let above = self.radius + RING_GAP + 2.0;
        let size = (2.0 * above + 4.0, above + self.depth());
        let disc = |middle: Point| Point::new(middle.x, middle.y - size.1 / 2.0 + above);
        self.servers = rows(count, area, size).into_iter().map(disc).collect();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::Logs;
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn the_table_and_the_nodes_do_not_overlap_in_any_cluster() {
        for room in Room::samples() {
            for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |two| (one, two))) {
                let told = Layout::told(servers, clients, room, Logs::Short);
                for plain in [told, Layout::new(servers, clients, room)] {
                    let layout =
                        plain.with_log_table(room, if plain.told { LINE_HEIGHT } else { 0.0 });
                    let mut areas = layout.drawn();
                    areas.push(layout.log_table().expect("it has a table").area);
                    let what = format!("{servers} + {clients}, {room:?}, told: {}", plain.told);
                    assert_apart(&areas, (layout.width, layout.height), &what);
                }
            }
        }
    }
}
