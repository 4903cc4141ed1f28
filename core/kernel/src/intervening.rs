//! The effect of each choice on the world.
//!
//! A choice is one step. It either takes effect or is refused with a reason. Both outcomes are
//! events, and both are part of the digest.

use super::choice::{Choice, Ignored, Refusal};
use super::connection::Ending;
use super::digest::Encode;
use super::event::{EventId, EventKind, LossReason};
use super::handling::{CHOOSE, Departure};
use super::liar::Tampering;
use super::network::{Link, LinkSettings, MessageId};
use super::old::OldRule;
use super::place::PlaceAction;
use super::process::{NodeId, Process};
use super::queue::HELD;
use super::world::{Flight, Item, Node, Stepped, World};

impl<P: Process> World<P> {
    /// Applies a choice now, as a step.
    ///
    /// # Panics
    /// If it names a node that does not exist. Such choices are rejected when they are read.
    pub fn apply(&mut self, choice: &Choice<P::Operation>) -> Stepped {
        let stepped = self.begin_choice(choice);
        while let Some(part) = self.next_part(choice) {
            self.apply_part(&part);
        }
        stepped
    }

    /// Applies one of the choices that the current step's choice consists of.
    #[cold]
    pub(super) fn apply_part(&mut self, part: &Choice<P::Operation>) -> Stepped {
        let node = part.nodes()[0];
        let event =
            self.emit(node, &[EventId::new(self.steps, 0)], || EventKind::Chosen(part.clone()));
        self.intervene(part, event);
        Stepped { node: Some(node), meddled: true }
    }

    /// Applies a choice as a step, except for its [parts](Self::next_part).
    pub(super) fn begin_choice(&mut self, choice: &Choice<P::Operation>) -> Stepped {
        let nodes = choice.nodes();
        let count = self.nodes.len();
        assert!(nodes.iter().all(|node| node.index() < count), "a choice names existing nodes");
        let first = match choice {
            Choice::AtPlace { place, .. } => self.nodes_in(place).iter().next(),
            _ => nodes.first().copied(),
        };
        let node = first.unwrap_or(NodeId(0));
        self.begin_step(self.now_us);
        self.record(CHOOSE, node, 0);
        choice.encode(&mut self.digest);
        let refusal = self.refusal(choice);
        self.digest.word(refusal.map_or(0, |refusal| refusal as u64 + 1));
        match refusal {
            None => {
                if self.is_already_so(choice) {
                    let (time_us, refusal) = (self.now_us, Refusal::AlreadySo);
                    self.ignored.push(Ignored { time_us, choice: choice.clone(), refusal });
                }
                let event = self.emit(node, &[], || EventKind::Chosen(choice.clone()));
                self.intervene(choice, event);
            }
            Some(refusal) => self.ignore(node, &[], choice.clone(), refusal),
        }
        let everywhere = matches!(
            choice,
            Choice::Plant { .. } | Choice::Set { .. } | Choice::AtPlace { .. } | Choice::Manual(_)
        );
        // Client operations and reseeding are not faults, so they do not end a fault-free period.
        let meddled = !matches!(choice, Choice::Operate { .. } | Choice::Reseed(_));
        Stepped { node: (!everywhere).then_some(node), meddled }
    }

    /// Records that a choice has no effect.
    fn ignore(
        &mut self,
        node: NodeId,
        causes: &[EventId],
        choice: Choice<P::Operation>,
        refusal: Refusal,
    ) {
        self.emit(node, causes, || EventKind::Ignored(choice.clone(), refusal));
        self.ignored.push(Ignored { time_us: self.now_us, choice, refusal });
    }

    /// Tells whether `choice` asks for the state that a link, clock, disk or the mode already has.
    fn is_already_so(&self, choice: &Choice<P::Operation>) -> bool {
        match *choice {
            Choice::Cut { from, to, both_ways } | Choice::Heal { from, to, both_ways } => {
                let up = matches!(choice, Choice::Heal { .. });
                self.link(from, to).up == up && (!both_ways || self.link(to, from).up == up)
            }
            Choice::HealAll => self.links.iter().all(|link| link.up),
            Choice::ClockRate { node, rate_ppm } => self.node(node).clock.rate_ppm() == rate_ppm,
            Choice::ClockJump { by_us, .. } => by_us == 0,
            Choice::Disk { node, speed } => self.node(node).disk.speed() == speed,
            Choice::Manual(is_on) => self.is_manual() == is_on,
            _ => false,
        }
    }

