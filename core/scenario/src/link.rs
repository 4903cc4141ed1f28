//! Links: a scenario as a few dozen characters.
//!
//! ```text
//! link    = base64url, without padding, of: version, checksum, payload
//! version = one byte: 1; 129 if the payload is deflated
//! payload = the scenario as a list of facts, in postcard's encoding
//! ```
//!
//! A link ends in a letter or a digit: many programs take a `_` or `-` at the end of an address for
//! punctuation, and cut it off.
//!
//! A *fact* is one thing that differs from the default; so **the defaults of a scenario and its
//! configuration are part of the format and never change.** New kinds of facts are added at the end
//! of the list of kinds, so the format can only grow; a link with a fact that is not known here was
//! made by a newer version, and says so.
//!
//! Decoding trusts nothing. Lengths are limited before and after inflating. The checksum detects
//! truncated or mistyped links, and guides the repair (`repair`) of damage by chat and mail
//! programs. Every value passes the same checks as in a file. A scenario has exactly one payload: a
//! payload that does not re-encode to the same bytes is refused. (How a payload was deflated does
//! not matter: another version of the compressor must not break a link.)

mod cache;
mod declared;
mod detectors;
pub(crate) mod fields;
mod generals;
mod locks;
mod queue;
mod system;
mod wire;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lockstep_framework::analysis::condition::Condition;
use lockstep_framework::check::Check;
use lockstep_framework::lab::config::Preset;
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::session::default_name;
use lockstep_framework::lab::{Lab, LabConfig, TimedChoice};
use lockstep_kernel::digest::Digest;
use lockstep_kernel::place::RoundTrip;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::time::Moment;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use postcard::{DecodeError, DeserializerError};

use super::exercise::{exercise_facts, set_exercise};
use super::repair::repaired;
use super::show::facts::{of_screen, of_show, screen};
use super::{
    Answer, Before, Bookmark, Branch, Caption, Cursor, Date, ErrorKind, Expected, InputError,
    MAX_BESIDE, MAX_CHOICES, Question, Scenario, Source, TOO_MANY_BESIDE, Unit, Wording, Words,
    breakpoint,
};
use crate::link::fields::{EncodedChoice, LinkField, own_facts, set_own};

/// The longest link, in characters.
pub const LONGEST_LINK: usize = 200_000;
/// The longest payload after inflating, in bytes.
pub const LONGEST_PAYLOAD: usize = 1 << 20;

const VERSION: u8 = 1;
const DEFLATED: u8 = 0x80;
const HEADER: usize = 5;
/// Deflating is tried at its best; payloads are small.
const DEFLATE_LEVEL: u8 = 9;

impl Scenario {
    /// The link's fragment, without `#`.
    ///
    /// # Panics
    /// If the scenario cannot be written, which takes more memory than there is.
    #[must_use]
    pub fn encode(&self) -> String {
        written(&payload_of(self))
    }

    /// Decodes a link's fragment, with or without the `#` and the address before it. Damage that
    /// programs did to the link in transit is repaired where possible.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn decode(link: &str) -> Result<Self, InputError> {
        Self::of_payload(&payload_in(link)?)
    }

    /// What a link holds, before it is deflated.
    pub fn payload(&self) -> Vec<u8> {
        payload_of(self)
    }

    /// Reads what a link holds.
    pub fn of_payload(payload: &[u8]) -> Result<Self, InputError> {
        let at_link = |wrong| InputError::new("link", wrong);
        let (facts, rest): (Vec<LinkField>, _) =
            postcard::take_from_bytes(payload).map_err(|error| match error {
                DeserializerError::Decode(DecodeError::Pop(_)) => at_link(ErrorKind::Altered),
                _ => at_link(ErrorKind::Newer),
            })?;
        if !rest.is_empty() {
            return Err(at_link(ErrorKind::Altered));
        }
        let (mut scenario, conditions) = scenario(facts).map_err(at_link)?;
        scenario.check()?;
        scenario.put_conditions(conditions)?;
        if payload_of(&scenario) != payload {
            return Err(at_link(ErrorKind::Altered));
        }
        Ok(scenario)
    }
}

