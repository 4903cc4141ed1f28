//! Tests of open transactions.

use super::*;
use crate::protocol::script::MAX_STEPS;

impl Bench {
    fn extend(&mut self, steps: &str) -> bool {
        self.order(Request::Extend(steps.parse().expect("it is a script")))
    }

    /// Creates a client whose open transaction holds `a`.
    fn open() -> Self {
        let mut bench = Self::new();
        assert!(bench.extend("lock a x"));
        bench.grant(1);
        bench
    }

    fn script(&self) -> String {
        self.client().current().expect("a transaction is under way").script().to_string()
    }
}

#[test]
fn an_open_transaction_idles_until_it_has_released_its_last_lock() {
    let mut bench = Bench::open();
    assert_eq!((bench.last.sent.len(), bench.client().doing()), (0, ClientStatus::Idle));
    assert!(bench.extend("lock b s"));
    bench.grant(2);
    assert_eq!(bench.held(), [("a", 1, Mode::Exclusive), ("b", 2, Mode::Shared)]);
    assert!(bench.extend("release a"));
    assert_eq!(bench.reply(RELEASED).sent, []);
    assert!(bench.extend("release b"));
    assert_eq!(bench.reply(RELEASED).ask(), TableRequest::ReleaseAll);
    assert_eq!(bench.reply(RELEASED).notes, [TraceEvent::Ended { transaction: 1 }]);
    assert!(bench.client().current().is_none());
}

#[test]
fn an_extension_cuts_work_short_and_replaces_the_rest_of_a_script() {
    let mut bench = Bench::holding(7, "lock a x; work 3600s; lock c x; repeat");
    assert!(bench.extend("lock b x"));
    assert_eq!(bench.last.stopped, [Timer::Work]);
    assert!(
        matches!(bench.last.ask(), TableRequest::Acquire { resource, .. } if *resource == *"b")
    );
    assert_eq!(bench.script(), "lock a x; work 3600s; lock b x");
}

#[test]
fn extensions_queue_behind_an_outstanding_call() {
    let mut bench = Bench::new();
    assert!(["lock a x", "lock b x", "lock c x"].into_iter().all(|step| bench.extend(step)));
    assert_eq!(bench.last.sent, []);
    assert_eq!(bench.script(), "lock a x; lock b x; lock c x");
    (3..MAX_STEPS).for_each(|_| assert!(bench.extend("read a")));
    assert!(!bench.extend("read a"), "the script is full");
}

#[test]
fn an_aborted_open_transaction_is_not_retried() {
    let mut bench = Bench::open();
    bench.extend("lock b x");
    assert_eq!(bench.abort().notes, [TraceEvent::GaveUp { transaction: 1 }]);
    assert!(bench.client().current().is_none());
}

#[test]
fn an_ending_transaction_is_not_extended() {
    let mut bench = Bench::open();
    assert!(bench.order(Request::Stop) && !bench.extend("lock b x"));
}

#[test]
fn an_extension_between_repetitions_begins_a_transaction_ahead_of_queued_scripts() {
    let mut bench = Bench::holding(7, "lock a x; repeat after 1s");
    bench.reply(RELEASED);
    assert!(bench.run("lock c x") && bench.extend("lock b x"));
    assert_eq!(bench.last.notes, [TraceEvent::Began { transaction: 2, attempt: 1 }]);
    assert_eq!((&*bench.script(), bench.client().waiting().count()), ("lock b x", 1));
}

#[test]
fn a_script_ends_an_open_transaction() {
    let mut bench = Bench::open();
    assert!(bench.run("lock b x"));
    assert_eq!(bench.last.ask(), TableRequest::ReleaseAll);
    let began = TraceEvent::Began { transaction: 2, attempt: 1 };
    assert_eq!(bench.reply(RELEASED).notes, [TraceEvent::Ended { transaction: 1 }, began]);
}
