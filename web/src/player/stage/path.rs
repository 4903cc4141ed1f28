//! The path that stays after a move: an arrow for each message of its waves, with numbered tags.

use lockstep_core::lab::view::MessageView;
use lockstep_core::sim::node_set::NodeSet;
use yew::prelude::*;

use crate::player::stage::drawn::arrow;
use crate::player::stage::message::way;
use crate::player::stage::{band, listing};
use crate::shared::geometry::placement::Obstacle;
use crate::shared::geometry::{Area, Font, Lane, Point};
use crate::shared::hop::{Hop, Outcome};
use crate::shared::picture::{Item, Role, disc, group, list, path, rect, text};
use crate::shared::run::Run;
use crate::shared::run::beats::{Beat, Beats, Kind, tone, words};
use crate::shared::words::Language;
use crate::shared::words::number::{fraction, real, tenths, whole};

/// The most waves that stay. They are the last ones.
const MAX_WAVES: usize = 6;
/// The most arrows in a story's picture, which has a caption of its own to illustrate.
const MAX_TOLD_ARROWS: usize = 10;
/// The least length of such an arrow. A shorter one disappears behind its tag.
const MIN_TOLD_LENGTH: f64 = 44.0;
/// The places on an arrow that a tag tries, as shares of its length.
const SHARES: [f64; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86];
/// The radius of a tag's number.
pub(super) const RADIUS: f64 = 9.0;
/// The length and half the width of an arrowhead.
const HEAD: (f64, f64) = (8.0, 3.5);
pub(super) const WORD: Font = Font::PLAIN.start();

/// Adds the path up to the cursor to a picture, in its [places](Role::Below). Tags keep off all
/// else, and off the messages if the run `is_still`.
pub(crate) fn add(
    picture: &mut Item,
    run: &Run,
    language: Language,
    divide: Option<Lane>,
    is_still: bool,
) {
    let Some(beats) = run.beats() else { return };
    let waves = finished(run, beats);
    let layout = &*run.scene.layout;
    let lane = |hop: &Hop| flown(run, divide, &hop.message);
    // The waves of a band share its length, in their order.
    let banded = Vec::from_iter(waves.iter().filter(|it| band::area(layout, it.1).is_some()));
    let along = |band: Area, index: usize| {
        let width = band.width / real(banded.len() as u64);
        let before = real(banded.iter().filter(|it| it.0 < index).count() as u64);
        let band = Area { left: band.left + before * width, width, ..band };
        let [from, to] = [band.left, band.right()].map(|x| Point::new(x, band.centre().y));
        Lane::straight(from, to)
    };
    let mut room = Room::of(picture, layout.bounds(), is_still);
    let lanes = Vec::from_iter(waves.iter().flat_map(|(_, _, hops)| hops).map(|hop| lane(hop)));
    if run.is_told() && !room.has_space_for(&lanes) {
        return;
    }
    let listed =
        listing::draw(picture, layout.beside_table(), &lanes, &lines(run, beats, language));
    room.taken.extend(listed.iter().map(|it| Obstacle { area: it.1, is_round: false, cost: 0.0 }));
    // The list has the words, so the arrows need only their numbers.
    let has_words = listed.is_none();
    let mut tags = Vec::from_iter(listed.map(|(listed, _)| listed));
    // Words choose first, because they need more room.
    let mut bare = Vec::new();
    for (index, beat, hops) in &waves {
        let mut left = hops.clone();
        let lane =
            |hop: &Hop| band::area(layout, beat).map_or_else(|| lane(hop), |it| along(it, *index));
        // A word stands on the longest arrow that arrives.
        let rank = |hop: &Hop| {
            (hop.outcome != Outcome::Lost, whole(lane(hop).from.distance(lane(hop).to)))
        };
        let best = (0..left.len()).max_by_key(|nth| rank(left[*nth])).unwrap_or(0);
        left.swap(0, best);
        for word in words::of_wave(language, run, beat).into_iter().filter(|_| has_words) {
            let own =
                left.iter().enumerate().filter(|(_, it)| words::word(language, run, it) == word);
            let size = tag_size(&word);
            match own.map(|(nth, hop)| Some((nth, room.take(lane(hop), size)?))).find_map(|it| it) {
                Some((nth, area)) if run.is_told() && hides(area, left[nth], &waves, lane) => {
                    return;
                }
                Some((nth, area)) => {
                    tags.push(tag(*index, area, Some(&word)));
                    left.remove(nth);
                }
                None if run.is_told() => return,
                None => {}
            }
        }
        left.truncate(if beat.is_all_to_all() { usize::from(left.len() == hops.len()) } else { 6 });
        bare.extend(left.into_iter().map(|hop| (*index, lane(hop))));
    }
    if has_words && !run.is_told() && !waves.is_empty() {
        tags.extend(timeout(run, beats, language, &mut room));
    }
    for (index, lane) in bare {
        tags.extend(room.take(lane, (2.0 * RADIUS, 2.0 * RADIUS)).map(|it| tag(index, it, None)));
    }
    let arrows = waves.iter().map(|(index, beat, hops)| {
        let class = classes!("path", tone(*index));
        match band::area(layout, beat) {
            Some(band) => {
                let lanes = band::lanes(layout, band, beat).into_iter();
                let arrows = lanes.map(|lane| stroke(lane, Outcome::Arrived));
                group(class, arrows.chain([band::body(band, *index)]))
            }
            None => group(
                class,
                hops.iter().map(|hop| stroke(room.short_of_text(lane(hop)), hop.outcome)),
            )
            .class(beat.is_all_to_all().then_some("all-to-all")),
        }
    });
    let (mut arrows, mut tags) = (list(arrows), group("path-tags", tags).unspoken());
    picture.visit(&mut |item| match item.role {
        Role::Below => *item = std::mem::take(&mut arrows),
        Role::Above => *item = std::mem::take(&mut tags),
        _ => {}
    });
}

