//! The drawing of a Raft server: a disc with its name, term, timer and votes, and its role below.

use lockstep_core::check::LaneState;
use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Lab, LabView};
use lockstep_core::scenario::show::Element;
use yew::classes;

use crate::player::interventions::{Action, Interventions};
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::server::{Label, cell, state, term_class, votes};
use crate::player::stage::view::BEAD_RADIUS;
use crate::shared::geometry::{Area, Form, LOG_DROP, Layout, Point, RING_GAP};
use crate::shared::picture::signs::{self, Lead, Outage, timer};
use crate::shared::picture::{Font, Item, Role, disc, fitted, group, list, path, rect, text};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_class;
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{Language, say};

/// The radius from which a disc has room for its term.
const TERM_RADIUS: f64 = 22.0;
/// The radius from which a disc has large type.
const LARGE_RADIUS: f64 = 34.0;

/// Draws a server of the ring. A bead has only its name.
pub(super) fn draw(
    run: &Run,
    interventions: &Interventions,
    page: &Page<Action>,
    server: &ServerView,
    label: &Label,
) -> Item {
    let (view, layout, language) = (&*run.scene.view, &*run.scene.layout, page.language);
    let (radius, name, term) = (layout.radius, server.name, server.current_term);
    let long = say!(language, "term {term}");
    let short = format!("t{term}");
    let mut content =
        vec![face(server, radius, run.draws(Element::Terms).then_some([&long, &short]))];
    if radius > BEAD_RADIUS {
        let is_saving = server.syncing && radius >= TERM_RADIUS && !run.is_plain();
        content.extend([
            run.draws(Element::Timers).then(|| rim(server, radius, view.time_us)).into(),
            (!label.text.is_empty()).then(|| role(layout, server.node.index(), &label.text)).into(),
            is_saving.then(|| saving(language, layout, server.node.index())).into(),
            strip(view, layout, server),
        ]);
    }
    let reach = if radius > BEAD_RADIUS { radius.max(22.0) + RING_GAP } else { radius + 4.0 };
    content.push(disc("hit", Point::ORIGIN, reach).role(Role::Hollow));
    // The name follows the order of the visible texts, for users of voice control.
    let said = match radius >= TERM_RADIUS {
        _ if !run.draws(Element::Terms) => format!("{name} {}", label.text),
        true => format!("{name} {long} {}", label.text),
        false => format!("{name} {} {long}", label.text),
    };
    button(run, interventions, page, (server, label), radius, content).named(said)
}

/// Draws a server's disc at its place, in the colours of its role, with `content` on it.
pub(super) fn button(
    run: &Run,
    interventions: &Interventions,
    page: &Page<Action>,
    (server, label): (&ServerView, &Label),
    radius: f64,
    content: Vec<Item>,
) -> Item {
    let claim = if label.is_stale { Lead::Stale } else { Lead::Current };
    let outage = Outage::of(server.up, server.paused);
    let has_role = outage.is_some() || run.draws(Element::Roles);
    let state = if has_role { state(server) } else { LaneState::Follower };
    let lead = (state == LaneState::Leader).then_some(claim);
    let outside = label.is_outside.then_some("outside");
    Node { id: server.node, outline: Outline::Disc(radius), outage, lead }
        .draw(run, interventions, page, content)
        .class(classes!("server", state_class(state), outside))
        .at(run.scene.layout.place(server.node.index()))
}

/// Draws the election timer on a disc's rim. A leader has none, and shows its lease there.
pub(super) fn rim(server: &ServerView, radius: f64, now_us: u64) -> Item {
    match (server.election, server.lease_left_us) {
        (Some(it), _) => timer(radius, 1.0 - fraction(it.set_us, it.due_us, now_us)),
        (_, Some(left_us)) => timer(radius + 4.0, fraction(0, server.lease_us, left_us)),
        (None, None) => Item::default(),
    }
}

