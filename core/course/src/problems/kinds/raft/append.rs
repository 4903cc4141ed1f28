//! Does this follower refuse, or which entries go? The misconceptions: a follower checks only the
//! index, it always cuts its log after the entry before, and it never removes anything.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::view::{MessageKind, MessageView};
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::decision::Decision;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_scenario::show::Picture;
use lockstep_words::{Translator, say};

use super::{
    COLUMNS, Log, SERVERS, cells, elect_any, heading, history, later_loss, length, logs,
    send_write, write,
};
use crate::problems::dealer::{Dealer, Dealt};
use crate::problems::rng::Rng;
use crate::problems::script::Script;
use crate::problems::{Answer, Board, Cell, Lesson, Part, Row, Sheet};

/// The pick for a refusal. The others are the follower's entries, by column.
const REFUSES: u8 = COLUMNS;

/// The follower's reaction.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::problems) enum Reaction {
    Refuses,
    Removes,
    /// It keeps entries beyond those of the message.
    Keeps,
}

/// A message, and the log of the follower that it is about to reach.
pub(in crate::problems) struct Append {
    message: MessageId,
    /// The leader's log up to the message's last entry.
    sent: Log,
    /// The index of the entry before the new ones.
    before: u8,
    log: Log,
}

/// Returns the message that is in flight from one node to another, unless it is held.
fn in_flight(script: &Script, from: NodeId, to: NodeId) -> Option<MessageView> {
    script
        .view()
        .messages
        .into_iter()
        .find(|it| (it.id.from, it.id.to, it.held) == (from, to, false))
}

/// Runs until the leader has sent the follower a message, with a write if need be.
fn next(script: &mut Script, leader: NodeId, follower: NodeId) -> Option<MessageView> {
    let is_sent = |it: &Script| in_flight(it, leader, follower).is_some();
    if script.until(is_sent).is_none() {
        send_write(script, leader);
        script.until(is_sent)?;
    }
    in_flight(script, leader, follower)
}

/// Delivers a message, and returns the follower's answer as picks.
fn deliver(script: &mut Script, message: MessageId) -> Option<Answer> {
    let log = logs(script).swap_remove(message.to.index());
    script.act(Choice::Deliver(message));
    script.wait_ms(3);
    if in_flight(script, message.to, message.from)?.kind == MessageKind::Refused {
        return Some(Answer::of(REFUSES));
    }
    let after = logs(script).swap_remove(message.to.index());
    Some(
        (0..length(&log))
            .filter(|it| after.get(..=usize::from(*it)) != log.get(..=usize::from(*it)))
            .collect(),
    )
}

impl Append {
    /// Returns the follower's entries from the first that differs from a new one.
    fn conflicts(&self) -> Answer {
        let differs = |it: &u8| self.log[usize::from(*it)] != self.sent[usize::from(*it)];
        let first = (self.before..length(&self.log).min(length(&self.sent))).find(differs);
        first.into_iter().flat_map(|first| first..length(&self.log)).collect()
    }

    /// Tells whether an entry would stay behind a removed one that the message does not replace.
    fn leaves_gap(&self, removed: Answer) -> bool {
        let mut free = removed.picks().filter(|it| !(self.before..length(&self.sent)).contains(it));
        free.any(|free| (free..length(&self.log)).any(|it| !removed.has(it)))
    }

    /// Returns the follower's entries that are gone if it cuts its log after the entry before.
    fn cut(&self) -> Answer {
        let beyond = length(&self.sent)..length(&self.log);
        beyond.chain(self.conflicts().picks()).collect()
    }
}

impl Dealer for Append {
    type Shape = Reaction;
    const SHAPES: &[Reaction] = &[Reaction::Refuses, Reaction::Removes, Reaction::Keeps];
    const PICTURE: Option<Picture> = Some(Picture::Logs);

    fn draw(reaction: Reaction, rng: &mut Rng) -> Option<Dealt<Self>> {
        let mut script = history(rng, 3, COLUMNS - 1, 16)?;
        let leader = elect_any(&mut script, rng)?;
        let follower = rng.pick(SERVERS.without(leader).iter())?;
        let helper = rng.some(SERVERS.without(leader).without(follower), 1);
        script.isolate(helper.union(NodeSet::from_iter([leader, follower])));
        for _ in 0..rng.between(0, 2) {
            next(&mut script, leader, follower)?;
            script.until(|it| in_flight(it, leader, follower).is_none())?;
        }
        let MessageView { id: mut message, entries, .. } = next(&mut script, leader, follower)?;
        let fields = script.session.message_fields(message)?;
        let before: u8 = fields.iter().find(|it| it.0 == "prevLogIndex")?.1.parse().ok()?;
        // A copy of the message arrives after later writes.
        if reaction == Reaction::Keeps && entries > 0 {
            script.act(Choice::Duplicate(message));
            message.copy = 1;
            script.act(Choice::Hold(message));
            script.settle();
            (0..rng.between(1, 2)).for_each(|_| write(&mut script, leader));
        }
        script.freeze();
        let logs = logs(&script);
        let last = usize::from(before) + usize::try_from(entries).ok()?;
        let (sent, log) = (logs[leader.index()][..last].to_vec(), logs[follower.index()].clone());
        let facts = Self { message, sent, before, log };
        let right = deliver(&mut script, message)?;
        let has_shape = match reaction {
            // A log that is merely too short is the lesser lesson.
            Reaction::Refuses => right.has(REFUSES) && length(&facts.log) >= before,
            Reaction::Removes => right != Answer::NONE && !right.has(REFUSES),
            Reaction::Keeps => right == Answer::NONE && facts.cut() != right,
        };
        let fits = before > 0 && length(&facts.sent).max(length(&facts.log)) <= COLUMNS;
        let mistakes = vec![facts.conflicts(), facts.cut(), Answer::NONE];
        (has_shape && fits).then_some(Dealt { facts, script, right, mistakes })
    }

