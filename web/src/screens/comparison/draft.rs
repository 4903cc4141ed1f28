//! The script in the editor, before validation. Rows keep the order in which they were added, and
//! numbers are kept as typed.

use lockstep_core::comparison::{
    Comparison, DURATION_US, Fault, MAX_FAULTS, SLOWDOWN_US, Script, Target,
};
use lockstep_core::scenario::InputError;
use lockstep_core::scenario::text::{scaled, unscaled};
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};

/// The number of decimals that gives a microsecond's precision, in seconds and in milliseconds.
const SECONDS: u32 = 6;
const MILLISECONDS: u32 = 3;
/// The gap before a newly added fault, and between that fault and the end of the run.
const SPACING_US: u64 = 2 * SECOND_US;
const DEFAULT_SLOWDOWN_US: u64 = 100 * MILLISECOND_US;

/// A [`Fault`] without its targets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants are those of `Fault`")]
pub enum Kind {
    Crash,
    Restart,
    Pause,
    Resume,
    Cut,
    Partition,
    SlowServer,
    SlowLink,
    Heal,
    Lie,
    StopLying,
}

/// A change in the editor. The first `usize` of a variant is the index of a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    Machines(u8),
    /// Set the duration, in seconds.
    Duration(String),
    Add,
    Remove(usize),
    /// Set a row's time, in seconds.
    At(usize, String),
    Kind(usize, Kind),
    /// Choose a row's first or second target.
    Target(usize, usize, Target),
    /// Add a target to a group of a row's partition, or remove it.
    Toggle(usize, usize, Target),
    /// Set a row's slowdown, in milliseconds.
    By(usize, String),
}

/// The editor's contents.
#[derive(Clone, Debug)]
pub(super) struct Draft {
    pub(super) machines: u8,
    pub(super) duration: String,
    pub(super) rows: Vec<Row>,
    /// The reason why the draft cannot be run.
    pub(super) mistake: Option<Mistake>,
}

/// One fault in the editor.
#[derive(Clone, Debug)]
pub(super) struct Row {
    /// A unique key for Yew.
    pub(super) key: usize,
    pub(super) at: String,
    pub(super) kind: Kind,
    /// The groups of a partition. Any other fault has its targets in one group.
    pub(super) groups: Vec<Vec<Target>>,
    pub(super) by: String,
}

/// The first error in a draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mistake {
    Duration,
    /// A row's time is not a number, or is not before the given end of the run.
    At(usize, u64),
    By(usize),
    /// The core refuses a row, or the whole script.
    Refused(Option<usize>, InputError),
}

impl Kind {
    pub(super) const ALL: [Self; 11] = [
        Self::Crash,
        Self::Restart,
        Self::Pause,
        Self::Resume,
        Self::Cut,
        Self::Partition,
        Self::SlowServer,
        Self::SlowLink,
        Self::Heal,
        Self::Lie,
        Self::StopLying,
    ];

    pub(super) const fn of(fault: &Fault) -> Self {
        match fault {
            Fault::Crash(_) => Self::Crash,
            Fault::Restart(_) => Self::Restart,
            Fault::Pause(_) => Self::Pause,
            Fault::Resume(_) => Self::Resume,
            Fault::Cut(_) => Self::Cut,
            Fault::Partition(_) => Self::Partition,
            Fault::SlowServer(..) => Self::SlowServer,
            Fault::SlowLink(..) => Self::SlowLink,
            Fault::Heal => Self::Heal,
            Fault::Lie(_) => Self::Lie,
            Fault::StopLying(_) => Self::StopLying,
        }
    }

    /// Tells whether this kind ends a fault.
    pub(super) const fn is_repair(self) -> bool {
        matches!(self, Self::Restart | Self::Resume | Self::Heal | Self::StopLying)
    }

    pub(super) const fn is_slowdown(self) -> bool {
        matches!(self, Self::SlowServer | Self::SlowLink)
    }

    fn default_targets(self) -> Vec<Target> {
        match self {
            Self::Crash | Self::Pause => vec![Target::Follower],
            Self::Partition | Self::SlowServer | Self::Lie => vec![Target::Leader],
            Self::Restart | Self::Resume | Self::StopLying => vec![Target::All],
            Self::Cut | Self::SlowLink => vec![Target::Leader, Target::Follower],
            Self::Heal => Vec::new(),
        }
    }
}

impl Row {
    fn of(key: usize, at_us: u64, fault: &Fault) -> Self {
        let groups = match fault {
            Fault::Partition(groups) => groups.clone(),
            _ => vec![fault.targets()],
        };
        let by_us = match fault {
            Fault::SlowServer(_, by_us) | Fault::SlowLink(_, by_us) => *by_us,
            _ => DEFAULT_SLOWDOWN_US,
        };
        let (at, by) = (unscaled(at_us, SECONDS), unscaled(by_us, MILLISECONDS));
        Self { key, at, kind: Kind::of(fault), groups, by }
    }

    /// Builds the fault, with `by_us` if it is a slowdown.
    fn fault(&self, by_us: u64) -> Fault {
        let targets = &self.groups[0];
        match self.kind {
            Kind::Crash => Fault::Crash(targets[0]),
            Kind::Restart => Fault::Restart(targets[0]),
            Kind::Pause => Fault::Pause(targets[0]),
            Kind::Resume => Fault::Resume(targets[0]),
            Kind::Cut => Fault::Cut([targets[0], targets[1]]),
            Kind::Partition => Fault::Partition(self.groups.clone()),
            Kind::SlowServer => Fault::SlowServer(targets[0], by_us),
            Kind::SlowLink => Fault::SlowLink([targets[0], targets[1]], by_us),
            Kind::Heal => Fault::Heal,
            Kind::Lie => Fault::Lie(targets[0]),
            Kind::StopLying => Fault::StopLying(targets[0]),
        }
    }

