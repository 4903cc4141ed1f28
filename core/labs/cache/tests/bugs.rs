//! Which of the cache's bugs the tests of its plain protocol must find.

use lockstep_cache::protocol::bug::Bug;

/// Bugs that show only where there are leases.
const OF_LEASES: [Bug; 5] = [
    Bug::LeaseIgnored,
    Bug::ReclaimTooEarly,
    Bug::LossNotReported,
    Bug::WriteBackPostponed,
    Bug::LeaseNeverOver,
];

/// By these the copies stay coherent: the laboratory's checks ask for more.
const COHERENT: [Bug; 2] = [Bug::FlushNotAwaited, Bug::CapacityIgnored];

/// The bugs that break the protocol without leases.
pub(crate) fn of_plain_protocol() -> impl Iterator<Item = Bug> {
    Bug::ALL.into_iter().filter(|bug| !OF_LEASES.contains(bug) && !COHERENT.contains(bug))
}
