//! Collects the steps of a story for printing: first those of the main branch, then those of each
//! other branch.

use lockstep_core::lab::query::{Answers, NOBODY};
use lockstep_core::scenario::{Answer, Caption, Words};
use lockstep_core::sim::run::Goal;

use crate::screens::paper::answers::Answers as Counted;
use crate::screens::story::Telling;
use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// A printed step. `P` is the type of its picture.
#[derive(Debug)]
pub(crate) struct Step<P> {
    /// The branch's name, if this is the first step of a further branch.
    pub(crate) branch: Option<String>,
    pub(crate) time_us: u64,
    pub(crate) sentence: String,
    pub(crate) question: Option<Asked>,
    pub(crate) picture: P,
}

#[derive(Debug)]
pub(crate) struct Asked {
    /// The question's text, or `None` if the step's sentence is the question.
    pub(crate) words: Option<String>,
    /// The options to tick. Empty if the answer is written in.
    pub(crate) choices: Vec<String>,
    /// The answer, which is printed on the last page.
    pub(crate) answer: String,
}

/// The callbacks and data that the rest of the page supplies to a handout.
pub(crate) struct Hands<'a, P> {
    /// Draws the run at a step.
    pub(crate) draw: &'a dyn Fn(&Run, &Caption) -> P,
    /// Returns the texts of the step at which the run stands.
    pub(crate) say: &'a dyn Fn(&Run, &Telling) -> Said,
    /// The answers that come from sampling futures.
    pub(crate) counted: &'a Counted,
}

/// A step's sentence, and its question if that has a separate line.
type Said = (String, Option<String>);

/// Collects all steps. Works on a copy of the run, so that the displayed run does not move.
pub(crate) fn steps<P>(
    shown: &Run,
    told_branch: usize,
    language: Language,
    hands: &Hands<'_, P>,
) -> Vec<Step<P>> {
    let mut run = shown.copy(Form::Wide);
    let others = (0..shown.scene.branches.len()).filter(|branch| *branch != told_branch);
    let mut steps = Vec::new();
    for branch in [told_branch].into_iter().chain(others) {
        let is_first = branch == told_branch;
        let mut name = (!is_first).then(|| shown.branch_names(language)[branch].to_owned());
        let printed = shown.told_on(told_branch);
        // Steps that a branch shares with the main branch are printed only once.
        let is_new =
            |caption: &&Caption| is_first || caption.branch == branch && !printed.contains(caption);
        for caption in shown.told_on(branch).into_iter().filter(is_new) {
            run.session.switch(branch);
            run.session.go(Goal::Moment(caption.at));
            run.refresh();
            crate::labs::show_step(&mut run, caption.place());
            crate::player::map::arrange(&mut run);
            let telling = Telling { branch, ..Telling::default() };
            let (sentence, words) = (hands.say)(&run, &telling);
            let counted = hands.counted.said(caption, &run, language);
            steps.push(Step {
                branch: name.take(),
                time_us: caption.at.time_us,
                sentence,
                picture: (hands.draw)(&run, caption),
                question: asked(&mut run, &telling, language, words, counted),
            });
        }
    }
    steps
}

/// Builds the question at the run's current step. May advance `run` to the next step to find the
/// answer. `counted` is the answer from sampling futures, if there is one.
fn asked(
    run: &mut Run,
    telling: &Telling,
    language: Language,
    words: Option<String>,
    counted: Option<String>,
) -> Option<Asked> {
    let question = telling.asked(run)?.clone();
    let words = words.filter(|_| question.words != Words::Sentence);
    let (choices, answer) = match &question.answer {
        Answer::Written { all, right } => {
            let texts: Vec<_> = all.iter().map(|one| language.text(one).to_owned()).collect();
            let answer = texts[*right].clone();
            (texts, answer)
        }
        Answer::Run(query) => {
            let choices = choices(run, telling, language);
            let next = telling.moment_of(run, telling.step(run)? + 1);
            run.session.go(Goal::Moment(next.unwrap_or(run.scene.moment)));
            (choices, language.told_answer(&run.session.answer(query)))
        }
        Answer::Decided(_) | Answer::Possible(_) => (
            Vec::new(),
            counted.unwrap_or_else(|| {
                tr!(
                    language,
                    "This answer needs many simulated runs. Use the page's print button to include \
                 it.",
                )
                .to_owned()
            }),
        ),
    };
    Some(Asked { words, choices, answer })
}

/// Lists the possible answers to the current step's query.
fn choices(run: &Run, telling: &Telling, language: Language) -> Vec<String> {
    let nodes = run.session.names().nodes();
    let nodes = nodes.filter_map(|(node, _)| telling.answered_by(run, node));
    let words = match telling.answers(run) {
        Some(Answers::OneOf(words)) => words,
        Some(Answers::Server | Answers::Client) => &[NOBODY],
        Some(Answers::Open) | None => &[],
    };
    nodes.chain(words.iter().map(|word| language.told_answer(word))).collect()
}
