//! The store: durable memory behind the homes, which lets a line outlive its home.
//!
//! A *home* keeps the directory of a *shard*, a group of lines. If it fails, another home, the
//! *successor*, takes the shard over. Only the `system` lab has a store. The design is our own. It
//! combines leases (Gray and Cheriton, SOSP 1989) with output commit (Strom and Yemini, "Optimistic
//! recovery in distributed systems", 1985), and has five rules:
//!
//! 1. **Output commit.** A home holds back each message to a cache until the store has saved the
//!    state that the message depends on. So a write-back is acknowledged only once the store has
//!    it.
//! 2. **Home lease.** A home holds a lease from the store, of the same length as a cache's lease.
//!    Without that lease, the home sends nothing to a cache.
//! 3. **Takeover.** Before it moves the [shard](super::assignment) of a silent home, the store
//!    waits twice. First, that home's own lease must expire. Then every lease that the home may
//!    have granted to a cache must expire. No copy is in use by then, so the successor starts with
//!    an empty directory.
//! 4. **Return.** A cache whose session ends writes its modified lines back to the home, and sends
//!    its copies to the store. A *holder* is a cache that may have newer data than memory, such as
//!    the owner. If a holder returns its copy, the successor gets that copy.
//! 5. **Loss.** If a line has holders and none has returned a copy, the successor reports the line
//!    as possibly lost.
//!
//! A home has no disk. One that restarts is a new *incarnation* without shards, and its old shards
//! move by rule 3. The store models a database, so it loses no data in a crash. But while it is
//! down, no home can renew its lease. Without cache leases, shards never move.

mod message;
pub(super) mod uplink;

pub use message::{Holder, SavedLine, Stamp, StoreMessage};

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use super::address::{Line, Words};
use super::assignment::{Assignment, Seat};
use super::lease::{MAX_HOMES, patience_us, renewal_us};
use super::note::TraceEvent;
use super::outlet::Outlet;
use super::setting::SettingValues;
use super::setup::NodeConfig;

/// The longest interval between a home's lease renewals, and between the store's checks.
const MAX_PERIOD_US: u64 = 250 * MILLISECOND_US;

/// Returns the interval between a home's lease renewals, and between the store's checks.
fn period_us(features: &SettingValues) -> u64 {
    if features.lease_us == 0 { MAX_PERIOD_US } else { renewal_us(features).min(MAX_PERIOD_US) }
}

/// The bugs that can be planted in the store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Flaws {
    /// The store never moves a shard.
    pub never_moves: bool,
    /// The store moves a shard without waiting for the leases of caches.
    pub moves_early: bool,
}

/// The store's record of a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Contact {
    /// The last request, which the store answers again when it gives the home a shard.
    stamp: Stamp,
    assignment: Assignment,
    heard_us: u64,
    /// The start of the current period of contact with the home. A new period starts when the home
    /// restarts, or is silent for longer than the lease timeout.
    since_us: u64,
}

/// The store's record of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Shard {
    /// The incarnation of the home that has the shard.
    incarnation: u32,
    /// The version that was saved last.
    version: u64,
    /// The start of the shard's takeover timeout. Usually this is when the store last heard from
    /// the shard's home.
    silent_since_us: u64,
}

/// The store's record of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Entry {
    words: Words,
    holders: [Option<Holder>; 2],
    /// The copy that one of the holders has returned.
    returned: Option<(Holder, Words)>,
}

/// The store. Its times are on the node's steady (monotonic) clock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Store {
    setup: NodeConfig,
    flaws: Flaws,
    assignment: Assignment,
    shards: [Shard; MAX_HOMES],
    contacts: [Option<Contact>; MAX_HOMES],
    entries: Vec<Entry>,
    /// The time of the last check for silent homes, and the lease duration in force.
    checked: (u64, u64),
}

impl Store {
    /// Creates a store whose lines hold `memory`.
    #[must_use]
    pub fn new(setup: NodeConfig, memory: &[Words]) -> Self {
        Self {
            setup,
            flaws: Flaws::default(),
            assignment: Assignment::new(setup.placement),
            shards: [Shard { incarnation: 1, version: 0, silent_since_us: 0 }; MAX_HOMES],
            contacts: [None; MAX_HOMES],
            entries: memory.iter().map(|&words| Entry { words, ..Entry::default() }).collect(),
            checked: (0, setup.features.lease_us),
        }
    }

