//! Action handling. Links go to the web worker in small batches, one batch at a time. Code
//! takes longer, so a batch is a few runs of one link.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::labs::code::Challenge;
use lockstep_core::labs::code::search::DEFAULT_RUNS;
use lockstep_core::marking::read::{Correction, ReadError};
use lockstep_core::marking::{
    Class, CodeTest, Judgement, Refusal, Table, exercise_in, linked_scenario,
};

use crate::marking::{
    Action, BODY, Exercise, Input, Kept, Marking, PASTE_FIELD, Proposal, Rejection, Request,
    Status, Task, WATCHED, challenge_in, words,
};
use crate::words::Language;
use crate::worker::Answer;
use crate::worker::futures::{pack, unpack};
use crate::worker::marking::{Contents, Job, PlainTest, Progress, Upload};

/// The fewest links in one job.
const MIN_BATCH: usize = 10;
/// The most jobs for one class. The table is built again after each, so a larger class gets larger
/// jobs.
const MAX_BATCHES: usize = 30;
/// The number of links from which a built-in exercise is proposed.
const SAMPLE: usize = 5;

/// Applies an action.
pub(crate) fn update(marking: &mut Marking, language: Language, action: Action) -> Vec<Request> {
    match action {
        Action::Open(text) if let Some(challenge) = challenge_in(&text) => {
            if marking.test().is_some_and(|test| test.challenge == challenge) {
                return vec![Request::Show];
            }
            if marking.task.is_some() {
                clear(marking);
            }
            vec![Request::Show, Request::DrawSeed(challenge)]
        }
        Action::Open(text) => {
            let had_task = marking.task.is_some();
            if choose(marking, &text) && had_task {
                clear(marking);
            }
            [Request::Show].into_iter().chain(advance(marking)).collect()
        }
        Action::TypeExercise(text) => {
            (marking.exercise_text, marking.rejection) = (text, None);
            Vec::new()
        }
        Action::Choose(text) if let Some(challenge) = challenge_in(&text) => {
            vec![Request::DrawSeed(challenge)]
        }
        Action::Choose(text) => {
            choose(marking, &text);
            begin(marking)
        }
        Action::Drawn(challenge, first_seed) => {
            choose_test(marking, CodeTest { challenge, first_seed, runs: DEFAULT_RUNS });
            begin(marking)
        }
        Action::TypeSeed(text) => {
            marking.seed_text = text;
            Vec::new()
        }
        Action::TypeRuns(text) => {
            marking.runs_text = text;
            Vec::new()
        }
        Action::UseSeeds => {
            typed_test(marking).into_iter().for_each(|test| choose_test(marking, test));
            Vec::from_iter(advance(marking))
        }
        Action::ChooseFile(bytes) => vec![Request::Work(Job::ReadExercise(bytes))],
        Action::ChangeExercise => {
            marking.task = None;
            marking.class.judgements.clear();
            [Request::Focus(BODY)].into_iter().chain(advance(marking)).collect()
        }
        Action::TypeHandIns(text) => {
            marking.pasted = text;
            Vec::new()
        }
        Action::AddPasted if marking.pasted.trim().is_empty() => vec![Request::Focus(PASTE_FIELD)],
        Action::AddPasted => {
            marking.paste_count += 1;
            let name = words::pasted_text(language, marking.paste_count);
            let bytes = std::mem::take(&mut marking.pasted).into_bytes();
            add(marking, name, None, Ok(bytes))
        }
        Action::AddFile(name, bytes) => add(marking, name, None, bytes.ok_or(Status::Failed)),
        Action::AddFolder(name, paths, bytes) => add(marking, name, Some(paths), Ok(bytes)),
        Action::RefuseFolder(name) => {
            add(marking, name, None, Err(Status::Refused(ReadError::FolderTooLarge)))
        }
        Action::Correct { file, table, role, pick } => {
            let Some(kept) = kept(marking).find(|kept| kept.file == file) else {
                return Vec::new();
            };
            let (table, corrections) = (Some(table), &mut kept.upload.corrections);
            corrections.retain(|known| (&known.table, known.role) != (&table, role));
            corrections.extend(pick.map(|pick| Correction { table, role, pick }));
            vec![Request::Work(Job::Reread(pack(&kept.upload), kept.bytes.clone()))]
        }
        Action::ToggleAdding => {
            marking.is_adding = !marking.is_adding;
            Vec::from_iter(marking.is_adding.then_some(Request::Focus(PASTE_FIELD)))
        }
        Action::Clear => {
            clear(marking);
            vec![Request::Focus(BODY)]
        }
        Action::ToggleStop => {
            marking.is_stopped = !marking.is_stopped;
            Vec::from_iter(advance(marking))
        }
        Action::ToggleFold(group) => {
            match marking.unfolded.iter().position(|other| *other == group) {
                Some(index) => _ = marking.unfolded.remove(index),
                None => marking.unfolded.push(group),
            }
            Vec::new()
        }
        Action::Watch(source) => {
            marking.watched = Some(source);
            Vec::new()
        }
        Action::Save => {
            let class = pack(&marking.class);
            let job = marking.task.as_ref().map(|task| match task {
                Task::Exercise(exercise) => Job::Export(exercise.link.clone(), class),
                Task::Code(test) => Job::ExportCode(pack(&PlainTest::from(test)), class),
            });
            Vec::from_iter(job.map(Request::Work))
        }
        Action::Print => vec![Request::Print],
        Action::Done(job, answer) => Vec::from_iter(finish(marking, *job, answer)),
    }
}

