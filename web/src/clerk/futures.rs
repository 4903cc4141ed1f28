//! From when on? The clerk counts futures, and says what it finds line by line.
//!
//! A page that waits for a picture is given one soon: a few futures of a few moments show where the
//! run was decided, and more of them then say it more exactly. See [`lockstep_core::lab::odds`].

use std::fmt::Write as _;

use lockstep_core::lab::Session;
use lockstep_core::lab::condition::Condition;
use lockstep_core::lab::odds::curve::Curve;
use lockstep_core::lab::odds::{Odds, Otherwise, Outcome, Point};
use lockstep_core::scenario::{Branch, Cursor, Scenario, Wording};

use super::decided::{Side, Verdict};
use super::{Answer, Piece, at_cursor};

/// How many futures each moment has at first, and in the end.
const FUTURES: [u32; 2] = [30, 100];
/// How many moments lie evenly in time, and how many there are at most.
const POINTS: (usize, usize) = (4, 14);
/// For how many steps random faults befall a future.
const TROUBLE: u64 = 200;

/// What befalls the futures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Other luck: was it bad luck?
    Luck,
    /// Random faults, too: when did it become fragile?
    Faults,
}

impl Kind {
    /// Both, in the order in which one asks.
    pub const ALL: [Self; 2] = [Self::Luck, Self::Faults];

    /// Its name on the way.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Luck => "luck",
            Self::Faults => "faults",
        }
    }

    /// The kind of this name.
    #[must_use]
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// In how many futures it comes about from a moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    /// The moment, in microseconds.
    pub time_us: u64,
    /// In how many.
    pub hits: u32,
    /// Of how many.
    pub of: u32,
}

/// What the clerk says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// A curve, as far as it is known. It takes the place of the one before.
    Curve(Kind, Vec<Spot>),
    /// What was decided, and when, in microseconds.
    Verdict(Option<u64>, Wording),
    /// In how many futures it comes about on one side of what was decided; this run's side first.
    Side(Wording, Spot),
    /// A run that ends otherwise, as a link: a branch of this one, or one of its own.
    Other(String),
}

impl Line {
    /// How it is sent: words with tabs between them.
    #[must_use]
    pub fn write(&self) -> String {
        let spot = |Spot { time_us, hits, of }: &Spot| format!("{time_us} {hits} {of}");
        match self {
            Self::Curve(kind, spots) => {
                let mut text = format!("curve\t{}", kind.name());
                for one in spots {
                    let _ = write!(text, "\t{}", spot(one));
                }
                text
            }
            Self::Verdict(time_us, Wording { english, indonesian }) => {
                let time = time_us.map_or_else(String::new, |time_us| time_us.to_string());
                format!("verdict\t{time}\t{english}\t{indonesian}")
            }
            Self::Side(Wording { english, indonesian }, one) => {
                format!("side\t{}\t{english}\t{indonesian}", spot(one))
            }
            Self::Other(link) => format!("other\t{link}"),
        }
    }

    /// Reads what was sent.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        let parts: Vec<&str> = text.split('\t').collect();
        let spot = |text: &str| {
            let mut numbers = text.split(' ');
            let time_us = numbers.next()?.parse().ok()?;
            let [hits, of] = [numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?];
            Some(Spot { time_us, hits, of })
        };
        let wording = |english: &str, indonesian: &str| Wording {
            english: english.to_owned(),
            indonesian: indonesian.to_owned(),
        };
        Some(match parts.as_slice() {
            ["curve", kind, spots @ ..] => {
                let spots = spots.iter().map(|one| spot(one)).collect::<Option<_>>()?;
                Self::Curve(Kind::of_name(kind)?, spots)
            }
            ["verdict", time, english, indonesian] => {
                Self::Verdict(time.parse().ok(), wording(english, indonesian))
            }
            ["side", one, english, indonesian] => {
                Self::Side(wording(english, indonesian), spot(one)?)
            }
            ["other", link] => Self::Other((*link).to_owned()),
            _ => return None,
        })
    }
}