    /// Returns the reason why `choice` does not apply now, if any.
    fn refusal(&self, choice: &Choice<P::Operation>) -> Option<Refusal> {
        let is_up = |node: &NodeId| (!self.node(*node).up).then_some(Refusal::Down);
        let runs = |node: &NodeId| {
            is_up(node).or_else(|| self.node(*node).paused.then_some(Refusal::Paused))
        };
        match choice {
            Choice::Crash(node) => is_up(node),
            Choice::Restart(node) => self.node(*node).up.then_some(Refusal::Up),
            Choice::Pause(node) => runs(node),
            Choice::Resume(node) => {
                is_up(node).or_else(|| (!self.node(*node).paused).then_some(Refusal::NotPaused))
            }
            Choice::Fire { node, .. } | Choice::FireTwin { node, .. } => runs(node)
                .or_else(|| self.fired_by(choice).is_none().then_some(Refusal::TimerStopped)),
            Choice::Operate { node, .. }
            | Choice::Instruct { node, .. }
            | Choice::Overrule { node, .. }
            | Choice::Twin { node, .. } => runs(node),
            Choice::Tamper { node, .. } => is_up(node),
            Choice::AtPlace { place, action } => self.refusal_at(place, *action),
            Choice::Locate { node, place } => self.refusal_to_locate(*node, place),
            Choice::StopLying(node) => (!self.node(*node).lies()).then_some(Refusal::Honest),
            Choice::Lose(id)
            | Choice::Hold(id)
            | Choice::Deliver(id)
            | Choice::Delay { message: id, .. } => {
                self.alterable(*id).is_none().then_some(Refusal::NoSuchMessage)
            }
            Choice::Duplicate(id) => match self.alterable(*id) {
                None => Some(Refusal::NoSuchMessage),
                Some(_) if self.has_streams() => Some(Refusal::OnStream),
                Some(flight) => (flight.copies == u8::MAX).then_some(Refusal::TooManyCopies),
            },
            Choice::Cut { .. }
            | Choice::Heal { .. }
            | Choice::HealAll
            | Choice::Partition(_)
            | Choice::Network(_)
            | Choice::ClockRate { .. }
            | Choice::ClockJump { .. }
            | Choice::Plant { .. }
            | Choice::Set { .. }
            | Choice::Link { .. }
            | Choice::DestroyDisk(_)
            | Choice::Disk { .. }
            | Choice::Manual(_)
            | Choice::Reseed(_) => None,
        }
    }

    /// Returns the in-flight message `id` if a choice can still affect it. A message lost to a cut
    /// or a choice stays lost, although it remains visible until its drop time.
    fn alterable(&self, id: MessageId) -> Option<&Flight<P::Message>> {
        self.flights().find(|flight| flight.id == id && !flight.is_lost())
    }

    fn intervene(&mut self, choice: &Choice<P::Operation>, event: EventId) {
        match choice {
            Choice::Crash(node) => self.crash(*node, event),
            Choice::DestroyDisk(at) => {
                if self.nodes[at.index()].up {
                    self.crash(*at, event);
                }
                let node = &mut self.nodes[at.index()];
                node.disk.replace(P::Durable::default());
                node.process = node.process.recover(node.disk.synced());
            }
            Choice::Restart(node) => {
                self.nodes[node.index()].up = true;
                self.survey_disks();
                self.start(*node, &[event]);
            }
            Choice::Pause(node) => {
                self.nodes[node.index()].paused = true;
                self.timers.freeze(*node, true);
            }
            Choice::Resume(node) => {
                self.resume(*node);
                if std::mem::take(&mut self.nodes[node.index()].is_set_anew) {
                    self.adjust(*node, true, event);
                }
            }
            Choice::Fire { node, timer } => {
                self.timers.stop(*node, *timer);
                self.ring(*node, *timer, event);
            }
            Choice::Cut { from, to, both_ways } => {
                self.set_link(*from, *to, *both_ways, Some(event));
            }
            Choice::Heal { from, to, both_ways } => self.set_link(*from, *to, *both_ways, None),
            Choice::HealAll => {
                self.links.iter_mut().for_each(Link::heal);
                self.forget_cut_off();
            }
            Choice::Partition(groups) => self.partition(groups, event),
            Choice::Lose(_)
            | Choice::Duplicate(_)
            | Choice::Delay { .. }
            | Choice::Hold(_)
            | Choice::Deliver(_)
                if self.has_streams() =>
            {
                self.handle_on_stream(choice, event)
            }
            Choice::Lose(_)
            | Choice::Duplicate(_)
            | Choice::Delay { .. }
            | Choice::Hold(_)
            | Choice::Deliver(_) => self.handle_message(choice, event),
            Choice::Network(settings) => self.set_network(*settings),
            Choice::ClockRate { node, rate_ppm } => {
                self.nodes[node.index()].clock.set_rate(*rate_ppm, self.now_us);
                self.follow_clock(*node, 0);
            }
            Choice::ClockJump { node, by_us } => {
                let jumped_us = self.nodes[node.index()].clock.jump(*by_us, self.now_us);
                self.follow_clock(*node, jumped_us);
            }
            Choice::Operate { node, operation } => self.operate(*node, operation, event),
            Choice::Plant { bug, planted } => {
                for process in self.nodes.iter_mut().flat_map(Node::copies) {
                    process.plant(*bug, *planted);
                }
            }
            Choice::Set { setting, value } => self.set(*setting, *value, event),
            Choice::Instruct { node, .. } | Choice::Overrule { node, .. } => {
                self.instruct(*node, choice, event)
            }
            Choice::Reseed(seed) => self.draw_from(*seed),
            Choice::Link { from, to, both_ways, settings } => {
                self.behave(*from, *to, *settings);
                if *both_ways {
                    self.behave(*to, *from, *settings);
                }
            }
            Choice::Twin { node, sides } => {
                let sides = sides.each_ref().map(|side| side.iter().copied().collect());
                self.split(*node, sides, event);
            }
            Choice::Tamper { node, edit, towards } => {
                let towards = towards.iter().copied().collect();
                self.tamper(*node, Tampering { edit: *edit, towards });
            }
            Choice::StopLying(node) => self.stop_lying(*node),
            Choice::Disk { node, speed } => self.set_disk(*node, *speed),
            Choice::AtPlace { place, action } => match action {
                PlaceAction::CutOff => self.set_links_of_place(place, Some(event)),
                PlaceAction::Reconnect => self.set_links_of_place(place, None),
                // The crashes and restarts follow as parts.
                PlaceAction::PowerOff | PlaceAction::PowerOn => {}
            },
            Choice::Locate { node, place } => self.locate(*node, *place),
            Choice::Manual(is_on) => self.set_manual(*is_on, event),
            Choice::FireTwin { node, timer } => {
                self.timers.stop(self.timers.twin_of(*node), *timer);
                self.ring_twin(*node, *timer, event);
            }
        }
        if self.is_manual() {
            self.stay_manual(choice);
        }
        if self.has_streams() {
            self.reconnect(event);
        }
    }

