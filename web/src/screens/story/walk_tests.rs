//! A random walk through the stories, which stops a node after each step and checks that every
//! caption on the screen is true of the run. Without `LOCKSTEP_ALL`, it takes a [`sample`].
//!
//! The check is independent of the page: it evaluates each caption's expectations on the session,
//! instead of calling `Run::is_so`.

use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Caption, caption_answer};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::RandomStream;
use lockstep_test_kit::sample;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, page};
use crate::app::update::update;
use crate::app::view::story::sentence;
use crate::player::interventions::Command;
use crate::screens::story;
use crate::screens::story::Telling;
use crate::shared::run::{Play, Selection};
use crate::shared::words::Language;

/// The number of seeds per story under `LOCKSTEP_ALL`.
const SEEDS: u64 = 20;
/// The most steps of a branch after which a node is stopped, without `LOCKSTEP_ALL`.
const MAX_BREAKS: usize = 2;
/// The interval between frames on a slow machine.
const FRAME_MS: f64 = 90.0;
/// The number of frames within which the page must come to rest.
const MAX_FRAMES: u32 = 10_000;

/// A simulated reader of one story.
struct Walk {
    model: Model,
    story: Story,
    luck: RandomStream,
    /// The number of random draws so far.
    drawn: u64,
    now_ms: f64,
    /// The number of times that a caption was checked, which shows that the test is not vacuous.
    seen: usize,
    /// A report for each false caption, with its branch, its time and the run's actual answer.
    untrue: Vec<String>,
}

impl Walk {
    fn begin(story: Story, seed: u64) -> Self {
        let mut model = page();
        model.story = Some(Telling::default());
        let luck = RandomStream::new(seed).stream(sample::hash_of(story));
        let mut walk =
            Self { model, story, luck, drawn: 0, now_ms: 0.0, seen: 0, untrue: Vec::new() };
        walk.does(Action::Open(Open::Story(story)));
        walk.rest();
        walk
    }

    /// Returns a random number below `end`.
    fn draw(&mut self, end: u64) -> u64 {
        self.drawn += 1;
        self.luck.between(self.drawn, 0, 0, end - 1)
    }

    /// Applies an action, and checks the screen.
    fn does(&mut self, action: Action) {
        act(&mut self.model, [action]);
        self.look();
    }

    /// Advances by up to `frames` frames, and checks each.
    fn watch(&mut self, frames: u32) {
        for _ in 0..frames {
            if !self.model.is_moving() {
                return;
            }
            self.now_ms += FRAME_MS;
            update(&mut self.model, Action::Frame(self.now_ms));
            self.look();
        }
    }

    fn rest(&mut self) {
        self.watch(MAX_FRAMES);
        assert!(!self.model.is_moving(), "{}: the page does not come to rest", self.story.name());
    }

    /// Returns the sentence on the screen, in story mode or in the laboratory.
    fn said(&self) -> Option<String> {
        let language = Language::ENGLISH;
        match &self.model.story {
            Some(telling) => Some(sentence(&self.model.run, telling, language)),
            None => self.model.run.said(language).map(str::to_owned),
        }
    }

    /// Records the caption on the screen if the run contradicts its expectations.
    fn look(&mut self) {
        let (run, session) = (&self.model.run, &self.model.run.session);
        // During a seek, the screen shows a different moment than the session.
        if session.is_travelling() || session.digest() != run.scene.digest {
            return;
        }
        let Some(said) = self.said() else { return };
        // The page's own sentences match no caption. Several captions may share a text, and one
        // true match suffices.
        let wrong = |caption: &Caption| {
            let mut expect = caption.expect.iter();
            expect.find_map(|(query, said)| {
                let found = caption_answer(session, query);
                (found != *said).then(|| format!("{query} is {found}, not {said}"))
            })
        };
        let captions = run.captions.iter().filter(|caption| caption.english == said);
        let wrongs: Vec<Option<String>> = captions.map(wrong).collect();
        self.seen += usize::from(!wrongs.is_empty());
        if let Some(Some(wrong)) = wrongs.first()
            && wrongs.iter().all(Option::is_some)
        {
            let (branch, time_us) = (session.current_branch(), session.moment().time_us);
            let place = if self.model.story.is_some() { "story" } else { "laboratory" };
            let name = self.story.name();
            let found = format!("{name}, {place}, branch {branch}, {time_us} µs: {said} ({wrong})");
            self.untrue.push(found);
        }
    }

