//! The verdict of each detector on the watched node, with the numbers behind it.

use lockstep_core::labs::detectors::protocol::accrual::phi;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, MemberState};
use lockstep_core::labs::detectors::view::{OpinionView, ThoughtView};
use lockstep_core::scenario::show::Element;
use yew::classes;

use crate::labs::Action;
use crate::labs::detectors::geometry::HEADING;
use crate::labs::detectors::subject;
use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::chart::{features_of, habit};
use crate::labs::detectors::view::pair::Pair;
use crate::labs::detectors::view::{STRONG, class, opinion_classes};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, list, path, rect, text};

/// The distance between two lines of text.
const LINE: f64 = 15.0;
/// The size of a verdict's pill, and of a large one.
const PILL: (f64, f64) = (70.0, 26.0);
const LARGE_PILL: (f64, f64) = (170.0, 40.0);
/// The size of a pill in the line of its heading.
const LINE_PILL: (f64, f64) = (92.0, 28.0);
/// The least height in which a verdict is large.
const LARGE_FROM: f64 = 110.0;

/// Draws the verdicts: in a column, or on a phone in two.
pub(super) fn draw(pair: &Pair<'_>) -> Item {
    let (area, listed) = (pair.places.verdicts, &pair.places.subject.listed);
    let at = Point::new(area.left, area.top + 11.0);
    let Some(thought) = pair.thought else {
        let state = pair.language.watched_state(pair.observer, None);
        return fitted("quiet", at, Font::PLAIN.start(), &[&state], area.width);
    };
    let opinions = || thought.opinions.iter().filter(|one| listed.contains(&one.by));
    let count = u8::try_from(opinions().count()).unwrap_or(1).max(1);
    let columns = if pair.places.is_narrow { count.min(2) } else { 1 };
    let height = (area.height - HEADING) / f64::from(count.div_ceil(columns));
    let verdict = |(nth, opinion): (u8, &OpinionView)| {
        let top = area.top + HEADING + height * f64::from(nth / columns);
        let area = Area { top, height, ..area.column(nth % columns, columns) };
        button(pair, opinion.by, area, verdict(pair, thought, opinion, area))
            .key(opinion.by.name())
            .with("data-by", opinion.by.name())
    };
    let heading = pair.language.thinks_that(pair.observer.name, pair.watched.name);
    if let Some(only) = opinions().next().filter(|_| pair.places.has_verdict_line()) {
        let (font, at) = (STRONG.start(), Point::new(area.left, area.centre().y));
        let centre = at.shifted(font.width(&heading) + 8.0 + LINE_PILL.0 / 2.0, 0.0);
        let pill = pill(pair, only, Area::around(centre, LINE_PILL), STRONG);
        return group("readings", [text("", at, font, &heading), pill]);
    }
    let heading = fitted("quiet", at, Font::BOLD.start(), &[&heading], area.width);
    group("readings", [heading, list((0..).zip(opinions()).map(verdict))])
}

/// In the laboratory, makes a verdict the button that draws its detector alone, or again all.
fn button(pair: &Pair<'_>, by: Detector, area: Area, content: Item) -> Item {
    let run = pair.shown.run;
    if run.is_told() || pair.places.subject.listed.len() == 1 {
        return content;
    }
    let is_chosen = subject::chosen(run) == Some(by);
    group("detector", [rect("hit", area.shifted(-4.0, -2.0), 8.0).role(Role::Hollow), content])
        .button(pair.page, Action::from(Regard::By((!is_chosen).then_some(by))))
        .pressed(is_chosen)
}

