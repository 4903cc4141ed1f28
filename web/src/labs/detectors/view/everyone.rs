//! The grid of opinions: a row for each observer, and a column below each node.

use lockstep_core::labs::detectors::protocol::message::Group;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, MemberState};
use lockstep_core::labs::detectors::view::{NodeView, ThoughtView};
use yew::classes;

use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::{STRONG, Trust, opinion_classes};
use crate::labs::detectors::{own, subject};
use crate::labs::{Action, Shown};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, left_out, list, path, rect, text};
use crate::shared::ui::Page;

/// The least width of a cell with a word, and the least height of one with two lines.
const WORD_FROM: f64 = 64.0;
const TWO_LINES_FROM: f64 = 32.0;
/// The greatest width of a row's head.
const HEAD_WIDTH: f64 = 84.0;

/// The inputs of the grid's cells.
struct Grid<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    /// The detectors that are shown and running.
    by: Vec<Detector>,
}

/// Draws the grid.
pub(super) fn grid(shown: &Shown<'_>, page: &Page<Action>, places: &Places) -> Item {
    let (view, count) = (own(&shown.run.scene.view), shown.run.session.names().servers);
    let running = || view.metrics.iter().map(|metrics| metrics.by);
    let mut by: Vec<Detector> = running().filter(|by| places.subject.by.contains(by)).collect();
    // A run beside another one may have other detectors.
    if by.is_empty() {
        by.extend(running().filter(|by| *by != Detector::Connection));
    }
    let grid = Grid { shown, page, by };
    let row = |observer: &NodeView| {
        let cell = |about: &NodeView| {
            let area = places.cell(observer.node.0, about.node.0, count);
            let gap = (area.height / 7.0).min(8.0);
            let size = (area.width - gap - 1.0, (area.height - gap).min(64.0));
            let area = Area::around(area.centre(), size);
            match view.thought(observer.node, about.name) {
                Some(thought) => grid.cell([observer, about], thought, area),
                None => grid.blank([observer, about], area),
            }
        };
        let first = places.cell(observer.node.0, 0, count);
        let at = Point::new(first.left - 4.0, first.centre().y);
        let name = observer.name.to_string();
        let head =
            if places.has_gutter { shown.language.thinks(observer.name) } else { name.clone() };
        let (class, font) = if observer.up { ("", Font::BOLD) } else { ("quiet", Font::PLAIN) };
        let head = fitted(class, at, font.end(), &[&head, &name], HEAD_WIDTH);
        list([head, list(view.nodes.iter().map(cell))]).key(name)
    };
    group("everyone", view.nodes.iter().map(row))
}

