//! The legend of a story's lanes: the name of each colour so far.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::session::Lane;
use yew::prelude::*;

use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::ui::icons::state_class;
use crate::shared::words::{Language, words};

/// The number of bands that are read of each lane, so that a frame's cost does not grow with the
/// run.
const MAX_BANDS: usize = 200;

/// Returns the states that the lanes have been in before `now_us`, except those that only say what
/// kind of node a lane belongs to.
fn states_seen(lanes: &[Lane<'_>], now_us: u64) -> Vec<LaneState> {
    let mut is_seen = LaneState::ALL.map(|_| false);
    for lane in lanes {
        let past = &lane.bands[..lane.bands.partition_point(|band| band.from_us < now_us)];
        for band in past.iter().rev().take(MAX_BANDS) {
            is_seen[Lane::state(band) as usize] = true;
        }
    }
    let is_named = |state: &LaneState| !matches!(state, LaneState::Client | LaneState::Serving);
    // Raft's roles come last, because the picture names them too.
    let seen = LaneState::ALL.into_iter().filter(|state| is_seen[*state as usize]).filter(is_named);
    let (roles, mut others): (Vec<_>, Vec<_>) = seen.partition(|state| {
        use LaneState::{Candidate, Follower, Leader, PreCandidate};
        matches!(state, Follower | PreCandidate | Candidate | Leader)
    });
    others.extend(roles);
    others
}

/// Draws the legend. It names no state that lies ahead, which could answer an open question.
pub(crate) fn legend(run: &Run, language: Language) -> Html {
    let lanes = run.session.lanes(run.focus.line);
    let mut states = states_seen(&lanes, run.scene.moment.time_us);
    // A pre-candidate has the colour of a candidate.
    if states.contains(&LaneState::Candidate) {
        states.retain(|state| *state != LaneState::PreCandidate);
    }
    // A phone has room for two lines. Below another protocol, Raft matters only by its leader.
    if run.scene.layout.form == Form::Narrow
        && run.scene.lab != Lab::Raft
        && run.scene.lab.has_raft()
    {
        use LaneState::{Candidate, Follower, PreCandidate};
        states.retain(|state| !matches!(state, Follower | PreCandidate | Candidate));
    }
    let entry = |state: LaneState| {
        let class = classes!("stretch", state_class(state));
        html! {
            <span key={state as usize}>
                <svg><path {class} d="M0 4H14" stroke-width="8" /></svg>
                { words(run.scene.lab).lane_state(language, state) }
            </span>
        }
    };
    html! {
        <p class="lane-legend" aria-hidden="true">
            <span>{ for states.into_iter().map(entry) }</span>
        </p>
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::{LabConfig, Session};
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;

    #[test]
    fn the_legend_names_only_the_states_before_the_cursor() {
        let config = LabConfig { servers: 3, clients: 1, ..LabConfig::default() };
        let mut session = Session::open(&config, 7, Vec::new());
        session.go(Goal::Moment(Moment::after(1_000_000)));
        let lanes = session.lanes(0);
        assert_eq!(states_seen(&lanes, 1_000), [LaneState::Follower]);
        let all = states_seen(&lanes, 1_000_000);
        assert!(all.len() == 3 && all.contains(&LaneState::Leader), "{all:?}");
    }
}
