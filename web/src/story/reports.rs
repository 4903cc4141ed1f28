//! The reports of real outages.

use lockstep_core::scenario::Source;
use lockstep_core::scenario::gallery::{Incident, Story};

use crate::run::stories;

thread_local! {
    /// Each outage with its report. The stories are decoded only once.
    static INCIDENTS: Vec<(Story, Source)> = {
        let stories = Incident::ALL.into_iter().map(Story::Happened);
        stories.filter_map(|story| Some((story, stories::scenario(story).source?))).collect()
    };
}

/// Returns the report that a story models, if it is a real outage.
pub(crate) fn report(story: Story) -> Option<Source> {
    INCIDENTS.with(|all| Some(all.iter().find(|(other, _)| *other == story)?.1.clone()))
}
