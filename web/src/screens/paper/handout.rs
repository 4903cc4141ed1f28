//! The steps of a story, one after the other: first those of the branch that is told, then what is
//! said on each other branch.

use lockstep_core::lab::query::{Answers, NOBODY};
use lockstep_core::scenario::{Answer, Caption, Words};
use lockstep_core::sim::run::Goal;

use crate::screens::paper::answers::Answers as Counted;
use crate::screens::story::Telling;
use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// A step as it is printed. `P` is its picture.
#[derive(Debug)]
pub(crate) struct Step<P> {
    /// The name of the branch that begins with it.
    pub(crate) branch: Option<String>,
    /// When it is, in microseconds.
    pub(crate) time_us: u64,
    /// What is said.
    pub(crate) sentence: String,
    /// What is asked.
    pub(crate) question: Option<Asked>,
    /// The run at its moment.
    pub(crate) picture: P,
}

/// A question as it is printed.
#[derive(Debug)]
pub(crate) struct Asked {
    /// Its words, unless the step's sentence asks.
    pub(crate) words: Option<String>,
    /// What can be ticked; nothing where the answer is written in.
    pub(crate) choices: Vec<String>,
    /// The answer, for the last page.
    pub(crate) answer: String,
}

/// What the rest of the page does for a handout. Each is given the run at a step.
pub(crate) struct Hands<'a, P> {
    /// Draws it.
    pub(crate) draw: &'a dyn Fn(&Run, &Caption) -> P,
    /// What is said there, and what is asked in a line of its own.
    pub(crate) say: &'a dyn Fn(&Run, &Telling) -> Said,
    /// What futures have answered.
    pub(crate) counted: &'a Counted,
}

/// A sentence, and a question in a line of its own.
type Said = (String, Option<String>);

/// All steps. The run that is shown stays where it is: a copy of it goes through them.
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
        // What a branch shares with the first one is printed once.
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

/// What is asked where the run is. To answer, the run may go on to the next step. `counted`: what
/// futures have answered.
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

/// What the run can answer.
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
