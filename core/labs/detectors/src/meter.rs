//! The metrics of the failure detectors: false positives and detection times.

use lockstep_framework::lab::metrics::{Meter, Metric, Record, Run};
use lockstep_framework::lab::{Choice, Event, EventKind};
use lockstep_kernel::process::NodeId;
use lockstep_raft::note::TraceEvent;

use crate::checks::DetectorMonitor;
use crate::protocol::node::Node;
use crate::protocol::note::TraceEvent as DetectorEvent;
use crate::protocol::opinion::{Detector, MemberState};

/// The detectors' names, in the order of [`Detector::ALL`].
const NAMES: [&str; Detector::ALL.len()] = {
    let mut names = [""; Detector::ALL.len()];
    let mut place = 0;
    while place < names.len() {
        names[place] = Detector::ALL[place].name();
        place += 1;
    }
    names
};

static FAILED: Metric = Metric::level(
    "detector_failed",
    "Pairs of nodes of which the first takes the second for failed, by each detector.",
)
.by("detector", &NAMES);
static FALSE_ALARMS: Metric = Metric::count(
    "detector_false_alarms",
    "Times that a node which had not crashed was taken for failed, by each detector.",
)
.by("detector", &NAMES);
static DETECTION: Metric = Metric::duration(
    "detector_detection_time",
    "Time from the crash of a node until another one takes it for failed, by any detector.",
);
static LAST: Metric = Metric::age(
    "detector_last_detection",
    "Time that it took another node to find the last crash out, by each detector.",
)
.by("detector", &NAMES);
static JOBS: Metric = Metric::rate("detector_jobs", "Jobs that nodes have done for each other.");

/// The meter of the failure detector lab.
#[derive(Debug, Default)]
pub(super) struct DetectorMeter {
    /// The nodes that are down, each with the time of its crash in microseconds.
    down: Vec<(NodeId, u64)>,
}

impl Meter for DetectorMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&FALSE_ALARMS, &DETECTION, &LAST, &FAILED, &JOBS]
    }

    fn see(&mut self, event: &Event, record: &mut Record) {
        match &event.what {
            EventKind::Chosen(Choice::Crash(node) | Choice::DestroyDisk(node)) => {
                self.down.push((*node, event.time_us));
            }
            EventKind::Started => self.down.retain(|(node, _)| *node != event.node),
            EventKind::Noted(TraceEvent::Own(own))
                if let Some(DetectorEvent::Failed(about, by, _)) = own.get::<DetectorEvent>() =>
            {
                let down = self.down.iter().find(|(node, _)| node == about);
                if let Some((_, since_us)) = down {
                    record.took(&DETECTION, event.time_us - since_us);
                    record.set(&LAST, *by as usize, event.time_us - since_us);
                }
            }
            _ => {}
        }
    }

    fn look(&mut self, _: u64, run: &Run, record: &mut Record) {
        let nodes = || run.world.nodes().iter().filter(|node| node.up);
        let nodes = || nodes().filter_map(|node| node.process.own::<Node>());
        record.set(&JOBS, 0, nodes().map(|node| u64::from(node.worker().done())).sum());
        let monitor = run.monitor.own_as::<DetectorMonitor>();
        for (place, by) in Detector::ALL.into_iter().enumerate() {
            let failed = |node: &Node| {
                let others = node.setup().others();
                others.filter(|about| node.opinion(*about, by) >= Some(MemberState::Failed)).count()
            };
            record.set(&FAILED, place, nodes().map(failed).sum::<usize>() as u64);
            let mistakes = monitor.map_or(0, |monitor| monitor.record(by).0);
            record.set(&FALSE_ALARMS, place, mistakes);
        }
    }
}
