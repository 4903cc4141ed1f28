//! The answers of a handout that require sampling futures. The web worker computes them one
//! question at a time, before the handout is printed.

use lockstep_core::scenario::{Answer, Caption, Question};
use lockstep_core::sim::run::Goal;

use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::words::Language;
use crate::tools::futures::update::{actions_for, update};
use crate::tools::futures::{Action, Asked, Futures, Progress, Request};

/// The results of sampling futures for a story's questions.
#[derive(Debug, Default)]
pub struct Answers {
    /// Each result, keyed by the step that asks and by the run's digest at that step.
    known: Vec<(Caption, u64, Asked)>,
    counting: Option<Box<Counting>>,
}

/// The question whose futures the web worker is sampling.
#[derive(Debug)]
struct Counting {
    step: Caption,
    /// A copy of the run, positioned at `step`.
    run: Run,
    futures: Futures,
}

impl Answers {
    pub(crate) const fn is_counting(&self) -> bool {
        self.counting.is_some()
    }

    pub(crate) fn give_up(&mut self) {
        self.counting = None;
    }

    /// Looks up the result for `step`. `run` must be positioned at that step.
    fn of(&self, step: &Caption, run: &Run) -> Option<&Asked> {
        let is_it = |(other, digest, asked): &&(Caption, u64, Asked)| {
            other == step && *digest == run.scene.digest && asked.is_here(run)
        };
        self.known.iter().find(is_it).map(|(.., asked)| asked)
    }

    /// Returns the answer for `step` as a sentence, if its sampling has finished.
    pub(crate) fn said(&self, step: &Caption, run: &Run, language: Language) -> Option<String> {
        let asked = self.of(step, run).filter(|asked| asked.progress == Progress::Over)?;
        let found = || language.finding_of_futures(&run.session, asked);
        Some(language.marked(asked, run).unwrap_or_else(found))
    }

    /// Returns the next request for the web worker, or `None` if every question of this run is
    /// answered.
    pub(crate) fn next(&mut self, shown: &Run) -> Option<Request> {
        let has_futures = |step: &&Caption| {
            matches!(
                step.ask,
                Some(Question { answer: Answer::Decided(_) | Answer::Possible(_), .. })
            )
        };
        for step in shown.captions.iter().filter(has_futures) {
            let mut run = shown.copy(Form::Wide);
            run.session.switch(step.branch);
            run.session.go(Goal::Moment(step.at));
            run.refresh();
            if self.of(step, &run).is_some() {
                continue;
            }
            let mut futures = Futures::default();
            let actions = step.ask.iter().flat_map(|ask| actions_for(&ask.answer, &run));
            let actions: Vec<_> = actions.collect();
            let mut requests =
                actions.into_iter().flat_map(|it| update(&mut futures, &mut run, it));
            if let Some(count) = requests.find(|request| matches!(request, Request::Count(..))) {
                self.counting = Some(Box::new(Counting { step: step.clone(), run, futures }));
                return Some(count);
            }
        }
        None
    }

    /// Handles a message from the web worker.
    pub(crate) fn hear(&mut self, action: Action) {
        let Some(counting) = &mut self.counting else { return };
        let is_done = matches!(action, Action::Done(_));
        update(&mut counting.futures, &mut counting.run, action);
        if let Some(counted) = self.counting.take_if(|_| is_done) {
            let Counting { step, run, futures } = *counted;
            self.known.extend(futures.asked.map(|asked| (step, run.scene.digest, asked)));
        }
    }
}
