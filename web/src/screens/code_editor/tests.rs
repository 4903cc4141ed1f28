//! The editor without a browser. A [`Tab`] does the browser's part, with a storage in memory.

mod go_tests;

use lockstep_core::labs::code::Picture;
use lockstep_core::scenario::gallery::Story;

use super::marks::Marks;
use super::test::Progress;
use super::view::banner::Banner;
use super::words::{api, tasks};
use super::*;
use crate::app::action::{Action as PageAction, Open};
use crate::app::effect::Effect;
use crate::app::features::work::browser::{CHANGED, act_on};
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::shared::run::Selection;
use crate::shared::words::Language;
use crate::shared::worker::futures::pack;
use crate::shared::worker::test::{Found, Reply, Work};
use crate::shared::worker::{Errand, carry_out};
use crate::store::storage::InMemory;

struct Tab {
    model: Model,
    memory: InMemory,
    /// The jobs that no web worker has done yet.
    jobs: Vec<Job>,
    /// The number of times that the busy web workers were terminated.
    stops: usize,
    /// The last file that was saved.
    download: Vec<u8>,
}

impl Tab {
    fn at(address: &str, memory: &InMemory) -> Self {
        lockstep_sandbox::native::load().expect("`npm ci` has fetched the engine");
        let memory = memory.clone();
        let (jobs, download) = (Vec::new(), Vec::new());
        let mut tab = Self { model: page(), memory, jobs, stops: 0, download };
        tab.send(PageAction::Open(Open::Visit(None, address.to_owned())));
        tab
    }

    fn echo() -> Self {
        Self::at("write=echo", &InMemory::default())
    }

    fn send(&mut self, action: PageAction) {
        for effect in act_on(&mut self.memory, &mut self.model, action) {
            if let Effect::Ask(Errand::Decode(file), language) = &effect {
                let text = carry_out(*language, &["decode"], file.clone(), &mut |_| ());
                self.act(Action::Loaded(text));
            }
            let Effect::Write(task) = effect else { continue };
            match *task {
                Task::Work(job) => self.jobs.push(*job),
                Task::Meter(file, language) => {
                    let answer = carry_out(language, &["meter"], file.clone(), &mut |_| ());
                    self.act(Action::Go(go::Action::Metered(file, answer)));
                }
                Task::Go(go::Task::Compile { .. }) => {
                    self.act(Action::Go(go::Action::Compiled(true)))
                }
                Task::Go(go::Task::Download { bytes, .. }) => self.download = bytes,
                Task::StopWork => self.stops += 1,
                Task::Go(go::Task::Read(_)) | Task::LoadEditor | Task::AwaitRest => {}
            }
        }
        settle(&mut self.model);
    }

    fn act(&mut self, action: Action) {
        self.send(PageAction::Write(action));
    }

    fn edit(&mut self, text: &str) {
        self.act(Action::Edit(text.to_owned()));
    }

    /// Does the oldest job as a web worker would.
    fn work(&mut self) {
        let job = self.jobs.remove(0);
        let errand = Errand::Test(pack(&job));
        let answer = carry_out(Language::ENGLISH, &errand.parts(), Vec::new(), &mut |_| ());
        self.act(Action::Done(Box::new(job), answer));
    }

    fn writing(&self) -> &Writing {
        self.model.writing.as_ref().expect("the editor is shown")
    }

    fn banner(&self) -> Option<Banner> {
        Banner::of(self.writing(), &self.model.run, Language::ENGLISH)
    }

    fn marks(&self) -> Marks {
        Marks::of(self.writing(), &self.model.run, &self.model.per_run.timeline)
    }
}

fn link_with(source: &str) -> String {
    Scenario { config: Challenge::Echo.config(Program::new(source)), ..Scenario::default() }
        .encode()
}

#[test]
fn a_file_opens_in_utf_16_and_in_an_old_code_page() {
    let utf_16 = "\u{feff}// schön".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [utf_16, b"// sch\xf6n".to_vec()] {
        let mut tab = Tab::echo();
        tab.act(Action::Load(bytes));
        assert_eq!(tab.writing().text(), "// schön");
    }
}

