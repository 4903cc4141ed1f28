//! The texts of the search for better settings.

use lockstep_core::lab::Names;
use lockstep_core::scenario::text::unscaled;
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use lockstep_core::tuning::{
    Aspect, CRASHES, Crash, Metrics, Objection, Plan, Point, Report, Setting, Stage, Stall,
    StallKind, Timeouts, Unsearchable, Verdict,
};

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, Text, capitalised, plural, say, sentences, text};
use crate::tools::tuning::{Opened, Status};

pub(super) const BACK: Text = text!("Back to the results");
pub(super) const STOP: Text = text!("Stop");
pub(super) const AGAIN: Text = text!("Search again");
pub(super) const PROGRESS: Text = text!("Progress", context = "of a search");
pub(super) const TRAFFIC: Text = text!("Heartbeat traffic");
pub(super) const OPEN_RUN: Text = text!("Open a run");
pub(super) const APPLY: Text = text!("Use in my scenario");
pub(super) const COPY: Text = text!("Copy");
pub(super) const SELECTED: Text = text!("Selected setting");
pub(super) const METHOD: Text = text!("How this is measured");
pub(super) const YOURS: Text = text!("yours", context = "your setting");
pub(super) const RECOMMENDED: Text = text!("recommended");
pub(super) const FRONT: Text = text!("Pareto front");
pub(super) const OTHERS: Text = text!("other settings");
pub(super) const THIN: Text = text!("thin margin");
pub(super) const TRADE_OFF: Text = text!("trade-off");
pub(super) const KEEPS_LEADER: Text = text!("keeps a stalled leader");
pub(super) const WORSE: Text = text!("worse on your script");
pub(super) const NO_MAJORITY: Text = text!("a majority may not elect");
pub(super) const SCRIPT_COLUMN: Text = text!("Elections in your script");
pub(super) const NOT_FRESH: Text = text!("search seeds");
pub(super) const X_AXIS: Text = text!("Outage after a leader crash");
pub(super) const Y_AXIS: Text = text!("Needless elections an hour");
pub(super) const COLUMNS: [Text; 4] = [
    text!("Election timeout, heartbeat"),
    text!("Outage"),
    text!("Needless elections/h"),
    text!("Heart\u{ad}beats/s"),
];
pub(super) const CAVEAT: Text = text!(
    "The search knows only your scenario. If your real servers stall or lose messages, add that \
     first.",
);
pub(super) const PLOT: Text =
    text!("Plot of outage against needless elections. The table lists the same settings.");

/// Formats a measured time in whole milliseconds.
pub(super) fn milliseconds(time_us: u64) -> String {
    let digits = grouped((time_us + MILLISECOND_US / 2) / MILLISECOND_US);
    // A line must not break between the groups of digits.
    format!("{}\u{a0}ms", digits.replace('\u{2009}', "\u{202f}"))
}

/// Formats a setting's range of election timeouts and its heartbeat interval, without rounding.
fn timeouts(language: Language, timeouts: Timeouts) -> [String; 2] {
    let Timeouts { election_min_us, election_max_us, heartbeat_us } = timeouts;
    let [min, max, heartbeat] = [election_min_us, election_max_us, heartbeat_us]
        .map(|time_us| language.decimal(&unscaled(time_us, 3)));
    [format!("{min}–{max}\u{a0}ms"), format!("{heartbeat}\u{a0}ms")]
}

/// Appends a setting's switches to the text of its timeouts.
fn with_switches(language: Language, timeouts: &str, setting: Setting) -> String {
    let switches = setting.switches.features().map(|it| language.raft_setting(it));
    language.clauses([timeouts].into_iter().chain(switches))
}

/// Formats a setting for a row of the table.
pub(super) fn label(language: Language, setting: Setting) -> String {
    with_switches(language, &language.clauses(timeouts(language, setting.timeouts)), setting)
}

