//! The answers to the moves of the two generals lab.

use lockstep_core::lab::{Choice, LabView};
use lockstep_core::labs::generals::GeneralView;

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
    Some(if attackers(own(moved.before)).is_some() {
        Answer::Result(sentences([fault, say!(language, "The time of the attack has passed.")]))
    } else if generals.iter().any(will_decide) {
        Answer::Pending(sentences([fault, say!(language, "Who will attack?")]))
    } else {
        Answer::Result(battle(language, generals, lost))
    })
}

/// Says who has attacked, and why. `lost` is the number of the message that the move has lost.
fn battle(language: Language, generals: &[GeneralView], lost: Option<u8>) -> String {
    let count = generals[0].confirmations;
    let attacking: Vec<_> =
        generals.iter().filter(|it| it.attacked == Some(true)).map(|it| it.name).collect();
    match (&attacking[..], lost) {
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
