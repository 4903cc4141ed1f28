//! Reads the items of an example. They end at `;` or at a line's end.
//!
//! Row `N3: W(x, 42)` of `example-forms`: The same as `n3 w x 42`. Letter case makes no difference,
//! and `=`, `,`, `:` and brackets count as spaces.
//! Row `S1`, `P1`, `T1` of `example-forms`: The first two stand for n1, and the last for c1.
//! Row `r`, `read`, `get`, `load`, `PrRd` of `example-forms`: A read.
//! Row `w`, `write`, `put`, `store`, `PrWr` of `example-forms`: A write. Without a value, it writes
//! its item's number.
//! Row `n1 reads x`, `n1 crashes`, `n2 times out` of `example-forms`: The same as `n1 read x`,
//! `crash n1` and `timeout n2`.
//! Row `n3 w x 42` of `example-forms`: In Raft, quorums and PBFT, a request to that server.
//! Row `S1: 1 1 4` of `example-forms`: In Raft, the terms of n1's log.
//! Row `T1: lock-S(A)`, `T1: unlock(A)` of `example-forms`: c1 asks for a shared lock on A, or
//! releases it. `lock-X` asks for an exclusive one.
//! Row `R1, W1, R3`, `r1(x) w2(x)` of `example-forms`: A schedule of reads and writes, in one line.
//! Each number is a client's, or a server's if the run has no clients. Without a key, an operation
//! is about x.
//! Row `S1(A) X2(B) U1(A)` of `example-forms`: A schedule of a shared lock, an exclusive lock and a
//! release.

use lockstep_core::format::word::shortened;
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, LabConfig, NodeName};
use lockstep_core::sim::process::NodeId;

use crate::tools::log_editor::terms;

/// The most items of an example.
pub(super) const MAX_ITEMS: usize = 600;
/// The items that every lab has. `{}` stands for a node.
pub(super) const FAULTS: [&str; 9] = [
    "crash {}",
    "restart {}",
    "pause {}",
    "resume {}",
    "timeout {}",
    "partition {}",
    "cut {} {}",
    "lose {} {}",
    "heal",
];
/// The words for the same request. A lab has one of each row.
const SYNONYMS: [&[&str]; 3] = [
    &["r", "read", "get", "load", "prrd"],
    &["w", "write", "put", "store", "prwr"],
    &["release", "unlock"],
];
/// Further verbs that are also typed as statements.
const STATED: [&str; 11] = [
    "crash", "restart", "pause", "resume", "lock", "upgrade", "evict", "propose", "post", "send",
    "receive",
];
/// The letters of a server, a processor and a transaction, with those of their nodes.
const ALIASES: [(char, &str); 3] = [('s', "n"), ('p', "n"), ('t', "c")];
/// The verbs that take a whole line of a client's script, the better one first.
const OF_SCRIPTS: [&str; 2] = ["extend", "run"];

/// One thing that an example says.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Item {
    /// The terms of the log with which a server starts.
    Log(NodeId, Vec<u64>),
    /// A request at a node. A request to the store needs none.
    Request(Option<NodeId>, AnyRequest),
    /// An entry of a node's menu, by its English label in lower case.
    Verb(NodeId, String),
    Fault(Choice),
    /// A node's next timer expires.
    Timeout(NodeId),
    /// The next message from one node to another is lost.
    Lose(NodeId, NodeId),
    /// All waiting messages arrive, in a run by hand.
    Deliver,
    /// One waiting message from one node to another arrives. The number is its place among them,
    /// from 1.
    DeliverOne(NodeId, NodeId, usize),
}

/// A refused item, as it was typed, and the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mistake {
    pub(crate) quoted: String,
    pub(crate) problem: Problem,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Problem {
    Empty,
    TooMany,
    /// The lab has no such item.
    Unknown,
    NoNode(String),
    Log(terms::Mistake),
    /// It would do nothing after the items before it.
    NoEffect,
}

impl Mistake {
    pub(crate) fn new(typed: &str, problem: Problem) -> Self {
        const LONGEST: usize = 60;
        Self { quoted: typed.chars().take(LONGEST).collect(), problem }
    }
}