impl Grid<'_> {
    /// Draws an opinion as a button that opens its pair.
    fn cell(&self, [observer, about]: [&NodeView; 2], thought: &ThoughtView, area: Area) -> Item {
        let (language, page, centre) = (self.shown.language, self.page, area.centre());
        let (worst, trust, holders) = summary(thought, &self.by);
        let opinion = language.detector_opinion(worst);
        let remark = holders.map(|(some, all)| language.some_of(some, all));
        let remark = remark.or_else(|| self.remark(thought, about, trust));
        let fits = |text: &String| {
            area.height >= TWO_LINES_FROM && Font::PLAIN.fits(text, area.width - 2.0)
        };
        let dropped =
            remark.as_ref().filter(|it| holders.is_none() && !fits(it)).map(|it| left_out(it));
        let remark = remark.filter(fits);
        // A cell of one line shows a disagreement as the share of the worst opinion.
        let share = holders.filter(|_| remark.is_none()).map(|(some, all)| format!("{some}/{all}"));
        let said = share.as_deref().unwrap_or(opinion);
        let class = match trust {
            Trust::Some => classes!(trust.class()),
            _ => opinion_classes(worst),
        };
        let font = STRONG.shrunk(said, area.width - 6.0);
        let has_word = area.width >= WORD_FROM && font.fits(said, area.width - 2.0);
        let has_sign = !has_word || font.fits(said, area.width - 28.0);
        let y = centre.y - if remark.is_some() { 7.0 } else { 0.0 };
        let mut sign = String::new();
        if has_sign {
            let shift = if has_word { font.width(said) / 2.0 + 1.0 } else { 0.0 };
            strokes::mark(&mut sign, (centre.x - shift, y), trust.sign());
        }
        let at = Point::new(centre.x + if has_sign { 9.0 } else { 0.0 }, y);
        let below = Point::new(centre.x, y + 15.0);
        let thinks = language.thinks_that(observer.name, about.name);
        let label = match share.as_ref().or(remark.as_ref()) {
            Some(detail) => format!("{thinks} {opinion} {detail}"),
            None => format!("{thinks} {opinion}"),
        };
        let parts = [
            rect("tile", area, 8.0).role(Role::Sign),
            path("sign", sign),
            has_word.then(|| text("said", at, font, said)).into(),
            remark.map(|it| text("opinion-note", below, Font::PLAIN, &it)).into(),
            dropped.into(),
        ];
        group(classes!("opinion", class), parts)
            .key(about.node.0)
            .button(page, Action::from(Regard::Pair(observer.node, about.node)))
            .named(label)
            .with("data-pair", pair_name(observer, about))
    }

    /// Returns the second line of a cell: the time left on a suspicion, or the opposite truth.
    fn remark(&self, thought: &ThoughtView, about: &NodeView, trust: Trust) -> Option<String> {
        let language = self.shown.language;
        let only = if let [only] = self.by[..] { thought.by(only) } else { None };
        match (only.and_then(|only| only.suspicion_left_us), trust, about.up) {
            (Some(left_us), ..) => Some(language.timer_left(left_us)),
            (_, Trust::None, true) | (_, Trust::Whole, false) => Some(language.untrue().to_owned()),
            _ => None,
        }
    }

    /// Draws a cell without an opinion. A node's own cell has its health penalty or incarnation.
    fn blank(&self, [observer, about]: [&NodeView; 2], area: Area) -> Item {
        let (run, language, centre) = (self.shown.run, self.shown.language, area.centre());
        let has_penalty = observer.score > 0 && self.by.contains(&Detector::Lifeguard);
        let gossip = Group::ALL.into_iter().find(|group| self.by.contains(&group.detector()));
        let lines = match gossip {
            _ if observer.node != about.node || !observer.up => None,
            _ if has_penalty && subject::shows_penalty(run) => {
                Some(language.penalty(observer.score))
            }
            Some(group) if subject::shows_incarnations(&run.session) => {
                Some(language.own_incarnation(observer.incarnations[group as usize]))
            }
            _ => None,
        };
        let has_room = area.width >= WORD_FROM && area.height >= TWO_LINES_FROM;
        let parts = match lines {
            Some((name, _)) if !has_room => vec![left_out(name)],
            Some((name, value)) => vec![
                fitted("quiet", centre.shifted(0.0, -7.0), Font::PLAIN, &[name], area.width + 6.0),
                fitted("", centre.shifted(0.0, 9.0), Font::BOLD, &[&value], area.width),
            ],
            None => vec![rect("dash", Area::around(centre, (10.0, 1.5)), 0.0)],
        };
        group("no-opinion", parts).key(about.node.0).with("data-pair", pair_name(observer, about))
    }
}

/// Names a cell for scripts.
fn pair_name(observer: &NodeView, about: &NodeView) -> String {
    format!("{}>{}", observer.name, about.name)
}

/// Returns the worst opinion of some detectors, their joint trust and, if they differ, how many of
/// how many hold that opinion.
fn summary(thought: &ThoughtView, by: &[Detector]) -> (MemberState, Trust, Option<(usize, usize)>) {
    let opinions = || thought.opinions.iter().filter(|one| by.contains(&one.by));
    let worst = opinions().map(|one| one.opinion).max().unwrap_or(MemberState::Alive);
    let holders = || opinions().filter(|one| one.opinion == worst);
    let is_split = worst.is_bad() && opinions().any(|one| one.opinion < MemberState::Failed);
    let trust = if is_split { Trust::Some } else { Trust::of_opinion(worst) };
    let counts = (holders().count(), opinions().count());
    (worst, trust, Some(counts).filter(|(some, all)| some != all))
}
