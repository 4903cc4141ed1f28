//! The mapping from the selected line's state to the colour of a cache's or home's lane.

use lockstep_framework::check::LaneState;

use crate::protocol::state::{CacheState, DirectoryState};

impl From<CacheState> for LaneState {
    fn from(state: CacheState) -> Self {
        use CacheState::{
            E, EI_A, I, II_A, IM_A, IM_AD, IS_D, IS_D_I, M, MI_A, S, SI_A, SM_A, SM_AD,
        };
        match state {
            I => Self::Invalid,
            S => Self::Shared,
            E => Self::Exclusive,
            M => Self::Modified,
            IS_D | IS_D_I => Self::AwaitingCopy,
            IM_AD | IM_A | SM_AD | SM_A => Self::AwaitingWrite,
            MI_A | EI_A | SI_A | II_A => Self::GivingUp,
        }
    }
}

impl From<DirectoryState> for LaneState {
    fn from(state: DirectoryState) -> Self {
        match state {
            DirectoryState::I => Self::Invalid,
            DirectoryState::S => Self::Shared,
            DirectoryState::E => Self::Exclusive,
            DirectoryState::M => Self::Modified,
            DirectoryState::S_D => Self::AwaitingCopy,
        }
    }
}
