//! A node's messages as envelopes, and how a row of them folds into a stack.

use lockstep_core::lab::Names;
use lockstep_core::labs::queue::contents::{StoredMessage, Timeout, Wait};
use lockstep_core::labs::queue::protocol::record::{State, Turn};
use lockstep_core::labs::queue::view::{BrokerView, QueueView};
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::transaction::Transaction;

use crate::labs::queue::named;
use crate::labs::queue::view::shapes::{Look, least_width};
use crate::labs::queue::view::short;
use crate::shared::words::number::fraction;
use crate::shared::words::{Language, say, tr};

/// The most done messages in a run that are still drawn.
const MAX_DONE: u64 = 12;

/// An envelope, or a stack of them.
#[derive(Clone, Debug)]
pub(super) struct Letter {
    /// The message's whole name. A stack has none.
    pub(super) name: Option<String>,
    pub(super) text: String,
    pub(super) look: Look,
    /// Whether it is only in memory.
    pub(super) floats: bool,
    /// The words next to it.
    pub(super) note: Option<String>,
    /// The share of its timeout that is left.
    pub(super) left: Option<f64>,
    pub(super) turn: Turn,
    pub(super) message: Option<Transaction>,
}

impl Letter {
    pub(super) fn new(names: Names, name: &str, look: Look) -> Self {
        let (text, message) = (short(names, name), named(names, name));
        Self { name: Some(name.to_owned()), text, message, ..Self::blank(look) }
    }

    fn blank(look: Look) -> Self {
        let (text, turn) = (String::new(), Turn::default());
        Self { name: None, text, look, floats: false, note: None, left: None, turn, message: None }
    }

    fn stored(language: Language, names: Names, view: &QueueView, message: &StoredMessage) -> Self {
        let look = match (message.state, &message.wait) {
            (State::Done, _) => Look::Done,
            (State::Dead, _) => Look::Dead,
            (_, Some(Wait::Ack { .. } | Wait::Expired)) => Look::Ghost,
            _ if message.is_in_line => Look::Waiting,
            _ => Look::Copy,
        };
        let share = |timer: Timeout| Some(fraction(0, timer.length_us, timer.left_us));
        // A copy's timer has no effect, because another broker delivers the message.
        let is_due = message.state == State::Waiting && look != Look::Copy;
        let wait = message.wait.as_ref().filter(|_| is_due);
        let (note, left) = wait.map_or((None, None), |wait| match wait {
            Wait::Ack { consumer, timer: Some(timer) } => {
                let time = language.duration(timer.left_us);
                let note = consumer.map(|consumer| language.with_label(&consumer, &time));
                (note.or(Some(time)), share(*timer))
            }
            Wait::Ack { .. } => (Some(tr!(language, "no timer").to_owned()), Some(0.0)),
            Wait::Expired => (Some(tr!(language, "timed out").to_owned()), Some(0.0)),
            Wait::Delay(timer) => {
                let time = language.duration(timer.left_us);
                (Some(say!(language, "retry: {time}")), share(*timer))
            }
            Wait::Behind(first) => {
                let message = short(names, first);
                (Some(say!(language, "waits for {message}")), None)
            }
        });
        let floats = !message.is_on_disk && message.state == State::Waiting;
        let mut letter = Self::new(names, &message.name, look);
        if look == Look::Done {
            letter.text.insert(0, '✓');
        }
        if matches!(look, Look::Ghost | Look::Done | Look::Dead)
            && let Some(deliveries @ 2..) = view.message(&message.name).map(|it| it.deliveries)
        {
            letter.text = format!("{} ×{deliveries}", letter.text);
        }
        Self { floats, note, left, turn: message.turn, ..letter }
    }

    /// Returns the key that sorts items into the order of delivery, with floating ones last.
    pub(super) fn order(&self) -> (u64, u64) {
        let rank = match self.look {
            Look::Lost => 2,
            look => u64::from(self.floats && look != Look::Ghost),
        };
        (rank, u64::from(self.turn.epoch) << 32 | u64::from(self.turn.count))
    }
}

/// Messages of one kind, in order.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub(super) look: Look,
    /// The first of them. Only these are known by name.
    pub(super) items: Vec<Letter>,
    pub(super) count: usize,
    /// Whether all of them are only in memory, including the unnamed ones.
    pub(super) floats: bool,
}

impl Row {
    pub(super) fn new(look: Look, items: Vec<Letter>, count: u64) -> Self {
        let count = usize::try_from(count).unwrap_or(0).max(items.len());
        Self { look, items, count, floats: false }
    }

