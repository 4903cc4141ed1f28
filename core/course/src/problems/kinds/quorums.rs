//! Which values can this read return? The misconceptions: always the newest, the commonest, and
//! any that a replica has.

use lockstep_framework::lab::Lab;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::raft::store::Operation;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_quorums::picture::Board as Columns;
use lockstep_quorums::{Parameter, Setting};
use lockstep_scenario::show::Picture;
use lockstep_words::{Translator, say};

use crate::problems::dealer::{Dealer, Dealt};
use crate::problems::rng::Rng;
use crate::problems::script::{Script, config};
use crate::problems::{Answer, Board, Cell, Lesson, Row, Sequel, Sheet};

const COUNT: u8 = 5;
const REPLICAS: NodeSet = NodeSet::first(COUNT);
const WRITER: NodeId = NodeId(COUNT);
const READER: NodeId = NodeId(COUNT + 1);
const VALUES: [&str; 3] = ["X", "Y", "Z"];

/// The replicas after two finished writes and an unfinished one. A pick is a value.
pub(in crate::problems) struct Replicas {
    /// R and W.
    sizes: (u8, u8),
    /// The value of each replica, and its version.
    copies: Vec<(u8, String)>,
    /// The value of the unfinished write.
    newest: u8,
    /// Each read quorum, and what it returns.
    reads: Vec<(NodeSet, u8)>,
}

fn value(name: &str) -> Option<u8> {
    (0..3).find(|it| VALUES[usize::from(*it)] == name)
}

/// Writes a value. Its query reaches all replicas, and its store only these.
fn write(script: &mut Script, value: u8, reached: NodeSet) {
    script.ask(WRITER, Operation::Put("x".into(), VALUES[usize::from(value)].into()));
    script.wait_ms(35);
    script.isolate(reached);
    script.settle();
    script.heal();
}

/// Reads from a quorum, and returns the value. Only a write-back reaches the other replicas.
fn read(script: &mut Script, quorum: NodeSet) -> Option<u8> {
    script.isolate(quorum);
    script.ask(READER, AnyRequest::Connect(quorum.iter().next()?));
    script.ask(READER, Operation::Get("x".into()));
    script.wait_ms(15);
    script.heal();
    script.settle();
    value(&script.about("told", READER))
}

fn copies(script: &Script) -> Option<Vec<(u8, String)>> {
    let view = script.view();
    let copies = view.picture::<Columns>()?.columns.iter().map(|column| {
        let sibling = column.copy.siblings().first()?;
        let version = column.copy.version_text(sibling.version);
        Some((value(&sibling.value)?, version.split('.').next()?.to_owned()))
    });
    copies.collect()
}

impl Dealer for Replicas {
    /// The number of values that can be returned.
    type Shape = u32;
    const SHAPES: &[u32] = &[1, 2, 2, 2, 3];
    const PICTURE: Option<Picture> = Some(Picture::Versions);

