//! Recognises the columns of a table by their English or Indonesian headings.

/// The longest heading. A form's question can be a few sentences.
const MAX_HEADING_BYTES: usize = 500;

/// The meaning of a column.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Column {
    Name,
    FirstName,
    LastName,
    Number,
    Id,
    Email,
    Time,
    Status,
    Answer,
    /// The lecturer's comments and grades. A link in them is not the student's.
    Feedback,
    Other,
}

/// Phrases that identify a column, separated by `|`. The first line that matches decides.
const HEADINGS: [(Column, &str); 15] = [
    (Column::Feedback, "feedback comments|umpan balik|modified grade|diubah nilai"),
    (Column::Email, "email|e mail|surel|username|nama pengguna"),
    (Column::Answer, "link|links|tautan|url|online text|teks daring|teks online"),
    (Column::Other, "group|kelompok|grup|file|berkas|dosen|lecturer|class|kelas|start time"),
    (Column::Name, "first name last name|first name surname|full name|fullname|nama lengkap"),
    (Column::FirstName, "first name|firstname|given name|nama depan"),
    (Column::LastName, "last name|lastname|surname|family name|nama belakang|nama akhir"),
    (Column::Name, "name|nama"),
    (Column::Number, "nim|npm|nrp|nis|nomor induk|no induk|nomor pokok|nomor id|id number"),
    (
        Column::Number,
        "student number|student no|student id|nomor mahasiswa|no mahasiswa|sis user id",
    ),
    (Column::Id, "identifier|pengenal|pengidentifikasi|user id"),
    (Column::Status, "status"),
    (Column::Time, "timestamp|time|date|last modified|submitted|waktu|tanggal|terakhir diubah"),
    (Column::Answer, "answer|response|submission|hand in|jawaban"),
    (Column::Name, "student|mahasiswa|siswa|peserta"),
];

impl Column {
    /// Tells whether the column holds a student's name or number.
    pub(super) fn names_student(self) -> bool {
        matches!(self, Self::Name | Self::FirstName | Self::LastName | Self::Number)
    }

    /// Returns the meaning of the column with this heading.
    pub(super) fn of_heading(heading: &str) -> Self {
        if heading.len() > MAX_HEADING_BYTES {
            return Self::Other;
        }
        let words = spaced_words(heading);
        let matches =
            |phrases: &str| phrases.split('|').any(|it| words.contains(&format!(" {it} ")));
        let found = HEADINGS.iter().find(|(_, phrases)| matches(phrases));
        found.map_or(Self::Other, |(column, _)| *column)
    }
}

/// Tells whether a status says that the submission came late.
pub(super) fn is_late(status: &str) -> bool {
    let words = spaced_words(status);
    let has = |phrases: &[&str]| phrases.iter().any(|phrase| words.contains(phrase));
    has(&[" late ", " terlambat "]) && !has(&[" not late ", " tidak terlambat "])
}

/// Returns the words of `text` in lower case, with one space before and after each.
fn spaced_words(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" ").to_lowercase())
}