fn setting(language: Language, setting: Setting) -> String {
    let [range, heartbeat] = timeouts(language, setting.timeouts);
    let timeouts = say!(language, "election timeout {range}, heartbeat {heartbeat}");
    with_switches(language, &timeouts, setting)
}

/// Names a limit on heartbeat traffic.
pub(super) fn traffic(language: Language, factor: u64) -> String {
    match factor {
        1 => say!(language, "no more than now"),
        _ => say!(language, "up to {factor} times"),
    }
}

/// Labels the switch that lists every setting.
pub(super) fn show_all(language: Language, count: usize) -> String {
    say!(language, "List all {count} settings")
}

/// Says in how many runs a setting elected nobody.
pub(super) fn no_leader(language: Language, metrics: &Metrics) -> String {
    let Metrics { failed_runs, runs, .. } = metrics;
    say!(language, "no leader in {failed_runs} of {runs} runs")
}

/// Counts the settings that the plot cannot show.
pub(super) fn failed(language: Language, count: usize) -> String {
    say!(language, "no leader, not drawn: {count}")
}

/// Explains why there is no search.
pub(super) const fn unsearchable(why: Unsearchable) -> Text {
    match why {
        Unsearchable::NoRaft => {
            text!("The search tunes Raft's timeouts, and this lab does not run Raft.")
        }
        Unsearchable::TooFewVoters => {
            text!("A cluster needs at least three voting servers to survive its leader's crash.")
        }
        Unsearchable::TooSlow => {
            text!("The search needs timeouts, heartbeats and round trips of at most a minute.")
        }
        Unsearchable::TooBusy => text!(
            "One run takes too many steps. Lower the load or the heartbeat rate, or shorten the \
             script.",
        ),
    }
}

/// Returns the headline and the paragraphs on the search's state or verdict.
pub(super) fn status(
    language: Language,
    status: Status,
    report: Option<&Report>,
) -> (String, Vec<String>) {
    let texts = match (status, report.map(|it| (it, it.stage))) {
        (_, Some((report, Stage::Done(result)))) => return verdict(language, report, result),
        (Status::Running, Some((_, Stage::Confirming))) => [
            text!("Checking on fresh seeds…"),
            text!("The front and your setting run again, on seeds that the search has not seen."),
        ],
        (Status::Running, _) => [
            text!("Searching…"),
            text!("Short timeouts replace a crashed leader sooner, but also depose healthy ones."),
        ],
        (Status::Stopped | Status::Done, _) => [
            text!("Stopped", context = "state of a search"),
            text!("These are the results so far. A recommendation needs the check on fresh seeds."),
        ],
        (Status::Lost, _) => [
            text!("The search failed"),
            text!(
                "Its program did not load or has stopped. Check the connection and search again.",
            ),
        ],
    };
    let [headline, sentence] = texts.map(|text| language.translate(text).to_owned());
    (headline, vec![sentence])
}

fn verdict(language: Language, report: &Report, verdict: Verdict) -> (String, Vec<String>) {
    let results = summary(language, report.points[0].metrics());
    // Translators: the results are whole sentences, about the user's own setting.
    let mut paragraphs = vec![say!(language, "Yours: {results}")];
    let headline = match verdict {
        Verdict::Recommended(index) => {
            let point = &report.points[index];
            let best = setting(language, point.setting());
            paragraphs.insert(0, with_it(language, point));
            say!(language, "Recommended: {best}")
        }
        Verdict::KeepPresent => {
            say!(language, "Found nothing better that is safe and costs nothing")
        }
        Verdict::NoneElects => say!(language, "No recommendation"),
    };
    paragraphs.extend(report.trade_off.map(|index| trade_off(language, report, index)));
    paragraphs.extend(report.deposing_stall().map(|stall| stall_advice(language, report, stall)));
    (headline, paragraphs)
}

