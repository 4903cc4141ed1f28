//! The chart on the stage: what one node hears of another.
//!
//! Each heartbeat that came is a dot. Above the dots, each detector's suspicion climbs while none
//! comes, towards the line from which the silent node counts as failed.

use lockstep_core::check::LaneState;
use lockstep_core::lab::session::Lane;
use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::accrual::phi;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::view::OpinionView;
use yew::prelude::*;

use crate::labs::Shown;
use crate::labs::detectors::subject;
use crate::labs::detectors::view::chart::{Plot, TOP, features_of, habit};
use crate::labs::detectors::view::{Trust, class};
use crate::player::stage::drawn::{self, fitted, word};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// The greatest width of the list of detectors beside the curves.
const LIST: f64 = 170.0;
/// Above the curves: the title. Below them: the heartbeats, and the words for these.
const ABOVE: f64 = 24.0;
const BELOW: f64 = 36.0;
/// The greatest height of a detector's entry in the list, and the height of one of its lines.
const ENTRY: f64 = 66.0;
const LINE: f64 = 15.0;

/// The chart, where nodes send heartbeats and one is there to hear them.
pub(in crate::labs::detectors) fn watch(shown: &Shown<'_>, view: &DetectorsView) -> Option<Html> {
    let (area, language) = (shown.run.scene.layout.chart()?, shown.language);
    let (node, thought) = subject::listener(shown, view)?;
    let list = LIST.min(area.width * 0.42);
    let (width, height) = (area.width - list - 14.0, area.height - ABOVE - BELOW);
    let curves = Area::new(area.left, area.top + ABOVE, width, height);
    let features = features_of(view, node);
    let plot = Plot { area: curves, thought, now_us: node.now_us, features: &features };
    let looked_at = subject::of_run(shown);
    let by_beats = || thought.opinions.iter().filter(|one| one.allowed_us.is_some());
    let mut opinions: Vec<_> = by_beats().filter(|one| looked_at.contains(&one.by)).collect();
    if opinions.is_empty() {
        opinions = by_beats().collect();
    }
    let curve = |one: &&OpinionView| {
        let class = classes!("curve", class(one.by));
        html! { <path key={one.by.name()} {class} d={plot.curve(one.by)} /> }
    };
    let pitch = ((area.height - ABOVE) / f64::from(u8::try_from(opinions.len()).ok()?)).min(ENTRY);
    let entry = |(nth, one): (u8, &&OpinionView)| {
        let top = curves.top + pitch * f64::from(nth);
        entry(language, view, &plot, one, Area::new(area.left + width + 14.0, top, list, pitch))
    };
    let (floor, limit) = (curves.bottom(), curves.bottom() - height / TOP);
    let mut beats = String::new();
    plot.beats().for_each(|x| strokes::mark(&mut beats, (x, floor + 10.0), "h0"));
    let has = |is_timeout| opinions.iter().any(|one| (one.by == Detector::Timeout) == is_timeout);
    let threshold = language.threshold(
        has(false).then_some(view.features.threshold),
        has(true).then_some(view.features.timeout_us),
    );
    let has_room = opinions.len() <= 2;
    let last_beat = thought.last_beat.filter(|_| has_room).map(|beat| language.last_beat(beat));
    let last_beat_at = Point::new(area.left + width + 14.0, floor + 30.0);
    let title = language.hears(node.name, thought.about);
    let level = |y: f64| format!("M{} {}h{}", tenths(area.left), tenths(y), tenths(width));
    let at = |y| Point::new(area.left, y);
    Some(html! {
        <g class="watch" data-watch={format!("{}>{}", node.name, thought.about)}>
            { word("title", at(area.top + 14.0), &title) }
            <path class="floor" d={level(floor)} />
            <path class="limit" d={level(limit)} />
            <g>{ for opinions.iter().map(curve) }</g>
            <path class="beats" d={beats} />
            <g>{ for crash(shown, &plot, limit) }</g>
            { fitted("beside-mark threshold", at(limit - 6.0), &threshold, width) }
            { fitted("quiet", at(floor + 30.0), &language.beats_in(plot.span_us()), width - 56.0) }
            { word(
                "quiet now",
                Point::new(area.left + width, floor + 30.0),
                tr!(language, "now", context = "the end of a chart's axis"),
            ) }
            <g>{ for (0..).zip(&opinions).map(entry) }</g>
            { fitted("quiet last-beat", last_beat_at, &last_beat.unwrap_or_default(), list) }
        </g>
    })
}

