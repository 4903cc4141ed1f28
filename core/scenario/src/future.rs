//! A future as a scenario: beside the run that it parts from, in the form in which it is shared.

use lockstep_framework::analysis::futures::Future;
use lockstep_framework::lab::Session;

use super::{Branch, Cursor, Scenario};

impl Scenario {
    /// What the current branch of a session follows from, up to its cursor, and nothing else.
    #[must_use]
    pub fn of_branch(session: &Session) -> Self {
        Self {
            config: session.config().clone(),
            seed: session.seed(),
            choices: session.choices().to_vec(),
            cursor: Some(Cursor { branch: 0, at: session.moment() }),
            ..Self::default()
        }
    }

    /// The run with a future of its cursor's branch, opened where one sees how that ends. A future
    /// of another seed stands alone: nothing that is said of the run is true of it.
    #[must_use]
    pub fn with_future(&self, future: Future, name: &str) -> Self {
        let Future { seed, at, choices, end } = future;
        let name = name.to_owned();
        let mut whole = if seed == self.seed {
            let mut run = Self { digest: None, compare: None, expect: Vec::new(), ..self.clone() };
            let (parent, by_hand) = (self.cursor.map_or(0, |cursor| cursor.branch), Vec::new());
            run.branches.push(Branch { parent, at, name, choices, by_hand, follows: None });
            run
        } else {
            let (config, quiz) = (self.config.clone(), self.quiz);
            Self { config, seed, first: name, choices, quiz, ..Self::default() }
        };
        whole.until_us = self.until_us.max(end.time_us);
        // A cursor counts the steps of its microsecond: go there to see how many they are.
        whole.cursor = Some(Cursor { branch: whole.branches.len(), at: end });
        let mut session = whole.open();
        while !session.work(u64::MAX) {}
        whole.cursor = Some(Cursor { branch: whole.branches.len(), at: session.moment() });
        whole.digest = Some(session.digest());
        whole
    }
}