/// Describes how the present setting fares when a stall hits its leader, which setting keeps the
/// leader, and what that costs after a crash.
fn stall_advice(language: Language, report: &Report, stall: Stall) -> String {
    let (length, yours) = (milliseconds(stall.length_us), report.points[0].metrics());
    let (kept, runs) = (yours.kept_leader_runs.unwrap_or(0), yours.runs);
    let cause = match stall.kind {
        StallKind::SlowDisk => say!(language, "In your script, a disk takes {length} for a sync."),
        StallKind::HungDisk => say!(language, "In your script, a disk hangs for {length}."),
        StallKind::CutOff => say!(language, "In your script, a server is cut off for {length}."),
        StallKind::Pause => say!(language, "In your script, a server pauses for {length}."),
    };
    let risk = say!(
        language,
        "If that hits the leader, your setting keeps the leader in {kept} of {runs} runs."
    );
    let Some(point) = report.keeps_leader.map(|index| &report.points[index]) else {
        let none = say!(language, "No safe setting that was tried always keeps it.");
        return sentences([cause, risk, none]);
    };
    let setting = setting(language, point.setting());
    let cure = say!(language, "This keeps it in all {runs}: {setting}.");
    let outage = milliseconds(point.metrics().outage_us.unwrap_or(0));
    let cost = match yours.outage_us.map(milliseconds) {
        Some(present) => {
            say!(language, "After a crash, the outage is then {outage} instead of {present}.")
        }
        None => say!(language, "After a crash, the outage is then {outage}."),
    };
    sentences([cause, risk, cure, cost])
}

/// Names a trade-off, with its gains and costs against the recommended or the present setting.
fn trade_off(language: Language, report: &Report, index: usize) -> String {
    let point = &report.points[index];
    let setting = setting(language, point.setting());
    let [gains, costs] = [&report.gains, &report.costs].map(|it| Aspect::list(language, it));
    let named = say!(language, "A trade-off: {setting}. Better: {gains}. Worse: {costs}.");
    sentences([named, with_it(language, point)])
}

/// Describes the results of a setting that the previous sentence has named.
fn with_it(language: Language, point: &Point) -> String {
    let results = summary(language, point.metrics());
    // Translators: the results are whole sentences, about a setting that has just been named.
    say!(language, "With it: {results}")
}

/// Summarises a setting's metrics: the watched runs, the whole script, and the slowest majority.
/// The first sentence begins in lower case.
fn summary(language: Language, metrics: &Metrics) -> String {
    let Metrics { needless, runs, failed_runs, majority_failed_runs: failed, .. } = *metrics;
    let seconds = metrics.watched_us / SECOND_US;
    let mut all = vec![match metrics.outage_us.map(milliseconds) {
        None => say!(language, "no leader in {failed_runs} of {runs} runs."),
        Some(outage) => plural!(
            language,
            needless,
            "outage {outage}, {needless} needless election in {seconds}\u{a0}s without faults.",
            "outage {outage}, {needless} needless elections in {seconds}\u{a0}s without faults.",
        ),
    }];
    if let Some(script) = metrics.script {
        let [elections, timed_out] = [script.elections, script.timed_out]
            .map(|total| language.tenths(script.tenths_per_run(total)));
        let leaderless = milliseconds(script.leaderless_us / script.runs);
        all.push(say!(
            language,
            "A run of your script averages {elections} elections, {leaderless} without a leader \
             and {timed_out} timed-out requests.",
        ));
    }
    if failed > 0 {
        all.push(say!(language, "The slowest majority elects nobody in {failed} of {runs} runs."));
    }
    sentences(all)
}

