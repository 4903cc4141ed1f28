//! Released paths under `lab`.

pub use crate::analysis::{compare, futures as odds, silence, switch, trail, walk};
pub use crate::lab::json_codec as spelling;
pub use crate::labs::{detectors, generals};

pub mod brokers {
    pub use crate::labs::brokers::*;

    pub mod config {
        pub use crate::labs::brokers::config::MAX_CLIENTS as MOST_CLIENTS;
        pub use crate::labs::brokers::config::*;
    }
}

pub mod cache {
    pub use crate::labs::cache::*;

    pub mod config {
        pub use crate::labs::cache::config::*;
        pub use crate::labs::cache::config::{
            MAX_HOMES as MOST_HOMES, MAX_ZIPF_HUNDREDTHS as MOST_ZIPF_HUNDREDTHS,
        };
    }
}

pub mod causality {
    pub use crate::analysis::causality::MAX_NODES as MOST_NODES;
    pub use crate::analysis::causality::*;
}

pub mod condition {
    pub use crate::analysis::condition::MAX_TIMES as MOST_TIMES;
    pub use crate::analysis::condition::*;

    pub mod search {
        pub use crate::analysis::condition::search::MAX_AHEAD as MOST_AHEAD;
        pub use crate::analysis::condition::search::*;
    }
}

pub mod landmark {
    pub use crate::analysis::landmark::OwnLandmark as OwnMark;
    pub use crate::analysis::landmark::*;
}

pub mod locks {
    pub use crate::labs::locks::operation_outcome as fate;
    pub use crate::labs::locks::*;

    pub mod config {
        pub use crate::labs::locks::config::*;
        pub use crate::labs::locks::config::{
            MAX_GROUPS as MOST_GROUPS, MAX_LOCKERS as MOST_LOCKERS, MAX_RESOURCES as MOST_RESOURCES,
        };
    }

    pub mod fields {
        pub use crate::labs::locks::fields::*;
        pub use crate::labs::locks::fields::{
            payload_fields as parcel_fields, payload_kind as parcel_kind,
        };
    }

    pub mod marks {
        pub use crate::labs::locks::landmarks::LockLandmark as LockMark;
        pub use crate::labs::locks::landmarks::*;
    }
}

pub(crate) mod machine {
    pub use crate::lab::machine::{
        LeaderTask as Steward, OwnLeaderTask as OwnSteward, Payload as Parcel,
        ProtocolAdapter as Guest,
    };

    pub(crate) mod carried {
        pub use crate::lab::machine::carried::LeaderTaskOf as StewardOf;
    }

    pub mod guest {
        pub use crate::lab::machine::adapter::ProtocolAdapter as Guest;
        pub use crate::lab::machine::adapter::*;
    }

    pub(crate) mod own {
        pub use crate::lab::machine::own::OwnLeaderTask as OwnSteward;
    }
}

pub mod raft {
    pub use crate::format::{ConfigProblem, Must};
    pub use crate::lab::LabConfig as RaftConfig;
    pub use crate::lab::cluster::{Rule, meter, rules, server, situation};
    pub use crate::lab::config::{Field, Preset, Unit, bounds, fields};
    pub use crate::lab::view::{kind, messages};
    pub use crate::labs::raft::*;
    pub use crate::registry::OwnConfig;

    pub mod config {
        pub use crate::lab::LabConfig as RaftConfig;
        pub use crate::lab::config::*;
        pub use crate::lab::config::{
            MAX_CLIENTS as MOST_CLIENTS, MAX_ENTRIES as MOST_ENTRIES,
            MAX_PRESET_ENTRIES as MOST_PRESET_ENTRIES,
        };
    }

    pub mod fate {
        pub use crate::labs::raft::operation_outcome::OperationOutcome as Fate;
        pub use crate::labs::raft::operation_outcome::*;
    }

    pub mod view {
        pub use crate::lab::LabView as RaftView;
        pub use crate::lab::view::*;
    }
}

pub mod registry {
    pub use crate::registry::OwnLandmark as OwnMark;
    pub use crate::registry::*;

    pub mod marks {
        pub use crate::registry::landmarks::OwnLandmark as OwnMark;
        pub use crate::registry::landmarks::*;
    }

    pub mod messages {
        pub use crate::registry::messages::Payload as Parcel;
        pub use crate::registry::messages::*;
    }
}

pub(crate) mod session {
    pub use crate::lab::session::{MAX_STEPS as MOST_STEPS, MAX_UNDER_WAY as MOST_UNDER_WAY};
}

pub mod sheet {
    pub use crate::analysis::timeline_data::TimelineData as Sheet;
    pub use crate::analysis::timeline_data::*;
}

pub mod system {
    pub use crate::labs::system::*;

    pub mod config {
        pub use crate::labs::system::config::MAX_LINES as MOST_LINES;
        pub use crate::labs::system::config::*;
    }
}

pub mod weather {
    pub use crate::lab::faults::*;
    pub use crate::lab::faults::{MAX_SEEDS as MOST_SEEDS, Violation as Conviction};
}

pub mod why {
    pub use crate::analysis::why::MAX_LINKS as MOST_LINKS;
    pub use crate::analysis::why::*;
}
