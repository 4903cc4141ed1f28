//! Announcements of the run for screen readers, through one live region.
//!
//! An announcement is the difference between the last announced state and the current one. One
//! sentence gives the answer to the last move or the situation, and one the report's trouble. A few
//! words follow for each server, link and further check that has changed. While the run plays there
//! is at most one announcement in two seconds, and none at speeds above real time. A user who steps
//! hears what each step did.

use lockstep_core::check::{Check, LaneState, Verdict};
use lockstep_core::lab::session::CheckReport;
use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::lab::{Names, NodeName};

use crate::labs::head;
use crate::labs::report::Report;
use crate::shared::run::{Run, Scene};
use crate::shared::words::joining::stated;
use crate::shared::words::{Language, say, sentences};

/// The least time between two announcements while the run is played, in milliseconds.
const PAUSE_MS: f64 = 2_000.0;

/// The current announcement, and the state that it describes.
#[derive(Clone, Debug, Default)]
pub struct Speech {
    /// The text of the live region.
    pub text: String,
    told: Option<Told>,
    spoken_ms: Option<f64>,
}

/// The pace of the run, which limits announcements.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// The run is paused.
    Still,
    /// The run plays. The value is the browser's clock, in milliseconds.
    Played(f64),
    /// The run plays too fast to follow by ear, or is seeking.
    Rushed,
}

/// The announced state of the run.
#[derive(Clone, Debug, PartialEq)]
struct Told {
    steps: u64,
    headline: String,
    servers: Vec<(NodeName, LaneState)>,
    cuts: usize,
    /// The sentences about the disks that are slow or hung.
    disks: String,
    /// The sentences about the servers that lie.
    lies: String,
    trouble: Option<String>,
    /// The failing checks, each with its sentence.
    failing: Vec<(Check, String)>,
}

impl Told {
    fn of(run: &Run, language: Language) -> Self {
        let (scene, names, report) = (&run.scene, run.session.names(), Report::of(run, language));
        let failing = scene.checks.iter().filter_map(|CheckReport { check, verdict }| {
            let Verdict::Fails(failure) = verdict else { return None };
            let failed = || language.failed(*check, failure, names);
            Some((
                *check,
                stated(language, &run.finding(language, *check).unwrap_or_else(failed), ""),
            ))
        });
        Self {
            steps: scene.steps(),
            headline: report.answer.unwrap_or_else(|| head(scene.lab, language, scene).0),
            servers: scene.view.servers.iter().map(|server| (server.name, state(server))).collect(),
            cuts: scene.view.cuts.len(),
            disks: language.disk_faults(&scene.view, names),
            lies: language.lies(&scene.view.liars),
            trouble: report.trouble.map(|it| stated(language, &it.headline, "")),
            failing: failing.collect(),
        }
    }
}

const fn state(server: &ServerView) -> LaneState {
    match server.role {
        _ if !server.up => LaneState::Down,
        _ if server.paused => LaneState::Paused,
        RoleView::Follower => LaneState::Follower,
        RoleView::Candidate => LaneState::Candidate,
        RoleView::PreCandidate => LaneState::PreCandidate,
        RoleView::Leader => LaneState::Leader,
    }
}

impl Speech {
    /// Forgets the announced state, so that another run or branch is described from the start.
    pub fn forget(&mut self) {
        self.told = None;
    }

    fn is_too_soon(&self, now_ms: f64) -> bool {
        self.spoken_ms.is_some_and(|spoken_ms| (0.0..PAUSE_MS).contains(&(now_ms - spoken_ms)))
    }

    /// Announces what has changed in the scene.
    pub fn look(&mut self, run: &Run, language: Language, pace: Pace) {
        match pace {
            Pace::Rushed => return,
            Pace::Played(now_ms) if self.is_too_soon(now_ms) => return,
            Pace::Played(_) | Pace::Still => {}
        }
        let (now, scene, names) = (Told::of(run, language), &run.scene, run.session.names());
        let said = match &self.told {
            None => now.trouble.as_ref().unwrap_or(&now.headline).clone(),
            Some(told) => {
                let stepped = pace == Pace::Still && now.steps == told.steps + 1;
                let happened = if stepped { last_step(scene, names, language) } else { Vec::new() };
                let changed = difference(told, &now, language, !happened.is_empty());
                sentences([happened, changed].concat())
            }
        };
        self.told = Some(now);
        if !said.is_empty() {
            self.text = said;
            if let Pace::Played(now_ms) = pace {
                self.spoken_ms = Some(now_ms);
            }
        }
    }
}

/// Describes the last step.
fn last_step(scene: &Scene, names: Names, language: Language) -> Vec<String> {
    let last = scene.events.iter().filter(|event| event.id.step() == scene.steps());
    last.filter_map(|event| language.event(names, event)).collect()
}

