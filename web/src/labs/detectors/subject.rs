//! The subject of the picture: a pair of nodes or everyone, and the detectors.
//!
//! In the laboratory the user chooses. A story chooses through the queries in its questions and
//! expectations: `opinion n1 n2 phi` shows that pair, and `accusers n2 swim` shows everyone.

use lockstep_core::lab::session::default_name;
use lockstep_core::lab::{Names, Session};
use lockstep_core::labs::detectors::ext::*;
use lockstep_core::labs::detectors::protocol::bug::Bug;
use lockstep_core::labs::detectors::protocol::message::Group;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::scenario::show::Picture;
use lockstep_core::scenario::{Caption, Question};
use lockstep_core::sim::process::NodeId;

use crate::labs::detectors::own;
use crate::shared::run::Run;

/// The most branches that get a row of truth.
const MAX_ROWS: u8 = 3;
/// The duration from which a story is about rare events, and so looks further back.
const LONG_RUN_US: u64 = 60_000_000;

/// The contents of the picture, from which its layout follows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Subject {
    /// Whether one pair is shown, and not everyone.
    pub(super) is_pair: bool,
    /// The observer, and the node that it watches.
    pub(super) pair: (NodeId, NodeId),
    /// The detectors that are drawn.
    pub(super) by: Vec<Detector>,
    /// The detectors whose verdicts stand beside a pair's chart.
    pub(super) listed: Vec<Detector>,
    /// The number of branches that should get a row of truth.
    pub(super) branches: u8,
    /// Whether the chart looks further back than usual.
    pub(super) is_long: bool,
    /// The index of the last caption that has chosen the picture.
    pub(super) step: Option<usize>,
}

impl Subject {
    /// Returns the subject with which a run starts.
    pub(super) fn of_config(session: &Session) -> Self {
        let features = session.config().detectors().map(|own| own.features).unwrap_or_default();
        let runs = |by: &Detector| match by {
            Detector::Connection => false,
            Detector::Swim => features.swim,
            Detector::Lifeguard => features.lifeguard,
            _ => features.heartbeats,
        };
        let by: Vec<Detector> = Detector::ALL.into_iter().filter(runs).collect();
        Self {
            is_pair: session.names().servers == 2,
            pair: (NodeId(0), NodeId(1)),
            listed: by.clone(),
            by,
            branches: 1,
            is_long: false,
            step: None,
        }
    }

    /// Returns the group whose probes a pair's chart shows, or `None` if it shows heartbeats.
    pub(super) fn group(&self) -> Option<Group> {
        Group::ALL.into_iter().find(|group| self.by.first() == Some(&group.detector()))
    }

    /// Lists the drawn detectors that have a φ.
    pub(super) fn curves(&self) -> impl Iterator<Item = Detector> {
        Detector::BY_HEARTBEATS.into_iter().skip(1).filter(|by| self.by.contains(by))
    }

    /// Follows the run: its step, its running detectors and its branches.
    pub(super) fn follow(&mut self, run: &Run) {
        let is_begun = |it: &Caption| it.branch == run.scene.branch && it.at <= run.scene.moment;
        let first = (!run.captions.is_empty()).then_some(0);
        let step = run.captions.iter().rposition(is_begun).or(self.step).or(first);
        // The laboratory opens with the picture of the story's step, and then keeps it.
        if run.is_told() || self.step.is_none() {
            self.step = step;
            self.show_step(run);
        }
        self.choose(run, run.focus.picture, run.focus.observer, run.focus.subject);
        self.choose_detectors(run);
        // A figure keeps its layout, so the branches that its reader makes get no rows.
        let names = run.session.branch_names();
        let has_row = |it: &usize| !run.window.is_figure() || names[*it] != default_name(*it);
        let count = (0..names.len().min(run.scene.branches.len())).filter(has_row).count();
        self.branches = u8::try_from(count).unwrap_or(u8::MAX).clamp(1, MAX_ROWS);
        let is_slow = self.by.contains(&Detector::PhiCassandra) || run.until_us > LONG_RUN_US;
        self.is_long = run.is_told() && is_slow;
    }

    /// Chooses the pair or the grid for the current step: by its `show`, or else by its queries.
    fn show_step(&mut self, run: &Run) {
        let Some(step) = self.step.and_then(|step| run.captions.get(step)) else { return };
        let names = run.session.names();
        // Of several pairs, a step is about the one that the story's question asks for.
        let is_asked = |query: &&str| run.captions.iter().any(|it| asked(it) == Some(*query));
        let of_story = run.captions.iter().flat_map(queries);
        let mut all = queries(step).filter(is_asked).chain(queries(step)).chain(of_story);
        let named = all.find_map(|query| pair(names, query));
        let counts_accusers = queries(step).any(|query| query.starts_with("accusers "));
        let needs_grid = counts_accusers || compares_lists(names, step);
        self.is_pair = !needs_grid && (named.is_some() || names.servers == 2);
        self.pair = named.unwrap_or(self.pair);
        if let Some(show) = &step.show {
            self.choose(run, show.picture, show.observer, show.subject);
        }
    }

