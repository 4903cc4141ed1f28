//! The metrics of the two generals: the last message that each has received, and whether he has
//! attacked.

use lockstep_framework::lab::metrics::{Meter, Metric, Record, Run};

use crate::protocol::General;

static HEARD: Metric =
    Metric::level("generals_heard", "Number of the last message that a general has.").by_node();
static ATTACKED: Metric =
    Metric::level("generals_attacked", "Whether a general has attacked: 1 if he has.").by_node();

/// The meter of this lab.
#[derive(Debug)]
pub(super) struct GeneralsMeter;

impl Meter for GeneralsMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&HEARD, &ATTACKED]
    }

    fn look(&mut self, _: u64, run: &Run, record: &mut Record) {
        for (node, state) in run.world.nodes().iter().enumerate() {
            let Some(general) = state.process.own::<General>() else { continue };
            record.set(&HEARD, node, general.heard().unwrap_or(0).into());
            record.set(&ATTACKED, node, u64::from(general.attacked() == Some(true)));
        }
    }
}