/// Unpacks the payload of a link, and repairs the link if necessary.
pub fn payload_in(link: &str) -> Result<Vec<u8>, InputError> {
    let text = link.trim();
    let link = text.rsplit_once('#').map_or(text, |(_, fragment)| fragment);
    opened(link).or_else(|problem| {
        let short = [text, link].into_iter().find(|text| text.len() <= LONGEST_LINK);
        short.and_then(|text| repaired(text, |link| opened(link).ok())).ok_or(problem)
    })
}

fn payload_of(scenario: &Scenario) -> Vec<u8> {
    postcard::to_vec(&facts(scenario)).expect("facts can be written")
}

/// A link's text, deflated if that is shorter.
pub fn written(payload: &[u8]) -> String {
    let mut deflated = compress_to_vec(payload, DEFLATE_LEVEL);
    let link = if deflated.len() < payload.len() {
        packed(VERSION | DEFLATED, &deflated)
    } else {
        packed(VERSION, payload)
    };
    if !link.ends_with(['_', '-']) {
        return link;
    }
    // Only where the bytes are a multiple of three can a link end so. What follows the end of a
    // deflated payload is not read.
    if (HEADER + deflated.len()).is_multiple_of(3) {
        deflated.push(0);
    }
    packed(VERSION | DEFLATED, &deflated)
}

/// Tells whether `code` starts with the version byte of a link, deflated or not.
pub fn has_version(code: &str) -> bool {
    matches!(code.as_bytes(), [b'A' | b'g', b'Q'..=b'Z' | b'a'..=b'f', ..])
}

/// Puts version and checksum before a body.
fn packed(version: u8, body: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode([&[version], checksum(body).as_slice(), body].concat())
}

/// What a link holds, if it is whole.
pub(super) fn opened(link: &str) -> Result<Vec<u8>, InputError> {
    let at_link = |wrong| InputError::new("link", wrong);
    if link.len() > LONGEST_LINK {
        return Err(at_link(ErrorKind::TooLong(LONGEST_LINK as u64, Unit::Characters)));
    }
    let bytes = URL_SAFE_NO_PAD.decode(link).map_err(|error| match error {
        base64::DecodeError::InvalidByte(place, _) => {
            InputError::new(format!("link, character {}", place + 1), ErrorKind::NotALink)
        }
        _ => at_link(ErrorKind::Cut),
    })?;
    unpack(&bytes).map_err(at_link)
}

fn unpack(bytes: &[u8]) -> Result<Vec<u8>, ErrorKind> {
    let Some((version, _)) = bytes.split_first() else { return Err(ErrorKind::Cut) };
    if version & !DEFLATED != VERSION {
        return Err(ErrorKind::UnknownVersion((version & !DEFLATED).into()));
    }
    let Some((header, body)) = bytes.split_at_checked(HEADER) else { return Err(ErrorKind::Cut) };
    if header[1..] != checksum(body) {
        return Err(ErrorKind::Altered);
    }
    if version & DEFLATED == 0 {
        return Ok(body.to_vec());
    }
    decompress_to_vec_with_limit(body, LONGEST_PAYLOAD).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => ErrorKind::TooLong(LONGEST_PAYLOAD as u64, Unit::Bytes),
        _ => ErrorKind::Altered,
    })
}

/// Finds accidents, not malice.
fn checksum(body: &[u8]) -> [u8; 4] {
    let mut digest = Digest::new();
    digest.word(body.len() as u64);
    body.iter().for_each(|byte| digest.word(u64::from(*byte)));
    let [.., a, b, c, d] = digest.value().to_be_bytes();
    [a, b, c, d]
}

