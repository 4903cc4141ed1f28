//! Applies the search's actions, and advances its reads of the run.
//!
//! Reading a run is slow, so it is done in slices, one per frame, and the page stays responsive.
//! After every action, [`keep_up`] starts the reads for whatever the page now shows.

use std::rc::Rc;

use lockstep_core::analysis::causality::{Clocks, Cone};
use lockstep_core::analysis::condition::Condition;
use lockstep_core::analysis::condition::search as seeker;
use lockstep_core::analysis::condition::search::{Found, Progress};
use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::analysis::timeline_data::TimelineData;
use lockstep_core::analysis::why::Inquiry;
use lockstep_core::lab::{Event, Session};
use lockstep_core::labs::raft::operation_outcome::Trace;
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::player::playback::update as playback;
use crate::shared::geometry::STAGES;
use crate::shared::run::{Reason, Run, Selection};
use crate::shared::words::Language;
use crate::tools::search::compose::fact;
use crate::tools::search::{Action, Finding, List, Quest, Request, Search};

/// The maximum number of steps that are read per frame, which take a few milliseconds.
const READ_STEPS: u64 = 8_000;
/// The maximum number of steps that are searched for breakpoints per frame.
const SCOUTED_STEPS: u64 = 6_000;
/// The number of steps before and after the selected event that its cone covers by default.
const CONE_STEPS: u64 = 400;
/// The same range in a run of users' code, whose steps are slower.
const CODE_CONE_STEPS: u64 = 150;
/// The maximum number of steps that a cone covers.
const MAX_CONE_STEPS: u64 = 12_000;

pub(crate) fn update(search: &mut Search, run: &mut Run, action: Action) -> Vec<Request> {
    match action {
        Action::Target(target) => search.target = target,
        Action::Step { backwards } => {
            let node = match run.selection {
                Some(Selection::Node(node)) => Some(node),
                _ => None,
            };
            return match search.target.landmark(node) {
                Some(landmark) => look_for(search, run, landmark.into(), backwards),
                None => vec![Request::SayWhyNot(Reason::SelectNode)],
            };
        }
        Action::Next(landmark) => return look_for(search, run, landmark.into(), false),
        Action::GoTo { condition, backwards } => {
            return look_for(search, run, condition, backwards);
        }
        Action::Previous(landmark) => return look_for(search, run, landmark.into(), true),
        Action::WhyRole(node) => return why_role(search, run, node),
        Action::Breakpoint(condition) => {
            let breakpoints = &mut search.breakpoints;
            match breakpoints.iter().position(|other| *other == condition) {
                Some(place) => drop(breakpoints.remove(place)),
                None => breakpoints.push(condition),
            }
        }
        Action::Draft(draft) => search.draft = draft,
        Action::Compose(query) => {
            let query = query.or_else(|| run.session.queries().into_iter().next());
            search.draft = query.map(|query| fact(&run.session, query));
        }
        Action::Visit(event) => {
            run.player.pause();
            run.selection = Some(Selection::Event(event));
            go(run, event.step());
        }
        Action::Why(event) => {
            run.selection = Some(Selection::Event(event));
            return vec![Request::Hush, Request::Inspect, Request::OpenPanel];
        }
        Action::Clocks => {
            if let Some(Selection::Event(event)) = run.selection {
                search.clocks = Some(Clocks::begin(&run.session, event));
            }
        }
        Action::Cone(wanted) => {
            search.cone_wanted = wanted;
            search.cone = None;
        }
        Action::Filter(filter) => {
            let listing = &mut search.listing;
            listing.filter = filter;
            let step = if listing.stays { listing.last() } else { None };
            listing.show(&run.session, step.unwrap_or(run.session.steps()));
        }
        Action::Search => return vec![Request::OpenPanel, Request::SearchEvents],
        Action::Follow(follows) => {
            let listing = &mut search.listing;
            listing.stays = !follows;
            if follows {
                listing.show(&run.session, run.session.steps());
            }
        }
        Action::Browse { backwards } => search.listing.browse(&run.session, backwards),
    }
    Vec::new()
}

/// Starts searching for the nearest moment at which `condition` becomes true.
fn look_for(
    search: &mut Search,
    run: &mut Run,
    condition: Condition,
    backwards: bool,
) -> Vec<Request> {
    if run.session.is_travelling() {
        return vec![Request::SayWhyNot(Reason::Travelling)];
    }
    run.player.pause();
    let (session, wanted) = (&run.session, vec![condition]);
    let reader = if backwards {
        seeker::Search::backwards(session, session.steps(), wanted)
    } else {
        seeker::Search::forwards(session, wanted)
    };
    let mut asked = vec![Request::CloseDialog];
    asked.extend(begin(search, run, Quest { search: reader, backwards, goes: true }));
    asked
}

