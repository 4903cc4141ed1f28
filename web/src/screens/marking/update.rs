//! Applies marking's actions. Links go to the web worker in small batches, one batch at a time.
//! Code takes longer, so its batch is a few runs of one link.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::labs::code::Challenge;
use lockstep_core::labs::code::search::DEFAULT_RUNS;
use lockstep_core::list::List;
use lockstep_core::marking::read::{Correction, ReadError};
use lockstep_core::marking::{
    Class, CodeTest, Judgement, ListTable, Refusal, Table, exercise_in, untranslated_scenario,
};

use crate::screens::marking::list::Listed;
use crate::screens::marking::{
    Action, BODY, Exercise, Input, Kept, Marking, PASTE_FIELD, Proposal, Rejection, Request,
    Status, Task, WATCHED, challenge_in, words,
};
use crate::shared::words::Language;
use crate::shared::worker::Answer;
use crate::shared::worker::futures::{pack, unpack};
use crate::shared::worker::marking::{Contents, Job, PlainTest, Progress, Upload};

/// The minimum number of links per batch.
const MIN_BATCH: usize = 10;
/// The maximum number of batches per class. The table is rebuilt after each, so a larger class gets
/// larger batches.
const MAX_BATCHES: usize = 30;
/// The number of links that are sampled to propose a built-in exercise.
const SAMPLE: usize = 5;

