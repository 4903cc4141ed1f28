//! The marks of faulty links: cut, slow or disconnected.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::sim::process::NodeId;
use yew::classes;

use crate::player::interventions::Action;
use crate::player::stage::links::{CutLink, pairs};
use crate::player::stage::message::within;
use crate::shared::geometry::{Area, Form, Lane, Layout, Point};
use crate::shared::picture::{
    Font, Handlers, Item, Role, disc, group, line, list, path, rect, text, title,
};
use crate::shared::run::Run;
use crate::shared::ui::Page;

/// The positions of icons along a link, as fractions.
const CLOG: f64 = 0.36;
const JOINT: f64 = 0.22;

impl CutLink {
    /// Returns the line between the two nodes, or the lane of a one-way link.
    fn lane(self, layout: &Layout) -> Lane {
        if self.both_ways {
            layout.link(self.from, self.to)
        } else {
            layout.lane(self.from, self.to)
        }
    }

    /// Returns the position of the cut's icon along the link, as a fraction.
    fn cut_fraction(self, layout: &Layout) -> f64 {
        layout.cut_fraction(self.lane(layout), self.from, self.to)
    }

    fn ends(self) -> [NodeId; 2] {
        [self.from, self.to].map(|number| NodeId(u8::try_from(number).unwrap_or(u8::MAX)))
    }
}

/// The inputs of the marks.
struct Marks<'a> {
    layout: &'a Layout,
    names: Names,
    page: &'a Page<Action>,
    /// Whether the cuts are drawn together as a partition, and so need no icons of their own.
    is_parted: bool,
}

/// Draws the faulty links. Returns their marks, and the labels that explain these in a story.
pub(super) fn faults(run: &Run, page: &Page<Action>, is_parted: bool) -> (Item, Item) {
    let (view, layout, names) = (&*run.scene.view, &*run.scene.layout, run.session.names());
    let marks = Marks { layout, names, page, is_parted };
    let [cuts, clogged, broken, opening] =
        [&view.cuts, &view.clogged, &view.broken, &view.opening].map(|it| pairs(it, names, layout));
    // A story omits the broken connection of a link that is already shown as cut.
    let joints = || broken.iter().chain(&opening).filter(|it| !layout.told || !cuts.contains(it));
    let icons = [
        list(clogged.iter().map(|link| marks.clog(*link))),
        list(joints().map(|link| marks.joint(*link, !broken.contains(link)))),
        list(cuts.iter().map(|link| marks.cut(*link))),
    ];
    let label = |link: &CutLink, fraction, words: &str, is_bad| {
        beside(layout, link.lane(layout).at(fraction), false, words, is_bad)
    };
    let language = page.language;
    let labels = layout.told.then(|| {
        let cut = cuts.first().filter(|_| !is_parted).map(|cut| {
            let [from, to] = marks.ends(*cut);
            label(cut, cut.cut_fraction(layout), &language.cut_link(from, to, cut.both_ways), true)
        });
        let clog = clogged.first();
        let clog = clog.map(|it| label(it, CLOG, language.bad_link(is_only_slow(run, *it)), false));
        let joint = joints().next().map(|it| label(it, JOINT, language.no_connection(), false));
        group("links", [cut.into(), clog.into(), joint.into()]).unspoken()
    });
    (group(classes!("links", is_parted.then_some("parted")), icons), labels.into())
}

/// Tells whether a link is slower than the network, and has the same rate of loss.
fn is_only_slow(run: &Run, link: CutLink) -> bool {
    let [from, to] = link.ends();
    let (link, usual) = (run.session.link(from, to), run.session.network());
    link.loss == usual.loss && link.delay_max_us > usual.delay_max_us
}

