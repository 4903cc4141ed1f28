//! Texts and boxes for a lab's own picture.

use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use yew::Classes;

use crate::shared::geometry::font::Anchor;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, group, left_out, line, list, rect, text};
use crate::shared::run::Run;

/// The smallest font size on the stage.
pub(crate) const SMALL: f64 = Font::PLAIN.size;

/// Writes a line across an area. A line that is too wide gets a smaller size, then a shorter one
/// of its `forms`, and then a lighter weight, before it is cut.
pub(crate) fn write(class: &'static str, area: Area, font: Font, forms: &[&str]) -> Item {
    let font = font.sized(font.size.max(SMALL)).shrunk(forms[0], area.width);
    let is_bold = font.is_bold && forms.iter().any(|form| font.fits(form, area.width));
    let font = Font { is_bold, ..font };
    let x = match font.anchor {
        Anchor::Start => area.left,
        Anchor::Middle => area.middle(),
        Anchor::End => area.right(),
    };
    let words = font.fit(forms, area.width, 1).pop();
    words.map(|words| text(class, Point::new(x, area.centre().y), font, &words)).into()
}

/// Writes a line in the middle of a box.
pub(crate) fn centred(class: &'static str, area: Area, font: Font, words: &str) -> Item {
    write(class, area.inset(2.0, 0.0), font, &[words])
}

/// Returns the place of a line whose middle lies `down` below the top of an area.
pub(crate) const fn strip(area: Area, down: f64) -> Area {
    Area { top: area.top + down, height: 0.0, ..area }
}

/// Writes a node's name, followed by one of the `forms` of its state.
pub(crate) fn heading(area: Area, size: f64, name: &str, forms: &[&str]) -> Item {
    let font = Font::BOLD.sized(size.max(SMALL)).start();
    let indent = font.width(name) + 0.4 * font.size;
    let rest = Area { left: area.left + indent, width: area.width - indent, ..area };
    list([write("", area, font, &[name]), write("state", rest, font, forms)])
}

/// Draws a small box with its `content`. Messages keep off it.
pub(crate) fn plate(class: impl Into<Classes>, area: Area, radius: f64, content: Item) -> Item {
    group(class, [rect("cell", area, radius).role(Role::Sign), content])
}

/// Cuts a user's key or value to a width, so that it can be part of a longer text.
pub(crate) fn clipped(value: &str, room: f64) -> String {
    Font::PLAIN.fit(&[value], room, 1).concat()
}

/// Draws the links between the servers, except those that are cut in both directions.
pub(crate) fn arcs(run: &Run) -> Item {
    let (names, scene) = (run.session.names(), &run.scene);
    let is_cut =
        |from, to| scene.view.cuts.contains(&(names.name(NodeId(from)), names.name(NodeId(to))));
    let pairs = (0..names.servers).flat_map(|to| (0..to).map(move |from| (from, to)));
    let whole = pairs.filter(|&(from, to)| !(is_cut(from, to) && is_cut(to, from)));
    list(whole.map(|(from, to)| line("arc", scene.layout.link(usize::from(from), usize::from(to)))))
}

/// Joins the areas of a set of servers in a row: one area for each group of neighbours.
pub(crate) fn outlines(servers: NodeSet, area: impl Fn(NodeId) -> Area) -> Vec<Area> {
    let mut parts: Vec<Area> = Vec::new();
    for server in servers.iter() {
        let area = area(server);
        match parts.last_mut() {
            Some(last) if servers.contains(NodeId(server.0 - 1)) => {
                last.width = area.left + area.width - last.left;
            }
            _ => parts.push(area),
        }
    }
    parts
}

/// Writes a title in an area. A second line, with its class, stands below it if there is room.
pub(crate) fn two_lines(area: Area, title: &str, (class, below): (&'static str, &str)) -> Item {
    let font = Font::BOLD.sized((0.33 * area.height).clamp(13.0, 18.0));
    if below.is_empty() {
        return centred("", area, font, title);
    }
    let (first, second) = (font.width(title) + 5.0, Font::PLAIN.width(below));
    if area.height < 30.0 && first + second <= area.width - 8.0 {
        let at = area.centre().shifted(-f64::midpoint(first, second), 0.0);
        let beside = text(class, at.shifted(first, 0.0), Font::PLAIN.start(), below);
        return list([text("", at, font.start(), title), beside]);
    }
    if area.height < 30.0 || !Font::PLAIN.fits(below, area.width - 4.0) {
        return list([centred("", area, font, title), left_out(below)]);
    }
    list([
        centred("", area.shifted(0.0, -7.5), font, title),
        centred(class, area.shifted(0.0, 0.52 * font.size), Font::PLAIN, below),
    ])
}