/// Draws a verdict, its detector's name, and as many lines of details as fit.
fn verdict(pair: &Pair<'_>, thought: &ThoughtView, opinion: &OpinionView, area: Area) -> Item {
    let (language, by) = (pair.language, opinion.by);
    let is_large = area.height >= LARGE_FROM;
    let (width, height) = if is_large { LARGE_PILL } else { PILL };
    let pill = Area::new(area.left, area.top + 1.0, width, height.min(area.height - 4.0));
    let (name_at, font) = match is_large {
        true => (Point::new(area.left, pill.bottom() + 15.0), Font::BOLD.sized(21.0)),
        false => (Point::new(area.left + width + 5.0, area.top + 7.0), STRONG),
    };
    let right = area.left + area.width;
    let place = |nth: u8| match nth {
        0 => Point::new(name_at.x, name_at.y + LINE),
        // A verdict that is alone on a phone has its details beside it and its heading.
        3 if area.width > 300.0 => Point::new(area.left + 190.0, name_at.y - LINE),
        _ if area.width > 300.0 => {
            Point::new(area.left + 190.0, name_at.y + LINE * f64::from(nth - 1))
        }
        _ => Point::new(area.left, name_at.y + LINE * f64::from(nth + 1) + 4.0),
    };
    let mut lines = details(pair, thought, opinion);
    if is_large {
        lines.retain(|(_, text)| !text.is_empty());
    }
    let lines = (0..).map(place).zip(lines).filter(|(at, _)| at.y + 6.0 <= area.bottom());
    // The stroke below a φ detector's verdict is a sample of its curve.
    let mut sample = String::new();
    if opinion.phi.is_some() && area.height > 30.0 && !is_large {
        strokes::level(
            &mut sample,
            pill.left + 14.0,
            pill.left + width - 14.0,
            pill.bottom() + 3.0,
        );
    }
    let detail = |(at, (class, said)): (Point, (&'static str, String))| {
        let font = if class == "alarm" { Font::BOLD } else { Font::PLAIN };
        fitted(class, at, font.start(), &[&said], right - at.x)
    };
    list([
        self::pill(pair, opinion, pill, font),
        path(classes!("curve", "sample", class(by)), sample),
        fitted("", name_at, Font::BOLD.start(), &[language.detector_name(by)], right - name_at.x),
        list(lines.map(detail)),
    ])
}

/// Draws an opinion as a word on a pill.
fn pill(pair: &Pair<'_>, opinion: &OpinionView, area: Area, font: Font) -> Item {
    let said = pair.language.detector_opinion(opinion.opinion);
    let parts = [
        rect("tile", area, area.height / 2.0).role(Role::Sign),
        fitted(
            "said",
            area.centre(),
            font.shrunk(said, area.width - 8.0),
            &[said],
            area.width - 2.0,
        ),
    ];
    group(classes!("opinion", opinion_classes(opinion.opinion)), parts)
}

/// Lists a verdict's details with their classes, the most important first. The first is short.
fn details(
    pair: &Pair<'_>,
    thought: &ThoughtView,
    opinion: &OpinionView,
) -> Vec<(&'static str, String)> {
    let (language, by, run) = (pair.language, opinion.by, pair.shown.run);
    let features = features_of(pair.view, pair.observer);
    let habit = opinion.phi.and(thought.trace.last()).map(|last| habit(by, last));
    let phi = habit.and_then(|habit| phi(by, thought.silent_us, habit, &features)).or(opinion.phi);
    let allowed_us = opinion.allowed_us.filter(|_| subject::shows_countdown(&run.session));
    let left_us = allowed_us.and_then(|it| it.checked_sub(thought.silent_us));
    let incarnation = opinion.incarnation.filter(|_| subject::shows_incarnations(&run.session));
    let reading = match (phi, left_us, incarnation) {
        (Some(phi), ..) => Some(language.phi_of(phi, features.threshold)),
        (_, Some(left_us), _) if !opinion.opinion.is_bad() => Some(language.timer_left(left_us)),
        (.., number) => number.map(|number| language.on_record(number)),
    };
    let since_us = pair.spans(by).last().map_or(0, |span| span.from_us);
    let is_wrong = opinion.opinion >= MemberState::Failed && pair.watched.up;
    let mut lines = Vec::new();
    if is_wrong {
        // A verdict that was right before a restart is no false positive.
        let text =
            if pair.was_down(since_us) { language.untrue() } else { language.false_positive() };
        lines.push(("alarm", text.to_owned()));
    }
    if !run.draws(Element::Readings) {
        return lines;
    }
    if reading.is_some() || !is_wrong {
        lines.push(("reading quiet", reading.unwrap_or_default()));
    }
    let mut add = |text: String| lines.push(("quiet", text));
    let metrics = pair.view.metrics.iter().find(|metrics| metrics.by == by);
    if let Some(metrics) = metrics.filter(|it| it.mistakes > u64::from(is_wrong)) {
        add(language.false_alarms(metrics.mistakes));
    }
    if let Some(habit) = habit {
        add(language.learned(habit));
    }
    if let Some((accusers, count)) = opinion.reports.filter(|_| by == Detector::Lifeguard) {
        let names: Vec<_> =
            accusers.iter().map(|it| run.session.names().name(it).to_string()).collect();
        add(language.reports(count, &names.join(" ")));
    }
    if by == Detector::Lifeguard && pair.observer.score > 0 && subject::shows_penalty(run) {
        let (name, value) = language.penalty(pair.observer.score);
        add(language.with_label(&name, &value));
    }
    lines
}
