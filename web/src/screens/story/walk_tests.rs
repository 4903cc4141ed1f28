//! A walk through the stories, in which somebody stops a node at each step: no sentence that is on
//! the screen takes something for granted that is not so. Without `LOCKSTEP_ALL`, it takes every
//! fourth story.
//!
//! It looks at what the page shows, and asks the run itself. What the page judges by is not asked.

use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Caption, caption_answer};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::Luck;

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

/// With how many seeds all stories are walked through, where there is time.
const SEEDS: u64 = 20;
/// From one frame to the next, in milliseconds: on a slow machine.
const FRAME_MS: f64 = 90.0;
/// How many frames the page may take until it rests.
const MAX_FRAMES: u32 = 10_000;

/// Somebody who goes through a story.
struct Walk {
    model: Model,
    story: Story,
    luck: Luck,
    /// How many numbers were drawn.
    drawn: u64,
    now_ms: f64,
    /// How many sentences were looked at.
    seen: usize,
    /// Sentences that were on the screen and untrue: when, on which branch, and what is so.
    untrue: Vec<String>,
}

impl Walk {
    fn begin(story: Story, seed: u64) -> Self {
        let mut model = page();
        model.story = Some(Telling::default());
        let place = Story::ALL.iter().position(|other| *other == story);
        let luck = Luck::new(seed).stream(place.expect("it is in the gallery") as u64);
        let mut walk =
            Self { model, story, luck, drawn: 0, now_ms: 0.0, seen: 0, untrue: Vec::new() };
        walk.does(Action::Open(Open::Story(story)));
        walk.rest();
        walk
    }

    /// A number below `end`, by chance.
    fn draw(&mut self, end: u64) -> u64 {
        self.drawn += 1;
        self.luck.between(self.drawn, 0, 0, end - 1)
    }

    /// Does something, and looks at the screen.
    fn does(&mut self, action: Action) {
        act(&mut self.model, [action]);
        self.look();
    }

    /// Lets the page draw some frames, and looks at each.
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

    /// What somebody says on the screen.
    fn said(&self) -> Option<String> {
        let language = Language::ENGLISH;
        match &self.model.story {
            Some(telling) => Some(sentence(&self.model.run, telling, language)),
            None => self.model.run.said(language).map(str::to_owned),
        }
    }

    /// Asks the run whether what is said is so.
    fn look(&mut self) {
        let (run, session) = (&self.model.run, &self.model.run.session);
        // On its way to another moment, the run is not what is on the screen.
        if session.is_travelling() || session.digest() != run.scene.digest {
            return;
        }
        let Some(said) = self.said() else { return };
        // What the page says by itself is no caption. The same words may be said twice.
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

    /// On to what comes next in this run: after its last step, a story leads to the next one.
    fn next(&mut self) {
        let run = &self.model.run;
        let telling = self.model.story.as_ref().expect("it is told");
        if telling.is_left(run) || !telling.is_at_end(run) {
            self.does(Action::Story(story::Action::Next));
        }
    }

    /// Somebody crashes or pauses a node.
    fn stop_a_node(&mut self) {
        let nodes = self.model.run.session.names().nodes().count();
        let node = NodeId(u8::try_from(self.draw(nodes as u64)).expect("few nodes"));
        let command = if self.draw(2) == 0 { Command::Crash } else { Command::Pause };
        self.does(Action::Select(Some(Selection::Node(node))));
        self.does(Action::from(command));
    }

    /// Goes to another branch in the laboratory, and is told the story there.
    fn tell_on(&mut self, branch: usize) {
        self.does(Action::Story(story::Action::Tell(false)));
        self.does(Action::Branch(branch));
        self.rest();
        self.does(Action::Story(story::Action::Tell(true)));
    }

    /// The same moment in the laboratory, on every branch, how it goes on there, and any other
    /// moment.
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

    /// From a step of a branch on to the next one; on the way a node is stopped, and what follows
    /// is watched. Then back to the step.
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

    /// Goes through the whole story, on each branch that is told.
    fn go(mut self) -> Self {
        for branch in 0..self.model.run.scene.branches.len() {
            // As who turns off there, and comes back.
            if branch > 0 {
                self.does(Action::Story(story::Action::Branch(branch)));
                self.rest();
                self.does(Action::Story(story::Action::Back));
                self.rest();
            }
            self.tell_on(branch);
            let steps = self.model.run.told_on(branch).into_iter().enumerate();
            let own = steps.filter(|(_, caption)| caption.branch == branch);
            for step in own.map(|(step, _)| step).collect::<Vec<_>>() {
                self.break_after(step, branch);
            }
        }
        self
    }
}

#[test]
fn no_sentence_on_the_screen_is_untrue() {
    let (seeds, stride) =
        if std::env::var_os("LOCKSTEP_ALL").is_some() { (SEEDS, 1) } else { (1, 4) };
    let (mut seen, mut untrue) = (0, Vec::new());
    for (seed, story) in
        (1..=seeds).flat_map(|seed| Story::ALL.map(|story| (seed, story))).step_by(stride)
    {
        let walk = Walk::begin(story, seed).go();
        assert!(walk.seen > 0, "{}: nothing was said", story.name());
        seen += walk.seen;
        untrue.extend(walk.untrue);
    }
    assert!(untrue.is_empty(), "{} of {seen}:\n{}", untrue.len(), untrue.join("\n"));
}
