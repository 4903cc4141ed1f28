//! Random allowed moves, as a student would make them who guesses.

use lockstep_framework::lab::config::bounds::check_choice;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{Choice, Session, TimedChoice};
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::random::RandomStream;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_scenario::exercise::{MoveKind, Permission};
use lockstep_scenario::goal::MAX_JUDGED_STEPS;

use super::Runner;
use crate::exercise::Assignment;

/// The most draws for one move. A draw fails if, say, its node cannot take its request.
const MAX_DRAWS: usize = 32;
/// The slowest and the fastest clock, in parts per million.
const CLOCK_RATES_PPM: (u64, u64) = (100_000, 3_000_000);

/// A source of random attempts at one exercise.
pub(super) struct RandomMoves<'a> {
    assignment: &'a Assignment,
    /// The requests of the script and the solution, and the lab's examples.
    requests: Vec<AnyRequest>,
    /// The messages of the run without moves, each with a moment at which it is in flight.
    messages: Vec<(Moment, MessageId)>,
}

/// A sequence of random numbers.
struct Draws {
    rng: RandomStream,
    count: u64,
}

impl Draws {
    const fn between(&mut self, low: u64, high: u64) -> u64 {
        self.count += 1;
        self.rng.between(self.count, 0, low, high)
    }

    fn flip(&mut self) -> bool {
        self.between(0, 1) == 1
    }

    fn pick<'a, T>(&mut self, all: &'a [T]) -> Option<&'a T> {
        let last = all.len().checked_sub(1)?;
        all.get(usize::try_from(self.between(0, last as u64)).ok()?)
    }
}

/// Lists the messages of the run without moves, from the earliest move on.
fn messages(assignment: &Assignment, runner: &mut Runner) -> Vec<(Moment, MessageId)> {
    let start = &assignment.start;
    let mut run = start.config.begin(start.seed, false);
    let end = Goal::Moment(Moment::after(start.until_us));
    let mut messages = Vec::new();
    while run.world.steps() < MAX_JUDGED_STEPS && run.step(&start.choices, end).is_some() {
        let now = run.world.moment();
        if now.time_us >= assignment.exercise.allow.from_us {
            let sent = run.world.flights().filter(|flight| flight.sent_us == now.time_us);
            messages.extend(sent.map(|flight| (now, flight.id)));
        }
    }
    runner.steps += run.world.steps();
    messages
}

impl<'a> RandomMoves<'a> {
    /// Collects the requests and messages that random moves can name.
    pub(super) fn new(
        assignment: &'a Assignment,
        solution: &[TimedChoice],
        runner: &mut Runner,
    ) -> Self {
        let config = assignment.config();
        let made = assignment.start.choices.iter().chain(solution);
        let made = made.filter_map(|(_, choice)| match choice {
            Choice::Operate { operation, .. } => Some(operation.clone()),
            _ => None,
        });
        let forms = config.request_forms().into_iter();
        let examples =
            forms.filter_map(|form| AnyRequest::parse(config.lab(), form.verb, &form.example));
        let requests = made.chain(examples).collect();
        Self { assignment, requests, messages: messages(assignment, runner) }
    }

    /// Draws the attempt with this number: from one move up to as many as are allowed.
    pub(super) fn attempt(&self, number: u64) -> Vec<TimedChoice> {
        let allow = &self.assignment.exercise.allow;
        let rng = RandomStream::new(self.assignment.start.seed).stream(number);
        let draws = &mut Draws { rng, count: 0 };
        let count = draws.between(1, allow.max_moves.into());
        if self.assignment.is_manual() {
            return self.taps(count, draws);
        }
        let mut moves: Vec<TimedChoice> =
            (0..count).filter_map(|_| self.allowed(&self.messages, draws)).collect();
        moves.sort_by_key(|(at, _)| *at);
        moves
    }

    /// Draws a move of an allowed kind, which may name one of these messages.
    fn allowed(&self, messages: &[(Moment, MessageId)], draws: &mut Draws) -> Option<TimedChoice> {
        let permission = draws.pick(&self.assignment.exercise.allow.moves)?;
        let is_valid = |(_, choice): &TimedChoice| self.is_valid(choice, permission);
        (0..MAX_DRAWS).filter_map(|_| self.draw(permission, messages, draws)).find(is_valid)
    }

    /// Makes up to `count` random taps, and returns their moves.
    fn taps(&self, count: u64, draws: &mut Draws) -> Vec<TimedChoice> {
        let mut session = self.assignment.played_by_hand(&[]);
        let before = session.choices().len();
        for _ in 0..count {
            if let Some(choices) = (0..MAX_DRAWS).find_map(|_| self.tap(&session, draws)) {
                session.make_move(&choices);
            }
        }
        session.choices()[before..].to_vec()
    }

