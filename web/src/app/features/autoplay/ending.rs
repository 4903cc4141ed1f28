//! The moment at which a move ends, on every screen that plays it.

use lockstep_core::lab::view::OutcomeView;
use lockstep_core::lab::{LabView, Session};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};

use super::{find_last_move, is_on, scout};
use crate::app::model::Model;
use crate::labs::play::answer_at;
use crate::screens::story::update::STRETCH_US;
use crate::shared::run::Run;
use crate::shared::run::player::way::{End, Search};
use crate::shared::words::Language;

/// The time for which a move plays if its lab has no answer to it. It covers an election.
const UNANSWERED_US: u64 = 500_000;

/// Finds the end of the move that has just been made. The laboratory plays it to its result. A
/// story plays at least one stretch, because it has no free play to follow. In a chapter's task,
/// time stands still between moves, so it also plays on until no client waits and each key applies
/// again.
pub(crate) fn end_of_move(model: &mut Model) -> End {
    find_last_move(model);
    let (run, now) = (&model.run, model.run.session.moment());
    let result =
        if is_on(model) { find_result(run, Search::from(now), None) } else { End::at(now) };
    let Some(telling) = &model.story else { return result };
    let end_us = match telling.task() {
        Some(_) => when_no_client_waits(&run.session, result.at.time_us),
        None => result.at.time_us,
    };
    End::at(Moment::after(end_us.max(now.time_us + STRETCH_US).min(LONGEST_RUN_US)))
}

/// Searches ahead of the cursor for the result of the last move. Gives up at the `next` move.
pub(crate) fn find_result(run: &Run, search: Search, next: Option<Moment>) -> End {
    let made_us =
        run.last_move.as_ref().map_or(run.session.moment().time_us, |it| it.before.time_us);
    let has_ended = |session: &Session, view: &LabView| {
        next.is_some_and(|next| session.moment() >= next)
            || answer_at(run, Language::ENGLISH, session, view)
                .map_or(view.time_us >= made_us + UNANSWERED_US, |it| it.is_result)
    };
    scout::find_end(&run.session, search, &has_ended)
}

/// Returns the time by which each request that is open at `from_us` has timed out.
fn when_no_client_waits(session: &Session, from_us: u64) -> u64 {
    let mut session = session.clone();
    session.go(Goal::Moment(Moment::after(from_us)));
    let (view, timeout_us) = (session.view(0), session.config().request_timeout_us);
    let open = view.clients.iter().filter_map(|client| client.last.as_ref());
    let open = open.filter(|it| it.outcome == OutcomeView::Pending);
    open.map(|it| it.invoked_us + timeout_us + 1).fold(from_us, u64::max)
}
