//! Which states and messages follow this access? The misconceptions: a lone reader gets Shared, the
//! other copies stay as they are, and every write needs a message.

mod lesson;

use lockstep_cache::ext::*;
use lockstep_cache::messages::CoherenceView;
use lockstep_cache::protocol::address::{Address, Line};
use lockstep_cache::protocol::operation::Operation;
use lockstep_framework::lab::Lab;
use lockstep_kernel::process::NodeId;
use lockstep_scenario::show::Picture;
use lockstep_words::{Translator, say};

use crate::problems::dealer::{Dealer, Dealt};
use crate::problems::rng::Rng;
use crate::problems::script::{Script, config};
use crate::problems::{Answer, Board, Cell, Lesson, Part, Row, Sheet};

const COUNT: u8 = 3;
const X: Address = Address { line: Line(0), word: 0 };
/// The states. Each cache has a pick for each, and the messages' picks follow.
const STATES: [&str; 4] = ["I", "S", "E", "M"];
const I: u8 = 0;
const S: u8 = 1;
const E: u8 = 2;
const M: u8 = 3;
const MESSAGES: [&str; 4] = ["GetS", "GetM", "Fwd", "Inv"];
const FIRST_MESSAGE: u8 = 4 * COUNT;

/// The state of each cache's copy.
type States = [u8; COUNT as usize];

/// The rule that an access meets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::problems) enum Case {
    LoneRead,
    ReadOfShared,
    ReadOfOwned,
    WriteOfShared,
    WriteOfOwned,
    SilentWrite,
}

/// An access, and the states before it.
pub(in crate::problems) struct Access {
    before: States,
    node: NodeId,
    case: Case,
}

fn states(script: &Script) -> Option<States> {
    let state = |node| {
        let name = script.session.answer(&format!("state {} x", script.name(NodeId(node))));
        (I..=M).find(|it| STATES[usize::from(*it)] == name)
    };
    Some([state(0)?, state(1)?, state(2)?])
}

fn picks(states: States, messages: impl IntoIterator<Item = u8>) -> Answer {
    let states = (0..).zip(states).map(|(node, state)| 4 * node + state);
    states.chain(messages.into_iter().map(|it| FIRST_MESSAGE + it)).collect()
}

/// Plays an access to its end, and lists the requests that are sent.
fn access(script: &mut Script, node: NodeId, is_write: bool) -> Vec<u8> {
    let value = u32::try_from(script.session.choices().len()).unwrap_or(0) + 1;
    script.ask(node, if is_write { Operation::Write(X, value) } else { Operation::Read(X) });
    let mut sent = Vec::new();
    script.until(|script| {
        let names = script.view().messages.into_iter().filter_map(|it| match it.own? {
            ref own if let Some(message) = own.get::<CoherenceView>() => {
                message.says.strip_suffix("-Ack").is_none().then_some(message.says)
            }
            _ => None,
        });
        sent.extend(
            names.flat_map(|name| (0..4).find(|it| name.starts_with(MESSAGES[usize::from(*it)]))),
        );
        false
    });
    script.wait_ms(1);
    sent
}

impl Case {
    const fn is_write(self) -> bool {
        matches!(self, Self::WriteOfShared | Self::WriteOfOwned | Self::SilentWrite)
    }

    /// Tells whether an access by this cache meets the case.
    fn applies(self, states: States, node: NodeId) -> bool {
        let others = (0..COUNT).filter(|it| *it != node.0).map(|it| states[usize::from(it)]);
        matches!(
            (self, states[node.index()], others.max().unwrap_or(I)),
            (Self::LoneRead, I, I)
                | (Self::ReadOfShared, I, S)
                | (Self::ReadOfOwned | Self::WriteOfOwned, I, E | M)
                | (Self::WriteOfShared, I | S, S)
                | (Self::SilentWrite, E, _)
        )
    }

    /// Returns the reason for its result, and the marker of its rule.
    fn reason(self, language: impl Translator) -> (String, &'static str) {
        match self {
            Self::LoneRead => (
                say!(
                    language,
                    "No other cache has the line, so the directory makes the copy Exclusive."
                ),
                "supply_line",
            ),
            Self::ReadOfShared => (
                say!(
                    language,
                    "Other caches share the line, so the new copy is Shared too. There is no owner \
                     to ask."
                ),
                "supply_line",
            ),
            Self::ReadOfOwned => (
                say!(
                    language,
                    "The directory forwards the request to the owner, and both then share the line."
                ),
                "share_line",
            ),
            Self::WriteOfShared => (
                say!(
                    language,
                    "A write needs the only copy, so the directory invalidates the others."
                ),
                "invalidate_sharers",
            ),
            Self::WriteOfOwned => (
                say!(
                    language,
                    "The directory forwards the request to the owner, which gives its copy away."
                ),
                "pass_line",
            ),
            Self::SilentWrite => (
                say!(language, "An Exclusive copy is the only one, so a write needs no message."),
                "write_exclusive",
            ),
        }
    }
}

