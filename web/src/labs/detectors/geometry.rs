//! Where things are on the stage: the nodes stand in a ring, a card each, and where they send
//! heartbeats, the chart of one node's silence stands beside them. On a phone it stands below.

use lockstep_core::lab::{Lab, Names};

use crate::shared::geometry::rows::{in_a_row, rows};
use crate::shared::geometry::{Area, Form, LOWEST, LOWEST_NARROW, Layout, Point, Room};
use crate::shared::table::Own;

/// The most nodes whose cards have a line for each other one.
pub(super) const FEW: u8 = 4;
/// From the top of a card to its tiles, and from one line of tiles to the next.
pub(super) const HEAD: f64 = 28.0;
pub(super) const LINE: f64 = 22.0;
/// The height of the line of text at the end of a card.
const FOOT: f64 = 20.0;
/// How many tiles stand in a line where nodes are many.
pub(super) const IN_A_LINE: u8 = 4;
/// The least width of the chart, and its height on a phone.
const CHART: (f64, f64) = (330.0, 176.0);
/// The least room of two nodes without a chart: they stand in one row, and so can be large.
const TWO: (f64, f64) = (600.0, 150.0);
/// Between the nodes and the chart.
const GAP: f64 = 20.0;
/// On a phone: what is left free at both sides.
const MARGIN: f64 = 13.0;

impl Layout {
    /// The places of nodes with failure detectors; `beats`: they send heartbeats. `has_foot`: each
    /// card ends with a line of text.
    #[must_use]
    pub(crate) fn of_detectors(names: Names, beats: bool, has_foot: bool, room: Room) -> Self {
        let nodes = names.servers;
        let lines = if nodes > FEW { (nodes - 1).div_ceil(IN_A_LINE) } else { nodes - 1 };
        let high = HEAD + LINE * f64::from(lines) + if has_foot { FOOT } else { 3.0 };
        let mut layout = Self {
            speakers: Some(usize::from(nodes)),
            lab: Lab::Detectors,
            ..Self::frame(nodes, room.form)
        };
        let (cards, chart) = match room.form {
            Form::Wide => layout.place_beside_chart(nodes, high, beats, room),
            Form::Narrow => layout.place_above_chart(nodes, high, beats),
        };
        layout.others = cards.into_iter().map(Area::card).collect();
        Self { own: beats.then(|| Own::new(chart)), ..layout }
    }

    /// Where the chart stands, if there is one.
    pub(super) fn chart(&self) -> Option<Area> {
        self.own.as_ref()?.get().copied()
    }

    fn place_beside_chart(
        &mut self,
        nodes: u8,
        high: f64,
        beats: bool,
        room: Room,
    ) -> (Vec<Area>, Area) {
        let columns = if nodes == 2 && beats { 1.0 } else { f64::from(in_a_row(nodes)) };
        let (slim, between) = if nodes > FEW { (112.0, 6.0) } else { (160.0, 50.0) };
        let least = columns * (slim + between) - between + 2.0;
        let chart = if beats { CHART.0 + GAP } else { 0.0 };
        (self.width, self.height) = match nodes {
            2 if !beats => room.filled_by_few(TWO.0, TWO.1),
            ..FEW if !beats => room.filled_by_few(640.0, LOWEST),
            _ => room.filled((least + chart).max(480.0), LOWEST.max(2.0 * high + 50.0)),
        };
        // The chart takes most of what is to spare.
        let width = least + (self.width - least - chart) * if beats { 0.3 } else { 1.0 };
        let size = (((width - 2.0 + between) / columns - between).min(slim * 1.25), high);
        let middle = Point::new(width / 2.0, self.height / 2.0);
        let ring = Area::around(middle, ((width - 2.0).min(columns * 380.0), self.height - 28.0));
        let cards =
            if columns > 1.0 { round(nodes, ring, size) } else { two_in_a_column(ring, size) };
        (cards, Area::new(width + GAP, 0.0, self.width - width - GAP, self.height))
    }

    fn place_above_chart(&mut self, nodes: u8, high: f64, beats: bool) -> (Vec<Area>, Area) {
        let width = self.width - 2.0 * MARGIN;
        let lines = f64::from(nodes.div_ceil(3).max(2));
        let between =
            if beats { 110.0 - high * 0.9 } else { LOWEST_NARROW - 2.0 * (high + MARGIN) };
        let between = if nodes > FEW { 40.0 } else { between.max(GAP) };
        let ring = Area::new(MARGIN, MARGIN, width, lines * (high + between) - between);
        let cards = match nodes {
            2 => two_in_a_column(ring, (220.0, high)),
            ..=FEW => round(nodes, ring, (156.0, high)),
            _ => {
                let card = |nth: u8| {
                    let left = MARGIN + f64::from(nth % 3) * (width - 108.0) / 2.0;
                    Area::new(left, MARGIN + f64::from(nth / 3) * (high + between), 108.0, high)
                };
                (0..nodes).map(card).collect()
            }
        };
        let chart = Area::new(MARGIN, ring.bottom() + 10.0, width, CHART.1);
        let bottom = if beats { chart.bottom() } else { ring.bottom() + 1.0 };
        self.height = bottom.max(LOWEST_NARROW);
        (cards, chart)
    }
}

fn round(nodes: u8, area: Area, size: (f64, f64)) -> Vec<Area> {
    rows(nodes, area, size).into_iter().map(|middle| Area::around(middle, size)).collect()
}

fn two_in_a_column(area: Area, size: (f64, f64)) -> Vec<Area> {
    let ends = [area.top + size.1 / 2.0, area.bottom() - size.1 / 2.0];
    ends.map(|y| Area::around(Point::new(area.middle(), y), size)).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn no_two_cards_overlap_and_none_leaves_the_stage() {
        for (servers, beats) in (2..=9).flat_map(|servers| [(servers, false), (servers, true)]) {
            for room in Room::samples() {
                let names = Names { servers, ..Names::default() };
                let layout = Layout::of_detectors(names, beats, servers <= FEW, room);
                let mut areas = layout.drawn();
                areas.extend(layout.chart());
                let what = format!("{servers} {beats} {room:?}");
                assert_apart(&areas, (layout.width, layout.height), &what);
            }
        }
    }
}