    /// Lists the targets to choose from, including any chosen server that no longer exists.
    pub(super) fn choices(&self, machines: u8) -> Vec<Target> {
        let mut choices = self.fault(DEFAULT_SLOWDOWN_US).allowed_targets(machines);
        for target in self.groups.iter().flatten() {
            if !choices.contains(target) {
                choices.push(*target);
            }
        }
        choices
    }

    fn at_us(&self) -> Option<u64> {
        number(&self.at, SECONDS)
    }
}

/// Reads a number with a decimal point or comma.
fn number(text: &str, decimals: u32) -> Option<u64> {
    scaled(&text.trim().replace(',', "."), decimals)
}

fn bounded(text: &str, decimals: u32, bounds: Bounds) -> Option<u64> {
    number(text, decimals).filter(|number| bounds.contains(*number))
}

impl Draft {
    pub(super) fn of(script: &Script) -> Self {
        let rows = script.faults.iter().enumerate();
        Self {
            machines: script.machines,
            duration: unscaled(script.duration_us, SECONDS),
            rows: rows.map(|(key, (at_us, fault))| Row::of(key, *at_us, fault)).collect(),
            mistake: None,
        }
    }

    /// Applies a change. Returns `None` if its row or target no longer exists.
    pub(super) fn edit(&mut self, edit: Edit) -> Option<()> {
        match edit {
            Edit::Machines(machines) => self.machines = machines,
            Edit::Duration(text) => self.duration = text,
            Edit::Add => self.add(),
            Edit::Remove(row) => drop((row < self.rows.len()).then(|| self.rows.remove(row))?),
            Edit::At(row, text) => self.rows.get_mut(row)?.at = text,
            Edit::By(row, text) => self.rows.get_mut(row)?.by = text,
            Edit::Kind(row, kind) => {
                let row = self.rows.get_mut(row)?;
                (row.kind, row.groups) = (kind, vec![kind.default_targets()]);
            }
            Edit::Target(row, end, target) => {
                *self.rows.get_mut(row)?.groups[0].get_mut(end)? = target;
            }
            Edit::Toggle(row, group, target) => {
                let row = self.rows.get_mut(row).filter(|row| row.kind == Kind::Partition)?;
                let group = row.groups.get_mut(group)?;
                if group.contains(&target) {
                    group.retain(|other| *other != target);
                } else {
                    group.push(target);
                }
            }
        }
        Some(())
    }

    pub(super) const fn is_full(&self) -> bool {
        self.rows.len() >= MAX_FAULTS
    }

    /// Adds a crash after the last fault, and lengthens the run so that its effect shows.
    fn add(&mut self) {
        let last_us = self.rows.iter().filter_map(Row::at_us).max().unwrap_or(0);
        let at_us = last_us.saturating_add(SPACING_US).min(DURATION_US.high - SECOND_US);
        let end_us = (at_us + SPACING_US).min(DURATION_US.high);
        if number(&self.duration, SECONDS).is_some_and(|duration_us| duration_us < end_us) {
            self.duration = unscaled(end_us, SECONDS);
        }
        let key = self.rows.last().map_or(0, |row| row.key + 1);
        self.rows.push(Row::of(key, at_us, &Fault::Crash(Target::Follower)));
    }

    /// Lists the row indexes in the order of the script's faults, which is by time.
    pub(super) fn order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.rows.len()).collect();
        order.sort_unstable_by_key(|row| (self.rows[*row].at_us(), *row));
        order
    }

    /// Runs the draft. Returns `None` if it has the machines, duration and faults of `before`.
    pub(super) fn run(&self, before: &Script) -> Result<Option<Comparison>, Mistake> {
        let duration_us = bounded(&self.duration, SECONDS, DURATION_US).ok_or(Mistake::Duration)?;
        let timed = |index: &usize| {
            let row = &self.rows[*index];
            let at_us = bounded(&row.at, SECONDS, Bounds::new(0, duration_us - MILLISECOND_US));
            let by_us = match bounded(&row.by, MILLISECONDS, SLOWDOWN_US) {
                None if row.kind.is_slowdown() => return Err(Mistake::By(*index)),
                by_us => by_us.unwrap_or_default(),
            };
            Ok((at_us.ok_or(Mistake::At(*index, duration_us))?, row.fault(by_us)))
        };
        let order = self.order();
        let faults: Vec<(u64, Fault)> = order.iter().map(timed).collect::<Result<_, _>>()?;
        let (machines, seed) = (self.machines, before.seed);
        if (machines, duration_us, &faults) == (before.machines, before.duration_us, &before.faults)
        {
            return Ok(None);
        }
        // Drop the question and the captions, which describe the old faults.
        let script = Script { machines, duration_us, seed, faults, ..Script::default() };
        script.run().map(Some).map_err(|problem| {
            let is_named = |fault: &usize| problem.place.starts_with(&format!("faults[{fault}]"));
            Mistake::Refused((0..order.len()).find(is_named).map(|fault| order[fault]), problem)
        })
    }
}

impl Mistake {
    /// Returns the index of the row with the error, if the error is in a row.
    pub(super) const fn row(&self) -> Option<usize> {
        match *self {
            Self::Duration => None,
            Self::At(row, _) | Self::By(row) => Some(row),
            Self::Refused(row, _) => row,
        }
    }
}