/// Describes the changes. If `stepped`, omits those that the step's own sentences cover.
fn difference(told: &Told, now: &Told, language: Language, stepped: bool) -> Vec<String> {
    let mut said = Vec::new();
    if told.headline != now.headline {
        said.push(stated(language, &now.headline, ""));
    }
    if !stepped {
        for (before, (name, state)) in told.servers.iter().zip(&now.servers) {
            let was_away = matches!(before.1, LaneState::Down | LaneState::Paused);
            // The sentence about the leader already implies that a candidate follows again.
            if before.1 != *state && (was_away || *state != LaneState::Follower) {
                let state = language.lane_state(*state);
                said.push(say!(language, "{name}: {state}."));
            }
        }
        if told.cuts != now.cuts {
            let cuts = now.cuts;
            said.push(say!(language, "Cut links: {cuts}."));
        }
        if told.disks != now.disks {
            said.push(match now.disks.as_str() {
                "" => say!(language, "All disks work normally."),
                disks => disks.to_owned(),
            });
        }
        if told.lies != now.lies {
            said.push(match now.lies.as_str() {
                "" => say!(language, "No server lies."),
                lies => lies.to_owned(),
            });
        }
    }
    said.extend(now.trouble.clone().filter(|_| told.trouble != now.trouble));
    for (check, text) in &now.failing {
        if told.failing.iter().all(|(other, _)| other != check) && !said.contains(text) {
            said.push(text.clone());
        }
    }
    said
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::update::tests::page;
    use crate::shared::geometry::Form;
    use lockstep_core::lab::{Choice, Session};
    use lockstep_core::scenario::story;
    use lockstep_core::sim::process::NodeId;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    fn look(speech: &mut Speech, session: &Session, pace: Pace) -> String {
        speech.look(&page().run.with_session(session.clone(), Form::Wide), Language::ENGLISH, pace);
        std::mem::take(&mut speech.text)
    }

    #[test]
    fn while_it_is_played_there_is_one_announcement_in_two_seconds() {
        let mut run =
            page().run.with_session(story!("old-term-counted").scenario().open(), Form::Wide);
        let mut speech = Speech::default();
        let mut announced = Vec::new();
        for frame in 0..1_200_u32 {
            let now_ms = f64::from(frame) * 16.0;
            run.session.go(Goal::Moment(Moment::after(u64::from(frame) * 1_600)));
            run.refresh();
            speech.look(&run, Language::ENGLISH, Pace::Played(now_ms));
            if !std::mem::take(&mut speech.text).is_empty() {
                announced.push(now_ms);
            }
        }
        assert!(announced.len() >= 3, "{announced:?}");
        let close = announced.windows(2).any(|pair| pair[1] - pair[0] < PAUSE_MS);
        assert!(!close, "{announced:?}");
    }

    #[test]
    fn what_happened_in_between_is_told_as_one_thing() {
        let mut session = story!("first-election").scenario().open();
        let mut speech = Speech::default();
        let first = look(&mut speech, &session, Pace::Played(0.0));
        assert!(first.starts_with("Term 0"), "{first}");
        session.go(Goal::Moment(Moment::after(600_000)));
        assert_eq!(look(&mut speech, &session, Pace::Rushed), "", "too fast to be heard");
        assert_eq!(look(&mut speech, &session, Pace::Played(1_999.0)), "", "too soon");
        let said = look(&mut speech, &session, Pace::Played(2_000.0));
        assert!(said.contains("leads") && said.contains(": leader."), "{said}");
        assert!(!said.contains("follower"), "{said}");
        assert_eq!(look(&mut speech, &session, Pace::Played(9_000.0)), "", "nothing is new");
        session.act(Choice::Crash(NodeId(0)));
        session.act(Choice::Partition(vec![vec![NodeId(1)], vec![NodeId(2), NodeId(3)]]));
        let said = look(&mut speech, &session, Pace::Played(12_000.0));
        assert!(said.contains("n1: down.") && said.contains("Cut links: 4."), "{said}");
        session.act(Choice::Restart(NodeId(0)));
        let said = look(&mut speech, &session, Pace::Played(15_000.0));
        assert!(said.contains("n1: follower."), "{said}");
    }

    #[test]
    fn a_check_that_fails_is_told() {
        let mut session = story!("old-term-counted").scenario().open();
        let mut speech = Speech::default();
        look(&mut speech, &session, Pace::Still);
        session.go(Goal::Moment(Moment::after(story!("old-term-counted").scenario().until_us)));
        let said = look(&mut speech, &session, Pace::Still);
        assert!(said.contains("” fails: "), "{said}");
    }

    #[test]
    fn a_lie_its_harm_and_its_end_are_told() {
        let mut session = story!("lying-leader").scenario().open();
        let mut speech = Speech::default();
        look(&mut speech, &session, Pace::Still);
        session.go(Goal::Moment(Moment::after(550_000)));
        let said = look(&mut speech, &session, Pace::Still);
        assert!(said.contains("n1a talks to n2 and c1, and n1b to n3 and c2."), "{said}");
        assert!(said.contains("Honest servers disagreed at "), "{said}");
        session.act(Choice::StopLying(NodeId(0)));
        let said = look(&mut speech, &session, Pace::Played(0.0));
        assert!(said.contains("No server lies.") && !said.contains("disagreed"), "{said}");
    }

    #[test]
    fn who_steps_hears_each_step_and_who_opens_a_run_how_it_stands() {
        let mut session = story!("first-election").scenario().open();
        session.go(Goal::Moment(Moment::after(300_000)));
        let mut speech = Speech::default();
        look(&mut speech, &session, Pace::Still);
        session.go(Goal::Steps(session.steps() + 1));
        let said = look(&mut speech, &session, Pace::Still);
        assert!(said.contains(" receives from ") || said.contains("timer expires"), "{said}");
        speech.forget();
        assert!(look(&mut speech, &session, Pace::Still).starts_with("Term 1"));
    }
}