fn facts(scenario: &Scenario) -> Vec<LinkField> {
    let default = Scenario::default();
    let mut facts = vec![LinkField::Engine(scenario.config.rules.engine())];
    let mut unless = |is_default: bool, fact| facts.extend((!is_default).then_some(fact));
    unless(scenario.seed == default.seed, LinkField::Seed(scenario.seed));
    unless(scenario.until_us == default.until_us, LinkField::Until(scenario.until_us));
    unless(scenario.choices.is_empty(), LinkField::Choices(deeds(0, &scenario.choices)));
    facts.extend(config_facts(&scenario.config));
    for Branch { parent, at, choices, .. } in &scenario.branches {
        let deeds = deeds(at.time_us, choices);
        facts.push(LinkField::Branch(number(*parent), at.time_us, at.taken, deeds));
    }
    if let Some(Cursor { branch, at }) = scenario.cursor {
        facts.push(LinkField::Cursor(number(branch), at.time_us, at.taken));
    }
    facts.extend(scenario.digest.map(|digest| LinkField::Digest(digest.to_le_bytes())));
    for Caption { at, english, indonesian, .. } in &scenario.captions {
        facts.push(LinkField::Caption(at.time_us, at.taken, english.clone(), indonesian.clone()));
    }
    for (check, expected) in &scenario.expect {
        facts.push(LinkField::Expect(check.number(), *expected as u8));
    }
    let further = scenario.branches.iter().map(|branch| &branch.name);
    for (place, name) in std::iter::once(&scenario.first).chain(further).enumerate() {
        if *name != default_name(place) {
            facts.push(LinkField::Name(number(place), name.clone()));
        }
    }
    for Bookmark { branch, at, english, indonesian } in &scenario.bookmarks {
        let (english, other) = short(english, indonesian);
        facts.push(LinkField::Bookmark(number(*branch), at.time_us, at.taken, english, other));
    }
    let breakpoints = scenario.breakpoints.iter().filter_map(Condition::landmark);
    let breakpoints = breakpoints.filter_map(breakpoint::number);
    facts.extend(breakpoints.map(|(kind, detail)| LinkField::Breakpoint(kind, detail)));
    facts.extend(scenario.quiz.then_some(LinkField::Quiz));
    let further = scenario.branches.iter().map(|branch| (&branch.choices, &branch.by_hand));
    let all = std::iter::once((&scenario.choices, &scenario.by_hand)).chain(further);
    for (place, (choices, by_hand)) in all.enumerate().filter(|(_, (_, places))| !places.is_empty())
    {
        facts.push(LinkField::ByHand(number(place), turns(by_hand, choices.len())));
    }
    for (place, Branch { at, follows, .. }) in (1..).zip(&scenario.branches) {
        let Some(without) = follows else { continue };
        let mut before_us = at.time_us;
        let since =
            |at: &Moment| (at.time_us - std::mem::replace(&mut before_us, at.time_us), at.taken);
        facts.push(LinkField::Follows(number(place), without.iter().map(since).collect()));
    }
    for (place, Caption { branch, ask, expect, .. }) in scenario.captions.iter().enumerate() {
        let place = number(place);
        facts.extend((*branch > 0).then(|| LinkField::ToldOn(place, number(*branch))));
        let query = ask.as_ref().and_then(Question::query);
        facts.extend(query.cloned().map(|query| LinkField::Ask(place, query)));
        let expect = expect.iter().cloned();
        facts.extend(expect.map(|(query, answer)| LinkField::Granted(place, query, answer)));
        facts.extend(ask.iter().flat_map(|question| question_facts(place, question)));
    }
    if let Some(Source { date, url }) = &scenario.source {
        let (year, month, day) = date.parts();
        facts.push(LinkField::Source(year, month, day, url.clone()));
    }
    let Wording { english, indonesian } = &scenario.title;
    if !scenario.title.is_empty() {
        let (english, other) = short(english, indonesian);
        facts.push(LinkField::Title(english, other));
    }
    for (place, condition) in scenario.breakpoints.iter().enumerate() {
        if condition.landmark().is_none() {
            facts
                .push(LinkField::Condition(number(place), condition.text(scenario.config.names())));
        }
    }
    facts.extend(scenario.compare.map(|other| LinkField::Compare(number(other))));
    facts.extend(scenario.metrics.then_some(LinkField::Metrics));
    facts.extend(scenario.layer.map(|layer| LinkField::Layer(layer as u8)));
    facts.extend(exercise_facts(scenario).into_iter().map(LinkField::Exercise));
    let further = scenario.branches.iter().map(|branch| &branch.choices);
    for (place, choices) in std::iter::once(&scenario.choices).chain(further).enumerate() {
        let joined = scenario.joined_on(place, choices);
        if !joined.is_empty() {
            facts.push(LinkField::Joined(number(place), turns(&joined, choices.len())));
        }
    }
    for config in &scenario.beside {
        facts.push(LinkField::Beside);
        facts.extend(config_facts(config));
    }
    for (place, caption) in scenario.captions.iter().enumerate() {
        facts.extend(
            caption.show.as_ref().map(|show| LinkField::Show(number(place), of_show(show))),
        );
    }
    facts.extend(scenario.screen.as_deref().map(of_screen).map(LinkField::Screen));
    if let Some(before) = &scenario.before {
        let run = before.scenario(scenario.config.rules);
        let (count, joined) = (run.choices.len(), run.joined_on(0, &run.choices));
        let (by_hand, joined) = (turns(&run.by_hand, count), turns(&joined, count));
        facts.push(LinkField::Before(run.seed, deeds(0, &run.choices), by_hand, joined));
        facts.extend(config_facts(&run.config));
    }
    facts
}

