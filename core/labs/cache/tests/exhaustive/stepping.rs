//! Stepping from state to state finds what the search finds.

use std::collections::BTreeSet;

use lockstep_cache::checks::exhaustive::{Cells, Model, State, explore};
use lockstep_cache::protocol::setting::SettingValues;

#[test]
fn stepping_from_state_to_state_finds_what_the_search_finds() {
    let features = SettingValues::default();
    for model in [Model::of(features), Model::on_bus(features), Model::with_failures(features, 1)] {
        let model = Model { caches: 2, replacements: false, ..model };
        let report = explore(&model, u32::MAX);
        assert_eq!(report.violation, None);
        let initial = State::initial(&model);
        assert_eq!(initial, State::initial(&model));
        let mut seen = BTreeSet::from([model.fingerprint(&initial)]);
        let (mut open, mut actions) = (vec![initial], Vec::new());
        let (mut transitions, mut cells) = (0, Cells::default());
        while let Some(state) = open.pop() {
            assert_eq!(state.violation(), None);
            actions.clear();
            model.actions(&state, &mut actions);
            for action in &actions {
                transitions += 1;
                let next = model.next(&state, *action, &mut cells);
                if seen.insert(model.fingerprint(&next)) {
                    open.push(next);
                }
            }
        }
        assert_eq!((seen.len(), transitions), (report.states as usize, report.transitions));
        assert_eq!(cells, report.cells);
    }
}