/// Returns the element that gets the focus, if marking has just come back after Watch.
pub(crate) fn focus_on_return(marking: &mut Marking, is_shown: bool) -> Option<&'static str> {
    let was_away = std::mem::replace(&mut marking.is_away, !is_shown);
    (is_shown && was_away && marking.watched.is_some()).then_some(WATCHED)
}

/// Takes the exercise of a link or name, or notes why not. Returns whether the exercise changed.
fn choose(marking: &mut Marking, text: &str) -> bool {
    match linked_scenario(text).map_err(Refusal::Invalid).and_then(|it| exercise_in(&it)) {
        Ok(assignment) => {
            let link = assignment.handout().encode();
            let is_other = marking.exercise().is_none_or(|before| before.link != link);
            if is_other {
                marking.class.judgements.clear();
            }
            marking.task = Some(Task::Exercise(Box::new(Exercise { assignment, link })));
            (marking.rejection, marking.is_stopped) = (None, false);
            marking.exercise_text.clear();
            is_other
        }
        Err(refusal) => {
            marking.rejection = Some(Rejection::Refused(refusal));
            false
        }
    }
}

/// Takes a test of code as the task. The results of any other are void.
fn choose_test(marking: &mut Marking, test: CodeTest) {
    if marking.test() != Some(&test) {
        marking.class.judgements.clear();
        (marking.task, marking.tested) = (Some(Task::Code(test)), None);
    }
    (marking.seed_text, marking.runs_text) = (test.first_seed.to_string(), test.runs.to_string());
    (marking.rejection, marking.is_stopped) = (None, false);
}

/// Returns the chosen test with the numbers in its fields, if they are valid.
fn typed_test(marking: &Marking) -> Option<CodeTest> {
    let runs = marking.runs_text.parse().ok().filter(|runs| *runs > 0)?;
    Some(CodeTest { first_seed: marking.seed_text.parse().ok()?, runs, ..*marking.test()? })
}

/// Starts marking after a task has been chosen.
fn begin(marking: &mut Marking) -> Vec<Request> {
    let next = advance(marking);
    // The table takes the place of the control that has the focus.
    let focus = (!marking.table.rows.is_empty()).then_some(Request::Focus(BODY));
    focus.into_iter().chain(next).collect()
}

/// Removes all hand-ins. Files that are still being read count as added afterwards.
fn clear(marking: &mut Marking) {
    marking.inputs.retain(|input| input.status == Status::Reading);
    (marking.class, marking.table) = (Class::default(), Table::default());
    (marking.proposal, marking.watched, marking.is_adding) = (None, None, false);
    marking.unfolded.clear();
}

/// Lists an input, and has it read. Without bytes, `bytes` holds the reason.
fn add(
    marking: &mut Marking,
    name: String,
    paths: Option<Vec<(String, usize)>>,
    bytes: Result<Vec<u8>, Status>,
) -> Vec<Request> {
    let upload = Upload { name, paths, corrections: Vec::new() };
    let (status, work) = match bytes {
        Ok(bytes) => (Status::Reading, Some(Request::Work(Job::Read(pack(&upload), bytes)))),
        Err(status) => (status, None),
    };
    marking.inputs.push(Input { name: upload.name, status, kept: None });
    (marking.is_adding, marking.is_stopped) = (false, false);
    [Request::Focus(BODY)].into_iter().chain(work).collect()
}

fn kept(marking: &mut Marking) -> impl Iterator<Item = &mut Kept> {
    marking.inputs.iter_mut().filter_map(|input| input.kept.as_mut())
}

