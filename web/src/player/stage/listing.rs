//! The lines of a move's beats as a numbered list, in a picture that has a free area for it.

use crate::player::stage::path::{RADIUS, WORD, number};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Item, Role, group, list, rect, text};
use crate::shared::run::beats::tone;
use crate::shared::words::number::real;

/// The distance from one line to the next.
const PITCH: f64 = 20.0;
/// The space round the lines, and the least distance to any other part of the picture.
const MARGIN: f64 = 5.0;
/// The number of equal parts of an arrow whose ends the list keeps off.
const ARROW_PARTS: u8 = 12;

/// Draws the list as low in the picture as it covers nothing, and returns its area too. `arrows`
/// are those of the path. If the `lines` have no room, the `brief` ones try one column and two.
pub(super) fn draw(
    picture: &Item,
    bounds: Area,
    arrows: &[Lane],
    [lines, brief]: &[Vec<String>; 2],
) -> Option<(Item, Area)> {
    let taken = taken(picture, arrows);
    let forms = [(lines, 1), (brief, 1), (brief, 2)];
    forms.into_iter().find_map(|(lines, columns)| in_columns(lines, columns, &taken, bounds))
}

fn in_columns(
    lines: &[String],
    count: usize,
    taken: &[Area],
    bounds: Area,
) -> Option<(Item, Area)> {
    let rows = lines.len().div_ceil(count);
    let columns = Vec::from_iter(lines.chunks(rows.max(1)));
    let width_of = |column: &&[String]| {
        let widest = column.iter().map(|line| WORD.width(line)).fold(0.0, f64::max);
        widest + 2.0 * (RADIUS + MARGIN)
    };
    let width = columns.iter().map(width_of).reduce(|all, one| all + one)? + MARGIN + 2.0;
    let height = PITCH * real(rows as u64) + MARGIN;
    let area = free_area(taken, bounds.inset(2.0, 2.0), (width, height))?;
    let line = |(index, line): (usize, &String)| {
        let left = area.left + columns[..index / rows].iter().map(width_of).sum::<f64>();
        let y = area.top + MARGIN / 2.0 + PITCH * (real((index % rows) as u64) + 0.5);
        let centre = Point::new(left + MARGIN + RADIUS, y);
        let said = text("path-word", centre.shifted(RADIUS + MARGIN, 0.0), WORD, line);
        group(tone(index), [number(index, centre), said])
    };
    let parts = [rect("", area, 8.0), list(lines.iter().enumerate().map(line))];
    Some((group("beat-list", parts), area))
}

/// Lists the areas of all that rests in a picture.
fn taken(picture: &Item, arrows: &[Lane]) -> Vec<Area> {
    let parts = picture.placed();
    let resting = parts.iter().filter(|it| !matches!(it.within.mover, Some((_, Role::Message(_)))));
    let shares = (0..=ARROW_PARTS).map(|part| f64::from(part) / f64::from(ARROW_PARTS));
    let points = shares.flat_map(|share| arrows.iter().map(move |lane| lane.at(share)));
    let areas = resting.map(|it| it.area).chain(points.map(|at| Area::around(at, (0.0, 0.0))));
    areas.map(|area| area.inset(-MARGIN, -MARGIN)).collect()
}

/// Finds the lowest free area of a size: in the middle of `bounds`, or else at one of its sides.
fn free_area(taken: &[Area], bounds: Area, (width, height): (f64, f64)) -> Option<Area> {
    let lefts = [bounds.middle() - width / 2.0, bounds.left, bounds.right() - width];
    lefts.into_iter().find_map(|left| {
        let mut area = Area::new(left, bounds.bottom() - height - 0.5, width, height);
        while bounds.contains(area) {
            let tops = taken.iter().filter(|it| it.overlaps(area)).map(|it| it.top);
            let Some(top) = tops.reduce(f64::min) else { return Some(area) };
            area.top = top - height - 0.5;
        }
        None
    })
}
