//! Homework in problems. Only the student's number and answers are taken from a link. The set is
//! the lecturer's, and its problems are dealt again.

use lockstep_course::exercise::{Difference, Objection, student_key};
use lockstep_course::problems::Set;
use lockstep_scenario::Scenario;
use lockstep_scenario::exercise::Answers;
use serde::{Deserialize, Serialize};

use super::Judgement;

/// The result of one link's answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Score {
    /// The number of places whose last answer is right.
    pub right: usize,
    /// The number of places in the set.
    pub count: usize,
    /// The number of answers at all places, as the link claims it.
    pub tries: u64,
}

impl Judgement {
    /// Judges the answers in the link of a [`Claim`](super::Claim). A link for another task has
    /// none right.
    #[must_use]
    pub fn of_problems(set: &Set, link: &str) -> Self {
        let hand_in = Scenario::decode(link).ok().and_then(|it| it.hand_in).unwrap_or_default();
        let is_for_set = |it: &Answers| Set::read(&it.set).is_some_and(|it| it.as_ref() == Ok(set));
        let answers = hand_in.answers.filter(is_for_set);
        let objection = match answers {
            None => Some(Objection::Differs(Difference::Goal)),
            Some(_) => student_key(&hand_in.student).is_empty().then_some(Objection::NoStudent),
        };
        let answers = answers.unwrap_or_default();
        let score = Score {
            right: set.right_count(&hand_in.student, &answers),
            count: set.count(),
            tries: answers.places.iter().map(|(tries, _)| u64::from(*tries)).sum(),
        };
        Self { objection, score: Some(score), ..Self::default() }
    }
}
