//! Groups the links that matter into beats.
//!
//! Messages are one wave if they are of one kind and fly at the same time, or answer the same wave.
//! Waves that begin together are one beat, since nobody could follow them one after the other.

use std::collections::BTreeSet;

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::time::Moment;

use super::chains::{Link, Source};
use super::{Beat, Kind, Mark, just_after, turns};
use crate::shared::geometry::STAGES;
use crate::shared::hop::{Followed, Hop, Outcome};
use crate::shared::run::Run;

/// The part of its way, as one in this many, that a message must have flown to be part of a beat.
const MIN_FLOWN: u64 = 8;
/// The part of a wave's first flight, as one in this many, within which another begins with it.
const TOGETHER: u64 = 3;

/// The most messages that a picture is asked about at once. It may limit those of one frame.
const STAGED_AT_ONCE: usize = 10;
/// The most messages of a step's background that are kept, and so the most heartbeats that its
/// diagram draws. Those in flight at its start or its end do not count.
const MAX_BACKGROUND: usize = 64;

/// A beat with the indexes of its links.
struct Group {
    beat: Beat,
    links: Vec<usize>,
    /// The group whose messages it answers.
    answers: Option<usize>,
}

/// Lists the beats of the links between two moments.
pub(super) fn group(run: &Run, links: &[Link], from: Moment, to: Moment) -> Vec<Beat> {
    let (layout, drawn) = (&run.scene.layout, drawn(run, links));
    let mut order = Vec::from_iter((0..links.len()).filter(|index| links[*index].matters));
    // A message from before the first moment is read only at its arrival.
    order.sort_by_key(|index| links[*index].start);
    let mut groups: Vec<Group> = Vec::new();
    // By hand, a message waits in its inbox from the moment of its sending.
    let is_by_hand = super::is_by_hand(&run.session, from);
    let waits = |hop: &Hop| {
        is_by_hand && hop.outcome == Outcome::Flying && hop.message.id.from != hop.message.id.to
    };
    for index in order {
        let link = &links[index];
        let kind = match (&link.what, link.hop().map(|hop| STAGES.of(layout.lab).follows(hop))) {
            // A picture of several layers does not tell each one's timers.
            (Source::Timer(Some(lab)), _) if *lab != layout.lab => continue,
            (Source::Timer(_), _) => Kind::Timeout(NodeSet::of(link.node)),
            (_, Some(Followed::InLayer(layer))) => Kind::Layer(layer),
            (Source::Message(_), Some(Followed::Not)) => {
                let asking = groups.iter_mut().rfind(|group| group.awaits_in_layer(link));
                asking.into_iter().for_each(|group| group.add(index, link));
                continue;
            }
            (Source::Message(hop), _)
                if drawn.contains(&hop.message.id) && (has_flown(hop, from) || waits(hop)) =>
            {
                Kind::Wave
            }
            (Source::Message(hop), _) if drawn.contains(&hop.message.id) && is_loss(hop, from) => {
                Kind::Loss
            }
            _ => continue,
        };
        // An answer goes back to the sender of its cause.
        let is_answer = |cause: &usize| {
            let ids =
                links[*cause].hop().zip(link.hop()).map(|(a, b)| (a.message.id, b.message.id));
            ids.is_some_and(|(asked, answer)| asked.from == answer.to)
        };
        let asked = link.cause.filter(is_answer);
        let answers =
            asked.and_then(|asked| groups.iter().position(|it| it.links.contains(&asked)));
        let place = groups.iter().rposition(|group| group.takes(kind, link, answers, links));
        // After a timeout, a layer's second try is a beat of its own.
        let is_timeout = |group: &Group| matches!(group.beat.kind, Kind::Timeout(_));
        let place = place.filter(|at| kind == Kind::Wave || !groups[*at..].iter().any(is_timeout));
        let place = place.unwrap_or_else(|| {
            groups.push(Group::new(kind, link, answers, from));
            groups.len() - 1
        });
        groups[place].add(index, link);
    }
    groups.sort_by_key(|group| group.beat.start);
    let mut beats = merged(groups.into_iter().map(|group| group.beat));
    join_timeouts(&mut beats);
    stagger_layers(&mut beats, to);
    beats.iter_mut().for_each(name);
    turns::add(run, links, &mut beats, to);
    set_ends(&mut beats, to);
    beats
}

/// Lists the messages that are in no beat: the first of those that are sent before the last beat
/// ends, and all that fly at either end.
pub(super) fn background(links: &[Link], beats: &[Beat]) -> Vec<Hop> {
    let end = beats.iter().map(|beat| beat.end).max();
    let told = BTreeSet::from_iter(beats.iter().flat_map(|it| &it.hops).map(|it| it.message.id));
    let hops = links.iter().filter_map(Link::hop).filter(|hop| !told.contains(&hop.message.id));
    let (open, whole): (Vec<_>, Vec<_>) =
        hops.partition(|hop| hop.is_from_before() || hop.outcome == Outcome::Flying);
    let early = whole.into_iter().filter(|hop| end.is_none_or(|end| hop.start <= end));
    early.take(MAX_BACKGROUND).chain(open).cloned().collect()
}

