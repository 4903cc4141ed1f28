//! Tiles: cached paths of messages, which are moved instead of redrawn.
//!
//! During playback the window follows the cursor, and only a few messages end in each frame.
//! Writing thousands of lines again would take the whole frame. So finished messages are grouped
//! into tiles, in the order of their ends, each with its own time origin. Following the cursor only
//! moves the tiles, and only the last one changes until it is full.

use lockstep_core::sim::time::Window;
use std::rc::Rc;

use lockstep_core::analysis::causality::Counts;
use lockstep_core::analysis::timeline_data::{Arrow, DotKind, TimelineData};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::transaction::Transaction;

use crate::player::timeline::filter::Filter;
use crate::player::timeline::frame::Frame;
use crate::player::timeline::picture::{Input, is_crowded, messages};
use crate::player::timeline::strokes::Stroke;
use crate::shared::ui::kinds::Group;

/// The number of messages in a full tile.
const FULL: usize = 192;

/// A [`Stroke`] that is cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    pub class: Rc<str>,
    pub path: Rc<str>,
    pub thickness: Option<u32>,
}

impl Shared {
    #[must_use]
    pub fn all(strokes: Vec<Stroke>) -> Rc<[Self]> {
        let shared = |Stroke { class, path, thickness }| Self {
            class: class.into(),
            path: path.into(),
            thickness,
        };
        strokes.into_iter().map(shared).collect()
    }
}

/// Some messages, drawn as if the window began at `anchor_us`.
#[derive(Clone, Debug)]
pub struct Tile {
    /// The tile's index within its timeline data.
    pub number: usize,
    /// The time at the tile's origin.
    pub anchor_us: u64,
    pub strokes: Rc<[Shared]>,
    /// The time that its messages span.
    touches: Window,
    /// The number of its messages, and its last event.
    holds: (usize, EventId),
}

/// The cache key of the tiles: everything but the messages that affects their paths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Look {
    branch: usize,
    revision: u64,
    /// The first step of the timeline data.
    origin: u64,
    filter: Filter,
    span_us: u64,
    width: u32,
    pitch: u32,
    crowded: bool,
    /// The event whose causes and effects are highlighted, and their counts.
    cone: Option<(EventId, Counts)>,
    followed: Option<Transaction>,
}

/// The tiles of the timeline data.
#[derive(Clone, Debug, Default)]
pub struct Tiles {
    look: Option<Look>,
    tiles: Vec<Tile>,
}

impl Tiles {
    /// Lists the tiles that overlap a frame.
    pub fn seen(&self, frame: &Frame) -> impl Iterator<Item = &Tile> {
        self.tiles.iter().filter(|tile| frame.touches(tile.touches))
    }

    /// Draws the new messages, or all of them if the cache key has changed.
    pub fn update(&mut self, input: &Input<'_>) {
        let Some(timeline_data) = input.timeline_data.filter(|_| input.filter.messages) else {
            *self = Self::default();
            return;
        };
        let look = self.look_of(input, timeline_data);
        if self.look != Some(look) {
            *self = Self { look: Some(look), tiles: Vec::new() };
        }
        let all = timeline_data.forgotten() + timeline_data.arrows().len();
        let first = timeline_data.forgotten().div_ceil(FULL);
        self.tiles.retain(|tile| tile.number >= first);
        let full = |tile: &Tile| tile.holds.0 == FULL;
        if self.tiles.last().is_some_and(|tile| !full(tile)) {
            // Redraw the last tile if it has gained a message or a dot.
            let last = timeline_data.arrows().last().map(|arrow| arrow.event);
            let dot = timeline_data.dots().last().map(|dot| dot.event);
            if self.tiles.last().is_some_and(|tile| Some(tile.holds.1) >= last.max(dot)) {
                return;
            }
            self.tiles.pop();
        }
        let next = self.tiles.last().map_or(first, |tile| tile.number + 1);
        for number in next..=all / FULL {
            let last = number == all / FULL;
            let from = (number * FULL).max(timeline_data.forgotten()) - timeline_data.forgotten();
            let to = ((number + 1) * FULL).min(all) - timeline_data.forgotten();
            self.tiles.push(tile(input, timeline_data, (number, from, to), look.crowded, last));
        }
    }

    fn look_of(&self, input: &Input<'_>, timeline_data: &TimelineData) -> Look {
        let Input { filter, frame, .. } = *input;
        let shown = timeline_data.arrows().iter().filter(|arrow| filter.shows(arrow)).count();
        let from_us = timeline_data.arrows().first().map_or(0, |arrow| arrow.end_us);
        let wide = frame.x(frame.from_us + timeline_data.end_us().saturating_sub(from_us));
        // Stay crowded until there is clearly more room, so that the style does not flicker.
        let before = self.look.is_some_and(|look| look.crowded && look.span_us == frame.span_us());
        let crowded = is_crowded(if before { shown + shown / 2 } else { shown }, wide);
        Look {
            branch: timeline_data.branch(),
            revision: timeline_data.revision(),
            origin: timeline_data.origin(),
            filter,
            span_us: frame.span_us(),
            width: frame.width,
            pitch: frame.pitch,
            crowded,
            cone: input.cone.map(|cone| (cone.at(), cone.counts())),
            followed: input.followed,
        }
    }
}

