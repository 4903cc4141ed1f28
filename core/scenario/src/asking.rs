//! What captions ask, and what they take for granted: see [`lockstep_framework::lab::query`].

use lockstep_framework::analysis::message_clocks::ClockQuery;
use lockstep_framework::lab::query::{LONGEST_QUERY, topic};
use lockstep_framework::lab::{Lab, Names, Session};
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;

use super::breakpoint::read_outcome;
use super::{
    Answer, Caption, Constraint, ErrorKind, Expectations, InputError, Origin, Question, Scenario,
    check_length,
};

/// A caption that says something else than the run does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Untrue {
    /// The place of the caption.
    pub caption: usize,
    /// What it speaks of.
    pub query: String,
    /// What it takes for granted.
    pub said: String,
    /// What the run says.
    pub found: String,
}

impl Scenario {
    pub(super) fn check_queries(&self, path: &str, caption: &Caption) -> Result<(), InputError> {
        let (lab, names) = (self.config.lab(), self.config.names());
        let asked = caption.ask.iter().filter_map(Question::query);
        let asked = asked.map(|query| ("ask", query, true));
        let granted = caption.expect.iter().map(|(query, _)| ("expect", query, false));
        let possible = match caption.ask.as_ref().map(|question| &question.answer) {
            Some(Answer::Possible(query)) => Some(("possible", query, false)),
            Some(Answer::Decided(goal)) => {
                let path = format!("{path}.decided");
                check_length(&path, goal, LONGEST_QUERY)?;
                read_outcome(&path, goal, lab, names)?;
                None
            }
            _ => None,
        };
        for (field, query, guessed) in asked.chain(granted).chain(possible) {
            let path = format!("{path}.{field}");
            check_length(&path, query, LONGEST_QUERY)?;
            let known = match field {
                "expect" => check_expected(lab, names, query),
                _ => topic(lab, names, query, guessed).map(drop),
            };
            known.map_err(|(wrong, forms)| InputError::new(path, wrong).instead(forms))?;
        }
        let path = format!("{path}.expect");
        caption.expect.iter().try_for_each(|(_, said)| check_length(&path, said, LONGEST_QUERY))?;
        if !caption.expect.is_sorted_by(|(one, _), (other, _)| one < other) {
            return Err(InputError::new(path, ErrorKind::OutOfBounds(Constraint::NameEachOnce)));
        }
        Ok(())
    }

    /// What captions take for granted, and the run does not do. On the first branch, that is looked
    /// at up to a moment.
    #[must_use]
    pub fn untrue(&self, end: Moment) -> Vec<Untrue> {
        self.untrue_as(Origin::File, end)
    }

    /// Does the same as [`Self::untrue`] for a scenario of a given origin.
    #[must_use]
    pub fn untrue_as(&self, origin: Origin, end: Moment) -> Vec<Untrue> {
        let mut untrue = Vec::new();
        let mut session = Self { cursor: None, ..self.clone() }.open();
        let is_told = |said: &Caption| said.branch > 0 || said.at <= end;
        let told = self.captions.iter().enumerate();
        for (caption, said) in told.filter(|(_, said)| !said.expect.is_empty() && is_told(said)) {
            session.switch(said.branch);
            session.go(Goal::Moment(said.at));
            for (query, said) in &said.expect {
                if let Some(found) = contradiction(&session, origin, query, said) {
                    let (query, said) = (query.clone(), said.clone());
                    untrue.push(Untrue { caption, query, said, found });
                }
            }
        }
        untrue
    }
}

/// Checks a query in a caption's `expect`, which may also be about logical clocks. The error lists
/// the valid forms.
pub(super) fn check_expected(
    lab: Lab,
    names: Names,
    query: &str,
) -> Result<(), (ErrorKind, Vec<String>)> {
    if ClockQuery::read(names, query).is_some() {
        return Ok(());
    }
    topic(lab, names, query, false).map(drop).map_err(|(wrong, forms)| {
        let is_meant = |form: &&str| form.split(' ').next() == query.split(' ').next();
        let of_clocks = ClockQuery::FORMS.into_iter().find(is_meant);
        (wrong, of_clocks.map_or(forms, |form| vec![form.to_owned()]))
    })
}

/// Evaluates a query in a caption's `expect` at the session's cursor.
#[must_use]
pub fn caption_answer(session: &Session, query: &str) -> String {
    let of_clocks = ClockQuery::read(session.names(), query);
    of_clocks.map_or_else(|| session.answer(query), |query| query.answer(session))
}

/// Returns the answer to `query` at the session's cursor if it contradicts what a caption `said`.
/// The verdict of a check that has changed since the run's release contradicts nothing.
#[must_use]
pub fn contradiction(session: &Session, origin: Origin, query: &str, said: &str) -> Option<String> {
    if let Some(query) = ClockQuery::read(session.names(), query) {
        return Some(query.answer(session)).filter(|found| found != said);
    }
    let agrees = session.confirms(query, said)
        || Expectations::of_captions(session, origin).excuses_caption(session, query, said);
    (!agrees).then(|| session.answer(query))
}