/// Reads the items of a text, each with its own words.
///
/// # Errors
/// The first item that is wrong.
pub(crate) fn read<'a>(text: &'a str, config: &LabConfig) -> Result<Vec<(&'a str, Item)>, Mistake> {
    let typed =
        text.split([';', '；', '\n', '\r', '\u{feff}']).map(str::trim).filter(|it| !it.is_empty());
    let typed = Vec::from_iter(typed.flat_map(split_schedule).take(MAX_ITEMS + 1));
    let read = |(number, typed)| {
        Ok((typed, item(typed, number, config).map_err(|it| Mistake::new(typed, it))?))
    };
    match typed.len() {
        0 => Err(Mistake::new("", Problem::Empty)),
        1..=MAX_ITEMS => (1..).zip(typed).map(read).collect(),
        _ => Err(Mistake::new("", Problem::TooMany)),
    }
}

/// Splits a schedule, such as `r1(x) w2(x)` or `R1, W3`, into its operations. Any other text stays
/// whole.
fn split_schedule(typed: &str) -> Vec<&str> {
    let words = typed.trim_end_matches('.').split([' ', ',', '\t']).filter(|it| !it.is_empty());
    let words = Vec::from_iter(words);
    let is_schedule = !words.is_empty() && words.iter().all(|it| operation(it).is_some());
    if is_schedule { words } else { vec![typed] }
}

/// Reads one operation of a schedule: its letter in lower case, the number of its actor, and its
/// key. Without a key, it is about x.
fn operation(word: &str) -> Option<(char, u8, &str)> {
    let (head, key) = word.strip_suffix(')').map_or(Some((word, "x")), |it| it.split_once('('))?;
    let (letter, number) = head.split_at_checked(1)?;
    let letter = letter.to_lowercase().chars().next().filter(|it| "rwsxu".contains(*it))?;
    Some((letter, number.parse().ok()?, key))
}

/// Writes an operation of a schedule as an item. Its actor is a client, if the run has any.
fn spelled_out((letter, number, key): (char, u8, &str), config: &LabConfig) -> String {
    let actor = if config.names().id(NodeName::Client(1)).is_some() { 'c' } else { 'n' };
    match letter {
        's' | 'x' => format!("{actor}{number} lock {key} {letter}"),
        'u' => format!("{actor}{number} release {key}"),
        _ => format!("{actor}{number} {letter} {key}"),
    }
}

/// Returns a verb as an order, if it was typed as a statement: `crashes` is `crash`.
fn imperative(verb: &str) -> &str {
    let mut known = SYNONYMS.iter().copied().flatten().chain(&STATED);
    let is_its = |it: &&&str| matches!(verb.strip_prefix(**it), Some("s" | "es"));
    known.find(is_its).map_or(verb, |it| it)
}

