//! The configuration of the failure detector lab.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use crate::lab::config::{ConfigProblem, Constraint};
use crate::lab::{LabConfig, Names};
use crate::labs::detectors::protocol::bug::{Bug, Bugs};
use crate::labs::detectors::protocol::message::Request;
use crate::labs::detectors::protocol::node::Node;
use crate::labs::detectors::protocol::setting::{Setting, SettingValues};
use crate::labs::detectors::protocol::setup::NodeConfig;
use crate::registry::AnyConfig;

/// The minimum and maximum number of nodes.
pub const NODES: Bounds = Bounds::new(2, 9);

/// The part of a configuration that is specific to this lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DetectorConfig {
    /// The number of nodes, from 2 to 9.
    pub nodes: u8,
    /// The initial settings.
    pub features: SettingValues,
    /// The bugs that are planted from the start, in order.
    pub bugs: Vec<Bug>,
}

impl Default for DetectorConfig {
    /// Returns the defaults. They must never change, because links omit default values.
    fn default() -> Self {
        Self { nodes: 4, features: SettingValues::default(), bugs: Vec::new() }
    }
}

impl DetectorConfig {
    /// Validates the configuration.
    ///
    /// # Errors
    /// Returns the first invalid field.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        let between = |field, value: u64, bounds: Bounds| {
            let problem =
                ConfigProblem { field, must: Constraint::LieBetween(bounds.low, bounds.high) };
            if bounds.contains(value) { Ok(()) } else { Err(problem) }
        };
        between("nodes", self.nodes.into(), NODES)?;
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Constraint::NameEachOnce });
        }
        for setting in Setting::ALL {
            between("features", self.features.get(setting), setting.bounds())?;
        }
        Ok(())
    }

    /// Returns the names of the nodes.
    #[must_use]
    pub fn names(&self) -> Names {
        Names { servers: self.nodes, ..Names::default() }
    }

    /// Tells whether `order` is valid in this configuration.
    #[must_use]
    pub const fn has(&self, order: Request) -> bool {
        match order {
            Request::Work(_) => true,
            Request::Ask(node) => node.0 < self.nodes,
        }
    }
}

impl LabConfig {
    /// Returns this lab's default configuration: low delays, and streams. It must never change,
    /// because links omit default values.
    #[must_use]
    pub fn of_detectors() -> Self {
        Self {
            network: LinkSettings {
                delay_min_us: 2 * MILLISECOND_US,
                delay_max_us: 6 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            transport: Transport::Streams,
            own: AnyConfig::Detectors(DetectorConfig::default()),
            ..Self::default()
        }
    }

    /// Returns the detectors' configuration, if this lab has one.
    #[must_use]
    pub const fn detectors(&self) -> Option<&DetectorConfig> {
        match &self.own {
            AnyConfig::Detectors(detectors) => Some(detectors),
            AnyConfig::System(system) => Some(&system.detectors),
            _ => None,
        }
    }

    /// Returns the detectors' configuration for modification, if this lab has one.
    pub const fn detectors_mut(&mut self) -> Option<&mut DetectorConfig> {
        match &mut self.own {
            AnyConfig::Detectors(detectors) => Some(detectors),
            AnyConfig::System(system) => Some(&mut system.detectors),
            _ => None,
        }
    }

    /// Creates this lab's nodes, in order.
    pub(crate) fn detector_nodes(&self) -> Vec<Node> {
        let Some(own) = self.detectors() else { return Vec::new() };
        let mut bugs = Bugs::default();
        own.bugs.iter().for_each(|bug| bugs.set(*bug, true));
        let (nodes, load_us, features) = (own.nodes, self.load_us, own.features);
        let streams = self.transport == Transport::Streams;
        let setup = |node| NodeConfig { node, nodes, streams, load_us, features, bugs };
        (0..nodes).map(|node| Node::new(setup(NodeId(node)))).collect()
    }
}