/// Draws a label next to a mark, on the first side where it covers no node. It tries above and
/// below first, unless the mark is upright.
pub(super) fn beside(
    layout: &Layout,
    icon: Point,
    is_upright: bool,
    words: &str,
    is_bad: bool,
) -> Item {
    let half = label_style(is_bad).1.width(words) / 2.0 + 2.0;
    let mut offsets = [(0.0, -18.0), (0.0, 20.0), (half + 12.0, 0.0), (-half - 12.0, 0.0)];
    if is_upright {
        offsets.rotate_left(2);
    }
    let place = |(x, y): (f64, f64)| {
        let at = Point::new(icon.x + x, (icon.y + y).clamp(8.0, layout.height - 6.0));
        Point::new(at.x + within(half, at, layout), at.y)
    };
    let is_clear = |at: &Point| {
        (0..layout.bodies()).all(|node| !layout.covers(node, Area::around(*at, (2.0 * half, 13.0))))
    };
    // Between nodes that stand close together, the only clear place is above or below them.
    let mut places = offsets.into_iter().chain([(0.0, -46.0), (half + 12.0, 56.0)]).map(place);
    plate(places.find(is_clear).unwrap_or_else(|| place(offsets[0])), words, is_bad)
}

const fn label_style(is_bad: bool) -> (&'static str, Font) {
    if is_bad { ("beside-mark bad", Font::BOLD) } else { ("beside-mark", Font::PLAIN) }
}

/// Draws a mark's label on a plate, so that no line shows between its words.
pub(super) fn plate(at: Point, words: &str, is_bad: bool) -> Item {
    let (class, font) = label_style(is_bad);
    let gap = rect("label-gap", Area::around(at, (font.width(words) + 4.0, 13.0)), 4.0);
    list([gap, text(class, at, font, words)]).role(Role::Loose)
}

impl Marks<'_> {
    fn ends(&self, link: CutLink) -> [NodeName; 2] {
        link.ends().map(|node| self.names.name(node))
    }

    /// Draws a slow or lossy link as a thick line with an hourglass.
    fn clog(&self, link: CutLink) -> Item {
        let ([from, to], lane) = (self.ends(link), link.lane(self.layout));
        let label = self.page.language.clogged_link(from, to, link.both_ways);
        let glass = path("", "M-4-6h8l-8 12h8z").filling(Area::around(Point::ORIGIN, (8.0, 12.0)));
        let glass = glass.role(Role::Icon).at(lane.at(CLOG));
        group("clog", [title(&label), line("clog-line", lane), glass])
            .with("role", "img")
            .named(label)
    }

    /// Draws a struck-out ring for a broken connection, or a dotted ring while it reconnects.
    /// If the link is also cut, the ring stands beside the cut's icon.
    fn joint(&self, link: CutLink, opens: bool) -> Item {
        let ([from, to], lane) = (self.ends(link), self.layout.link(link.from, link.to));
        let label = self.page.language.broken_connection(from, to, opens);
        let stroke = (!opens).then(|| path("", "M-7 7 7-7"));
        let ring = list([disc("", Point::ORIGIN, 5.5).role(Role::Icon), stroke.into()]);
        let parts = [title(&label), line("link", lane), ring.at(lane.at(JOINT))];
        group(classes!("joint", opens.then_some("opens")), parts).with("role", "img").named(label)
    }

    /// Draws a cut link as a dotted line with two strokes across it. A one-way cut ends at the
    /// strokes. A click heals the link. For the keyboard, a partition has one button for all.
    fn cut(&self, cut: CutLink) -> Item {
        let (layout, both_ways) = (self.layout, cut.both_ways);
        let (lane, fraction) = (cut.lane(layout), cut.cut_fraction(layout));
        let stroke = |ahead: f64| {
            let [start, end] = lane.across(fraction, ahead, if layout.told { 10.0 } else { 6.0 });
            line("stroke", Lane::straight(start, end))
                .filling(Area::around(lane.at(fraction), (10.0, 10.0)))
                .role(if self.is_parted { Role::Hollow } else { Role::Icon })
        };
        let ([from, to], names) = (cut.ends(), self.ends(cut));
        let label = self.page.language.heal_link(names[0], names[1], both_ways);
        let reach = if layout.form == Form::Wide { 14.0 } else { 22.0 };
        let parts = [
            title(&label),
            line("cut-line", if both_ways { lane } else { lane.until(fraction) }),
            disc("hit", lane.at(fraction), reach).role(Role::Hollow),
            stroke(-2.5),
            stroke(2.5),
        ];
        let mark = group(classes!("cut", (!both_ways).then_some("one-way")), parts);
        let mark = mark.key(label.as_str()).named(label);
        let heal = Handlers::sending(self.page, Action::Heal { from, to, both_ways });
        match self.is_parted {
            true => mark.on(heal).with("role", "button").unspoken(),
            false => mark.button_with(heal),
        }
    }
}