    /// Returns the width that any of its envelopes needs, or its stack.
    pub(super) fn least_width(&self) -> f64 {
        let longest = self.items.iter().map(|item| &item.text).max_by_key(|text| text.len());
        let stack = least_width(&format!("+{}", self.count), true);
        longest.map_or(stack, |text| least_width(text, false).max(stack))
    }

    /// Folds the row into at most `slots` items. Its middle becomes a stack. The last item stays
    /// apart, or the highlighted message in its place.
    pub(super) fn folded(self, slots: usize, lit: Option<Transaction>) -> Vec<Letter> {
        let Self { look, mut items, count, floats } = self;
        if count <= slots.max(1) && count == items.len() {
            return items;
        }
        let apart = slots.saturating_sub(1).min(items.len());
        let lit = items.iter().position(|item| lit.is_some() && item.message == lit);
        let last = lit
            .filter(|lit| apart > 0 && *lit >= apart - 1)
            .or_else(|| (apart > 1 && count == items.len()).then(|| count - 1))
            .map(|last| items.remove(last));
        let first = apart - usize::from(last.is_some());
        let like = items.get(first).or(items.last()).or(last.as_ref());
        let (floats, turn) =
            like.map_or((floats, Turn::default()), |item| (item.floats, item.turn));
        let stack =
            Letter { text: format!("+{}", count - apart), floats, turn, ..Letter::blank(look) };
        items.truncate(first);
        items.push(stack);
        items.extend(last);
        items
    }
}

/// The messages of one broker, by kind.
#[derive(Debug)]
pub(super) struct Stock {
    pub(super) ghosts: Row,
    /// The messages that wait on disk.
    pub(super) waiting: Row,
    /// The waiting messages and the copies that are only in memory.
    pub(super) floating: Row,
    pub(super) lost: Row,
    pub(super) copies: Row,
    pub(super) dead: Row,
    pub(super) done: Row,
}

impl Stock {
    /// Sorts a broker's messages.
    pub(super) fn new(
        language: Language,
        names: Names,
        broker: &BrokerView,
        view: &QueueView,
        lost: Vec<Letter>,
    ) -> Self {
        let contents = &broker.contents;
        // With a delayed sync, the record that a message is done may not be on disk.
        let shows_done = view.metrics.done <= MAX_DONE && !contents.acks_before_sync;
        let is_drawn = |message: &&StoredMessage| match message.state {
            State::Waiting => true,
            State::Dead => message.is_in_line,
            State::Done => shows_done,
        };
        let stored = contents.messages.iter().filter(is_drawn);
        let mut all: Vec<_> = stored.map(|it| Letter::stored(language, names, view, it)).collect();
        // Done messages stay in the order in which they were finished.
        let done = all.extract_if(.., |item| item.look == Look::Done).collect();
        arrange(&mut all, Letter::order);
        let mut row = |look: Look, count: u64, belongs: &dyn Fn(&Letter) -> bool| {
            Row::new(look, all.extract_if(.., |item| belongs(item)).collect(), count)
        };
        let ghosts = row(Look::Ghost, broker.out, &|item| item.look == Look::Ghost);
        let floating_ghosts = ghosts.items.iter().filter(|item| item.floats).count() as u64;
        let line_on_disk = contents.line.saturating_sub(contents.line_in_memory);
        let waiting = (line_on_disk + floating_ghosts).saturating_sub(ghosts.count as u64);
        let copies = broker.stored.saturating_sub(line_on_disk + contents.memory_only);
        let look = if contents.line_in_memory > 0 { Look::Waiting } else { Look::Copy };
        let in_memory = contents.memory_only.saturating_sub(floating_ghosts);
        let floating = Row { floats: true, ..row(look, in_memory, &|item| item.floats) };
        // The counts of a short list are exact, while a message that is being stored is in none.
        let listed = contents.messages.iter().filter(|message| message.state == State::Waiting);
        let is_whole = broker.stored <= listed.count() as u64;
        let mut rest = |look, count| row(look, count, &|item| item.look == look);
        Self {
            ghosts,
            waiting: rest(Look::Waiting, if is_whole { 0 } else { waiting }),
            floating,
            lost: Row::new(Look::Lost, lost, 0),
            copies: rest(Look::Copy, if is_whole { 0 } else { copies }),
            dead: rest(Look::Dead, contents.dead_letters),
            done: Row::new(Look::Done, done, 0),
        }
    }
}
