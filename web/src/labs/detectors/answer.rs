//! The answers to the moves of the failure detector lab: one observer's belief, and the truth.

use lockstep_core::lab::{Choice, LabView};
use lockstep_core::labs::detectors::protocol::message::Request;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, MemberState};
use lockstep_core::labs::detectors::protocol::setting::Sender;
use lockstep_core::sim::process::NodeId;

use crate::labs::detectors::own;
use crate::labs::fault_words;
use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, say, sentences};

pub(super) fn opening(language: Language, view: &LabView) -> Option<String> {
    own(view).features.heartbeats.then(|| {
        say!(
            language,
            "A node knows another only by its heartbeats. Can it tell a crash from a pause?"
        )
    })
}

/// Returns the node that a move has silenced, or has let speak again.
fn subject(moved: &Moved<'_>) -> Option<NodeId> {
    let (names, cuts) = (moved.session.names(), &moved.before.cuts);
    match moved.choices.last()? {
        Choice::HealAll => {
            let cut_links = |name| cuts.iter().filter(|(from, _)| *from == name).count();
            names.nodes().max_by_key(|(_, name)| cut_links(*name)).map(|(node, _)| node)
        }
        choice => choice.nodes().first().copied(),
    }
}

/// Tells whether any node's first detector distrusts the move's node.
pub(super) fn facts(moved: &Moved<'_>) -> Vec<u64> {
    let (view, Some(id)) = (own(moved.now), subject(moved)) else { return Vec::new() };
    let thoughts =
        view.nodes.iter().filter_map(|it| view.thought(it.node, moved.session.names().name(id)));
    let first =
        thoughts.filter_map(|it| it.opinions.iter().find(|it| it.by != Detector::Connection));
    vec![first.into_iter().any(|it| it.opinion.is_bad()).into()]
}

/// Follows the first detector in the list, as the chart's bar of silence does.
pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (view, id) = (own(moved.now), subject(moved)?);
    let watched = view.nodes.iter().find(|it| it.node == id)?;
    let node = watched.name;
    let fault = match moved.choices.last()? {
        Choice::Operate { operation, .. }
            if let Some(Request::Work(works)) = operation.get::<Request>() =>
        {
            match works {
                true => say!(language, "{node}'s worker has resumed."),
                false => say!(language, "{node}'s worker is stuck."),
            }
        }
        _ => fault_words::stated(language, moved)?,
    };
    let is_cut = |peer| moved.now.cuts.contains(&(node, peer));
    let others = view.nodes.iter().filter(|it| it.node != id && it.up && !it.paused);
    let Some(other) = others.min_by_key(|it| !is_cut(it.name)) else {
        let unseen = say!(language, "No other node is running to notice it.");
        return Some(Answer::result(sentences([fault, unseen])));
    };
    let opinions = &view.thought(other.node, node)?.opinions;
    let (observer, verdict) =
        (other.name, opinions.iter().find(|it| it.by != Detector::Connection)?);
    let earlier = own(moved.before).thought(other.node, node).map_or(&[][..], |it| &it.opinions);
    let had_failed =
        earlier.iter().any(|it| it.by == verdict.by && it.opinion >= MemberState::Failed);
    let beats_need_worker = view.features.heartbeats && view.features.sent_by == Sender::Worker;
    let truth = if !watched.up {
        Some(say!(language, "That is right: {node} is down."))
    } else if watched.paused && is_cut(observer) {
        Some(say!(language, "That is wrong: {node} is only paused and cut off."))
    } else if watched.paused {
        Some(say!(language, "That is wrong: {node} is only paused."))
    } else if is_cut(observer) && !watched.works {
        Some(say!(language, "That is wrong: {node} is only stuck and cut off."))
    } else if is_cut(observer) {
        Some(say!(language, "That is wrong: {node} is only cut off."))
    } else {
        (!watched.works && beats_need_worker).then(|| say!(language, "Its worker is stuck."))
    };
    let after_fault = |belief: String| sentences([&fault, &belief]);
    Some(match truth {
        Some(truth) if verdict.opinion >= MemberState::Failed && had_failed => {
            let belief = say!(language, "{observer} still takes {node} for failed.");
            Answer::result(sentences([after_fault(belief), truth]))
        }
        Some(truth) if verdict.opinion >= MemberState::Failed => {
            let belief = say!(language, "{observer} hears nothing, and declares {node} failed.");
            Answer::result(sentences([belief, truth]))
        }
        Some(_) if opinions.iter().any(|it| it.opinion >= MemberState::Failed) => Answer::pending(
            after_fault(say!(language, "{observer}'s detectors disagree on {node}.")),
        ),
        Some(_) => Answer::pending(after_fault(say!(
            language,
            "{observer} cannot see that, and has not declared {node} failed.",
        ))),
        None if verdict.opinion.is_bad() => {
            Answer::pending(after_fault(say!(language, "{observer} still distrusts {node}.")))
        }
        // Without heartbeats, the observer may know of the node only from others.
        None if !view.features.heartbeats => {
            Answer::result(after_fault(say!(language, "{observer} takes {node} for alive.")))
        }
        None if watched.works => Answer::result(after_fault(say!(
            language,
            "{observer} hears from {node}, and so takes it for alive.",
        ))),
        None => Answer::result(say!(
            language,
            "{node}'s worker is stuck, but {observer} still hears from {node} and takes it for \
             alive.",
        ))
        .once(moved.elapsed_us() > 2 * view.features.beat_us),
    })
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use crate::app::update::playground::{assert_lesson, opened, press};

    #[test]
    fn only_heartbeats_tell_of_a_crash() {
        let mut model = opened(Lab::Detectors);
        press(&mut model, "crash");
        let thought = super::own(&model.run.scene.view).nodes[0].node;
        let about = model.run.session.names().name(super::NodeId(1));
        let opinions = &super::own(&model.run.scene.view).thought(thought, about).unwrap().opinions;
        assert!(opinions.iter().all(|it| it.by != super::Detector::Connection));
    }

    #[test]
    fn a_crash_a_pause_and_a_partition_look_alike_and_a_stalled_worker_goes_unnoticed() {
        let failed = |truth| format!("n1 hears nothing, and declares n2 failed. That is {truth}.");
        let back = "n2 is back. n1 hears from n2, and so takes it for alive.";
        let both =
            "n2 is cut off. n1 still takes n2 for failed. That is wrong: n2 is only paused and";
        assert_lesson(Lab::Detectors, &[("pause", "n1 hears nothing"), ("partition", both)]);
        assert_lesson(
            Lab::Detectors,
            &[
                ("crash", &failed("right: n2 is down")),
                ("crash", back),
                ("pause", &failed("wrong: n2 is only paused")),
                ("pause", back),
                ("partition", &failed("wrong: n2 is only cut off")),
                ("partition", "The network is healed. n1 hears from n2"),
                ("stall", "n2's worker is stuck, but n1 still hears from n2"),
            ],
        );
    }
}
