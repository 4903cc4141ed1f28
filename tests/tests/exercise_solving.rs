//! A rule for each built-in exercise: it finds a student's solution, and a plausible wrong attempt.
//!
//! A rule uses only what a student sees: the roles, times and value of the variant, and the run.

use lockstep_core::exercise::{Assignment, Attempt};
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

use crate::exercise_class::Student;

/// A solution in the fewest moves, and an allowed attempt that misses the point.
pub(crate) struct Attempts {
    pub right: Attempt,
    pub wrong: Attempt,
}

/// Returns two attempts that follow from the variant alone.
fn translated(student: &Student<'_>, right: &str, wrong: &str) -> Attempts {
    Attempts { right: student.attempt(right), wrong: student.attempt(wrong) }
}

/// Returns the first attempt that passes, as a student finds it by trying them in turn.
fn first_passing(student: &Student<'_>, tries: impl IntoIterator<Item = String>) -> Attempt {
    let mut attempts = tries.into_iter().map(|choices| student.attempt(&choices));
    let passing = attempts.find(|attempt| student.passes(attempt));
    passing.unwrap_or_else(|| panic!("{}: no try passes", student.number))
}

fn at(time_us: u64, choice: Choice) -> TimedChoice {
    (Moment::before(time_us), choice)
}

fn one_move(time_us: u64, choice: Choice) -> Attempt {
    Attempt { moves: vec![at(time_us, choice)], setting: None }
}

/// Returns the time at which a query first has this answer in the run without moves.
fn first_time_us(student: &Student<'_>, query: &str, answer: &str) -> u64 {
    student.watch(&[], |session| (session.answer(query) == answer).then_some(())).1
}

/// Isolates the leader. A forced election instead deposes it within milliseconds.
pub(crate) fn two_leaders(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '400ms', partition: [['n1'], ['n2', 'n3', 'n4', 'n5']] }",
        "{ at: '400ms', timeout: 'n2' }",
    )
}

/// Makes three minorities that the repaired link does not join. Of two groups, one is a majority.
pub(crate) fn no_majority(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '400ms', partition: [['n1', 'n2'], ['n3', 'n4'], ['n5']] }",
        "{ at: '400ms', partition: [['n1', 'n2'], ['n3', 'n4', 'n5']] }",
    )
}

/// Brings the leader and a majority close to the client, but not into one city.
pub(crate) fn place_five_servers(student: &Student<'_>) -> Attempts {
    let moves = |cities| placement([1, 2, 3], cities);
    translated(student, &moves(["jakarta", "jakarta", "singapore"]), &moves(["jakarta"; 3]))
}

/// Returns the moves that put these servers in these cities.
pub(crate) fn placement(servers: [u8; 3], cities: [&str; 3]) -> String {
    let moves = servers.iter().zip(cities);
    moves
        .map(|(server, city)| format!("{{ at: '800ms', place: 'n{server}', in: '{city}' }},"))
        .collect()
}

/// Loses the reply, and not the request.
pub(crate) fn unknown_outcome(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '450ms', cut: ['n1', 'c1'], one_way: true }",
        "{ at: '450ms', cut: ['c1', 'n1'], one_way: true }",
    )
}

/// Adds two rivals, such that the two voters disagree. Of two candidates, one gets three votes.
pub(crate) fn split_vote(student: &Student<'_>) -> Attempts {
    let pairs = [(2, 3), (2, 4), (2, 5), (3, 4), (3, 5), (4, 5)];
    let tries = ["200ms", "160ms", "240ms"].into_iter().flat_map(|time| {
        let timeout = move |node| format!("{{ at: '{time}', timeout: 'n{node}' }},");
        pairs.map(|(first, second)| timeout(first) + &timeout(second))
    });
    let wrong = student.attempt("{ at: '200ms', timeout: 'n2' }");
    Attempts { right: first_passing(student, tries), wrong }
}

/// Isolates the leader until the others have elected a new one, and not only for a moment.
pub(crate) fn vanishing_entry(student: &Student<'_>) -> Attempts {
    let isolated_until = |time: &str| {
        student.attempt(&format!(
            "{{ at: '490ms', partition: [['n1'], ['n2', 'n3']] }}, {{ at: '{time}', heal: 'all' }}"
        ))
    };
    Attempts { right: isolated_until("1500ms"), wrong: isolated_until("560ms") }
}

