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

/// The number of futures per point of a curve, in the rough pass and in the final one.
const FUTURES: [u64; 2] = [30, 100];
/// The number of evenly spaced points that a curve starts with, and the most that it can have.
const POINTS: (usize, usize) = (4, 40);
/// The number of futures that answer a query.
const ANSWERING: u64 = 150;
/// The number of futures that a search tries before it asks whether to continue.
const SEARCHED: u64 = 1_500;
/// The number of futures, of a query or a search, between the web worker's progress reports.
const ROUND: u64 = 30;

/// A question about a run that ends at its cursor. A goal is the text of an [`Outcome`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// Finds the moment from which the run's outcome was decided.
    FromWhen {
        /// The outcome to track.
        goal: String,
        /// The way in which futures vary. `None` picks the most informative one.
        kind: Option<Kind>,
    },
    /// Counts the answers to a query over the futures of a moment.
    CanHappen {
        /// The query that is evaluated at the end of each future.
        query: String,
        from: Moment,
    },
    /// Searches the futures of a moment for a failure.
    GoWrong {
        /// The failure to search for.
        goal: String,
        from: Moment,
        /// The kinds of fault that the search may inject.
        families: Families,
        /// The number of futures that earlier searches have tried.
        tried: u64,
    },
}

/// The answer so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Finding {
    /// The answer to [`Question::FromWhen`].
    Curve(Course),
    /// The count of each answer to a query, with an example future for each.
    Tally(Tally, Vec<Future>),
    /// The number of futures tried, and the failure if one was found.
    Search(u64, Option<Found>),
}

/// The part of a curve that has been computed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Course {
    /// The way in which its futures vary.
    pub kind: Kind,
    /// Whether reseeding alone was tried first, and changed nothing.
    pub is_beyond_luck: bool,
    /// Whether the run itself reaches the goal.
    pub in_the_run: bool,
    /// Each point's time in microseconds, and the share of its futures that reach the goal.
    pub points: Vec<(u64, Share)>,
    pub shape: Shape,
}

/// The conclusion from a curve.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Shape {
    /// Too few futures have been played.
    Unknown,
    /// Every future ends as the run does.
    Flat,
    /// No moment stands out.
    Gradual,
    /// One step decided the outcome.
    Jump(Box<Decision>),
}

/// Encodes a question or a finding as text, to send between the page and the web worker.
#[must_use]
pub fn pack(value: &impl Serialize) -> String {
    URL_SAFE_NO_PAD.encode(postcard::to_vec(value).expect("plain values can be written"))
}

/// Decodes the result of [`pack`]. Returns `None` if the text is malformed.
#[must_use]
pub fn unpack<T: DeserializeOwned>(text: &str) -> Option<T> {
    postcard::from_bytes(&URL_SAFE_NO_PAD.decode(text).ok()?).ok()
}

/// A callback for each finding, with the progress in percent.
type Tell<'a> = &'a mut dyn FnMut(Finding, u64);

/// Answers a packed question. Returns `None` if it is not valid for this run.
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

/// Computes a curve, reporting as it goes, and returns its shape.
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
        // Most curves need only half of the allowed points.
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
    // A few futures cannot locate the moment from which all futures agree.
    let rough = jump(&curve).filter(|_| !curve.seeks_certainty()).unwrap_or(Shape::Unknown);
    say(&curve, rough.clone());
    while curve.work(1..FUTURES[1] + 1, count) {
        say(&curve, rough.clone());
    }
    let shape = jump(&curve).unwrap_or(if curve.is_flat() { Shape::Flat } else { Shape::Gradual });
    say(&curve, shape.clone());
    shape
}

/// Continues a search after the first `before` futures.
fn search(fear: &Fear<'_>, before: u64, tell: Tell<'_>) {
    let (mut tried, mut found) = (before, fear.in_the_run());
    while found.is_none() && tried < before + SEARCHED {
        tell(Finding::Search(tried, None), (tried - before) * 100 / SEARCHED);
        let seed = fear.first(tried + 1..tried + 1 + ROUND);
        (tried, found) = (seed.unwrap_or(tried + ROUND), seed.and_then(|seed| fear.shrunk(seed)));
    }
    tell(Finding::Search(tried, found), 100);
}
