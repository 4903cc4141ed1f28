//! Raft's logs as large rows of terms, with each server's part in an election or a repair.

use lockstep_core::lab::view::{EntryView, RoleView, ServerView};
use lockstep_core::scenario::show::Detail;

use super::Closeup;
use super::sheet::{Sheet, band, write};
use crate::player::stage::server::term_class;
use crate::player::stage::subject;
use crate::player::stage::view::NAMED;
use crate::shared::geometry::{Area, Body, OFF_STAGE, Point};
use crate::shared::picture::{Font, Item, Role, list, rect, signs};
use crate::shared::run::Run;
use crate::shared::words::number::real;
use crate::shared::words::{say, tr};

pub(super) const CLOSEUP: Closeup =
    Closeup { height: |servers| HEAD + FOOT + PITCHES.0 * f64::from(servers), places, draw };

/// The height of the line of indexes, and that of the note below the rows.
const HEAD: f64 = 26.0;
const FOOT: f64 = 36.0;
/// The least and the greatest distance between two rows.
const PITCHES: (f64, f64) = (38.0, 72.0);
/// The width of the column of servers, and that of their words.
const MARGINS: (f64, f64) = (52.0, 88.0);
/// The most entries of a log that are drawn. They are the newest.
const MAX_COLUMNS: u64 = 7;

fn row(area: Area, servers: u8, nth: u8) -> Area {
    let pitch = ((area.height - HEAD - FOOT) / f64::from(servers)).min(PITCHES.1);
    band(area, HEAD + pitch * f64::from(nth), pitch)
}

fn places(run: &Run, area: Area) -> Vec<Body> {
    let names = run.session.names();
    let disc = |nth| {
        let row = row(area, names.servers, nth);
        let radius = (row.height / 2.0 - 5.0).min(19.0);
        Body::Disc { centre: Point::new(row.left + 23.0, row.centre().y), radius }
    };
    (0..names.servers).map(disc).chain((0..names.clients).map(|_| OFF_STAGE)).collect()
}

/// The table at one moment.
struct Table<'a> {
    sheet: &'a Sheet<'a>,
    servers: &'a [ServerView],
    /// The first index that is drawn, and the number of columns.
    columns: (u64, u64),
    /// The server that stands in the highest term, or has won it before any other knows.
    candidate: Option<&'a ServerView>,
    /// The leader, if the step shows how it searches for the end of each follower's matching log.
    repairer: Option<&'a ServerView>,
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let view = &sheet.run.scene.view;
    let servers = &view.servers[..];
    let first = (view.last_index + 1).saturating_sub(MAX_COLUMNS).max(view.first_index);
    let active = servers.iter().filter(|it| it.up && it.role != RoleView::Follower);
    let newest = active.max_by_key(|it| it.current_term);
    let is_followed = |own: &ServerView| {
        servers.iter().any(|it| it.node != own.node && it.leader == Some(own.name))
    };
    let shows_repair = sheet.run.caption().is_some_and(|step| step.shows(Detail::NextIndex));
    let table = Table {
        sheet,
        servers,
        columns: (first, (view.last_index + 1).saturating_sub(first).max(4)),
        candidate: newest.filter(|it| !is_followed(it) && !shows_repair),
        repairer: newest.filter(|it| it.role == RoleView::Leader && shows_repair),
    };
    let rows = servers.iter().map(|server| table.server(server));
    [table.head()].into_iter().chain(rows).chain(table.loss()).collect()
}

