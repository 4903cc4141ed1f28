//! The rules by which a setting is recommended, withheld or named as a trade-off.
//!
//! A recommended setting has a margin of heartbeats and no [`Objection`], and always elects on the
//! fresh seeds. It also does one of these beyond noise, which is three standard errors of the
//! differences, paired by seed:
//!
//! - It shortens the outage by at least 5 %, or is stuck less often, with no more needless
//!   elections.
//! - It has fewer needless elections, fewer elections or timed-out requests in the script, or lets
//!   a majority elect that cannot now, with no longer an outage and no more needless elections.
//! - It elects where the present setting fails.
//!
//! Of several such settings the steadiest wins, and of equally steady ones the fastest. Steadiness
//! compares stuck runs, then needless elections, timed-out requests, and elections in the script.
//! Turning on pre-vote or check quorum must shorten the outage by 5 %, or help in another metric.
//!
//! A setting does worse on the script if it loses by more than one standard error in elections,
//! time without a leader, timed-out requests or stuck runs. More elections are allowed if they free
//! a cluster that is stuck. If the present setting elects nobody, the wait for the first leader
//! does not count.
//!
//! A trade-off meets the conditions on stalls, margin and majorities. Beyond noise, it does better
//! than the recommended setting, or else than the present one: it elects or recovers more often,
//! saves elections, or has fewer timed-out requests without more elections.

use lockstep_words::{Translator, say};
use serde::{Deserialize, Serialize};

use super::experiment::Measurement;
use super::paired::{Cost, is_lower, seems_higher, total};
use super::plan::Plan;
use super::setting::Switches;
use super::timeouts::Timeouts;
use super::trial::Trial;

/// The least gain in outage that is worth a change of settings or a switch, in percent.
const MIN_GAIN: u64 = 5;

const FAILED: Cost = |trial| trial.failed.into();
const MAJORITY_FAILED: Cost = |trial| trial.majority_failed.into();
const OUTAGE: Cost = Trial::outage_us;
const NEEDLESS: Cost = |trial| trial.needless;
const STUCK: Cost = |trial| trial.replay().stuck_runs;
const ELECTIONS: Cost = |trial| trial.replay().elections;
const TIMED_OUT: Cost = |trial| trial.replay().timed_out;
const LEADERLESS: Cost = |trial| trial.replay().leaderless_us;
const LEADERLESS_AFTER_START: Cost = |trial| LEADERLESS(trial) - trial.replay().start_us;

/// The result of a finished search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The point with this index is better than the present setting, beyond noise.
    Recommended(usize),
    /// The search found nothing that is better than the present setting at no cost.
    KeepPresent,
    /// The present setting fails to elect, and no other is clearly better.
    NoneElects,
}

/// A reason, other than a thin margin, why a setting is not recommended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Objection {
    /// Some majority may not elect: the slowest did not, or the timeouts are cut below the longest
    /// round trip.
    Majority,
    /// It does worse than the present setting on the whole script.
    Script,
}

/// A result in which a trade-off is better or worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Aspect {
    /// Runs in which some majority elects no leader, or the cluster is stuck.
    Failures,
    /// Elections without a fault.
    NeedlessElections,
    /// Elections in the whole script.
    Elections,
    /// Requests that time out.
    TimedOut,
    /// The time without a leader in the whole script.
    Leaderless,
    /// The outage after a leader's crash.
    Outage,
}

impl Aspect {
    /// Names some aspects.
    #[must_use]
    pub fn list(language: impl Translator, aspects: &[Self]) -> String {
        let names = aspects.iter().map(|aspect| match aspect {
            Self::Failures => say!(language, "failed runs"),
            Self::NeedlessElections => say!(language, "needless elections"),
            Self::Elections => say!(language, "elections"),
            Self::TimedOut => say!(language, "timed-out requests"),
            Self::Leaderless => say!(language, "time without a leader"),
            Self::Outage => say!(language, "outage"),
        });
        if aspects.is_empty() {
            say!(language, "nothing measured")
        } else {
            Vec::from_iter(names).join(", ")
        }
    }
}

/// Lists the aspects in which a setting beats `other` beyond noise, and those where it did worse.
pub(super) fn gains_and_costs(trials: &[Trial], other: &[Trial]) -> (Vec<Aspect>, Vec<Aspect>) {
    let aspects: [(Aspect, &[Cost]); 6] = [
        (Aspect::Failures, &[FAILED, MAJORITY_FAILED, STUCK]),
        (Aspect::NeedlessElections, &[NEEDLESS]),
        (Aspect::Elections, &[ELECTIONS]),
        (Aspect::TimedOut, &[TIMED_OUT]),
        (Aspect::Leaderless, &[LEADERLESS]),
        (Aspect::Outage, &[OUTAGE]),
    ];
    let (mut gains, mut costs) = (Vec::new(), Vec::new());
    for (aspect, measures) in aspects {
        if measures.iter().any(|it| is_lower(trials, other, *it)) {
            gains.push(aspect);
        } else if measures.iter().any(|it| total(trials, *it) > total(other, *it)) {
            costs.push(aspect);
        }
    }
    (gains, costs)
}