/// Lists the messages that matter and that the picture draws. In free play, votes always count: the
/// diagram must show how a leader is elected.
fn drawn(run: &Run, links: &[Link]) -> Vec<MessageId> {
    let layout = &run.scene.layout;
    let hops = links.iter().filter(|link| link.matters).filter_map(Link::hop);
    let hops = hops.filter(|hop| STAGES.of(layout.lab).follows(hop) == Followed::InWave);
    let messages = Vec::from_iter(hops.map(|hop| hop.message.clone()));
    let staged = messages.chunks(STAGED_AT_ONCE).flat_map(|messages| {
        let mut view = LabView { messages: messages.to_vec(), ..(*run.scene.view).clone() };
        STAGES.of(run.scene.lab).stage(layout, &mut view);
        view.messages
    });
    let is_drawn =
        |it: &MessageView| !run.leaves_out(it) || is_of_election(it.kind) && !run.is_told();
    staged.filter(is_drawn).map(|message| message.id).collect()
}

/// Tells whether messages of a kind ask for a vote or a pre-vote in Raft, or answer that.
const fn is_of_election(kind: MessageKind) -> bool {
    use MessageKind::{PreVoteGranted, PreVoteRefused, PreVoteRequest};
    use MessageKind::{VoteGranted, VoteRefused, VoteRequest};
    matches!(kind, VoteRequest | VoteGranted | VoteRefused)
        || matches!(kind, PreVoteRequest | PreVoteGranted | PreVoteRefused)
}

/// Tells whether a message is seen on its way after a moment.
fn has_flown(hop: &Hop, from: Moment) -> bool {
    let MessageView { id, sent_us, due_us, .. } = hop.message;
    let flown_us = hop.end.time_us.saturating_sub(sent_us.max(from.time_us));
    let is_far = hop.outcome != Outcome::Flying || flown_us * MIN_FLOWN >= due_us - sent_us;
    id.from != id.to && flown_us > 1 && is_far
}

/// Tells whether a message is sent and lost after a moment, or lost by the move at that moment.
fn is_loss(hop: &Hop, from: Moment) -> bool {
    let is_after = hop.message.sent_us > from.time_us;
    hop.outcome == Outcome::Lost && (is_after || hop.end.time_us == from.time_us)
}

impl Group {
    fn new(kind: Kind, link: &Link, answers: Option<usize>, from: Moment) -> Self {
        let start = match &link.what {
            Source::Timer(_) => link.start,
            Source::Message(hop) if kind == Kind::Loss => hop.end,
            // The step that sends a wave still belongs to the beat before it.
            _ => just_after(link.start.max(from)),
        };
        let has_note = matches!(link.what, Source::Timer(Some(_)));
        let beat = Beat { has_note, ..Beat::new(kind, start) };
        Self { beat, links: Vec::new(), answers }
    }

    /// Tells whether a link, which `answers` some group, belongs to this one.
    fn takes(&self, kind: Kind, link: &Link, answers: Option<usize>, links: &[Link]) -> bool {
        let Some(hop) = link.hop().filter(|_| kind == Kind::Wave) else {
            // Two orders that pass a layer together have a beat each.
            let first = self.beat.hops.first().map(|it| it.message.id.from);
            let is_with_it = matches!(kind, Kind::Layer(_))
                && link.hop().map(|it| it.message.id.from) == first
                || kind == Kind::Loss && self.beat.start.time_us == link.start.time_us;
            return is_with_it && kind == self.beat.kind;
        };
        let is_sibling = answers.is_some() && answers == self.answers;
        let is_like = |other: &Hop| {
            (is_sibling || other.message.kind_name == hop.message.kind_name)
                && other.end.time_us > link.start.time_us
        };
        // An answer to an answer is a new round, even if a slow message of the last still flies.
        let mut causes = std::iter::successors(link.cause, |it| links[*it].cause).take(4);
        self.beat.kind == Kind::Wave
            && self.beat.hops.iter().any(is_like)
            && !causes.any(|cause| self.links.contains(&cause))
    }

    /// Tells whether this is a layer's beat with a request whose answer a link is: the first
    /// message back.
    fn awaits_in_layer(&self, link: &Link) -> bool {
        let Some(MessageId { from, to, .. }) = link.hop().map(|hop| hop.message.id) else {
            return false;
        };
        let between = |ends| {
            self.beat.hops.iter().filter(move |it| (it.message.id.from, it.message.id.to) == ends)
        };
        let asked = between((to, from)).filter(|it| it.end <= link.start).count();
        matches!(self.beat.kind, Kind::Layer(_)) && asked > between((from, to)).count()
    }

    fn add(&mut self, index: usize, link: &Link) {
        let at = link.hop().map_or(link.start, |hop| hop.end);
        self.links.push(index);
        self.beat.hops.extend(link.hop().cloned());
        if let Source::Timer(_) = link.what {
            let (node, rank, why) = (link.node, link.rank, link.notes.clone());
            self.beat.marks.push(Mark { node, at, rank, turn: None, why });
        }
        self.beat.changes.extend(link.changes.then_some((at, link.node)));
    }
}

