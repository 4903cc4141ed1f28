//! Which value must be proposed? The misconceptions: the proposer's own, the commonest, and the
//! first that is reported.

use lockstep_framework::lab::Lab;
use lockstep_framework::lab::declared::Request;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_paxos::Parameter;
use lockstep_paxos::protocol::Letter;
use lockstep_scenario::show::Picture;
use lockstep_words::{Translator, say};

use crate::problems::dealer::{Dealer, Dealt};
use crate::problems::rng::Rng;
use crate::problems::script::{Script, config};
use crate::problems::{Answer, Board, Cell, Lesson, Part, Row, Sheet};

const COUNT: u8 = 5;
const SERVERS: NodeSet = NodeSet::first(COUNT);

/// One ballot of a script.
#[derive(Clone, Copy)]
struct Ballot {
    proposer: NodeId,
    /// The index of the value that the proposer wants.
    wish: u8,
    /// The servers whose promises it gets, with its own.
    quorum: NodeSet,
    /// The other servers that its accept reaches.
    voters: NodeSet,
}

/// A vote that a promise reports: the acceptor, the ballot, and the index of the value.
type Vote = (NodeId, String, u8);

/// The ballots so far, and the votes that the last has heard of. A pick is a value.
pub(in crate::problems) struct Promises {
    earlier: Vec<Ballot>,
    last: Ballot,
    votes: Vec<Vote>,
}

fn value(name: &str) -> Option<u8> {
    (0..3).find(|it| Letter::NAMES[usize::from(*it)] == name)
}

/// Begins a ballot. Every server promises, but only the quorum's promises arrive.
fn begin(script: &mut Script, Ballot { proposer, wish, quorum, .. }: Ballot) {
    script.heal();
    let request = Request { lab: Lab::Paxos as u8, kind: 0, arguments: vec![wish.into()] };
    script.ask(proposer, AnyRequest::Declared(request));
    script.wait_ms(15);
    script.cut(proposer, SERVERS.minus(quorum));
}

/// Plays the earlier ballots, and the last until its promises are in flight.
fn play(earlier: &[Ballot], last: Ballot) -> Script {
    let mut config = config(Lab::Paxos);
    config.servers = COUNT;
    config.declared_mut().expect("it is declared").parameters[usize::from(Parameter::Timeout)] =
        60_000;
    let mut script = Script::new(&config);
    for ballot in earlier {
        begin(&mut script, *ballot);
        script.heal();
        script.wait_ms(10);
        script.isolate(ballot.voters.with(ballot.proposer));
        // The proposer restarts before any vote is back, so nobody learns a value.
        script.wait_ms(10);
        script.reboot(ballot.proposer);
        script.settle();
    }
    begin(&mut script, last);
    script.freeze();
    script
}

fn votes(script: &Script, quorum: NodeSet) -> Vec<Vote> {
    let vote = |it| Some((it, script.about("voted_in", it), value(&script.about("voted", it))?));
    quorum.iter().filter_map(vote).collect()
}

/// Draws a ballot by one of these servers. Its quorum tends to miss the earlier `voters`.
fn draw_ballot(rng: &mut Rng, proposers: NodeSet, voters: NodeSet) -> Option<Ballot> {
    let proposer = rng.pick(proposers.iter())?;
    let others = SERVERS.without(proposer);
    let fresh = rng.some(others.minus(voters), 2);
    let quorum = if fresh.len() == 2 { fresh } else { rng.some(others, 2) }.with(proposer);
    Some(Ballot { proposer, wish: rng.between(0, 2), quorum, voters: rng.several(others, 0, 2) })
}

impl Dealer for Promises {
    /// Whether the proposer wants the right value, and the least number of values reported.
    type Shape = (bool, usize);
    const SHAPES: &[(bool, usize)] = &[(false, 1), (false, 2), (false, 2), (true, 2)];
    const PICTURE: Option<Picture> = None;

    fn draw((is_wanted, variety): (bool, usize), rng: &mut Rng) -> Option<Dealt<Self>> {
        let (mut earlier, mut proposers, mut voters) = (Vec::new(), SERVERS, NodeSet::EMPTY);
        for _ in 0..rng.between(2, 3) {
            let ballot = draw_ballot(rng, proposers, voters)?;
            proposers = proposers.without(ballot.proposer);
            voters = voters.union(ballot.voters).with(ballot.proposer);
            earlier.push(ballot);
        }
        let last = draw_ballot(rng, proposers, SERVERS)?;
        let mut script = play(&earlier, last);
        let votes = votes(&script, last.quorum);
        script.wait_ms(10);
        let right = value(&script.about("proposed", last.proposer))?;
        let count = |value: &u8| votes.iter().filter(|it| it.2 == *value).count();
        let mistakes = [last.wish, (0..3).max_by_key(count)?, votes.first()?.2].map(Answer::of);
        let reported = (0..3).filter(|it| count(it) > 0).count();
        (reported >= variety && is_wanted == (right == last.wish)).then(|| Dealt {
            facts: Self { earlier, last, votes },
            script,
            right: Answer::of(right),
            mistakes: mistakes.into(),
        })
    }