    fn sheet(dealt: &Dealt<Self>, language: impl Translator) -> Sheet {
        let Dealt { facts: Self { message, sent, before, log }, script, right, .. } = dealt;
        let [leader, follower] = [message.from, message.to].map(|it| script.name(it));
        let index = right.picks().next().filter(|it| *it != REFUSES).map_or(*before, |it| it + 1);
        let decide = |cell: Cell| Cell { is_deciding: cell.column + 1 == index, ..cell };
        let new = cells(sent).skip(usize::from(before - 1)).map(decide);
        let new = new.map(|cell| Cell { is_open: cell.column + 1 == *before, ..cell });
        let own = cells(log).map(decide).map(|cell| Cell { pick: Some(cell.column), ..cell });
        let columns = length(sent).max(length(log));
        let rows = vec![
            heading(columns, language),
            Row::new(say!(language, "message", context = "a row of a problem"), new)
                .part(Part::Subject),
            Row::new(follower, own),
        ];
        let (verdict, reason) = match *right {
            _ if right.has(REFUSES) => (
                say!(language, "{follower} refuses.", follower),
                say!(language, "Its entry {index} has another term than the dashed one.", index),
            ),
            Answer::NONE => (
                say!(language, "{follower} accepts, and removes nothing.", follower),
                say!(
                    language,
                    "Entry {index} matches, and no new entry conflicts. A message can be late, so \
                     it says nothing about the entries beyond it.",
                    index
                ),
            ),
            _ => (
                say!(language, "{follower} removes its entries from {index} on.", follower, index),
                say!(
                    language,
                    "The dashed entry matches, and entry {index} is the first with another term.",
                    index
                ),
            ),
        };
        let entries = (1..=COLUMNS).map(|first| say!(language, "entry {first}", first));
        Sheet {
            board: Board { columns, rows },
            setting: say!(
                language,
                "{follower} gets this AppendEntries from its leader, {leader}. Each box shows a \
                 term. {leader} expects {follower} to hold the dashed entry. Any after it are \
                 new.",
                follower,
                leader
            ),
            question: say!(
                language,
                "By Raft's rules, does {follower} refuse? If not, tap every entry that it removes.",
                follower
            ),
            picks: entries.chain([say!(language, "It refuses")]).collect(),
            buttons: vec![REFUSES],
            nothing: Some(say!(language, "removes nothing")),
            verdict,
            reason,
            rule: if right.has(REFUSES) { "refuse_gap" } else { "remove_conflict" },
        }
    }

    fn lesson(dealt: &Dealt<Self>, given: Answer, language: impl Translator) -> Lesson {
        let Dealt { facts: facts @ Self { message, .. }, right, .. } = dealt;
        if given.has(REFUSES) {
            return Lesson::cautious(say!(
                language,
                "Your answer is too cautious. It breaks nothing, but a follower that refuses a \
                 matching message never catches up."
            ));
        }
        let (mut script, follower) = (dealt.script.frozen(), dealt.script.name(message.to));
        let mut supposed =
            vec![say!(language, "Suppose that {follower} does what you have answered.", follower)];
        let has_gap = facts.leaves_gap(given);
        supposed.extend(has_gap.then(|| say!(language, "Its log then ends at the gap.")));
        script.say(language.sentences(&supposed));
        script.overrule(message.to, Decision::Accept, given.0);
        script.act(Choice::Deliver(*message));
        script.settle();
        let harm = divergence(script.copy(), *message, language)
            .or_else(|| later_loss::<Self>(&script, message.from, language));
        let keeps_too_much = right.has(REFUSES) || given.minus(*right) == Answer::NONE;
        let bug = if keeps_too_much { "no_consistency_check" } else { "truncate_always" };
        let mistake = if right.has(REFUSES) {
            say!(
                language,
                "{follower} would accept a message that does not match its log.",
                follower
            )
        } else if has_gap {
            say!(language, "An entry can go only with all after it, or the log would have a gap.")
        } else if keeps_too_much {
            say!(
                language,
                "The first conflict and all entries after it belong to a wrong log, and must go."
            )
        } else {
            say!(language, "{follower} would remove an entry that is in no conflict.", follower)
        };
        harm.unwrap_or_else(|| Lesson::like_bug(bug, language)).after(mistake, language)
    }
}

/// Commits a write. Returns the lesson if the follower then applies another entry than its leader.
fn divergence(mut script: Script, message: MessageId, language: impl Translator) -> Option<Lesson> {
    write(&mut script, message.from);
    script.fire(message.from, Timer::Heartbeat);
    script.settle();
    let view = script.view();
    let [own, other] = [message.to, message.from].map(|it| &view.servers[it.index()]);
    let mut pairs = own.log.iter().zip(&other.log);
    let (entry, _) =
        pairs.find(|(own, it)| own.committed && it.committed && own.term != it.term)?;
    let (follower, leader, index) = (own.name, other.name, entry.index);
    let harm = say!(
        language,
        "With your answer, {follower} and {leader} both commit index {index}, but with different \
         entries.",
        follower,
        leader,
        index
    );
    Some(Lesson::harm::<Append>(script, harm))
}
