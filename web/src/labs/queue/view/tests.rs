//! Tests of the picture of the lines.

use lockstep_core::lab::Names;
use lockstep_core::sim::transaction::Transaction;

use crate::app::model::Model;
use crate::app::update::tests::{open_file, page, seek};
use crate::app::view::rendered::Rendered;
use crate::labs::queue::view::items::{Letter, Row, Stock};
use crate::labs::queue::view::line::Line;
use crate::labs::queue::view::shapes::Look;
use crate::labs::queue::{named, own};
use crate::shared::geometry::area::assert_apart;
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::words::Language;

fn opened(text: &str, time_us: u64) -> Model {
    let mut model = page();
    open_file(&mut model, text);
    seek(&mut model, time_us);
    model
}

/// Renders one of the lab's stories at a time in milliseconds.
fn story(name: &str, time_ms: u64) -> Rendered {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/labs/queue/stories");
    let text = std::fs::read_to_string(format!("{folder}/{name}.json")).expect("it exists");
    Rendered::of(&opened(&text, time_ms * 1_000))
}

/// Joins the texts of the stage's elements that match a selector.
fn read(page: &Rendered, selector: &str) -> String {
    page.texts(&format!(".stage {selector}")).concat().trim_end().to_owned()
}

fn names(servers: u8, clients: u8, producers: u8, ledger: bool) -> Names {
    Names { servers, clients, producers, keeper: true, ledger, ..Names::default() }
}

#[test]
fn a_delivered_message_stays_as_a_ghost_whose_timeout_drains() {
    let at = |time_ms| story("queue-bug-never-reclaimed", time_ms);
    let (working, crashed, expired) = (at(150), at(250), at(350));
    assert_eq!(read(&working, "[data-line=n1] .is-ghost"), "1 c1: 155 ms");
    assert_eq!(read(&working, "[data-tray=c1] .is-held"), "1");
    assert_eq!(read(&crashed, "[data-line=n1] .is-ghost"), "1 c1: 55 ms");
    assert_eq!(read(&crashed, "[data-node=c1]"), "c1 consumer down  had 1");
    assert_eq!(read(&expired, "[data-line=n1] .is-overdue"), "1 timed out");
    assert_eq!(read(&story("queue-bug-timers-lost", 600), ".is-overdue"), "1 no timer");
}

#[test]
fn a_ghost_counts_a_second_delivery() {
    let ghost =
        |time_ms| read(&story("queue-bug-silence-frees-credit", time_ms), ".is-ghost .number");
    assert_eq!([150, 350].map(ghost), ["1", "1 ×2"]);
}

#[test]
fn a_consumer_waits_for_the_ledger_until_its_ack_leaves() {
    let text = r#"{ "lockstep": 1, "lab": "queue", "until": "1s",
        "config": { "brokers": 1, "consumers": 1, "ledger": true, "work": "100ms",
            "network": { "delay": ["20ms", "20ms"] } },
        "choices": [ { "at": "200ms", "client": "p1", "put": "pay" } ] }"#;
    let status = |ms: u64| read(&Rendered::of(&opened(text, ms * 1_000)), "[data-node=c1]");
    let waits = "c1 consumer waits for the ledger 1 processed";
    let has_sent = "c1 consumer ack 1: no reply yet 1 processed";
    assert_eq!([355, 375, 395].map(status), [waits, waits, has_sent]);
}

#[test]
fn a_phone_has_low_rows_in_a_picture_of_one_size() {
    let room = Room::of(Form::Narrow, [360, 340]);
    for (brokers, told) in (1..=3).flat_map(|it| [(it, false), (it, true)]) {
        let layout = Layout::of_queue(names(brokers, 3, 1, true), room, told);
        assert_eq!((layout.width, layout.height), room.upright());
        assert!(layout.card(0).width > 3.0 * layout.card(0).height);
    }
}

#[test]
fn a_crash_erases_floating_envelopes_and_keeps_those_on_disk() {
    let before = story("queue-acknowledged-gone", 1_400);
    assert_eq!(read(&before, ".in-memory"), "2 2");
    assert_eq!(read(&before, "[data-line] .envelope:not(.in-memory)"), "1 1");
    let asked = story("queue-acknowledged-gone", 1_700);
    assert_eq!(read(&asked, "[data-line] .envelope"), "1 1");
    let after = story("queue-acknowledged-gone", 2_500);
    assert_eq!(read(&after, "[data-line=n1] .is-waiting"), "1");
    assert_eq!(read(&after, "[data-line=n2] .is-copy"), "1");
    assert_eq!(read(&after, ".is-lost"), "2 lost");
}

