//! What is switched on and what is broken in a configuration, of any protocol.

use crate::format::Must;
use crate::lab::LabConfig;
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::lab::{Choice, Lab};

impl LabConfig {
    /// What a lab is where nothing else is said.
    #[must_use]
    pub fn usual(lab: Lab) -> Self {
        lab.setup().usual()
    }

    /// Whether what a choice is about is part of this lab.
    #[must_use]
    pub fn has(&self, choice: &Choice) -> bool {
        let lab = self.lab();
        match choice {
            Choice::Operate { operation, .. } => lab.setup().has(self, operation),
            Choice::Plant { bug, .. } => AnyBug::numbered(*bug).is_none_or(|bug| bug.is_of(lab)),
            Choice::Set { setting, .. } => {
                AnySetting::numbered(*setting).is_none_or(|setting| setting.is_of(lab))
            }
            Choice::Instruct { .. } => lab.has_raft(),
            _ => true,
        }
    }

    /// The number that a setting is set to; `None` if this lab has no such setting.
    #[must_use]
    pub fn setting(&self, setting: AnySetting) -> Option<u64> {
        match setting {
            AnySetting::Raft(setting) => self.lab().has_raft().then(|| self.features.get(setting)),
            own => self.lab().setup().setting(self, own),
        }
    }

    /// Sets a setting, if this lab has it.
    pub fn set(&mut self, setting: AnySetting, value: u64) {
        match setting {
            AnySetting::Raft(_) if !self.lab().has_raft() => {}
            AnySetting::Raft(setting) => self.features.set(setting, value),
            own => self.lab().setup().set(self, own, value),
        }
    }

    /// The bugs that are planted from the beginning, in order.
    pub fn all_bugs(&self) -> impl Iterator<Item = AnyBug> {
        let raft = self.bugs.iter().copied().map(AnyBug::Raft);
        raft.chain(self.lab().setup().bugs(self))
    }

    /// Puts the bugs in order.
    pub fn sort_bugs(&mut self) {
        self.bugs.sort_unstable();
        self.lab().setup().sort_bugs(self);
    }

    /// Plants a bug from the beginning, after those that are there; [`Self::sort_bugs`] puts them
    /// in order.
    ///
    /// # Errors
    /// If it is no bug of this lab.
    pub fn plant(&mut self, bug: AnyBug) -> Result<(), Must> {
        match bug {
            AnyBug::Raft(_) if !self.lab().has_raft() => Err(Must::BelongToLab),
            AnyBug::Raft(bug) => {
                self.bugs.push(bug);
                Ok(())
            }
            own => self.lab().setup().plant(self, own),
        }
    }
}
