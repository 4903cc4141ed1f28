//! The mark that a lost message leaves between the generals.

use lockstep_core::lab::machine::Payload;
use lockstep_core::lab::{Event, What};
use lockstep_core::raft::message::Message;
use lockstep_core::sim::network::MessageId;
use yew::prelude::*;

use crate::labs::generals::own;
use crate::player::stage::drawn::word;
use crate::player::stage::links::line;
use crate::player::stage::message::translate;
use crate::shared::geometry::Point;
use crate::shared::run::Run;
use crate::shared::words::Language;

/// A message that was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Lost {
    id: MessageId,
    /// Its number in the protocol: 1 is the plan.
    pub(super) number: u8,
}

/// Finds the last message that was lost in `events`.
pub(super) fn last_in(events: &[Event]) -> Option<Lost> {
    events.iter().rev().find_map(|event| match &event.what {
        What::Lost { id, message: Message::Parcel(Payload::Generals(message)), .. } => {
            Some(Lost { id: *id, number: message.0 })
        }
        _ => None,
    })
}

/// Returns the lost message at the cursor, unless a duplicate of it has arrived.
pub(super) fn at_cursor(run: &Run) -> Option<Lost> {
    let lost: Lost = *run.scene.own.as_ref()?.get()?;
    let receiver = own(&run.scene.view).get(lost.id.to.index())?;
    (receiver.heard < Some(lost.number)).then_some(lost)
}

/// Draws the half of the way that the messenger went, a cross, and the name of the message.
pub(super) fn mark(run: &Run, language: Language) -> Option<Html> {
    let Lost { id, number } = at_cursor(run)?;
    let lane = run.scene.layout.link(id.from.index(), id.to.index()).until(0.5);
    // The label keeps off a vertical trail.
    let y = if lane.from.y + 1.0 < lane.to.y { 28.0 } else { -18.0 };
    Some(html! {
        <g class="lost-message">
            { line("way", lane, String::new()) }
            <g transform={translate(lane.to)}>
                <path d="M-7-7 7 7M-7 7 7-7" />
                { word("beside-mark bad", Point::new(0.0, y), &language.generals_lost(number)) }
            </g>
        </g>
    })
}
