//! Recognises the names that course systems give to the files in their archives.

use super::Timestamp;
use super::student::{Student, is_digits};
use super::time;

/// The length of the time in Blackboard's names, such as `2026-10-14-09-00-00`.
const BLACKBOARD_TIME_LEN: usize = 19;

/// The author of a file, as its path tells.
pub(super) struct Owner<'a> {
    pub(super) student: Student,
    /// The time of submission.
    pub(super) time: Option<Timestamp>,
    /// The start of the path, which all files of this submission share.
    pub(super) prefix: &'a str,
    /// The remainder of the path.
    rest: &'a str,
    /// The number of the version that the file belongs to, or 0.
    pub(super) version: u32,
}

/// The student and time that one part of a path names, and the length of the text that names them.
type Parsed = (Student, Option<Timestamp>, usize);

impl<'a> Owner<'a> {
    /// Returns the owner that the first part of `path` in a known form names.
    pub(super) fn of_path(path: &'a str) -> Option<Self> {
        if let Some(owner) = Self::of_teams(path) {
            return Some(owner);
        }
        let forms = [moodle, blackboard, brightspace, canvas_quiz, canvas, sakai, gradescope];
        let mut folder_len = 0;
        for part in path.split('/') {
            if let Some((student, time, len)) = forms.iter().find_map(|parse| parse(part)) {
                let (prefix, rest) = path.split_at(folder_len + len);
                return Some(Self { student, time, prefix, rest, version: 0 });
            }
            folder_len += part.len() + 1;
        }
        None
    }

    /// Row `Submitted files/Name/Assignment/Version N/filename` of `course-archives`: Microsoft
    /// Teams. The last version with a link counts.
    fn of_teams(path: &'a str) -> Option<Self> {
        let (_, inner) = path.split_once("Submitted files/")?;
        let [name, _, version, file] = inner.splitn(4, '/').collect::<Vec<_>>()[..] else {
            return None;
        };
        let (prefix, rest) = path.split_at(path.len() - file.len() - version.len() - 1);
        let version = version.rsplit_once(' ')?.1.parse().ok()?;
        Some(Self { student: Student::named(name), time: None, prefix, rest, version })
    }

    /// Tells whether Sakai has written the file, with a time or the lecturer's feedback.
    pub(super) fn is_of_lecturer(&self) -> bool {
        let names = ["/timestamp.txt", "/comments.txt", "/feedbackText.", "/Feedback Attachment"];
        self.prefix.ends_with(')') && names.iter().any(|name| self.rest.starts_with(name))
    }

    /// Returns the full name in a file that the course system has written itself.
    pub(super) fn full_name(&self, title: &str, text: &str) -> Option<Student> {
        let name = match self.rest {
            // Canvas's page has it in its title, after the assignment's name.
            "text.html" | "link.html" => title.rsplit_once(": ")?.1,
            // Blackboard's receipt starts with `Name: Ayu (username)`, in the course's language.
            ".txt" => {
                let (_, named) = text.lines().next()?.split_once(':')?;
                let (name, user) = named.trim().strip_suffix(')')?.rsplit_once('(')?;
                let login = self.prefix.contains(user).then_some(user.to_owned())?;
                return Some(Student { login: Some(login), ..Student::named(name) });
            }
            _ => return None,
        };
        Some(Student::named(name))
    }
}

/// Row `Name_ID_assignsubmission_…` of `course-archives`: Moodle, as a folder or a file.
fn moodle(part: &str) -> Option<Parsed> {
    let (owner, _) = part.split_once("_assignsubmission_")?;
    let (name, id) = owner.rsplit_once('_').filter(|(_, id)| is_digits(id))?;
    Some((Student { id: Some(id.to_owned()), ..Student::named(name) }, None, owner.len()))
}