fn reply(seeds: u64, failing: Option<u64>) -> Reply {
    let (link, bare_link) = Default::default();
    let found = failing.map(|seed| Found {
        subject: Subject::Seed(seed),
        moves: 0,
        moves_left: 0,
        link,
        bare_link,
    });
    Reply { tally: Tally { seeds, ..Tally::default() }, found }
}

#[test]
fn the_lowest_failing_seed_is_shrunk_whichever_reply_comes_first() {
    let mut test = Test::new(1, Challenge::Echo, Program::new(""), None, Tally::default(), 300);
    let first = test.begin(&[]).remove(0);
    let mut record = |job: &Job, reply| {
        assert!(test.awaits(job));
        let Progress::Going(jobs) = test.record(&job.work, reply) else { panic!("it has ended") };
        jobs
    };
    let jobs = record(&first, reply(3, None));
    assert_eq!(record(&jobs[2], reply(0, Some(9))), []);
    assert_eq!(record(&jobs[1], reply(1, Some(7))), []);
    let [shrink] = record(&jobs[0], reply(3, None)).try_into().expect("one job follows");
    assert_eq!(shrink.work, Work::Shorten(Subject::Seed(7)));
    assert!(!test.awaits(&jobs[3]));
}

/// Answers every job with a pass. Returns the seeds of those jobs.
fn pass_all(tab: &mut Tab) -> Vec<u64> {
    let mut seeds = Vec::new();
    while let Some(job) = tab.jobs.pop() {
        let Work::Try(runs) = &job.work else { panic!("nothing has failed") };
        seeds.extend(runs.iter().filter_map(Subject::seed));
        let answer = Ok(pack(&reply(runs.len() as u64, None)));
        tab.act(Action::Done(Box::new(job), answer));
    }
    seeds.sort_unstable();
    seeds
}

#[test]
fn a_pass_takes_every_seed_once_and_ticks_only_the_users_own_code() {
    let is_ticked = |tab: &Tab| tab.model.find.progress.is_solved(&list::record(Challenge::Echo));
    let mut tab = Tab::at(&link_with("// theirs"), &InMemory::default());
    tab.act(Action::Test);
    assert_eq!(pass_all(&mut tab), Vec::from_iter(0..300));
    assert!(tab.banner().is_some_and(|it| it.headline.contains("no proof")) && !is_ticked(&tab));
    tab.act(Action::TestMore);
    assert_eq!(pass_all(&mut tab), Vec::from_iter(300..1_300));

    tab.edit("// mine");
    tab.act(Action::Test);
    pass_all(&mut tab);
    assert!(is_ticked(&tab));
    tab.send(PageAction::Open(Open::Link("#write".to_owned())));
    assert_eq!(tab.writing().challenge, Challenge::ExactlyOnce);
}

#[test]
fn a_reply_after_stop_is_ignored_and_a_lost_worker_is_no_verdict() {
    let mut tab = Tab::echo();
    [Action::Test, Action::Stop, Action::Test].into_iter().for_each(|action| tab.act(action));
    let [stopped, current] = [0, 1].map(|index| Box::new(tab.jobs[index].clone()));
    tab.act(Action::Done(stopped, Err(String::new())));
    assert!(tab.writing().test.is_some());
    tab.act(Action::Done(current, Err(String::new())));
    assert_eq!((tab.writing().problem, tab.banner()), (Some(Problem::NoWorker), None));
}

#[test]
fn a_draft_outlasts_a_reload_a_link_a_file_and_a_reset() {
    let mut tab = Tab::echo();
    tab.edit("// mine");
    let tab = Tab::at("write=echo", &tab.memory);
    assert_eq!((tab.writing().text(), source_of(&tab.model.run)), ("// mine", "// mine"));
    let starter = Challenge::Echo.starter();
    assert_eq!(Tab::at(&link_with(starter), &tab.memory).writing().text(), starter);

    let mut tab = Tab::at(&link_with("// theirs"), &tab.memory);
    assert_eq!((tab.writing().text(), tab.writing().draft()), ("// theirs", "// mine"));
    tab.edit("// theirs, edited");
    tab.act(Action::Load("\u{feff}// a\r\n// file".into()));
    tab.act(Action::Reset);
    let mut tab = Tab::at("write=echo", &tab.memory);
    assert_eq!(tab.writing().text(), starter);
    assert_eq!(tab.writing().record.earlier, ["// a\n// file", "// theirs, edited", "// mine"]);
    tab.act(Action::Restore(2));
    assert_eq!(tab.writing().text(), "// mine");
}

