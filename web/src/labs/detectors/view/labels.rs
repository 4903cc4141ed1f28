//! The labels of messages in flight.

use lockstep_core::lab::view::MessageView;
use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::messages::SpeechView;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::registry::view::AnyMessageView;

use crate::labs::Shown;
use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::subject;

/// With more messages than this in flight, few of them get a label.
const MAX_LABELLED: usize = 6;

fn speech(message: &MessageView) -> Option<&SpeechView> {
    let speech = message.own.as_ref().and_then(AnyMessageView::get::<SpeechView>)?;
    Some(speech)
}

/// Returns a message's label: whom it accuses, and in a story also what it is.
pub(in crate::labs::detectors) fn label(
    shown: &Shown<'_>,
    view: &DetectorsView,
    message: &MessageView,
) -> Option<String> {
    let (own, language) = (speech(message)?, shown.language);
    let all = &shown.run.scene.view.messages;
    let is_crowded = all.len() > MAX_LABELLED;
    let is_alike = |other: &&MessageView| {
        speech(other).is_some_and(|other| {
            (other.says, other.is_lifeguard) == (own.says, own.is_lifeguard)
                && other.accused == own.accused
        })
    };
    if is_crowded && all.iter().find(is_alike)?.id != message.id {
        return None;
    }
    // Where SWIM and Lifeguard both run, the labels follow the one that is shown.
    let group = if own.is_lifeguard { Detector::Lifeguard } else { Detector::Swim };
    let is_gossip = !matches!(own.says, "heartbeat" | "job" | "done");
    if is_gossip && !Places::of(&shown.run.scene.layout)?.subject.by.contains(&group) {
        return None;
    }
    let news = subject::shows_incarnations(&shown.run.session).then(|| {
        let receiver = message.id.to;
        own.claims.iter().find(|(about, claim)| {
            let known = view.thought(receiver, *about).and_then(|thought| thought.by(group));
            let known = known.map(|known| (known.incarnation, known.opinion));
            known
                .map_or(claim.opinion.is_bad(), |it| it != (Some(claim.incarnation), claim.opinion))
        })
    });
    Some(match (news.flatten(), own.accused.as_slice(), own.beat) {
        (Some((about, claim)), ..) => {
            let opinion = language.detector_opinion(claim.opinion);
            language.with_label(&own.says, &format!("{about} #{} {opinion}", claim.incarnation))
        }
        // Where incarnations are shown, an accusation that its receiver knows already is left out.
        (None, [_, ..], _) if news.is_some() => return None,
        (None, [], _) if !shown.run.is_told() || is_crowded && is_gossip => return None,
        (None, [], Some(number)) => format!("{} #{number}", own.says),
        (None, [], None) => own.says.to_owned(),
        (None, accused, _) => language.accuses(&language.enumerated(accused)),
    })
}
