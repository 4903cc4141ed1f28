//! The tiles on a broker's card: which messages it has, and which of them are only in memory.

use lockstep_core::lab::Names;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::contents::StoredMessage;
use lockstep_core::labs::brokers::protocol::record::State;
use lockstep_core::labs::brokers::view::{BrokerView, MessageState};
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::brokers::named;
use crate::labs::brokers::view::chips::{Chip, ChipList, GAP, PITCH, chips};
use crate::labs::brokers::view::short;
use crate::shared::geometry::Area;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// The maximum number of done messages in a run that still get tiles. More would crowd the cards.
const MAX_DONE: u64 = 4;
/// The styles of tiles, in the order in which they are drawn. `own` includes `out`.
const ORDER: [&[&str]; 4] = [&["own", "out"], &["copy"], &["dead"], &["done"]];

/// The tiles of one broker.
pub(super) struct StoredTiles {
    /// The messages that are only in memory, if the broker acknowledges such messages.
    memory: Option<ChipList>,
    /// All other messages.
    rest: ChipList,
}

impl StoredTiles {
    /// Sorts a broker's messages into tiles.
    pub(super) fn new(
        language: Language,
        names: Names,
        view: &QueueView,
        broker: &BrokerView,
    ) -> Self {
        let contents = &broker.contents;
        let is_split = contents.acks_before_sync;
        // A message can be on disk while the record that it is done is not, so a split card omits
        // done messages.
        let shows_done = !is_split && view.metrics.done <= MAX_DONE;
        let mut tiles: Vec<(bool, Chip)> = contents
            .messages
            .iter()
            .filter(|message| shows_done || message.state != State::Done)
            .map(|message| (is_split && !message.is_on_disk, chip(names, view, message)))
            .collect();
        let mut list = |label: &'static str, in_memory: bool, unfinished: u64| {
            let mut chips = Vec::new();
            for classes in ORDER {
                let belongs = |(is_in_memory, chip): &mut (bool, Chip)| {
                    *is_in_memory == in_memory && classes.contains(&chip.class)
                };
                chips.extend(tiles.extract_if(.., belongs).map(|(_, chip)| chip));
            }
            let dead = chips.iter().filter(|chip| chip.class == "dead").count() as u64;
            let short_label = if in_memory { "RAM" } else { label };
            ChipList { label, short_label, chips, count: unfinished + dead }
        };
        if !is_split {
            return Self { memory: None, rest: list("", false, broker.stored) };
        }
        let on_disk = broker.stored.saturating_sub(contents.memory_only);
        Self {
            memory: Some(list(tr!(language, "memory"), true, contents.memory_only)),
            rest: list(tr!(language, "disk"), false, on_disk),
        }
    }

    /// Draws the tiles in `area`: memory above a line and disk below it, if the card is split.
    pub(super) fn draw(&self, page: &Page<Action>, area: Area, lit: Option<Transaction>) -> Html {
        let Some(memory) = &self.memory else { return chips(page, &self.rest, area, lit) };
        let rows = ((area.height + GAP) / PITCH / 2.0).floor().max(1.0);
        let line = area.top + rows * PITCH;
        let above = Area::new(area.left, area.top, area.width, rows * PITCH - GAP);
        let below = Area::new(area.left, line + GAP, area.width, area.bottom() - line - GAP);
        let path = format!("M{} {}h{}", tenths(area.left), tenths(line), tenths(area.width));
        html! {
            <g>
                <g class="in-memory">{ chips(page, memory, above, lit) }</g>
                <path class="storage-line" d={path} />
                <g class="on-disk">{ chips(page, &self.rest, below, lit) }</g>
            </g>
        }
    }
}

