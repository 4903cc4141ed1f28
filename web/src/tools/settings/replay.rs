//! Replays a run's choices under another configuration.
//!
//! Up to the first manual mode, choices keep their moments. From there on they keep only their
//! order, and a message is found by its ends and its content, because its ID may mean another.
//!
//! A session's configuration is fixed, so a changed one always means a new session.

use std::ops::Range;

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::renaming::renamed;
use lockstep_core::lab::session::Move;
use lockstep_core::lab::{Choice, LabConfig, Names, Session};
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::{NodeId, TimerKind};
use lockstep_core::sim::run::Goal;

use crate::player::interventions::update::parted;
use crate::tools::settings::edit::bounds;

/// The run that is wanted in place of the open one.
#[derive(Clone, Debug)]
pub(crate) struct Wanted {
    pub(crate) config: LabConfig,
    pub(crate) seed: u64,
    /// The settings that keep the configuration's value, whatever the choices set them to.
    pub(crate) pinned: Vec<AnySetting>,
}

impl Wanted {
    /// Tells whether a choice sets a pinned setting.
    pub(super) fn overrules(&self, choice: &Choice) -> bool {
        let Choice::Set { setting, .. } = choice else { return false };
        self.pinned.iter().any(|it| it.number() == *setting)
    }

    /// Translates a choice of the session `old`. Returns `None` if it names what this run lacks.
    pub(crate) fn translated(&self, old: &Session, choice: &Choice) -> Option<Choice> {
        let mut choice = match choice {
            Choice::Partition(sides) => parting(sides, old.names(), self.config.names())?,
            _ => renamed(choice, old.names(), self.config.names())?,
        };
        let applies = self.config.allows(&choice) && !self.overrules(&choice);
        if let Choice::Set { setting, value } = &mut choice {
            *value = bounds(&self.config, AnySetting::numbered(*setting)?).clamp(*value);
        }
        applies.then_some(choice)
    }
}

/// Translates a partition. It goes on without the nodes that are gone, and new ones join its
/// largest side. Returns `None` if only one side is left.
fn parting(sides: &[Vec<NodeId>], from: Names, to: Names) -> Option<Choice> {
    let side =
        |side: &Vec<NodeId>| Vec::from_iter(side.iter().filter_map(|it| to.id(from.name(*it))));
    let mut sides = Vec::from_iter(sides.iter().map(side).filter(|side| !side.is_empty()));
    let largest = sides.iter_mut().max_by_key(|side| side.len())?;
    largest.extend(parted(to).filter(|node| from.id(to.name(*node)).is_none()));
    largest.sort_unstable();
    (sides.len() > 1).then_some(Choice::Partition(sides))
}

/// The result of a replay.
#[derive(Debug)]
pub(crate) struct Replayed {
    /// The run. It has a cursor only if the old one's time does not stand for it.
    pub(crate) scenario: Scenario,
    /// The number of moves and scripted choices of which nothing applies.
    pub(crate) left_out: usize,
}

/// Replays the current branch of a session.
pub(crate) fn replay(old: &Session, wanted: &Wanted) -> Replayed {
    let groups = groups(old);
    let is_switch =
        |group: &Range<usize>| old.choices()[group.clone()].iter().any(|(_, it)| is_manual(it));
    let (timed, ordered) =
        groups.split_at(groups.iter().position(is_switch).unwrap_or(groups.len()));
    let mut replayed = keep_moments(old, timed, wanted);
    if ordered.is_empty() {
        return replayed;
    }
    let (mut old, mut new, mut scripted) = (old.clone(), replayed.scenario.open(), Vec::new());
    for group in ordered {
        let (at, is_move) = (old.choices()[group.start].0, old.is_by_hand(group.start));
        if !new.is_manual() || !is_move {
            new.go(Goal::Moment(at.max(new.moment())));
        }
        let choices = translate_group(&mut old, group.clone(), &new, wanted);
        if choices.is_empty() {
            replayed.left_out += 1;
        } else if is_move {
            new.make_move(&choices);
        } else {
            scripted.push(new.choices().len());
            new.redo(&Move { at: new.moment(), choices });
        }
    }
    let mut scenario = Scenario { digest: None, ..Scenario::capture(&new, 0) };
    scenario.by_hand.retain(|index| !scripted.contains(index));
    scenario.cursor.take_if(|_| !new.is_manual());
    Replayed { scenario, ..replayed }
}

const fn is_manual(choice: &Choice) -> bool {
    matches!(choice, Choice::Manual(true))
}

/// Divides the choices into the user's moves and single scripted choices.
fn groups(session: &Session) -> Vec<Range<usize>> {
    let mut lengths = session.moves().into_iter().map(|it| it.choices.len());
    let (mut groups, mut start) = (Vec::new(), 0);
    while start < session.choices().len() {
        let length = if session.is_by_hand(start) { lengths.next().unwrap_or(1) } else { 1 };
        groups.push(start..start + length);
        start += length;
    }
    groups
}

