//! The store alone: its dates, its order of writes, and the import of each release's storage.

use super::storage::InMemory;
use super::{Entries, Kind, Store, keys};

const DAY_S: u64 = 24 * 3_600;

fn opened(storage: &mut InMemory) -> Store {
    let mut store = Store::default();
    store.begin(storage);
    store.save(storage);
    store
}

fn holding(pairs: &[(&str, &str)]) -> InMemory {
    let browser =
        Entries::from_iter(pairs.iter().map(|(key, text)| ((*key).into(), (*text).into())));
    InMemory { browser, ..InMemory::default() }
}

fn bodies(store: &Store, kind: Kind) -> Vec<&str> {
    store.all(kind).into_iter().map(|version| version.body).collect()
}

/// Has a tab of an earlier release write or remove a key, and lets `store` hear of it.
fn old_tab(storage: &mut InMemory, store: &mut Store, name: &str, text: Option<&str>) {
    let key = format!("lockstep/{name}");
    match text {
        Some(text) => storage.browser.insert(key, text.to_owned()),
        None => storage.browser.remove(&key),
    };
    storage.seconds += 1;
    store.begin(storage);
    store.follow(storage);
    store.save(storage);
}

#[test]
fn an_edit_is_the_newest_version_although_another_clock_is_ahead() {
    let (mut storage, slot) =
        (InMemory { seconds: 500, ..InMemory::default() }, Kind::Code.slot(""));
    let mut ahead = opened(&mut storage);
    ahead.add(&slot, "first");
    ahead.add(&slot, "second");
    ahead.save(&mut storage);
    storage.seconds = 0;
    let mut behind = opened(&mut storage);
    (0..12).for_each(|edit| behind.put(&slot, &edit.to_string()));
    behind.save(&mut storage);
    assert_eq!(bodies(&opened(&mut storage), Kind::Code), ["11", "first"]);
}

#[test]
fn a_version_stays_in_the_storage_until_its_successor_is_there() {
    let (mut storage, slot) = (InMemory::default(), Kind::Code.slot(""));
    let mut store = opened(&mut storage);
    store.put(&slot, "old");
    store.save(&mut storage);
    storage.is_full = true;
    let refusals = ["new", "newer"].map(|text| {
        store.put(&slot, text);
        store.follow(&mut storage);
        store.save(&mut storage).refused
    });
    assert_eq!(refusals, [Some(Kind::Code), None], "it is told once");
    assert_eq!(bodies(&store, Kind::Code), ["newer"]);
    assert_eq!(bodies(&opened(&mut storage), Kind::Code), ["old"]);
    storage.is_full = false;
    store.save(&mut storage);
    assert_eq!((storage.browser.len(), store.has_unsaved_work()), (1, false));
}

/// Saves a store, and returns the messages that it sends.
fn sent(store: &mut Store, storage: &mut InMemory) -> Vec<String> {
    storage.sent.clear();
    store.save(storage);
    std::mem::take(&mut storage.sent)
}

#[test]
fn late_and_repeated_messages_bring_back_no_version_but_undo_does() {
    let (mut storage, slot) =
        (InMemory { is_full: true, ..InMemory::default() }, Kind::Code.slot(""));
    let (mut store, mut messages) = (opened(&mut storage), Vec::new());
    let edits: [&dyn Fn(&mut Store); 4] = [
        &|store| store.put(&slot, "old"),
        &|store| store.put(&slot, "new"),
        &|store| store.remove(keys(store.all(Kind::Code))),
        &Store::undo,
    ];
    for edit in edits {
        edit(&mut store);
        messages.extend(sent(&mut store, &mut storage));
        let mut other = opened(&mut storage);
        messages.iter().rev().chain(&messages).for_each(|message| other.receive(message));
        assert_eq!(other.all(Kind::Code), store.all(Kind::Code));
    }
    assert_eq!(bodies(&store, Kind::Code), ["new"]);
}