/// Describes the metrics of a setting, and why it cannot be recommended.
pub(super) fn remarks(language: Language, report: &Report, index: usize) -> String {
    let (point, margin) = (&report.points[index], report.plan.margin);
    let mut all = vec![capitalised(&summary(language, point.metrics()))];
    if let Some(longest) = point.metrics().longest_outage_us.map(milliseconds) {
        all.push(say!(language, "Longest outage: {longest}."));
    }
    if !report.plan.has_margin(point.timeouts) {
        all.push(say!(
            language,
            "Thin margin: the timeout spans fewer than {margin} heartbeats, so it is never \
             recommended.",
        ));
    }
    if report.plan.gives_up_stall(point.timeouts) {
        let stall = milliseconds(report.plan.survived_stall_us);
        all.push(say!(
            language,
            "Your timeouts outlast a stall of {stall} in your script, and these do not."
        ));
    }
    if lacks_time(point, &report.plan) {
        let round_trip = milliseconds(report.plan.round_trip_us);
        all.push(say!(
            language,
            "A vote can take {round_trip}, which is longer than the shortest timeout."
        ));
    }
    sentences(all)
}

/// Tells whether a majority may fail to elect because a timer can expire before the votes arrive.
fn lacks_time(point: &Point, plan: &Plan) -> bool {
    point.objection == Some(Objection::Majority)
        && point.timeouts.election_min_us < plan.round_trip_us
}

/// Says which seeds the plot shows.
pub(super) fn plotted_seeds(language: Language, report: &Report) -> String {
    let [seeds, _] = report.plan.seed_counts();
    // Translators: this follows the name of an axis, "Needless elections an hour".
    say!(language, "on the search's {seeds} seeds")
}

pub(super) fn caption(language: Language, report: &Report) -> String {
    let [seeds, fresh] = report.plan.seed_counts();
    match report.points[0].fresh {
        Some(_) => {
            say!(language, "Measured on {fresh} fresh seeds")
        }
        None => say!(language, "Measured on the search's {seeds} seeds"),
    }
}

/// Says how the scenario's script is run, unless it is empty.
pub(super) fn script(language: Language, plan: &Plan) -> Option<String> {
    let (length, kept) = (language.brief(plan.script_us?), plan.script.kept);
    Some(say!(
        language,
        "Every setting also runs your whole script for {length} s on many seeds, and is not \
         recommended if it does worse there. The watched runs keep only its conditions, short \
         stalls and requests ({kept}).",
    ))
}

/// Explains the metrics, and the rule for a recommendation.
pub(super) fn method(language: Language, report: &Report) -> [String; 2] {
    let (plan, [seeds, _]) = (&report.plan, report.plan.seed_counts());
    let (watch, margin) = (language.brief(plan.watch_us), plan.margin);
    let heartbeat = milliseconds(plan.min_heartbeat_us);
    [
        say!(
            language,
            "Every setting runs on the same {seeds} seeds of your scenario, which the plot shows. \
             Each run is watched for {watch} s without a crash, so any election in it is \
             needless. {CRASHES} copies of it lose their leader: the outage is the mean time \
             until a majority has answered a new one.",
        ),
        say!(
            language,
            "The Pareto front is the settings that no other beats in both metrics. A recommended \
             setting beats yours on fresh seeds beyond noise, lets the slowest majority elect, \
             and its timeout spans at least {margin} heartbeats. Heartbeats are at least \
             {heartbeat} apart.",
        ),
    ]
}

/// Describes a run that the search has opened.
pub(crate) fn opened(language: Language, names: Names, opened: Opened) -> String {
    let setting = setting(language, opened.setting);
    let Some(example) = opened.example else {
        return say!(language, "Your scenario now has {setting}.");
    };
    let Some(Crash { node, outage_us, .. }) = example.crash else {
        return say!(language, "With {setting}, this run stays without a leader.");
    };
    let leader = names.name(node);
    match outage_us.map(milliseconds) {
        Some(outage) => say!(
            language,
            "Leader {leader} is about to crash. With {setting}, the outage lasts {outage}."
        ),
        None => {
            say!(language, "Leader {leader} is about to crash. With {setting}, nobody succeeds it.")
        }
    }
}