/// Counts the futures of a run up to its cursor. Without a kind, luck is tried first, and faults
/// where it had no part; where a check has failed, a rule was broken, and not luck.
///
/// # Errors
/// That cannot be counted.
pub(super) fn count(
    scenario: &Scenario,
    goal: &str,
    kind: Option<Kind>,
    give: &mut dyn FnMut(Piece),
) -> Answer {
    let session = at_cursor(scenario);
    let condition = Condition::read(goal, session.config().lab(), session.names());
    let outcome = condition.ok().and_then(Outcome::of).ok_or_else(String::new)?;
    let kinds = match (kind, &outcome) {
        (Some(kind), _) => vec![kind],
        (None, Outcome::Fails(_)) => vec![Kind::Faults],
        (None, _) => Kind::ALL.to_vec(),
    };
    let counting = Counting { scenario, session: &session, outcome };
    for kind in kinds {
        if counting.is_decided(kind, give) {
            break;
        }
    }
    Ok(String::new())
}

struct Counting<'a> {
    scenario: &'a Scenario,
    session: &'a Session,
    outcome: Outcome,
}

impl Counting<'_> {
    /// Draws a curve, and says what it shows. `true`: a moment decided it.
    fn is_decided(&self, kind: Kind, give: &mut dyn FnMut(Piece)) -> bool {
        let mut odds = Odds {
            session: self.session,
            outcome: self.outcome.clone(),
            end: self.session.moment(),
            futures: FUTURES[0],
            goes_on: kind == Kind::Luck,
            trouble: if kind == Kind::Luck { 0 } else { TROUBLE },
        };
        let mut curve = Curve::new(self.session, POINTS.0, POINTS.1);
        let whole = POINTS.1 * FUTURES[1] as usize;
        let mut say = |curve: &Curve, more: &str| {
            let counted: usize = curve.points().iter().map(|point| point.futures.len()).sum();
            let drawn = Line::Curve(kind, curve.points().iter().map(spot).collect());
            give((drawn.write() + more, (counted * 100 / whole).min(99) as u64));
        };
        while curve.work(&odds) {
            say(&curve, "");
        }
        say(&curve, &self.judged(&odds, &curve));
        odds.futures = FUTURES[1];
        while curve.refine(&odds) {
            say(&curve, "");
        }
        say(&curve, &self.judged(&odds, &curve));
        curve.jump().is_some()
    }

    /// What decided it, and how it would have ended otherwise, in lines that follow the curve's.
    fn judged(&self, odds: &Odds<'_>, curve: &Curve) -> String {
        let Verdict { time_us, text, sides } = Verdict::of(self.scenario, odds, curve);
        let side = |Side { text, hits, of }: Side| {
            let [hits, of] = [hits, of].map(number);
            Line::Side(text, Spot { time_us: time_us.unwrap_or(0), hits, of })
        };
        let other = curve.jump().and_then(|(before, _)| odds.otherwise(before));
        let other = other.map(|other| Line::Other(self.with(other).encode()));
        let sides = sides.into_iter().map(side);
        let lines = [Line::Verdict(time_us, text)].into_iter().chain(sides).chain(other);
        lines.map(|line| format!("\n{}", line.write())).collect()
    }

    /// The run with the other end beside it, opened there.
    fn with(&self, other: Otherwise) -> Scenario {
        let mut whole = Scenario { digest: None, ..self.scenario.clone() };
        let end = self.session.moment();
        match other {
            Otherwise::Branch { at, choices } => {
                let parent = self.session.current_branch();
                let (name, by_hand) = (String::new(), Vec::new());
                whole.branches.push(Branch { parent, at, name, choices, by_hand, follows: None });
                whole.cursor = Some(Cursor { branch: whole.branches.len(), at: end });
            }
            Otherwise::Run(seed) => {
                whole.seed = seed;
                whole.cursor = Some(Cursor { branch: self.session.current_branch(), at: end });
            }
        }
        whole
    }
}

fn spot(point: &Point) -> Spot {
    let [hits, of] = [point.hits(), point.futures.len()].map(number);
    Spot { time_us: point.moment.time_us, hits, of }
}

fn number(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