/// Keeps the heartbeats from one follower. Pre-vote does not save a leader that is isolated.
pub(crate) fn disruptive_follower(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '400ms', cut: ['n1', 'n3'] }",
        "{ at: '400ms', partition: [['n1'], ['n2', 'n3', 'n4', 'n5']] }",
    )
}

/// Loses the first reply, and not the first request. Both attempts name client sessions.
pub(crate) fn applied_twice(student: &Student<'_>) -> Attempts {
    let cut = |link: &str| Attempt {
        setting: Some((AnySetting::named("sessions").unwrap(), 1)),
        ..student.attempt(&format!(
            "{{ at: '450ms', cut: {link}, one_way: true }}, {{ at: '750ms', heal: 'all' }}"
        ))
    };
    Attempts { right: cut("['n1', 'c1']"), wrong: cut("['c1', 'n1']") }
}

/// Keeps the entry from a follower, which then campaigns. A crash does not wipe the leader's disk.
pub(crate) fn lost_write(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '480ms', cut: ['n1', 'n3'] }",
        "{ at: '700ms', crash: 'n1' }, { at: '1s', restart: 'n1' }",
    )
}

/// Isolates the leader with the reader, and slows its clock. With a true clock, its lease expires.
pub(crate) fn stale_lease(student: &Student<'_>) -> Attempts {
    let partition =
        |time| format!("{{ at: '{time}', partition: [['n1', 'c1'], ['n2', 'n3', 'c2']] }},");
    let slowed = |time| partition(time) + &format!("{{ at: '{time}', clock: 'n1', rate: 0.1 }}");
    // If the others' vote splits repeatedly, another moment gives them other timeouts.
    let right = first_passing(student, ["600ms", "500ms", "700ms"].map(slowed));
    Attempts { right, wrong: student.attempt(&partition("600ms")) }
}

/// Lets n1 spread the old entry, and n5 campaign as soon as it has learned n1's term (the paper's
/// figure 8). If n5 waits, n1 overwrites the entry that would have won it the election.
pub(crate) fn overwritten_majority(student: &Student<'_>) -> Attempts {
    figure_8(student, |_, moves| moves.to_vec())
}

/// Does the same. The last move reacts to the run in which `make` has made the others.
pub(crate) fn figure_8(
    student: &Student<'_>,
    make: fn(&Assignment, &[TimedChoice]) -> Vec<TimedChoice>,
) -> Attempts {
    let elect = "{ at: '600ms', timeout: 'n1' }, { at: '700ms', timeout: 'n1' }";
    let restart = "{ at: '1200ms', restart: 'n5' }";
    let timeout = "{ at: '1500ms', timeout: 'n5' }";
    let mut right = student.attempt(&format!("{elect}, {restart}, {timeout}"));
    let (_, campaign) = right.moves.pop().unwrap();
    right.moves = make(&student.own, &right.moves);
    let term = format!("term {}", student.own.config().names().name(student.node("n5")));
    let ((), heard_us) = student.watch(&right.moves, |it| (it.answer(&term) == "3").then_some(()));
    right.moves.push(at(heard_us + 1, campaign));
    let wrong = student.attempt(&format!("{elect}, {restart}, {timeout}"));
    Attempts { right, wrong }
}

/// Pauses the leader for longer than the tuned timeouts, and not for longer than the fixed ones.
pub(crate) fn hasty_followers(student: &Student<'_>) -> Attempts {
    let paused = |from_ms: u64, for_ms: u64| {
        let until_ms = from_ms + for_ms;
        format!("{{ at: '{from_ms}ms', pause: 'n1' }}, {{ at: '{until_ms}ms', resume: 'n1' }}")
    };
    // If the first pre-vote is refused, the leader may be back before the next.
    let right = first_passing(student, [800, 850, 900].map(|from_ms| paused(from_ms, 100)));
    Attempts { right, wrong: student.attempt(&paused(750, 400)) }
}

/// Pauses the holder for longer than its lease, and not for less.
pub(crate) fn sleeping_holder(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '350ms', pause: 'c1' }, { at: '1300ms', resume: 'c1' }",
        "{ at: '350ms', pause: 'c1' }, { at: '550ms', resume: 'c1' }",
    )
}

