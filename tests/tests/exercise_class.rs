//! The students of a class, their variants of an exercise, and the marking of their attempts.

use lockstep_core::exercise::{Assignment, Attempt, Review, Variant, Verdict};
use lockstep_core::lab::{Session, TimedChoice};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;

use crate::exercise_files::files;

/// A built-in exercise, as handed out.
pub(crate) struct Case {
    pub exercise: Assignment,
    /// The fields of a scenario file that give choices their meaning.
    header: String,
}

/// One student's variant of an exercise.
pub(crate) struct Student<'a> {
    case: &'a Case,
    variant: Variant,
    pub number: String,
    pub own: Assignment,
}

impl Case {
    /// Reads an exercise from its file, so that a change to it needs no new build of the core.
    pub(crate) fn named(name: &str) -> Self {
        let (_, file) = files().into_iter().find(|(other, _)| other == name).expect(name);
        let json: serde_json::Value = serde_json::from_str(&file.to_json()).unwrap();
        let header = format!("lockstep: 1, lab: {}, config: {}", json["lab"], json["config"]);
        Self { exercise: Assignment::new(&file).unwrap(), header }
    }

    /// Returns a student of the class. The numbers take turns in three universities' formats.
    pub(crate) fn student(&self, index: usize) -> Student<'_> {
        let number = match index % 3 {
            0 => format!("A11.2021.{}", 13_400 + index),
            1 => format!("21/{}/TK/52.{index}", 473_000 + index),
            _ => format!("g64.19.{index:04}"),
        };
        let (variant, own) = (self.exercise.variant(&number), self.exercise.for_student(&number));
        Student { case: self, variant, number, own }
    }
}

impl Student<'_> {
    /// Parses choices that use the file's roles, times and value, and translates them to this
    /// student's.
    pub(crate) fn attempt(&self, choices: &str) -> Attempt {
        let file = format!("{{ {}, choices: [{choices}] }}", self.case.header);
        let choices = Scenario::from_json(&file).expect(&file).choices;
        let own = |timed: &TimedChoice| self.variant.choice(timed, self.own.config());
        Attempt { moves: choices.iter().map(own).collect(), setting: None }
    }

    /// Makes [taps](crate::taps) that use the file's roles, as the page makes them.
    pub(crate) fn tapped(&self, words: &str) -> Attempt {
        let (start, mut moves) = (self.own.start(), Vec::new());
        for word in words.split_whitespace() {
            let mut session =
                Session::open(&start.config, start.seed, self.own.replayed(&moves, None));
            session.go(Goal::Moment(self.own.cursor_after(&moves)));
            let choices = crate::taps::choices(&session, word, |node| self.variant.node(node));
            moves.extend(self.own.tap(&moves, &choices));
        }
        Attempt { moves, setting: None }
    }

    /// Returns the node that takes the role which `name` has in the file.
    pub(crate) fn node(&self, name: &str) -> NodeId {
        self.variant.node(self.own.config().names().id(name.parse().unwrap()).unwrap())
    }

    /// Plays the student's run with these moves, step by step, until `find` returns something.
    /// Returns that, and the time in microseconds.
    pub(crate) fn watch<T>(
        &self,
        moves: &[TimedChoice],
        mut find: impl FnMut(&Session) -> Option<T>,
    ) -> (T, u64) {
        let start = self.own.start();
        let mut session = Session::open(&start.config, start.seed, self.own.replayed(moves, None));
        while session.next_time_us().is_some_and(|time_us| time_us <= start.until_us) {
            session.go(Goal::Steps(session.steps() + 1));
            let time_us = session.moment().time_us;
            let is_allowed = time_us >= self.own.exercise().allow.from_us;
            if let Some(found) = is_allowed.then(|| find(&session)).flatten() {
                return (found, time_us);
            }
        }
        panic!("{}: the run ends before the rule can act", self.number)
    }

    /// Returns the scenario that the student hands in.
    pub(crate) fn hand_in(&self, Attempt { moves, setting }: &Attempt) -> Scenario {
        let student = self.number.clone();
        self.own.hand_in(moves, HandIn { student, setting: *setting, ..HandIn::default() })
    }

    /// Marks an attempt that must keep the exercise's rules.
    pub(crate) fn verdict(&self, attempt: &Attempt) -> Verdict {
        let Review { objection, verdict, .. } = self.review(attempt);
        assert_eq!(objection, None, "{}: {attempt:?}", self.number);
        verdict.unwrap()
    }

    /// Tells whether an attempt keeps the rules and reaches the goal.
    pub(crate) fn passes(&self, attempt: &Attempt) -> bool {
        self.review(attempt).verdict.is_some_and(|verdict| verdict.is_reached())
    }

    fn review(&self, attempt: &Attempt) -> Review {
        self.case.exercise.review(&self.hand_in(attempt))
    }
}
