//! Chooses the columns that hold a table's links, names, numbers, IDs and times.
//!
//! A heading proposes a column, and the cells decide: the links tell which column has the student
//! numbers, and a value that several students share identifies nobody. The order of the columns
//! only breaks ties.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use lockstep_course::exercise::student_key;

use super::column::Column;
use super::content::{has_several_students, students};
use super::heading::Meaning;
use super::student::{self, Student};
use super::{Basis, Role, time};

/// The most words of a name.
const MAX_NAME_WORDS: usize = 8;
/// The length from which a cell is unlikely to equal a link's number by chance, as `1` may.
pub(super) const MIN_TELLING_CHARS: usize = 4;
/// The value below which a column of IDs is taken to count the responses.
const MIN_COURSE_ID: u64 = 100;
/// The most columns that are compared when it is unclear which has the time of submission.
const MAX_TIME_COLUMNS: usize = 4;

/// The columns of one role, and the reason for taking them.
pub(super) type Choice<'a> = (Vec<&'a Column>, Basis);

/// The state of choosing the columns of one table.
struct Chooser<'a> {
    /// The columns that no role has taken as its own.
    free: Vec<&'a Column>,
    /// The key of the student number in each row's link.
    numbers: BTreeMap<usize, String>,
    has_header: bool,
}

/// Returns the columns of each role, in the order of [`Role::ALL`]. `chosen` gives the lecturer's
/// columns for a role. Of several columns of times, the first is the likeliest.
pub(super) fn choose<'a>(
    columns: &'a [Column],
    chosen: impl Fn(Role) -> Option<Vec<&'a Column>>,
) -> [Choice<'a>; 6] {
    let has_header = columns.iter().any(|column| !column.heading.is_empty());
    let free = columns.iter().collect();
    let mut chooser = Chooser { free, numbers: BTreeMap::new(), has_header };
    let mut take = |role, find: fn(&Chooser<'a>) -> Choice<'a>| {
        let choice = chosen(role).map_or_else(|| find(&chooser), |it| (it, Basis::Chosen));
        chooser.note(role, &choice.0);
        choice
    };
    // Row `link` of `fields/columns`: Each column that has links, except feedback, model answers,
    // and one link that is repeated in every row.
    let link = take(Role::Link, Chooser::links);
    // Row `time` of `fields/columns`: The dates headed Timestamp, Completed, Submitted or the like;
    // else the latest dates.
    let time = take(Role::Time, Chooser::times);
    // Row `number` of `fields/columns`: Canvas's SIS ID, unless most links contradict it; else the
    // column that agrees with the most links' numbers; else one headed NIM, NPM, Student ID, ID
    // number or the like. In a class list, the column with the most of the links' numbers. One that
    // contradicts every link of a class fails nobody: the rows are flagged instead.
    let number = take(Role::Number, Chooser::number);
    // Row `email` of `fields/columns`: Email addresses, or usernames.
    let email = take(Role::Email, Chooser::email);
    // Row `name` of `fields/columns`: A column headed Name or Nama, or First name and Surname; else
    // the one that looks most like names.
    let name = take(Role::Name, Chooser::name);
    // Row `id` of `fields/columns`: A column headed Identifier, User ID or ID, unless it counts the
    // responses; Student ID in Canvas's roster; or Moodle's `Participant 48101` in any language.
    [name, number, take(Role::Id, Chooser::id), email, time, link]
}

fn stated<'a>(columns: impl IntoIterator<Item = &'a Column>) -> Choice<'a> {
    (columns.into_iter().collect(), Basis::Stated)
}

fn guessed(column: Option<&Column>) -> Choice<'_> {
    column.map_or(stated(None), |column| (vec![column], Basis::Guessed))
}

/// Returns the first of the columns with the most different values.
fn most_varied<'a>(columns: impl Iterator<Item = &'a Column>) -> Option<&'a Column> {
    columns.min_by_key(|column| Reverse(column.variety()))
}

