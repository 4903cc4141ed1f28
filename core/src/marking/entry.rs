//! A submission, reduced to the link that counts. It holds only plain values, so it can be sent to
//! another thread or from the web worker.

use serde::{Deserialize, Serialize};

use super::read::{Content, Link, Submission, Timestamp, Unreadable};
use crate::exercise::student_key;
use crate::scenario::link::LONGEST_LINK;
use crate::scenario::{Scenario, Wrong};

/// The most characters that are kept of a name, an ID or a given number.
const MAX_NAME_CHARS: usize = 120;

/// One hand-in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The student's name as given; empty if there is none.
    pub name: String,
    /// The student's ID in the course system.
    pub id: Option<String>,
    /// The student number given beside the link.
    pub given_number: Option<String>,
    /// The file, and the place in it.
    pub source: String,
    /// The time of submission.
    pub time: Option<Timestamp>,
    /// Whether the course system marks it as late.
    pub is_late: bool,
    /// The number of links in it.
    pub link_count: usize,
    /// The link that counts, or the reason why there is none.
    pub claim: Result<Claim, Missing>,
}

/// A link that opens, and what it says of itself. None of this is verified.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The link's fragment, without `#`.
    pub link: String,
    /// The run's seed.
    pub seed: u64,
    /// The student number in the link.
    pub number: Option<String>,
    /// The number of attempts.
    pub tries: Option<u16>,
    /// The student's explanation.
    pub reason: String,
    /// The number of moves that the link's own exercise allows.
    pub max_moves: Option<u8>,
}

/// The reason why a hand-in has no link to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Missing {
    /// The link does not open.
    Damaged(Damage),
    /// The file cannot be searched for links.
    Unreadable(Unreadable),
    /// The text holds no link.
    NoLink,
    /// The student is listed, but has handed in nothing.
    Nothing,
}

/// The reason why a link does not open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Damage {
    /// Characters are missing or changed.
    Incomplete,
    /// A newer version of Lockstep made it.
    Newer,
    /// It is whole, but its run breaks a limit or a rule of the format.
    Invalid,
}

impl Entry {
    /// Returns the student number in the link.
    #[must_use]
    pub fn link_number(&self) -> Option<&str> {
        self.claim.as_ref().ok()?.number.as_deref()
    }

    /// Returns the given student number, or else the link's.
    #[must_use]
    pub fn number(&self) -> Option<&str> {
        self.given_number.as_deref().or_else(|| self.link_number())
    }

    /// Returns what the student is called in the table: the name, or else the best substitute.
    #[must_use]
    pub fn label(&self) -> &str {
        let name = Some(&*self.name).filter(|name| !name.is_empty());
        name.or_else(|| self.number()).or(self.id.as_deref()).unwrap_or(&self.source)
    }
}

impl From<Submission> for Entry {
    fn from(submission: Submission) -> Self {
        let Submission { name, id, student_number, source, is_late, time, content } = submission;
        let (link_count, claim) = match content {
            Content::Links(links) => (links.len(), last_claim(&links)),
            Content::NoLink => (0, Err(Missing::NoLink)),
            Content::Nothing => (0, Err(Missing::Nothing)),
            Content::Unreadable(cause) => (0, Err(Missing::Unreadable(cause))),
        };
        let short = |text: &str| text.trim().chars().take(MAX_NAME_CHARS).collect::<String>();
        Self {
            name: short(&name),
            id: id.as_deref().map(short).filter(|id| !id.is_empty()),
            given_number: student_number.as_deref().map(short).filter(|it| is_number(it)),
            source: source.to_string(),
            time,
            is_late,
            link_count,
            claim,
        }
    }
}

fn is_number(text: &str) -> bool {
    !student_key(text).is_empty()
}

/// Returns the claim of the last link. The exercise's own link, which a reply often quotes, counts
/// only if there is no other.
fn last_claim(links: &[Link]) -> Result<Claim, Missing> {
    let is_handout = |it: &Scenario| it.exercise.is_some() && it.hand_in.is_none();
    let own = links.iter().rfind(|link| !link.scenario.as_ref().is_ok_and(is_handout));
    let scenario = own.or(links.last()).ok_or(Missing::NoLink)?.scenario.as_ref();
    let scenario = scenario.map_err(|problem| {
        Missing::Damaged(match problem.wrong {
            Wrong::NotALink | Wrong::Cut | Wrong::Altered | Wrong::UnknownVersion(_) => {
                Damage::Incomplete
            }
            Wrong::Newer => Damage::Newer,
            _ => Damage::Invalid,
        })
    })?;
    // Encoding again gives equal runs equal texts, however they were compressed or repaired.
    let link = scenario.encode();
    if link.len() > LONGEST_LINK {
        return Err(Missing::Damaged(Damage::Invalid));
    }
    let hand_in = scenario.hand_in.as_deref();
    Ok(Claim {
        link,
        seed: scenario.seed,
        number: hand_in.map(|it| it.student.clone()).filter(|it| is_number(it)),
        tries: hand_in.map(|it| it.tries),
        reason: hand_in.map(|it| it.reason.clone()).unwrap_or_default(),
        max_moves: scenario.exercise.as_ref().map(|exercise| exercise.allow.max_moves),
    })
}
