//! The cached background of a window with too many messages to draw: lanes, activity columns and
//! the bars of client operations.
//!
//! These are thousands of shapes. Playback changes only the last few, and scrubbing over the past
//! changes none, so each part is redrawn only when it would differ.

use std::rc::Rc;

use lockstep_core::analysis::timeline_data::Bar;
use lockstep_core::sim::time::Window;

use crate::player::timeline::frame::Frame;
use crate::player::timeline::lanes;
use crate::player::timeline::lanes::Columns;
use crate::player::timeline::picture::{Input, Label, states};
use crate::player::timeline::tiles::Shared;
use crate::shared::run::Selection;
use crate::shared::words::number::whole;

/// The number of slots of bars that are cached as one unit.
const SLOTS_TOGETHER: u64 = 24;

/// The lanes, columns and bars of a window.
#[derive(Clone, Debug, Default)]
pub struct Behind {
    /// The cache key of all parts.
    place: Option<Place>,
    states: States,
    settled: Settled,
    /// The last columns, which still grow.
    growing: Rc<[Shared]>,
    /// The bars so far, from left to right.
    bars: Vec<Bars>,
}

/// The branch, the revision of the history, and the frame.
type Place = (usize, u64, Frame);
/// The start of the growing columns and the resolution of the counts, in microseconds.
type SettledBy = (u64, u64);

/// The cached bands of node states.
#[derive(Clone, Debug, Default)]
struct States {
    /// The cache key: the lanes' aspect, the selection, and the lanes' end in half pixels.
    of: Option<(u8, Option<Selection>, i64)>,
    drawn: Rc<[Shared]>,
}

/// The cached columns that no longer grow.
#[derive(Clone, Debug, Default)]
struct Settled {
    of: Option<SettledBy>,
    columns: Columns,
    /// The count that a column of full height stands for.
    most: u32,
    drawn: Rc<[Shared]>,
}

/// The cached operations that began in one short part of the window.
#[derive(Clone, Debug, Default)]
struct Bars {
    /// The time until which the cache is valid. It is unlimited once all operations have ended.
    until_us: u64,
    drawn: Rc<[Shared]>,
    labels: Vec<Label>,
}

impl Behind {
    /// Lists the layers from back to front. An unchanged layer keeps its `Rc`.
    pub fn drawn(&self) -> impl Iterator<Item = &Rc<[Shared]>> {
        let bars = self.bars.iter().map(|bars| &bars.drawn);
        [&self.states.drawn, &self.settled.drawn, &self.growing].into_iter().chain(bars)
    }

    /// Lists the labels of the bars.
    pub fn labels(&self) -> impl Iterator<Item = &Label> {
        self.bars.iter().flat_map(|bars| &bars.labels)
    }

    /// Redraws the parts that have changed. A window that shows single messages needs no cache: it
    /// has no columns and few other shapes.
    pub fn update(&mut self, input: &Input<'_>) {
        let place = (input.branch, input.session.revision(), input.frame);
        let place = input.timeline_data.is_none().then_some(place);
        if self.place != place {
            *self = Self { place, ..Self::default() };
        }
        if place.is_some() {
            self.update_states(input);
        }
        if place.is_some() && !input.frame.is_folded() {
            self.update_columns(input);
            self.update_bars(input);
        }
    }

    fn update_states(&mut self, input: &Input<'_>) {
        let edge_us = input.session.branch_edge(input.branch).time_us.min(input.frame.to_us);
        let of = Some((input.line, input.selection, whole(input.frame.x(edge_us) * 2.0)));
        if self.states.of != of {
            self.states = States { of, drawn: Shared::all(states(input)) };
        }
    }

    fn update_columns(&mut self, input: &Input<'_>) {
        let Input { session, branch, ref frame, .. } = *input;
        let density = session.density(branch);
        let edge_us = session.branch_edge(branch).time_us;
        let from_us = Columns::start_us(density, frame, edge_us).max(frame.from_us);
        let growing = if from_us <= frame.to_us {
            Columns::of(density, frame, Window::new(from_us, frame.to_us))
        } else {
            Columns::default()
        };
        let of = Some((from_us, density.width_us()));
        let is_new = self.settled.of != of;
        if is_new {
            let before = Window::new(frame.from_us, frame.to_us.min(from_us.saturating_sub(1)));
            let has_any = before.from_us < before.to_us;
            let columns = has_any.then(|| Columns::of(density, frame, before));
            (self.settled.of, self.settled.columns) = (of, columns.unwrap_or_default());
        }
        let most = self.settled.columns.most().max(growing.most());
        if is_new || self.settled.most != most {
            self.settled.most = most;
            let stroke = self.settled.columns.draw(frame, most, "density");
            self.settled.drawn = Shared::all(Vec::from_iter(stroke));
        }
        self.growing = Shared::all(Vec::from_iter(growing.draw(frame, most, "density growing")));
    }

