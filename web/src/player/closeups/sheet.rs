//! The sheet that a close-up is drawn on, with the nodes and texts that all close-ups have.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{ClientView, RoleView, ServerView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions::{Action, Interventions};
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::view::NAMED;
use crate::player::stage::{client, drawn, subject};
use crate::shared::geometry::{Area, Body, Point};
use crate::shared::picture::signs::{self, Lead, Outage};
use crate::shared::picture::{Font, Item, Role, group, list, paragraph, path, rect};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr};

/// The height of a client's card.
pub(super) const CLIENT: f64 = 40.0;

/// The inputs of a close-up.
pub(super) struct Sheet<'a> {
    pub(super) run: &'a Run,
    pub(super) interventions: &'a Interventions,
    pub(super) page: &'a Page<Action>,
    pub(super) language: Language,
    pub(super) area: Area,
    /// Whether a question is open, which a verdict would answer.
    pub(super) is_asking: bool,
}

/// Returns the part of an area that begins `down` below its top, and has this height.
pub(super) const fn band(area: Area, down: f64, height: f64) -> Area {
    Area { top: area.top + down, height, ..area }
}

/// Places the cards of `count` nodes side by side in a row.
pub(super) fn cards(row: Area, count: u8) -> impl Iterator<Item = Body> {
    (0..count).map(move |nth| {
        let column = row.column(nth, count);
        column.inset(((column.width - 170.0) / 2.0).max(4.0), 0.0).card()
    })
}

/// Places the discs of `count` servers side by side in a row.
pub(super) fn discs(row: Area, count: u8) -> impl Iterator<Item = Body> {
    let radius = (row.width / f64::from(count) / 2.0 - 5.0).min(row.height / 2.0);
    (0..count).map(move |nth| Body::Disc { centre: row.column(nth, count).centre(), radius })
}

/// Writes the first of some `forms` that fits into an area. A large font shrinks first.
pub(super) fn write(class: &'static str, area: Area, font: Font, forms: &[&str]) -> Item {
    let font = font.shrunk(forms[0], area.width);
    paragraph(
        class,
        Area::around(area.centre(), (area.width, area.height.max(font.line_height()))),
        font,
        forms,
    )
}

/// Draws a small box with a text in it.
pub(super) fn chip(class: impl Into<Classes>, area: Area, size: f64, forms: &[&str]) -> Item {
    let words = write("", area.inset(3.0, 0.0), Font::BOLD.sized(size), forms);
    group(classes!("small-box", class.into()), [rect("", area, 6.0).role(Role::Sign), words])
}

/// Draws a straight arrow.
pub(super) fn arrow(class: &'static str, from: Point, to: Point) -> Item {
    let (shaft, head) = drawn::arrow([from, from.towards(to, 0.5), to], (8.0, 4.5));
    group(classes!("pointer", class), [path("", shaft), path("head", head)])
}

impl Sheet<'_> {
    /// Joins a close-up's parts, and marks the nodes that its sentence is about. Returns the parts
    /// as text too.
    pub(super) fn finish(&self, parts: Vec<Item>) -> (Html, Item) {
        let line = |part: &Item| {
            let placed = part.placed();
            let line = self
                .language
                .enumerated(placed.iter().filter_map(|it| Some(it.text()?.0.to_owned())));
            (!line.is_empty()).then(|| html! { <li>{ line }</li> })
        };
        let name = tr!(self.language, "The picture as text");
        let lines = parts.iter().filter_map(line);
        let text = html! { <ul class="unseen picture-text" aria-label={name}>{ for lines }</ul> };
        let sentence = self.run.plain_sentence(self.language).unwrap_or_default();
        let named = subject::nodes(self.run, sentence).map(|it| it.0).unwrap_or_default();
        let mut picture =
            list([signs::hatching(), group("closeup", parts.into_iter().map(|it| list([it])))]);
        picture.visit(&mut |item| {
            if matches!(&item.role, Role::Node(name) if named.contains(name)) {
                *item = std::mem::take(item).class(NAMED);
            }
        });
        (text, picture)
    }

    /// Returns the area of a node.
    pub(super) fn place(&self, node: NodeId) -> Area {
        self.run.scene.layout.card(node.index())
    }

    /// Draws a node's card with `content` on it.
    pub(super) fn card(&self, id: NodeId, outage: Option<Outage>, content: Vec<Item>) -> Item {
        let node = Node::new(id, Outline::Card(self.place(id)), outage);
        node.draw(self.run, self.interventions, self.page, content)
    }

    /// Draws a server's disc with its name.
    pub(super) fn disc(&self, id: NodeId, outage: Option<Outage>, lead: Option<Lead>) -> Item {
        let (place, name) = (self.place(id), self.run.session.names().name(id).to_string());
        let (face, font) =
            (Area::around(Point::ORIGIN, (place.width, 0.0)), Font::BOLD.sized(15.0));
        Node { id, outline: Outline::Disc(place.width / 2.0), outage, lead }
            .draw(self.run, self.interventions, self.page, [write("on-body", face, font, &[&name])])
            .at(place.centre())
    }

    /// Draws the disc of a Raft server.
    pub(super) fn server(&self, server: &ServerView) -> Item {
        let lead = (server.role == RoleView::Leader).then_some(Lead::Current);
        self.disc(server.node, Outage::of(server.up, server.paused), lead)
    }

    /// Names a Raft server's outage, or its role unless it follows.
    pub(super) fn role(&self, server: &ServerView) -> Option<&'static str> {
        let outage = Outage::of(server.up, server.paused).map(|it| it.word(self.language));
        outage.or(match server.role {
            RoleView::Leader => Some(tr!(self.language, "leader")),
            RoleView::Candidate => Some(tr!(self.language, "candidate")),
            RoleView::Follower | RoleView::PreCandidate => None,
        })
    }

    /// Tells whether messages pass both ways between two nodes.
    pub(super) fn are_linked(&self, one: NodeName, other: NodeName) -> bool {
        let cuts = &self.run.scene.view.cuts;
        !cuts.contains(&(one, other)) && !cuts.contains(&(other, one))
    }

    /// Tells whether a server has links to no majority of all servers.
    pub(super) fn is_cut_off(&self, server: NodeName) -> bool {
        let names = self.run.session.names();
        let linked =
            (0..names.servers).filter(|it| self.are_linked(server, names.name(NodeId(*it))));
        2 * linked.count() <= usize::from(names.servers)
    }

    /// Draws each client's card, with its latest request and the answer.
    pub(super) fn clients(&self) -> Item {
        list(self.run.scene.view.clients.iter().map(|client| self.client(client)))
    }

    fn client(&self, client: &ClientView) -> Item {
        let (area, name) = (self.place(client.node).inset(5.0, 0.0), client.name.to_string());
        let [request, answer] = client::lines(self.language, client);
        let asked = self.language.with_label(&name, &request);
        let (upper, lower) = (band(area, 4.0, 16.0), band(area, 20.0, 16.0));
        let sign = answer.split(' ').next().unwrap_or_default();
        let content = match answer.is_empty() {
            true => vec![write("quiet", area, Font::PLAIN.sized(13.0), &[&asked, &name])],
            false => vec![
                write("", upper, Font::PLAIN.sized(13.0), &[&asked, &name]),
                write("", lower, Font::BOLD.sized(13.0), &[&answer, sign]),
            ],
        };
        self.card(client.node, Outage::of(client.up, client.paused), content)
    }
}