    fn set(&mut self, setting: u16, value: u64, event: EventId) {
        for node in &mut self.nodes {
            node.copies().for_each(|process| process.set(setting, value));
            node.is_set_anew = node.paused;
        }
        for node in (0..).map(NodeId).take(self.nodes.len()) {
            if self.node(node).runs() {
                self.adjust(node, false, event);
            }
        }
    }

    fn resume(&mut self, at: NodeId) {
        let node = &mut self.nodes[at.index()];
        node.paused = false;
        let backlog = std::mem::take(&mut node.backlog);
        self.timers.freeze(at, false);
        let first = self.sequence + 1;
        for item in backlog {
            let key = (self.now_us, self.next_sequence());
            self.queue.push(key, item);
        }
        if self.has_streams() {
            self.put_behind_backlog(at, first);
        }
    }

    /// Notifies a node of a settings change, so that it recomputes derived values and resets
    /// timers.
    fn adjust(&mut self, node: NodeId, slept: bool, event: EventId) {
        if !self.surroundings.rules.has(OldRule::SettingsUnheard) {
            self.call(node, event, |process, _, context| process.adjust(slept, context));
            self.call_twin(node, event, &mut |twin, context| twin.adjust(slept, context));
        }
    }

    fn follow_clock(&mut self, node: NodeId, jumped_us: i64) {
        let clock = self.nodes[node.index()].clock;
        self.timers.follow(node, &clock, self.now_us, jumped_us);
        self.follow_late_timers(node);
    }

    fn operate(&mut self, node: NodeId, operation: &P::Operation, event: EventId) {
        let mut taken = false;
        self.call(node, event, |process, _, context| {
            taken = process.operate(operation.clone(), context);
        });
        if !taken {
            let choice = Choice::Operate { node, operation: operation.clone() };
            self.ignore(node, &[event], choice, Refusal::NoClient);
        }
    }

    /// Passes an instruction or a decision to a node. A refusal is known only after the call, so it
    /// is emitted as a separate event.
    fn instruct(&mut self, node: NodeId, choice: &Choice<P::Operation>, event: EventId) {
        let mut willing = false;
        self.call(node, event, |process, _, context| {
            willing = match *choice {
                Choice::Instruct { instruction, operand, .. } => {
                    process.instruct(instruction, operand, context)
                }
                Choice::Overrule { decision, operand, .. } => {
                    process.overrule(decision, operand, context)
                }
                _ => false,
            };
        });
        if !willing {
            self.ignore(node, &[event], choice.clone(), Refusal::Unwilling);
        }
    }