/// Marks the crash of the node that the chart is about, while it is down. The label stands below
/// the threshold, which is at `limit`.
fn crash(shown: &Shown<'_>, plot: &Plot<'_>, limit: f64) -> Option<Html> {
    let (run, area) = (shown.run, plot.area);
    let now_us = run.scene.moment.time_us;
    let lane = run.session.lanes(0).into_iter().find(|lane| lane.name == plot.thought.about)?;
    let begun = &lane.bands[..lane.bands.partition_point(|band| band.step <= run.scene.steps())];
    let down = begun.last().filter(|band| Lane::state(band) == LaneState::Down)?;
    let ago_us = Some(now_us.saturating_sub(down.from_us)).filter(|it| *it <= plot.span_us())?;
    let x = plot.x(plot.now_us.saturating_sub(ago_us));
    let line = format!("M{} {}V{}", tenths(x), tenths(limit), tenths(area.bottom() + 14.0));
    let text = shown.language.crashed_ago(ago_us);
    let at = Point::new((x - drawn::width(&text)).max(area.left), limit + 16.0);
    Some(html! {
        <g class="crash">
            <path d={line} />
            { word("beside-mark", at, &text) }
        </g>
    })
}

/// A detector beside the curves: its line, where it stands now, what it makes of that, how often
/// it has been wrong with any node, and which intervals it has learned.
fn entry(
    language: Language,
    view: &DetectorsView,
    plot: &Plot<'_>,
    opinion: &OpinionView,
    area: Area,
) -> Html {
    let (thought, name) = (plot.thought, language.detector_name(opinion.by));
    let habit = opinion.phi.and(thought.trace.last()).map(|last| habit(opinion.by, last));
    let on_curve = habit.and_then(|habit| phi(opinion.by, thought.silent_us, habit, plot.features));
    let reading = match on_curve.or(opinion.phi) {
        Some(phi) => format!("{name} = {}", language.tenths(phi / 100)),
        None => language.silent_for(thought.silent_us),
    };
    let metrics = view.metrics.iter().find(|metrics| metrics.by == opinion.by);
    let mistakes = metrics.map_or(0, |metrics| metrics.mistakes);
    let verdict = language.detector_opinion(opinion.opinion);
    let verdict = match opinion.phi {
        Some(_) => verdict.to_owned(),
        None => language.with_label(&name, &verdict),
    };
    let alarms = (mistakes > 0).then(|| language.false_alarms(mistakes));
    // Where there is no room for a third line, false alarms follow the verdict.
    let (verdict, alarms) = match alarms {
        Some(alarms) if area.height < 48.0 => (format!("{verdict} · {alarms}"), None),
        alarms => (verdict, alarms),
    };
    let details = alarms.into_iter().chain(habit.map(|habit| language.learned(habit)));
    let baselines = [42.0, 42.0 + LINE].into_iter().filter(|y| y + 4.0 <= area.height);
    let line = |class, inset: f64, y: f64, text: &str| {
        fitted(class, Point::new(area.left + inset, area.top + y), text, area.width - inset)
    };
    let sample = format!("M{} {}h16", tenths(area.left), tenths(area.top + 8.0));
    html! {
        <g key={name} class={Trust::of(thought, Some(opinion.by)).0.class()}>
            <path class={classes!("curve", class(opinion.by))} d={sample} />
            { line("reading", 21.0, 12.0, &reading) }
            { line("verdict", 0.0, 27.0, &verdict) }
            <g>{ for baselines.zip(details).map(|(y, text)| line("quiet", 0.0, y, &text)) }</g>
        </g>
    }
}
