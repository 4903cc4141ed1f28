//! The curves of φ, which climb towards their threshold while no heartbeat comes.

use lockstep_core::labs::detectors::protocol::opinion::Detector;

use crate::labs::detectors::view::annotations::{Annotations, half_width};
use crate::labs::detectors::view::chart::{Plot, TOP, features_of, share};
use crate::labs::detectors::view::pair::Pair;
use crate::labs::detectors::view::{class, frame};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Item, group, list, path};
use crate::shared::words::number::real;

/// The number of silences that are tried to find the place of a curve's name.
const SAMPLES: u64 = 48;

/// Draws the curves below the observer's lane, if a φ detector is shown.
pub(super) fn draw(pair: &Pair<'_>, labels: &mut Annotations) -> Option<Item> {
    let (places, thought) = (pair.places, pair.thought?);
    let shown = || places.subject.curves().filter(|by| thought.by(*by).is_some());
    shown().next()?;
    let (top, chart) = (places.heard().bottom() + 4.0, places.belief);
    let area = Area::new(chart.left, top, pair.x(pair.now_us) - chart.left, chart.bottom() - top);
    let y = |share: f64| area.bottom() - area.height * (share / TOP).min(1.0);
    let features = features_of(pair.view, pair.observer);
    let (now_us, span_us) = (pair.observer.now_us, pair.now_us - pair.from_us);
    let plot = Plot { area, thought, now_us, span_us, features: &features };
    let [mut limit, mut alarms] = [const { String::new() }; 2];
    strokes::level(&mut limit, chart.left, chart.left + chart.width, y(1.0));
    for by in shown() {
        for span in
            pair.spans(by).iter().filter(|it| it.opinion.is_bad() && it.from_us > pair.from_us)
        {
            let at = Point::new(pair.x(span.from_us), y(1.0));
            strokes::mark(&mut alarms, (at.x, at.y), "h0");
            labels.avoid(Lane::straight(Point::new(at.x, top), Point::new(at.x, area.bottom())));
        }
    }
    let text = pair.language.threshold(features.threshold);
    let sides = [(chart.left, -10.0), (chart.left, 10.0), (chart.middle(), -10.0)];
    labels.put("limit-label", &sides.map(|(x, drop)| Point::new(x, y(1.0) + drop)), &text);
    let mut curves = Vec::new();
    for by in shown() {
        let level = |silent_us| {
            let last = thought.trace.last();
            last.map_or(0.0, |last| real(share(by, silent_us, last, &features)) / 1_000.0)
        };
        // Each curve is named at a height of its own, once it has climbed that far.
        let (name_class, named_at) = match by {
            Detector::Phi => ("curve-name by-phi", 0.7),
            Detector::PhiAkka => ("curve-name by-phi-akka", 0.8),
            _ => ("curve-name by-phi-cassandra", 0.2),
        };
        let mut silences = (1..=SAMPLES).map(|nth| thought.silent_us * nth / SAMPLES);
        if let Some(silent_us) = silences.find(|silent_us| level(*silent_us) >= named_at) {
            let name = pair.language.detector_name(by);
            let x = pair.x((pair.now_us + silent_us).saturating_sub(thought.silent_us));
            let side = half_width(name_class, name) + 6.0;
            let places = [(-side, -5.0), (side, 6.0), (-side - 30.0, -5.0)];
            let places = places.map(|(side, drop)| Point::new(x + side, y(named_at) + drop));
            labels.put(name_class, &places, name);
        }
        let mut tip = String::new();
        strokes::mark(&mut tip, (pair.x(pair.now_us), y(level(thought.silent_us))), "h0");
        curves.extend(
            [path("curve", plot.curve(by)), path("tip", tip)].map(|it| it.class(class(by))),
        );
    }
    let at = Point::new(8.0, area.top + 13.0);
    let subtitle = if places.has_gutter { pair.language.phi_subtitle() } else { "" };
    let title = frame::title(places, at, ["φ", subtitle], 0.0);
    Some(group("phi", [title, path("limit", limit), list(curves), path("alarms", alarms)]))
}
