//! Tests of the timeline's picture: a line for every message, its folds, breaks and highlights.

use crate::player::timeline::picture::*;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::view::MessageKind;
use lockstep_core::sim::random::Probability;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, Window};

const END_US: u64 = 1_000_000;

/// A second of three servers on a network that loses and doubles a lot.
fn run() -> Session {
    let mut config = LabConfig { servers: 3, clients: 1, ..LabConfig::default() };
    config.network.loss = Probability::from_parts(1 << 30).expect("a quarter");
    config.network.duplicate = Probability::from_parts(1 << 31).expect("a half");
    let mut session = Session::open(&config, 7, Vec::new());
    session.go(Goal::Moment(Moment::after(END_US)));
    session
}

fn timeline_data(session: &Session) -> TimelineData {
    let mut timeline_data = TimelineData::new(session, 0, 0);
    assert!(timeline_data.read(session, session.steps(), u64::MAX));
    timeline_data
}

fn input<'a>(session: &'a Session, timeline_data: Option<&'a TimelineData>) -> Input<'a> {
    Input::plain(session, Frame::new(Window::new(0, END_US), 1_000, 4, 0), timeline_data)
}

/// How many pieces the paths have whose class begins so.
fn pieces(picture: &Picture, class: &str) -> usize {
    let strokes = picture.strokes.iter().filter(|stroke| stroke.class.starts_with(class));
    strokes.map(|stroke| stroke.path.matches('M').count()).sum()
}

#[test]
fn every_message_is_a_line_with_one_end() {
    let session = run();
    let timeline_data = timeline_data(&session);
    let picture = picture(&input(&session, Some(&timeline_data)));
    let messages = timeline_data.arrows().len() + timeline_data.flying().len();
    assert!(messages > 100, "{messages}");
    assert_eq!(pieces(&picture, "flight"), messages);
    let lost = timeline_data.arrows().iter().filter(|arrow| matches!(arrow.end, End::Lost(_)));
    let lost = lost.count();
    assert!(lost > 10);
    assert_eq!(pieces(&picture, "broken"), lost);
    // Some ends have strokes of their own within: a tick, a bar.
    let plain = ["tip heartbeat", "tip vote-request", "tip accepted"];
    assert!(plain.iter().all(|class| pieces(&picture, class) > 0));
    let classes: Vec<&str> = picture.strokes.iter().map(|stroke| &*stroke.class).collect();
    let mut once = classes.clone();
    once.sort_unstable();
    once.dedup();
    assert_eq!(once.len(), classes.len(), "a class names one path");
    assert!(classes.len() < 60, "{classes:?}");
}

#[test]
fn a_copy_begins_where_the_original_does_and_ends_elsewhere() {
    let session = run();
    let timeline_data = timeline_data(&session);
    let frame = Frame::new(Window::new(0, END_US), 1_000, 4, 0);
    let mut copies = 0;
    for copy in timeline_data.arrows().iter().filter(|arrow| arrow.id.copy > 0) {
        let id = MessageId { copy: 0, ..copy.id };
        let Some(original) = timeline_data.arrow(id) else { continue };
        let [one, other] = [original, copy].map(|arrow| ends(arrow, &frame, END_US));
        assert_eq!(one[0], other[0]);
        assert_ne!(original.event, copy.event);
        copies += 1;
    }
    assert!(copies > 20, "{copies}");
}

#[test]
fn what_is_lost_breaks_between_the_lanes_and_what_flies_has_come_as_far_as_now() {
    let session = run();
    let timeline_data = timeline_data(&session);
    let frame = Frame::new(Window::new(0, END_US), 1_000, 4, 0);
    for arrow in timeline_data.arrows().iter().chain(timeline_data.flying()) {
        let [from, to] = ends(arrow, &frame, END_US);
        let (from_y, to_y) = (frame.y(arrow.id.from), frame.y(arrow.id.to));
        let share = (to.1 - from.1) / (to_y - from_y);
        assert!((from.1 - from_y).abs() < 1e-9 && to.0 >= from.0);
        match arrow.end {
            End::Arrived => assert!((share - 1.0).abs() < 1e-9),
            // A message is lost halfway. Where that is on a lane, it is drawn just past the lane.
            End::Lost(_) => {
                let lanes = f64::from(arrow.id.from.0.abs_diff(arrow.id.to.0));
                let gap = (lanes / 2.0).floor() + 0.5;
                assert!((share * lanes - gap).abs() < 1e-9, "{share} of {lanes} lanes");
            }
            End::UnderWay => {
                assert!((0.0..1.0).contains(&share));
                assert!((to.0 - 1_000.0).abs() < 1e-6);
            }
            End::Held => panic!("nobody holds a message here"),
        }
    }
    assert!(!timeline_data.flying().is_empty());
}

#[test]
fn what_agrees_with_a_heartbeat_is_folded_with_it() {
    let session = run();
    let timeline_data = timeline_data(&session);
    let beats = |kind| {
        let arrows = timeline_data.arrows().iter().filter(move |arrow| arrow.kind == kind);
        arrows.filter(|arrow| arrow.beat).count()
    };
    assert!(beats(MessageKind::Accepted) > 10);
    let filter = Filter::default();
    let folded = picture(&Input { filter, ..input(&session, Some(&timeline_data)) });
    assert_eq!(pieces(&folded, "flight heartbeat"), 0);
    assert_eq!(pieces(&folded, "flight accepted"), 0, "nothing else is acknowledged here");
    assert!(pieces(&folded, "flight vote-request") > 0);
}

#[test]
fn what_stands_out_lies_on_paths_of_its_own() {
    let session = run();
    let timeline_data = timeline_data(&session);
    let events = session.events(1, session.steps());
    let cone = Cone::of(&events, events[events.len() / 2].id).expect("the event is among them");
    let cone = Some(&cone);
    let picture = picture(&Input { cone, ..input(&session, Some(&timeline_data)) });
    let with = |name: &str| {
        let classes = picture.strokes.iter().map(|stroke| &stroke.class);
        classes.filter(|class| class.ends_with(name)).count()
    };
    assert!(with(" past") > 2 && with(" future") > 2 && with(" concurrent") > 0);
    let messages = timeline_data.arrows().len() + timeline_data.flying().len();
    assert_eq!(pieces(&picture, "flight"), messages, "nothing is lost by that");
}

#[test]
fn without_timeline_data_there_are_columns() {
    let session = run();
    let picture = picture(&input(&session, None));
    assert!(picture.dense);
    assert!(pieces(&picture, "density") > 100);
    assert_eq!(pieces(&picture, "flight"), 0);
}

#[test]
fn crowded_messages_are_faint() {
    let session = run();
    let timeline_data = timeline_data(&session);
    let faint_crosses = |width| {
        let frame = Frame::new(Window::new(0, END_US), width, 4, 0);
        pieces(&picture(&Input::plain(&session, frame, Some(&timeline_data))), "broken  faint")
    };
    assert!(faint_crosses(200) > 10);
    assert_eq!(faint_crosses(4_000), 0);
}