#[test]
fn a_version_that_a_slow_tab_has_stored_stays_only_until_its_successor_is_there() {
    let (mut storage, slot) =
        (InMemory { is_full: true, ..InMemory::default() }, Kind::Code.slot(""));
    let [mut store, mut slow] = [(); 2].map(|()| opened(&mut storage));
    let [old, new] = ["old", "new"].map(|text| {
        store.put(&slot, text);
        sent(&mut store, &mut storage).remove(0)
    });
    for (message, is_full) in [(old, false), (new, true)] {
        storage.is_full = is_full;
        slow.receive(&message);
        slow.save(&mut storage);
        store.follow(&mut storage);
        assert_eq!(bodies(&store, Kind::Code), ["new"]);
        assert_eq!(bodies(&opened(&mut storage), Kind::Code), ["old"]);
    }
    storage.is_full = false;
    slow.save(&mut storage);
    assert_eq!(bodies(&opened(&mut storage), Kind::Code), ["new"]);
}

#[test]
fn any_name_is_a_subject_of_its_own() {
    let (mut store, names) = (Store::default(), ["a", "a/b", "a%2Fb", "a b+c=d&e", "学生", ""]);
    names.iter().for_each(|name| store.put(&Kind::Run.slot(name), name));
    assert!(store.all(Kind::Run).iter().all(|version| version.subject() == version.body));
    assert!(names.iter().all(|name| store.versions(&Kind::Run.slot(name)).len() == 1));
}

#[test]
fn the_table_of_a_class_expires_after_twelve_hours() {
    let mut storage = InMemory::default();
    let mut store = opened(&mut storage);
    store.put(&Kind::Marking.slot(""), "a class");
    store.save(&mut storage);
    for (hours, count) in [(11, 1), (13, 0)] {
        storage.seconds = hours * 3_600;
        assert_eq!(
            (opened(&mut storage).all(Kind::Marking).len(), storage.tab.len()),
            (count, count)
        );
    }
}

#[test]
fn an_old_tabs_edits_replace_their_copies_but_never_an_answer() {
    let mut storage = holding(&[("lockstep/student", "7")]);
    let mut store = opened(&mut storage);
    for text in ["a", "ab", "a"] {
        old_tab(&mut storage, &mut store, "code:echo", Some(text));
    }
    assert_eq!(store.read(&Kind::Code.slot_of("7", "echo")), Some("a"));
    assert_eq!(store.all(Kind::Code).len(), 1);
    for (name, text) in
        [("draft:1", Some("d own one")), ("draft:2", Some("e own two")), ("draft:1", None)]
    {
        old_tab(&mut storage, &mut store, name, text);
    }
    assert_eq!(bodies(&store, Kind::Draft), ["own two"]);
    for text in [Some("answers:1=1.1.true,1.1.true"), Some("answers:1=1.2.false"), None] {
        old_tab(&mut storage, &mut store, "progress", text);
    }
    assert_eq!(store.all(Kind::Answers).len(), 2);
}

#[test]
fn a_removed_copy_stays_removed_and_its_old_key_goes_after_thirty_quiet_days() {
    let mut storage =
        holding(&[("lockstep/draft:1", "d own one"), ("lockstep/run:mine", "d link")]);
    let mut store = opened(&mut storage);
    store.remove(keys(store.all(Kind::Run)));
    store.save(&mut storage);
    for (days, is_there) in [(29, true), (31, false)] {
        storage.seconds = days * DAY_S;
        assert_eq!(opened(&mut storage).all(Kind::Run), []);
        assert_eq!(storage.browser.contains_key("lockstep/draft:1"), is_there);
    }
    assert_eq!(storage.browser.len(), 1, "only the draft's copy is left");
}

#[test]
fn without_room_old_work_is_read_all_the_same_and_its_key_stays() {
    let mut storage = InMemory { is_full: true, ..holding(&[("lockstep/code:echo", "mine")]) };
    for days in [0, 40] {
        storage.seconds = days * DAY_S;
        let store = opened(&mut storage);
        assert_eq!((bodies(&store, Kind::Code), store.has_unsaved_work()), (vec!["mine"], false));
    }
}

#[test]
fn the_entries_of_other_sites_are_neither_copied_nor_removed() {
    let foreign = holding(&[("run:log", "2026 secret"), ("cells", "[\"A1\"]"), ("progress", "5")]);
    let mut storage = foreign.clone();
    for days in [0, 40] {
        storage.seconds = days * DAY_S;
        assert_eq!(opened(&mut storage).backup().count(), 0);
    }
    assert!(foreign.browser.keys().all(|key| storage.browser.contains_key(key)));
}