    fn update_bars(&mut self, input: &Input<'_>) {
        let Input { session, branch, ref frame, .. } = *input;
        let known_us = session.bars_until_us(branch);
        let slot_us = frame.stretch_us(lanes::SLOT);
        let part_us = slot_us * SLOTS_TOGETHER;
        let parts = frame.from_us / part_us..=known_us.min(frame.to_us) / part_us;
        for (nth, part) in parts.enumerate() {
            if self.bars.len() == nth {
                self.bars.push(Bars::default());
            }
            if self.bars[nth].until_us >= known_us {
                continue;
            }
            let window = Window::new(part * part_us, (part + 1) * part_us - 1);
            let mut bars = session.bars(branch, window, slot_us);
            // A bar that began earlier belongs to the previous part, if there is one.
            bars.retain(|bar| nth == 0 || bar.invoked_us >= window.from_us);
            let is_over = |bar: &Bar| bar.completed_us.is_some();
            let is_final = known_us > window.to_us && bars.iter().all(is_over);
            let (strokes, labels) = lanes::bars(&bars, frame, known_us);
            let until_us = if is_final { u64::MAX } else { known_us };
            self.bars[nth] = Bars { until_us, drawn: Shared::all(strokes), labels };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::timeline::picture;
    use lockstep_core::bench;
    use lockstep_core::lab::Session;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    fn input(session: &Session, to_us: u64) -> Input<'_> {
        Input::plain(session, Frame::new(Window::new(0, to_us), 600, 7, 0), None)
    }

    /// The pieces of all paths whose class begins so.
    fn pieces<'a>(paths: impl Iterator<Item = (&'a str, &'a str)>, class: &str) -> Vec<String> {
        let paths = paths.filter(|(of, _)| of.starts_with(class));
        let pieces = paths.flat_map(|(_, path)| path.split('M').skip(1).map(str::to_owned));
        let mut pieces: Vec<String> = pieces.collect();
        pieces.sort();
        pieces
    }

    fn kept(behind: &Behind, class: &str) -> Vec<String> {
        let shared = behind.drawn().flat_map(|kept| kept.iter());
        pieces(shared.map(|one| (&*one.class, &*one.path)), class)
    }

    /// Goes to a time, and gives how many pieces of paths are drawn anew there.
    fn go(behind: &mut Behind, session: &mut Session, time_us: u64) -> usize {
        session.go(Goal::Moment(Moment::after(time_us)));
        let before: Vec<_> = behind.drawn().cloned().collect();
        behind.update(&input(session, 3_000_000));
        let new = behind.drawn().filter(|now| !before.iter().any(|old| Rc::ptr_eq(old, now)));
        new.flat_map(|now| now.iter()).map(|one| one.path.matches('M').count()).sum()
    }

    #[test]
    fn what_is_kept_looks_like_what_is_drawn_anew() {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        let mut behind = Behind::default();
        for nth in 1..200 {
            // Now and then back to what was seen, and on again.
            if nth % 7 == 0 {
                go(&mut behind, &mut session, nth * 1_000);
            }
            go(&mut behind, &mut session, nth * 5_000);
            let whole = picture(&input(&session, 3_000_000));
            let strokes = || whole.strokes.iter().map(|one| (&*one.class, &*one.path));
            for class in ["stretch", "density", "bar"] {
                assert_eq!(kept(&behind, class), pieces(strokes(), class), "{class} {nth}");
            }
            assert_eq!(behind.labels().count(), whole.labels.len());
        }
        assert!(kept(&behind, "bar").len() > 10);
    }

    #[test]
    fn playing_and_scrubbing_draw_little_anew() {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        let mut behind = Behind::default();
        let all = go(&mut behind, &mut session, 2_500_000);
        let bars = kept(&behind, "bar");
        for time_us in [300_000, 2_000_000, 1_000_000] {
            assert!(go(&mut behind, &mut session, time_us) < all / 50, "{time_us}");
            assert_eq!(kept(&behind, "bar"), bars, "what was seen stays");
        }
        let played = (1..=100).map(|nth| go(&mut behind, &mut session, 2_500_000 + nth * 200));
        assert!(played.sum::<usize>() / 100 < all / 10);
    }
}
