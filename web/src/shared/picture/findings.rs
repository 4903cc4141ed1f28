//! Finds what a reader cannot read in a picture.

use crate::shared::geometry::{Area, Font, Lane, Point};
use crate::shared::picture::item::{Item, Role, Shape};
use crate::shared::picture::placed::Placed;
use crate::shared::picture::{fitted, group, left_out, list, rect, text};

/// The depth to which two things may overlap, since letters have some space round them.
const SLACK: f64 = 1.0;
/// The depth to which a message's label may reach into a node.
const GRAZE: f64 = 4.0;

/// Returns a sentence for each fault of a picture. `min_size` is the smallest legible font size.
pub(crate) fn findings(picture: &mut Item, bounds: Area, min_size: f64) -> Vec<String> {
    let mut found = Vec::new();
    picture.visit(&mut |item| {
        if let (Role::LeftOut, Shape::Text(line, ..)) = (&item.role, &item.shape) {
            found.push(format!("“{line}” is left out"));
        }
    });
    let parts = picture.placed();
    for (nth, part) in parts.iter().enumerate() {
        let (below, above) = (&parts[..nth], &parts[nth + 1..]);
        let mut say = |fault: &str| found.push(format!("{} {fault}", name(part)));
        let inner = part.area.inset(SLACK, SLACK);
        if above.iter().any(|it| it.item.role == Role::Replacement && it.area.contains(inner)) {
            continue;
        }
        let matters = part.text().is_some() || matches!(part.item.role, Role::Body | Role::Sign);
        if matters && !bounds.contains(inner) {
            say("leaves the picture");
        }
        if let Some((line, font)) = part.text() {
            if font.size < min_size {
                say("is too small");
            }
            if line.split(' ').any(|word| word.ends_with('…') && word != "…") {
                say("is shortened");
            }
            if let Some(cover) = above.iter().find(|other| touches(other, inner)) {
                say(&format!("is under {}", name(cover)));
            }
            if let Some(ground) = below.iter().rfind(|other| is_ground(other, part))
                && (inner.left < ground.area.left || inner.right() > ground.area.right())
            {
                say(&format!("sticks out of {}", name(ground)));
            }
        } else if part.within.is_label || part.item.role == Role::Body {
            let inner = part.area.inset(GRAZE, GRAZE);
            let is_body = |it: &&Placed<'_>| it.item.role == Role::Body;
            let is_hit = |it: &&Placed<'_>| touches(it, inner) && touches(part, it.area);
            if let Some(body) = below.iter().filter(is_body).find(is_hit) {
                say(&format!("rests on {}", name(body)));
            }
        }
    }
    found
}

fn touches(part: &Placed<'_>, area: Area) -> bool {
    part.obstacle(0.0, 0.0).is_covered_by(area)
}

/// Tells whether a text is written on a card, a disc or a sign.
fn is_ground(shape: &Placed<'_>, text: &Placed<'_>) -> bool {
    matches!(shape.item.role, Role::Body | Role::Sign | Role::Replacement)
        && text.within.mover.is_none()
        && shape.area.contains(Area::around(text.area.centre(), (0.0, text.area.height)))
}

fn name(part: &Placed<'_>) -> String {
    let what = match part.text() {
        Some((line, _)) => format!("“{line}”"),
        None => format!("[{}]", part.item.class.to_string()),
    };
    match (part.within.node, part.within.mover) {
        (_, Some((_, Role::Message(_)))) => format!("{what} of a message"),
        (Some(node), _) => format!("{what} of {node}"),
        _ => what,
    }
}

#[test]
fn each_kind_of_unreadable_text_is_found() {
    let (bounds, card) = (Area::new(0.0, 0.0, 200.0, 200.0), Area::new(50.0, 50.0, 100.0, 80.0));
    let (middle, font) = (card.centre(), Font::PLAIN);
    let with = |planted: Item| {
        let body = rect("body", card, 4.0).role(Role::Body);
        findings(&mut list([body, text("", middle, font, "backup"), planted]), bounds, 12.0)
    };
    assert_eq!(with(rect("outline", card, 0.0).role(Role::Hollow)), [""; 0]);

    let pill = list([rect("pill", Area::around(Point::ORIGIN, (60.0, 20.0)), 9.0)]);
    let lane = Box::new(Lane::straight(Point::ORIGIN, middle));
    let message = group("message", [pill.role(Role::Label)]).role(Role::Message(lane));
    assert_eq!(
        with(message.at(middle)),
        ["“backup” is under [pill] of a message", "[pill] of a message rests on [body]"]
    );
    let lower = middle.shifted(0.0, 20.0);
    for (planted, finding) in [
        (text("", middle, font, "n3"), "“backup” is under “n3”"),
        (fitted("", lower, font, &["nobody"], 22.0), "“n…” is shortened"),
        (text("", lower, font, "waits for all the locks"), "sticks out of [body]"),
        (text("", lower, font.sized(11.0), "n3"), "“n3” is too small"),
        (text("", Point::new(195.0, 20.0), font.start(), "n3"), "“n3” leaves the picture"),
        (left_out("lease"), "“lease” is left out"),
    ] {
        let found = with(planted);
        assert!(matches!(&found[..], [only] if only.ends_with(finding)), "{found:?}");
    }
}
