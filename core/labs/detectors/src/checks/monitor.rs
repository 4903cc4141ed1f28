//! The monitor: it keeps a record of each node, and runs the checks against it.

use lockstep_framework::check::findings::Findings;
use lockstep_framework::check::{Assumption, Failure, Overdue, Verdict};
use lockstep_kernel::network::MessageId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::old::OldRule::SettingsUnheard;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::{Flight, Stepped, World};

use super::beats::{SeenBeats, Trace};
use super::conduct::{self, KeptNumbers, Pulse};
use super::fault_free::FaultFree;
use super::look::{Arrival, Observation};
use super::promises::{Broken, broken_promises};
use super::record::Record;
use super::words::SeenGroup;
use super::{DetectorCheck, news};
use crate::protocol::message::{Group, Packet};
use crate::protocol::node::Node;
use crate::protocol::old::OldRule::GenerationByClock;
use crate::protocol::opinion::{Detector, MemberState};
use crate::protocol::setting::SettingValues;

/// The number of periods after which a fault no longer affects probes: two probes of Lifeguard's
/// maximum length of eight periods.
const AFTERMATH: u64 = 16;

/// The monitor's record of one node since its last start.
#[derive(Clone, Debug)]
struct Seen {
    /// The settings at the node's last step.
    features: SettingValues,
    /// The time from which the node could act on deadlines, on its steady clock, in microseconds.
    able_us: u64,
    /// Whether the node's timers follow its settings.
    is_timed: bool,
    /// Whether a setting was set since the node's last step.
    has_new_setting: bool,
    is_paused: bool,
    /// The start of the node's last pause, in microseconds of true time.
    paused_us: Option<u64>,
    /// The heartbeat records, indexed by sender. The node's own entry is unused.
    beats: Vec<SeenBeats>,
    pulse: Pulse,
    /// The records of the groups that are running.
    groups: [Option<SeenGroup>; 2],
}

/// The monitor that checks the failure detectors.
#[derive(Clone, Debug, Default)]
pub struct DetectorMonitor {
    /// The record of each node, or `None` while it is down.
    seen: Vec<Option<Seen>>,
    /// The incarnation numbers that each node should have on disk.
    kept: Vec<KeptNumbers>,
    /// The message handled in this step.
    arrival: Option<Arrival>,
    /// By group and node: the highest incarnation that the node has used.
    used: [Vec<u32>; 2],
    fault_free: FaultFree,
    was_checked: bool,
    /// For each of [`DetectorCheck::WHILE_FAULT_FREE`], whether a detector that guarantees it was
    /// running at the end of a fault-free period.
    promised: [bool; 3],
    /// Whether a setting was changed in the run.
    was_set: bool,
    /// The nodes whose worker is stalled.
    stuck: NodeSet,
    /// Whether heartbeats were ever enabled, and whether a group ever was.
    has_beats: bool,
    has_groups: bool,
    record: Record,
    findings: Findings<DetectorCheck>,
}