impl Table<'_> {
    fn row(&self, nth: u8) -> Area {
        row(self.sheet.area, self.sheet.run.session.names().servers, nth)
    }

    /// Returns the part of a row that an index has.
    fn cell(&self, row: Area, index: u64) -> Area {
        let (first, count) = self.columns;
        let width = ((row.width - MARGINS.0 - MARGINS.1) / real(count)).min(56.0);
        Area { left: row.left + MARGINS.0 + width * real(index - first), width, ..row }
    }

    /// Draws the indexes, and marks the column that the step's sentence names.
    fn head(&self) -> Item {
        let Sheet { run, language, area, .. } = *self.sheet;
        let (line, indexes) = (band(area, 4.0, 18.0), self.columns.0..=run.scene.view.last_index);
        let column = |index| {
            let all = line.union(self.row(run.session.names().servers - 1));
            rect(NAMED, self.cell(all, index), 6.0).role(Role::Hollow)
        };
        let font = Font::PLAIN.sized(13.0);
        let number =
            |index: u64| write("quiet", self.cell(line, index), font, &[&index.to_string()]);
        let title = tr!(language, "Log", context = "of a server");
        list([
            subject::index(run, language).filter(|it| indexes.contains(it)).map(column).into(),
            write("quiet", Area { width: MARGINS.0 - 6.0, ..line }, font, &[title]),
            list(indexes.map(number)),
        ])
    }

    /// Draws a server with its log and its words.
    fn server(&self, server: &ServerView) -> Item {
        let row = self.row(server.node.0);
        let boxes = row.inset(0.0, ((row.height - 42.0) / 2.0).max(4.0));
        let entry = |entry: &EntryView| {
            let area = self.cell(boxes, entry.index).inset(2.0, 0.0);
            let term = write("", area, Font::BOLD.sized(17.0), &[&entry.term.to_string()]);
            let is_compared = self.candidate.is_some() && entry.index == server.last_index;
            let glow = || rect("deciding", area.inset(-3.5, -3.5), 8.0).role(Role::Hollow);
            let sign = signs::entry(area, entry.committed, term).class(term_class(entry.term));
            list([is_compared.then(glow).into(), sign])
        };
        let entries = server.log.iter().filter(|it| it.index >= self.columns.0).map(entry);
        let (class, lines) = self.words(server);
        let words = Area { left: row.right() - MARGINS.1 + 4.0, width: MARGINS.1 - 4.0, ..row };
        let line = |(nth, line): (u8, &String)| {
            let drop = 16.0 * (f64::from(nth) - real(lines.len() as u64) / 2.0);
            let font = if nth == 0 { Font::BOLD } else { Font::PLAIN };
            write(class, band(words, row.height / 2.0 + drop, 16.0), font.sized(13.0), &[line])
        };
        let words = list((0..).zip(&lines).map(line));
        list([self.sheet.server(server), list(entries), words])
    }

    /// Returns the class and the lines of a server's role, its vote, or the state of its repair.
    fn words(&self, server: &ServerView) -> (&'static str, Vec<String>) {
        let (language, term) = (self.sheet.language, server.current_term);
        if let Some(role) = self.sheet.role(server) {
            return match server.up {
                true => ("", vec![role.to_owned(), say!(language, "term {term}")]),
                false => ("bad", vec![role.to_owned()]),
            };
        }
        let rival = self.candidate.filter(|it| it.current_term == term && !self.sheet.is_asking);
        let peer = self.repairer.and_then(|it| it.peers.iter().find(|it| it.name == server.name));
        let (class, line) = match (rival, peer) {
            (Some(it), _) if server.voted_for == Some(it.name) => {
                ("good", tr!(language, "✓ votes"))
            }
            (Some(_), _) => ("bad", tr!(language, "✕ no vote")),
            (_, Some(peer)) if peer.match_index + 1 < peer.next_index => {
                let first = peer.next_index - 1;
                let lines = [say!(language, "is asked for"), say!(language, "entry {first}")];
                return ("warning", lines.into());
            }
            (_, Some(_)) => ("good", tr!(language, "✓ matches")),
            _ if self.sheet.is_cut_off(server.name) => ("bad", language.cut_off()),
            _ => return ("", Vec::new()),
        };
        (class, vec![line.to_owned()])
    }

    /// Names a committed entry that a leader lacks. Once it is overwritten, the logs look healthy.
    fn loss(&self) -> Option<Item> {
        let Sheet { run, language, area, is_asking, .. } = *self.sheet;
        let EntryView { index, term, .. } = run.session.lost_entry().filter(|_| !is_asking)?;
        let below = self.row(self.servers.last()?.node.0).bottom() - area.top;
        let note = say!(language, "✕ Entry {index} of term {term} was committed, and is lost.");
        Some(write("bad", band(area, below + 2.0, FOOT - 2.0), Font::BOLD.sized(13.0), &[&note]))
    }
}