/// What a caption asks, but for its query.
fn question_facts(place: u16, question: &Question) -> Vec<LinkField> {
    let mut facts = Vec::new();
    match &question.answer {
        // It is said already.
        Answer::Run(_) => {}
        Answer::Written { all, right } => {
            let right = u8::try_from(*right).expect("a checked scenario has few answers");
            let all = all.iter().map(|answer| short(&answer.english, &answer.indonesian));
            facts.push(LinkField::Answers(place, right, all.collect()));
        }
        Answer::Decided(goal) => facts.push(LinkField::Decided(place, goal.clone())),
        Answer::Possible(query) => facts.push(LinkField::Possible(place, query.clone())),
    }
    facts.extend(match &question.words {
        Words::Sentence => None,
        Words::Usual => Some(LinkField::Question(place, String::new(), String::new())),
        Words::Written(Wording { english, indonesian }) => {
            let (english, other) = short(english, indonesian);
            Some(LinkField::Question(place, english, other))
        }
    });
    facts
}

/// A text in both languages. The second is left out where it is the same.
pub fn short(english: &str, indonesian: &str) -> (String, String) {
    let other = if english == indonesian { "" } else { indonesian };
    (english.to_owned(), other.to_owned())
}

/// The text that was written [`short`].
pub fn wording((english, mut indonesian): (String, String)) -> Wording {
    if indonesian.is_empty() {
        indonesian.clone_from(&english);
    }
    Wording { english, indonesian }
}

/// How many places in a row belong to a list and how many do not, in turn, but for the last.
fn turns(listed: &[usize], count: usize) -> Vec<u16> {
    let mut turns = Vec::new();
    let (mut is_listed, mut since) = (true, 0);
    for place in 0..count {
        if listed.binary_search(&place).is_ok() != is_listed {
            turns.push(u16::try_from(place - since).expect("a checked scenario has few choices"));
            (is_listed, since) = (!is_listed, place);
        }
    }
    turns
}

/// The list that [`turns`] were made of.
fn listed(turns: &[u16], count: usize) -> Vec<usize> {
    let mut listed = Vec::new();
    let (mut is_listed, mut since) = (true, 0);
    for turn in turns.iter().map(|turn| usize::from(*turn)).chain([count]) {
        let until = (since + turn).min(count);
        listed.extend((since..until).filter(|_| is_listed));
        (is_listed, since) = (!is_listed, until);
    }
    listed
}

/// The number of a branch or a caption.
fn number(place: usize) -> u16 {
    u16::try_from(place).expect("a checked scenario has few of them")
}

