//! Applies the editor's actions, and keeps its state in sync with the open run.

use lockstep_core::check::Verdict;
use lockstep_core::exercise::student_key;
use lockstep_core::lab::declared::Program;
use lockstep_core::lab::{Names, Session};
use lockstep_core::labs::code::moments::key_moments;
use lockstep_core::labs::code::part::Selection;
use lockstep_core::labs::code::search::DEFAULT_RUNS;
use lockstep_core::labs::code::{Challenge, Finding, Part, Picture};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::sim::run::Goal;

use crate::player::playback::update as playback;
use crate::screens::code_editor::drafts::{self, MAX_FAILURES, RECENT_VERSIONS, Record};
use crate::screens::code_editor::test::{Progress, Test};
use crate::screens::code_editor::{
    Action, Drawer, Failure, HandedIn, Opened, Outcome, Problem, Request, Task, Writing, hand_in,
    source_of,
};
use crate::screens::student;
use crate::shared::run::{Origin, Run};
use crate::shared::worker::Answer;
use crate::shared::worker::futures::unpack;
use crate::shared::worker::test::{Found, Job, Subject, Tally};
use crate::store::{Kind, Store};

/// The number of additional runs that are offered after a pass.
pub(super) const MORE_RUNS: u64 = 1_000;

/// The size of a deletion from which the draft is first kept as an earlier version.
const LARGE_CUT_BYTES: usize = 400;

pub(crate) fn update(
    writing: &mut Writing,
    run: &mut Run,
    store: &mut Store,
    action: Action,
) -> Vec<Request> {
    match action {
        Action::Choose(challenge) => return choose(writing, store, challenge),
        Action::Edit(text) => return edit(writing, store, &text),
        Action::Rest => writing.start_failure = start_failure(writing),
        Action::Load(bytes) => return vec![Request::Decode(bytes)],
        Action::Loaded(text) => return load(writing, store, text),
        Action::Reset => return replace(writing, store, writing.challenge.starter()),
        Action::Restore(index) => {
            let version = writing.record.earlier.get(index).cloned();
            return version.map(|text| replace(writing, store, &text)).unwrap_or_default();
        }
        Action::DeleteOldVersions => {
            let earlier = &writing.record.earlier;
            drafts::delete_old(
                store,
                writing.challenge,
                &earlier[..earlier.len().min(RECENT_VERSIONS)],
            );
        }
        Action::Claim => {
            drafts::claim(store, writing.challenge);
            return choose(writing, store, writing.challenge);
        }
        Action::AddToMyWork => {
            let Some(author) = writing.other_author() else { return Vec::new() };
            student::use_number(store, author);
            merge_hand_in(writing, store);
            let text = writing.text().to_owned();
            return replace(writing, store, &text);
        }
        Action::ShowRunCode => show(writing, Some(source_of(run).to_owned())),
        // Keep the user's own run open: it may be a failure that they are studying.
        Action::ShowDraft if run.origin == Origin::Own && writing.other_author().is_none() => {
            show(writing, None)
        }
        Action::ShowDraft => return choose(writing, store, writing.challenge),
        Action::Save => {
            let name = format!("{}.js", writing.challenge.name());
            return vec![Request::Download(name, writing.text().to_owned())];
        }
        Action::CopyLink => return open_and(writing, Request::Share),
        Action::HandIn(action) => return Vec::from_iter(hand_in::update(writing, store, action)),
        Action::Run => {
            writing.show_run();
            return open_and(writing, Request::Play);
        }
        // The chunk for Go applies these.
        Action::Go(_) => {}
        // The bugs that a course's own tests have left are rare, so the test goes on until Stop.
        Action::Test if writing.go.running.is_some() => {
            return begin_test(writing, store, Tally::default(), u64::MAX);
        }
        Action::Test => return begin_test(writing, store, Tally::default(), DEFAULT_RUNS),
        Action::TestMore => {
            // The tally is valid only for the code of the open run.
            return match writing.opened.as_ref().and_then(|opened| opened.outcome.as_ref()) {
                Some(&Outcome::Passed(tally)) if writing.is_text_of(run) => {
                    begin_test(writing, store, tally, MORE_RUNS)
                }
                _ => begin_test(writing, store, Tally::default(), DEFAULT_RUNS),
            };
        }
        Action::Stop => return conclude(writing, store),
        Action::Done(job, answer) => return hear(writing, store, &job, answer),
        Action::GoTo(step) => {
            writing.failure_mut().into_iter().for_each(|failure| failure.selected = None);
            go_to(run, step);
        }
        Action::Moment(index) => select_moment(writing, run, index),
        Action::Replay => {
            writing.failure_mut().into_iter().for_each(|failure| failure.selected = None);
            playback::seek(run, 0);
            return vec![Request::Play];
        }
        Action::Toggle(drawer) => {
            writing.drawer = Some(drawer).filter(|it| writing.drawer != Some(*it))
        }
        Action::Console(node) => writing.console = node,
        Action::ShowRun(shows_run) => writing.shows_run = shows_run,
        Action::EditorMissed => writing.problem = Some(Problem::NoEditor),
        Action::LoadEditor => {
            writing.problem = None;
            return vec![Request::Browser(Task::LoadEditor)];
        }
    }
    Vec::new()
}

