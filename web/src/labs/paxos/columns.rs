//! Draws a single decree in the manual mode: a column for each ballot, with its tally below it.

use lockstep_core::lab::declared::{NodeView, TraceEvent};
use lockstep_core::lab::machine::Own;
use lockstep_core::lab::{Names, Note, What};
use lockstep_core::labs::paxos::picture::{BallotRow, Decree};
use lockstep_core::labs::paxos::protocol::Letter;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, centred, inset, rounded, two_lines, wrapped};
use crate::labs::paxos::cells::{cell, hatch, learner, value_class};
use crate::labs::paxos::notes;
use crate::labs::paxos::rows::Rows;
use crate::player::stage::drawn::letters;
use crate::shared::geometry::{Area, Form};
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
pub(super) fn draw(language: Language, run: &Run, rows: &Rows, decree: &Decree) -> Html {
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
            Some(_) => columns.cells(area, &|_, area| rounded("unused", area, 6.0)),
        }
    };
    html! {
        <g class="paxos">
            { hatch() }
            <g>{ for (0..rows.table.slots).map(column) }</g>
            <g>{ for rows.learners.map(|area| columns.learners(area)) }</g>
        </g>
    }
}

/// Lists the promises, votes and refusals of the last move.
fn answers(run: &Run) -> Vec<Answer> {
    let answer = |server, TraceEvent { name, fields, .. }: &TraceEvent| {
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
        What::Noted(Note::Own(Own::Declared(note))) => answer(event.node, note),
        _ => None,
    });
    answers.collect()
}

