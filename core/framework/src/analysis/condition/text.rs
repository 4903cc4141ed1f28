//! How conditions are written: `leader is nobody for 500ms`, `commit 3 times`.
//!
//! A condition has one spelling, which files and links have. Read are others too, as everywhere in
//! files: `Leader = N3`, `committed >= 5`, `role-change n2`.

use std::fmt::Write;

use lockstep_kernel::time::LONGEST_RUN_US;

use super::{Condition, Fact, MAX_TIMES, Occasion, Relation, amount};
use crate::analysis::landmark::{AnyLandmark, Landmark};
use crate::check::Check;
use crate::format::text::{duration, parse_duration};
use crate::format::word::{meant, plain, shortened};
use crate::format::{Constraint, ErrorKind, Kind, Unit};
use crate::lab::query::{
    Answers, LONGEST_QUERY, MORE, NOBODY, NOTHING, Subject, Topic, VERDICTS, topics,
};
use crate::lab::{Lab, Names, NodeName};

/// The longest text of a condition, in characters.
pub const LONGEST_CONDITION: usize = 240;

/// How relations are written, the spelling of each first, and longer ones before their beginnings.
const RELATIONS: [(&str, Relation); 10] = [
    ("is not", Relation::IsNot),
    ("is at least", Relation::AtLeast),
    ("is at most", Relation::AtMost),
    ("is", Relation::Is),
    ("at least", Relation::AtLeast),
    ("at most", Relation::AtMost),
    ("=", Relation::Is),
    ("!=", Relation::IsNot),
    (">=", Relation::AtLeast),
    ("<=", Relation::AtMost),
];

impl Relation {
    /// How it is written.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Is => "is",
            Self::IsNot => "is not",
            Self::AtLeast => "at least",
            Self::AtMost => "at most",
        }
    }
}

impl Landmark {
    /// What happens, in a few words; `None` for what nobody can wait for.
    pub(super) fn text(self, names: Names) -> Option<String> {
        Some(match self {
            Self::Event | Self::Rule(_) => return None,
            Self::Leader => "leader".to_owned(),
            Self::Commit => "commit".to_owned(),
            Self::Fault => "fault".to_owned(),
            Self::RoleChange(None) => "role_change".to_owned(),
            Self::RoleChange(Some(node)) => format!("role_change {}", names.name(node)),
            Self::MessageTo(node) => format!("message_to {}", names.name(node)),
            Self::Failure(None) => "failure".to_owned(),
            Self::Failure(Some(check)) => format!("failure {}", check.name()),
            Self::Own(mark) => format!("{} {}", mark.lab.name(), mark.name),
        })
    }

    /// Everything that somebody can wait for among nodes of these names, the general things first.
    pub(super) fn all(names: Names) -> Vec<Self> {
        let nodes = || names.nodes().map(|(node, _)| node);
        let general = [Self::Leader, Self::Commit, Self::Fault];
        let general = general.into_iter().chain([Self::RoleChange(None), Self::Failure(None)]);
        let own = AnyLandmark::all().map(Self::Own);
        let roles = nodes().map(|node| Self::RoleChange(Some(node)));
        let messages = nodes().map(Self::MessageTo);
        let failures = Check::all().map(|check| Self::Failure(Some(check)));
        general.chain(own).chain(roles).chain(messages).chain(failures).collect()
    }
}

impl Condition {
    /// Its spelling.
    #[must_use]
    pub fn text(&self, names: Names) -> String {
        let mut text = match &self.occasion {
            Occasion::Happening(landmark) => landmark.text(names).unwrap_or_default(),
            Occasion::Fact(Fact { query, relation, answer }) => {
                // An answer that would be read as something else has to be kept apart.
                let said = format!("{} {answer}", relation.name());
                let is_plain = ending(answer).is_ok_and(|(rest, ..)| rest == answer)
                    && related(query, &said) == Some((*relation, answer))
                    && !answer.starts_with('"');
                match is_plain {
                    true => format!("{query} {said}"),
                    false => format!("{query} {} \"{answer}\"", relation.name()),
                }
            }
        };
        if self.for_us > 0 {
            let _ = write!(text, " for {}", duration(self.for_us));
        }
        if self.times > 0 {
            let _ = write!(text, " {} times", self.times);
        }
        text
    }