/// Records that the code of the open run is that of a hand-in.
pub(crate) fn attribute(writing: &mut Writing, run: &Run, own: &HandIn) {
    let code = source_of(run);
    let is_known = |it: &HandedIn| it.own == *own && it.code == code;
    if !writing.handed_in.as_ref().is_some_and(is_known) && !student_key(&own.student).is_empty() {
        let (code, edited) = (code.to_owned(), code.to_owned());
        writing.handed_in = Some(HandedIn { own: own.clone(), code, edited, passed: None });
    }
}

/// Adds the hand-in that is shown to the stored work, if its number is in use.
fn merge_hand_in(writing: &mut Writing, store: &mut Store) {
    let (challenge, text) = (writing.challenge, writing.text().to_owned());
    if let Some(it) = writing.handed_in.as_mut().filter(|it| it.has_text(&text))
        && student::is_in_use(store, &it.own.student)
    {
        drafts::merge(store, challenge, &it.code, &it.own);
        if let Some(code) = it.passed.take() {
            drafts::pass(store, challenge, &code);
        }
    }
}

/// Syncs the editor with the open run, which belongs to `challenge`. Called after every action.
pub(crate) fn keep_up(
    writing: &mut Writing,
    run: &Run,
    store: &Store,
    challenge: Challenge,
) -> Vec<Request> {
    let mut requests = Vec::new();
    if !std::mem::replace(&mut writing.has_asked_for_editor, true) {
        requests.push(Request::Browser(Task::LoadEditor));
    }
    let followed = follow(writing, store);
    // A run that has just been opened is not the last student's.
    requests.extend(followed.into_iter().filter(|_| writing.opened.is_some()));
    if writing.opened.is_none() {
        requests.extend(enter(writing, store, challenge));
        let go = run.session.config().program().filter(|program| program.wasm.is_some());
        if std::mem::replace(&mut writing.go.running, go.cloned()).as_ref() != go {
            requests.extend(stop_test(writing));
            writing.drawer = None;
        }
        // A run from a link or a file brings its own code. Other runs use a version of the draft.
        if run.origin != Origin::Own {
            requests.extend(stop_test(writing));
            show(writing, go.is_none().then(|| source_of(run).to_owned()));
            (writing.shows_run, writing.drawer) = (true, None);
        }
    }
    let version = (run.session.revision(), run.session.current_branch());
    let is_arriving = writing.opened.is_none();
    writing.opened.take_if(|opened| opened.version != version);
    let opened = writing.opened.get_or_insert(Opened { version, is_arriving, ..Opened::default() });
    if !run.session.is_travelling() {
        opened.failure = opened.failure.take().or_else(|| first_failure(run));
        let has_arrived = std::mem::take(&mut opened.is_arriving);
        match &mut opened.failure {
            Some(failure) if failure.step != run.scene.steps() => failure.selected = None,
            // An error at the very start has nothing that leads to it.
            Some(failure) if has_arrived && failure.step > 0 => explain(failure, run, None),
            _ => {}
        }
    }
    requests
}

fn go_to(run: &mut Run, step: u64) {
    run.player.pause();
    playback::set_out(run, Goal::Steps(step));
}

/// Shows the moments of the failure. The cursor stays at the failure, so a shared link opens there.
fn select_moment(writing: &mut Writing, run: &mut Run, index: Option<usize>) {
    writing.drawer.take_if(|drawer| *drawer != Drawer::Console);
    writing.go.chosen_file = None;
    let Some(failure) = writing.failure_mut() else { return };
    explain(failure, run, index);
    go_to(run, failure.step);
}

