//! Public paths of released versions, for items that have since moved or been renamed.
//!
//! The modules here mirror the released tree. A module that still exists re-exports its mirror with
//! one `pub use crate::compat::…::*` line. Code in this repository uses the current paths.

#![allow(missing_docs, reason = "each item is documented at its current path")]

pub(crate) mod check;
pub(crate) mod lab;
mod methods;
mod pictures;

pub use crate::labs::generals::protocol as generals;
pub use crate::labs::system::protocol as shop;

pub mod broker {
    pub use crate::labs::brokers::protocol::*;

    pub mod producer {
        pub use crate::labs::brokers::protocol::producer::MAX_WAITING as MOST_WAITING;
        pub use crate::labs::brokers::protocol::producer::*;
    }

    pub mod ring {
        pub use crate::labs::brokers::protocol::ring::MAX_BROKERS as MOST_BROKERS;
        pub use crate::labs::brokers::protocol::ring::*;
    }
}

pub mod cache {
    pub use crate::labs::cache::protocol::*;

    pub mod address {
        pub use crate::labs::cache::protocol::address::*;
        pub use crate::labs::cache::protocol::address::{
            MAX_LINES as MOST_LINES, MAX_WORDS as MOST_WORDS,
        };
    }

    pub mod event {
        pub use crate::labs::cache::protocol::event::CellLandmark as CellMark;
        pub use crate::labs::cache::protocol::event::*;
    }

    pub mod lease {
        pub use crate::labs::cache::protocol::lease::MAX_HOMES as MOST_HOMES;
        pub use crate::labs::cache::protocol::lease::*;
    }

    pub mod processor {
        pub use crate::labs::cache::protocol::processor::MAX_WAITING as MOST_WAITING;
        pub use crate::labs::cache::protocol::processor::*;
    }

    pub mod recency {
        pub use crate::labs::cache::protocol::recency::MAX_HELD as MOST_HELD;
        pub use crate::labs::cache::protocol::recency::*;
    }
}

pub mod detector {
    pub use crate::labs::detectors::protocol::*;

    pub mod membership {
        pub use crate::labs::detectors::protocol::membership::MAX_SCORE as MOST_SCORE;
        pub use crate::labs::detectors::protocol::membership::*;
    }
}

pub mod lock {
    pub use crate::labs::locks::protocol::*;

    pub mod client {
        pub use crate::labs::locks::protocol::client::*;
        pub use crate::labs::locks::protocol::client::{
            MAX_UNHEARD as MOST_UNHEARD, MAX_WAITING as MOST_WAITING,
        };
    }

    pub mod parcel {
        pub use crate::labs::locks::protocol::payload::Payload as Parcel;
        pub use crate::labs::locks::protocol::payload::*;
    }

    pub mod script {
        pub use crate::labs::locks::protocol::script::MAX_STEPS as MOST_STEPS;
        pub use crate::labs::locks::protocol::script::*;
    }

    pub mod steward {
        pub use crate::labs::locks::protocol::leader_task::LeaderTask as Steward;
        pub use crate::labs::locks::protocol::leader_task::*;
    }
}

pub(crate) mod scenario {
    pub use crate::scenario::{
        MAX_BOOKMARKS as MOST_BOOKMARKS, MAX_BRANCHES as MOST_BRANCHES,
        MAX_CAPTIONS as MOST_CAPTIONS, MAX_CHOICES as MOST_CHOICES, MAX_TAKEN as MOST_TAKEN,
    };

    pub(crate) mod breakpoint {
        pub use crate::scenario::breakpoint::MAX_CONDITIONS as MOST_CONDITIONS;
    }
}
