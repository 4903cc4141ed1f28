//! The clients' history so far, and whether it is linearizable.
//!
//! The core's checker works in slices between frames. [`Watch`] schedules it and keeps the result.
//! A verdict covers the completed operations of one branch at one revision. It also settles other
//! moments: every prefix of a linearizable history is linearizable, and no extension of a violation
//! is.

use std::rc::Rc;

use lockstep_core::check::Assumption;
use lockstep_core::check::linearizability::{Verdict, Violation};
use lockstep_core::lab::linearizability::{BUDGET, HistoryJudge};
use lockstep_core::lab::view::OperationView;
use lockstep_core::lab::{NodeName, Session};
use lockstep_core::raft::store::Operation;

/// The checker's steps per slice, which is a few milliseconds of work.
const SLICE: u64 = 1_500;
/// The longest history that is checked. Copying a longer one would take more than a frame.
const MAX_OPERATIONS: u64 = 20_000;

/// The identity of a history: its branch, its revision and its number of completed operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Place {
    branch: usize,
    revision: u64,
    completed: u64,
}

impl Place {
    fn of(session: &Session) -> Self {
        Self {
            branch: session.current_branch(),
            revision: session.revision(),
            completed: session.completed_operations(),
        }
    }

    fn same_line(self, other: Self) -> bool {
        (self.branch, self.revision) == (other.branch, other.revision)
    }
}

/// The result of checking a history.
#[derive(Clone, Debug)]
pub struct Judged {
    place: Place,
    /// The checked operations, in order. Empty in the lock lab, whose history has more than
    /// requests.
    pub operations: Rc<[OperationView]>,
    pub verdict: Verdict,
    /// Whether local reads explain a violation.
    has_stale_reads: bool,
    /// The setting or fault for which a lab without consensus does not promise linearizability.
    pub unpromised: Option<Assumption>,
}

impl Judged {
    #[must_use]
    pub const fn completed(&self) -> u64 {
        self.place.completed
    }

    /// Returns the evidence that the history is not linearizable, if there is any.
    #[must_use]
    pub const fn violation(&self) -> Option<&Violation> {
        match &self.verdict {
            Verdict::NotLinearizable(violation) => Some(violation),
            Verdict::Linearizable | Verdict::Undecided => None,
        }
    }

    /// Returns the violation, unless the lab has not promised linearizability.
    #[must_use]
    pub fn broken_promise(&self) -> Option<&Violation> {
        self.violation().filter(|_| self.unpromised.is_none())
    }

    /// Lists the operations that cannot be ordered.
    pub fn unorderable(&self) -> impl Iterator<Item = &OperationView> {
        let places = self.violation().map_or(&[][..], |violation| &violation.unorderable);
        places.iter().filter_map(|place| self.operations.get(*place))
    }

    /// Returns the stale read, if local reads explain the violation. Of two reads that contradict
    /// each other, it is the later one.
    #[must_use]
    pub fn stale_read(&self) -> Option<&OperationView> {
        let is_read = |it: &&OperationView| matches!(it.operation, Operation::Get(_));
        let reads = self.unorderable().filter(is_read);
        reads.max_by_key(|read| read.invoked_us).filter(|_| self.has_stale_reads)
    }

    /// Returns whether the verdict also holds for the history at `place`.
    fn settles(&self, place: Place) -> bool {
        let (judged, now) = (self.place.completed, place.completed);
        self.place.same_line(place)
            && match self.verdict {
                Verdict::Linearizable => now <= judged,
                Verdict::NotLinearizable(_) | Verdict::Undecided => now >= judged,
            }
    }
}

/// An operation, by its client and that client's number for it.
pub type Picked = (NodeName, u64);

/// The background check of the clients' history.
#[derive(Debug, Default)]
pub struct Watch {
    /// The latest result.
    judged: Option<Judged>,
    /// The check in progress.
    running: Option<(Place, Rc<[OperationView]>, HistoryJudge)>,
    /// Whether the next slice has been requested.
    is_asked: bool,
    /// The selected operation.
    pub picked: Option<Picked>,
}

impl Watch {
    /// Returns the result for the history at the cursor, or `None` while it is unknown.
    #[must_use]
    pub fn judged(&self, session: &Session) -> Option<&Judged> {
        self.judged.as_ref().filter(|judged| judged.settles(Place::of(session)))
    }

    /// Returns the latest result on this branch and revision, even if it is out of date.
    #[must_use]
    pub fn last_judged(&self, session: &Session) -> Option<&Judged> {
        let place = Place::of(session);
        self.judged.as_ref().filter(|judged| judged.place.same_line(place))
    }

    /// Returns whether a check is in progress.
    #[must_use]
    pub const fn is_judging(&self) -> bool {
        self.running.is_some()
    }

    /// Tells whether a slice has been asked for and is not done yet.
    pub(crate) const fn is_pending(&self) -> bool {
        self.is_asked
    }