fn config_facts(config: &LabConfig) -> Vec<LinkField> {
    let default = LabConfig::default_of(config.lab());
    let election = (config.election_min_us, config.election_max_us);
    let sync = (config.sync_min_us, config.sync_max_us);
    let mut facts = Vec::new();
    facts.extend((config.lab() as u8).checked_sub(1).map(LinkField::Lab));
    let mut unless = |is_default: bool, fact| facts.extend((!is_default).then_some(fact));
    unless(config.servers == default.servers, LinkField::Servers(config.servers));
    unless(config.clients == default.clients, LinkField::Clients(config.clients));
    unless(
        election == (default.election_min_us, default.election_max_us),
        LinkField::ElectionTimeout(election.0, election.1),
    );
    unless(config.heartbeat_us == default.heartbeat_us, LinkField::Heartbeat(config.heartbeat_us));
    unless(config.max_entries == default.max_entries, LinkField::MostEntries(config.max_entries));
    unless(config.network == default.network, LinkField::Network(config.network));
    unless(sync == (default.sync_min_us, default.sync_max_us), LinkField::DiskSync(sync.0, sync.1));
    unless(
        config.request_timeout_us == default.request_timeout_us,
        LinkField::RequestTimeout(config.request_timeout_us),
    );
    unless(config.retry_us == default.retry_us, LinkField::Retry(config.retry_us));
    unless(config.load_us.is_none(), LinkField::Load(config.load_us.unwrap_or(0)));
    for (server, Preset { term, voted_for, log }) in &config.presets {
        facts.push(LinkField::Start(*server, *term, *voted_for, log.clone()));
    }
    facts.extend(config.all_bugs().map(|bug| LinkField::Bug(bug.number())));
    for setting in AnySetting::all() {
        let Some(value) = config.setting(setting) else { continue };
        if default.setting(setting) != Some(value) {
            facts.push(LinkField::Setting(setting.number(), value));
        }
    }
    if config.voters != default.voters {
        facts.push(LinkField::Voters(config.voters));
    }
    if config.transport != default.transport {
        facts.push(LinkField::Transport(config.transport));
    }
    facts.extend(own_facts(config, &default));
    for (node, place) in &config.places.nodes {
        facts.push(LinkField::Place(node.to_string(), *place));
    }
    for RoundTrip { between: [one, other], time_us } in &config.places.round_trips {
        facts.push(LinkField::RoundTrip(*one, *other, *time_us));
    }
    facts
}

fn deeds(from_us: u64, choices: &[TimedChoice]) -> Vec<EncodedChoice> {
    let mut before_us = from_us;
    let deed = |(at, choice): &TimedChoice| {
        let since_us = at.time_us - before_us;
        before_us = at.time_us;
        EncodedChoice(since_us, at.taken, choice.clone().map(Into::into))
    };
    choices.iter().map(deed).collect()
}

fn timed(from_us: u64, deeds: Vec<EncodedChoice>) -> Result<Vec<TimedChoice>, ErrorKind> {
    let mut time_us = from_us;
    let timed = |EncodedChoice(since_us, taken, choice)| {
        let choice = choice.map(Into::into);
        time_us = time_us.checked_add(since_us).ok_or(ErrorKind::Altered)?;
        Ok((Moment { time_us, taken }, choice))
    };
    deeds.into_iter().map(timed).collect()
}

