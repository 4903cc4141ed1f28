//! The banner above the picture or the moments, which reports a failed run or a passed test.

use lockstep_core::labs::code::go;
use lockstep_core::labs::code::part::{Verdict, Verdicts};
use yew::prelude::*;

use crate::screens::code_editor::test::Test;
use crate::screens::code_editor::update::MORE_RUNS;
use crate::screens::code_editor::view::button;
use crate::screens::code_editor::words::{self, tasks};
use crate::screens::code_editor::{Action, Failure, Outcome, Writing, list};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say, sentences, tr};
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
        let opened = writing.opened.as_ref();
        let shrinking = writing.test.as_ref().and_then(|test| Self::shrinking(test, language));
        let banner = match opened.map(|it| (&it.failure, &it.outcome)) {
            _ if shrinking.is_some() => shrinking?,
            Some((Some(failure), outcome)) => {
                Self::failed(failure, outcome.as_ref(), run, language)
            }
            Some((_, Some(Outcome::Passed(tally)))) => {
                Self::passed(writing, *tally, None, language)
            }
            Some((_, Some(Outcome::PassedInParts(tally, passed)))) => {
                let verdicts = writing.parts().map(|parts| parts.verdicts(0, *passed, None));
                Self::passed(writing, *tally, verdicts, language)
            }
            _ => return None,
        };
        // The verdicts of a test that is still passing say nothing of the run that is open.
        let is_own = banner.kind == Kind::Shrinking || writing.test.is_none();
        let verdicts = writing.verdicts().filter(|it| is_own && it.has_failure());
        Some(verdicts.iter().fold(banner, |banner, it| banner.with_parts(it, language)))
    }

    /// Leads with the verdicts of the parts. A part that is not begun is no fault of those before.
    fn with_parts(self, verdicts: &Verdicts, language: Language) -> Self {
        let parts = verdicts.wording(language);
        if !verdicts.0.contains(&Verdict::NotBegun) {
            return Self { verdict: sentences([parts, self.verdict]), ..self };
        }
        let has_pass = verdicts.0.contains(&Verdict::Passes);
        let more =
            has_pass.then(|| say!(language, "Choose a part to test it alone, and for longer."));
        let (more, untested) = (more.unwrap_or_default(), verdicts.untested(language));
        Self {
            verdict: say!(language, "Tested part by part"),
            headline: parts,
            remark: sentences([self.headline, more, untested]),
            kind: if has_pass && self.kind != Kind::Shrinking { Kind::Passed } else { self.kind },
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
        let Failure { finding, step, dropped, .. } = failure;
        let (subject, remark) = match outcome {
            Some(Outcome::Failed { subject, moves }) => {
                let left = run.session.choices().len();
                (Some(subject), words::shortened(language, subject, *moves, left))
            }
            _ => (None, String::new()),
        };
        let finding_sentence = finding.wording(language, run.session.names());
        Self {
            verdict: words::failed(language, subject, language.finding_title(finding)),
            headline: sentences([finding_sentence, go::dropped(language, dropped)]),
            remark,
            kind: Kind::Failed(*step),
        }
    }

    fn passed(
        writing: &Writing,
        tally: Tally,
        verdicts: Option<Verdicts>,
        language: Language,
    ) -> Self {
        let (challenge, is_go) = (writing.challenge, writing.go.running.is_some());
        let (verdict, kinds) = match verdicts {
            Some(verdicts) => (verdicts.wording(language), verdicts.untested(language)),
            None => {
                let title = list::title(challenge, language);
                let faults = if is_go { "" } else { tasks::task(challenge, language).faults };
                let untested = challenge.untested(language, is_go);
                (say!(language, "Passed: {title}"), sentences([faults, &untested]))
            }
        };
        let [headline, remark] = words::passed(language, tally, &kinds);
        Self { verdict, headline, remark, kind: Kind::Passed }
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