impl Columns<'_> {
    /// Draws a cell for each server in a column.
    fn cells(&self, column: Area, draw: &dyn Fn(NodeId, Area) -> Html) -> Html {
        let cell = |server| {
            let row = Area { left: column.left, width: column.width, ..self.rows.row(server) };
            let margin = (0.1 * row.height).max((row.height - MAX_CELL) / 2.0);
            html! { <g>{ draw(NodeId(server), inset(row, 2.5, margin)) }</g> }
        };
        html! { <g>{ for (0..self.rows.table.servers).map(cell) }</g> }
    }

    /// Returns the two lines of a column that lie in the middle of the head or the foot.
    fn lines(column: Area, band: Area) -> [Area; 2] {
        [-LINE, 0.0].map(|down| Area { top: band.centre().y + down, height: LINE, ..column })
    }

    /// Draws the two lines above a column.
    fn heading(&self, column: Area, title: &str, (class, detail): (&'static str, &str)) -> Html {
        let [first, second] = Self::lines(inset(column, 0.5, 0.0), self.rows.head);
        html! {
            <g>
                { centred("strong", first, title, SMALL) }
                { centred(class, second, detail, SMALL) }
            </g>
        }
    }

    /// Returns a server's answer to one of these ballots in the last move, if it gave one.
    fn answer(&self, server: NodeId, ballots: &[&BallotRow]) -> Option<&Answer> {
        let is_among = |it: &Answer| ballots.iter().any(|row| row.ballot.to_string() == it.ballot);
        self.answers.iter().rfind(|it| it.server == server && is_among(it))
    }

    /// Draws a ballot: its name, each server's promise or vote, and its tally.
    fn ballot(&self, row: &BallotRow, column: Area) -> Html {
        let (language, name) = (self.language, notes::name(self.language, row));
        let wanted = row.wanted.map_or("", Letter::name);
        let (title, wish) = match self.is_wide {
            true => (name.title, name.detail),
            false => (row.ballot.to_string(), wanted.to_owned()),
        };
        let adopted = row.forced_by().map(|_| format!("{wanted} → {}", notes::proposed(row)));
        let detail = adopted.as_deref().map_or(("quiet", &*wish), |it| ("strong adopted", it));
        let cell = |server, area| {
            let answer = self.answer(server, &[row]);
            let is_refusal = answer.is_some_and(|it| it.is_refusal) && !row.voted.contains(server);
            let refusal = if self.is_wide { tr!(language, "refuses") } else { "✕" };
            html! {
                <>
                    if is_refusal {
                        <g class="late">
                            { rounded("cell", area, 6.0) }
                            { centred("strong", area, refusal, SMALL) }
                        </g>
                    } else {
                        { cell(language, row, server, area) }
                    }
                    if answer.is_some() {
                        { rounded("affected", area, 6.0) }
                    }
                </>
            }
        };
        html! {
            <g data-ballot={row.ballot.to_string()}>
                { self.heading(column, &title, detail) }
                { self.cells(column, &cell) }
                { self.tally(row, column) }
            </g>
        }
    }

    /// Draws the old ballots as one column, with each server's last vote in them.
    fn folded(&self, ballots: &[&BallotRow], column: Area) -> Html {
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
            let (class, (value, ballot)) = match vote {
                Some((is_chosen, vote)) => (if is_chosen { "chosen" } else { "vote" }, vote),
                None => ("late", ("–".to_owned(), String::new())),
            };
            html! {
                <g class={classes!(class, (class != "late").then(|| value_class(&value)))}>
                    { rounded("cell", area, 6.0) }{ two_lines(area, &value, ("", &ballot)) }
                    if self.answer(server, ballots).is_some() {
                        { rounded("affected", area, 6.0) }
                    }
                </g>
            }
        };
        let last = ballots.last().map(|row| format!("≤ {}", row.ballot)).unwrap_or_default();
        let earlier = tr!(language, "Earlier", context = "ballots");
        let (title, detail) = if self.is_wide { (earlier, &*last) } else { (&*last, "") };
        let chosen = ballots.iter().find(|row| row.is_chosen);
        html! {
            <g class="earlier">
                { self.heading(column, title, ("quiet", detail)) }
                { self.cells(column, &cell) }
                <g>{ for chosen.map(|row| self.tally(row, column)) }</g>
            </g>
        }
    }

    /// Draws a sign for each promise or vote that a ballot needs, and says what it still lacks.
    fn tally(&self, row: &BallotRow, column: Area) -> Html {
        let (language, quorums) = (self.language, self.decree.quorums);
        let (class, answered, needed) = match &row.proposed {
            Some(value) => (value_class(&value.to_string()), row.voted, quorums.phase2),
            None => ("promises".to_owned(), row.promised, quorums.phase1),
        };
        let count = needed.saturating_sub(answered.len());
        let possible = u32::from(self.rows.table.servers) - row.too_late.minus(answered).len();
        let (style, long, short) = match count {
            _ if row.is_chosen => ("strong", say!(language, "chosen"), "✓".to_owned()),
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
            let [x, y, r] = [x, signs.centre().y + 1.0, 0.38 * pitch].map(tenths);
            let class = (index < answered.len()).then_some("counted");
            if row.proposed.is_some() {
                html! { <circle {class} cx={x} cy={y} {r} /> }
            } else {
                html! { <path {class} d={format!("M{x} {y}m0-{r}l{r} {r}-{r} {r}-{r}-{r}z")} /> }
            }
        };
        html! {
            <g class={classes!("tally", class, row.is_chosen.then_some("good"))}>
                <g>{ for (0..needed).map(sign) }</g>
                { centred(style, words, if self.is_wide { &long } else { &short }, SMALL) }
            </g>
        }
    }

    /// Draws which servers have learned a value.
    fn learners(&self, column: Area) -> Html {
        let Self { language, decree, .. } = *self;
        let title = wrapped(tr!(language, "Who knows?"), letters(column.width), 2);
        let lines = Self::lines(inset(column, -2.0, 0.0), self.rows.head).into_iter().zip(&title);
        let pill = |server, area: Area| {
            let margin = (area.height / 2.0 - 15.0).max(0.0);
            learner(language, decree, server, inset(area, 2.0, margin))
        };
        html! {
            <g>
                <g>{ for lines.map(|(area, line)| centred("strong", area, line, SMALL)) }</g>
                { self.cells(column, &pill) }
            </g>
        }
    }
}