    /// Changes the settings of one link, for messages sent from now on.
    pub(super) fn behave(&mut self, from: NodeId, to: NodeId, settings: LinkSettings) {
        let place = self.link_place(from, to);
        self.links[place].settings = self.over_distance(from, to, settings);
    }

    /// Cuts a link because of the event `cut_by`, or heals it if `cut_by` is `None`.
    pub(super) fn set_link(
        &mut self,
        from: NodeId,
        to: NodeId,
        both_ways: bool,
        cut_by: Option<EventId>,
    ) {
        self.set_one_way(from, to, cut_by);
        if both_ways {
            self.set_one_way(to, from, cut_by);
        }
    }

    fn set_one_way(&mut self, from: NodeId, to: NodeId, cut_by: Option<EventId>) {
        let place = self.link_place(from, to);
        let link = &mut self.links[place];
        match cut_by {
            None => link.heal(),
            Some(event) if link.up => {
                link.cut(event);
                if self.has_streams() {
                    self.break_connection(from, to, Ending::Silence, event);
                } else {
                    self.break_flights(from, to, event);
                }
            }
            Some(_) => {}
        }
    }

    fn partition(&mut self, groups: &[Vec<NodeId>], event: EventId) {
        let group_of = |node: NodeId| groups.iter().position(|group| group.contains(&node));
        for from in groups.iter().flatten() {
            for to in groups.iter().flatten() {
                let together = group_of(*from) == group_of(*to);
                self.set_one_way(*from, *to, (!together).then_some(event));
            }
        }
    }

    /// Drops the messages in flight on a link at the moment it is cut.
    fn break_flights(&mut self, from: NodeId, to: NodeId, event: EventId) {
        let Self { queue, sequence, now_us, .. } = self;
        queue.reschedule(|_, item| {
            let Item::Flight(flight) = item else { return None };
            let breaks_now = flight.breaks.is_some_and(|(time_us, _)| time_us <= *now_us);
            if (flight.id.from, flight.id.to) != (from, to)
                || breaks_now && flight.held_us.is_none()
            {
                return None;
            }
            flight.held_us = None;
            flight.breaks = Some((*now_us, LossReason::Cut));
            flight.meddling = Some(event);
            *sequence += 1;
            Some((*now_us, *sequence))
        });
    }

    /// Applies a choice to one datagram in flight.
    fn handle_message(&mut self, choice: &Choice<P::Operation>, event: EventId) {
        if let Choice::Duplicate(id) = choice {
            return self.duplicate(*id, event);
        }
        let Self { queue, sequence, now_us, .. } = self;
        queue.reschedule(|_, item| {
            let Item::Flight(flight) = item else { return None };
            match choice {
                Choice::Lose(id) if *id == flight.id => {
                    flight.breaks = Some((*now_us, LossReason::Choice));
                }
                Choice::Delay { message, by_us } if *message == flight.id => {
                    // A held message may be long overdue, so the delay counts from now at the
                    // earliest.
                    flight.due_us = flight.due_us.max(*now_us).saturating_add(*by_us);
                    if let Some((breaks_us, _)) = &mut flight.breaks {
                        *breaks_us = (*breaks_us).max(*now_us).saturating_add(*by_us);
                    }
                }
                Choice::Hold(id) if *id == flight.id => {
                    flight.held_us = Some(*now_us);
                    flight.meddling = Some(event);
                    return Some(HELD);
                }
                Choice::Deliver(id) if *id == flight.id => {
                    flight.due_us = *now_us;
                    flight.breaks = None;
                }
                _ => return None,
            }
            flight.held_us = None;
            flight.meddling = Some(event);
            *sequence += 1;
            Some((flight.breaks.map_or(flight.due_us, |(time_us, _)| time_us), *sequence))
        });
    }

    /// Sends a copy of a message from the original sender, now. The network never duplicates this
    /// copy at random.
    fn duplicate(&mut self, id: MessageId, event: EventId) {
        let Some(Flight { message, cause, copies, .. }) = self.alterable(id) else { return };
        let (message, cause, copy) = (message.clone(), *cause, copies + 1);
        // Update every copy, so that this copy number is not reused whichever is duplicated next.
        self.queue.reschedule(|_, item| {
            if let Item::Flight(flight) = item
                && same_message(flight.id, id)
            {
                flight.copies = copy;
            }
            None
        });
        let plan = self.link(id.from, id.to).plan_of_copy(id.count, copy);
        let id = MessageId { copy, ..id };
        self.launch(plan, Departure { id, message, cause, meddling: Some(event), copies: copy });
    }
}

fn same_message(one: MessageId, other: MessageId) -> bool {
    MessageId { copy: 0, ..one } == MessageId { copy: 0, ..other }
}
