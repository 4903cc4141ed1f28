//! Faults that are injected while a story is written.
//!
//! Such a fault becomes part of the story's script: later captions stay, and the fault still
//! happens when a reader acts before it.

use lockstep_core::lab::{Choice, Session};
use lockstep_core::scenario::{Caption, Scenario};
use lockstep_core::sim::run::Goal;

use crate::screens::story_editor::notes::repair;
use crate::shared::run::Run;

/// Returns the story of `session`, with the title and source of `run` and these captions.
pub(crate) fn story(run: &Run, session: &Session, captions: Vec<Caption>) -> Scenario {
    let (title, source) = (run.title.clone(), run.source.clone());
    Scenario { captions, title, source, digest: None, ..Scenario::capture(session, run.until_us) }
}

/// Returns the story with `choice` made at the cursor. If the move `is_played`, its result gets a
/// caption of its own.
pub(crate) fn with_fault(run: &Run, choice: Choice, is_played: bool) -> Scenario {
    match run.scene.branches.len() {
        1 => in_place(run, choice, is_played),
        _ => on_a_branch(run, choice),
    }
}

/// Rewrites the only branch. Unless the move `is_played`, the caption at the cursor moves past it,
/// so that the class sees the picture that its author sees.
fn in_place(run: &Run, choice: Choice, is_played: bool) -> Scenario {
    let open =
        |choices: &[_]| Session::open(run.session.config(), run.session.seed(), choices.to_vec());
    let here = run.session.moment();
    // In a new session all choices are scripted, so acting keeps the later ones.
    let mut acted = open(run.session.choices());
    acted.go(Goal::Moment(here));
    acted.act(choice);
    let mut session = open(acted.choices());
    session.rename(0, run.session.branch_names()[0].clone());
    let mut captions = run.captions.to_vec();
    for caption in captions.iter_mut().filter(|it| it.at > here || it.at == here && !is_played) {
        caption.at = caption.at.max(acted.moment());
        anchor(caption, &mut session);
    }
    session.go(Goal::Moment(acted.moment()));
    story(run, &session, captions)
}

/// Leaves the other branches as they are. If a branch grows, it gets copies of the later captions.
fn on_a_branch(run: &Run, choice: Choice) -> Scenario {
    let mut session = run.session.clone();
    let here = session.moment();
    session.act(choice);
    let (branch, mut captions) = (session.current_branch(), run.captions.to_vec());
    if branch == run.scene.branch {
        return story(run, &session, captions);
    }
    let mut ahead = session.clone();
    for caption in run.told_on(run.scene.branch).into_iter().filter(|caption| caption.at > here) {
        let mut copy = Caption { branch, ..caption.clone() };
        anchor(&mut copy, &mut ahead);
        captions.push(copy);
    }
    repair(&mut captions);
    let mut scenario = story(run, &session, captions);
    scenario.branches[branch - 1].by_hand.clear();
    scenario
}

/// Moves a caption to a moment that exists: the changed run may take fewer steps at its time.
fn anchor(caption: &mut Caption, session: &mut Session) {
    if caption.at.taken > 0 {
        session.go(Goal::Moment(caption.at));
        caption.at = session.moment();
    }
}