/// Returns a run with those choices of `groups` that apply, each at its old moment.
fn keep_moments(old: &Session, groups: &[Range<usize>], wanted: &Wanted) -> Replayed {
    let (config, seed) = (wanted.config.clone(), wanted.seed);
    let (mut scenario, mut left_out) = (Scenario { config, seed, ..Scenario::default() }, 0);
    for group in groups {
        let first = scenario.choices.len();
        for (at, choice) in &old.choices()[group.clone()] {
            let Some(choice) = wanted.translated(old, choice) else { continue };
            let index = scenario.choices.len();
            scenario.by_hand.extend(old.is_by_hand(group.start).then_some(index));
            scenario.joined.extend((index > first).then_some(Cursor { branch: 0, at: *at }));
            scenario.choices.push((*at, choice));
        }
        left_out += usize::from(scenario.choices.len() == first);
    }
    Replayed { scenario, left_out }
}

/// Returns the choices that repeat a group of `old` at the cursor of `new`.
fn translate_group(
    old: &mut Session,
    group: Range<usize>,
    new: &Session,
    wanted: &Wanted,
) -> Vec<Choice> {
    let (is_move, mut made) = (old.is_by_hand(group.start), old.choices()[group].to_vec());
    old.go(Goal::Moment(made[0].0));
    // "Deliver all" also delivers the messages that only the new run has.
    if made.len() > 1 && made.iter().map(|(_, choice)| choice).eq(&old.round()) {
        return new.round();
    }
    // A move gains these choices by itself, where it needs them.
    let asks_store = |it: &Choice| {
        matches!(
            it,
            Choice::Operate { operation: AnyRequest::Connect(_) | AnyRequest::Store(_), .. }
        )
    };
    if is_move && made.iter().any(|(_, choice)| asks_store(choice)) {
        made.retain(|(_, choice)| !matches!(choice, Choice::Fire { .. } | Choice::Deliver(_)));
    }
    made.dedup_by(|(_, next), (_, last)| matches!(next, Choice::Fire { .. }) && next == last);
    let mut choices = Vec::new();
    for (at, before) in &made {
        let Some(choice) = wanted.translated(old, before) else { continue };
        old.go(Goal::Moment(*at));
        let find = |new: &Session| match before.message() {
            Some(id) => Some(choice.clone().about(counterpart(old, id, new, choice.message()?)?)),
            None => has_timer(new, &choice).then(|| choice.clone()),
        };
        let is_free = before.message().is_none() && has_timer(new, &choice);
        let found = if choices.is_empty() || is_free {
            find(new)
        } else {
            // The message may follow from the move's earlier choices.
            let mut trial = new.clone();
            trial.make_move(&choices);
            find(&trial)
        };
        choices.extend(found);
    }
    choices
}

/// Tells whether the timer that a choice fires is running. Other choices need none.
fn has_timer(session: &Session, choice: &Choice) -> bool {
    let (running, wanted) = match *choice {
        Choice::Fire { node, timer } => (session.timers(node), timer),
        Choice::FireTwin { node, timer } => (session.twin_timers(node), timer),
        _ => return true,
    };
    running.iter().any(|(timer, _)| timer.number() == wanted)
}

/// A message's kind, and its fields as texts.
type Content = (&'static str, Option<Vec<(&'static str, String)>>);

/// Lists the messages in flight that have the same ends as `like`.
fn on_link(session: &Session, like: MessageId) -> Vec<(MessageId, Content)> {
    let messages = session.view(0).messages.into_iter();
    let alike = messages.filter(|it| (it.id.from, it.id.to) == (like.from, like.to));
    alike.map(|it| (it.id, (it.kind_name, session.message_fields(it.id)))).collect()
}

/// Finds the message of `new` that stands for the message `id` of `old`. `renamed` is that ID with
/// the new run's node numbers.
///
/// Its content may have changed, as a proposal's value does with the quorum. It is then a message
/// of the same kind, but none that the user has left waiting.
fn counterpart(
    old: &Session,
    id: MessageId,
    new: &Session,
    renamed: MessageId,
) -> Option<MessageId> {
    let before = on_link(old, id);
    let (_, wanted) = before.iter().find(|(other, _)| *other == id)?;
    let is_new = |content: &Content| before.iter().all(|(_, other)| other != content);
    let fits = |content: &Content| content == wanted || content.0 == wanted.0 && is_new(content);
    let candidates = on_link(new, renamed).into_iter().filter(|(_, content)| fits(content));
    let best = candidates.min_by_key(|(id, content)| (content != wanted, *id != renamed, *id));
    best.map(|(id, _)| id)
}