#[test]
fn a_file_that_cannot_run_changes_nothing() {
    let mut tab = Tab::echo();
    let long = Program::MAX_BYTES + 1;
    for (bytes, problem) in
        [(vec![b' '; long], Problem::LongFile(long)), (b"a\0b\0".to_vec(), Problem::NotText)]
    {
        tab.act(Action::Load(bytes));
        assert_eq!((tab.writing().problem, &tab.writing().record.draft), (Some(problem), &None));
    }
}

#[test]
fn a_tab_follows_another_or_keeps_its_draft_as_a_version() {
    let (mut one, mut other) = (Tab::echo(), Tab::echo());
    one.edit("// one");
    other.memory = one.memory.clone();
    other.edit("// other");
    one.memory = other.memory.clone();
    one.send(CHANGED);
    assert_eq!(one.writing().text(), "// other");
    assert_eq!(one.writing().record.earlier, ["// one"]);
}

#[test]
fn a_full_storage_keeps_the_old_draft_until_its_copy_fits() {
    let mut tab = Tab::echo();
    tab.edit("// my long draft");
    tab.memory.is_full = true;
    tab.act(Action::Load("// new".into()));
    tab.send(CHANGED);
    assert!(tab.writing().record.is_unsaved && tab.writing().text() == "// new");
    assert_eq!(Tab::at("write=echo", &tab.memory).writing().text(), "// my long draft");
    tab.memory.is_full = false;
    tab.edit("// newer");
    assert!(!tab.writing().record.is_unsaved);
}

#[test]
fn lines_are_marked_only_while_the_text_is_the_runs_program() {
    let mut tab = Tab::echo();
    let has_asked =
        |tab: &Tab| tab.model.run.scene.view.messages.iter().any(|it| it.id.from.0 == 0);
    (1..20).find(|step| {
        tab.act(Action::GoTo(*step));
        has_asked(&tab)
    });
    let picture = tab.model.run.scene.view.picture::<Picture>().expect("it is this lab's");
    assert_eq!(picture.latest().map(|server| server.node), Some(NodeId(0)));
    let echo = tab.model.run.scene.view.messages.iter().find(|it| it.id.from.0 == 0);
    tab.model.run.selection = echo.map(|message| Selection::Message(message.id));
    let line_of = |text| (1..).zip(tab.writing().text().lines()).find(|it| it.1.contains(text));
    let [handler, send] = ["on(\"request\"", "send(\"n2\""].map(|it| line_of(it).map(|it| it.0));
    let marks = tab.marks();
    assert_eq!((marks.handler.map(|it| it.line), marks.selected), (handler, send));
    assert_eq!(marks.sent, Vec::from_iter(send));

    tab.edit("let a = 1;\nlet b = ;\n");
    assert_eq!(tab.marks(), Marks::default());
    tab.act(Action::Rest);
    assert_eq!(tab.marks().error.map(|(line, _)| line), Some(2));
}

#[test]
fn each_task_has_a_story_and_the_same_code_in_both_languages() {
    for challenge in Challenge::ALL {
        assert!(Story::ALL.iter().any(|story| story.name() == tasks::story(challenge)));
        let [english, indonesian] = Language::complete().map(|language| {
            let task = tasks::task(challenge, language);
            let text = [task.input, task.output, task.checks].concat();
            Vec::from_iter(text.split('`').skip(1).step_by(2).map(str::to_owned))
        });
        assert_eq!(english, indonesian, "{challenge:?}");
    }
}

#[test]
fn every_name_that_is_completed_exists_in_the_sandbox() {
    let completions = api::completions(Language::ENGLISH);
    let names: Vec<_> = completions.lines().filter_map(|line| line.split('\t').next()).collect();
    let mut tab = Tab::echo();
    tab.edit(&format!("for (const it of [{}]) assert(it);", names.join(", ")));
    tab.act(Action::Rest);
    assert_eq!(tab.writing().start_failure, None);
}

