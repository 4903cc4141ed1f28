//! The banner above the picture or the moments, which reports a failed run or a passed test.

use yew::prelude::*;

use crate::screens::code_editor::test::Test;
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
    kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Passed,
    /// A run has failed, and is being shrunk.
    Shrinking,
    /// The open run fails in this step.
    Failed(u64),
}

impl Banner {
    /// Returns the banner of the open run, if any. A failure stays shown when the cursor moves
    /// back.
    pub(crate) fn of(writing: &Writing, run: &Run, language: Language) -> Option<Self> {
        if let Some(banner) = writing.test.as_ref().and_then(|it| Self::shrinking(it, language)) {
            return Some(banner);
        }
        let opened = writing.opened.as_ref()?;
        match (&opened.failure, &opened.outcome) {
            (Some(failure), outcome) => {
                Some(Self::failed(failure, outcome.as_ref(), run, language))
            }
            (None, Some(Outcome::Passed(tally))) => Some(Self::passed(writing, *tally, language)),
            (None, _) => None,
        }
    }

    fn shrinking(test: &Test, language: Language) -> Option<Self> {
        let ((finding, names), found) = test.finding.as_ref().zip(test.found.as_ref())?;
        Some(Self {
            verdict: words::failed(language, Some(&found.subject), language.finding_title(finding)),
            headline: finding.wording(language, *names),
            remark: words::shortening(language, found.moves_left),
            kind: Kind::Shrinking,
        })
    }

    fn failed(failure: &Failure, outcome: Option<&Outcome>, run: &Run, language: Language) -> Self {
        let Failure { finding, step, .. } = failure;
        let (subject, remark) = match outcome {
            Some(Outcome::Failed { subject, moves }) => {
                (Some(subject), words::shortened(language, *moves, run.session.choices().len()))
            }
            _ => (None, String::new()),
        };
        Self {
            verdict: words::failed(language, subject, language.finding_title(finding)),
            headline: finding.wording(language, run.session.names()),
            remark,
            kind: Kind::Failed(*step),
        }
    }

    fn passed(writing: &Writing, tally: Tally, language: Language) -> Self {
        let title = list::title(writing.challenge, language);
        let faults = tasks::task(writing.challenge, language).faults;
        let faults = if writing.go.running.is_some() { "" } else { faults };
        let [headline, remark] = words::passed(language, tally, faults);
        Self { verdict: say!(language, "Passed: {title}"), headline, remark, kind: Kind::Passed }
    }

    pub(crate) fn draw(&self, writing: &Writing, page: &Page<Action>) -> Html {
        let (open, explain) =
            (tr!(page.language, "Open it now"), tr!(page.language, "Key moments"));
        let (class, ways) = match self.kind {
            Kind::Passed if writing.go.running.is_some() => ("passed", Html::default()),
            Kind::Passed => ("passed", after_pass(writing, page)),
            Kind::Shrinking => ("failed", button(page, "button", open, Action::Stop)),
            Kind::Failed(step) if step == 0 || writing.explained().is_some() => {
                ("failed", Html::default())
            }
            Kind::Failed(_) => ("failed", button(page, "button", explain, Action::Moment(None))),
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
