//! Chooses between the lines and the ring.
//!
//! A story is recognised by the times of its steps, which never change. So it has the same pictures
//! when it is opened from a file or a full link. The reader's own choice is `Focus::is_detailed`.

use lockstep_core::scenario::Caption;
use lockstep_core::sim::process::NodeId;

use super::{geometry, is_shown};
use crate::shared::geometry::Layout;
use crate::shared::run::Run;

/// A story that shows the ring.
#[derive(Debug)]
pub(super) struct RingStory {
    /// The time of each step, in milliseconds.
    steps_ms: &'static [u16],
    /// The indices of the first and the last step that show the ring.
    ring_steps: (usize, usize),
    /// The number in the name of the broker whose arcs are highlighted until the members change.
    subject: u8,
}

const fn story(steps_ms: &'static [u16], ring_steps: (usize, usize), subject: u8) -> RingStory {
    RingStory { steps_ms, ring_steps, subject }
}

static STORIES: [RingStory; 9] = [
    story(&[1_150, 1_650, 2_250, 2_950, 3_550], (0, 4), 3), // queue-next-clockwise
    story(&[1_200, 1_400, 2_000, 2_500], (0, 3), 4),        // queue-one-leaves
    story(&[900, 1_100, 1_500, 2_500, 3_000], (3, 4), 1),   // queue-blip
    story(&[220, 450, 900, 1_100, 1_300], (0, 4), 2),       // queue-hot-node
    story(&[200, 400, 600], (0, 2), 1),                     // queue-bug-modulo-placement
    story(&[50, 250, 400], (0, 2), 1),                      // queue-bug-bound-forgotten
    story(&[620, 1_400, 1_900], (0, 2), 3),                 // queue-bug-grace-ignored
    story(&[150, 250, 400, 2_700], (0, 3), 1),              // queue-bug-never-given-back
    story(&[50, 300, 1_200], (0, 0), 1),                    // queue-bug-own-hash-seed
];

impl RingStory {
    /// Finds the story that has these steps.
    pub(super) fn of(steps: &[Caption]) -> Option<&'static Self> {
        STORIES.iter().find(|story| {
            let times_us = story.steps_ms.iter().map(|ms| u64::from(*ms) * 1_000);
            times_us.eq(steps.iter().map(|step| step.at.time_us))
        })
    }

    fn shows_ring(&self, step: usize) -> bool {
        (self.ring_steps.0..=self.ring_steps.1).contains(&step)
    }
}

/// Returns the broker that the story is about, while it is told.
pub(super) fn subject(run: &Run) -> Option<NodeId> {
    let story = RingStory::of(&run.captions).filter(|_| run.is_told())?;
    Some(NodeId(story.subject - 1))
}

/// Chooses the picture of a story's step. The reader's choice lasts until the next step.
pub(in crate::labs::brokers) fn show_step(run: &mut Run, step: usize) {
    let Some(story) = RingStory::of(&run.captions) else { return };
    let at = run.captions.get(step).map(|step| step.at);
    if std::mem::replace(&mut run.focus.request, at) != at {
        run.focus.is_detailed = Some(story.shows_ring(step));
    }
}

/// Shows the chosen picture, or else the one that the run's story begins with.
pub(in crate::labs::brokers) fn arrange(run: &mut Run) {
    let shown = &run.scene.layout;
    let begins_with_ring = || RingStory::of(&run.captions).is_some_and(|it| it.shows_ring(0));
    let wants_ring = run.focus.is_detailed.unwrap_or_else(begins_with_ring);
    if shown.is_map() || wants_ring == is_shown(shown) {
        return;
    }
    let like = if wants_ring {
        geometry::layout(run.session.names(), run.window.room(), shown.told)
    } else {
        Layout { own: None, ..Layout::clone(shown) }
    };
    run.lay_out_like(&like);
    // The pictures may leave out different parts of the view.
    run.refresh();
}