    /// Reads one, for a lab with nodes of these names.
    ///
    /// # Errors
    /// What is wrong with it, and what there is instead.
    pub fn read(text: &str, lab: Lab, names: Names) -> Result<Self, (ErrorKind, Vec<String>)> {
        if text.chars().count() > LONGEST_CONDITION {
            let longest = LONGEST_CONDITION as u64;
            return Err((ErrorKind::TooLong(longest, Unit::Characters), Vec::new()));
        }
        let words: Vec<&str> = text.split_whitespace().collect();
        let text = words.join(" ");
        let (rest, for_us, times) = ending(&text).map_err(|wrong| (wrong, Vec::new()))?;
        let occasion = match fact(rest, lab, names)? {
            Some(fact) => Occasion::Fact(fact),
            None => Occasion::Happening(happening(rest, lab, names)?),
        };
        if let (Occasion::Happening(_), 1..) = (&occasion, for_us) {
            // What happens takes no time.
            return Err((ErrorKind::NoSuchName(shortened(&text)), vec![rest.to_owned()]));
        }
        Ok(Self { occasion, for_us, times })
    }
}

/// Takes from the end of a text for how long something has to be so, and how often.
fn ending(text: &str) -> Result<(&str, u64, u32), ErrorKind> {
    let (mut rest, mut for_us, mut times) = (text, 0, 0);
    let counted = rest.strip_suffix(" times").or_else(|| rest.strip_suffix(" time"));
    if let Some((before, count)) = counted.and_then(|counted| counted.rsplit_once(' '))
        && count.bytes().all(|byte| byte.is_ascii_digit())
    {
        let most = u64::from(MAX_TIMES);
        let bounds = ErrorKind::OutOfBounds(Constraint::LieBetween(1, most));
        let count = count.parse().ok().filter(|count| (1..=MAX_TIMES).contains(count));
        (rest, times) = (before, count.ok_or(bounds)?);
    }
    if let Some((before, time)) = rest.rsplit_once(" for ")
        && let Some(time_us) = parse_duration(time)
    {
        if !(1..=LONGEST_RUN_US).contains(&time_us) {
            return Err(ErrorKind::OutOfBounds(Constraint::LastBetween(1, LONGEST_RUN_US)));
        }
        (rest, for_us) = (before, time_us);
    }
    Ok((rest, for_us, times))
}

fn happening(text: &str, lab: Lab, names: Names) -> Result<Landmark, (ErrorKind, Vec<String>)> {
    let all = Landmark::all(names);
    let known: Vec<String> = all.iter().filter_map(|one| one.text(names)).collect();
    let words: Vec<&str> = known.iter().map(String::as_str).collect();
    let place = meant(text, &words);
    let forms = || known.iter().cloned().chain(forms(lab)).collect();
    place.map(|place| all[place]).ok_or_else(|| (ErrorKind::NoSuchName(shortened(text)), forms()))
}

/// How facts of a lab are written.
fn forms(lab: Lab) -> impl Iterator<Item = String> {
    topics(lab).into_iter().map(|topic| format!("{} is …", topic.form()))
}

/// What follows a query: how its answer stands to what, and to what.
fn related<'a>(query: &str, text: &'a str) -> Option<(Relation, &'a str)> {
    // "Not reached" is what a check can say.
    let said = text.strip_prefix("is ").filter(|_| query.starts_with("check "));
    if let Some(said) = said.filter(|said| plain(said) == plain(VERDICTS[2])) {
        return Some((Relation::Is, said));
    }
    RELATIONS
        .iter()
        .find_map(|(name, relation)| Some((*relation, text.strip_prefix(name)?.strip_prefix(' ')?)))
}

