//! The queue's failed checks as harm.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::queue::checks::QueueCheck;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::view::MessageState;

use crate::shared::words::harm::{Failed, Harm};
use crate::shared::words::{Language, say};

pub(crate) fn of(language: Language, failed: &Failed<'_>) -> Option<Harm> {
    let check = failed.check.get::<QueueCheck>()?;
    let (nodes, message) = (failed.nodes(), failed.failure.index?);
    // A check keeps only its first failure, so the harm that has followed is read from the view.
    let suffix = format!("-{message}");
    let items = failed.view.queue().into_iter().flat_map(|it| &it.messages);
    let item = match Vec::from_iter(items.filter(|it| it.name.ends_with(&suffix)))[..] {
        [item] => Some(item),
        _ => None,
    };
    Some(match (check, &nodes[..]) {
        (QueueCheck::Kept, [producer @ NodeName::Producer(_)])
            if item.is_some_and(|it| it.state == MessageState::Lost) =>
        {
            Harm::Done(say!(
                language,
                "Message {message} is lost: {producer} was told that it is stored before enough \
                 disks had it."
            ))
        }
        (QueueCheck::StaysDone, [NodeName::Client(_)]) if item.is_some_and(|it| it.works > 1) => {
            Harm::Done(say!(
                language,
                "Message {message} was processed twice: its ack was confirmed before enough disks \
                 had it."
            ))
        }
        (QueueCheck::Kept, [] | [NodeName::Server(_)]) => Harm::Done(say!(
            language,
            "Message {message} was confirmed as stored, but no broker has it now."
        )),
        (QueueCheck::Kept, [producer]) => Harm::Possible(say!(
            language,
            "{producer} was told that message {message} is stored, although too few disks have it."
        )),
        (QueueCheck::DoneByWork, [broker]) => Harm::Done(say!(
            language,
            "{broker} counts message {message} as done, although no consumer has processed it."
        )),
        (QueueCheck::DeliveredAgain, [broker]) => Harm::Done(say!(
            language,
            "Message {message} is overdue, because {broker} does not deliver it."
        )),
        (QueueCheck::OneHolder, [broker, one, other]) => Harm::Done(say!(
            language,
            "{broker} gave message {message} to {other} before the time of {one} had run out."
        )),
        (QueueCheck::StaysDone, [broker @ NodeName::Server(_)]) => Harm::Done(say!(
            language,
            "{broker} has delivered message {message} again, although its ack was confirmed."
        )),
        (QueueCheck::StaysDone, [consumer]) => Harm::Possible(say!(
            language,
            "{consumer} was told that message {message} is done, although too few disks say so."
        )),
        (QueueCheck::AcksHeeded, [broker, consumer]) => Harm::Done(say!(
            language,
            "{broker} has treated the answer of {consumer} to message {message} against its own \
             settings."
        )),
        (QueueCheck::InPlace, []) => Harm::Possible(say!(
            language,
            "Message {message} stays off the brokers that the ring names for it."
        )),
        (QueueCheck::GroupInOrder, [broker]) => Harm::Done(say!(
            language,
            "{broker} has delivered message {message} before an earlier one of its group was done."
        )),
        (QueueCheck::PutOnce, [broker]) => Harm::Done(say!(
            language,
            "{broker} has stored message {message} as new, although that put was known already."
        )),
        _ => return None,
    })
}