/// Starts a search and reads its first slice at once, which finishes most searches.
fn begin(search: &mut Search, run: &mut Run, quest: Quest) -> Vec<Request> {
    search.quest = Some(quest);
    look_on(search, run)
}

/// Selects a server's last role change up to the cursor.
fn why_role(search: &mut Search, run: &mut Run, node: NodeId) -> Vec<Request> {
    let session = &run.session;
    let wanted = vec![Landmark::RoleChange(Some(node))];
    let reader = seeker::Search::backwards(session, session.steps() + 1, wanted);
    begin(search, run, Quest { search: reader, backwards: true, goes: false })
}

/// Reads the next slice of the search in progress, and acts on its result.
fn look_on(search: &mut Search, run: &mut Run) -> Vec<Request> {
    let Some(quest) = &mut search.quest else { return Vec::new() };
    if !quest.search.is_up_to_date(&run.session) {
        // The run has changed, so any result would be about the old one.
        search.quest = None;
        return vec![Request::Hush];
    }
    let progress = quest.search.work(&run.session, READ_STEPS);
    let (backwards, goes, step) = (quest.backwards, quest.goes, quest.search.steps());
    let found = match progress {
        Progress::Going => return vec![Request::Say(Finding::Searching { step })],
        Progress::Nothing => {
            search.quest = None;
            return vec![Request::Say(Finding::Nothing { backwards })];
        }
        Progress::Found(found) => found,
    };
    let wanted = search.quest.take().map(|quest| quest.search.wanted()[found.place].clone());
    if !goes {
        run.selection = found.event.map(Selection::Event).or(run.selection);
        return vec![Request::Hush, Request::Inspect];
    }
    let event = found.event.and_then(|event| event_of(run, event));
    if let Some(line) =
        event.as_ref().and_then(|event| STAGES.of(run.scene.layout.lab).line_of(event))
    {
        run.focus.line = line;
    }
    playback::set_out(run, found.goal());
    let found = event.map(Finding::Found).or(wanted.map(Finding::Reached));
    found.into_iter().map(Request::Say).collect()
}

fn event_of(run: &Run, id: EventId) -> Option<Box<Event>> {
    let events = run.session.events(id.step(), id.step());
    events.into_iter().find(|event| event.id == id).map(Box::new)
}

/// Moves the cursor to just after `step`.
fn go(run: &mut Run, step: u64) {
    let goal = if step == 0 { Goal::Moment(Moment::START) } else { Goal::Steps(step) };
    playback::set_out(run, goal);
}

/// Returns how far playback may advance towards `to_us`, and the breakpoint that stops it, if any.
pub(crate) fn goal(run: &mut Run, search: &mut Search, to_us: u64) -> (Goal, Option<Finding>) {
    let session = &run.session;
    let free = Goal::Moment(Moment::after(to_us));
    if search.breakpoints.is_empty() {
        search.scout = None;
        return (free, None);
    }
    let fresh = || seeker::Search::ahead(session, search.breakpoints.clone());
    let scout = search.scout.take();
    let scout = scout.filter(|scout| scout.leads(session) && scout.wanted() == search.breakpoints);
    let mut scout = scout.unwrap_or_else(fresh);
    let mut progress = scout.work_until(session, to_us, SCOUTED_STEPS);
    if matches!(progress, Progress::Found(found) if found.is_behind(session)) {
        scout = fresh();
        progress = scout.work_until(session, to_us, SCOUTED_STEPS);
    }
    match progress {
        Progress::Found(found) if found.moment.time_us <= to_us => {
            return stop_at(run, found, search.breakpoints[found.place].clone());
        }
        Progress::Going if scout.moment().time_us <= to_us => {
            // The scout may still be behind the cursor.
            let steps = scout.steps().max(session.steps());
            search.scout = Some(scout);
            return (Goal::Steps(steps), None);
        }
        _ => search.scout = Some(scout),
    }
    (free, None)
}

fn stop_at(run: &mut Run, found: Found, condition: Condition) -> (Goal, Option<Finding>) {
    run.player.pause();
    let event = found.event.and_then(|event| event_of(run, event));
    (found.goal(), Some(Finding::Stopped(condition, event)))
}

/// Advances all reads by one frame. `open` is the list that the side panel shows.
pub(crate) fn work(
    search: &mut Search,
    run: &mut Run,
    open: Option<List>,
    language: Language,
) -> Vec<Request> {
    let asked = look_on(search, run);
    let session = &run.session;
    find_reason(search, session);
    if let Some(clocks) = &mut search.clocks
        && clocks.stamp().is_none()
    {
        clocks.work(session, READ_STEPS);
    }
    if open == Some(List::Events) {
        search.listing.work(session, language, session.names(), READ_STEPS);
    }
    trace(search, run, open);
    asked
}

