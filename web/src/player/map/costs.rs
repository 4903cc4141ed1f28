//! The cost of a write with the leader in each place, as the core measures it.

use lockstep_core::analysis::leader_costs::leader_costs;
use lockstep_core::analysis::write_path::{Breakdown, WritePath};
use lockstep_core::lab::{LabConfig, NodeName};
use lockstep_core::sim::place::Place;

use crate::shared::run::Run;

/// The client whose writes are measured. It is moved to the place in question.
const CLIENT: NodeName = NodeName::Client(1);

/// The leader costs of one configuration.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Costs {
    /// The configuration that was measured.
    pub(super) config: LabConfig,
    /// Each place with a server, and a write under its leader. `None`: no write was answered.
    pub(super) rows: Vec<(Option<Place>, Option<Breakdown>)>,
}

impl Costs {
    /// Returns the configuration to measure: the places at the cursor, with a client in `origin`.
    /// The default origin is the first client's place, and the laboratory adds a client in the
    /// first place if there is none.
    pub(super) fn config(run: &Run, origin: Option<Place>) -> LabConfig {
        let session = &run.session;
        let mut config = LabConfig { places: session.places(), ..session.config().clone() };
        let mut origin = origin.or_else(|| config.places.of(CLIENT));
        if config.clients == 0 && config.lab().has_store() && !run.is_told() {
            config.clients = 1;
            origin = origin.or_else(|| config.places.in_use().first().copied());
        }
        config.places.put(CLIENT, origin);
        config
    }

    /// Measures a configuration. There are no rows if the core cannot measure it.
    pub(super) fn measure(config: LabConfig, seed: u64) -> Self {
        let costs = config.check().map(|()| leader_costs(&config, seed, CLIENT));
        let mut rows: Vec<(Option<Place>, Option<Breakdown>)> = Vec::new();
        for cost in costs.unwrap_or_default() {
            let write = cost.write.as_ref().map(WritePath::breakdown);
            match rows.iter_mut().find(|(place, _)| *place == cost.place) {
                // The servers of a place have the same distances, so one stands for all.
                Some((_, known)) => *known = known.or(write),
                None => rows.push((cost.place, write)),
            }
        }
        Self { config, rows }
    }

    /// Returns the place that the measured writes come from.
    pub(super) fn origin(&self) -> Option<Place> {
        self.config.places.of(CLIENT)
    }
}