/// Draws one tile: the messages at these indices of the timeline data, and the dots since the
/// previous tile.
fn tile(
    input: &Input<'_>,
    timeline_data: &TimelineData,
    (number, from, to): (usize, usize, usize),
    crowded: bool,
    last: bool,
) -> Tile {
    let arrows = &timeline_data.arrows()[from..to];
    let event = |arrow: &Arrow| arrow.event;
    let after = from.checked_sub(1).map(|before| event(&timeline_data.arrows()[before]));
    let until = arrows.last().map(event).filter(|_| !last);
    let dots = timeline_data
        .dots()
        .iter()
        .filter(|dot| Some(dot.event) > after && until.is_none_or(|until| dot.event <= until));
    let dots: Vec<_> = dots.collect();
    let begins = arrows.iter().map(|arrow| arrow.sent_us);
    let ends = arrows.iter().map(|arrow| arrow.end_us);
    let dotted = || dots.iter().map(|dot| dot.time_us);
    let from_us = begins.chain(dotted()).min().unwrap_or(0);
    let to_us = ends.chain(dotted()).max().unwrap_or(0);
    let frame = Frame { from_us, to_us: from_us + input.frame.span_us(), ..input.frame };
    let filter = input.filter;
    let shown = arrows.iter().filter(|arrow| filter.shows(arrow));
    let beats = filter.has(Group::Beats);
    let shown_dots = dots.iter().copied().filter(|dot| beats || dot.kind != DotKind::Beat);
    let strokes = messages(&Input { frame, ..*input }, shown, shown_dots, crowded);
    let last_event = arrows.last().map(event).max(dots.last().map(|dot| dot.event));
    Tile {
        number,
        anchor_us: from_us,
        strokes: Shared::all(strokes),
        touches: Window::new(from_us, to_us),
        holds: (arrows.len(), last_event.unwrap_or_default()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::bench;
    use lockstep_core::lab::Session;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    fn pieces(tiles: &Tiles, class: &str) -> usize {
        let strokes = tiles.tiles.iter().flat_map(|tile| tile.strokes.iter());
        let strokes = strokes.filter(|stroke| stroke.class.starts_with(class));
        strokes.map(|stroke| stroke.path.matches('M').count()).sum()
    }

    fn input<'a>(session: &'a Session, timeline_data: &'a TimelineData, from_us: u64) -> Input<'a> {
        Input::plain(
            session,
            Frame::new(Window::new(from_us, from_us + 400_000), 1_000, 7, 0),
            Some(timeline_data),
        )
    }

    #[test]
    fn following_draws_each_message_once_and_keeps_what_was_drawn() {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        session.go(Goal::Steps(2_000));
        let mut timeline_data = TimelineData::new(&session, 0, 1);
        let mut tiles = Tiles::default();
        for _ in 0..100 {
            let next_us = session.moment().time_us + 5_000;
            session.go(Goal::Moment(Moment::after(next_us)));
            assert!(timeline_data.read(&session, session.steps(), u64::MAX));
            let before: Vec<Tile> = tiles.tiles.clone();
            tiles.update(&input(&session, &timeline_data, next_us - 300_000));
            assert_eq!(pieces(&tiles, "flight"), timeline_data.arrows().len());
            // All but the last are the very same.
            let kept = before.iter().zip(&tiles.tiles);
            let kept = kept.filter(|(one, other)| Rc::ptr_eq(&one.strokes, &other.strokes));
            assert!(kept.count() + 1 >= before.len());
        }
        assert!(tiles.tiles.len() > 4, "{}", tiles.tiles.len());
        let all: u32 = timeline_data.dots().len().try_into().expect("few");
        assert!(all > 10);
        assert_eq!(pieces(&tiles, "dot"), timeline_data.dots().len());
    }

    #[test]
    fn another_look_draws_everything_anew() {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        session.go(Goal::Steps(2_000));
        let mut timeline_data = TimelineData::new(&session, 0, 1);
        assert!(timeline_data.read(&session, 2_000, u64::MAX));
        let mut tiles = Tiles::default();
        let whole = input(&session, &timeline_data, 0);
        tiles.update(&whole);
        let all = pieces(&tiles, "flight");
        tiles.update(&Input { filter: Filter::default(), ..whole });
        let folded = pieces(&tiles, "flight");
        assert!(0 < folded && folded < all);
        let mut none = Filter::ALL;
        none.messages = false;
        tiles.update(&Input { filter: none, ..whole });
        assert_eq!(pieces(&tiles, "flight"), 0);
    }

    #[test]
    fn what_was_let_go_of_is_not_drawn() {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        session.go(Goal::Steps(6_000));
        let mut timeline_data = TimelineData::new(&session, 0, 1);
        assert!(timeline_data.read(&session, 6_000, u64::MAX));
        let mut tiles = Tiles::default();
        tiles.update(&input(&session, &timeline_data, 0));
        timeline_data.forget_before(3_000);
        tiles.update(&input(&session, &timeline_data, 0));
        let drawn = pieces(&tiles, "flight");
        assert!(
            drawn <= timeline_data.arrows().len() && drawn + FULL > timeline_data.arrows().len()
        );
    }
}
