//! The failed checks of the failure detector lab as harm.

use lockstep_core::labs::detectors::checks::DetectorCheck;

use crate::shared::words::harm::{Failed, Harm};
use crate::shared::words::{Language, say};

pub(crate) fn of(language: Language, failed: &Failed<'_>) -> Option<Harm> {
    let check = failed.check.get::<DetectorCheck>()?;
    let nodes = failed.nodes();
    Some(match (check, &nodes[..]) {
        (DetectorCheck::DownFound, [node, other]) => {
            Harm::Done(say!(language, "{other} is down, but {node} still takes it for alive."))
        }
        (DetectorCheck::SilenceNoticed, [node, other]) => Harm::Done(say!(
            language,
            "{other} has been silent for too long, but {node} has not declared it failed."
        )),
        (DetectorCheck::LivingTrusted, [node, other]) => Harm::Done(say!(
            language,
            "{other} runs and can be reached, but {node} still distrusts it."
        )),
        (DetectorCheck::ReadBeforeBlamed, [node, other]) => Harm::Done(say!(
            language,
            "{node} has declared {other} failed, while a message from {other} was waiting to be \
             read."
        )),
        (DetectorCheck::NewerRevives, [node, other]) => Harm::Done(say!(
            language,
            "{node} has taken old news of {other} for a new sign of life."
        )),
        (DetectorCheck::DetourFound, [node, other]) => {
            Harm::Done(say!(language, "{node} accuses {other}, although a helper can reach it."))
        }
        (DetectorCheck::StaysForgotten, [node, other]) => Harm::Done(say!(
            language,
            "{node} has {other} on its list of members, although it was to be forgotten as failed."
        )),
        (DetectorCheck::OneView, [node, other]) => Harm::Possible(say!(
            language,
            "{node} and {other} disagree on the incarnation of {other}, so its news could be \
             ignored."
        )),
        (DetectorCheck::GreatestCounts, [node, other]) => Harm::Possible(say!(
            language,
            "{node} does not follow the newest claim about {other}, so it could distrust a living \
             node."
        )),
        (DetectorCheck::AccusedObject, [node, ..]) => Harm::Possible(say!(
            language,
            "{node} has not refuted an accusation with a higher incarnation, so the others could \
             go on believing it."
        )),
        (DetectorCheck::WindowRight, [node, other]) => Harm::Possible(say!(
            language,
            "{node} has learned wrong intervals for the heartbeats of {other}, so φ could judge \
             too early or too late."
        )),
        (DetectorCheck::NewsSpread, [node, other]) => Harm::Possible(say!(
            language,
            "{node} has not passed on its opinion of {other}, so a wrong one could stay unrefuted."
        )),
        _ => return None,
    })
}
