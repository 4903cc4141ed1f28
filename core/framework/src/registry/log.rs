//! The fields and log phrases of lab-specific trace events.

use super::messages::AnyTraceEvent;
use crate::lab::Names;
use crate::lab::about::Field;
use crate::labs::{cache, detectors, locks, queue, system};

impl AnyTraceEvent {
    /// Returns the fields in results, apart from the name.
    pub fn fields(&self, names: Names) -> Vec<Field> {
        match self {
            Self::Lock(note) => locks::fields::note_fields(note, names),
            Self::Cache(note) => cache::fields::note_fields(note, names),
            Self::Generals(_) => Vec::new(),
            Self::Queue(note) => queue::fields::note_fields(note, names),
            Self::Detector(note) => detectors::fields::note_fields(note, names),
            Self::Shop(note) => system::log::fields(*note),
            Self::Declared(event) => event.fields.texts(names),
        }
    }

    /// Returns the fields of a log line, which names things as the lab's picture does.
    pub fn log_fields(&self, names: Names) -> Vec<Field> {
        match self {
            Self::Queue(note) => queue::log::fields(note, names),
            _ => self.fields(names),
        }
    }

    /// Returns the words of a log line, with the names of fields in braces. Returns `None` if the
    /// event's name says enough.
    pub const fn log_phrase(&self) -> Option<&'static str> {
        match self {
            Self::Lock(note) => locks::log::phrase(note),
            Self::Cache(note) => cache::log::phrase(note),
            Self::Queue(note) => queue::log::phrase(note),
            Self::Detector(note) => detectors::log::phrase(note),
            Self::Shop(note) => Some(system::log::phrase(*note)),
            Self::Generals(_) | Self::Declared(_) => None,
        }
    }

    /// Tells whether the event is too frequent for an operator's log.
    pub fn is_routine(&self) -> bool {
        match self {
            Self::Cache(note) => cache::log::is_routine(note),
            Self::Declared(event) => event.name == "timer_expired",
            _ => false,
        }
    }
}