    fn sheet(dealt: &Dealt<Self>, language: impl Translator) -> Sheet {
        let Dealt { facts: Self { last, votes, .. }, script, .. } = dealt;
        let (proposer, wish) = (script.name(last.proposer), Letter::NAMES[usize::from(last.wish)]);
        let (_, highest, value) = dealt.facts.highest();
        let row = |node: NodeId| {
            let cell = match votes.iter().find(|it| it.0 == node) {
                Some((_, ballot, value)) => {
                    let letter = Letter::NAMES[usize::from(*value)];
                    Cell {
                        detail: say!(language, "in ballot {ballot}", ballot),
                        tint: Some(u64::from(*value) + 1),
                        is_deciding: ballot == highest,
                        pick: Some(*value),
                        ..Cell::new(0, say!(language, "voted {letter}", letter))
                    }
                }
                None if last.quorum.contains(node) => Cell::new(0, say!(language, "has not voted")),
                None => Cell { is_open: true, ..Cell::new(0, say!(language, "no answer")) },
            };
            Row::new(script.name(node), [cell]).part(match node {
                _ if node == last.proposer => Part::Subject,
                _ if last.quorum.contains(node) => Part::Plain,
                _ => Part::Silent,
            })
        };
        let nodes = last.quorum.iter().chain(SERVERS.minus(last.quorum).iter());
        let (ballot, value) =
            (script.about("promised", last.proposer), Letter::NAMES[usize::from(*value)]);
        Sheet {
            board: Board { columns: 1, rows: nodes.map(row).collect() },
            setting: say!(
                language,
                "{proposer} wants {wish}, and a majority has promised it ballot {ballot}. Each \
                 promise reports a last vote. Ballot 2.4 would be round 2 of n4: the round counts \
                 first.",
                proposer,
                wish,
                ballot
            ),
            question: say!(
                language,
                "By the rule of Paxos, which value must {proposer} propose?",
                proposer
            ),
            picks: Letter::NAMES.map(str::to_owned).into(),
            buttons: vec![0, 1, 2],
            nothing: None,
            verdict: say!(language, "{proposer} must propose {value}.", proposer, value),
            reason: say!(
                language,
                "{highest} is the highest ballot among the votes. The two silent servers may have \
                 voted in it too.",
                highest
            ),
            rule: "adopt",
        }
    }

    fn lesson(dealt: &Dealt<Self>, given: Answer, language: impl Translator) -> Lesson {
        let Self { earlier, last, .. } = &dealt.facts;
        let last = Ballot { wish: given.picks().next().unwrap_or(0).min(2), ..*last };
        let (_, ballot, value) = dealt.facts.highest();
        let [value, given] = [*value, last.wish].map(|it| Letter::NAMES[usize::from(it)]);
        let proposer = dealt.script.name(last.proposer);
        let harmful = |earlier: &[Ballot]| {
            let mut script = play(earlier, last);
            let is_chosen = script.session.answer("chosen") == value;
            script.say(say!(
                language,
                "{value} is already chosen, but no server knows. Suppose that {proposer} proposes \
                 {given}.",
                value,
                proposer,
                given
            ));
            script.plant("own_value_kept");
            script.settle();
            (is_chosen && script.session.answer("chosen_values") == "2").then_some(script)
        };
        let harm =
            say!(language, "With your answer, {given} is chosen as well as {value}.", given, value);
        if let Some(script) = harmful(earlier) {
            return Lesson::harm::<Self>(script, harm);
        }
        // In the twin, the silent servers have voted in the highest reported ballot too.
        let mut twin = earlier.clone();
        for it in twin.iter_mut().filter(|it| ballot.ends_with(&format!(".{}", it.proposer.0 + 1)))
        {
            it.voters = it.voters.union(SERVERS.minus(last.quorum)).without(it.proposer);
        }
        match harmful(&twin) {
            Some(script) => Lesson::twin::<Self>(script, harm, proposer, language),
            None => Lesson::like_bug("own_value_kept", language),
        }
    }
}

impl Promises {
    /// Returns the vote with the highest ballot. Rounds have one digit, so their texts compare.
    fn highest(&self) -> &Vote {
        self.votes.iter().max_by_key(|it| &it.1).expect("a vote is reported")
    }
}