impl DetectorMonitor {
    /// Returns the verdict of `check` on the run so far.
    #[must_use]
    pub fn verdict(&self, check: DetectorCheck) -> Verdict {
        let is_reached = match check {
            DetectorCheck::DownFound | DetectorCheck::LivingTrusted | DetectorCheck::OneView => {
                self.promised[check as usize]
            }
            DetectorCheck::WindowRight
            | DetectorCheck::ReadBeforeBlamed
            | DetectorCheck::NewerRevives
            | DetectorCheck::SilenceReal
            | DetectorCheck::SilenceNoticed
            | DetectorCheck::BeatsRegular => self.has_beats,
            DetectorCheck::NumberKept => self.kept.iter().any(|kept| kept.was_checked),
            _ => self.has_groups,
        };
        self.findings.verdict(check, is_reached)
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (DetectorCheck, &Failure)> {
        self.findings.failures()
    }

    /// Returns a detector's number of false positives, and its latest detection times in
    /// microseconds.
    #[must_use]
    pub fn record(&self, by: Detector) -> (u64, &[u64]) {
        let place = by as usize;
        (self.record.mistakes[place], &self.record.found_us[place])
    }

    /// Returns how often any node's detector `by` has detected a crash, in the whole run.
    #[must_use]
    pub const fn detections(&self, by: Detector) -> u64 {
        self.record.detections[by as usize]
    }

    /// Counts the jobs that a node has done in the whole run, also before crashes.
    #[must_use]
    pub fn jobs_done(&self, node: NodeId) -> u64 {
        self.record.jobs.get(node.index()).map_or(0, |(earlier, since_crash)| earlier + since_crash)
    }

    /// Returns the last heartbeats that `node` received from `about`, oldest first.
    pub fn trace(&self, node: NodeId, about: NodeId) -> impl Iterator<Item = &Trace> {
        let seen =
            self.seen.get(node.index()).and_then(|seen| seen.as_ref()?.beats.get(about.index()));
        seen.into_iter().flat_map(SeenBeats::trace)
    }

    /// Tells whether the run is in a fault-free period that is still too short to be checked.
    #[must_use]
    pub const fn is_settling(&self) -> bool {
        self.fault_free.is_fault_free && !self.was_checked
    }

    /// Counts how often the current fault-free period has been checked.
    pub const fn inspections(&self) -> u32 {
        self.fault_free.inspections
    }

    /// Records that the next step changes a setting.
    pub fn before_setting(&mut self) {
        self.was_set = true;
        self.seen.iter_mut().flatten().for_each(|seen| seen.has_new_setting = true);
    }

    /// Records the message that the next step handles.
    pub fn before_message(&mut self, id: MessageId, packet: &Packet) {
        self.arrival = Some(Arrival { id, packet: packet.clone() });
    }

    /// Checks the world after a step. `of` extracts a process's detector node, and `packet`
    /// extracts a message's detector packet, if there is one.
    pub fn observe<P: Process>(
        &mut self,
        stepped: Stepped,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
        packet: impl Fn(&P::Message) -> Option<&Packet>,
    ) {
        // A node with a stuck worker may send no heartbeats, so the fault-free period restarts.
        let is_stuck = |node: NodeId| {
            let process = &world.node(node).process;
            of(process).is_some_and(|node| node.worker().is_stuck())
        };
        let turned = stepped.node.filter(|node| is_stuck(*node) != self.stuck.contains(*node));
        if let Some(node) = turned {
            self.stuck =
                if is_stuck(node) { self.stuck.with(node) } else { self.stuck.without(node) };
        }
        if stepped.meddled || turned.is_some() {
            self.fault_free = FaultFree::after(self.fault_free, world, &of);
        }
        match stepped.node {
            Some(node) => self.look(node, stepped.meddled, world, &of, &packet),
            None => {
                let nodes = (0..).map(NodeId).take(world.nodes().len());
                nodes.for_each(|node| self.look(node, true, world, &of, &packet));
            }
        }
        if self.fault_free.is_fault_free && world.now_us() >= self.fault_free.due_us {
            self.check_fault_free(world, &of);
            self.fault_free.record_inspection(world.now_us());
            self.was_checked = true;
        }
    }

    fn look<P: Process>(
        &mut self,
        at: NodeId,
        meddled: bool,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
        packet: impl Fn(&P::Message) -> Option<&Packet>,
    ) {
        let (seat, arrival) = (world.node(at), self.arrival.take());
        let Some(node) = of(&seat.process) else { return };
        self.record.look(at, node, world);
        let nodes = usize::from(node.setup().nodes);
        if self.seen.is_empty() {
            self.seen.resize(nodes, None);
            self.kept.resize(nodes, KeptNumbers::default());
            self.used.iter_mut().for_each(|used| used.resize(nodes, 0));
        }
        let (seen, kept) = (&mut self.seen[at.index()], &mut self.kept[at.index()]);
        if !seat.up {
            *seen = None;
            return;
        }
        let mut look = Observation { arrival: arrival.as_ref(), ..Observation::at(node, world) };
        let seen = seen.get_or_insert_with(|| {
            kept.start(&mut look, seat.disk.destroyed());
            Seen::new(&look)
        });
        if !seen.follow(&mut look, meddled, world) {
            return;
        }
        self.has_beats |= look.features.heartbeats;
        let sent = || {
            let is_now = |flight: &&Flight<P::Message>| flight.sent_by().step() == world.steps();
            let own = world.flights().filter(is_now).filter(|it| it.id.from == at);
            let own = own.filter(|flight| flight.id.copy == 0);
            own.filter_map(|flight| Some((flight.id.to, packet(&flight.message)?)))
        };
        kept.look(&look, !seat.disk.is_behind(), |of, number| {
            sent().any(|(_, packet)| {
                matches!(*packet, Packet::Member { group, incarnation, .. }
                    if (group, incarnation) == (of, number))
            })
        });
        // After a settings change, an arriving heartbeat may have been sent under the old settings.
        if !self.was_set {
            conduct::look_at_connection(&mut look);
        }
        seen.look_at_silences(&mut look, meddled, world);
        for (group, seen) in Group::ALL.into_iter().zip(&mut seen.groups) {
            let (member, used) = (node.group(group), &mut self.used[group as usize]);
            used[at.index()] = used[at.index()].max(member.incarnation());
            // Under an old rule, a disabled group keeps running until its next timer.
            if !member.runs() && !node.runs(group.detector()) {
                *seen = None;
            }
            if !node.runs(group.detector()) {
                continue;
            }
            self.has_groups = true;
            let seen = seen.get_or_insert_with(|| SeenGroup::new(group, &look));
            if look.features.kept_number && member.incarnation() > seen.incarnation() {
                self.fault_free.stalls.raised_us = Some(world.now_us());
            }
            let reachable = || reachable(&self.fault_free, world, node);
            let changed = seen.look(&mut look, used, &reachable);
            // Messages that wait for the disk are not visible yet, so gossip cannot be checked.
            if seat.disk.is_behind() {
                seen.news = NodeSet::EMPTY;
                continue;
            }
            let mut news = seen.news.minus(changed);
            if !news.is_empty() {
                news = news::look(&mut look, (group, member), news, sent());
            }
            let is_listed =
                |about: &NodeId| member.member(*about).claim.opinion != MemberState::Forgotten;
            seen.news = news.union(changed.iter().filter(is_listed).collect());
        }
        for (check, about) in look.complaints {
            let features = &node.setup().features;
            let since_us = world.now_us().saturating_sub(AFTERMATH * features.period_us);
            let missing = match check {
                DetectorCheck::DetourFound => {
                    self.fault_free.stalls.excuse_detour(features, since_us)
                }
                _ => None,
            };
            self.findings.fail_unless(missing, check, vec![at, about], (None, None), world);
        }
    }

    /// Returns the overdue work of a progress check: an opinion that a lasting fault keeps wrong.
    pub(crate) fn overdue<P: Process>(
        &self,
        check: DetectorCheck,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> Option<Overdue> {
        let overdue = self.fault_free.overdue(world.now_us())?;
        let broken = broken_promises(&self.fault_free, world, of);
        broken.iter().any(|promise| promise.check == check).then_some(overdue)
    }

    /// Runs the checks that are due at the end of a fault-free period.
    fn check_fault_free<P: Process>(&mut self, world: &World<P>, of: impl Fn(&P) -> Option<&Node>) {
        for Broken { check, nodes, missing } in broken_promises(&self.fault_free, world, &of) {
            self.findings.fail_unless(missing, check, nodes.into(), (None, None), world);
        }
        let up = || world.nodes().iter().filter(|seat| seat.up).filter_map(|it| of(&it.process));
        for check in DetectorCheck::WHILE_FAULT_FREE {
            let is_promised =
                |node: &Node| Detector::ALL.into_iter().any(|by| check.is_of(by) && node.runs(by));
            if up().any(is_promised) {
                self.promised[check as usize] = true;
            } else {
                self.findings.void(check, Assumption::Unpromised);
            }
        }
    }
}

impl Seen {
    /// Creates the record of a node that has just started.
    fn new(look: &Observation<'_>) -> Self {
        let all = (0..look.node.setup().nodes).map(NodeId);
        Self {
            features: *look.features,
            able_us: look.now_us,
            is_timed: true,
            has_new_setting: false,
            is_paused: false,
            paused_us: None,
            beats: all.map(|about| SeenBeats::new(about, look)).collect(),
            pulse: Pulse::default(),
            groups: [None, None],
        }
    }

    /// Tracks pauses and settings changes, and copies them into `look`. Returns `false` if the node
    /// is paused.
    fn follow<P: Process>(
        &mut self,
        look: &mut Observation<'_>,
        meddled: bool,
        world: &World<P>,
    ) -> bool {
        let is_paused = world.node(look.node.setup().node).paused;
        let was_paused = std::mem::replace(&mut self.is_paused, is_paused);
        if is_paused {
            self.paused_us = if was_paused { self.paused_us } else { Some(world.now_us()) };
            return false;
        }
        // A node recomputes its timers whenever a setting is set, even to the same value.
        if meddled && (std::mem::take(&mut self.has_new_setting) || self.features != *look.features)
        {
            look.before = Some(std::mem::replace(&mut self.features, *look.features));
            self.is_timed &= !world.surroundings().rules.has(SettingsUnheard);
        }
        if was_paused || look.before.is_some() || world.has_late_timers() {
            self.able_us = look.now_us;
        }
        (look.able_us, look.is_timed) = (self.able_us, self.is_timed);
        true
    }

    /// Checks heartbeats and connections.
    fn look_at_silences<P: Process>(
        &mut self,
        look: &mut Observation<'_>,
        meddled: bool,
        world: &World<P>,
    ) {
        let (node, at) = (look.node, look.node.setup().node);
        self.pulse.look(look);
        // The node cannot read first if an intervention fires its timer early. Nor can it if it is
        // paused and resumed in the same microsecond: unread messages then follow its timers, and
        // its clock shows no pause.
        let can_read = !meddled && self.paused_us != Some(world.now_us());
        let by_clock = world.surroundings().rules.has(GenerationByClock);
        for about in node.setup().others() {
            let has_waiting =
                || can_read && world.unhandled(at).any(|flight| flight.id.from == about);
            // A node that lost its disk takes its generation from its clock.
            let knows_lives = !by_clock && world.node(about).disk.destroyed() == 0;
            self.beats[about.index()].look(look, has_waiting, knows_lives);
            if look.arrival.is_none()
                && let Some(connection) = world.connection(at, about)
            {
                let (is_open, seems_open) =
                    (connection.is_believed_by(at), node.is_connected(about));
                look.fail_if(seems_open && !is_open, DetectorCheck::SilenceNoticed, about);
                look.fail_if(is_open && !seems_open, DetectorCheck::SilenceReal, about);
            }
        }
    }
}

/// Returns the nodes that `node` has no reason to accuse: they are running, and have been reachable
/// for a while.
fn reachable<P: Process>(fault_free: &FaultFree, world: &World<P>, node: &Node) -> NodeSet {
    let aftermath_us = AFTERMATH * node.setup().features.period_us;
    if !fault_free.is_passable || world.now_us() < fault_free.since_us + aftermath_us {
        return NodeSet::EMPTY;
    }
    node.setup().others().filter(|other| world.node(*other).runs()).collect()
}
