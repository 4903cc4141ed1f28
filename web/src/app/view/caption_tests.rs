//! Tests that on a phone, the picture of a story's step shows what its caption says.

use crate::app::action::{Action, Open, Page, Window};
use crate::app::model::Model;
use crate::app::update::driver::{apply, assert_says, count, go_to, laboratory, words};
use crate::player::timeline;
use crate::shared::geometry::Form;
use crate::shared::words::Language;

/// A story, a step, a selector and its text, for each kind of mark that supports a caption.
const MARKS: &[(&str, usize, &str, &str)] = &[
    ("system-tour-5", 2, "[data-node=c1]", "cut: store"),
    ("system-tour-6a", 5, "[data-node=store]", "book: 1 sold"),
    ("system-tour-6b", 3, ".envelope.in-memory", "c1-2"),
    ("system-tour-8", 2, "[data-node=c1]", "S …90% hits"),
    ("system-bug-last-piece-refused", 1, "[data-node=store]", "book: 1 left"),
    ("system-bug-old-price", 3, ".order-status", "c1-2: book, price 12"),
    ("membership-2015", 4, "[data-node=n2]", "refuses"),
    ("q3-could-this-log-occur", 2, ".asked-log", "? 1 1 3 3 2"),
    ("q6b-tail-of-log-lost", 6, ".lost-entry", "replaced by x=2"),
    ("near-follower-fails", 2, ".bars-title", "no faults"),
    ("stale-lease", 4, ".log-row[aria-label^=n1] .summary", "x=1"),
    ("lock-free", 3, ".stage", "entry 2 applied on 1 of 3 servers…read, then write"),
    ("lock-free", 3, ".lane-names", "n1 n2 n3 c1 c2 c3"),
    ("lock-paused-client", 4, "[data-node=vault]", "Refused: 1 < 2"),
    ("cache-bug-shared-written", 2, "[data-node=n1]", "hit → ok"),
    ("cache-invalidation-race", 1, ".links .beside-mark", "slow link"),
    (
        "detector-bug-accuser-counts-twice",
        2,
        "[data-watch='n1>n4'] .readings",
        "3 reports, by n1 n2",
    ),
    ("exam-detection-time", 4, ".watch .lasting", "crashed 0.4 s ago"),
    ("paxos-bug-vote-keeps-promise", 2, "[data-ballot='1.1']", "Y promise too late"),
    ("paxos-bug-vote-keeps-promise", 3, "[data-ballot='1.5'] .lost", "X"),
    ("paxos-bug-promise-forgotten", 2, "[data-ballot='1.3'] .lost", "promise"),
    ("paxos-bug-answered-beyond-gap", 3, "[data-node=n1]", "store: x=1"),
    ("paxos-bug-answered-beyond-gap", 3, "[data-node=n2]", "store: x=2"),
    ("paxos-duel", 4, ".current-step > b", "Backoff: on"),
    ("commit-blocks", 1, "[data-node=coordinator]", "received: 1 of 3"),
    ("pbft-bug-commit-phase-skipped", 3, "[data-node=n1] [data-votes=prepare]", "✓"),
    ("pbft-fast-read", 4, "[data-node=n4]", "C, by proof"),
    ("quorums-back-in-time", 3, ".stage .bad", "Returns A: back in time"),
    ("quorums-last-writer", 3, ".stage .bad", "200 ms loses"),
];

fn on_phone(story: &str, step: usize) -> Model {
    let mut model = laboratory();
    for change in [Window::Form(Form::Narrow), Window::Stage([390, 400])] {
        apply(&mut model, Action::Page(Page::Window(change)));
    }
    apply(&mut model, Action::Open(Open::Visit(None, format!("story={story}&step={step}"))));
    model
}

#[test]
fn the_picture_shows_what_the_caption_speaks_of() {
    for (story, step, selector, text) in MARKS {
        let mut model = on_phone(story, *step);
        if *selector == ".lane-names" {
            apply(&mut model, Action::Timeline(timeline::Action::Unfold(true)));
        }
        assert_says(&model, selector, text);
    }
    let log = words(&on_phone("q3-could-this-log-occur", 2), ".asked-log");
    assert_eq!(log, "? 1 1 3 3 2", "it has no further entry");
    let model = on_phone("detector-bug-accuser-counts-twice", 2);
    assert!(words(&model, "[data-watch='n1>n4'] .readings").ends_with("by n1 n2"));
}

#[test]
fn a_cut_names_its_peer_in_the_pages_language() {
    let mut model = on_phone("system-tour-5", 2);
    model.preferences.language = Language::of_tag("zh");
    assert_says(&model, "[data-node=c1]", "数据库");
}

#[test]
fn quorums_mark_each_read_and_call_no_write_committed() {
    assert_eq!(count(&on_phone("quorums-back-in-time", 3), ".stage .quorum.of-read"), 2);
    let page = words(&on_phone("quorums-last-writer", 3), "html");
    assert!(page.contains("loses") && !page.contains("committed"), "{page}");
}

#[test]
fn a_crowd_of_messages_on_a_map_has_no_labels_and_a_few_have_them() {
    let mut model = on_phone("five-continents", 3);
    assert!(count(&model, ".stage .message") > 12);
    assert_eq!(count(&model, ".stage .message .says"), 0);
    go_to(&mut model, 40_000);
    assert!(count(&model, ".stage .message .says") > 0);
}
