//! Parts of the labs that have no folder of their own here.

mod code_entries;
mod code_names;
mod detector_sweep;
mod generals;
mod members;
mod raft_bug_areas;