/// What facts come to. Conditions among the breakpoints can only be read once it is known that the
/// rest is sound.
fn scenario(facts: Vec<LinkField>) -> Result<(Scenario, Vec<(u16, String)>), ErrorKind> {
    let (mut scenario, mut conditions) = (Scenario::default(), Vec::new());
    let mut rules = EngineVersion::TODAY;
    for fact in facts {
        match fact {
            LinkField::Engine(engine) => rules = EngineVersion::of(engine),
            LinkField::Seed(seed) => scenario.seed = seed,
            LinkField::Until(until_us) => scenario.until_us = until_us,
            LinkField::Choices(deeds) => scenario.choices = timed(0, deeds)?,
            LinkField::Branch(parent, time_us, taken, deeds) => scenario.branches.push(Branch {
                parent: parent.into(),
                at: Moment { time_us, taken },
                name: default_name(scenario.branches.len() + 1),
                choices: timed(time_us, deeds)?,
                by_hand: Vec::new(),
                follows: None,
            }),
            LinkField::ByHand(0, turns) => {
                scenario.by_hand = listed(&turns, scenario.choices.len())
            }
            LinkField::ByHand(place, turns) => {
                let branch = branch(&mut scenario, place)?;
                branch.by_hand = listed(&turns, branch.choices.len());
            }
            LinkField::Joined(place, turns) => {
                let choices = match place {
                    0 => &scenario.choices,
                    _ => &branch(&mut scenario, place)?.choices,
                };
                let cursor = |index: usize| Cursor { branch: place.into(), at: choices[index].0 };
                let joined: Vec<_> =
                    listed(&turns, choices.len()).into_iter().map(cursor).collect();
                // Repeats of the fact would take memory out of proportion to the link.
                if scenario.joined.len() > MAX_CHOICES {
                    return Err(ErrorKind::Altered);
                }
                scenario.joined.extend(joined);
            }
            LinkField::Follows(0, _) => return Err(ErrorKind::Altered),
            LinkField::Follows(place, without) => {
                let branch = branch(&mut scenario, place)?;
                let mut time_us = branch.at.time_us;
                let moment = |(since_us, taken)| {
                    time_us = time_us.checked_add(since_us).ok_or(ErrorKind::Altered)?;
                    Ok(Moment { time_us, taken })
                };
                branch.follows = Some(without.into_iter().map(moment).collect::<Result<_, _>>()?);
            }
            LinkField::Name(0, name) => scenario.first = name,
            LinkField::Name(place, name) => branch(&mut scenario, place)?.name = name,
            LinkField::Bookmark(branch, time_us, taken, english, other) => {
                let Wording { english, indonesian } = wording((english, other));
                let at = Moment { time_us, taken };
                scenario.bookmarks.push(Bookmark {
                    branch: branch.into(),
                    at,
                    english,
                    indonesian,
                });
            }
            LinkField::Breakpoint(kind, detail) => {
                let breakpoint = breakpoint::numbered(kind, detail).ok_or(ErrorKind::Newer)?;
                scenario.breakpoints.push(breakpoint.into());
            }
            LinkField::Condition(place, text) => conditions.push((place, text)),
            LinkField::Cursor(branch, time_us, taken) => {
                let at = Moment { time_us, taken };
                scenario.cursor = Some(Cursor { branch: branch.into(), at });
            }
            LinkField::Quiz => scenario.quiz = true,
            LinkField::Digest(bytes) => scenario.digest = Some(u64::from_le_bytes(bytes)),
            LinkField::Caption(time_us, taken, english, indonesian) => {
                let at = Moment { time_us, taken };
                scenario.captions.push(Caption::new(at, english, indonesian));
            }
            LinkField::ToldOn(place, branch) => {
                caption(&mut scenario, place)?.branch = branch.into()
            }
            LinkField::Ask(place, query) => {
                caption(&mut scenario, place)?.ask = Some(Question::of_run(query));
            }
            LinkField::Answers(place, right, all) => {
                let all = all.into_iter().map(wording).collect();
                let answer = Answer::Written { all, right: right.into() };
                caption(&mut scenario, place)?.ask = Some(Question::new(answer));
            }
            LinkField::Decided(place, goal) => {
                caption(&mut scenario, place)?.ask = Some(Question::new(Answer::Decided(goal)));
            }
            LinkField::Possible(place, query) => {
                caption(&mut scenario, place)?.ask = Some(Question::new(Answer::Possible(query)));
            }
            LinkField::Question(place, english, other) => {
                let words = wording((english, other));
                let question =
                    caption(&mut scenario, place)?.ask.as_mut().ok_or(ErrorKind::Altered)?;
                question.words =
                    if words.is_empty() { Words::Usual } else { Words::Written(words) };
            }
            LinkField::Granted(place, query, answer) => {
                caption(&mut scenario, place)?.expect.push((query, answer));
            }
            LinkField::Expect(check, expected) => {
                let check = Check::numbered(check).ok_or(ErrorKind::Newer)?;
                let expected = Expected::ALL.get(usize::from(expected)).ok_or(ErrorKind::Newer)?;
                scenario.expect.push((check, *expected));
            }
            LinkField::Source(year, month, day, url) => {
                let date = Date::new(year, month, day).ok_or(ErrorKind::Altered)?;
                scenario.source = Some(Source { date, url });
            }
            LinkField::Title(english, other) => scenario.title = wording((english, other)),
            LinkField::Compare(other) => scenario.compare = Some(other.into()),
            LinkField::Metrics => scenario.metrics = true,
            LinkField::Layer(place) => {
                scenario.layer = Some(*Lab::ALL.get(usize::from(place)).ok_or(ErrorKind::Newer)?);
            }
            LinkField::Show(place, facts) => {
                caption(&mut scenario, place)?.show = Some(Box::new(screen(facts)?.show));
            }
            LinkField::Screen(facts) => scenario.screen = Some(Box::new(screen(facts)?)),
            LinkField::Exercise(fact) => set_exercise(&mut scenario, fact)?,
            LinkField::Beside if scenario.beside.len() == MAX_BESIDE => {
                return Err(TOO_MANY_BESIDE);
            }
            LinkField::Beside => scenario.beside.push(LabConfig::default()),
            LinkField::Before(seed, deeds, by_hand, joined) => {
                scenario.before = Some(Box::new(before(seed, timed(0, deeds)?, [by_hand, joined])));
            }
            fact => set(last_config(&mut scenario), fact)?,
        }
    }
    scenario.config.rules = rules;
    Ok((scenario, conditions))
}

