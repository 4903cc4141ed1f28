//! The grid of opinions: a row for each observer, and a column below each node.

use lockstep_core::labs::detectors::protocol::message::Group;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, Opinion};
use lockstep_core::labs::detectors::view::{NodeView, ThoughtView};
use yew::prelude::*;

use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::{Trust, opinion_classes};
use crate::labs::detectors::{own, subject};
use crate::labs::figure::rounded;
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, fitted_bold, width, word};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;

/// The least width of a cell with a word, and the least height of one with two lines.
const WORD_FROM: f64 = 64.0;
const TWO_LINES_FROM: f64 = 36.0;

/// The inputs of the grid's cells.
struct Grid<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    /// The detectors that are shown and running.
    by: Vec<Detector>,
}

/// Draws the grid.
pub(super) fn grid(shown: &Shown<'_>, page: &Page<Action>, places: &Places) -> Html {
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
        let at = Point::new(first.left - 4.0, first.centre().y + 4.5);
        let name = observer.name.to_string();
        let head =
            if places.has_gutter { shown.language.thinks(observer.name) } else { name.clone() };
        html! {
            <g key={name}>
                { word(if observer.up { "row-head end" } else { "quiet end" }, at, &head) }
                <g>{ for view.nodes.iter().map(cell) }</g>
            </g>
        }
    };
    html! { <g class="everyone">{ for view.nodes.iter().map(row) }</g> }
}

impl Grid<'_> {
    /// Draws an opinion as a button that opens its pair.
    fn cell(&self, [observer, about]: [&NodeView; 2], thought: &ThoughtView, area: Area) -> Html {
        let (language, page, centre) = (self.shown.language, self.page, area.centre());
        let (worst, trust, holders) = summary(thought, &self.by);
        let opinion = language.detector_opinion(worst);
        let remark = holders.map(|(some, all)| language.some_of(some, all));
        let remark = remark.or_else(|| self.remark(thought, about, trust));
        let fits =
            |text: &String| area.height >= TWO_LINES_FROM && width(text) <= area.width * 1.08;
        let remark = remark.filter(fits);
        // A cell of one line shows a disagreement as the share of the worst opinion.
        let share = holders.filter(|_| remark.is_none()).map(|(some, all)| format!("{some}/{all}"));
        let said = share.as_deref().unwrap_or(opinion);
        let class = match trust {
            Trust::Some => classes!(trust.class()),
            _ => opinion_classes(worst),
        };
        let has_word = area.width >= WORD_FROM;
        let has_sign = !has_word || area.width >= width(said) * 1.25 + 28.0;
        let y = centre.y - if remark.is_some() { 7.0 } else { 0.0 };
        let mut sign = String::new();
        if has_sign {
            let shift = if has_word { width(said) * 0.55 + 3.0 } else { 0.0 };
            strokes::mark(&mut sign, (centre.x - shift, y), trust.sign());
        }
        let at = Point::new(centre.x + if has_sign { 9.0 } else { 0.0 }, y + 4.5);
        let below = Point::new(centre.x, y + 19.0);
        let thinks = language.thinks_that(observer.name, about.name);
        let label = match share.as_ref().or(remark.as_ref()) {
            Some(detail) => format!("{thinks} {opinion} {detail}"),
            None => format!("{thinks} {opinion}"),
        };
        let open = || Action::from(Regard::Pair(observer.node, about.node));
        html! {
            <g
                key={about.node.0}
                class={classes!("opinion", class)}
                role="button"
                tabindex="0"
                aria-label={label}
                data-pair={pair_name(observer, about)}
                onclick={page.on::<MouseEvent>(open())}
                onkeydown={page.on_key(open())}
            >
                { rounded("tile", area, 8.0) }
                <path class="sign" d={sign} />
                if has_word {
                    { fitted_bold("said middle", at, said, area.width - 6.0) }
                }
                if let Some(remark) = remark {
                    { fitted("second-line middle", below, &remark, area.width - 4.0) }
                }
            </g>
        }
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
    fn blank(&self, [observer, about]: [&NodeView; 2], area: Area) -> Html {
        let (run, language, centre) = (self.shown.run, self.shown.language, area.centre());
        let has_penalty = observer.score > 0 && self.by.contains(&Detector::Lifeguard);
        let group = Group::ALL.into_iter().find(|group| self.by.contains(&group.detector()));
        let lines = match group {
            _ if observer.node != about.node || !observer.up => None,
            _ if has_penalty && subject::shows_penalty(run) => {
                Some(language.penalty(observer.score))
            }
            Some(group) if subject::shows_incarnations(&run.session) => {
                Some(language.own_incarnation(observer.incarnations[group as usize]))
            }
            _ => None,
        };
        let lines = lines.filter(|_| area.width >= WORD_FROM && area.height >= TWO_LINES_FROM);
        let line = |class, drop: f64, text: &str| {
            fitted(class, Point::new(centre.x, centre.y + drop), text, area.width)
        };
        html! {
            <g key={about.node.0} class="no-opinion" data-pair={pair_name(observer, about)}>
                if let Some((name, value)) = lines {
                    { line("quiet middle", -3.0, name) }
                    { line("row-head middle", 13.0, &value) }
                } else {
                    { rounded("dash", Area::around(centre, (10.0, 1.5)), 0.0) }
                }
            </g>
        }
    }
}

/// Names a cell for scripts.
fn pair_name(observer: &NodeView, about: &NodeView) -> String {
    format!("{}>{}", observer.name, about.name)
}

/// Returns the worst opinion of some detectors, their joint trust and, if they differ, how many of
/// how many hold that opinion.
fn summary(thought: &ThoughtView, by: &[Detector]) -> (Opinion, Trust, Option<(usize, usize)>) {
    let opinions = || thought.opinions.iter().filter(|one| by.contains(&one.by));
    let worst = opinions().map(|one| one.opinion).max().unwrap_or(Opinion::Alive);
    let holders = || opinions().filter(|one| one.opinion == worst);
    let is_split = worst.is_bad() && opinions().any(|one| one.opinion < Opinion::Failed);
    let trust = if is_split { Trust::Some } else { Trust::of_opinion(worst) };
    let counts = (holders().count(), opinions().count());
    (worst, trust, Some(counts).filter(|(some, all)| some != all))
}
