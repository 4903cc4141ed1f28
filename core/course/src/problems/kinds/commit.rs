//! Commit, abort or wait, after this timeout? The misconceptions: yes votes mean commit, silence
//! means abort, and without the coordinator a participant is always blocked.

use lockstep_commit::picture::Scene;
use lockstep_commit::{Parameter, State};
use lockstep_framework::lab::declared::Request;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{Choice, Lab};
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_scenario::show::Picture;
use lockstep_words::{Translator, say};

use crate::problems::dealer::{Dealer, Dealt};
use crate::problems::rng::Rng;
use crate::problems::script::{Script, config};
use crate::problems::{Answer, Board, Cell, Lesson, Part, Row, Sheet};

const COUNT: u8 = 4;
const PARTICIPANTS: NodeSet = NodeSet::first(COUNT);
const CLIENT: NodeId = NodeId(COUNT);
const COORDINATOR: NodeId = NodeId(COUNT + 1);

/// The picks, and also how far the coordinator gets before it crashes.
const COMMIT: u8 = 0;
const ABORT: u8 = 1;
const WAIT: u8 = 2;

/// The hidden course of a transfer.
#[derive(Clone, Copy)]
struct Plan {
    payer: NodeId,
    /// The participant that times out.
    subject: NodeId,
    /// The coordinator's decision. [`WAIT`] is none.
    decision: u8,
    /// The participants that get no prepare, those that get the decision, and those that the
    /// subject cannot reach.
    unasked: NodeSet,
    informed: NodeSet,
    silent: NodeSet,
}

/// A plan, and the state of each participant at the timeout.
pub(in crate::problems) struct Doubt {
    plan: Plan,
    states: Vec<State>,
}

fn states(script: &Script) -> Vec<State> {
    let view = script.view();
    let participants = view.picture::<Scene>().into_iter().flat_map(|it| &it.participants);
    participants.map(|it| it.disk).collect()
}

/// Plays a plan up to the timeout.
fn play(plan: Plan) -> Option<Script> {
    let mut config = config(Lab::Commit);
    config.servers = COUNT;
    for timeout in [Parameter::VoteTimeout, Parameter::DecisionTimeout] {
        config.declared_mut()?.parameters[usize::from(timeout)] = 10_000;
    }
    let mut script = Script::new(&config);
    script.cut(COORDINATOR, plan.unasked);
    let arguments = vec![plan.payer.0.into(), 30];
    script
        .ask(CLIENT, AnyRequest::Declared(Request { lab: Lab::Commit as u8, kind: 0, arguments }));
    script.until(|it| states(it)[plan.subject.index()] == State::Prepared)?;
    match plan.decision {
        COMMIT => script.until(|it| {
            it.view().picture::<Scene>().is_some_and(|scene| scene.coordinator.is_logged)
        })?,
        ABORT => {
            // The subject's vote is lost.
            script.cut(COORDINATOR, NodeSet::of(plan.subject));
            script.settle();
            script.fire(COORDINATOR, Timer::RequestTimeout);
            script.wait_ms(2);
        }
        _ => {}
    }
    let informed = if plan.decision == WAIT { NodeSet::EMPTY } else { plan.informed };
    script.cut(COORDINATOR, PARTICIPANTS.minus(informed).with(CLIENT));
    script.settle();
    script.act(Choice::Crash(COORDINATOR));
    script.cut(plan.subject, plan.silent);
    script.freeze();
    Some(script)
}

/// Lets the subject decide alone, and then the others finish with the coordinator. Returns the run
/// if the transfer ends both ways.
fn split(plan: Plan, given: u8, language: impl Translator) -> Option<Script> {
    let mut script = play(plan)?;
    let node = script.name(plan.subject);
    script.say(match given {
        COMMIT => say!(language, "Suppose that {node} commits now.", node),
        _ => say!(language, "Suppose that {node} aborts now.", node),
    });
    let bug = if given == COMMIT { "prepared_commits_alone" } else { "prepared_aborts_alone" };
    script.plant(bug);
    script.fire(plan.subject, Timer::Silence);
    script.wait_ms(20);
    if script.session.answer("outcome 1") != "split" {
        script.set_bug(bug, false);
        script.heal();
        script.cut(plan.subject, PARTICIPANTS.without(plan.subject));
        script.act(Choice::Restart(COORDINATOR));
        let states = states(&script);
        let doubters = PARTICIPANTS.iter().filter(|it| states[it.index()] == State::Prepared);
        doubters.for_each(|it| script.fire(it, Timer::Silence));
        script.settle();
    }
    (script.session.answer("outcome 1") == "split").then_some(script)
}

impl Dealer for Doubt {
    /// The answer.
    type Shape = u8;
    const SHAPES: &[u8] = &[COMMIT, COMMIT, COMMIT, ABORT, ABORT, ABORT, WAIT, WAIT, WAIT, WAIT];
    const PICTURE: Option<Picture> = None;