    /// Draws one of four kinds of taps: all messages, one message, a timer, or an allowed move.
    fn tap(&self, session: &Session, draws: &mut Draws) -> Option<Vec<Choice>> {
        let waiting = session.waiting().into_iter().filter(|it| !it.is_behind);
        let messages: Vec<_> = waiting.map(|it| (session.moment(), it.id)).collect();
        let choice = match draws.between(0, 3) {
            0 => return Some(session.round()).filter(|round| !round.is_empty()),
            1 => Choice::Deliver(draws.pick(&messages)?.1),
            2 => {
                let timers = session.names().nodes().flat_map(|(node, _)| {
                    Timer::ALL.iter().map(move |it| Choice::Fire { node, timer: it.number() })
                });
                let world = &session.history.run().world;
                let running: Vec<_> = timers.filter(|it| world.fired_by(it).is_some()).collect();
                draws.pick(&running)?.clone()
            }
            _ => self.allowed(&messages, draws)?.1,
        };
        Some(vec![choice])
    }

    fn is_valid(&self, choice: &Choice, permission: &Permission) -> bool {
        let config = self.assignment.config();
        check_choice(choice).is_ok()
            && config.allows(choice)
            && permission.forbidden(choice).is_none()
            && MoveKind::of(choice, config).as_ref() == Some(&permission.kind)
    }

    fn draw(
        &self,
        permission: &Permission,
        messages: &[(Moment, MessageId)],
        draws: &mut Draws,
    ) -> Option<TimedChoice> {
        let (start, allow) = (&self.assignment.start, &self.assignment.exercise.allow);
        let mut at = Moment::before(draws.between(allow.from_us, start.until_us));
        let nodes = self.assignment.nodes(permission);
        let node = *draws.pick(&nodes)?;
        let mut message = |draws: &mut Draws| {
            let (sent_at, id) = *draws.pick(messages)?;
            at = sent_at;
            Some(id)
        };
        let choice = match &permission.kind {
            MoveKind::Crash => Choice::Crash(node),
            MoveKind::Restart => Choice::Restart(node),
            MoveKind::Pause => Choice::Pause(node),
            MoveKind::Resume => Choice::Resume(node),
            MoveKind::DestroyDisk => Choice::DestroyDisk(node),
            MoveKind::Disk => {
                let slow = DiskSpeed::Slow(draws.between(0, start.until_us / 2));
                let speed = *draws.pick(&[DiskSpeed::Normal, slow, DiskSpeed::Hung])?;
                Choice::Disk { node, speed }
            }
            MoveKind::Timeout => Choice::Fire { node, timer: Timer::Election.number() },
            MoveKind::Cut => {
                let to = *draws.pick(&nodes).filter(|to| **to != node)?;
                Choice::Cut { from: node, to, both_ways: draws.flip() }
            }
            MoveKind::Heal => Choice::HealAll,
            MoveKind::Partition => {
                let (one, other): (Vec<NodeId>, _) = nodes.iter().partition(|_| draws.flip());
                let has_sides = !one.is_empty() && !other.is_empty();
                has_sides.then(|| Choice::Partition(vec![one, other]))?
            }
            MoveKind::Twin => {
                let all = start.config.names().nodes().map(|(peer, _)| peer);
                let (one, other) = all.filter(|peer| *peer != node).partition(|_| draws.flip());
                Choice::Twin { node, sides: [one, other] }
            }
            MoveKind::StopLying => Choice::StopLying(node),
            MoveKind::AtPlace(action) => {
                let place = *draws.pick(&start.config.places.in_use())?;
                Choice::AtPlace { place, action: *action }
            }
            MoveKind::Locate => {
                Choice::Locate { node, place: *draws.pick(&start.config.places.known())? }
            }
            MoveKind::Lose => Choice::Lose(message(draws)?),
            MoveKind::Duplicate => Choice::Duplicate(message(draws)?),
            MoveKind::Delay => {
                let by_us = draws.between(0, start.until_us / 2);
                Choice::Delay { message: message(draws)?, by_us }
            }
            MoveKind::Clock => {
                let rate_ppm = draws.between(CLOCK_RATES_PPM.0, CLOCK_RATES_PPM.1);
                Choice::ClockRate { node, rate_ppm }
            }
            MoveKind::Request(verb) => {
                let fitting = self.requests.iter().filter(|ask| ask.typed().0 == *verb);
                let fitting: Vec<&AnyRequest> = fitting.collect();
                Choice::Operate { node, operation: (*draws.pick(&fitting)?).clone() }
            }
            MoveKind::Set(setting) => {
                let value = draws.between(setting.bounds().low, setting.bounds().high);
                Choice::Set { setting: setting.number(), value }
            }
        };
        Some((at, choice))
    }
}
