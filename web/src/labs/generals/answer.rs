//! The answers to the moves of the two generals lab.

use lockstep_core::lab::{Choice, LabView, NodeName};
use lockstep_core::labs::generals::protocol::TraceEvent as GeneralsEvent;
use lockstep_core::labs::generals::{GeneralView, protocol as generals};
use lockstep_core::registry::messages::traced;

use crate::labs::fault_words;
use crate::labs::generals::{attackers, chain, own};
use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, say, sentences};

pub(super) fn opening(language: Language, view: &LabView) -> Option<String> {
    match attackers(own(view)) {
        None => Some(say!(
            language,
            "The generals win only if both attack. Any of their messages may be lost."
        )),
        Some(2) => Some(say!(language, "Both attack, and win. What if the last message is lost?")),
        Some(_) => None,
    }
}

pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let is_lost = |id| moved.choices.contains(&Choice::Lose(id));
    let lost = moved.before.messages.iter().find(|it| is_lost(it.id)).map(chain::number);
    let fault = match lost {
        Some(_) => say!(language, "A message is lost, and its sender cannot know that."),
        None => fault_words::stated(language, moved)?,
    };
    let generals = own(moved.now);
    let will_decide = |it: &GeneralView| it.up && !it.paused && it.attacked.is_none();
    let decisions = decisions(moved);
    let was_decided = |it: &GeneralView| {
        decisions.iter().any(|(name, step, _)| *name == it.name && *step <= moved.before.steps)
    };
    Some(if attackers(own(moved.before)).is_some() || generals.iter().all(was_decided) {
        Answer::result(sentences([
            fault,
            say!(language, "The time of the attack has passed, so that changes nothing."),
        ]))
    } else if generals.iter().any(will_decide) {
        Answer::pending(sentences([fault, say!(language, "Who will attack?")]))
    } else {
        let attacks = decisions.iter().filter(|it| it.2).map(|it| it.0);
        let battle = battle(language, &Vec::from_iter(attacks), generals[0].confirmations, lost);
        Answer::result(if lost.is_some() { battle } else { sentences([fault, battle]) })
    })
}

/// Lists each general's first decision, with its step and whether he attacked. A crash clears the
/// view's record of it, and a whole run has only a few steps.
fn decisions(moved: &Moved<'_>) -> Vec<(NodeName, u64, bool)> {
    let mut all: Vec<(NodeName, u64, bool)> = Vec::new();
    for event in moved.session.events(0, moved.now.steps) {
        let name = moved.session.names().name(event.node);
        if let Some(note) = traced::<GeneralsEvent>(&event.what)
            && all.iter().all(|it| it.0 != name)
        {
            all.push((name, event.id.step(), *note == generals::TraceEvent::Attacked));
        }
    }
    all
}

/// Says who has attacked, and why. `lost` is the number of the message that the move has lost.
fn battle(language: Language, attacking: &[NodeName], count: u8, lost: Option<u8>) -> String {
    match (attacking, lost) {
        ([], Some(1)) => {
            say!(language, "Nobody attacks: n2 never got the plan, so n1 got no confirmation.")
        }
        ([], _) => say!(language, "Nobody attacks, because neither can count on the other."),
        ([name], Some(number @ 2..)) if number > count => say!(
            language,
            "{name} attacks alone. Confirmation {count} was the last, so he cannot know that it \
             was lost.",
        ),
        ([name], _) => {
            say!(language, "{name} attacks alone. He cannot know that the other will not come.")
        }
        _ => say!(language, "Both attack and win, because enough messages have arrived."),
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use crate::app::update::playground::assert_lesson;

    #[test]
    fn another_confirmation_only_changes_who_attacks_alone() {
        assert_lesson(
            Lab::Generals,
            &[
                ("last", "n1 attacks alone. Confirmation 2 was the last"),
                ("confirm", "n2 attacks alone. Confirmation 3 was the last"),
                ("plan", "Nobody attacks: n2 never got the plan"),
            ],
        );
    }
}
