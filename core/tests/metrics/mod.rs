//! The recording and the export of metrics.

mod durations;
mod prometheus;
mod record;
