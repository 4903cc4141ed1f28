//! Draws a single decree: the quorums round the servers, the recent ballots, and the learners.

use lockstep_core::labs::paxos::picture::{BallotRow, Decree};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, centre, inset, outlines, rounded, text};
use crate::labs::paxos::cells::{cell, hatch, learner};
use crate::labs::paxos::geometry::Grid;
use crate::labs::paxos::notes::{self, Note};
use crate::player::stage::drawn::arrow;
use crate::shared::geometry::{Area, Form, Layout, Point};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, say};

/// The least height of a ballot's row, and the most.
const ROW_HEIGHTS: (f64, f64) = (34.0, 64.0);
/// The height of the line of text above each row of a narrow picture.
const CAPTION: f64 = 20.0;
/// The space between the grid and the notes beside it.
const GAP: f64 = 14.0;

/// The picture of a single decree, ready to draw.
#[derive(Clone, Copy)]
pub(super) struct Scene<'a> {
    pub(super) language: Language,
    pub(super) layout: &'a Layout,
    pub(super) grid: Grid,
    pub(super) decree: &'a Decree,
}

impl Scene<'_> {
    /// Draws everything but the servers.
    pub(super) fn draw(self) -> Html {
        let rows = self.rows();
        let ballots = rows.iter().map(|(row, area)| self.ballot(row, *area));
        let stem = |server| {
            let disc = self.layout.card(usize::from(server));
            let [x, top, end] =
                [disc.middle(), disc.bottom(), centre(self.grid.learners).y].map(tenths);
            format!("M{x} {top}V{end}")
        };
        let stems: String = (0..self.grid.columns).filter(|_| self.is_wide()).map(stem).collect();
        html! {
            <g class="paxos">
                { hatch() }
                <path class="stems" d={stems} />
                { self.quorums() }
                <g>{ for ballots }</g>
                { self.adoption(&rows).unwrap_or_default() }
                { self.learners() }
            </g>
        }
    }

    fn is_wide(self) -> bool {
        self.layout.form == Form::Wide
    }

    /// Returns the height of the text above a row.
    fn caption_height(self) -> f64 {
        if self.is_wide() { 0.0 } else { CAPTION }
    }

    /// Places the latest ballots that fit. Those that first chose a value are the last to be
    /// dropped.
    fn rows(&self) -> Vec<(&BallotRow, Area)> {
        let (all, caption) = (self.grid.ballots, self.caption_height());
        let Decree { ballots, chosen, .. } = self.decree;
        let earlier = chosen.iter().filter(|row| !ballots.contains(row));
        let mut rows: Vec<_> = earlier.chain(ballots).collect();
        let pitch = |rows: &[_]| all.height / real(rows.len() as u64);
        while rows.len() > 2 && pitch(&rows) < ROW_HEIGHTS.0 + caption {
            rows.remove(rows.iter().position(|row| !chosen.contains(row)).unwrap_or(0));
        }
        let pitch = pitch(&rows).min(ROW_HEIGHTS.1 + caption);
        let area = |index: u8| {
            let top = all.top + caption + pitch * f64::from(index);
            Area { top, height: pitch - caption, ..all }
        };
        rows.into_iter().zip((0..).map(area)).collect()
    }

    /// Returns the box of one server in a row.
    fn cell(self, row: Area, server: NodeId) -> Area {
        let column = row.column(server.0, self.grid.columns);
        inset(column, (0.14 * column.width - 2.0).max(3.0), 0.17 * row.height)
    }

    /// Outlines a set of servers in a row, with one outline for each group of neighbours.
    fn outline(self, class: &'static str, row: Area, set: NodeSet, radius: f64) -> Html {
        let column = |server: NodeId| row.column(server.0, self.grid.columns);
        let margin = (0.14 * column(NodeId(0)).width - 8.0).clamp(0.0, 8.0);
        let parts = outlines(set, |server| inset(column(server), margin, 0.0));
        let part = |area: &Area| rounded(class, *area, radius.min(area.width / 2.0));
        html! { <g>{ for parts.iter().map(part) }</g> }
    }

    /// Outlines the quorum that chose the value, and the quorum that answered a later proposer.
    fn quorums(self) -> Html {
        let Self { language, decree, grid: Grid { servers: row, .. }, .. } = self;
        let (chosen, answered) = (decree.chosen.first(), decree.last_answered());
        let outline = |class, set| self.outline(class, row, set, row.height / 2.0);
        let label = |note: Note, is_left: bool| {
            let (class, x, room) = match (self.is_wide(), is_left) {
                (true, true) => ("end", row.left - GAP, row.left - GAP),
                (true, false) => self.right_side(),
                (false, true) => ("start", 4.0, 170.0),
                (false, false) => ("end", self.layout.width - 4.0, 186.0),
            };
            let (y, size) = if self.is_wide() { (centre(row).y, 15.0) } else { (17.0, 13.0) };
            let line = |words, down: f64| {
                text("strong", Point::new(x, y + down * size), words, size, room)
            };
            html! {
                <g class={classes!(class, note.class)}>
                    { line(&note.title, -0.62) }{ line(&note.detail, 0.62) }
                </g>
            }
        };
        html! {
            <g>
                { outline("overlap", decree.overlap()) }
                if let Some(row) = chosen {
                    { outline("quorum voters", row.voted) }
                    { label(notes::voters(language, decree, row), true) }
                }
                if let Some(row) = answered {
                    { outline("quorum answerers", row.quorum) }
                    { label(notes::answerers(language, decree, row), false) }
                }
            </g>
        }
    }

    /// Returns the alignment, the position and the width of the notes to the right of the grid.
    fn right_side(self) -> (&'static str, f64, f64) {
        let x = self.grid.servers.left + self.grid.servers.width + GAP;
        ("start", x, self.layout.width - x)
    }

    /// Draws a row's name and its explanation: on both sides, or in one line above a narrow row.
    fn notes(self, row: Area, name: &Note, note: &Note) -> Html {
        if !self.is_wide() {
            let at = Point::new(4.0, row.top - CAPTION / 2.0 + 2.0);
            let dot = if name.title.ends_with(['?', '？']) { "" } else { " ·" };
            let line = format!("{}{dot} {}", name.title, note.title);
            let line = text("strong", at, &line, 13.0, row.width);
            return html! { <g class={classes!("start", note.class)}>{ line }</g> };
        }
        let side = |note: &Note, (class, x, room), size: f64| {
            let size = size.min(0.42 * row.height);
            let small = (0.75 * size).max(SMALL);
            let up = if note.detail.is_empty() { 0.0 } else { 0.6 * small };
            let at = |down| Point::new(x, centre(row).y + down);
            html! {
                <g class={classes!(class, note.class)}>
                    { text("strong", at(-up), &note.title, size, room) }
                    { text("quiet", at(0.6 * size), &note.detail, small, room) }
                </g>
            }
        };
        let left = ("end", row.left - GAP, row.left - GAP);
        html! { <g>{ side(name, left, 16.0) }{ side(note, self.right_side(), 19.0) }</g> }
    }

    /// Draws a ballot: each server's promise or vote, and the quorums among them.
    fn ballot(self, row: &BallotRow, area: Area) -> Html {
        let Self { language, decree, .. } = self;
        let value = notes::proposed(row);
        let cell = |server| cell(language, row, server, self.cell(area, server));
        let outline =
            |class, set| self.outline(class, inset(area, 0.0, 0.06 * area.height), set, 10.0);
        let quorum = match row.is_chosen {
            _ if decree.last_answered() == Some(row) => outline("quorum answerers", row.quorum),
            true => outline("quorum voters", row.voted),
            false => Html::default(),
        };
        let note = notes::ballot(language, decree, row);
        html! {
            <g key={format!("{} {value}", row.ballot)} data-ballot={row.ballot.to_string()}>
                { quorum }
                <g>{ for (0..self.grid.columns).map(NodeId).map(cell) }</g>
                { self.notes(area, &notes::name(language, row), &note) }
            </g>
        }
    }

    /// Draws an arrow from an earlier vote to the last proposer that had to adopt it.
    fn adoption(self, rows: &[(&BallotRow, Area)]) -> Option<Html> {
        let (row, area) =
            rows.iter().rfind(|(row, _)| row.forced_by().is_some()).filter(|_| self.is_wide())?;
        let (reporter, ballot) = row.forced_by()?;
        // An arrow across other rows would seem to start in one of them.
        let above = rows.iter().rfind(|(other, _)| other.ballot < row.ballot);
        let (_, earlier) = above.filter(|(other, _)| other.ballot == ballot)?;
        let (from, to) = (self.cell(*earlier, reporter), self.cell(*area, row.ballot.server));
        let side = (to.left - from.left).clamp(-0.3 * to.width, 0.3 * to.width);
        let start = Point::new(from.middle() + side, from.bottom());
        let end = Point::new(to.middle() - side, to.top);
        let (line, head) = arrow([start, start.towards(end, 0.5), end], (8.0, 4.5));
        Some(html! { <g class="adoption"><path d={line} /><path class="head" d={head} /></g> })
    }

    /// Draws which servers have learned a value.
    fn learners(self) -> Html {
        let Self { language, decree, grid: Grid { learners, .. }, .. } = self;
        let caption = self.caption_height();
        let row =
            Area { top: learners.top + caption, height: learners.height - caption, ..learners };
        let pill = |server: u8| {
            let column = row.column(server, self.grid.columns);
            let area = inset(column, 0.06 * column.width, (row.height / 2.0 - 16.0).max(2.0));
            learner(language, decree, NodeId(server), area)
        };
        let name = Note::new("", say!(language, "Who knows?"), String::new());
        html! {
            <g>
                <g>{ for (0..self.grid.columns).map(pill) }</g>
                { self.notes(row, &name, &notes::learners(language, decree)) }
            </g>
        }
    }
}