/// Reads the next slice for the selected event's causes, until they are known.
fn find_reason(search: &mut Search, session: &Session) {
    if let Some(inquiry) = &mut search.inquiry
        && search.reason.is_none()
        && inquiry.work(session, READ_STEPS)
    {
        search.reason = Some(Rc::new(inquiry.reason()));
    }
}

/// Traces the selected operation while the list of operations is open.
fn trace(search: &mut Search, run: &Run, open: Option<List>) {
    let picked = run.watch.picked.filter(|_| open == Some(List::Operations));
    let Some((client, request)) = picked else {
        (search.trace, search.operation_outcome) = (None, None);
        return;
    };
    let session = &run.session;
    let is_same = |trace: &Trace| trace.follows(session, client, request);
    if !search.trace.as_ref().is_some_and(is_same) {
        let mut operations = run.scene.operations.rows.iter();
        let picked = operations.find(|one| (one.client, one.request) == (client, request));
        search.trace = picked.and_then(|operation| Trace::begin(session, operation));
        search.operation_outcome = None;
    }
    if let Some(trace) = &mut search.trace
        && (search.operation_outcome.is_none() || !trace.is_done(session))
    {
        trace.work(session, READ_STEPS);
        search.operation_outcome = Some(Rc::new(trace.operation_outcome()));
    }
}

/// Starts the reads for the current selection and list. Called after every action. Returns `true`
/// if work remains for the next frame.
pub(crate) fn keep_up(
    search: &mut Search,
    run: &Run,
    open: Option<List>,
    language: Language,
) -> bool {
    let session = &run.session;
    if session.is_travelling() {
        return false;
    }
    let selected = match run.selection {
        Some(Selection::Event(event)) => Some(event),
        _ => None,
    };
    let current = search.inquiry.as_ref().filter(|inquiry| inquiry.is_up_to_date(session));
    if current.map(Inquiry::event) != selected {
        search.inquiry = selected.map(|event| Inquiry::begin(session, event));
        search.reason = None;
        search.clocks = None;
        search.cone = None;
        find_reason(search, session);
    }
    let is_rushing = run.player.is_playing() && !run.player.speed().can_be_read();
    if open == Some(List::Events) && !is_rushing {
        search.listing.keep_up(session);
        if search.listing.is_busy() {
            search.listing.work(session, language, session.names(), READ_STEPS);
        }
    }
    trace(search, run, open);
    is_busy(search, run, open)
}

/// Computes the possible causes and effects of the selected event, among the events in
/// `timeline_data` or else among those around it. Keeps the previous result during playback.
/// Returns `true` if the result changed.
pub(crate) fn find_cone(
    search: &mut Search,
    run: &Run,
    timeline_data: Option<&TimelineData>,
) -> bool {
    let session = &run.session;
    let selected = match run.selection {
        // An event beyond the played part has no cone, so do not retry in every frame.
        Some(Selection::Event(event))
            if search.cone_wanted
                && event.step() <= session.edge_steps(session.current_branch()) =>
        {
            event
        }
        _ => return search.cone.take().is_some(),
    };
    let step = selected.step();
    // The events are replayed in one go, and a step of users' code takes much longer.
    let (near, most) = match session.config().program() {
        Some(_) => (CODE_CONE_STEPS, 2 * CODE_CONE_STEPS),
        None => (CONE_STEPS, MAX_CONE_STEPS),
    };
    let around = (step.saturating_sub(near), step + near);
    let shown = timeline_data.map(|timeline_data| {
        // A message that arrives within the timeline data may have been sent before its start.
        let sent = timeline_data
            .arrows()
            .iter()
            .chain(timeline_data.flying())
            .map(|arrow| arrow.sent.step());
        let first = sent.min().unwrap_or(step).min(timeline_data.first()).min(step);
        (first, timeline_data.last().max(step))
    });
    let (first, last) = shown.filter(|(first, last)| last - first <= most).unwrap_or(around);
    if search.cone.is_some() && (search.cone_of == (first, last) || run.player.is_playing()) {
        return false;
    }
    let mut events = session.events(first, last);
    events.retain(|event| event.time_us <= session.edge().time_us);
    search.cone_of = (first, last);
    let cone = Cone::of(&events, selected).map(Rc::new);
    let changed = cone != search.cone;
    search.cone = cone;
    changed
}

/// Tells whether any read is unfinished.
pub(crate) fn is_busy(search: &Search, run: &Run, open: Option<List>) -> bool {
    let session = &run.session;
    let counts = |clocks: &Clocks| clocks.stamp().is_none() && !clocks.is_done(session);
    search.quest.is_some()
        || search.inquiry.is_some() && search.reason.is_none()
        || search.clocks.as_ref().is_some_and(counts)
        || match open {
            Some(List::Events) => search.listing.is_busy(),
            Some(List::Operations) => {
                search.trace.as_ref().is_some_and(|trace| !trace.is_done(session))
            }
            None => false,
        }
}