/// Selects the moment at `index`, or else the key moment.
fn explain(failure: &mut Failure, run: &Run, index: Option<usize>) {
    if failure.moments.is_empty() {
        failure.moments = key_moments(&run.session, &failure.finding, failure.step);
    }
    let index = index.filter(|index| *index < failure.moments.len());
    failure.selected = index.or_else(|| failure.moments.iter().position(|it| it.is_key));
}

/// Attaches a test's result to the run that has just been opened for it.
pub(crate) fn show_outcome(writing: &mut Writing, run: &Run, outcome: Outcome) {
    let version = (run.session.revision(), run.session.current_branch());
    writing.opened =
        Some(Opened { version, outcome: Some(outcome), failure: None, is_arriving: true });
    writing.show_run();
}

pub(crate) fn stop_test(writing: &mut Writing) -> Vec<Request> {
    writing.test.take().map(|_| Request::Browser(Task::StopWork)).into_iter().collect()
}

/// Stops the test, and shows its failure so far. An endless test without one has passed.
fn conclude(writing: &mut Writing, store: &mut Store) -> Vec<Request> {
    let Some(mut test) = writing.test.take() else { return Vec::new() };
    let mut requests = vec![Request::Browser(Task::StopWork)];
    if let Some(found) = test.found.take() {
        requests.extend(report(writing, store, found));
    } else if test.all_seeds().is_none() && test.tally.seeds > 0 {
        requests.extend(pass(writing, store, test));
    }
    requests
}

fn first_failure(run: &Run) -> Option<Failure> {
    let picture = run.scene.view.picture::<Picture>()?;
    let finding = picture.findings.first()?;
    run.scene.checks.iter().find_map(|report| match &report.verdict {
        Verdict::Fails(failure) if report.check.name() == finding.check().name() => {
            let (finding, step, dropped) = (finding.clone(), failure.step, picture.dropped.clone());
            Some(Failure { finding, step, dropped, moments: Vec::new(), selected: None })
        }
        _ => None,
    })
}

/// Starts the nodes with the editor's text, and returns the first error or limit that halts one.
fn start_failure(writing: &Writing) -> Option<Finding> {
    let session = Session::open(&writing.challenge.config(writing.program()?), 0, Vec::new());
    let view = session.view(0);
    let mut findings = view.picture::<Picture>()?.findings.iter();
    findings.find(|finding| matches!(finding, Finding::Halted { .. })).cloned()
}

/// Switches to `challenge`, unless it is the current one.
fn enter(writing: &mut Writing, store: &Store, challenge: Challenge) -> Vec<Request> {
    if std::mem::replace(&mut writing.challenge, challenge) == challenge {
        return Vec::new();
    }
    follow(writing, store);
    (writing.foreign, writing.console) = (None, None);
    renew(writing);
    stop_test(writing)
}

fn choose(writing: &mut Writing, store: &Store, challenge: Challenge) -> Vec<Request> {
    let mut requests = enter(writing, store, challenge);
    follow(writing, store);
    if writing.go.running.take().is_some() {
        requests.extend(stop_test(writing));
    }
    show(writing, None);
    writing.shows_run = false;
    if writing.record.draft.is_none() {
        writing.drawer = Some(Drawer::Task);
    }
    let starter = || scenario(challenge, Program::new(challenge.starter()));
    requests.push(Request::Open(fault_free(writing).unwrap_or_else(starter)));
    requests
}

/// Shows `foreign` code instead of the draft. `None` shows the draft.
fn show(writing: &mut Writing, foreign: Option<String>) {
    let old = writing.text().to_owned();
    writing.foreign = foreign.filter(|text| text != writing.draft());
    if writing.text() != old {
        renew(writing);
    }
}

/// Makes the editor element reload the text, and clears the errors of the old text.
fn renew(writing: &mut Writing) {
    writing.edition += 1;
    writing.start_failure = None;
    writing.problem.take_if(|problem| *problem != Problem::NoEditor);
}

/// Reads the student's work again if the store or the challenge has changed.
fn follow(writing: &mut Writing, store: &Store) -> Vec<Request> {
    let source = Some((store.revision(), writing.challenge));
    let before = std::mem::replace(&mut writing.source, source);
    if before == source {
        return Vec::new();
    }
    let shown = writing.text().to_owned();
    let old = std::mem::replace(&mut writing.record, Record::read(store, writing.challenge));
    let is_other_student = before.is_some() && old.student != writing.record.student;
    let is_same_work = !is_other_student && before.is_some_and(|it| it.1 == writing.challenge);
    // The browser has deleted the draft. It stays on the screen, and the next edit stores it.
    let deleted = old.draft.filter(|_| is_same_work && writing.record.draft.is_none());
    writing.foreign = writing.foreign.take().or(deleted).filter(|text| text != writing.draft());
    if before.is_none() && writing.record.draft.is_some() {
        writing.drawer = None;
    }
    if writing.text() == shown {
        return Vec::new();
    }
    renew(writing);
    if !is_other_student || writing.go.running.is_some() {
        return Vec::new();
    }
    // The run and the test have the last student's code.
    let reopened = fault_free(writing).map(Request::Replace);
    stop_test(writing).into_iter().chain(reopened).collect()
}