impl<'a> Chooser<'a> {
    /// Records that a role has taken these columns.
    fn note(&mut self, role: Role, taken: &[&Column]) {
        if role == Role::Link {
            for cell in taken.iter().flat_map(|column| &column.cells) {
                self.numbers.extend(students(cell.content.links()).map(|key| (cell.row, key)));
            }
        }
        // A name may have a link beside it, and a username or an ID may be the student number.
        let serves_twice = |column: &Column| match role {
            Role::Link => column.meaning == Meaning::Name,
            Role::Number => {
                matches!(column.meaning, Meaning::Username | Meaning::Id)
            }
            _ => false,
        };
        let own = taken.iter().filter(|column| !serves_twice(column));
        let own: BTreeSet<usize> = own.map(|column| column.index).collect();
        self.free.retain(|column| !own.contains(&column.index));
    }

    /// Returns the free columns with one of these meanings that can tell students apart.
    fn telling(&self, meanings: &[Meaning]) -> impl Iterator<Item = &'a Column> {
        let is_shared = |column: &Column| {
            let mut numbers = column.values().filter_map(|(row, _)| self.numbers.get(&row));
            let first = numbers.next();
            column.variety() == 1 && numbers.any(|other| Some(other) != first)
        };
        let headed = self.free.iter().copied().filter(|column| meanings.contains(&column.meaning));
        headed.filter(move |column| column.values().next().is_some() && !is_shared(column))
    }

    fn links(&self) -> Choice<'a> {
        let (feedback, mut found): (Vec<&Column>, Vec<&Column>) = (self.free.iter().copied())
            .filter(|column| column.has_links())
            .partition(|column| column.meaning == Meaning::Feedback);
        // The same link in every row is the question's or the lecturer's.
        let is_shared = |column: &Column| {
            column.cells.len() > 1
                && column.cells.iter().all(|cell| cell.content == column.cells[0].content)
        };
        let is_varied = |column: &&Column| {
            has_several_students(column.cells.iter().flat_map(|cell| cell.content.links()))
        };
        if let Some(rows) = found.iter().copied().filter(is_varied).map(|it| it.cells.len()).max() {
            found.retain(|column| column.cells.len() < rows || !is_shared(column));
        }
        if !found.is_empty() {
            return stated(found);
        }
        // A question may mention feedback. Its answers are then the only links of the class.
        match feedback.into_iter().find(is_varied) {
            Some(column) if self.free.iter().all(|it| it.meaning != Meaning::Answer) => {
                guessed(Some(column))
            }
            _ => stated(self.free.iter().copied().filter(|it| {
                // A gradebook's column is named after its assignment, and holds points.
                it.meaning == Meaning::Answer && !it.is_mostly(is_points)
            })),
        }
    }

    fn times(&self) -> Choice<'a> {
        let rank = |column: &Column| match column.meaning {
            Meaning::Feedback | Meaning::Other => None,
            Meaning::Finish => Some(3),
            Meaning::Time => Some(2),
            Meaning::Start => Some(0),
            _ => Some(1),
        };
        let mut dated = self.free.clone();
        dated.retain(|column| rank(column).is_some() && column.is_mostly(time::is_stamp));
        let best = dated.iter().filter_map(|column| rank(column)).max();
        dated.retain(|column| rank(column) == best);
        // A submission is later than its start, and a deadline is the same for all.
        dated.sort_by_cached_key(|column| {
            let latest = column.values().filter_map(|(_, text)| time::parse(text).latest()).max();
            Reverse((column.variety() > 1, latest))
        });
        dated.truncate(MAX_TIME_COLUMNS);
        let is_guessed = best == Some(1) || dated.len() > 1;
        (dated, if is_guessed { Basis::Guessed } else { Basis::Stated })
    }

    fn number(&self) -> Choice<'a> {
        let rank = |column: &Column| {
            let is_headed = matches!(column.meaning, Meaning::Number | Meaning::SisId);
            let pairs = column.values().filter_map(|(row, it)| Some((it, self.numbers.get(&row)?)));
            let (mut compared, mut equal) = (0, 0);
            for (text, linked) in pairs {
                let key = student::number_in_cell(text).map(|number| student_key(&number));
                let is_equal = |key: String| key == *linked || student::is_rounding(&key, linked);
                let is_telling = is_headed || linked.len() >= MIN_TELLING_CHARS;
                equal += usize::from(is_telling && key.is_some_and(is_equal));
                compared += 1;
            }
            let is_filled = column.values().next().is_some();
            let agrees = equal * 2 >= compared;
            // A number that students have typed agrees with their links more often than the truth.
            let is_official = column.meaning == Meaning::SisId && is_filled && agrees;
            (is_headed || equal > 0 && agrees).then_some((is_official, equal, is_headed, is_filled))
        };
        let ranked = self.free.iter().filter_map(|column| Some((rank(column)?, *column)));
        let best = ranked.min_by_key(|(rank, _)| Reverse(*rank));
        if best.is_some() || self.has_header && !self.numbers.is_empty() {
            return stated(best.map(|(_, column)| column));
        }
        let numeric = |meaning| {
            most_varied(self.telling(&[meaning]).filter(|it| it.is_mostly(student::is_number)))
        };
        guessed(numeric(Meaning::Unknown).or_else(|| numeric(Meaning::AnyId)))
    }

    fn email(&self) -> Choice<'a> {
        let addresses = |meaning| {
            let has_address = |it: &&Column| it.values().any(|(_, text)| student::is_email(text));
            most_varied(self.telling(&[meaning]).filter(has_address))
        };
        let usernames = || most_varied(self.telling(&[Meaning::Username]));
        match addresses(Meaning::Email).or_else(usernames) {
            Some(column) => stated([column]),
            None => {
                guessed(addresses(Meaning::Unknown).filter(|it| it.is_mostly(student::is_email)))
            }
        }
    }

    fn name(&self) -> Choice<'a> {
        let headed = |meaning| {
            let has_letters = |text: &str| text.contains(char::is_alphabetic);
            most_varied(self.telling(&[meaning]).filter(|column| column.is_mostly(has_letters)))
        };
        // Relatives share a part of their names, so the parts need not tell students apart.
        let part =
            |meaning| most_varied(self.free.iter().copied().filter(|it| it.meaning == meaning));
        let parts = [Meaning::FirstName, Meaning::LastName].map(part).into_iter().flatten();
        let parts = Vec::from_iter(parts.filter(|column| column.variety() > 0));
        match headed(Meaning::Name) {
            Some(whole) if parts.iter().all(|part| part.variety() <= whole.variety()) => {
                return stated([whole]);
            }
            _ if !parts.is_empty() => return stated(parts),
            _ => {}
        }
        let named = self
            .telling(&[Meaning::Unknown])
            .filter(|column| column.is_mostly(is_name) && column.numbered_word().is_none());
        guessed(named.min_by_key(|column| {
            let capitalised = column.values().filter(|(_, text)| is_capitalised(text)).count();
            Reverse((!self.splits_a_student(column), column.variety() + capitalised))
        }))
    }

    fn id(&self) -> Choice<'a> {
        if let Some(column) = most_varied(self.telling(&[Meaning::Id])) {
            return stated([column]);
        }
        let is_id = |column: &&Column| {
            let is_course_id = |text: &str| text.parse().is_ok_and(|it: u64| it >= MIN_COURSE_ID);
            let is_numeric =
                column.meaning == Meaning::AnyId && column.values().all(|(_, it)| is_course_id(it));
            let is_numbered =
                column.numbered_word().is_some() && column.variety() == column.cells.len();
            (is_numeric || is_numbered) && !self.splits_a_student(column)
        };
        match most_varied(self.telling(&[Meaning::AnyId]).filter(is_id)) {
            Some(column) => stated([column]),
            None => guessed(most_varied(self.telling(&[Meaning::Unknown]).filter(is_id))),
        }
    }

    /// Tells whether two rows with the same number in their links differ in this column, as they
    /// do in a column that is about the response.
    fn splits_a_student(&self, column: &Column) -> bool {
        let mut known = BTreeMap::new();
        column.values().any(|(row, text)| {
            self.numbers.get(&row).is_some_and(|it| *known.entry(it).or_insert(text) != text)
        })
    }
}

/// Tells whether a cell could be a name, with or without a student number.
fn is_name(text: &str) -> bool {
    let name = Student::named(text).name;
    name.contains(char::is_alphabetic)
        && !name.contains(|letter: char| letter.is_ascii_digit() || letter == '@')
        && name.split(' ').count() <= MAX_NAME_WORDS
}

fn is_points(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit() || b".,% ".contains(&byte))
}

fn is_capitalised(text: &str) -> bool {
    text.split(' ').all(|word| !word.starts_with(char::is_lowercase))
}