#[test]
fn each_broker_shows_its_own_record_of_a_message() {
    let page = story("queue-bug-ack-not-copied", 180);
    assert_eq!(read(&page, "[data-line=n1] .is-done"), "✓1");
    assert_eq!(read(&page, "[data-line=n2] .is-copy"), "1");
    let stranded = story("queue-owner-down", 3_800);
    assert_eq!(read(&stranded, "[data-line=n1] .is-waiting"), "1", "n1 knows no newer ring");
}

#[test]
fn a_group_waits_for_its_first_message_until_that_is_a_dead_letter() {
    let blocked = story("queue-head-of-line", 190);
    assert_eq!(read(&blocked, "[data-line] .is-waiting"), "2 waits for 1 3");
    assert_eq!(read(&story("queue-head-of-line", 1_250), "[data-line] .is-dead"), "1 ×5");
}

#[test]
fn a_delivery_flies_as_an_envelope_with_its_try() {
    let page = story("queue-every-hour", 608);
    assert_eq!(read(&page, ".message .is-held"), "1, try 2");
}

#[test]
fn a_dead_letter_stays_however_many_messages_follow_it() {
    let text = r#"{ "lockstep": 1, "lab": "queue", "until": "9s",
        "config": { "brokers": 1, "work": "10ms", "features": { "most_deliveries": 1 } },
        "choices": [ { "at": "10ms", "client": "p1", "put": "bad", "fails": 9 },
            { "at": "10ms", "client": "p1", "put": "job", "times": 40 } ] }"#;
    assert_eq!(read(&Rendered::of(&opened(text, 9_000_000)), "[data-line] .envelope"), "1");
}

#[test]
fn a_thousand_messages_are_all_counted_in_few_envelopes() {
    let text = r#"{ "lockstep": 1, "lab": "queue", "until": "60s", "config": { "consumers": 0 },
        "choices": [ { "at": "10ms", "client": "p1", "put": "job", "times": 1000 },
            { "at": "59.9s", "crash": "n2" } ] }"#;
    let model = opened(text, 60_000_000);
    assert_eq!(own(&model.run.scene.view).metrics.waiting, 1_000);
    let page = Rendered::of(&model);
    for look in [".is-waiting", ".is-copy"] {
        let texts = page.texts(&format!("[data-line] {look}"));
        let count = |text: &String| {
            text.trim().strip_prefix('+').map_or(1, |count| count.parse().expect("a count"))
        };
        assert_eq!(texts.iter().map(count).sum::<u64>(), 1_000, "{texts:?}");
        assert!(texts.len() < 50, "{texts:?}");
    }
}

/// Makes a row of `count` messages. Ghosts and lost messages have notes.
fn row(look: Look, floats: bool, count: u64) -> Row {
    let note = matches!(look, Look::Ghost | Look::Lost).then(|| "c1: 155 ms left".to_owned());
    let item = |nth| Letter {
        floats,
        note: note.clone(),
        ..Letter::new(names(1, 0, 1, false), &format!("p1-{nth}"), look)
    };
    Row::new(look, (1..=count.min(20)).map(item).collect(), count)
}

#[test]
fn a_stack_of_unnamed_messages_in_memory_floats() {
    let row = Row { floats: true, ..Row::new(Look::Waiting, Vec::new(), 40) };
    let folded: Vec<_> = row.folded(3, None).into_iter().map(|it| (it.text, it.floats)).collect();
    assert_eq!(folded, [("+40".to_owned(), true)]);
}