    /// Returns the store's identity and settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut NodeConfig {
        &mut self.setup
    }

    /// Plants these bugs, and removes the others.
    pub const fn set_flaws(&mut self, flaws: Flaws) {
        self.flaws = flaws;
    }

    /// Lists the saved contents of all lines.
    pub fn memory(&self) -> impl ExactSizeIterator<Item = Words> {
        self.entries.iter().map(|entry| entry.words)
    }

    /// Restarts every shard's takeover timeout, as if its home had just been heard.
    pub(super) fn restart_takeover_timeouts(&mut self, now_us: u64) {
        self.shards.iter_mut().for_each(|shard| shard.silent_since_us = now_us);
        self.checked = (now_us, self.setup.features.lease_us);
    }

    /// Handles a settings change. Restarts the takeover timeouts if running leases may have been
    /// extended: the lease duration has changed, or the store was paused (`slept`).
    pub(super) fn adjust(&mut self, slept: bool, now_us: u64) {
        if slept || self.checked.1 != self.setup.features.lease_us {
            self.restart_takeover_timeouts(now_us);
        }
    }

    /// Handles a message from a home or a cache.
    pub(super) fn receive(
        &mut self,
        from: NodeId,
        message: &StoreMessage,
        now_us: u64,
        outlet: &mut dyn Outlet,
    ) {
        match *message {
            StoreMessage::Save { stamp, assignment, ref lines } => {
                let contact = &mut self.contacts[self.setup.placement.place_of_home(from)];
                // The home has restarted since it sent this: drop the request.
                if contact.is_some_and(|known| known.stamp.incarnation > stamp.incarnation) {
                    return;
                }
                let patience_us = patience_us(&self.setup.features);
                let unbroken = contact.filter(|known| {
                    known.stamp.incarnation == stamp.incarnation
                        && now_us <= known.heard_us + patience_us
                });
                let since_us = unbroken.map_or(now_us, |known| known.since_us);
                *contact = Some(Contact { stamp, assignment, heard_us: now_us, since_us });
                self.save(from, stamp, lines, now_us);
                self.reply(from, outlet);
            }
            StoreMessage::Return { home, session, line, words } => {
                let (holder, entry) =
                    (Holder { cache: from, session }, &mut self.entries[line.index()]);
                // Keep the copy only if the home listed this cache as a holder: no other copy can
                // be newer than memory (rule 4).
                if self.assignment.home_of(line) == home && entry.holders.contains(&Some(holder)) {
                    entry.returned = Some((holder, words));
                }
            }
            StoreMessage::Saved { .. } => unreachable!("only the store sends `Saved`"),
        }
    }

    /// Tells whether this incarnation of `home` has `shard`.
    fn holds_shard(&self, shard: u8, home: NodeId, incarnation: u32) -> bool {
        self.assignment.seat(shard).home == home
            && self.shards[usize::from(shard)].incarnation == incarnation
    }

    /// Renews the lease of `home`, and saves the lines of its shards.
    fn save(&mut self, home: NodeId, stamp: Stamp, lines: &[SavedLine], now_us: u64) {
        for (shard, seat) in self.assignment.seats() {
            if !self.holds_shard(shard, home, stamp.incarnation) {
                continue;
            }
            let record = &mut self.shards[usize::from(shard)];
            record.silent_since_us = now_us;
            // A later version has overtaken this one: keep the later one.
            if stamp.version <= record.version {
                continue;
            }
            // The epoch counts the shard's moves. Ignore lines of an earlier epoch, because the
            // home sent them before it learned of the latest move.
            let is_current = |saved: &&SavedLine| {
                self.assignment.shard_of(saved.line) == shard && saved.epoch == seat.epoch
            };
            for &SavedLine { line, words, holders, .. } in lines.iter().filter(is_current) {
                let entry = &mut self.entries[line.index()];
                let returned = entry.returned.filter(|(by, _)| holders.contains(&Some(*by)));
                *entry = Entry { words, holders, returned };
                record.version = stamp.version;
            }
        }
    }

    /// Answers the last request of `home`, with the lines of the shards that it does not have yet.
    fn reply(&self, home: NodeId, outlet: &mut dyn Outlet) {
        let Some(contact) = self.contacts[self.setup.placement.place_of_home(home)] else { return };
        let inherited = |(line, entry): (Line, &Entry)| {
            let shard = self.assignment.shard_of(line);
            let epoch = self.assignment.seat(shard).epoch;
            let is_new = self.holds_shard(shard, home, contact.stamp.incarnation)
                && contact.assignment.seat(shard).epoch < epoch;
            is_new.then_some(SavedLine { line, epoch, words: entry.words, holders: entry.holders })
        };
        let lines = (0..).map(Line).zip(&self.entries).filter_map(inherited).collect();
        let (stamp, assignment) = (contact.stamp, self.assignment);
        outlet.send_unlinked(home, StoreMessage::Saved { stamp, assignment, lines });
    }

    /// Moves the shards of homes that have been silent for too long. Returns the time until the
    /// next call.
    pub(super) fn check_homes(&mut self, now_us: u64, outlet: &mut dyn Outlet) -> u64 {
        let features = self.setup.features;
        // This check is late, so the store was paused. It could not hear the homes meanwhile, so
        // their silence does not mean that they have failed.
        if now_us > self.checked.0 + 2 * period_us(&features) {
            self.restart_takeover_timeouts(now_us);
        }
        self.checked.0 = now_us;
        // Wait for the home's lease, then for the caches' leases (rule 3), and then until the
        // caches have noticed and returned their copies (rule 4).
        let wait_us = match self.flaws.moves_early {
            true => features.lease_us / 2,
            false => 2 * patience_us(&features) + renewal_us(&features),
        };
        let may_move = self.setup.variant().leases && !self.flaws.never_moves;
        let mut next_us = period_us(&features);
        for (shard, _) in self.assignment.seats().filter(|_| may_move) {
            let due_us = self.shards[usize::from(shard)].silent_since_us + wait_us;
            if now_us < due_us {
                next_us = next_us.min(due_us - now_us);
            } else if let Some((home, incarnation)) = self.successor(now_us) {
                self.move_shard(shard, home, incarnation, now_us, outlet);
            }
        }
        next_us
    }

    /// Chooses the living home with the fewest shards, and returns it with its incarnation.
    ///
    /// A home counts as living if the store has heard from it within the last half lease. The two
    /// must also have been in contact for at least half a lease. This second condition matters
    /// after the store was cut off: without it, the first home to get through would get all the
    /// shards.
    fn successor(&self, now_us: u64) -> Option<(NodeId, u32)> {
        let half_us = self.setup.features.lease_us / 2;
        let living =
            self.setup.placement.homes().zip(self.contacts).filter_map(|(home, contact)| {
                let Contact { stamp, heard_us, since_us, .. } = contact?;
                let is_living = now_us <= heard_us + half_us && since_us + half_us <= heard_us;
                is_living.then_some((home, stamp.incarnation))
            });
        living.min_by_key(|&(home, incarnation)| {
            let seats = self.assignment.seats();
            seats.filter(|(shard, _)| self.holds_shard(*shard, home, incarnation)).count()
        })
    }

    fn move_shard(
        &mut self,
        shard: u8,
        home: NodeId,
        incarnation: u32,
        now_us: u64,
        outlet: &mut dyn Outlet,
    ) {
        let before = self.assignment.seat(shard);
        self.assignment.learn(shard, Seat { home, epoch: before.epoch + 1 });
        self.shards[usize::from(shard)] =
            Shard { incarnation, version: 0, silent_since_us: now_us };
        for (line, entry) in (0..).map(Line).zip(&mut self.entries) {
            if self.assignment.shard_of(line) != shard {
                continue;
            }
            // A returned copy is the newest data, and nothing is lost (rule 4).
            if let Some((_, words)) = entry.returned {
                *entry = Entry { words, ..Entry::default() };
            }
            outlet.trace(TraceEvent::HomeMoved { line, from: before.home, to: home });
        }
        self.reply(home, outlet);
    }
}