impl Dealer for Access {
    type Shape = Case;
    const SHAPES: &[Case] = {
        use Case::{LoneRead, ReadOfOwned, ReadOfShared, SilentWrite, WriteOfOwned, WriteOfShared};
        &[
            LoneRead,
            ReadOfShared,
            ReadOfOwned,
            ReadOfOwned,
            WriteOfShared,
            WriteOfShared,
            WriteOfOwned,
            SilentWrite,
        ]
    };
    const PICTURE: Option<Picture> = Some(Picture::Cards);

    fn draw(case: Case, rng: &mut Rng) -> Option<Dealt<Self>> {
        let mut config = config(Lab::Cache);
        let cache = config.cache_mut()?;
        (cache.caches, cache.lines) = (COUNT, 1);
        let mut script = Script::new(&config);
        for _ in 0..rng.between(0, 5) {
            let node = rng.node(COUNT);
            match rng.between(0, 4) {
                0 => {
                    script.ask(node, Operation::Evict(X.line));
                    script.settle();
                }
                kind => drop(access(&mut script, node, kind == 1)),
            }
        }
        script.freeze();
        let before = states(&script)?;
        let node = rng.pick((0..COUNT).map(NodeId).filter(|it| case.applies(before, *it)))?;
        let sent = access(&mut script, node, case.is_write());
        let after = states(&script)?;
        let (mut unchanged, mut swapped) = (before, after);
        unchanged[node.index()] = after[node.index()];
        swapped[node.index()] = [I, E, S, M][usize::from(after[node.index()])];
        let request = [u8::from(case.is_write())];
        let mistakes = vec![picks(swapped, sent.clone()), picks(unchanged, request)];
        Some(Dealt {
            facts: Self { before, node, case },
            script,
            right: picks(after, sent),
            mistakes,
        })
    }

    fn sheet(dealt: &Dealt<Self>, language: impl Translator) -> Sheet {
        let Dealt { facts: Self { before, node, case }, script, right, .. } = dealt;
        let cache = |nth: u8| {
            let state = before[usize::from(nth)];
            let is_deciding = state != I || nth == node.0;
            let now =
                Cell { tint: Some(2), is_deciding, ..Cell::new(0, STATES[usize::from(state)]) };
            let next = |it: u8| Cell {
                pick: Some(4 * nth + it),
                ..Cell::new(it + 1, STATES[usize::from(it)])
            };
            let cells = [now].into_iter().chain((I..=M).map(next));
            Row::new(script.name(NodeId(nth)), cells).part(Part::Choice)
        };
        let message = |it: u8| Cell {
            pick: Some(FIRST_MESSAGE + it),
            ..Cell::new(it + 1, MESSAGES[usize::from(it)])
        };
        let afterwards = Cell { span: 4, ..Cell::new(1, say!(language, "afterwards")) };
        let heading = Row::new("x", [Cell::new(0, say!(language, "now")), afterwards]);
        let sent =
            Row::new(say!(language, "sent", context = "a row of a problem"), (0..4).map(message));
        let rows =
            [heading.part(Part::Heading)].into_iter().chain((0..COUNT).map(cache)).chain([sent]);
        let name = |pick: u8| {
            format!("{} {}", script.name(NodeId(pick / 4)), STATES[usize::from(pick % 4)])
        };
        let picks = Vec::from_iter((0..FIRST_MESSAGE).map(name).chain(MESSAGES.map(str::to_owned)));
        let result = Vec::from_iter(right.picks().map(|it| picks[usize::from(it)].clone()));
        let (node, result, (reason, rule)) =
            (script.name(*node), language.enumerated(&result), case.reason(language));
        let setting = match case.is_write() {
            true => say!(language, "{node} writes x.", node),
            false => say!(language, "{node} reads x.", node),
        };
        let key = say!(
            language,
            "A directory keeps the copies coherent: Invalid, Shared, Exclusive or Modified. GetS \
             asks it to read, GetM to write. It sends Fwd to an owner, and Inv to sharers."
        );
        Sheet {
            board: Board { columns: 5, rows: rows.collect() },
            setting: key,
            question: language.sentences(&[
                setting,
                say!(
                    language,
                    "Tap each cache's final state, and any of the four messages that is sent."
                ),
            ]),
            picks,
            buttons: Vec::new(),
            nothing: Some(String::new()),
            verdict: say!(language, "The result: {result}.", result),
            reason,
            rule,
        }
    }

    fn lesson(dealt: &Dealt<Self>, given: Answer, language: impl Translator) -> Lesson {
        lesson::of(dealt, given, language)
    }
}