/// Reads a fact; `None` if nothing is said of what it is about.
fn fact(text: &str, lab: Lab, names: Names) -> Result<Option<Fact>, (ErrorKind, Vec<String>)> {
    let topics = topics(lab);
    let mut words = text.splitn(2, ' ');
    let word = plain(words.next().unwrap_or_default());
    let after = words.next().unwrap_or_default();
    // Where a lab is made of others, several topics may have the same word: the one that fits
    // counts.
    let known = topics.iter().filter(|topic| plain(topic.word) == word);
    let read = known.map(|topic| fact_about(topic, after, names));
    let best = read.min_by_key(|read| match read {
        Ok(Some(_)) => 0,
        Err(_) => 1,
        Ok(None) => 2,
    });
    let Some(best) = best else {
        let parts: Vec<&str> = text.split(' ').collect();
        let relates = |part: &&str| RELATIONS.iter().any(|(name, _)| name == part);
        if !parts.iter().any(relates) {
            return Ok(None);
        }
        return Err((ErrorKind::NoSuchName(shortened(text)), forms(lab).collect()));
    };
    best
}

/// Reads what follows the word of a topic.
fn fact_about(
    topic: &Topic,
    after: &str,
    names: Names,
) -> Result<Option<Fact>, (ErrorKind, Vec<String>)> {
    let parts: Vec<&str> = after.splitn(topic.about.len() + 1, ' ').collect();
    let rest = parts.get(topic.about.len()).copied().unwrap_or_default();
    let about = topic.about.iter().zip(&parts).map(|(subject, part)| subject.read(part));
    let query = std::iter::once(topic.word.to_owned()).chain(about).collect::<Vec<_>>().join(" ");
    let Some((relation, said)) = related(&query, rest) else { return Ok(None) };
    if query.chars().count() > LONGEST_QUERY || !topic.fits(names, &query) {
        return Err((ErrorKind::NoSuchName(shortened(&query)), vec![topic.form()]));
    }
    let answer = answer(topic, relation, said, names)?;
    Ok(Some(Fact { query, relation, answer }))
}

impl Subject {
    /// A subject as queries have it.
    fn read(self, text: &str) -> String {
        match self {
            Self::Server | Self::Client | Self::Caller => text.to_lowercase(),
            Self::Name | Self::Request => text.to_owned(),
            Self::Check => {
                let mut checks = Check::all().map(Check::name);
                checks.find(|name| plain(name) == plain(text)).unwrap_or(text).to_owned()
            }
        }
    }
}

/// An answer as runs give it.
fn answer(
    topic: &Topic,
    relation: Relation,
    said: &str,
    names: Names,
) -> Result<String, (ErrorKind, Vec<String>)> {
    let quoted = said.strip_prefix('"').and_then(|said| said.strip_suffix('"'));
    let said = quoted.unwrap_or(said);
    if matches!(relation, Relation::AtLeast | Relation::AtMost) {
        // Nodes are counted in what a run answers, but are no bound.
        let is_number = said == MORE || !said.starts_with(char::is_alphabetic);
        return match is_number && amount(said).is_some() {
            true => Ok(said.to_owned()),
            false => Err((ErrorKind::NotA(Kind::Number), Vec::new())),
        };
    }
    let known = |words: &[&str]| meant(said, words).map_or(said, |place| words[place]).to_owned();
    Ok(match topic.answers {
        _ if topic.about == [Subject::Check] => {
            let of_check = VERDICTS.map(str::to_owned).into();
            let verdict = meant(said, &VERDICTS).map(|place| VERDICTS[place].to_owned());
            verdict.ok_or_else(|| (ErrorKind::NoSuchName(shortened(said)), of_check))?
        }
        Answers::OneOf(words) => known(words),
        Answers::Server | Answers::Client => {
            let said = said.to_lowercase();
            let is_there = |word: &str| {
                let node = word.parse::<NodeName>().ok();
                [NOBODY, NOTHING].contains(&word) || node.and_then(|node| names.id(node)).is_some()
            };
            match said.split(' ').find(|word| !is_there(word)) {
                Some(strange) => {
                    return Err((ErrorKind::NoSuchNode(shortened(strange)), Vec::new()));
                }
                None => said,
            }
        }
        _ => known(&[NOBODY, NOTHING]),
    })
}
