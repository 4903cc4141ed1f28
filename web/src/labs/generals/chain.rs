//! The chain of messages at the cursor. Link 1 is the plan, and each later link confirms the one
//! before it. So all links but the newest have arrived.

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Event, EventKind};
use lockstep_core::labs::generals::GeneralView;
use lockstep_core::labs::generals::protocol::Message as GeneralsMessage;
use lockstep_core::registry::messages::payload_of;
use lockstep_core::registry::view::AnyMessageView;
use lockstep_core::sim::event::LossReason;

use crate::labs::generals::own;
use crate::shared::geometry::flight;
use crate::shared::run::Run;

/// The highest message numbers in the recent events. Unlike a general, they survive a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Trace {
    sent: u8,
    arrived: u8,
    lost: u8,
    /// The highest number that was lost because its receiver was down.
    missed: u8,
}

impl Trace {
    /// Summarises the events. Returns `None` if none is about a message.
    pub(super) fn of(events: &[Event]) -> Option<Self> {
        let mut trace = Self::default();
        for event in events {
            let (highest, message) = match &event.what {
                EventKind::Sent { message, .. } => (&mut trace.sent, message),
                EventKind::Delivered { message, .. } => (&mut trace.arrived, message),
                EventKind::Lost { message, reason: LossReason::Down, .. } => {
                    (&mut trace.missed, message)
                }
                EventKind::Lost { message, .. } => (&mut trace.lost, message),
                _ => continue,
            };
            if let Some(message) = payload_of::<GeneralsMessage>(message) {
                *highest = message.0.max(*highest);
            }
        }
        (trace != Self::default()).then_some(trace)
    }
}

/// The state of a link's message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Delivery {
    Arrived,
    /// It has covered this fraction of its way. At 1, it waits for a paused receiver.
    UnderWay(f64),
    /// The network has lost it.
    Captured,
    /// Its receiver was down.
    Missed,
}

/// A sender's knowledge of whether his message has arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Knowledge {
    /// He has its confirmation.
    Confirmed,
    Unconfirmed,
    /// It is the last message, so no confirmation follows.
    Unknowable,
}

/// The content of a row of the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Row {
    /// The link with this number.
    Link(u8),
    /// This many links, folded.
    More(u8),
    /// The place of an agreed message that has not been sent.
    Unsent,
}

/// The messages that have been sent.
#[derive(Clone, Copy, Debug)]
pub(super) struct Chain<'a> {
    generals: &'a [GeneralView],
    /// The number of the newest link.
    pub(super) length: u8,
    /// The number of the last message that the generals have agreed on.
    pub(super) last: u8,
    /// The state of the newest link.
    pub(super) newest: Delivery,
}

/// Returns a message's number.
pub(super) const fn number(message: &MessageView) -> u8 {
    if let Some(AnyMessageView::Number(number)) = message.own { number } else { 0 }
}

/// Returns the general who sends the message with this number.
pub(super) fn sender(number: u8) -> usize {
    usize::from(number.is_multiple_of(2))
}

impl<'a> Chain<'a> {
    pub(super) fn of(run: &'a Run) -> Self {
        let (view, generals) = (&*run.scene.view, own(&run.scene.view));
        let last = generals[0].confirmations + 1;
        let heard = generals[0].heard.max(generals[1].heard).unwrap_or(0);
        // Fast playback reads no events. A general answers every message but the last.
        let assumed = Trace { sent: last.min(heard + 1), ..Trace::default() };
        let trace = run.scene.own.as_ref().and_then(|own| own.get().copied()).unwrap_or(assumed);
        let (arrived, lost) = (heard.max(trace.arrived), trace.lost.max(trace.missed));
        let flying = view.messages.iter().map(number);
        let length = flying.fold(trace.sent.max(arrived).max(lost).max(1), u8::max);
        let copies = view.messages.iter().filter(|message| number(message) == length);
        let flown = copies.map(|message| flight::share(message, view.time_us)).reduce(f64::max);
        let receiver = &generals[1 - sender(length)];
        let newest = match flown {
            _ if arrived == length => Delivery::Arrived,
            Some(flown) => Delivery::UnderWay(flown),
            None if trace.lost == length => Delivery::Captured,
            None if trace.missed == length || !receiver.up => Delivery::Missed,
            None if receiver.paused => Delivery::UnderWay(1.0),
            None => Delivery::Captured,
        };
        Self { generals, length, last, newest }
    }

    pub(super) const fn delivery(&self, link: u8) -> Delivery {
        if link == self.length { self.newest } else { Delivery::Arrived }
    }

    pub(super) fn knowledge(&self, link: u8) -> Knowledge {
        if self.generals[sender(link)].heard > Some(link) {
            Knowledge::Confirmed
        } else if link == self.length && link >= self.last {
            Knowledge::Unknowable
        } else {
            Knowledge::Unconfirmed
        }
    }

    /// Returns the content of one of `rows` rows. A chain that is too long folds its middle.
    pub(super) const fn row(&self, row: u8, rows: u8) -> Row {
        let fold = (rows - 1) / 2;
        if row >= self.length {
            Row::Unsent
        } else if self.length <= rows || row < fold {
            Row::Link(row + 1)
        } else if row == fold {
            Row::More(self.length - rows + 1)
        } else {
            Row::Link(self.length - rows + row + 1)
        }
    }
}
