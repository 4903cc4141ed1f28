//! Draws a single decree in the manual mode: a column for each ballot, with its tally below it.

use lockstep_core::lab::declared::{DeclaredEvent, NodeView};
use lockstep_core::lab::machine::AnyTraceEvent;
use lockstep_core::lab::{EventKind, Names, TraceEvent};
use lockstep_core::labs::paxos::picture::{BallotRow, Decree};
use lockstep_core::labs::paxos::protocol::Letter;
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::shapes::{centred, plate, two_lines, write};
use crate::labs::paxos::cells::{cell, learner, value_box, value_class};
use crate::labs::paxos::notes;
use crate::labs::paxos::rows::Rows;
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::picture::{Font, Item, Role, disc, group, list, paragraph, path, rect};
use crate::shared::run::Run;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// The height of a line of text above or below a column.
const LINE: f64 = 15.0;
/// The greatest height of a cell.
const MAX_CELL: f64 = 58.0;

/// An acceptor's answer to a ballot in the last move.
struct Answer {
    server: NodeId,
    ballot: String,
    is_refusal: bool,
}

/// The columns, ready to draw.
struct Columns<'a> {
    language: Language,
    rows: &'a Rows,
    decree: &'a Decree,
    nodes: &'a [NodeView],
    answers: Vec<Answer>,
    is_wide: bool,
}

/// Draws the ballots and the learners. The ballots that have no column share the first one.
pub(super) fn draw(language: Language, run: &Run, rows: &Rows, decree: &Decree) -> Item {
    let (nodes, is_wide) = (run.scene.view.declared_nodes(), run.scene.layout.form == Form::Wide);
    let columns = Columns { language, rows, decree, nodes, answers: answers(run), is_wide };
    let earlier = decree.chosen.iter().filter(|row| !decree.ballots.contains(row));
    let ballots: Vec<_> = earlier.chain(&decree.ballots).collect();
    let count = usize::from(rows.table.slots);
    let (folded, shown) =
        ballots.split_at(if ballots.len() > count { ballots.len() + 1 - count } else { 0 });
    let column = |index: u8| {
        let area = rows.table.rows.column(index, rows.table.slots);
        match usize::from(index).checked_sub(usize::from(!folded.is_empty())) {
            None => columns.folded(folded, area),
            Some(index) if let Some(row) = shown.get(index) => columns.ballot(row, area),
            Some(_) => columns.cells(area, &|_, area| rect("unused", area, 5.0).role(Role::Hollow)),
        }
    };
    let learners = rows.learners.map(|area| columns.learners(area));
    list([list((0..rows.table.slots).map(column)), learners.into()])
}

/// Lists the promises, votes and refusals of the last move.
fn answers(run: &Run) -> Vec<Answer> {
    let answer = |server, DeclaredEvent { name, fields, .. }: &DeclaredEvent| {
        let is_refusal = *name == "ballot_refused";
        let ballot = fields.get("ballot")?.text(Names::default())?;
        (is_refusal || matches!(*name, "ballot_promised" | "vote_cast")).then_some(Answer {
            server,
            ballot,
            is_refusal,
        })
    };
    let events = run.last_events();
    let answers = events.iter().filter_map(|event| match &event.what {
        EventKind::Noted(TraceEvent::Own(AnyTraceEvent::Declared(note))) => {
            answer(event.node, note)
        }
        _ => None,
    });
    answers.collect()
}

/// Outlines a cell if its server has answered in the last move.
fn affected(answer: Option<&Answer>, area: Area) -> Item {
    answer.map(|_| rect("affected", area, 5.0).role(Role::Hollow)).into()
}