/// Tells whether the tag of a message covers an arrow between two other nodes.
fn hides(tag: Area, own: &Hop, waves: &[Wave<'_>], lane: impl Fn(&Hop) -> Lane) -> bool {
    let ends = |hop: &Hop| NodeSet::from_iter([hop.message.id.from, hop.message.id.to]);
    let mut others = waves.iter().flat_map(|it| &it.2).filter(|hop| ends(hop) != ends(own));
    others.any(|hop| points(lane(hop)).any(|point| tag.contains(point)))
}

/// Lists points along the middle of an arrow.
fn points(lane: Lane) -> impl Iterator<Item = Area> {
    (3..18).map(move |nth| Area::around(lane.at(f64::from(nth) / 20.0), (0.0, 0.0)))
}

/// Lists the lines of the beats that have begun, in full and in brief. A story has its caption.
fn lines(run: &Run, beats: &Beats, language: Language) -> [Vec<String>; 2] {
    let begun = beats.list.iter().filter(|beat| beat.start <= run.scene.moment && !run.is_told());
    [words::line, words::brief].map(|say| begun.clone().map(|it| say(language, run, it)).collect())
}

/// Draws the tag of the last timeout so far, beside its node if there is room.
fn timeout(run: &Run, beats: &Beats, language: Language, room: &mut Room) -> Option<Item> {
    let past = beats.list.iter().enumerate().filter(|(_, beat)| beat.start <= run.scene.moment);
    let (index, beat, node) = past.rev().find_map(|(index, beat)| match beat.kind {
        Kind::Timeout(nodes) => Some((index, beat, nodes.iter().next()?)),
        _ => None,
    })?;
    let (word, at) = (words::name(language, run, beat), run.scene.layout.place(node.index()));
    let size = tag_size(&word);
    let reach = 2.0 * (run.scene.layout.radius + size.0 / 2.0 + 8.0);
    let ways = [(-reach, 0.0), (reach, 0.0), (0.0, -reach / 2.0), (0.0, reach / 2.0)];
    let area =
        ways.into_iter().find_map(|(x, y)| room.take(Lane::straight(at, at.shifted(x, y)), size));
    Some(tag(index, area?, Some(&word)))
}

fn tag_size(word: &str) -> (f64, f64) {
    (WORD.width(word) + 2.0 * RADIUS + 12.0, 2.0 * RADIUS + 2.0)
}

/// A wave after its index, and those of its messages that fly no more.
type Wave<'a> = (usize, &'a Beat, Vec<&'a Hop>);

/// Lists the last waves that have such messages.
fn finished<'a>(run: &Run, beats: &'a Beats) -> Vec<Wave<'a>> {
    let Run { scene, .. } = run;
    let has_ended = |hop: &&Hop| {
        let MessageView { id, sent_us, .. } = hop.message;
        let is_drawn = [id.from, id.to].iter().all(|node| scene.layout.shows(node.index()));
        is_drawn && sent_us < scene.view.time_us && scene.view.messages.iter().all(|it| it.id != id)
    };
    let waves = beats.list.iter().enumerate().filter(|(_, beat)| beat.kind == Kind::Wave);
    let waves = waves.map(|(nth, it)| (nth, it, Vec::from_iter(it.hops.iter().filter(has_ended))));
    let mut waves = Vec::from_iter(waves.filter(|(_, _, hops)| !hops.is_empty()));
    waves.split_off(waves.len().saturating_sub(MAX_WAVES))
}