#[test]
fn a_hand_in_needs_a_number_and_holds_the_text_as_it_is_now() {
    let mut tab = Tab::echo();
    let copied = |tab: &mut Tab| {
        let copy = PageAction::Write(Action::HandIn(hand_in::Action::Copy));
        act(&mut tab.model, [copy]).into_iter().find_map(|effect| match effect {
            Effect::Copy(address) => Scenario::decode(&address).ok(),
            _ => None,
        })
    };
    tab.edit("// Mine");
    assert_eq!(copied(&mut tab), None);
    tab.act(Action::HandIn(hand_in::Action::Student(" 2301 ".to_owned())));
    let scenario = copied(&mut tab).expect("a link is copied");
    assert_eq!(scenario.config, Challenge::Echo.config(Program::new("// Mine")));
    assert_eq!(scenario.hand_in.map(|own| own.student).as_deref(), Some("2301"));
}

mod long {
    use super::*;

    #[test]
    fn a_test_opens_its_shrunk_failure_and_the_next_one_tries_it_first() {
        let mut tab = Tab::echo();
        tab.act(Action::Test);
        while !tab.jobs.is_empty() {
            tab.work();
        }
        let banner = tab.banner().expect("the starter fails");
        assert!(banner.verdict.starts_with("Run 1 (seed 0) failed: "), "{banner:?}");
        assert!(banner.headline.contains("no reply"), "{banner:?}");
        assert!(banner.remark.starts_with("Shortened from"), "{banner:?}");
        assert!(tab.model.run.session.choices().len() <= 2, "a lost message is enough");

        let mut reader = Tab::at(&tab.model.scenario().encode(), &InMemory::default());
        assert_eq!(reader.banner().map(|it| it.headline).as_ref(), Some(&banner.headline));
        reader.act(Action::ShowDraft);
        assert_eq!(reader.banner(), None);

        seek(&mut tab.model, 0);
        tab.edit("// another try");
        tab.act(Action::ShowRunCode);
        assert_eq!(tab.writing().text(), Challenge::Echo.starter());
        tab.act(Action::ShowDraft);
        assert_eq!(tab.banner(), Some(banner), "it stays with its run");
        tab.act(Action::Reset);
        let mut later = Tab::at("write=echo", &tab.memory);
        later.act(Action::Test);
        later.work();
        later.act(Action::Stop);
        let verdict = later.banner().expect("Stop opens the run that is being shrunk").verdict;
        assert!(verdict.starts_with("An earlier test's run failed"), "{verdict}");
        let failures = later.model.store.read(&crate::store::Kind::Failures.slot("echo"));
        assert_eq!(failures.map(|links| links.split(' ').count()), Some(1));
    }

    #[test]
    fn a_failure_has_its_sentence_at_once_and_then_its_moments_with_their_lines() {
        let mut tab = Tab::echo();
        tab.act(Action::Test);
        tab.work();
        let shrinking = Rendered::of(&tab.model).text(".failure-pane");
        assert!(
            shrinking.contains("no reply") && shrinking.contains("repairs left"),
            "{shrinking}"
        );
        while !tab.jobs.is_empty() {
            tab.work();
        }
        let titles = Rendered::of(&tab.model).texts(".moments strong");
        assert_eq!(titles[0], "n1 handles a message from c1.");
        assert_eq!(Rendered::of(&tab.model).text(".selected strong"), titles[0]);
        assert_eq!((tab.marks().moment, tab.marks().sent), (Some(0), vec![5]));

        let (link, last) = (tab.model.scenario().encode(), titles.len() - 1);
        tab.act(Action::Moment(Some(last)));
        assert_eq!(Rendered::of(&tab.model).text(".selected strong"), "The work is overdue.");
        let reader = Tab::at(&link, &InMemory::default());
        assert_eq!(Rendered::of(&reader.model).texts(".moments strong"), titles);

        tab.act(Action::GoTo(1));
        assert_eq!((tab.marks().moment, tab.model.run.scene.steps()), (None, 1));
        tab.act(Action::Moment(None));
        assert_eq!(Rendered::of(&tab.model).texts(".moments strong"), titles);
    }
}