/// Makes the tile of a stored message.
fn chip(names: Names, view: &QueueView, message: &StoredMessage) -> Chip {
    let is_held = || {
        let mut held = view.consumers.iter().flat_map(|consumer| &consumer.pocket);
        held.any(|held| held.message == message.name)
    };
    let class = match message.state {
        State::Done => "done",
        State::Dead => "dead",
        State::Waiting if !message.is_owned => "copy",
        State::Waiting if is_held() => "out",
        State::Waiting => "own",
    };
    let tick = if message.state == State::Done { "✓" } else { "" };
    Chip {
        text: format!("{tick}{}", short(names, &message.name)),
        name: message.name.clone(),
        class,
        message: named(names, &message.name),
        left: None,
    }
}

/// Returns the short names of the lost messages that `broker` owns.
pub(super) fn lost(names: Names, view: &QueueView, broker: &BrokerView) -> Vec<String> {
    view.messages
        .iter()
        .filter(|message| message.state == MessageState::Lost && message.owner == broker.name)
        .map(|message| short(names, &message.name))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::Model;
    use crate::app::update::tests::{open_file, page, seek};
    use crate::labs::brokers::own;

    /// Opens one of the lab's stories at a time.
    fn story(name: &str, time_us: u64) -> Model {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/src/labs/brokers/stories");
        let text = std::fs::read_to_string(format!("{folder}/{name}.json")).expect("it exists");
        let mut model = page();
        open_file(&mut model, &text);
        seek(&mut model, time_us);
        model
    }

    /// Describes a broker's card: each list with its label, its tiles and its count.
    fn card(model: &Model, broker: usize) -> String {
        let (names, view) = (model.run.session.names(), own(&model.run.scene.view));
        let tiles = StoredTiles::new(Language::ENGLISH, names, view, &view.brokers[broker]);
        let describe = |list: &ChipList| {
            let chips: Vec<_> =
                list.chips.iter().map(|chip| format!("{} {}", chip.class, chip.text)).collect();
            format!("{}[{}]{}", list.label, chips.join(", "), list.count)
        };
        tiles.memory.iter().chain([&tiles.rest]).map(describe).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_crash_erases_the_memory_row_and_keeps_the_disk_row() {
        let before = story("queue-acknowledged-gone", 1_400_000);
        let shown = card(&before, 0);
        assert!(shown.starts_with("memory[") && shown.ends_with(" 2]1 disk[own 1]1"), "{shown}");
        let after = story("queue-acknowledged-gone", 2_500_000);
        assert_eq!(card(&after, 0), "memory[]0 disk[own 1]1");
        assert_eq!(card(&after, 1), "memory[]0 disk[copy 1]1");
        let (names, view) = (after.run.session.names(), own(&after.run.scene.view));
        let all: Vec<_> = view.brokers.iter().flat_map(|one| lost(names, view, one)).collect();
        assert_eq!(all, ["2"]);
    }

    #[test]
    fn a_message_is_in_memory_before_any_disk_or_producer_knows_it() {
        let model = story("queue-bug-ack-before-sync", 100_200);
        assert_eq!(card(&model, 0), "memory[own 1]1 disk[]0");
    }

    #[test]
    fn cards_say_what_a_node_is_waiting_for() {
        let english = Language::ENGLISH;
        let broker = |time_us| {
            let model = story("queue-bug-never-reclaimed", time_us);
            english.queue_broker(&own(&model.run.scene.view).brokers[0], 1)
        };
        assert_eq!(broker(250_000), "awaits ack", "its consumer has crashed");
        assert_eq!(broker(350_000), "", "the timeout has expired");
        let model = story("queue-bug-own-hash-seed", 1_000_000);
        let shown = english.queue_producer(&own(&model.run.scene.view).producers[0]);
        assert!(shown.starts_with("try "), "{shown}");
    }

    #[test]
    fn each_broker_shows_its_own_record_of_a_message() {
        let model = story("queue-bug-ack-not-copied", 180_000);
        assert_eq!(card(&model, 0), "[done ✓1]0");
        assert_eq!(card(&model, 1), "[copy 1]1");
    }
}
