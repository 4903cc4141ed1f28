//! The nodes in the rows: a server's disc, role and term, and a client's latest operation.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{ClientView, RoleView, ServerView};

use crate::player::interventions::{Action, Interventions};
use crate::player::stage::client;
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::server::{self, Label, state};
use crate::player::stage::server_disc::{button, pips, rim};
use crate::shared::geometry::log_rows::{ClientRow, LogRows, ServerRow};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, disc, fitted, group, list, paragraph, text};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_class;
use crate::shared::words::{plural, say, tr};

/// The distance between the two lines of a role.
const LINE_HEIGHT: f64 = 13.5;
/// The distance between the pips of a candidate's votes.
const PIP_PITCH: f64 = 8.5;
/// The type of a node's name.
const NAME: Font = Font::BOLD.sized(13.0);

/// The inputs for drawing the nodes.
pub(super) struct Nodes<'a> {
    pub(super) run: &'a Run,
    pub(super) rows: &'a LogRows,
    pub(super) interventions: &'a Interventions,
    /// The servers' labels, as the ring would show them.
    pub(super) labels: &'a [Label],
    pub(super) page: &'a Page<Action>,
}

impl Nodes<'_> {
    pub(super) fn draw(&self) -> Item {
        let view = &self.run.scene.view;
        let servers = view.servers.iter().zip(self.labels);
        list([
            list(servers.map(|(server, label)| self.server(server, label))),
            list((0..).zip(&view.clients).map(|(nth, it)| self.client(nth, it))),
        ])
    }

    fn server(&self, server: &ServerView, label: &Label) -> Item {
        let Self { run, interventions, page, .. } = *self;
        let ServerRow { disc: place, role, term, .. } = self.rows.server(server.node.0);
        let (name, number) = (server.name.to_string(), server.current_term.to_string());
        let radius = place.width / 2.0 - 2.0;
        let content = vec![
            rim(server, radius, run.scene.view.time_us),
            text("name on-body", Point::ORIGIN, NAME, &name),
            disc("hit", Point::ORIGIN, radius + 2.0).role(Role::Hollow),
        ];
        let (title, detail) = label.text.split_once(" · ").unwrap_or((&label.text, ""));
        let (class, note) = self.note(server, detail);
        let said = format!("{name} {} {number} {title} {note}", tr!(page.language, "term"));
        let half = if note.is_empty() { 0.0 } else { LINE_HEIGHT / 2.0 };
        let [first, second] = [-half, half].map(|y| Point::new(role.left, role.centre().y + y));
        // A text may reach up to the term's digits.
        let room = term.middle() - role.left - NAME.width(&number) / 2.0 - 1.0;
        let is_bold =
            (!server.up || server.role != RoleView::Follower) && Font::BOLD.fits(title, room);
        let texts = [
            fitted("row-role", first, Font { is_bold, ..Font::PLAIN.start() }, &[title], room),
            second_line(server, class, &note, second, room),
            text("row-term", term.centre(), Font::PLAIN.sized(14.0), &number),
        ];
        let node = button(run, interventions, page, (server, label), radius, content);
        group(
            state_class(state(server)),
            [node.named(said.trim_end().to_owned()), list(texts).unspoken()],
        )
    }

    /// Returns the class and the text of the line below a server's role: a candidate's votes, else
    /// the detail of its label, else its cut links, else its vote while it knows no leader.
    fn note(&self, server: &ServerView, detail: &str) -> (&'static str, String) {
        let language = self.page.language;
        if let Some((votes, _)) = server::votes(server) {
            ("row-note", language.votes(votes))
        } else if !detail.is_empty() {
            ("row-note", detail.to_owned())
        } else if let Some(cuts) = self.cuts(server.name) {
            ("row-note bad", cuts)
        } else if server.up && server.leader.is_none() && server.voted_for.is_some() {
            ("row-note", language.voted_for(server.voted_for))
        } else {
            ("row-note", String::new())
        }
    }

    /// Says which links of a node are cut in either direction, if any are.
    fn cuts(&self, node: NodeName) -> Option<String> {
        let (view, language) = (&self.run.scene.view, self.page.language);
        let is_cut = |other: &NodeName| {
            view.cuts.contains(&(node, *other)) || view.cuts.contains(&(*other, node))
        };
        let servers = || view.servers.iter().map(|it| it.name).filter(|name| *name != node);
        let peers: Vec<_> = servers().filter(is_cut).map(|name| name.to_string()).collect();
        let (count, nodes) = (peers.len(), peers.join(" "));
        match count {
            0 => None,
            _ if count == servers().count() => Some(language.cut_off().to_owned()),
            // Translators: {nodes} are one or two servers, such as "n1 n2". Keep it short.
            1 | 2 => Some(say!(language, "cut: {nodes}")),
            _ => Some(plural!(language, count, "{count} link cut", "{count} links cut")),
        }
    }

    fn client(&self, nth: u8, client: &ClientView) -> Item {
        let (language, node) = (self.page.language, client.name);
        let ClientRow { disc, state, .. } = self.rows.client(nth);
        let [operation, answer] = client::lines(language, client);
        let cuts = self.cuts(node).unwrap_or_default();
        let said = format!("{} {operation} {answer} {cuts}", say!(language, "client {node}"));
        let outline = Outline::Card(Area::around(Point::ORIGIN, (disc.width, disc.height)));
        let name = text("name", Point::ORIGIN, NAME, &node.to_string());
        let card = Node::new(client.node, outline, Outage::of(client.up, client.paused))
            .draw(self.run, self.interventions, self.page, [name])
            .class("client")
            .named(said.trim_end().to_owned())
            .at(disc.centre());
        let note = format!("{operation} {}", if cuts.is_empty() { answer } else { cuts });
        let note = state.map(|area| paragraph("row-note", area, Font::PLAIN.start(), &[&note]));
        list([card, list(note).unspoken()])
    }
}

/// Draws the line below a role. A candidate has its pips, and the note if that still fits.
fn second_line(server: &ServerView, class: &'static str, note: &str, at: Point, room: f64) -> Item {
    let (font, votes) = (Font::PLAIN.start(), server::votes(server));
    let indent = votes.map_or(0.0, |(_, needed)| PIP_PITCH * f64::from(needed) + 2.0);
    let is_written = !note.is_empty() && (votes.is_none() || font.fits(note, room - indent));
    list([
        votes.map(|votes| pips(votes, at.shifted(3.5, 0.0), PIP_PITCH)).into(),
        is_written.then(|| fitted(class, at.shifted(indent, 0.0), font, &[note], room)).into(),
    ])
}