/// Closes the cycle through the third lock. Without it, only two clients deadlock.
pub(crate) fn cycle_of_three(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '300ms', client: 'c2', run: 'lock stock x; work 100ms; lock ledger x' },
         { at: '300ms', client: 'c3', run: 'lock ledger x; lock orders x' }",
        "{ at: '300ms', client: 'c2', run: 'lock stock x; work 100ms; lock orders x' },
         { at: '300ms', client: 'c3', run: 'lock ledger x; lock orders x' }",
    )
}

/// Writes first and reads second: the read brings memory up to date.
pub(crate) fn reach_a_state(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '100ms', client: 'n1', write: ['x', 7] }, { at: '200ms', client: 'n2', read: 'x' }",
        "{ at: '100ms', client: 'n2', read: 'x' }, { at: '200ms', client: 'n1', write: ['x', 7] }",
    )
}

/// Evicts the other copy, so that the writer's read ends in state E and not in S.
pub(crate) fn silent_write(student: &Student<'_>) -> Attempts {
    let update =
        "{ at: '250ms', client: 'n1', read: 'x' }, { at: '350ms', client: 'n1', write: ['x', 7] }";
    translated(student, &format!("{{ at: '150ms', client: 'n2', evict: 'x' }}, {update}"), update)
}

/// Switches to MESI. Larger caches do not help, since no miss is for lack of room.
pub(crate) fn hit_rate(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '100ms', set: 'exclusive', to: true }",
        "{ at: '100ms', set: 'capacity', to: 16 }",
    )
}

/// Crashes the owner, and not the earlier reader.
pub(crate) fn lost_word(student: &Student<'_>) -> Attempts {
    translated(student, "{ at: '350ms', crash: 'n1' }", "{ at: '350ms', crash: 'n3' }")
}

/// Crashes the job's consumer 40 ms after its work is done, and not 20 ms before.
fn crash_after_work(student: &Student<'_>, job: &str) -> Attempts {
    let holder = |session: &Session| {
        session.names().id(session.answer(&format!("holder {job}")).parse().ok()?)
    };
    let (consumer, _) = student.watch(&[], holder);
    let done_us = first_time_us(student, &format!("works {job}"), "1");
    Attempts {
        right: one_move(done_us + 40 * MILLISECOND_US, Choice::Crash(consumer)),
        wrong: one_move(done_us - 20 * MILLISECOND_US, Choice::Crash(consumer)),
    }
}

pub(crate) fn worked_twice(student: &Student<'_>) -> Attempts {
    crash_after_work(student, "p1-1")
}

pub(crate) fn shipped_twice(student: &Student<'_>) -> Attempts {
    crash_after_work(student, "c1-1")
}

/// Cuts one link. After a crash, both observers agree.
pub(crate) fn false_suspicion(student: &Student<'_>) -> Attempts {
    translated(student, "{ at: '500ms', cut: ['n3', 'n1'] }", "{ at: '500ms', crash: 'n3' }")
}

/// Loses the last message. If the one before it is lost, nobody attacks.
pub(crate) fn lone_general(student: &Student<'_>) -> Attempts {
    let lose = |sender: &str, count: u32| {
        let in_flight = |session: &Session| {
            let mut ids = session.view(0).messages.into_iter().map(|message| message.id);
            ids.find(|id| (id.from, id.count) == (student.node(sender), count))
        };
        let (message, sent_us) = student.watch(&[], in_flight);
        one_move(sent_us + 30 * MILLISECOND_US, Choice::Lose(message))
    };
    Attempts { right: lose("n1", 5), wrong: lose("n2", 4) }
}

/// Crashes the shop between the sale and the message, and not after the message.
pub(crate) fn sold_not_shipped(student: &Student<'_>) -> Attempts {
    let shop = student.node("c1");
    let sales = format!("sales {}", student.own.config().names().name(shop));
    let sold_us = first_time_us(student, &sales, "1");
    Attempts {
        right: one_move(sold_us + 75 * MILLISECOND_US, Choice::Crash(shop)),
        wrong: one_move(sold_us + 250 * MILLISECOND_US, Choice::Crash(shop)),
    }
}

/// Loses three of the four votes on their way back. If the requests for them are lost instead, only
/// two servers vote.
pub(crate) fn chosen_unknown(student: &Student<'_>) -> Attempts {
    let lose = |time: &str, message: fn(&str) -> String| {
        ["n2", "n3", "n4"]
            .map(|it| format!("{{ at: '{time}', lose: '{}' }},", message(it)))
            .concat()
    };
    let votes = lose("310ms", |server| format!("{server}>n1#2"));
    translated(student, &votes, &lose("250ms", |server| format!("n1>{server}#2")))
}