/// Builds the run before a change, without its configuration.
fn before(seed: u64, choices: Vec<TimedChoice>, turns: [Vec<u16>; 2]) -> Before {
    let [by_hand, joined] = turns.map(|turns| listed(&turns, choices.len()));
    let joined =
        joined.into_iter().map(|index| Cursor { branch: 0, at: choices[index].0 }).collect();
    Before { config: LabConfig::default(), seed, choices, by_hand, joined }
}

/// Returns the configuration that the facts so far have begun last.
fn last_config(scenario: &mut Scenario) -> &mut LabConfig {
    let before = scenario.before.as_mut().map(|before| &mut before.config);
    before.or(scenario.beside.last_mut()).unwrap_or(&mut scenario.config)
}

/// A branch besides the first.
fn branch(scenario: &mut Scenario, place: u16) -> Result<&mut Branch, ErrorKind> {
    scenario.branches.get_mut(usize::from(place) - 1).ok_or(ErrorKind::Altered)
}

fn caption(scenario: &mut Scenario, place: u16) -> Result<&mut Caption, ErrorKind> {
    scenario.captions.get_mut(usize::from(place)).ok_or(ErrorKind::Altered)
}

/// Sets what a fact says of the configuration.
fn set(config: &mut LabConfig, fact: LinkField) -> Result<(), ErrorKind> {
    match fact {
        LinkField::Servers(servers) => config.servers = servers,
        LinkField::Clients(clients) => config.clients = clients,
        LinkField::ElectionTimeout(low_us, high_us) => {
            (config.election_min_us, config.election_max_us) = (low_us, high_us);
        }
        LinkField::Heartbeat(heartbeat_us) => config.heartbeat_us = heartbeat_us,
        LinkField::MostEntries(most) => config.max_entries = most,
        LinkField::Network(network) => config.network = network,
        LinkField::DiskSync(low_us, high_us) => {
            (config.sync_min_us, config.sync_max_us) = (low_us, high_us);
        }
        LinkField::RequestTimeout(request_timeout_us) => {
            config.request_timeout_us = request_timeout_us
        }
        LinkField::Retry(retry_us) => config.retry_us = retry_us,
        LinkField::Load(load_us) => config.load_us = Some(load_us),
        LinkField::Start(server, term, voted_for, log) => {
            config.presets.push((server, Preset { term, voted_for, log }));
        }
        LinkField::Bug(bug) => {
            let bug = AnyBug::numbered(bug).ok_or(ErrorKind::Newer)?;
            config.plant(bug).map_err(|_| ErrorKind::Altered)?;
        }
        LinkField::Setting(setting, value) => {
            // Bounds may widen: a number out of them is something that is not known here.
            let setting = AnySetting::numbered(setting).ok_or(ErrorKind::Newer)?;
            if !setting.bounds().contains(value) {
                return Err(ErrorKind::Newer);
            }
            config.set(setting, value);
        }
        LinkField::Place(node, place) => {
            config.places.nodes.push((node.parse().map_err(|_| ErrorKind::Newer)?, place));
        }
        LinkField::RoundTrip(one, other, time_us) => {
            config.places.round_trips.push(RoundTrip { between: [one, other], time_us });
        }
        LinkField::Voters(voters) => config.voters = voters,
        LinkField::Transport(transport) => config.transport = transport,
        LinkField::Lab(place) => {
            let lab = Lab::ALL.get(usize::from(place) + 1).ok_or(ErrorKind::Newer)?;
            *config = LabConfig::default_of(*lab);
        }
        // A later version of the lab may have more parameters, or another sandbox.
        LinkField::Parameter(..) | LinkField::Program(..) | LinkField::GoProgram(..) => {
            return set_own(config, fact).then_some(()).ok_or(ErrorKind::Newer);
        }
        fact => return if set_own(config, fact) { Ok(()) } else { Err(ErrorKind::Altered) },
    }
    Ok(())
}