/// Returns the part of its lane that a message has flown.
fn flown(run: &Run, divide: Option<Lane>, message: &MessageView) -> Lane {
    let end_us = message.breaks_us.unwrap_or(message.due_us);
    way(&run.scene.layout, divide, message).until(fraction(message.sent_us, message.due_us, end_us))
}

/// Draws an arrow, which ends in a cross if its message was lost.
fn stroke(lane: Lane, outcome: Outcome) -> Item {
    let (shaft, head) = arrow([lane.from, lane.via.unwrap_or(lane.at(0.5)), lane.to], HEAD);
    let [x, y] = [lane.to.x, lane.to.y].map(tenths);
    let end = match outcome {
        Outcome::Lost => path("path-cross", format!("M{x} {y}m-4-4l8 8m0-8l-8 8")),
        Outcome::Arrived | Outcome::Flying => path("path-head", head),
    };
    list([path("path-shaft", shaft), end])
}

/// Draws a beat's number, and a word beside it.
fn tag(index: usize, area: Area, word: Option<&str>) -> Item {
    let centre = Point::new(area.left + area.height / 2.0, area.centre().y);
    let said = word.map(|word| text("path-word", centre.shifted(RADIUS + 4.0, 0.0), WORD, word));
    let pill = word.map(|_| rect("path-pill", area, area.height / 2.0));
    group(tone(index), [pill.into(), number(index, centre), said.into()])
}

/// Draws the number of the beat at an index.
pub(super) fn number(index: usize, centre: Point) -> Item {
    let digits = text("path-number", centre, Font::PLAIN, &(index + 1).to_string());
    list([disc("path-disc", centre, RADIUS), digits])
}

/// The parts of a picture that a tag must not cover.
struct Room {
    taken: Vec<Obstacle>,
    /// The texts that do not move, which an arrowhead must not cover either.
    texts: Vec<Obstacle>,
    /// Whether a message that is still in flight has a label.
    has_labels: bool,
    bounds: Area,
}

impl Room {
    fn of(picture: &Item, bounds: Area, is_still: bool) -> Self {
        let placed = picture.placed();
        let parts = placed.iter().filter(|part| match part.within.mover {
            Some((_, Role::Message(_))) => is_still,
            _ => part.text().is_some() || part.item.role != Role::Plain,
        });
        let texts = placed.iter().filter(|it| it.text().is_some() && it.within.mover.is_none());
        let (taken, texts) =
            (parts.map(|it| it.obstacle(0.0, 0.0)), texts.map(|it| it.obstacle(0.0, 0.0)));
        let has_labels = is_still && placed.iter().any(|it| it.within.is_label);
        Self { taken: taken.collect(), texts: texts.collect(), has_labels, bounds }
    }

    /// Tells whether arrows would leave a story's picture plain: they are few, long enough to be
    /// seen, and cross no text, and no message's label competes with their tags.
    fn has_space_for(&self, lanes: &[Lane]) -> bool {
        let is_clear = |lane: &Lane| {
            lane.from.distance(lane.to) >= MIN_TOLD_LENGTH
                && !points(*lane).any(|at| self.texts.iter().any(|it| it.area.contains(at)))
        };
        !self.has_labels
            && (1..=MAX_TOLD_ARROWS).contains(&lanes.len())
            && lanes.iter().all(is_clear)
    }

    /// Ends an arrow a little early if its head would lie on a text.
    fn short_of_text(&self, lane: Lane) -> Lane {
        let is_clear = |lane: &Lane| {
            let head = Area::around(lane.to, (HEAD.0, HEAD.0));
            !self.texts.iter().any(|it| it.is_covered_by(head))
        };
        let shorter = [0.95, 0.9, 0.85, 0.8].into_iter().map(|share| lane.until(share));
        [lane].into_iter().chain(shorter).find(is_clear).unwrap_or(lane)
    }

    /// Takes a free area of this size on a lane, as near to its middle as there is one.
    fn take(&mut self, lane: Lane, size: (f64, f64)) -> Option<Area> {
        let aside = (size.0 / 2.0 - RADIUS).max(0.0);
        let places = [0.0, aside, -aside].into_iter().flat_map(|shift| {
            SHARES.map(|share| Area::around(lane.at(share).shifted(shift, 0.0), size))
        });
        let is_free = |area: &Area| !self.taken.iter().any(|it| it.is_covered_by(*area));
        let area = places.filter(|area| self.bounds.contains(*area)).find(is_free)?;
        self.taken.push(Obstacle { area: area.inset(-1.0, -1.0), is_round: false, cost: 0.0 });
        Some(area)
    }
}