/// Keeps both votes of the highest ballot out of phase 1. It does not help to ask for Y, or to
/// avoid the oldest vote for X.
pub(crate) fn overruled_majority(student: &Student<'_>) -> Attempts {
    let propose = |value: &str, avoided: [&str; 2]| {
        let cuts = avoided.map(|it| format!("{{ at: '350ms', cut: ['n5', '{it}'] }},")).concat();
        format!("{cuts} {{ at: '400ms', client: 'n5', propose: {{ value: '{value}' }} }}")
    };
    translated(student, &propose("Z", ["n3", "n4"]), &propose("Y", ["n1", "n3"]))
}

/// Keeps B from both other replicas. If one gets it, the write finishes, and every read meets it.
pub(crate) fn new_then_old(student: &Student<'_>) -> Attempts {
    let lose = |receivers: &[&str]| Attempt {
        setting: Some((AnySetting::named("read_repair").unwrap(), 0)),
        ..student.attempt(&receivers.iter().fold(String::new(), |moves, receiver| {
            format!("{moves} {{ at: '270ms', lose: 'n1>{receiver}#4' }},")
        }))
    };
    Attempts { right: lose(&["n2", "n3"]), wrong: lose(&["n3"]) }
}

/// Speeds up the first writer's clock. A fast clock at the second writer only helps its write.
pub(crate) fn acknowledged_and_gone(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '100ms', clock: 'n1', rate: 2 }",
        "{ at: '100ms', clock: 'n2', rate: 2 }",
    )
}

/// Loses `Commit` for two participants, and crashes both nodes that know the decision. If the payer
/// keeps running, it tells its peers.
pub(crate) fn still_in_doubt(student: &Student<'_>) -> Attempts {
    let blocked = "{ at: '580ms', lose: 'coordinator>n2#2' },
        { at: '580ms', lose: 'coordinator>n3#2' }, { at: '580ms', crash: 'coordinator' }";
    translated(student, &format!("{blocked}, {{ at: '700ms', crash: 'n1' }}"), blocked)
}

/// Lets `PreCommit` reach a payee but not the payer. The other way round, money disappears.
pub(crate) fn money_from_nothing(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '580ms', partition: [['coordinator', 'n2'], ['n1', 'n3']] }",
        "{ at: '580ms', partition: [['coordinator', 'n1'], ['n2', 'n3']] }",
    )
}

/// Puts two backups on B's side, which makes a quorum with the liar. With only one, A gets it.
pub(crate) fn outvoted_backup(student: &Student<'_>) -> Attempts {
    translated(
        student,
        "{ at: '120ms', twin: 'n1', sides: [['n3', 'c1'], ['n2', 'n4', 'c2']] }",
        "{ at: '120ms', twin: 'n1', sides: [['n3', 'n4', 'c1'], ['n2', 'c2']] }",
    )
}

/// Puts two honest replicas on each side, and both liars on both. One liar completes one quorum.
pub(crate) fn six_replicas(student: &Student<'_>) -> Attempts {
    let twin = |liar: &str, other: &str| {
        let sides = format!("[['{other}', 'n2', 'n3', 'c1'], ['{other}', 'n5', 'n6', 'c2']]");
        format!("{{ at: '120ms', twin: '{liar}', sides: {sides} }},")
    };
    translated(student, &(twin("n1", "n4") + &twin("n4", "n1")), &twin("n1", "n4"))
}

fn tapped(student: &Student<'_>, right: &str, wrong: &str) -> Attempts {
    Attempts { right: student.tapped(right), wrong: student.tapped(wrong) }
}

pub(crate) fn last_to_stand(student: &Student<'_>) -> Attempts {
    tapped(student, "3>4 3>5 A", "A A T3 A A")
}

pub(crate) fn figure_8_by_hand(student: &Student<'_>) -> Attempts {
    tapped(student, crate::taps::FIGURE_8, "T1 A A W1 A A T5 A A")
}

pub(crate) fn duelling_proposers(student: &Student<'_>) -> Attempts {
    tapped(student, "A Y3 A T1 A T3 A A", "Y3 A A A A")
}

pub(crate) fn blocked_by_hand(student: &Student<'_>) -> Attempts {
    // n1 would tell n2 the decision.
    tapped(student, "A A A A 0>1 0x2 K0 K1", "A A A A 0>1 0x2 K0")
}
