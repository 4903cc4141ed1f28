//! What people have met with queues, each as a small file in `cases`: its captions say what
//! is right, and here stands what they cannot say.

use lockstep_framework::check::{Check, Verdict};
use lockstep_framework::lab::{NodeName, Session};
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_queue::checks::QueueCheck;
use lockstep_queue::ext::*;
use lockstep_queue::situation::QueueSituation;
use lockstep_scenario::Scenario;

/// A test of each file: what its captions say is so, and its checks say what it expects.
macro_rules! cases {
    ($($name:ident: $file:literal,)*) => {$(
        #[test]
        fn $name() {
            let _: Session = right(include_str!(concat!("cases/", $file, ".json")));
        }
    )*};
}

cases! {
    a_delivery_counts_though_its_message_was_on_no_disk: "dead-letter-between-two-flushes",
    what_is_done_counts_as_done_before_a_disk_says_so: "done-before-the-disk-knows",
    who_is_placed_by_a_division_moves_though_its_broker_stays: "modulo-moves-nearly-all",
    a_jump_hash_moves_others_when_one_leaves_that_is_not_the_last: "jump-moves-others",
    a_jump_hash_lets_the_last_broker_leave: "jump-without-its-last",
    a_producer_is_given_time_to_ask_everybody: "answered-by-the-other-broker",
    who_is_silent_is_given_no_more: "frozen-worker-gets-one",
    who_has_the_least_now_is_next: "newcomer-gets-its-share",
    what_arrives_does_not_put_off_that_work_is_extended: "extended-though-more-arrives",
    a_lower_credit_holds_under_load: "credit-lowered-under-load",
    a_clock_that_jumps_makes_no_timeout_longer: "clock-of-the-broker-goes-back",
    a_late_acknowledgement_counts_for_the_last_delivery_too: "last-delivery-done-late",
    a_broker_that_comes_back_hears_of_the_newest_ring_first: "put-to-a-broker-just-back",
    who_has_left_says_so_again: "leaver-is-not-heard",
    a_job_that_ran_five_times_runs_once_when_more_time_is_asked_for: "one-run-whatever-happens",
    what_a_disk_did_not_have_is_lost_whatever_is_set_later: "sync-set-while-a-broker-is-down",
    a_new_owner_goes_by_the_last_delivery: "delivered-again-before-it-moves",
    a_rejection_counts_for_its_own_delivery: "one-number-for-two-deliveries",
    the_copies_of_one_put_have_no_order: "copy-of-a-put-goes-first",
    a_retry_under_an_outdated_ring_voids_the_order_of_puts: "retry-under-an-old-ring",
    manual_consumers_wait_without_an_alarm: "taken-and-acked-by-hand",
    consumers_become_manual_and_automatic_in_the_middle_of_a_job: "manual-for-a-while",
}

fn read(text: &str) -> Scenario {
    let scenario = Scenario::from_json(text).expect("a scenario");
    assert_eq!(scenario.check(), Ok(()));
    scenario
}

/// Plays a file to its end, where all that it says is so.
fn right(text: &str) -> Session {
    let scenario = read(text);
    assert_eq!(scenario.untrue(scenario.end()), []);
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    assert!(scenario.is_met_by(&session), "{:?}", session.checks());
    session
}

#[test]
fn who_waits_for_the_keeper_says_so() {
    let text = include_str!("cases/brokers-without-their-keeper.json");
    let mut session = read(text).open();
    session.go(Goal::Moment(Moment::after(5_000_000)));
    let view = session.view(0);
    let [n1, n2] = [1, 2].map(NodeName::Server);
    let said = view.queue().map(|queue| &queue.situation);
    let awaited = vec![NodeName::Keeper];
    assert_eq!(said, Some(&QueueSituation::Awaiting { brokers: vec![n1, n2], awaited }));
    right(text);
}

#[test]
fn a_jump_of_a_consumers_clock_does_not_change_the_time_left_to_acknowledge() {
    let left_us = |jump: &str| {
        let scenario = read(&format!(
            "{{lockstep: 1, lab: 'queue', until: '1.2s', config: {{brokers: 1, consumers: 1}},
               choices: [{{at: '1s', client: 'p1', put: 'invoice', work: '300ms'}}, {jump}]}}"
        ));
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.end()));
        session.view(0).queue().expect("the queue").consumers[0].pocket[0].left_us
    };
    assert!(left_us("") > 0);
    assert_eq!(left_us("{at: '1.1s', clock: 'c1', jump: '60s'}"), left_us(""));
}

/// The link is a shrunk random run. Two brokers accept `p1-7`, and its later turn reaches a disk
/// first. `p2-5` has a turn between the two, and rightly waits until `p1-7` is finished.
#[test]
fn a_message_behind_one_that_was_accepted_twice_is_not_passed_over() {
    let link = include_str!("cases/accepted-twice-in-a-group.txt");
    let mut session = Scenario::decode(link.trim()).expect("a link").open();
    session.go(Goal::Moment(Moment::after(8_200_000)));
    let check = Check::from(QueueCheck::DeliveredAgain);
    let report = session.checks().into_iter().find(|it| it.check == check);
    assert_eq!(report.map(|it| it.verdict), Some(Verdict::Holds));
}