#[test]
fn the_middle_of_a_row_folds_but_never_the_highlighted_message() {
    let folded = |count, slots, lit: Option<Transaction>| {
        let items = row(Look::Waiting, false, count).folded(slots, lit);
        items.into_iter().map(|item| item.text).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(folded(4, 4, None), "1 2 3 4");
    assert_eq!(folded(10, 4, None), "1 2 +7 10");
    assert_eq!(folded(10, 4, named(names(1, 0, 1, false), "p1-6")), "1 2 +7 6");
    assert_eq!(folded(335, 4, None), "1 2 3 +332");
    assert_eq!(folded(10, 1, None), "+10");
}

#[test]
fn no_two_nodes_overlap_and_none_leaves_the_stage() {
    let clients = [(0, 0, false), (2, 1, true), (3, 3, true), (4, 2, false), (8, 8, true)];
    for (servers, room) in (1..=8).flat_map(|one| Room::samples().map(move |room| (one, room))) {
        for ((clients, producers, ledger), prefetches) in
            clients.into_iter().flat_map(|it| [(it, false), (it, true)])
        {
            let names = names(servers, clients, producers, ledger);
            let layout = Layout::of_prefetching_queue(names, room, false, prefetches);
            let mut areas = layout.drawn();
            areas.extend(layout.queue().and_then(|places| places.key));
            let what = format!("{names:?} {room:?} {prefetches}");
            assert_apart(&areas, (layout.width, layout.height), &what);
        }
    }
}

#[test]
fn envelopes_and_their_words_stay_apart_within_a_full_line() {
    for (servers, room) in (1..=8).flat_map(|one| Room::samples().map(move |room| (one, room))) {
        for (ghosts, floating, lost) in [(0, 0, 0), (10, 0, 0), (10, 300, 0), (0, 300, 9)] {
            let card = Layout::of_queue(names(servers, 2, 1, false), room, true).card(0);
            let mut line = Line::new(Area { left: 0.0, top: 0.0, ..card }, 88.0);
            let stock = Stock {
                ghosts: row(Look::Ghost, false, ghosts),
                waiting: row(Look::Waiting, false, 300),
                floating: row(Look::Waiting, true, floating),
                lost: row(Look::Lost, false, lost),
                copies: row(Look::Copy, false, 300),
                dead: row(Look::Dead, false, 30),
                done: row(Look::Done, false, 3),
            };
            line.fill(Language::ENGLISH, stock, None);
            let placed = line.placed.iter().flat_map(|it| [Some(it.area), it.note]).flatten();
            let areas: Vec<_> = placed.chain(line.words.iter().map(|word| word.2)).collect();
            let what = format!("{servers} brokers, {room:?}, {ghosts} {floating} {lost}");
            assert_apart(&areas, (card.width, card.height), &what);
        }
    }
}

#[test]
fn three_consumers_leave_room_for_the_badges_of_a_question() {
    let layout = Layout::of_queue(names(1, 3, 1, false), Form::Wide.into(), true);
    assert!(layout.corner(1).y >= 5.0, "the first badge stays above its card");
    for node in [2, 3] {
        assert!(layout.corner(node).y - layout.card(node - 1).bottom() > 12.5, "node {node}");
    }
}

#[test]
fn a_story_of_the_whole_system_keeps_its_scale_above_the_footer() {
    let room = Room::of(Form::Wide, [1_248, 384]);
    let layout = Layout::of_queue(Names { vault: true, ..names(3, 2, 1, true) }, room, true);
    assert!(12.0 * 384.0 / layout.height >= 14.0, "{}", layout.height);
    assert!(layout.queue().is_some_and(|places| places.key.is_some()));
}

/// Fills the line of a story's only broker.
fn tall_line(ghosts: Row, waiting: Row) -> Line {
    let none = |look| row(look, false, 0);
    let stock = Stock {
        ghosts,
        waiting,
        floating: none(Look::Waiting),
        lost: none(Look::Lost),
        copies: none(Look::Copy),
        dead: none(Look::Dead),
        done: none(Look::Done),
    };
    let mut line = Line::new(Area::new(0.0, 0.0, 390.0, 160.0), 88.0);
    line.fill(Language::ENGLISH, stock, None);
    line
}

#[test]
fn a_tall_line_uses_the_room_below_its_name() {
    let mut waiting = row(Look::Waiting, false, 2);
    waiting.items[0].note = Some(String::new());
    assert_eq!(tall_line(row(Look::Ghost, false, 1), waiting).placed.len(), 3);
}

#[test]
fn a_lone_ghost_says_that_it_is_only_in_memory() {
    let line = tall_line(row(Look::Ghost, true, 1), row(Look::Waiting, false, 0));
    assert_eq!(line.words.iter().map(|word| word.1).collect::<Vec<_>>(), ["only in memory"]);
}

#[test]
fn rates_replace_the_envelopes_until_a_heavy_load_has_ended() {
    let file = r#"{ "lockstep": 1, "lab": "queue", "config": { "brokers": 1, "work": "1ms",
        "load": { "every": "4ms", "groups": 0, "until": "1.5s" }, "features": { "window": 2 } } }"#;
    let model = opened(file, 1_200_000);
    let (busy, view) = (Rendered::of(&model), own(&model.run.scene.view));
    let rate = view.rates.finished;
    assert!((150..250).contains(&rate), "two puts in each round trip of about 10 ms: {rate}");
    assert_eq!(read(&busy, "[data-line=n1] .queue-rate"), format!("{rate} done/s"));
    assert!(read(&busy, "[data-node=p1]").ends_with("window 2/2"));
    assert_eq!(busy.text("#headline"), format!("{rate} messages done a second"));
    assert!(busy.texts(".stage .envelope, .stage .message").is_empty());

    let ended = Rendered::of(&opened(file, 2_000_000));
    assert!(ended.texts(".queue-rate").is_empty() && !ended.texts(".stage .envelope").is_empty());
}