/// Returns the objection to a setting, given the present one's trials on the same seeds.
pub(super) fn objection(plan: &Plan, result: &Measurement, present: &[Trial]) -> Option<Objection> {
    let trials = &result.trials;
    if total(trials, MAJORITY_FAILED) > 0 || is_too_short(plan, result.setting.timeouts, present) {
        return Some(Objection::Majority);
    }
    // A scripted stall may hit a follower, or meet the same phase of the heartbeat, on every seed.
    if plan.gives_up_stall(result.setting.timeouts) {
        return Some(Objection::Script);
    }
    // Timeouts that elect at all may have to be longer, and then the first election is too.
    let must_wait = is_lower(trials, present, FAILED);
    let leaderless = if must_wait { LEADERLESS_AFTER_START } else { LEADERLESS };
    let is_worse = |cost| seems_higher(trials, present, cost);
    // A cluster that is stuck needs further elections.
    let is_noisier = is_worse(ELECTIONS) && !is_lower(trials, present, STUCK);
    (is_noisier || [STUCK, TIMED_OUT, leaderless].into_iter().any(is_worse))
        .then_some(Objection::Script)
}

/// Tells whether a timer can expire before the farthest server's vote arrives. Every pair of
/// servers is in some majority, and either may be the only one whose log lets it win.
///
/// If the present timeouts elect although they are that short, longer ones pass too.
fn is_too_short(plan: &Plan, timeouts: Timeouts, present: &[Trial]) -> bool {
    let is_shorter = timeouts.election_min_us < plan.present.election_min_us
        || timeouts.election_max_us < plan.present.election_max_us;
    timeouts.election_min_us < plan.round_trip_us
        && (is_shorter || total(present, MAJORITY_FAILED) > 0)
}

/// Tells whether a setting beats the present one beyond noise in some metric, with no longer an
/// outage and no more needless elections.
pub fn is_better(trials: &[Trial], present: &[Trial]) -> bool {
    let gains = |cost| is_lower(trials, present, cost);
    if total(trials, FAILED) > 0 {
        return false;
    }
    // A cluster without a leader has no needless elections, but any working setting beats it.
    if gains(FAILED) {
        return true;
    }
    let [outage, present_outage] = [trials, present].map(|it| total(it, OUTAGE));
    let is_faster = gains(OUTAGE) && outage * 100 <= present_outage * (100 - MIN_GAIN);
    let is_steadier = [MAJORITY_FAILED, NEEDLESS, TIMED_OUT, ELECTIONS].into_iter().any(gains);
    (is_faster || gains(STUCK) || is_steadier && outage <= present_outage)
        && total(trials, NEEDLESS) <= total(present, NEEDLESS)
}

/// Tells whether a setting cures a trouble that `other` has, whatever its outage.
pub(super) fn cures_a_trouble(trials: &[Trial], other: &[Trial]) -> bool {
    let gains = |cost| is_lower(trials, other, cost);
    // Long timeouts sit out any one fault, so they must save more than one election in a run.
    let runs = total(trials, |trial| trial.replay().runs);
    let saves_elections = total(trials, ELECTIONS) + runs < total(other, ELECTIONS);
    let elects = total(trials, FAILED) + total(trials, MAJORITY_FAILED) == 0;
    let cures = [FAILED, MAJORITY_FAILED, STUCK, NEEDLESS].into_iter().any(gains)
        || saves_elections && gains(ELECTIONS)
        || gains(TIMED_OUT) && !seems_higher(trials, other, ELECTIONS);
    elects && cures && !seems_higher(trials, other, STUCK)
}

/// Tells whether a setting always elects, and always keeps a leader that the longest stall hits.
pub(super) fn keeps_leader(trials: &[Trial]) -> bool {
    trials.iter().all(|trial| !trial.failed && trial.kept_leader == Some(true))
}

/// Picks the steadiest of some settings, and of those the fastest.
pub(super) fn best(mut results: Vec<&Measurement>) -> Option<&Measurement> {
    for cost in [STUCK, NEEDLESS, TIMED_OUT, ELECTIONS] {
        let lowest = *results.iter().min_by_key(|it| total(&it.trials, cost))?;
        results.retain(|it| !is_lower(&lowest.trials, &it.trials, cost));
    }
    let key = |it: &&Measurement| {
        (total(&it.trials, NEEDLESS), weighted(total(&it.trials, OUTAGE), it.setting.switches))
    };
    results.into_iter().min_by_key(key)
}

/// Returns an outage for ranking, in which each switch must earn its place.
pub(super) fn weighted(outage_us: u64, switches: Switches) -> u64 {
    outage_us * (100 + MIN_GAIN * switches.features().count() as u64)
}