impl Columns<'_> {
    /// Draws a cell for each server in a column.
    fn cells(&self, column: Area, draw: &dyn Fn(NodeId, Area) -> Item) -> Item {
        let cell = |server| {
            let row = Area { left: column.left, width: column.width, ..self.rows.row(server) };
            let margin = (0.1 * row.height).max((row.height - MAX_CELL) / 2.0);
            draw(NodeId(server), row.inset(2.5, margin))
        };
        list((0..self.rows.table.servers).map(cell))
    }

    /// Returns the two lines of a column that lie in the middle of the head or the foot.
    fn lines(column: Area, band: Area) -> [Area; 2] {
        [-LINE, 0.0].map(|down| Area { top: band.centre().y + down, height: LINE, ..column })
    }

    /// Draws the two lines above a column.
    fn head(&self, column: Area, titles: &[&str], (class, detail): (&'static str, &str)) -> Item {
        let [first, second] = Self::lines(column.inset(0.5, 0.0), self.rows.head);
        let font = Font { is_bold: class != "quiet", ..Font::PLAIN };
        list([write("", first, Font::BOLD, titles), write(class, second, font, &[detail])])
    }

    /// Returns a server's answer to one of these ballots in the last move, if it gave one.
    fn answer(&self, server: NodeId, ballots: &[&BallotRow]) -> Option<&Answer> {
        let is_among = |it: &Answer| ballots.iter().any(|row| row.ballot.to_string() == it.ballot);
        self.answers.iter().rfind(|it| it.server == server && is_among(it))
    }

    /// Draws a ballot: its name, each server's promise or vote, and its tally.
    fn ballot(&self, row: &BallotRow, column: Area) -> Item {
        let (language, name) = (self.language, notes::name(self.language, row));
        let wanted = row.wanted.map_or("", Letter::name);
        let (title, wish) = match self.is_wide {
            true => (name.title, name.detail),
            false => (row.ballot.to_string(), wanted.to_owned()),
        };
        let adopted = row.forced_by().map(|_| format!("{wanted} → {}", notes::proposed(row)));
        let detail = adopted.as_deref().map_or(("quiet", &*wish), |it| ("forced", it));
        let cell = |server, area| {
            let answer = self.answer(server, &[row]);
            let is_refusal = answer.is_some_and(|it| it.is_refusal) && !row.voted.contains(server);
            let cell = if is_refusal {
                plate(
                    "late",
                    area,
                    5.0,
                    write("", area, Font::BOLD, &[tr!(language, "refuses"), "✕"]),
                )
            } else {
                cell(language, row, server, area)
            };
            list([cell, affected(answer, area)])
        };
        let head = self.head(column, &[&title, &row.ballot.to_string()], detail);
        list([head, self.cells(column, &cell), self.tally(row, column)])
            .with("data-ballot", row.ballot.to_string())
    }

    /// Draws the old ballots as one column, with each server's last vote in them.
    fn folded(&self, ballots: &[&BallotRow], column: Area) -> Item {
        let language = self.language;
        let cell = |server: NodeId, area| {
            let has_voted = |row: &&BallotRow| row.voted.contains(server);
            let field = |name| self.nodes[server.index()].fields.get(name)?.text(Names::default());
            let vote = match ballots.iter().copied().rfind(has_voted) {
                Some(row) => Some((row.is_chosen, (notes::proposed(row), row.ballot.to_string()))),
                None if self.decree.ballots.iter().any(|row| has_voted(&row)) => None,
                // The picture lists only the highest ballots, but the server knows its last vote.
                None => field("voted").zip(field("voted_in")).map(|vote| (false, vote)),
            };
            let cell = match vote {
                Some((is_chosen, (value, ballot))) => {
                    let class = if is_chosen { "chosen" } else { "vote" };
                    value_box(class, area, two_lines(area, &value, ("", &ballot)))
                        .class(value_class(&value))
                }
                None => plate("late", area, 5.0, centred("", area, Font::BOLD, "–")),
            };
            list([cell, affected(self.answer(server, ballots), area)])
        };
        let last = ballots.last().map(|row| format!("≤ {}", row.ballot)).unwrap_or_default();
        let earlier = tr!(language, "Earlier", context = "ballots");
        let (title, detail) = if self.is_wide { (earlier, &*last) } else { (&*last, "") };
        let chosen = ballots.iter().find(|row| row.is_chosen);
        let head = self.head(column, &[title], ("quiet", detail));
        let tally = chosen.map(|row| self.tally(row, column));
        group("earlier", [head, self.cells(column, &cell), tally.into()])
    }

    /// Draws a sign for each promise or vote that a ballot needs, and says what it still lacks.
    fn tally(&self, row: &BallotRow, column: Area) -> Item {
        let (language, quorums) = (self.language, self.decree.quorums);
        let (class, answered, needed) = match &row.proposed {
            Some(value) => (value_class(&value.to_string()), row.voted, quorums.phase2),
            None => ("promises".to_owned(), row.promised, quorums.phase1),
        };
        let count = needed.saturating_sub(answered.len());
        let possible = u32::from(self.rows.table.servers) - row.too_late.minus(answered).len();
        let (style, long, short) = match count {
            _ if row.is_chosen => ("good", say!(language, "chosen"), "✓".to_owned()),
            1.. if possible < needed => ("quiet", say!(language, "overtaken"), "✕".to_owned()),
            _ if row.proposed.is_none() && !row.is_under_way => {
                ("quiet", say!(language, "given up", context = "a ballot"), "✕".to_owned())
            }
            0 => {
                ("", say!(language, "promised", context = "a ballot"), format!("{needed}/{needed}"))
            }
            _ => {
                // Translators: a ballot lacks {count} promises or votes. The column is narrow.
                ("", say!(language, "{count} short"), format!("{}/{needed}", answered.len()))
            }
        };
        let [signs, words] = Self::lines(column, self.rows.foot);
        let pitch = ((signs.width - 6.0) / f64::from(needed)).min(13.0);
        let sign = |index: u32| {
            let x = signs.middle() + pitch * (f64::from(index) + 0.5 - f64::from(needed) / 2.0);
            let (class, r) = ((index < answered.len()).then_some("counted"), tenths(0.38 * pitch));
            let sign = match row.proposed {
                Some(_) => disc(class, Point::ORIGIN, 0.38 * pitch),
                None => path(class, format!("M0-{r}l{r} {r}-{r} {r}-{r}-{r}z")),
            };
            sign.at(Point::new(x, signs.centre().y + 1.0))
        };
        let font = Font { is_bold: row.is_chosen, ..Font::PLAIN };
        let words = write(style, words.inset(2.0, 0.0), font, &[&long, &short]);
        group("tally", [list((0..needed).map(sign)), words]).class(class)
    }

    /// Draws which servers have learned a value.
    fn learners(&self, column: Area) -> Item {
        let Self { language, decree, .. } = *self;
        let head = Area { left: column.left, width: column.width, ..self.rows.head };
        let title = paragraph("", head, Font::BOLD, &[tr!(language, "Who knows?"), "✓"]);
        let pill = |server, area: Area| {
            let margin = (area.height / 2.0 - 15.0).max(0.0);
            learner(language, decree, server, area.inset(2.0, margin))
        };
        list([title, self.cells(column, &pill)])
    }
}