    fn draw(count: u32, rng: &mut Rng) -> Option<Dealt<Self>> {
        let (sizes, coordinator) = ((rng.between(2, 4), rng.between(2, 4)), rng.node(COUNT));
        let others = REPLICAS.without(coordinator);
        let finished = rng.several(others, sizes.1 - 1, 3).with(coordinator);
        let unfinished = rng.several(others, 0, sizes.1 - 2).with(coordinator);
        let avoids = |holders: NodeSet| u32::from(REPLICAS.minus(holders).len() >= sizes.0.into());
        let has_second = !finished.minus(unfinished).is_empty();
        if !has_second || 1 + avoids(unfinished) + avoids(unfinished.union(finished)) != count {
            return None;
        }
        let mut config = config(Lab::Quorums);
        (config.servers, config.request_timeout_us) = (COUNT, 60 * SECOND_US);
        let own = config.declared_mut()?;
        own.parameters[usize::from(Parameter::Replicas)] = COUNT.into();
        own.parameters[usize::from(Parameter::Timeout)] = 60_000;
        own.settings[usize::from(Setting::ReadReplies)] = sizes.0.into();
        own.settings[usize::from(Setting::WriteAcks)] = sizes.1.into();
        own.settings[usize::from(Setting::AntiEntropy)] = 0;
        let mut script = Script::new(&config);
        script.ask(WRITER, AnyRequest::Connect(coordinator));
        let (first, step) = (rng.between(0, 2), rng.between(1, 2));
        for (nth, reached) in (0..).zip([REPLICAS, finished, unfinished]) {
            write(&mut script, (first + nth * step) % 3, reached);
        }
        script.freeze();
        let (copies, newest) = (copies(&script)?, (first + 2 * step) % 3);
        let quorums =
            (0..1 << COUNT).map(NodeSet::from_bits).filter(|it| it.len() == u32::from(sizes.0));
        let reads = quorums.map(|quorum| Some((quorum, read(&mut script.frozen(), quorum)?)));
        let reads: Vec<_> = reads.collect::<Option<_>>()?;
        read(&mut script, reads.iter().min_by_key(|it| it.1 == newest)?.0)?;
        let commonest =
            (0..3).max_by_key(|value| copies.iter().filter(|it| it.0 == *value).count());
        let stored = copies.iter().map(|it| it.0).collect();
        Some(Dealt {
            right: reads.iter().map(|it| it.1).collect(),
            mistakes: vec![Answer::of(newest), Answer::of(commonest?), stored],
            facts: Self { sizes, copies, newest, reads },
            script,
        })
    }

    fn sheet(dealt: &Dealt<Self>, language: impl Translator) -> Sheet {
        let Dealt { facts: Self { sizes: (r, w), copies, newest, .. }, script, right, .. } = dealt;
        let row = |(node, (value, version)): (NodeId, &(u8, String))| {
            let cell = Cell {
                detail: say!(language, "version {version}", version),
                tint: Some(u64::from(*value) + 1),
                is_deciding: right.has(*value),
                pick: Some(*value),
                ..Cell::new(0, VALUES[usize::from(*value)])
            };
            Row::new(script.name(node), [cell])
        };
        let values = Vec::from_iter(right.picks().map(|it| VALUES[usize::from(it)].to_owned()));
        let (values, value) = (language.enumerated(&values), VALUES[usize::from(*newest)]);
        Sheet {
            board: Board { columns: 1, rows: REPLICAS.iter().zip(copies).map(row).collect() },
            setting: say!(
                language,
                "R = {r} and W = {w}. The write of {value} is stuck: its messages to the other \
                 replicas are lost. Now a read asks any {r} of the five, and returns the \
                 highest version.",
                r,
                w,
                value
            ),
            question: say!(language, "Tap every value that this read can return."),
            picks: VALUES.map(str::to_owned).into(),
            buttons: Vec::new(),
            nothing: Some(say!(language, "nothing", context = "no value is stored")),
            verdict: say!(language, "The read can return: {values}.", values),
            reason: say!(
                language,
                "The read returns the newest value that it hears. So a value can win if {r} \
                 replicas have nothing newer.",
                r
            ),
            rule: "write_back",
        }
    }

    fn lesson(dealt: &Dealt<Self>, given: Answer, language: impl Translator) -> Lesson {
        let Dealt { facts: Self { sizes: (r, _), reads, .. }, right, .. } = dealt;
        let Some((quorum, value)) = reads.iter().find(|it| !given.has(it.1)) else {
            let pick = given.minus(*right).picks().next().unwrap_or(0).min(2);
            let value = VALUES[usize::from(pick)];
            return Lesson::cautious(say!(
                language,
                "Your answer is too cautious. It breaks nothing, but any {r} replicas include one \
                 with a higher version than that of {value}.",
                r,
                value
            ));
        };
        let (mut script, value) = (dealt.script.frozen(), VALUES[usize::from(*value)]);
        let names = Vec::from_iter(quorum.iter().map(|it| script.name(it).to_string()));
        let replicas = language.listed(&names);
        script.say(say!(language, "Suppose that {replicas} reply first.", replicas));
        read(&mut script, *quorum);
        let remark =
            say!(language, "If {replicas} reply, the read returns {value}.", replicas, value);
        script.say(remark.clone());
        Lesson { remark, sequel: Some(Sequel::Proof(script.story(Self::PICTURE).into())) }
    }
}