/// Joins the beats that begin together.
fn merged(beats: impl Iterator<Item = Beat>) -> Vec<Beat> {
    let mut merged: Vec<Beat> = Vec::new();
    for beat in beats {
        let mut earlier = (merged.len().saturating_sub(3)..merged.len()).rev();
        let Some(last) = earlier.find(|it| begin_together(&merged[*it..], &beat)) else {
            merged.push(beat);
            continue;
        };
        let last = &mut merged[last];
        if let (Kind::Timeout(nodes), Kind::Timeout(more)) = (&mut last.kind, beat.kind) {
            *nodes = nodes.union(more);
        }
        last.hops.extend(beat.hops);
        last.marks.extend(beat.marks);
        last.changes.extend(beat.changes);
    }
    merged
}

/// Lets a layer's beat that begins together with another wait until its first message is half way.
/// The other's line would otherwise never be shown.
fn stagger_layers(beats: &mut [Beat], to: Moment) {
    for index in 1..beats.len() {
        let [earlier, later] = [index - 1, index].map(|it| &beats[it]);
        let are_layers = matches!((earlier.kind, later.kind), (Kind::Layer(_), Kind::Layer(_)));
        if are_layers && later.start == earlier.start {
            let next = beats.get(index + 1).map_or(to, |it| it.start).min(later.first_arrival());
            let time_us = later.start.time_us.midpoint(next.time_us);
            beats[index].start = later.start.max(Moment { time_us, taken: 0 });
        }
    }
}

/// Joins the timeouts that follow each other and lead to the same wave. Their beat begins with the
/// last of them.
fn join_timeouts(beats: &mut Vec<Beat>) {
    for index in (1..beats.len().saturating_sub(1)).rev() {
        let Some([earlier, later, wave]) = beats.get_mut(index - 1..=index + 1) else { continue };
        if let (Kind::Timeout(first), Kind::Timeout(more)) = (earlier.kind, later.kind)
            && first.iter().all(|node| wave.ends()[0].contains(node) && !more.contains(node))
        {
            later.kind = Kind::Timeout(first.union(more));
            later.marks.append(&mut earlier.marks);
            later.changes.append(&mut earlier.changes);
            beats.remove(index - 1);
        }
    }
}

/// Tells whether a `later` beat is seen as one with the first of some `beats`.
fn begin_together(beats: &[Beat], later: &Beat) -> bool {
    let first = &beats[0];
    let since_us = later.start.time_us - first.start.time_us;
    match (first.kind, later.kind) {
        (Kind::Wave, Kind::Wave) => {
            since_us * TOGETHER <= first.first_arrival().time_us.saturating_sub(first.start.time_us)
        }
        // A second candidate's requests have joined the wave of the first.
        (Kind::Timeout(_), Kind::Timeout(nodes)) => {
            let is_its = |hop: &Hop| {
                nodes.contains(hop.message.id.from) && hop.message.sent_us >= later.start.time_us
            };
            since_us == 0 && !later.has_note
                || beats.get(1).is_some_and(|wave| wave.hops.iter().any(is_its))
        }
        _ => false,
    }
}

impl Beat {
    /// Returns the moment at which its first message ends, or else its start.
    fn first_arrival(&self) -> Moment {
        self.hops.iter().map(|hop| hop.end).min().unwrap_or(self.start)
    }
}

/// Chooses the messages that carry a wave's names: as few of each kind as leave no gap in time.
fn name(beat: &mut Beat) {
    let hops = &mut beat.hops;
    hops.sort_by_key(|hop| hop.message.sent_us);
    for first in (0..hops.len()).filter(|_| beat.kind == Kind::Wave) {
        let kind = hops[first].message.kind_name;
        let of_kind = || (0..hops.len()).filter(|it| hops[*it].message.kind_name == kind);
        let named = of_kind().filter(|it| hops[*it].is_named);
        let named_us = named.map(|it| hops[it].end.time_us).max().unwrap_or(0);
        if hops[first].end.time_us > named_us {
            let from_us = named_us.max(hops[first].message.sent_us);
            let flying = of_kind().filter(|it| hops[*it].message.sent_us <= from_us);
            let longest = flying.max_by_key(|it| hops[*it].end.time_us).unwrap_or(first);
            hops[longest].is_named = true;
        }
    }
}

/// Ends each beat with its last arrival, unless the next has an effect before that.
fn set_ends(beats: &mut [Beat], to: Moment) {
    let mut limit = to;
    for beat in beats.iter_mut().rev() {
        let last = beat.hops.iter().map(|hop| hop.end).max().unwrap_or(beat.start);
        // A layer works until the next begins.
        let last = if matches!(beat.kind, Kind::Layer(_)) { to } else { last };
        beat.end = last.min(limit).max(beat.start);
        let effect = match beat.kind {
            Kind::Wave => beat.first_arrival().min(beat.end),
            _ => beat.start,
        };
        limit = Moment { taken: effect.taken.saturating_sub(1), ..effect }.min(limit);
    }
}
