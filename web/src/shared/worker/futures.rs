//! Plays futures ([`lockstep_core::analysis::futures`]) in the web worker, and reports results as
//! they come.
//!
//! Each [`Finding`] has everything known so far, so stopping the worker still leaves an answer. A
//! few futures quickly show where a run was decided, and more of them refine the result.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lockstep_core::analysis::futures::{
    Curve, Decision, Fear, Found, Future, Kind, Odds, Outcome, Share, Tally,
};
use lockstep_core::lab::Session;
use lockstep_core::lab::faults::Families;
use lockstep_core::sim::time::Moment;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Piece;

/// How many futures each moment of a curve has at first, and in the end.
const FUTURES: [u64; 2] = [30, 100];
/// How many of its moments lie evenly in time, and how many there are at most.
const POINTS: (usize, usize) = (4, 40);
/// How many futures answer a query.
const ANSWERING: u64 = 150;
/// How many futures a search tries before it asks whether to go on.
const SEARCHED: u64 = 1_500;
/// The number of futures, of a query or a search, between the web worker's progress reports.
const ROUND: u64 = 30;

/// What is asked of a run, which ends at its cursor. A goal is the text of an [`Outcome`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// From when on was it to end so?
    FromWhen {
        /// What comes about, or does not.
        goal: String,
        /// What befalls the futures; `None`: whatever tells most.
        kind: Option<Kind>,
    },
    /// What can happen from a moment on?
    CanHappen {
        /// What the futures are asked at the end.
        query: String,
        /// The moment.
        from: Moment,
    },
    /// What could go wrong from a moment on?
    GoWrong {
        /// What somebody fears.
        goal: String,
        /// The moment.
        from: Moment,
        /// Which faults are allowed.
        families: Families,
        /// How many futures were tried before.
        tried: u64,
    },
}

/// What is known of the answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Finding {
    /// From when on.
    Curve(Course),
    /// What can happen, with a future for each answer.
    Tally(Tally, Vec<Future>),
    /// How many futures were tried, and what could go wrong.
    Search(u64, Option<Found>),
}

/// A curve, as far as it is known.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Course {
    /// What befalls its futures.
    pub kind: Kind,
    /// Whether other luck was tried before, and changed nothing.
    pub is_beyond_luck: bool,
    /// Whether the goal comes about in the run itself.
    pub in_the_run: bool,
    /// Its moments in microseconds, each with the futures from there on.
    pub points: Vec<(u64, Share)>,
    /// What it shows.
    pub shape: Shape,
}

/// What a curve shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Shape {
    /// Nothing yet.
    Unknown,
    /// Every future ends as the run does.
    Flat,
    /// No moment stands out.
    Gradual,
    /// It was decided in one step.
    Jump(Box<Decision>),
}

/// Encodes a question or a finding as text, to send between the page and the web worker.
#[must_use]
pub fn pack(value: &impl Serialize) -> String {
    URL_SAFE_NO_PAD.encode(postcard::to_allocvec(value).expect("plain values can be written"))
}

/// What was packed.
#[must_use]
pub fn unpack<T: DeserializeOwned>(text: &str) -> Option<T> {
    postcard::from_bytes(&URL_SAFE_NO_PAD.decode(text).ok()?).ok()
}

/// Takes a finding, and how much of the work is done, in percent.
type Tell<'a> = &'a mut dyn FnMut(Finding, u64);

/// Answers a question. `None`: it means nothing in this run.
pub(super) fn answer(session: &Session, question: &str, give: &mut dyn FnMut(Piece)) -> Option<()> {
    let tell = &mut |finding, percent| give((pack(&finding), percent));
    let outcome = |goal: &str| Outcome::read(goal, session.config().lab(), session.names()).ok();
    match unpack(question)? {
        Question::FromWhen { goal, kind } => {
            let outcome = outcome(&goal)?;
            let first = kind.unwrap_or(Kind::first(&outcome));
            let shape = draw(session, &outcome, first, false, tell);
            if shape == Shape::Flat && first == Kind::Luck && kind.is_none() {
                draw(session, &outcome, Kind::Faults, true, tell);
            }
        }
        Question::CanHappen { query, from } => {
            let mut tally = Tally::default();
            while tally.futures() < ANSWERING {
                let first = tally.futures() + 1;
                tally.add(Tally::count(session, from, &query, first..first + ROUND));
                let finding = Finding::Tally(tally.clone(), tally.examples(session, from));
                tell(finding, tally.futures() * 100 / ANSWERING);
            }
        }
        Question::GoWrong { goal, from, families, tried } => {
            search(&Fear::new(session, from, &outcome(&goal)?, families, None), tried, tell);
        }
    }
    Some(())
}

/// Counts a curve, and says what it shows.
fn draw(
    session: &Session,
    outcome: &Outcome,
    kind: Kind,
    is_beyond_luck: bool,
    tell: Tell<'_>,
) -> Shape {
    let odds = Odds::new(session, outcome, kind);
    let mut curve = Curve::new(&odds, POINTS.0, POINTS.1);
    let mut say = |curve: &Curve, shape: Shape| {
        let points = curve.points().iter().map(|point| (point.moment.time_us, point.share()));
        let points: Vec<_> = points.collect();
        // Most curves are done with half of the moments that they may have.
        let expected = (POINTS.1 / 2).max(points.len() + 1) as u64 * FUTURES[1];
        let percent = points.iter().map(|(_, share)| share.of).sum::<u64>() * 100 / expected;
        let in_the_run = curve.in_the_run();
        tell(Finding::Curve(Course { kind, is_beyond_luck, in_the_run, points, shape }), percent);
    };
    let count = |step, seeds| odds.count(step, seeds);
    let jump = |curve: &Curve| {
        odds.certainty(curve).or_else(|| odds.decision(curve)).map(Box::new).map(Shape::Jump)
    };
    while !curve.is_sharp() && curve.work(1..FUTURES[0] + 1, count) {
        say(&curve, Shape::Unknown);
    }
    // A few futures say little about when all of them agree.
    let rough = jump(&curve).filter(|_| !curve.seeks_certainty()).unwrap_or(Shape::Unknown);
    say(&curve, rough.clone());
    while curve.work(1..FUTURES[1] + 1, count) {
        say(&curve, rough.clone());
    }
    let shape = jump(&curve).unwrap_or(if curve.is_flat() { Shape::Flat } else { Shape::Gradual });
    say(&curve, shape.clone());
    shape
}

/// Tries the futures after those that were tried before.
fn search(fear: &Fear<'_>, before: u64, tell: Tell<'_>) {
    let (mut tried, mut found) = (before, fear.in_the_run());
    while found.is_none() && tried < before + SEARCHED {
        tell(Finding::Search(tried, None), (tried - before) * 100 / SEARCHED);
        let seed = fear.first(tried + 1..tried + 1 + ROUND);
        (tried, found) = (seed.unwrap_or(tried + ROUND), seed.and_then(|seed| fear.shrunk(seed)));
    }
    tell(Finding::Search(tried, found), 100);
}