    fn draw(aim: u8, rng: &mut Rng) -> Option<Dealt<Self>> {
        let (payer, decision) = (rng.node(COUNT), rng.between(COMMIT, WAIT));
        let subject = rng.pick(PARTICIPANTS.without(payer).iter())?;
        let peers = PARTICIPANTS.without(subject);
        let unasked = rng.several(peers.without(payer), 0, u8::from(decision != COMMIT));
        let (informed, silent) = (rng.several(peers, 0, 2), rng.several(peers, 0, 2));
        let plan = Plan { payer, subject, decision, unasked, informed, silent };
        let mut script = play(plan)?;
        let facts = Self { plan, states: states(&script) };
        script.fire(subject, Timer::Silence);
        script.settle();
        let right = match states(&script)[subject.index()] {
            State::Committed => COMMIT,
            State::Aborted => ABORT,
            _ => WAIT,
        };
        let mistakes = [COMMIT, ABORT, WAIT].map(Answer::of).into();
        (right == aim).then_some(Dealt { facts, script, right: Answer::of(right), mistakes })
    }

    fn sheet(dealt: &Dealt<Self>, language: impl Translator) -> Sheet {
        let Dealt { facts: Self { plan, states }, script, right, .. } = dealt;
        let silent = |name: String| {
            let is_deciding = right.has(WAIT);
            let cell =
                Cell { is_open: true, is_deciding, ..Cell::new(0, say!(language, "no answer")) };
            Row::new(name, [cell]).part(Part::Silent)
        };
        let row = |node: NodeId| {
            let (text, tint) = match states[node.index()] {
                _ if plan.silent.contains(node) => return silent(script.name(node).to_string()),
                State::Committed => (say!(language, "has committed"), Some(3)),
                State::Aborted => (say!(language, "has aborted"), Some(4)),
                State::Idle => (say!(language, "has not voted"), Some(1)),
                _ => (say!(language, "voted yes, in doubt"), None),
            };
            let cell = Cell { tint, is_deciding: tint.is_some(), ..Cell::new(0, text) };
            Row::new(script.name(node), [cell])
        };
        let peers = PARTICIPANTS.without(plan.subject);
        let first = [row(plan.subject).part(Part::Subject), silent(say!(language, "coordinator"))];
        let knows = |it: NodeId| states[it.index()] == State::Aborted && !plan.silent.contains(it);
        let node = script.name(plan.subject);
        let (verdict, reason, rule) = match right.picks().next() {
            Some(COMMIT) => (
                say!(language, "{node} commits.", node),
                say!(language, "A participant has committed, so that is the decision."),
                "share_decision",
            ),
            Some(ABORT) if peers.iter().any(knows) => (
                say!(language, "{node} aborts.", node),
                say!(language, "A participant has aborted, so nobody can commit."),
                "share_decision",
            ),
            Some(ABORT) => (
                say!(language, "{node} aborts.", node),
                say!(
                    language,
                    "A participant without a vote aborts when asked. Then nobody can commit."
                ),
                "abort_unasked",
            ),
            _ => (
                say!(language, "{node} must wait.", node),
                say!(
                    language,
                    "Nobody that it reaches knows the outcome. The coordinator may have saved a \
                     commit, or have aborted for a lost vote."
                ),
                "ask",
            ),
        };
        Sheet {
            board: Board {
                columns: 1,
                rows: first.into_iter().chain(peers.iter().map(row)).collect(),
            },
            setting: say!(
                language,
                "In two-phase commit, {node} has voted yes, but has heard no outcome. It asks the \
                 others, finds them like this, and decides as soon as that is safe.",
                node
            ),
            question: say!(language, "What does {node} do?", node),
            picks: vec![
                say!(language, "Commit", context = "verb"),
                say!(language, "Abort", context = "verb"),
                say!(language, "Wait", context = "verb"),
            ],
            buttons: vec![COMMIT, ABORT, WAIT],
            nothing: None,
            verdict,
            reason,
            rule,
        }
    }

    fn lesson(dealt: &Dealt<Self>, given: Answer, language: impl Translator) -> Lesson {
        let (plan, given) = (dealt.facts.plan, given.picks().next().unwrap_or(WAIT));
        if given >= WAIT {
            return Lesson::cautious(say!(
                language,
                "Your answer is too cautious. It breaks nothing, but the account stays locked \
                 until the coordinator is back."
            ));
        }
        let harm = say!(
            language,
            "With your answer, the transfer commits on some servers and aborts on others."
        );
        if let Some(script) = split(plan, given, language) {
            return Lesson::harm::<Self>(script, harm);
        }
        // In the twin, the coordinator has decided the opposite, and has told nobody.
        let decision = if given == COMMIT { ABORT } else { COMMIT };
        let twin = Plan { decision, unasked: NodeSet::EMPTY, informed: NodeSet::EMPTY, ..plan };
        match split(twin, given, language).filter(|_| dealt.right.has(WAIT)) {
            Some(script) => {
                Lesson::twin::<Self>(script, harm, dealt.script.name(plan.subject), language)
            }
            None => Lesson::like_bug("prepared_commits_alone", language),
        }
    }
}
