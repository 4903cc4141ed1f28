//! Access to the settings and planted bugs of a configuration, for any protocol.

use crate::format::Constraint;
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::lab::{Choice, Lab, LabConfig};

impl LabConfig {
    /// Returns a lab's default configuration.
    #[must_use]
    pub fn default_of(lab: Lab) -> Self {
        lab.schema().default_config()
    }

    /// Tells whether this lab has the operation, bug, setting, instruction, decision, lie or place
    /// of a choice.
    #[must_use]
    pub fn has(&self, choice: &Choice) -> bool {
        let lab = self.lab();
        match choice {
            Choice::Operate { operation, .. } => lab.schema().has(self, operation),
            Choice::Plant { bug, .. } => AnyBug::numbered(*bug).is_none_or(|bug| bug.is_of(lab)),
            Choice::Set { setting, .. } => {
                AnySetting::numbered(*setting).is_none_or(|setting| setting.is_of(lab))
            }
            Choice::Instruct { .. } => lab.has_raft(),
            Choice::Overrule { decision, .. } => lab.decisions().contains(decision),
            Choice::Disk { .. } => lab.has_disks(),
            Choice::Twin { .. } | Choice::StopLying(_) | Choice::FireTwin { .. } => lab.can_lie(),
            Choice::Tamper { edit, .. } => lab.edits().contains(edit),
            Choice::AtPlace { place, .. } | Choice::Locate { place, .. } => {
                self.places.knows(place)
            }
            _ => true,
        }
    }

    /// Returns the value of a setting, or `None` if this lab has no such setting.
    #[must_use]
    pub fn setting(&self, setting: AnySetting) -> Option<u64> {
        match setting {
            AnySetting::Raft(setting) => self.lab().has_raft().then(|| self.features.get(setting)),
            own => self.lab().schema().setting(self, own),
        }
    }

    /// Sets a setting, if this lab has it.
    pub fn set(&mut self, setting: AnySetting, value: u64) {
        match setting {
            AnySetting::Raft(_) if !self.lab().has_raft() => {}
            AnySetting::Raft(setting) => self.features.set(setting, value),
            own => self.lab().schema().set(self, own, value),
        }
    }

    /// Lists the bugs that are planted from the start, in order.
    pub fn all_bugs(&self) -> impl Iterator<Item = AnyBug> {
        let raft = self.bugs.iter().copied().map(AnyBug::Raft);
        raft.chain(self.lab().schema().bugs(self))
    }

    /// Sorts the planted bugs.
    pub fn sort_bugs(&mut self) {
        self.bugs.sort_unstable();
        self.lab().schema().sort_bugs(self);
    }

    /// Appends a bug to those planted from the start. [`Self::sort_bugs`] restores their order.
    ///
    /// # Errors
    /// If the bug does not belong to this lab.
    pub fn plant(&mut self, bug: AnyBug) -> Result<(), Constraint> {
        match bug {
            AnyBug::Raft(_) if !self.lab().has_raft() => Err(Constraint::BelongToLab),
            AnyBug::Raft(bug) => {
                self.bugs.push(bug);
                Ok(())
            }
            own => self.lab().schema().plant(self, own),
        }
    }
}
