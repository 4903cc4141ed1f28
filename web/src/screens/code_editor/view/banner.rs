//! The banner above the picture, which reports a failed run or a passed test.

use yew::prelude::*;

use crate::screens::code_editor::update::MORE_RUNS;
use crate::screens::code_editor::view::button;
use crate::screens::code_editor::words::{self, tasks};
use crate::screens::code_editor::{Action, Failure, Outcome, Writing, list};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say, tr};
use crate::shared::worker::test::Tally;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Banner {
    /// The line above the headline.
    pub(crate) verdict: String,
    pub(crate) headline: String,
    /// The line below the headline.
    pub(crate) remark: String,
    /// The step of the failure, or `None` for a pass.
    failure_step: Option<u64>,
}

impl Banner {
    /// Returns the banner of the open run, if any. A failure stays shown when the cursor moves
    /// back.
    pub(crate) fn of(writing: &Writing, run: &Run, language: Language) -> Option<Self> {
        let opened = writing.opened.as_ref()?;
        match (&opened.failure, &opened.outcome) {
            (Some(failure), outcome) => {
                Some(Self::failed(failure, outcome.as_ref(), run, language))
            }
            (None, Some(Outcome::Passed(tally))) => Some(Self::passed(writing, *tally, language)),
            (None, _) => None,
        }
    }

    fn failed(failure: &Failure, outcome: Option<&Outcome>, run: &Run, language: Language) -> Self {
        let Failure { finding, step } = failure;
        let remark = match outcome {
            Some(Outcome::Failed { moves, .. }) => {
                words::shortened(language, *moves, run.session.choices().len())
            }
            _ => String::new(),
        };
        Self {
            verdict: words::failed(language, outcome, language.finding_title(finding)),
            headline: finding.wording(language, run.session.names()),
            remark,
            failure_step: Some(*step),
        }
    }

    fn passed(writing: &Writing, tally: Tally, language: Language) -> Self {
        let title = list::title(writing.challenge, language);
        let faults = tasks::task(writing.challenge, language).faults;
        let [headline, remark] = words::passed(language, tally, faults);
        Self { verdict: say!(language, "Passed: {title}"), headline, remark, failure_step: None }
    }

    pub(crate) fn draw(&self, writing: &Writing, run: &Run, page: &Page<Action>) -> Html {
        let (class, ways) = match self.failure_step {
            Some(step) => ("failed", to_failure(step, run, page)),
            None => ("passed", after_pass(writing, page)),
        };
        html! {
            <div class={classes!("test-banner", class)}>
                <p class="test-verdict">{ &self.verdict }</p>
                <h2 id="headline">{ &self.headline }</h2>
                <p class="test-remark">{ &self.remark }</p>
                <div class="test-ways">{ ways }</div>
            </div>
        }
    }
}

fn to_failure(step: u64, run: &Run, page: &Page<Action>) -> Html {
    let replay = tr!(page.language, "Watch from the start");
    let back = tr!(page.language, "Go to the failure");
    match run.scene.steps() {
        0 if step == 0 => Html::default(),
        now if now == step => button(page, "button", replay, Action::Replay),
        _ => button(page, "button", back, Action::GoTo(step)),
    }
}

fn after_pass(writing: &Writing, page: &Page<Action>) -> Html {
    let (language, runs) = (page.language, grouped(MORE_RUNS));
    let next = list::in_order().skip_while(|it| *it != writing.challenge).nth(1).map(|next| {
        let title = list::title(next, language);
        let label = say!(language, "Next: {title}");
        button(page, "button strong", &label, Action::Choose(next))
    });
    let more = say!(language, "Try {runs} more runs");
    html! { <>{ button(page, "button", &more, Action::TestMore) }{ for next }</> }
}