fn edit(writing: &mut Writing, store: &mut Store, text: &str) -> Vec<Request> {
    (writing.start_failure, writing.problem) = (None, None);
    if writing.other_author().is_some()
        && let Some(handed_in) = &mut writing.handed_in
    {
        text.clone_into(&mut handed_in.edited);
        writing.foreign = Some(text.to_owned());
        return vec![Request::Browser(Task::AwaitRest)];
    }
    merge_hand_in(writing, store);
    let is_large_cut = text.len() + LARGE_CUT_BYTES <= writing.text().len();
    if writing.foreign.take().is_some() || is_large_cut {
        drafts::replace(store, writing.challenge, text);
    } else {
        store.put(&drafts::slot(store, Kind::Code, writing.challenge), text);
    }
    // The editor has this text already, and must keep its cursor.
    writing.record.draft = Some(text.to_owned());
    vec![Request::Browser(Task::AwaitRest)]
}

/// Replaces the draft, and opens a run of the new one.
fn replace(writing: &mut Writing, store: &mut Store, text: &str) -> Vec<Request> {
    drafts::replace(store, writing.challenge, text);
    (writing.record.draft, writing.foreign) = (Some(text.to_owned()), None);
    renew(writing);
    let mut requests = stop_test(writing);
    requests.extend(fault_free(writing).map(Request::Open));
    requests
}

fn load(writing: &mut Writing, store: &mut Store, text: Answer) -> Vec<Request> {
    writing.shows_run = false;
    writing.problem = Some(match text.map(|text| Program::new(&text)) {
        Ok(program) if program.check().is_ok() => {
            return replace(writing, store, &program.source);
        }
        Ok(program) => Problem::LongFile(program.source.len()),
        Err(cause) if cause.is_empty() => Problem::NotRead,
        Err(_) => Problem::NotText,
    });
    Vec::new()
}

fn scenario(challenge: Challenge, program: Program) -> Box<Scenario> {
    Box::new(Scenario { config: challenge.config(program), ..Scenario::default() })
}

/// Returns a run of a program without faults. If it has `parts`, the run is one of the chosen part,
/// or else of the log.
pub(super) fn plain_run(
    challenge: Challenge,
    program: Program,
    parts: Option<Selection>,
) -> Box<Scenario> {
    let part = match parts.filter(|_| challenge == Challenge::RaftStore) {
        Some(Selection::Only(part)) => part,
        Some(Selection::All) => Part::B,
        None => return scenario(challenge, program),
    };
    let (config, choices) = (part.config(program), part.sample_choices());
    Box::new(Scenario { config, choices, ..Scenario::default() })
}

/// Returns a run of the editor's text without faults, unless the text is too long.
fn fault_free(writing: &Writing) -> Option<Box<Scenario>> {
    Some(plain_run(writing.challenge, writing.program()?, writing.parts()))
}

fn open_and(writing: &Writing, then: Request) -> Vec<Request> {
    fault_free(writing).map(|scenario| vec![Request::Open(scenario), then]).unwrap_or_default()
}

fn work(jobs: Vec<Job>) -> impl Iterator<Item = Request> {
    jobs.into_iter().map(|job| Request::Browser(Task::Work(Box::new(job))))
}

/// Starts a test of `runs` seeds, continuing after those counted in `tally`.
fn begin_test(writing: &mut Writing, store: &Store, tally: Tally, runs: u64) -> Vec<Request> {
    let mut requests = stop_test(writing);
    let Some(program) = writing.program() else { return requests };
    writing.tests += 1;
    writing.problem.take_if(|problem| *problem != Problem::NoEditor);
    let parts = writing.parts();
    let mut test = Test::new(writing.tests, writing.challenge, program, parts, tally, runs);
    let mut failures = failures(writing, store);
    // A run of a part needs a program with parts, and is repeated only while that part is tested.
    failures.retain(|link| {
        match (Scenario::decode(link).ok().and_then(|it| Part::of(&it.config)), parts) {
            (Some(part), Some(Selection::Only(chosen))) => part == chosen,
            (part, parts) => part.is_some() == parts.is_some(),
        }
    });
    requests.extend(work(test.begin(if tally.seeds == 0 { &failures } else { &[] })));
    writing.test = Some(test);
    requests
}

