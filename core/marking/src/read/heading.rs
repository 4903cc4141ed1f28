//! The meanings of headings in English and Indonesian. In other languages, a column's cells decide.

use unicode_normalization::UnicodeNormalization;

/// The longest heading. A form's question can be a few sentences.
const MAX_HEADING_BYTES: usize = 500;

/// The meaning of a heading.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Meaning {
    Name,
    FirstName,
    LastName,
    Number,
    /// The number in the university's records, which Canvas calls the SIS ID.
    SisId,
    Id,
    /// The heading `ID` alone, which may be a student's or a response's.
    AnyId,
    Email,
    Username,
    /// The time of submission.
    Finish,
    /// Some time.
    Time,
    /// The time at which an attempt began.
    Start,
    Status,
    Answer,
    /// The lecturer's comments, grades and solutions. A link in them is not the student's.
    Feedback,
    /// A fact about something other than the student and the submission.
    Other,
    Unknown,
}

/// Phrases that give a heading its meaning, separated by `|`. The first line that matches decides.
const HEADINGS: [(Meaning, &str); 29] = [
    (Meaning::Feedback, "feedback|umpan balik|modified grade|diubah nilai|kunci jawaban"),
    (Meaning::Feedback, "right answer|correct answer|model answer|jawaban benar|yang benar"),
    (Meaning::Other, "dosen|lecturer|teacher|tutor|instructor|supervisor|grader|marker|asisten"),
    (Meaning::Email, "email|e mail|surel"),
    (Meaning::Username, "username|user name|nama pengguna|login id|display id"),
    (Meaning::Answer, "link|links|tautan|url|online text|teks daring|teks online"),
    (Meaning::Name, "your name|nama anda|student name|nama mahasiswa"),
    (Meaning::Other, "group|team|kelompok|grup|file|berkas|class|kelas"),
    (Meaning::Other, "due|deadline|cut off|tenggat|birth|lahir"),
    (Meaning::Other, "page view|participation|logged out|last access|last activity"),
    (Meaning::Name, "first name last name|first name surname|full name|fullname|nama lengkap"),
    (Meaning::FirstName, "first name|firstname|given name|nama depan"),
    (Meaning::LastName, "last name|lastname|surname|family name|nama belakang|nama akhir"),
    // Moodle splits a name in two, and no cell shows which columns belong together.
    (Meaning::FirstName, "vorname|voornaam|prénom|名|名字"),
    (Meaning::LastName, "nachname|achternaam|nom de famille|姓|姓氏"),
    (Meaning::Finish, "timestamp|submitted|completed|completion|finished|end date|last modified"),
    (Meaning::Finish, "stempel waktu|cap waktu|selesai|penyelesaian|terakhir diubah|attempt end"),
    (Meaning::Other, "course|section|assignment|quiz|module|kursus|kuliah|tugas|kuis|prodi"),
    (Meaning::Name, "name|nama"),
    (Meaning::SisId, "sis user id|sis id"),
    (Meaning::Number, "nim|npm|nrp|nis|nomor induk|no induk|nomor pokok|nomor id|id number"),
    (
        Meaning::Number,
        "student number|student no|student id|nomor mahasiswa|no mahasiswa|\
         matric|matriculation|registration number|roll number|roll no|org defined id",
    ),
    (Meaning::Id, "identifier|pengenal|pengidentifikasi|user id"),
    (Meaning::Status, "status|late submission"),
    (Meaning::Status, "statut|estado|stato|durum|статус|trạng thái|状态"),
    (Meaning::Start, "start|started|mulai|dimulai"),
    (Meaning::Time, "time|date|waktu|tanggal"),
    (Meaning::Answer, "answer|response|submission|hand in|jawaban"),
    (Meaning::Name, "student|mahasiswa|siswa|peserta"),
];

impl Meaning {
    /// Tells whether the column holds a student's name or number.
    pub(super) fn names_student(self) -> bool {
        matches!(self, Self::Name | Self::FirstName | Self::LastName | Self::Number | Self::SisId)
    }

    /// Tells whether the heading is about the student or the submission.
    pub(super) fn is_known(self) -> bool {
        !matches!(self, Self::Other | Self::Unknown)
    }

    /// Returns the meaning of a heading.
    pub(super) fn of(heading: &str) -> Self {
        if heading.len() > MAX_HEADING_BYTES {
            return Self::Unknown;
        }
        let words = spaced_words(heading);
        let is_in_words = |phrase: &str| {
            let mut places = words.match_indices(phrase).map(|(at, _)| (at, at + phrase.len()));
            places
                .any(|(start, end)| words[..start].ends_with(' ') && words[end..].starts_with(' '))
        };
        match HEADINGS.iter().find(|(_, phrases)| phrases.split('|').any(is_in_words)) {
            Some((meaning, _)) => *meaning,
            None if words == " id " => Self::AnyId,
            None => Self::Unknown,
        }
    }
}

/// Returns the words of `text` in lower case, with one space before and after each.
pub(super) fn spaced_words(text: &str) -> String {
    let text = String::from_iter(text.nfc());
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" ").to_lowercase())
}
