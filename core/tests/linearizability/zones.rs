//! Where each value is written once, zones say what a search would say, and say it sooner.

use lockstep_core::check::linearizability::model::{RegisterAction, ValueAnswer};
use lockstep_core::check::linearizability::{Operation, Register, Verdict, judge};

use crate::linearizability::random::written_once;
use crate::linearizability::{PLENTY, done, searched};

#[test]
fn zones_come_to_the_verdict_and_the_window_of_a_search() {
    let (mut linearizable, mut from_the_middle) = (0, 0);
    for seed in 0..10_000 {
        let history = written_once(seed);
        let verdict = judge(&history, PLENTY);
        assert_eq!(verdict, searched(&history, PLENTY), "seed {seed}: {history:#?}");
        match verdict {
            Verdict::NotLinearizable(found) => {
                let first = history.iter().map(|operation| operation.called).min();
                from_the_middle += u32::from(Some(found.from) > first);
            }
            _ => linearizable += 1,
        }
    }
    assert!((2_000..8_000).contains(&linearizable), "{linearizable} are linearizable");
    assert!(from_the_middle > 500, "{from_the_middle} windows begin in the middle");
}

fn write(value: u64) -> RegisterAction {
    RegisterAction::Write(Some(value.to_string().into()))
}

fn read(value: u64) -> ValueAnswer {
    ValueAnswer::Value(Some(value.to_string().into()))
}

/// Thirty writes under way at once have 2³⁰ sets, and no order of any explains the last read.
#[test]
fn a_burst_of_writes_is_decided_without_a_search() {
    let burst = |number: u64| {
        let client = format!("c{number}");
        done::<Register>(&client, write(number), (number, 100 + number), ValueAnswer::Done)
    };
    let mut history: Vec<Operation<Register>> = (0..30).map(burst).collect();
    history.push(done("r", RegisterAction::Read, (200, 201), read(7)));
    let cheap = 2 * history.len() as u64 + 10;
    assert_eq!(judge(&history, cheap), Verdict::Linearizable);
    // Seen once, it was the last: nothing else was there later.
    history.push(done("r", RegisterAction::Read, (202, 203), read(8)));
    assert_eq!(searched(&history, 100_000), Verdict::Undecided);
    let verdict = judge(&history, cheap);
    let Verdict::NotLinearizable(found) = verdict else { panic!("{verdict:?}") };
    assert_eq!((found.to, found.unorderable.last()), (203, Some(&31)));
    assert!(found.is_least && found.unorderable.len() <= 4, "{found:?}");
}

/// Twice as many operations take about twice as long: a million of them are no matter.
#[test]
fn a_long_history_is_decided_within_its_length() {
    let count = 100_000;
    let one = |number: u64| {
        let (client, times) = (format!("c{}", number % 5), (10 * number, 10 * number + 35));
        done::<Register>(&client, write(number), times, ValueAnswer::Done)
    };
    let mut history: Vec<Operation<Register>> = (0..count).map(one).collect();
    assert_eq!(judge(&history, 2 * count), Verdict::Linearizable);
    let end = 10 * count + 100;
    history.push(done("r", RegisterAction::Read, (end, end + 1), read(count - 9)));
    let verdict = judge(&history, 2 * count + 2);
    let Verdict::NotLinearizable(found) = verdict else { panic!("{verdict:?}") };
    assert_eq!(found.unorderable, [99_999, 100_000], "the last write came wholly later");
}