pub(crate) fn update(marking: &mut Marking, language: Language, action: Action) -> Vec<Request> {
    match action {
        Action::Open(text) if let Some(challenge) = challenge_in(&text) => {
            if marking.list.is_none() && marking.test().is_some_and(|it| it.challenge == challenge)
            {
                return vec![Request::Show];
            }
            if marking.has_choice() {
                clear(marking);
            }
            forget_choice(marking);
            vec![Request::Show, Request::DrawSeed(challenge)]
        }
        Action::Open(text) => {
            let had_task = marking.has_choice();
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
            forget_choice(marking);
            vec![Request::DrawSeed(challenge)]
        }
        Action::Choose(text) => {
            choose(marking, &text);
            begin(marking)
        }
        Action::Drawn(challenge, first_seed) => {
            choose_test(marking, CodeTest::new(challenge, first_seed, DEFAULT_RUNS));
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
        Action::UseVersion(version) => {
            let test = marking.list.as_ref().map_or(marking.test(), Listed::test).copied();
            test.into_iter().for_each(|test| choose_test(marking, CodeTest { version, ..test }));
            Vec::from_iter(advance(marking))
        }
        Action::UseSeeds => {
            typed_test(marking).into_iter().for_each(|test| choose_test(marking, test));
            Vec::from_iter(advance(marking))
        }
        Action::ChooseFile(bytes) => vec![Request::Work(Job::ReadExercise(bytes))],
        Action::ChangeExercise => {
            forget_choice(marking);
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
        Action::ShowColumn(column) => {
            marking.list.iter_mut().for_each(|listed| listed.column = column);
            Vec::from_iter(advance(marking))
        }
        Action::Watch(source) => {
            (marking.opening, marking.watched) = (Some(source.clone()), Some(source));
            Vec::new()
        }
        Action::Save if let Some(listed) = &marking.list => {
            let seeds = listed
                .test()
                .map(|test| (test.first_seed, test.runs, test.version))
                .unwrap_or_default();
            let job = Job::ExportList(listed.link.clone(), pack(&(seeds, &marking.class)));
            vec![Request::Work(job)]
        }
        Action::Save => {
            let class = pack(&marking.class);
            let job = marking.task.as_ref().and_then(|task| match task {
                Task::Exercise(exercise) => Some(Job::Export(exercise.link.clone(), class)),
                Task::Code(test) => Some(Job::ExportCode(pack(&PlainTest::from(test)), class)),
                Task::Problems(_) => None,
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

/// Chooses the exercise or list that `text` links to or names, or records the rejection. Returns
/// whether the choice has changed.
fn choose(marking: &mut Marking, text: &str) -> bool {
    let chosen = match List::read(text) {
        Some(Ok(list)) => choose_list(marking, &list),
        Some(Err(problem)) => Err(Rejection::Refused(Refusal::Invalid(problem))),
        None => choose_exercise(marking, text).map_err(Rejection::Refused),
    };
    if chosen.is_ok() {
        marking.is_stopped = false;
        marking.exercise_text.clear();
    }
    let is_other = chosen == Ok(true);
    marking.rejection = chosen.err();
    is_other
}

fn choose_exercise(marking: &mut Marking, text: &str) -> Result<bool, Refusal> {
    let exercise =
        Exercise::new(exercise_in(&untranslated_scenario(text).map_err(Refusal::Invalid)?)?);
    let before = marking.exercise().filter(|_| marking.list.is_none());
    let is_other = before.is_none_or(|before| before.link != exercise.link);
    if is_other {
        forget_choice(marking);
        marking.task = Some(Task::Exercise(Box::new(exercise)));
    }
    Ok(is_other)
}

fn choose_list(marking: &mut Marking, list: &List) -> Result<bool, Rejection> {
    let listed = Listed::new(list).map_err(Rejection::List)?;
    let is_other = marking.list.as_ref().is_none_or(|before| before.link != listed.link);
    if is_other {
        forget_choice(marking);
        marking.list = Some(listed);
    }
    Ok(is_other)
}

/// Forgets the chosen task or list, and all results.
fn forget_choice(marking: &mut Marking) {
    (marking.task, marking.list, marking.tested) = (None, None, None);
    marking.class.judgements.clear();
    marking.is_batch_void = true;
}

/// Chooses a code test as the task, or applies its seeds to the chosen list. Discards the results
/// of any other test.
fn choose_test(marking: &mut Marking, test: CodeTest) {
    if let Some(listed) = &mut marking.list {
        listed.use_seeds(test, &mut marking.class);
        (marking.tested, marking.is_batch_void) = (None, true);
    } else if marking.test() != Some(&test) {
        forget_choice(marking);
        marking.task = Some(Task::Code(test));
    }
    (marking.seed_text, marking.runs_text) = (test.first_seed.to_string(), test.runs.to_string());
    (marking.rejection, marking.is_stopped) = (None, false);
}

/// Returns the chosen test with the typed seed and number of runs, if both are valid.
fn typed_test(marking: &Marking) -> Option<CodeTest> {
    let runs = marking.runs_text.parse().ok().filter(|runs| *runs > 0)?;
    let test = marking.list.as_ref().map_or(marking.test(), Listed::test)?;
    Some(CodeTest { first_seed: marking.seed_text.parse().ok()?, runs, ..*test })
}

/// Starts marking after a task has been chosen.
fn begin(marking: &mut Marking) -> Vec<Request> {
    let next = advance(marking);
    // The table replaces the focused control.
    let focus = (marking.student_count() > 0).then_some(Request::Focus(BODY));
    focus.into_iter().chain(next).collect()
}

/// Removes all hand-ins. Files that are still being read count as added afterwards.
fn clear(marking: &mut Marking) {
    marking.inputs.retain(|input| input.status == Status::Reading);
    (marking.class, marking.table) = (Class::default(), Table::default());
    marking.list.iter_mut().for_each(|listed| listed.table = ListTable::default());
    (marking.proposal, marking.watched, marking.is_adding) = (None, None, false);
    marking.unfolded.clear();
}

/// Records an input, and asks the web worker to read it. `bytes` is an error if the input has
/// already been refused.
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
            // Jobs are answered in order, so the answer belongs to the first pending input.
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
        Job::Judge(_, links) => {
            marking.is_judging = false;
            match answer.ok().and_then(|packed| unpack::<Vec<Judgement>>(&packed)) {
                Some(_) if marking.is_batch_void => {}
                Some(found) => marking.class.judgements.extend(links.into_iter().zip(found)),
                None => marking.is_stopped = true,
            }
            advance(marking)
        }
        Job::Test { link, .. } => {
            marking.is_judging = false;
            match answer.ok().and_then(|packed| unpack(&packed)) {
                Some(_) if marking.is_batch_void => {}
                Some(Progress::Going(tested)) => marking.tested = Some((link, tested)),
                Some(Progress::Done(judgement)) => {
                    marking.tested = None;
                    marking.class.judgements.insert(link, *judgement);
                }
                None => marking.is_stopped = true,
            }
            advance(marking)
        }
        Job::ExportList(..) => {
            let name = file_name(&marking.list.as_ref()?.homework.name);
            Some(Request::Save { name, text: answer.ok()? })
        }
        Job::Export(..) | Job::ExportCode(..) => {
            let name = file_name(match marking.task.as_ref()? {
                Task::Exercise(exercise) => &exercise.assignment.start().title.english,
                Task::Code(test) => test.challenge.name(),
                Task::Problems(_) => return None,
            });
            Some(Request::Save { name, text: answer.ok()? })
        }
    }
}

/// Rebuilds the table, and returns the next request, if any.
fn advance(marking: &mut Marking) -> Option<Request> {
    build_table(marking);
    if let Some(listed) = marking.list.as_ref().filter(|listed| listed.awaits_seed) {
        return Some(Request::DrawSeed(listed.test()?.challenge));
    }
    // A file that is still being read may replace some of the links.
    if marking.is_reading() {
        return None;
    }
    let next = marking.list.as_ref().and_then(Listed::next);
    let (task, unmarked) = match (&marking.list, &next) {
        (_, Some((task, links))) => (Some(task), links.iter().map(String::as_str).collect()),
        (Some(_), None) => return None,
        (None, None) => (marking.task.as_ref(), marking.class.unmarked()),
    };
    let first = |count| unmarked.iter().take(count).map(|&link| link.to_owned()).collect();
    let job = match task {
        _ if unmarked.is_empty() => return None,
        None => return Some(Request::Work(Job::Propose(first(SAMPLE)))),
        Some(_) if marking.is_judging || marking.is_stopped => return None,
        Some(Task::Code(test)) => {
            let begun = marking.tested.clone().filter(|(link, _)| unmarked.contains(&&**link));
            let (link, tested) =
                begun.unwrap_or_else(|| (unmarked[0].to_owned(), Default::default()));
            Job::Test { test: pack(&PlainTest::from(test)), link, tested: pack(&tested) }
        }
        Some(Task::Problems(set)) => Job::Judge(set.to_string(), first(MIN_BATCH)),
        Some(Task::Exercise(exercise)) => {
            let (_, results) = marking.progress();
            Job::Judge(exercise.link.clone(), first(MIN_BATCH.max(results.div_ceil(MAX_BATCHES))))
        }
    };
    (marking.is_judging, marking.is_batch_void) = (true, false);
    Some(Request::Work(job))
}

fn build_table(marking: &mut Marking) {
    if let Some(listed) = &mut marking.list {
        listed.table = ListTable::new(&mut listed.homework, &marking.class);
        marking.task = listed.column.map(|index| listed.task(index));
        marking.table = listed.column.map(|index| listed.table.column(index)).unwrap_or_default();
        return;
    }
    marking.table = match &marking.task {
        Some(Task::Exercise(exercise)) => Table::new(&exercise.assignment, &marking.class),
        Some(Task::Code(_)) => Table::of_code(&marking.class),
        Some(Task::Problems(_)) | None => Table::default(),
    };
}

/// Returns the name of the CSV file, such as `marks-the-vanishing-entry.csv`.
fn file_name(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric());
    let words = ["marks"].into_iter().chain(words.filter(|word| !word.is_empty()));
    format!("{}.csv", Vec::from_iter(words).join("-").to_ascii_lowercase())
}