    /// Returns whether to schedule a slice now. It is true only once until [`Self::work`] is
    /// called.
    pub fn asks(&mut self, session: &Session) -> bool {
        let idle = self.is_asked || session.is_travelling();
        if idle || Place::of(session).completed == 0 || self.judged(session).is_some() {
            return false;
        }
        self.is_asked = true;
        true
    }

    /// Runs one slice. A check continues while the run advances, but restarts if its history is no
    /// longer a prefix of the current one.
    pub fn work(&mut self, session: &Session) {
        self.is_asked = false;
        if session.is_travelling() {
            return;
        }
        let now = Place::of(session);
        if self.judged(session).is_some() {
            self.running = None;
            return;
        }
        let stale =
            |(place, ..): &(Place, _, _)| !place.same_line(now) || place.completed > now.completed;
        if self.running.as_ref().is_none_or(stale) {
            if now.completed > MAX_OPERATIONS {
                let operations = Rc::default();
                self.running = None;
                self.judged = Some(Judged {
                    place: now,
                    operations,
                    verdict: Verdict::Undecided,
                    has_stale_reads: false,
                    unpromised: None,
                });
                return;
            }
            let operations: Rc<[OperationView]> = session.operations().into();
            self.running = Some((now, operations, session.history_judge(BUDGET)));
            return;
        }
        let Some((place, operations, judge)) = &mut self.running else { return };
        if judge.work(SLICE)
            && let Some(verdict) = judge.verdict()
        {
            let operations = Rc::clone(operations);
            let excuse = session.history_excuse();
            let has_stale_reads = excuse == Some(Assumption::LocalReads);
            let unpromised = excuse.filter(|_| session.config().only_puts_and_gets());
            self.judged =
                Some(Judged { place: *place, operations, verdict, has_stale_reads, unpromised });
            self.running = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::lab::{Choice, LabConfig, Session};
    use lockstep_core::scenario::story;
    use lockstep_core::sim::process::NodeId;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    fn under_load() -> Session {
        let config = LabConfig { clients: 2, load_us: Some(20_000), ..LabConfig::default() };
        Session::open(&config, 4, Vec::new())
    }

    fn go(session: &mut Session, time_us: u64) {
        session.go(Goal::Moment(Moment::after(time_us)));
    }

    fn settle(watch: &mut Watch, session: &Session) -> usize {
        let mut slices = 0;
        while watch.asks(session) {
            watch.work(session);
            slices += 1;
        }
        slices
    }

    #[test]
    fn a_verdict_is_found_once_and_stands_for_every_moment_before() {
        let mut session = under_load();
        let mut watch = Watch::default();
        assert_eq!(settle(&mut watch, &session), 0, "nothing to judge");
        go(&mut session, 3_000_000);
        assert!(watch.judged(&session).is_none());
        assert!(settle(&mut watch, &session) >= 2, "in slices");
        let judged = watch.judged(&session).expect("it is judged");
        assert_eq!(judged.verdict, Verdict::Linearizable);
        assert!(judged.completed() > 50, "{}", judged.completed());
        go(&mut session, 1_000_000);
        assert_eq!(settle(&mut watch, &session), 0, "it was so before");
        go(&mut session, 3_500_000);
        assert!(settle(&mut watch, &session) > 0, "there is more to judge");
    }

    #[test]
    fn another_history_is_judged_anew_and_one_slice_is_asked_for_at_a_time() {
        let mut session = under_load();
        let mut watch = Watch::default();
        go(&mut session, 2_000_000);
        settle(&mut watch, &session);
        go(&mut session, 1_000_000);
        session
            .act(Choice::Operate { node: NodeId(5), operation: Operation::Get("x".into()).into() });
        assert!(watch.judged(&session).is_none(), "a choice makes another history");
        assert!(watch.asks(&session) && !watch.asks(&session));
        watch.work(&session);
        session.switch(0);
        while !session.work(u64::MAX) {}
        settle(&mut watch, &session);
        assert!(watch.judged(&session).is_some());
    }

    #[test]
    fn what_is_not_linearizable_stays_so_and_is_shown_by_what_cannot_be_ordered() {
        let mut session = story!("lost-write").scenario().open();
        let mut watch = Watch::default();
        go(&mut session, 1_100_000);
        settle(&mut watch, &session);
        let judged = watch.judged(&session).expect("it is judged");
        assert_eq!((&judged.verdict, judged.completed()), (&Verdict::Linearizable, 3));
        go(&mut session, 1_300_000);
        settle(&mut watch, &session);
        let judged = watch.judged(&session).expect("it is judged");
        let said: Vec<String> = judged
            .unorderable()
            .map(|one| format!("{} {} {:?}", one.client, one.operation, one.answer))
            .collect();
        assert_eq!(said.len(), 2, "what was read, and what was read after it: {said:?}");
        assert!(said.iter().all(|one| one.starts_with("c2 get x")), "{said:?}");
        go(&mut session, 2_000_000);
        assert_eq!(settle(&mut watch, &session), 0, "it never will be again");
    }
}
