//! Compares two branches at the cursor's moment: their lab's figures, and their failed checks.

use lockstep_core::check::Verdict;
use lockstep_core::lab::LabView;
use lockstep_core::lab::Session;
use lockstep_core::lab::session::CheckReport;
use lockstep_core::lab::times::Times;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::words::{Language, tr};
use crate::tools::branches::Compared;

/// The maximum number of steps that the other branch takes per update.
const FOLLOWED_STEPS: u64 = 5_000;

/// The name and the value of a figure.
pub type Figure = (String, String);

/// A copy of the run that follows the cursor on the other branch.
#[derive(Clone, Debug)]
pub struct Follower {
    session: Session,
    /// The moment that the copy is seeking.
    goal: Option<Moment>,
    /// The view at the last moment that the copy reached.
    view: Option<LabView>,
    /// The number of failed checks at that moment.
    failed_checks: Option<usize>,
}

/// Advances the other branch towards the cursor's time. Returns `true` if work remains.
pub(crate) fn follow(compared: &mut Compared, run: &Run) -> bool {
    let follower = compared.follower.get_or_insert_with(|| {
        let mut session = run.session.clone();
        session.switch(compared.other);
        Follower { session, goal: None, view: None, failed_checks: None }
    });
    // Step numbers differ between branches, so match only the time.
    let moment = Moment::after(run.scene.moment.time_us);
    if follower.goal.replace(moment) != Some(moment) {
        follower.session.seek(Goal::Moment(moment));
    } else if !follower.session.is_travelling() {
        return false;
    }
    let is_there = follower.session.work(FOLLOWED_STEPS);
    if is_there {
        follower.view = Some(follower.session.view(0));
        follower.failed_checks = Some(count_failed(&follower.session.checks()));
    }
    !is_there
}

fn count_failed(checks: &[CheckReport]) -> usize {
    checks.iter().filter(|report| matches!(report.verdict, Verdict::Fails(_))).count()
}

/// Returns the number of failed checks on the current and on the other branch, once it is known.
pub(crate) fn failed_checks(compared: &Compared, run: &Run) -> Option<[usize; 2]> {
    Some([count_failed(&run.scene.checks), compared.follower.as_ref()?.failed_checks?])
}

/// Converts named values to figures.
pub(crate) fn of_facts(
    facts: impl IntoIterator<Item = (&'static str, String)>,
) -> impl Iterator<Item = Figure> {
    facts.into_iter().map(|(name, value)| (name.to_owned(), value))
}

/// Returns the 50th, 95th and 99th percentiles of `times` as figures.
pub(crate) fn of_times(language: Language, name: &str, times: Times) -> [Figure; 3] {
    [("p50", times.p50_us), ("p95", times.p95_us), ("p99", times.p99_us)].map(|(share, time_us)| {
        let value = if times.count == 0 { "–".to_owned() } else { language.duration(time_us) };
        (language.with_clause(&name, &share), value)
    })
}

/// Draws a table with a row per figure and a column per branch, above the current branch's own
/// details. Draws nothing if the lab has no figures.
pub(crate) fn table(
    compared: &Compared,
    run: &Run,
    language: Language,
    figures: &dyn Fn(&LabView) -> Vec<Figure>,
) -> Html {
    let own = figures(&run.scene.view);
    if own.is_empty() {
        return Html::default();
    }
    let other = compared.follower.as_ref().and_then(|follower| follower.view.as_ref());
    let (is_known, other) = (other.is_some(), other.map(figures).unwrap_or_default());
    let value = |all: &[Figure], name: &String| {
        all.iter().find(|(it, _)| it == name).map_or("–", |(_, value)| value).to_owned()
    };
    // The other branch may have figures that the current one lacks.
    let more = other.iter().filter(|(name, _)| own.iter().all(|(it, _)| it != name));
    let row = |(name, _): &Figure| {
        let (own, other) = (value(&own, name), value(&other, name));
        html! {
            <tr class={classes!((is_known && own != other).then_some("unlike"))}>
                <th scope="row">{ name.clone() }</th>
                <td>{ own }</td>
                <td>{ other }</td>
            </tr>
        }
    };
    let names = run.branch_names(language);
    let [current, other_name] = [run.scene.branch, compared.other].map(|it| names[it].to_owned());
    html! {
        <>
            <table class="peers beside">
                <thead>
                    <tr>
                        <th scope="col">{ tr!(language, "Branches") }</th>
                        <th scope="col">{ current.clone() }</th>
                        <th scope="col">{ other_name }</th>
                    </tr>
                </thead>
                <tbody>{ for own.iter().chain(more).map(row) }</tbody>
            </table>
            <h3 class="alone">{ current }</h3>
        </>
    }
}