    /// Presses Next, except at the last step, where that would open another story.
    fn next(&mut self) {
        let run = &self.model.run;
        let telling = self.model.story.as_ref().expect("it is told");
        if telling.is_left(run) || !telling.is_at_end(run) {
            self.does(Action::Story(story::Action::Next));
        }
    }

    /// Crashes or pauses a random node.
    fn stop_a_node(&mut self) {
        let nodes = self.model.run.session.names().nodes().count();
        let node = NodeId(u8::try_from(self.draw(nodes as u64)).expect("few nodes"));
        let command = if self.draw(2) == 0 { Command::Crash } else { Command::Pause };
        self.does(Action::Select(Some(Selection::Node(node))));
        self.does(Action::from(command));
    }

    /// Switches to `branch` in the laboratory, and returns to story mode there.
    fn tell_on(&mut self, branch: usize) {
        self.does(Action::Story(story::Action::Tell(false)));
        self.does(Action::Branch(branch));
        self.rest();
        self.does(Action::Story(story::Action::Tell(true)));
    }

    /// Checks the laboratory on every branch, then just after the next caption, and at a random
    /// time.
    fn look_around(&mut self) {
        self.does(Action::Story(story::Action::Tell(false)));
        for branch in 0..self.model.run.scene.branches.len() {
            self.does(Action::Branch(branch));
            self.rest();
        }
        let now_us = self.model.run.scene.moment.time_us;
        let ahead = self.model.run.captions.iter().map(|caption| caption.at.time_us);
        let next_us = ahead.filter(|time_us| *time_us > now_us).min();
        let any_us = self.draw(self.model.run.until_us);
        for time_us in next_us.map(|next_us| next_us + 1).into_iter().chain([any_us]) {
            self.does(Action::Play(Play::Seek(time_us)));
            self.rest();
        }
    }

    /// Plays on from `step`, stops a node after a random number of frames, and watches the
    /// consequences. Ends in story mode on `branch`.
    fn break_after(&mut self, step: usize, branch: usize) {
        self.does(Action::Story(story::Action::To(step)));
        self.rest();
        self.next();
        let frames = u32::try_from(self.draw(25)).expect("a small number");
        self.watch(frames);
        self.stop_a_node();
        self.rest();
        self.next();
        self.rest();
        self.does(Action::Story(story::Action::Back));
        self.rest();
        self.look_around();
        self.tell_on(branch);
    }

    /// Intervenes after every step of every branch, or in a sample after [`MAX_BREAKS`] of each.
    fn go(mut self) -> Self {
        for branch in 0..self.model.run.scene.branches.len() {
            // Visit the branch from story mode first, and come back.
            if branch > 0 {
                self.does(Action::Story(story::Action::Branch(branch)));
                self.rest();
                self.does(Action::Story(story::Action::Back));
                self.rest();
            }
            self.tell_on(branch);
            let steps = self.model.run.told_on(branch).into_iter().enumerate();
            let own = steps.filter(|(_, caption)| caption.branch == branch);
            let mut steps: Vec<usize> = own.map(|(step, _)| step).collect();
            while steps.len() > MAX_BREAKS && !sample::is_long_sample() {
                steps.remove(usize::try_from(self.draw(steps.len() as u64)).expect("an index"));
            }
            for step in steps {
                self.break_after(step, branch);
            }
        }
        self
    }
}

mod long {
    use super::*;

    #[test]
    #[expect(clippy::print_stdout, reason = "a failure shows the last walk")]
    fn no_sentence_on_the_screen_is_untrue() {
        let seeds = if sample::is_long_sample() { SEEDS } else { 1 };
        // A long sample takes an hour, so it names each walk and stops at the first that fails.
        for (seed, story) in
            (1..=seeds).flat_map(|seed| sample::stories().map(move |it| (seed, it)))
        {
            println!("seed {seed}: {}", story.name());
            let Walk { seen, untrue, .. } = Walk::begin(story, seed).go();
            assert!(seen > 0, "nothing was said");
            assert!(untrue.is_empty(), "{} of {seen}:\n{}", untrue.len(), untrue.join("\n"));
        }
    }
}