    /// Takes over a picture and a pair, as far as they are given.
    fn choose(
        &mut self,
        run: &Run,
        picture: Option<Picture>,
        observer: Option<NodeId>,
        subject: Option<NodeId>,
    ) {
        // By default the observer stays, unless it would watch itself.
        let default = if subject == Some(self.pair.0) { self.pair.1 } else { self.pair.0 };
        let pair = subject.map(|subject| (observer.unwrap_or(default), subject));
        let takes_part = |node| own(&run.scene.view).nodes.iter().any(|it| it.node == node);
        self.is_pair = picture.map_or(self.is_pair, |picture| picture == Picture::Pair);
        self.pair = pair.filter(|it| takes_part(it.0) && takes_part(it.1)).unwrap_or(self.pair);
    }

    pub(super) const fn picture(&self) -> Picture {
        if self.is_pair { Picture::Pair } else { Picture::Everyone }
    }

    fn choose_detectors(&mut self, run: &Run) {
        let running = || own(&run.scene.view).metrics.iter().map(|metrics| metrics.by);
        let step = self.step.and_then(|step| run.captions.get(step..=step));
        let wanted = match step.map(named).unwrap_or_default()[..] {
            _ if !run.is_told() => chosen(run).into_iter().collect(),
            // The heartbeat detectors of a story share one chart.
            [only] if !self.is_pair || !Detector::BY_HEARTBEATS.contains(&only) => vec![only],
            _ => named(&run.captions),
        };
        // A broken connection is not a verdict of its own, so the default leaves it out.
        let usual = |by: &Detector| *by != Detector::Connection || wanted.contains(by);
        let all: Vec<Detector> = running().filter(usual).collect();
        // While all nodes are down, no detector runs.
        if all.is_empty() {
            return;
        }
        self.by = running().filter(|by| wanted.contains(by)).collect();
        if self.by.is_empty() {
            self.by.clone_from(&all);
        }
        self.listed = if run.is_told() { self.by.clone() } else { all };
    }
}

/// Tells whether a caption expects two observers to disagree about a third node. A suspicion does
/// not count, because the pair's chart shows the probes that explain it.
fn compares_lists(names: Names, caption: &Caption) -> bool {
    let opinions = || {
        caption.expect.iter().filter_map(move |(query, answer)| {
            let is_settled = query.starts_with("opinion ") && answer != "suspect";
            pair(names, query).zip(is_settled.then_some(answer))
        })
    };
    opinions().any(|((observer, watched), opinion)| {
        opinions().any(|((other, about), answer)| {
            other != observer && about == watched && answer != opinion
        })
    })
}

/// Returns the query of a caption's question.
fn asked(caption: &Caption) -> Option<&str> {
    caption.ask.as_ref().and_then(Question::query).map(String::as_str)
}

/// Lists the queries of a caption's question and expectations.
fn queries(caption: &Caption) -> impl Iterator<Item = &str> {
    asked(caption).into_iter().chain(caption.expect.iter().map(|(query, _)| query.as_str()))
}

/// Lists the detectors that these captions name, in their usual order.
fn named(captions: &[Caption]) -> Vec<Detector> {
    let is_named = |by: &Detector| {
        let mut all = captions.iter().flat_map(queries);
        all.any(|query| query.split(' ').next_back() == Some(by.name()))
    };
    Detector::ALL.into_iter().filter(is_named).collect()
}

/// Returns the detector chosen in the laboratory, or `None` if all are shown.
pub(super) fn chosen(run: &Run) -> Option<Detector> {
    let place = usize::from(run.focus.line).checked_sub(1)?;
    Detector::ALL.get(place).copied()
}

/// Returns the detector that a step of a story is about, if it or its whole story names only one.
pub(super) fn sole(captions: &[Caption], step: usize) -> Option<Detector> {
    let only = |captions| <[Detector; 1]>::try_from(named(captions)).ok();
    captions.get(step..=step).and_then(only).or_else(|| only(captions)).map(|[by]| by)
}

/// Tells whether incarnation numbers matter in a run: it stores them, or has a bug about them.
pub(super) fn shows_incarnations(session: &Session) -> bool {
    let is_about_numbers = |bug: &Bug| {
        matches!(
            bug,
            Bug::DeafToRefutation
                | Bug::RaisedByOthers
                | Bug::AliveWinsTies
                | Bug::RefutesEqual
                | Bug::RestartUnheard
        )
    };
    let own = session.config().detectors();
    own.is_some_and(|own| own.features.kept_number || own.bugs.iter().any(is_about_numbers))
}

/// Tells whether a timeout counts down. With some bugs, no timer is set for its deadline.
pub(super) fn shows_countdown(session: &Session) -> bool {
    let is_about_timer = |bug: &Bug| matches!(bug, Bug::LatestDeadline | Bug::WaitsForSecondBeat);
    !session.config().detectors().is_some_and(|own| own.bugs.iter().any(is_about_timer))
}

/// Tells whether Lifeguard's health penalty is shown. A story shows it only if it is about that.
pub(super) fn shows_penalty(run: &Run) -> bool {
    let mut all = run.captions.iter().flat_map(queries);
    !run.is_told() || all.any(|query| query.starts_with("score "))
}

/// Parses the observer and the watched node from a query.
fn pair(names: Names, query: &str) -> Option<(NodeId, NodeId)> {
    let mut nodes = query.split(' ').skip(1).map(|name| names.id(name.parse().ok()?));
    Some((nodes.next()??, nodes.next()??))
}
