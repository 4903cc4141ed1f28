//! Joins the files of an archive that has a folder for each student.
//!
//! A folder may as well be a section's, so the files must show that it is a student's: by their
//! names, by the numbers in their links, or as a repository of code. Otherwise each file is a
//! hand-in.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_course::exercise::student_key;

use super::content::students;
use super::scripts::challenge_of;
use super::student::Student;
use super::{Content, Submission};

/// The usual names of a project's own files. No student is called so.
const PROJECT_FILES: [&str; 5] = ["index", "main", "node", "server", "solution"];

/// A file that is one answer.
pub(super) struct Loose {
    /// The index of its submission.
    pub(super) index: usize,
    /// Its path, without the folders that all files share.
    pub(super) path: String,
}

/// Gives each student's folder one submission, under the folder's name. Also removes the table of
/// contents that a course system adds to its students' files.
pub(super) fn join(submissions: &mut Vec<Submission>, loose: &[Loose]) {
    let mut removed = BTreeSet::new();
    if are_students(submissions, loose) {
        let mut firsts = BTreeMap::new();
        for Loose { index, path } in loose {
            let Some((folder, _)) = path.split_once('/') else { continue };
            let file = &mut submissions[*index];
            let content = std::mem::replace(&mut file.content, Content::Nothing);
            let (source, first) = (file.source.clone(), *firsts.entry(folder).or_insert(*index));
            let scripts = std::mem::take(&mut file.scripts);
            if first == *index {
                *file =
                    Submission { scripts, ..Student::named(folder).submission(source, content) };
                continue;
            }
            removed.insert(*index);
            submissions[first].scripts.extend(scripts);
            if submissions[first].merge(content) {
                submissions[first].source = source;
            }
        }
    }
    let is_contents = |file: &&Loose| {
        file.path == "index.html"
            && matches!(submissions[file.index].content, Content::NoLink | Content::Address(_))
    };
    if submissions.iter().any(|it| it.id.is_some()) {
        removed.extend(loose.iter().filter(is_contents).map(|file| file.index));
    }
    let mut indices = 0..;
    submissions.retain(|_| indices.next().is_none_or(|index| !removed.contains(&index)));
}

/// Tells whether the top folders are students'. None may hold two students' links. Besides, one
/// must be named by its link's number, or two students must use the same path in their folders, or
/// they must be [projects](are_projects).
fn are_students(submissions: &[Submission], loose: &[Loose]) -> bool {
    let files = || loose.iter().filter_map(|file| Some((file.index, file.path.split_once('/')?)));
    let (mut by_folder, mut by_path) = (BTreeMap::new(), BTreeMap::new());
    for (index, (folder, _)) in files() {
        for student in students(submissions[index].content.links()) {
            if *by_folder.entry(folder).or_insert_with(|| student.clone()) != student {
                return false;
            }
        }
    }
    are_projects(submissions, loose)
        || files().any(|(_, (folder, path))| {
            let Some(student) = by_folder.get(folder) else { return false };
            let stem = path.rsplit_once('.').map_or(path, |(stem, _)| stem);
            *by_path.entry(stem).or_insert(student) != student
                || Student::named(folder).number.is_some_and(|it| student_key(&it) == *student)
        })
}

/// Tells whether most top folders with scripts are one project each, such as a repository. A
/// section's folder has scripts that are named after students, or one name in several subfolders.
fn are_projects(submissions: &[Submission], loose: &[Loose]) -> bool {
    let mut folders = BTreeMap::<&str, Vec<(&str, &Submission)>>::new();
    for Loose { index, path } in loose {
        let (Some((folder, path)), file) = (path.split_once('/'), &submissions[*index]) else {
            continue;
        };
        let stem =
            path.rsplit('/').next().and_then(|name| name.rsplit_once('.')).unwrap_or_default().0;
        if !file.scripts.is_empty() && !path.starts_with("test") {
            folders.entry(folder).or_default().push((stem, file));
        }
    }
    let stems = BTreeSet::from_iter(folders.values().flatten().map(|(stem, _)| *stem));
    let is_project = |scripts: &&Vec<(&str, &Submission)>| {
        let has_twins =
            BTreeSet::from_iter(scripts.iter().map(|(stem, _)| stem)).len() < scripts.len();
        let has_number = scripts.iter().any(|(stem, _)| Student::named(stem).number.is_some());
        let has_main = scripts.iter().any(|(stem, file)| {
            PROJECT_FILES.contains(stem) || challenge_of(&file.source).is_some()
        });
        !has_twins && !has_number && (has_main || stems.len() == 1 && folders.len() > 1)
    };
    2 * folders.values().filter(is_project).count() > folders.len()
}
