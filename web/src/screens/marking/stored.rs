//! The table in the tab's store, so that a reload loses nothing and tests nothing again.
//!
//! One version holds the task and all that was read from the inputs, but no file. Each batch of
//! judgements is a version of its own, so storing them takes linear time. Their subject is a digest
//! of the task and its seeds, which keeps them from counting for any other. Without hand-ins, only
//! the task is stored.

use std::collections::BTreeMap;

use lockstep_core::marking::{Class, CodeTest, Judgement};
use lockstep_core::sim::digest::Digest;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::screens::marking::{Input, Marking, Status};
use crate::shared::worker::futures::{pack, unpack};
use crate::store::{Kind, Slot, Store, keys};

/// The start of each body. Raise it when a stored type changes: postcard's bytes do not name their
/// fields, so a table of another format is dropped.
const FORMAT: &str = "1 ";
/// The fastest level of compression. Links make up most of a table, and lose a quarter at any.
const LEVEL: u8 = 1;

/// The chosen task or list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The text that chooses it.
    pub(super) text: Option<String>,
    /// The first seed, the number of runs and the version of its tests of code.
    pub(super) seeds: Option<(u64, u64, u8)>,
}

/// The work that the store lacks.
#[derive(Debug, Default)]
pub(super) struct Unstored {
    /// Whether the inputs or the choice may have changed.
    pub(super) is_changed: bool,
    /// The links that have been judged.
    pub(super) links: Vec<String>,
}

impl Choice {
    fn of(marking: &Marking) -> Self {
        let seeds = |test: &CodeTest| (test.first_seed, test.runs, test.version);
        let awaits_seed = marking.list.as_ref().is_some_and(|listed| listed.awaits_seed);
        Self {
            text: marking.choice(),
            seeds: marking.any_test().filter(|_| !awaits_seed).map(seeds),
        }
    }

    fn subject(&self) -> String {
        digest(pack(self).as_bytes()).to_string()
    }
}

fn table_slot() -> Slot {
    Kind::Marking.slot("")
}

fn task_slot() -> Slot {
    Kind::Task.slot("")
}

/// Tells whether a reload would lose some of the table, because the browser has refused it.
pub(crate) fn is_refused(store: &Store) -> bool {
    store.all(Kind::Marking).iter().any(|version| store.is_unsaved(version.key))
}

/// Stores what has changed. Without hand-ins, removes the table, which Undo brings back.
pub(super) fn keep(marking: &mut Marking, store: &mut Store) {
    if marking.inputs.iter().all(|input| input.status == Status::Reading) {
        match Choice::of(marking) {
            _ if marking.is_resuming => {}
            Choice { text: None, .. } => store.clear(&task_slot()),
            choice => store.put(&task_slot(), &write(&choice)),
        }
        return store.remove(keys(store.all(Kind::Marking)));
    }
    let Unstored { is_changed, links } = &marking.unstored;
    if marking.is_resuming || marking.is_reading() || !is_changed && links.is_empty() {
        return;
    }
    let Unstored { is_changed, mut links } = std::mem::take(&mut marking.unstored);
    let choice = Choice::of(marking);
    let (subject, judgements) = (choice.subject(), std::mem::take(&mut marking.class.judgements));
    if is_changed {
        let mut outdated = store.all(Kind::Marking);
        outdated.retain(|version| !["", &subject].contains(&&*version.subject()));
        keys(outdated).iter().for_each(|key| store.discard(key));
        let table = (&choice, marking.paste_count, &marking.inputs, &marking.class);
        store.put(&table_slot(), &write(&table));
        store.clear(&task_slot());
    }
    let slot = Kind::Marking.slot(&subject);
    // A list keeps the results of its exercises when its seeds change.
    if store.read(&slot).is_none() {
        links = judgements.keys().cloned().collect();
    }
    let judged = |link: &String| Some((digest(link.as_bytes()), judgements.get(link)?));
    let batch = Vec::from_iter(links.iter().filter_map(judged));
    if !batch.is_empty() {
        store.add(&slot, &write(&batch));
    }
    marking.class.judgements = judgements;
}

/// Reads the stored hand-ins, if marking has none. Returns their choice, or else the one that was
/// made without any. It may have to wait for its labs.
pub(crate) fn resume(marking: &mut Marking, store: &mut Store) -> Option<Choice> {
    let Some(body) = marking.inputs.is_empty().then(|| store.read(&table_slot()))? else {
        let choice = read((!marking.has_choice()).then(|| store.read(&task_slot()))??)?;
        marking.is_resuming = true;
        return Some(choice);
    };
    let Some((choice, paste_count, inputs, class)) = read::<(_, _, Vec<Input>, Class)>(body) else {
        keys(store.all(Kind::Marking)).iter().for_each(|key| store.discard(key));
        return None;
    };
    let Marking { pasted, is_judging, .. } = std::mem::take(marking);
    *marking = Marking {
        inputs,
        class,
        paste_count,
        pasted,
        is_judging,
        is_batch_void: true,
        is_resuming: true,
        ..Marking::default()
    };
    Some(choice)
}

/// Gives the class the stored judgements for the present choice.
pub(super) fn recall_judgements(marking: &mut Marking, store: &Store) {
    let batches = store.versions(&Kind::Marking.slot(&Choice::of(marking).subject()));
    let batches = batches.iter().filter_map(|it| read::<Vec<(u64, Judgement)>>(it.body));
    let mut known = BTreeMap::new();
    known.extend(batches.flatten());
    let judged = |link: &str| Some((link.to_owned(), known.remove(&digest(link.as_bytes()))?));
    let found = Vec::from_iter(marking.class.links().filter_map(judged));
    marking.class.judgements.extend(found);
}

/// Returns the number by which a link or a file is known again.
pub(super) fn digest(bytes: &[u8]) -> u64 {
    let mut digest = Digest::new();
    bytes.iter().for_each(|byte| digest.word((*byte).into()));
    digest.value()
}

fn write(value: &impl Serialize) -> String {
    let bytes = postcard::to_vec(value).expect("plain values can be written");
    [FORMAT, &pack(&compress_to_vec_zlib(&bytes, LEVEL))].concat()
}

fn read<T: DeserializeOwned>(body: &str) -> Option<T> {
    postcard::from_bytes(&bytes_of(body)?).ok()
}

/// Returns a body's bytes, unless it is damaged or of another format.
pub(super) fn bytes_of(body: &str) -> Option<Vec<u8>> {
    decompress_to_vec_zlib(&unpack::<Vec<u8>>(body.strip_prefix(FORMAT)?)?).ok()
}
