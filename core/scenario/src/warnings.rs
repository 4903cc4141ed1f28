//! Finds the conditions, queries, settings and changes of bugs in a scenario that cannot be meant.
//!
//! Typed on the command line or in the page, they are refused. A file or a link that holds one
//! still opens, and the reader is warned.

use lockstep_framework::analysis::condition::scope::Scope;
use lockstep_framework::analysis::condition::{Fact, Relation};
use lockstep_framework::analysis::message_clocks::ClockQuery;
use lockstep_framework::lab::numbered::AnyBug;
use lockstep_framework::lab::{Choice, Names};

use super::{Answer, Caption, ErrorKind, InputError, Scenario};

impl Scenario {
    /// Returns the scope in which conditions on any of its branches are read.
    #[must_use]
    pub fn scope(&self) -> Scope<'_> {
        let of_branches = self.branches.iter().flat_map(|branch| &branch.choices);
        Scope::new(&self.config, self.choices.iter().chain(of_branches))
    }

    /// Lists what cannot be meant in its settings, breakpoints, captions and choices. The lab must
    /// be loaded.
    #[must_use]
    pub fn warnings(&self) -> Vec<InputError> {
        let (scope, names) = (self.scope(), self.config.names());
        let mut warnings = self.futile_settings();
        for (place, condition) in self.breakpoints.iter().enumerate() {
            let problem = scope.condition(&condition.text(names)).err();
            warnings.extend(problem.map(|it| it.within(format!("breakpoints[{place}]"))));
        }
        for (place, caption) in self.captions.iter().enumerate() {
            for (field, problem) in of_caption(&scope, names, caption) {
                warnings.push(problem.within(format!("captions[{place}].{field}")));
            }
        }
        let mut planted: Vec<u16> = self.config.all_bugs().map(AnyBug::number).collect();
        for (place, (_, choice)) in self.choices.iter().enumerate() {
            let Choice::Plant { bug, planted: is_wanted } = *choice else { continue };
            if planted.contains(&bug) == is_wanted {
                warnings.push(InputError::new(format!("choices[{place}]"), ErrorKind::AlreadySo));
            }
            planted.retain(|other| *other != bug);
            planted.extend(is_wanted.then_some(bug));
        }
        warnings
    }

    /// Lists the values of a declared lab's settings that have no effect in this configuration.
    fn futile_settings(&self) -> Vec<InputError> {
        let Some((own, manifest)) = self.config.declared().zip(self.config.lab().manifest()) else {
            return Vec::new();
        };
        let futile =
            |index, value| (manifest.futile_setting)(index, value, self.config.names(), own);
        let initial = manifest.settings.iter().zip(&own.settings).enumerate();
        let initial = initial.filter_map(|(index, (row, value))| {
            let wrong = futile(index, *value)?;
            Some(InputError::new(format!("config.features.{}", row.name), wrong))
        });
        let later = self.choices.iter().enumerate().filter_map(|(place, (_, choice))| {
            let Choice::Set { setting, value } = *choice else { return None };
            let index = manifest.all_settings().position(|it| it.number() == setting)?;
            let wrong = futile(index, value)?;
            Some(InputError::new(format!("choices[{place}]"), wrong))
        });
        initial.chain(later).collect()
    }
}

/// Lists the problems of a caption, each with its field.
fn of_caption(
    scope: &Scope<'_>,
    names: Names,
    caption: &Caption,
) -> Vec<(&'static str, InputError)> {
    let asked = caption.ask.iter().map(|question| match &question.answer {
        Answer::Run(query) => ("ask", scope.check_query(query)),
        Answer::Possible(query) => ("possible", scope.check_query(query)),
        Answer::Decided(goal) => ("decided", scope.outcome(goal).map(drop)),
        Answer::Written { .. } => ("answers", Ok(())),
    });
    // A query about logical clocks is checked in full when the caption is read.
    let of_lab =
        caption.expect.iter().filter(|(query, _)| ClockQuery::read(names, query).is_none());
    let expected = of_lab.map(|(query, answer)| {
        let fact = Fact { query: query.clone(), relation: Relation::Is, answer: answer.clone() };
        ("expect", scope.check_fact(&fact, true))
    });
    asked.chain(expected).filter_map(|(field, checked)| Some((field, checked.err()?))).collect()
}