/// Handles a web worker's answer.
fn hear(writing: &mut Writing, store: &mut Store, job: &Job, answer: Answer) -> Vec<Request> {
    let Some(test) = writing.test.as_mut().filter(|test| test.awaits(job)) else {
        return Vec::new();
    };
    let Some(reply) = answer.ok().and_then(|text| unpack(&text)) else {
        (writing.problem, writing.shows_run) = (Some(Problem::NoWorker), false);
        return stop_test(writing);
    };
    match test.record(&job.work, reply) {
        Progress::Going(jobs) => {
            let begins_shrinking = test.is_shrinking() && test.finding.is_none();
            // Each queued run of a Go program would delay the shrinking by seconds.
            let stop = (begins_shrinking && test.program.wasm.is_some()).then_some(Task::StopWork);
            if begins_shrinking {
                test.finding = test.found.as_ref().and_then(|found| finding_in(&found.link));
                writing.show_run();
            }
            stop.map(Request::Browser).into_iter().chain(work(jobs)).collect()
        }
        Progress::Passed => {
            writing.test.take().map(|test| pass(writing, store, test)).unwrap_or_default()
        }
        Progress::Shrunk(found) => {
            // Without a shrinking, later runs of the test are still queued.
            let stop = test.finding.is_none() && test.program.wasm.is_some();
            writing.test = None;
            let stop = stop.then_some(Request::Browser(Task::StopWork));
            stop.into_iter().chain(report(writing, store, found)).collect()
        }
    }
}

/// Replays a link, and returns its first finding.
fn finding_in(link: &str) -> Option<(Finding, Names)> {
    let mut session = Scenario::decode(link).ok()?.open();
    while !session.work(u64::MAX) {}
    Some((session.view(0).picture::<Picture>()?.findings.first()?.clone(), session.names()))
}

fn pass(writing: &mut Writing, store: &mut Store, test: Test) -> Vec<Request> {
    let passed = test.passed_in_order();
    let Test { challenge, program, tally, parts, .. } = test;
    let link = plain_run(challenge, program.clone(), parts).encode();
    let outcome = parts.map_or(Outcome::Passed(tally), |_| Outcome::PassedInParts(tally, passed));
    // Passing with the code of somebody else's link does not count as the user's solution.
    if writing.foreign.is_none() && program.wasm.is_none() {
        drafts::pass(store, challenge, &program.source);
    } else if let Some(it) = writing.handed_in.as_mut().filter(|it| it.has_text(&program.source)) {
        // The pass is its author's, from the time that their number is in use.
        it.passed = Some(program.source.to_string());
        merge_hand_in(writing, store);
    }
    vec![Request::Report(link, outcome)]
}

/// Tells whether a run is one of a part's scripts. The next test makes those again anyway, and fits
/// them to the leaders of the next build.
pub(super) fn is_scripted(subject: &Subject) -> bool {
    matches!(subject, Subject::InPart(seed) if Part::is_scripted(*seed))
}

/// Lists the links of the failed runs that the next test tries first, without their code.
fn failures(writing: &Writing, store: &Store) -> Vec<String> {
    if writing.go.running.is_some() {
        return writing.go.failures.clone();
    }
    let links = store.read(&drafts::slot(store, Kind::Failures, writing.challenge));
    links.unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

/// Opens a failed run, and stores it so that the next test tries it first.
fn report(writing: &mut Writing, store: &mut Store, found: Found) -> Vec<Request> {
    let Found { subject, moves, link, bare_link, .. } = found;
    let mut failures = failures(writing, store);
    failures.retain(|old| !matches!(&subject, Subject::Earlier(link) if link == old));
    if !is_scripted(&subject) {
        failures.retain(|old| *old != bare_link);
        failures.insert(0, bare_link);
        failures.truncate(MAX_FAILURES);
    }
    match writing.go.running {
        Some(_) => writing.go.failures = failures,
        None if writing.other_author().is_some() => {}
        None => {
            store.put(&drafts::slot(store, Kind::Failures, writing.challenge), &failures.join(" "))
        }
    }
    vec![Request::Report(link, Outcome::Failed { subject, moves })]
}
