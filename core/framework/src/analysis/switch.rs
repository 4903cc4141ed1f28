//! Same seed, one switch: the same run, but for one setting.
//!
//! A setting can be changed in the middle of a run, by a choice. Made at the very beginning, that
//! choice makes another branch of the same run: the same seed, the same interventions at the same
//! moments, and one thing set otherwise. What came of it is what a comparison of the two branches
//! tells.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;

use crate::lab::machine::AnyStateMachine;
use crate::lab::numbered::AnySetting;
use crate::lab::{Choice, Session};
use crate::raft::server::Server;
use crate::raft::setting::SettingValues;
use crate::raft::state_machine::OWN;

impl Session {
    /// Who is asked how things are set, where there is Raft: every node is told of a change, so any
    /// server knows.
    fn first_server(&self) -> Option<&Server<AnyStateMachine>> {
        self.history().run().world.node(NodeId(0)).process.server()
    }

    /// What is switched on in Raft at the cursor; where there is no Raft, what it begins with.
    #[must_use]
    pub fn features(&self) -> SettingValues {
        let server = self.first_server();
        server.map_or(self.config().features, |server| server.settings().features)
    }

    /// The number that a setting is set to at the cursor; `None` if this lab has no such setting.
    #[must_use]
    pub fn setting(&self, setting: AnySetting) -> Option<u64> {
        match setting {
            AnySetting::Raft(setting) => {
                Some(self.first_server()?.settings().features.get(setting))
            }
            own => {
                let process = &self.history().run().world.node(NodeId(0)).process;
                let of_party = process.actor().and_then(|party| party.setting(own.number()));
                of_party.or_else(|| process.server()?.leader_task().setting(own.number() - OWN))
            }
        }
    }

    /// Grows a branch from the beginning of the current one that differs in one setting only, and
    /// gives its number. The cursor stays.
    pub fn grow_with(&mut self, setting: AnySetting, value: u64) -> usize {
        let number = setting.number();
        let set = Choice::Set { setting: number, value };
        // What was set at the beginning gives way.
        let stays = |at: &Moment, choice: &Choice| {
            at.time_us > 0 || !matches!(choice, Choice::Set { setting, .. } if *setting == number)
        };
        // At the time of the beginning, one step more has been taken.
        let later = |at: Moment| {
            let taken = at.taken.saturating_add(1);
            if at.time_us == 0 { Moment { taken, ..at } } else { at }
        };
        let current = self.current_branch();
        let line = &self.history().branches()[current];
        let (mut choices, mut by_hand) = (vec![(Moment::START, set)], vec![0]);
        for (place, (at, choice)) in line.choices.iter().enumerate() {
            if stays(at, choice) {
                by_hand.extend(line.is_by_hand(place).then_some(choices.len()));
                choices.push((later(*at), choice.clone()));
            }
        }
        self.grow(current, Moment::START, choices);
        let grown = self.branches().len() - 1;
        self.mark_by_hand(grown, &by_hand);
        grown
    }
}
