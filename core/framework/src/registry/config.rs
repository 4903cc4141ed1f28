//! The lab-specific part of a configuration.
//!
//! All labs share a [`LabConfig`], which covers the network, the disks and any servers. The rest is
//! here. A typed lab's accessors are in its own crate.

use std::any::Any;

use super::Lab;
use super::erased::{Printable, Value, erased};
use crate::lab::{LabConfig, declared};

/// Cloning of a boxed configuration. Every [`TypedConfig`] that is `Clone` implements it.
pub trait CloneConfig {
    /// Clones the configuration.
    fn copied(&self) -> Box<dyn TypedConfig>;
}

impl<T: TypedConfig + Clone> CloneConfig for T {
    fn copied(&self) -> Box<dyn TypedConfig> {
        Box::new(self.clone())
    }
}

/// A typed lab's own configuration.
pub trait TypedConfig: Value + Printable + CloneConfig {
    /// Returns the lab.
    fn lab(&self) -> Lab;

    /// Returns the configuration of another lab whose protocol runs in this one.
    fn layer(&self, _: Lab) -> Option<&dyn Any> {
        None
    }

    /// Returns the same for changing.
    fn layer_mut(&mut self, _: Lab) -> Option<&mut dyn Any> {
        None
    }
}

erased!(TypedConfig: Eq, Hash);

impl Clone for Box<dyn TypedConfig> {
    fn clone(&self) -> Self {
        (**self).copied()
    }
}

/// The lab-specific part of a configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum AnyConfig {
    /// The Raft lab, which needs nothing more.
    #[default]
    Raft,
    /// A typed lab. If it has no servers or clients, the shared fields for them keep their
    /// defaults.
    Typed(Lab, Box<dyn TypedConfig>),
    /// A declared lab.
    Declared(declared::Config),
}

impl<T: TypedConfig> From<T> for AnyConfig {
    fn from(config: T) -> Self {
        Self::Typed(config.lab(), Box::new(config))
    }
}

impl AnyConfig {
    /// Returns the configuration of `lab`, which may be a layer of this one.
    #[must_use]
    pub fn of<T: TypedConfig>(&self, lab: Lab) -> Option<&T> {
        let Self::Typed(own, config) = self else { return None };
        let config: &dyn Any = if *own == lab { &**config } else { config.layer(lab)? };
        config.downcast_ref()
    }

    /// Returns the same for changing.
    pub fn of_mut<T: TypedConfig>(&mut self, lab: Lab) -> Option<&mut T> {
        let Self::Typed(own, config) = self else { return None };
        let config: &mut dyn Any =
            if *own == lab { &mut **config } else { config.layer_mut(lab)? };
        config.downcast_mut()
    }
}

impl LabConfig {
    /// Returns the lab that the configuration belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self.own {
            AnyConfig::Raft => Lab::Raft,
            AnyConfig::Typed(lab, _) | AnyConfig::Declared(declared::Config { lab, .. }) => lab,
        }
    }
}
