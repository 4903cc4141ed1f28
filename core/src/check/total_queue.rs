//! Whether all that went into a queue came out again, and nothing else did.
//!
//! That is what a queue promises which delivers *at least once*: an element may come out more often
//! than it went in. It says something only of a history at whose end the queue was emptied. What is
//! counted, and what it is called, is as in Jepsen's checker `total-queue`: so an enqueue that
//! failed was tried all the same, and a drain must say what it took.

use std::collections::BTreeMap;

use super::linearizability::format::{Problem, Told};
use super::linearizability::model::{BagAction, Keyed, KeyedAction, Queue, by_element};
use crate::raft::store::Text;

/// What became of the elements of a queue.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Those that went in, as somebody has heard, and did not come out: each as often as it is
    /// missing.
    pub lost: Vec<Text>,
    /// Those that came out and had never been put in.
    pub unexpected: Vec<Text>,
    /// How often something came out that had come out as often as it went in.
    pub duplicated: u64,
    /// How many came out though nobody has heard that they went in.
    pub recovered: u64,
    /// How often something came out.
    pub taken: u64,
}

impl Report {
    /// Whether nothing was lost and nothing made up.
    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.lost.is_empty() && self.unexpected.is_empty()
    }
}

/// How often something happened to an element.
#[derive(Clone, Copy, Default)]
struct Count {
    tried: usize,
    heard: usize,
    taken: usize,
}

/// Counts what became of everything in a history.
///
/// # Errors
/// A drain has no end.
pub fn judge(told: Told<Keyed<Queue>>) -> Result<Report, Problem> {
    if let Some(line) = told.endless_drain {
        let what = "this drain crashed or never returned, so total-queue cannot tell which \
                    elements it removed: end the history with a drain that returns";
        return Err(Problem { line, what: what.to_owned() });
    }
    let mut counts: BTreeMap<Text, Count> = BTreeMap::new();
    let told = told.map(by_element);
    for failed in told.failed {
        if let KeyedAction { key: Some(element), action: BagAction::Enqueue(_) } =
            failed.operation.action
        {
            counts.entry(element).or_default().tried += 1;
        }
    }
    for operation in told.history {
        let KeyedAction { key, action } = operation.action;
        let Some(element) = key else { continue };
        let count = counts.entry(element).or_default();
        match action {
            BagAction::Enqueue(_) => {
                count.tried += 1;
                count.heard += usize::from(operation.returned.is_some());
            }
            BagAction::Dequeue(_) => count.taken += 1,
        }
    }
    let mut report = Report::default();
    for (element, Count { tried, heard, taken }) in counts {
        report.taken += taken as u64;
        if tried == 0 {
            report.unexpected.push(element);
            continue;
        }
        report.lost.extend((taken..heard).map(|_| element.clone()));
        report.duplicated += taken.saturating_sub(tried) as u64;
        report.recovered += taken.min(tried).saturating_sub(heard) as u64;
    }
    Ok(report)
}

#[cfg(all(test, feature = "recording"))]
mod tests {
    use super::*;
    use crate::check::linearizability::format::jepsen;

    fn judged(text: &str) -> Report {
        judge(jepsen::read(text).expect("a history")).expect("every drain has an end")
    }

    #[test]
    fn what_goes_in_must_come_out_and_may_do_so_twice() {
        let history = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n\
                       0 :info :enqueue 2\n\
                       1 :invoke :dequeue nil\n1 :ok :dequeue 1\n\
                       1 :invoke :dequeue nil\n1 :ok :dequeue 2\n\
                       1 :invoke :dequeue nil\n1 :ok :dequeue 1\n";
        let report = judged(history);
        assert!(report.is_complete());
        assert_eq!((report.duplicated, report.recovered, report.taken), (1, 1, 3));
    }

    #[test]
    fn what_is_lost_and_what_is_made_up_is_named() {
        let history = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n\
                       0 :fail :enqueue 2\n\
                       1 :invoke :dequeue nil\n1 :ok :dequeue 9\n";
        let report = judged(history);
        assert_eq!((report.lost, report.unexpected), (vec!["1".into()], vec!["9".into()]));
    }

    #[test]
    fn whoever_failed_has_tried() {
        let history = "0 :invoke :enqueue 1\n0 :fail :enqueue 1 :closed\n\
                       0 :invoke :enqueue 1\n0 :ok :enqueue 1\n\
                       0 :invoke :enqueue 2\n0 :fail :enqueue 2 :closed\n\
                       1 :invoke :drain nil\n1 :ok :drain [1 2 1 1]\n";
        let report = judged(history);
        assert!(report.is_complete(), "{report:?}");
        assert_eq!((report.duplicated, report.recovered, report.taken), (1, 2, 4));
    }
}
