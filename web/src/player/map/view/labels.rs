//! Free spots for the map's labels, so that none covers a node, a name or another label.

use crate::player::map::layout::Chart;
use crate::shared::geometry::{Area, Lane, Point};

/// The distances from the preferred point of a lane that are tried, as shares of the lane.
const SHIFTS: [f64; 9] = [0.0, 0.08, -0.08, 0.16, -0.16, 0.26, -0.26, 0.36, -0.36];

/// The parts of the map that are in use.
pub(super) struct Labels {
    area: Area,
    taken: Vec<Area>,
}

impl Labels {
    pub(super) fn new(chart: &Chart) -> Self {
        Self { area: chart.area, taken: chart.taken.clone() }
    }

    /// Takes an area, unless it leaves the map or overlaps a taken one outside `own`.
    pub(super) fn take(&mut self, area: Area, own: Option<Area>) -> bool {
        let is_own = |taken: &Area| own.is_some_and(|own| own.contains(*taken));
        let is_free = self.area.contains(area)
            && self.taken.iter().all(|taken| is_own(taken) || !taken.overlaps(area));
        if is_free {
            self.taken.push(area);
        }
        is_free
    }

    /// Takes the points of a lane, so that later labels stand beside it.
    pub(super) fn take_lane(&mut self, lane: Lane) {
        let points = (1..24).map(|index| lane.at(f64::from(index) / 24.0));
        self.taken.extend(points.map(|point| Area::around(point, (4.0, 4.0))));
    }

    /// Takes a free spot near a share of a lane, moved by one of `offsets`, and returns its centre.
    /// If there is none, it searches in growing squares round the lane.
    pub(super) fn near(
        &mut self,
        lane: Lane,
        share: f64,
        size: (f64, f64),
        offsets: &[(f64, f64)],
    ) -> Option<Point> {
        let shares = SHIFTS.map(|shift| share + shift);
        let points = shares.into_iter().filter(|it| (0.1..0.9).contains(it)).map(|it| lane.at(it));
        let moved = |at: Point| offsets.iter().map(move |(x, y)| Point::new(at.x + x, at.y + y));
        let around = |far: f64| {
            let square = [0.0, far, -far].map(|x| [0.0, far, -far].map(|y| (x, y)));
            points.clone().flat_map(move |at| {
                square.into_iter().flatten().map(move |(x, y)| at.shifted(x, y))
            })
        };
        let others = (1..=9).flat_map(|nth| around(8.0 * f64::from(nth)));
        points
            .clone()
            .flat_map(moved)
            .chain(others)
            .find(|at| self.take(Area::around(*at, size), None))
    }
}