/// Reads an item. A write without a value writes the item's `number`.
fn item(typed: &str, number: usize, config: &LabConfig) -> Result<Item, Problem> {
    let text = operation(typed).map_or_else(|| typed.into(), |it| spelled_out(it, config));
    let text = text.to_lowercase().replace("times out", "timeout");
    let is_space = |letter: char| letter.is_whitespace() || "=,:()[]，：（）".contains(letter);
    let mut words =
        Vec::from_iter(text.trim_end_matches('.').split(is_space).filter(|it| !it.is_empty()));
    let node = |word: &str| {
        let id = |word: &str| config.names().id(word.parse::<NodeName>().ok()?);
        let alias = |(from, to): &(char, &str)| id(&[to, word.strip_prefix(*from)?].concat());
        id(word)
            .or_else(|| ALIASES.iter().find_map(alias))
            .ok_or_else(|| Problem::NoNode(shortened(word)))
    };
    // The node may stand before the verb, or after it.
    let is_name = |word: &str| word.ends_with(|it: char| it.is_ascii_digit()) || node(word).is_ok();
    let has_subject = words.len() > 1 && is_name(words[0]);
    if has_subject && words[1].parse::<u64>().is_ok() {
        words.insert(1, "log");
    }
    if has_subject {
        words.swap(0, 1);
    }
    if let Some(mode) = words.first().and_then(|it| it.strip_prefix("lock-")) {
        words[0] = "lock";
        words.push(mode);
    }
    let (verb, rest) = words.split_first().ok_or(Problem::Unknown)?;
    let verb = &imperative(verb);
    let fault = match (*verb, rest) {
        ("crash", [at]) => Choice::Crash(node(at)?),
        ("restart", [at]) => Choice::Restart(node(at)?),
        ("pause", [at]) => Choice::Pause(node(at)?),
        ("resume", [at]) => Choice::Resume(node(at)?),
        ("heal", [] | ["all"]) => Choice::HealAll,
        ("cut", [from, to]) => Choice::Cut { from: node(from)?, to: node(to)?, both_ways: true },
        ("partition", [_, ..]) => {
            let side = rest.iter().map(|it| node(it)).collect::<Result<Vec<_>, _>>()?;
            let others = config.names().parted().filter(|it| !side.contains(it)).collect();
            Choice::Partition(vec![side, others])
        }
        ("timeout", [at]) => return Ok(Item::Timeout(node(at)?)),
        ("lose", [from, to]) => return Ok(Item::Lose(node(from)?, node(to)?)),
        ("deliver", [] | ["all"]) => return Ok(Item::Deliver),
        ("deliver", [from, to, nth @ ..]) if nth.len() < 2 => {
            let nth = nth.first().map_or(Ok(1), |it| it.parse()).map_err(|_| Problem::Unknown)?;
            return Ok(Item::DeliverOne(node(from)?, node(to)?, nth));
        }
        ("receive", [to, from] | [to, "from", from]) => {
            return Ok(Item::DeliverOne(node(from)?, node(to)?, 1));
        }
        ("send", [from, to] | [from, "to", to]) => {
            let ask = request(verb, &[&config.names().name(node(to)?).to_string()], config)?;
            return Ok(Item::Request(Some(node(from)?), ask));
        }
        ("log", [at, log @ ..]) if config.lab().has_raft() && config.lab().has_store() => {
            let server =
                Some(node(at)?).filter(|it| it.0 < config.servers).ok_or(Problem::Unknown)?;
            return Ok(Item::Log(server, terms::read(&log.join(" ")).map_err(Problem::Log)?));
        }
        (_, [at, arguments @ ..]) if has_subject => {
            let (at, label) = (node(at)?, [&[*verb], arguments].concat().join(" "));
            let numbered = || request(verb, &[arguments, &[&number.to_string()]].concat(), config);
            let request = request(verb, arguments, config).or_else(|problem| {
                if SYNONYMS[1].contains(verb) { numbered() } else { Err(problem) }
            });
            return Ok(request.map_or(Item::Verb(at, label), |it| Item::Request(Some(at), it)));
        }
        _ => return Ok(Item::Request(None, request(verb, rest, config)?)),
    };
    config.allows(&fault).then_some(Item::Fault(fault)).ok_or(Problem::Unknown)
}

/// Reads a request of the lab, or a step of a client's script.
fn request(verb: &str, arguments: &[&str], config: &LabConfig) -> Result<AnyRequest, Problem> {
    let (lab, arguments, own) = (config.lab(), arguments.join(" "), [verb]);
    let verbs = SYNONYMS.into_iter().find(|row| row.contains(&verb)).unwrap_or(&own).iter();
    // The values of some labs are capitals.
    let direct = |verb: &&str| {
        let parse = |arguments: &str| AnyRequest::parse(lab, verb, arguments);
        parse(&arguments).or_else(|| parse(&arguments.to_uppercase()))
    };
    let scripted = |verb: &&str| {
        OF_SCRIPTS.iter().find_map(|it| AnyRequest::parse(lab, it, &format!("{verb} {arguments}")))
    };
    verbs
        .clone()
        .find_map(direct)
        .or_else(|| verbs.into_iter().find_map(scripted))
        .ok_or(Problem::Unknown)
}