/// Handles the web worker's answer to a job. An empty error means that the worker has failed.
fn finish(marking: &mut Marking, job: Job, answer: Answer) -> Option<Request> {
    marking.has_failed = answer.as_ref().is_err_and(String::is_empty);
    match job {
        Job::ReadExercise(_) => match answer {
            Ok(link) => Some(Request::Choose(link)),
            Err(problem) => {
                marking.rejection = (!marking.has_failed).then_some(Rejection::BadFile(problem));
                None
            }
        },
        Job::Read(upload, bytes) => {
            let file =
                marking.inputs.iter().filter(|it| matches!(it.status, Status::Read(_))).count();
            // Jobs are answered in order.
            let input = marking.inputs.iter_mut().find(|it| it.status == Status::Reading)?;
            input.status = match answer.ok().and_then(|packed| unpack(&packed)) {
                Some(Contents::Entries(entries, layouts)) => {
                    let (count, is_new) = (entries.len(), marking.class.add(entries));
                    let upload = unpack(&upload).filter(|_| is_new && !layouts.is_empty());
                    input.kept = upload.map(|upload| Kept { file, upload, bytes, layouts });
                    if is_new { Status::Read(count) } else { Status::Repeated }
                }
                Some(Contents::Exercise(link)) => Status::Exercise(link),
                Some(Contents::Refused(error)) => Status::Refused(error),
                None => Status::Failed,
            };
            advance(marking)
        }
        Job::Reread(upload, bytes) => {
            let Contents::Entries(entries, layouts) = unpack(&answer.ok()?)? else { return None };
            // The input may have been removed or corrected again meanwhile.
            let kept = kept(marking).find(|it| pack(&it.upload) == upload && it.bytes == bytes)?;
            kept.layouts = layouts;
            let file = kept.file;
            marking.class.replace(file, entries);
            advance(marking)
        }
        Job::Propose(_) => {
            let name = answer.unwrap_or_default();
            let challenge = Challenge::named(&name).map(Proposal::Challenge);
            marking.proposal = BuiltIn::named(&name).map(Proposal::Exercise).or(challenge);
            None
        }
        Job::Judge(exercise, links) => {
            marking.is_judging = false;
            match answer.ok().and_then(|packed| unpack::<Vec<Judgement>>(&packed)) {
                Some(found) if marking.exercise().is_some_and(|it| it.link == exercise) => {
                    marking.class.judgements.extend(links.into_iter().zip(found));
                }
                // Another exercise was chosen meanwhile.
                Some(_) => {}
                None => marking.is_stopped = true,
            }
            advance(marking)
        }
        Job::Test { test, link, .. } => {
            marking.is_judging = false;
            let is_current = marking.test().is_some_and(|it| pack(&PlainTest::from(it)) == test);
            match answer.ok().and_then(|packed| unpack(&packed)) {
                // Another task was chosen meanwhile.
                Some(_) if !is_current => {}
                Some(Progress::Passed(runs)) => marking.tested = Some((link, runs)),
                Some(Progress::Done(judgement)) => {
                    marking.tested = None;
                    marking.class.judgements.insert(link, *judgement);
                }
                None => marking.is_stopped = true,
            }
            advance(marking)
        }
        Job::Export(..) | Job::ExportCode(..) => {
            let name = file_name(match marking.task.as_ref()? {
                Task::Exercise(exercise) => &exercise.assignment.start().title.english,
                Task::Code(test) => test.challenge.name(),
            });
            Some(Request::Save { name, text: answer.ok()? })
        }
    }
}

/// Builds the table again, and returns the web worker's next job.
fn advance(marking: &mut Marking) -> Option<Request> {
    marking.table = match &marking.task {
        Some(Task::Exercise(exercise)) => Table::new(&exercise.assignment, &marking.class),
        Some(Task::Code(_)) => Table::of_code(&marking.class),
        None => Table::default(),
    };
    let unmarked = marking.class.unmarked();
    // A file that is still being read may replace some of these links.
    if unmarked.is_empty() || marking.is_reading() {
        return None;
    }
    let first = |count| unmarked.iter().take(count).map(|&link| link.to_owned()).collect();
    let job = match &marking.task {
        None => Job::Propose(first(SAMPLE)),
        Some(_) if marking.is_judging || marking.is_stopped => return None,
        Some(Task::Code(test)) => {
            marking.is_judging = true;
            let begun = marking.tested.clone().filter(|(link, _)| unmarked.contains(&&**link));
            let (link, passed) = begun.unwrap_or_else(|| (unmarked[0].to_owned(), 0));
            Job::Test { test: pack(&PlainTest::from(test)), link, passed: passed.to_string() }
        }
        Some(Task::Exercise(exercise)) => {
            marking.is_judging = true;
            let count = MIN_BATCH.max(marking.table.rows.len().div_ceil(MAX_BATCHES));
            Job::Judge(exercise.link.clone(), first(count))
        }
    };
    Some(Request::Work(job))
}

/// Returns the CSV's name, such as `marks-the-vanishing-entry.csv`.
fn file_name(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric());
    let words = ["marks"].into_iter().chain(words.filter(|word| !word.is_empty()));
    format!("{}.csv", Vec::from_iter(words).join("-").to_ascii_lowercase())
}