/// Row `Assignment_username_attempt_TIME` of `course-archives`: Blackboard, followed by
/// `_filename`, or by `.txt` for the receipt, which has the student's name. The word before the
/// time is in the course's language.
fn blackboard(part: &str) -> Option<Parsed> {
    let is_time = |text: &str| text.matches('-').count() == 5 && text.split('-').all(is_digits);
    let (start, stamp) = part.match_indices('_').find_map(|(at, _)| {
        let stamp = part.get(at + 1..at + 1 + BLACKBOARD_TIME_LEN)?;
        is_time(stamp).then_some((&part[..at], stamp))
    })?;
    let (start_of_user, word) = start.rsplit_once('_')?;
    let (_, user) = start_of_user.split_once('_').filter(|_| !word.contains(char::is_uppercase))?;
    // The assignment's name may hold underscores too.
    let user = user.rsplit('_').next()?;
    let student = Student { login: Some(user.to_owned()), ..Student::named(user) };
    let time = time::parse(stamp).certain().filter(|_| word.chars().all(char::is_alphabetic))?;
    Some((student, Some(time), start.len() + 1 + stamp.len()))
}

/// Row `ID-ASSIGNMENT - Name - Time` of `course-archives`: Brightspace, as a folder, or followed by
/// a hyphen between spaces and the file's name.
fn brightspace(part: &str) -> Option<Parsed> {
    let (ids, rest) = part.split_once(" - ")?;
    let (id, _) = ids.split_once('-').filter(|(id, task)| is_digits(id) && is_digits(task))?;
    let (name, rest) = rest.split_once("- ")?;
    let stamp =
        rest.split(" - ").next().filter(|it| it.contains(|it: char| it.is_ascii_digit()))?;
    let student = Student { id: Some(id.to_owned()), ..Student::named(name) };
    Some((student, time::parse(stamp).certain(), part.len() - rest.len() + stamp.len()))
}

/// Row `submission_ID` of `course-archives`: A folder of Gradescope. The export's
/// `submission_metadata.yml` has the names, numbers and times.
fn gradescope(part: &str) -> Option<Parsed> {
    is_digits(part.strip_prefix("submission_")?).then(|| (Student::named(part), None, part.len()))
}

/// Row `Surname, Name(username)` of `course-archives`: A folder of Sakai. Your comments and
/// feedback in it are not taken for the student's.
fn sakai(part: &str) -> Option<Parsed> {
    let (name, user) = part.strip_suffix(')')?.rsplit_once('(')?;
    let is_sakai =
        name.contains(", ") && !name.ends_with(' ') && user.len() > 2 && !user.contains(' ');
    let student = Student { login: Some(user.to_owned()), ..Student::named(name) };
    is_sakai.then_some((student, None, part.len()))
}

/// Row `nameID_question_QUESTION_FILE_filename` of `course-archives`: An upload to a quiz in
/// Canvas.
fn canvas_quiz(part: &str) -> Option<Parsed> {
    let (owner, rest) = part.split_once("_question_")?;
    let name = owner.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let id = &owner[name.len()..];
    let is_canvas =
        is_digits(id) && rest.split('_').take(2).filter(|it| is_digits(it)).count() == 2;
    let student = Student { id: Some(id.to_owned()), ..Student::named(name) };
    is_canvas.then_some((student, None, owner.len()))
}

/// Row `name_ID_`, `anon_CODE_` of `course-archives`: Canvas, followed by `FILE_filename`, or by
/// `text.html` or `link.html`, whose title has the full name. The second form is that of anonymous
/// grading. `LATE_` before or after the name marks a late hand-in.
fn canvas(part: &str) -> Option<Parsed> {
    let without_late = |text| ["LATE_", "late_"].iter().find_map(|it| str::strip_prefix(text, it));
    let (name, rest) = without_late(part).unwrap_or(part).split_once('_')?;
    let (id, file) = without_late(rest).unwrap_or(rest).split_once('_')?;
    let is_upload = file.split_once('_').is_some_and(|(id, _)| is_digits(id) && id.len() > 2);
    let is_anonymous = name == "anon" && id.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let is_canvas = (is_anonymous || is_digits(id) && !name.contains(char::is_uppercase))
        && (is_upload || matches!(file, "text.html" | "link.html"));
    let student = Student {
        id: Some(id.to_owned()),
        is_late: Some(without_late(part).or(without_late(rest)).is_some()),
        ..Student::named(if is_anonymous { "" } else { name })
    };
    is_canvas.then_some((student, None, part.len() - file.len()))
}