/// Draws the inside of a disc: the name, one of the forms of the term, and a candidate's votes.
fn face(server: &ServerView, radius: f64, term: Option<[&str; 2]>) -> Item {
    let at = |y: f64| Point::new(0.0, y);
    let name =
        |y, size| text("name on-body", at(y), Font::BOLD.sized(size), &server.name.to_string());
    let (name_size, term_size, half, pitch) = match radius {
        LARGE_RADIUS.. => (18.0, 13.0, 9.0, 10.0),
        TERM_RADIUS.. => (14.0, 12.0, 6.5, 6.5),
        _ => return name(0.0, 12.5),
    };
    let row = |votes: (u8, u8)| {
        pips(votes, Point::new(-pitch * (f64::from(votes.1) - 1.0) / 2.0, 0.7 * radius), pitch)
    };
    let Some(term) = term else {
        return list([name(0.0, name_size + 4.0), votes(server).map(row).into()]);
    };
    list([
        name(-half - 1.0, name_size),
        fitted("term on-body", at(half), Font::PLAIN.sized(term_size), &term, 2.0 * radius - 3.0),
        votes(server).map(row).into(),
    ])
}

/// Draws a pip for each vote that a candidate needs, filled if it has been granted.
pub(super) fn pips((granted, needed): (u8, u8), first: Point, pitch: f64) -> Item {
    list((0..needed).map(|nth| {
        let class = if nth < granted { "pip granted" } else { "pip" };
        disc(class, first.shifted(pitch * f64::from(nth), 0.0), pitch / 3.0)
    }))
}

/// Writes a server's label in the room that its neighbours leave: in one line, else in two, else
/// only its detail or its role. In the ring, a plate hides the links behind it.
fn role(layout: &Layout, node: usize, label: &str) -> Item {
    let is_large = layout.form == Form::Wide && layout.radius >= LARGE_RADIUS;
    let font = Font::BOLD.sized(if is_large { 13.0 } else { 12.0 });
    let (rooms, centre) = ([0, 1].map(|line| layout.label_room(node, line)), layout.place(node));
    let (role, detail) = label.split_once(" · ").unwrap_or((label, label));
    let (first, second) = label.split_once(" · ").or_else(|| label.split_once(' ')).unzip();
    let two_lines = [first.unwrap_or(label), second.unwrap_or(label)];
    let forms: [&[&str]; 4] = [&[label], &two_lines, &[detail], &[role]];
    let fits = |form: &&[&str]| form.iter().zip(rooms).all(|(it, room)| font.fits(it, room.width));
    let has_plate = layout.lab == Lab::Raft && !layout.is_map();
    let line = |(line, room): (&&str, Area)| {
        let (room, width) = (room.shifted(-centre.x, -centre.y), font.width(line));
        let half = width.min(room.width) / 2.0;
        let x = (room.left + half).max(0.0).min(room.right() - half);
        let at = Point::new(x, room.centre().y);
        let plate = || rect("role-plate", Area::around(at, (width + 4.0, room.height + 2.0)), 5.0);
        [has_plate.then(plate).into(), text("role state", at, font, line)]
    };
    list(forms.into_iter().find(fits).unwrap_or(forms[3]).iter().zip(rooms).flat_map(line))
}

/// Draws the icon of a server that waits for its disk, on the side that faces the other servers.
/// A story explains it.
fn saving(language: Language, layout: &Layout, node: usize) -> Item {
    let is_right = layout.place(node).x > 0.7 * layout.beside_table().width;
    let (side, font) =
        if is_right { (-1.0, Font::PLAIN.end()) } else { (1.0, Font::PLAIN.start()) };
    let at = Point::new(side * (layout.radius + 3.0), 0.0);
    let word = || text("beside-mark", at.shifted(side * 8.0, 0.0), font, language.saving());
    let icon = path("disk", "M-4-4h6l2 2v6h-8zM-1.5-4v3h3V-4").at(at);
    list([icon, layout.told.then(|| word().role(Role::Loose)).into()]).unspoken()
}

/// Draws the end of a server's log as small boxes, for a lab that stands on Raft and has no table.
fn strip(view: &LabView, layout: &Layout, server: &ServerView) -> Item {
    let (count, pitch) = (view.last_index.min(layout.entries as u64), layout.entry_pitch);
    list((0..count).map(|nth| {
        let left = pitch * (real(nth) - real(count) / 2.0) + 1.0;
        let area = Area::new(left, layout.radius + LOG_DROP, pitch - 2.0, layout.entry_height);
        let index = view.last_index + 1 - count + nth;
        match cell(server, index).entry {
            Some((term, is_committed)) => {
                signs::entry(area, is_committed, Item::default()).class(term_class(term))
            }
            None if index < server.first_index => rect("in-snapshot", area, 2.0),
            None => group("no-entry", [rect("", area, 2.0)]),
        }
    }))
}
