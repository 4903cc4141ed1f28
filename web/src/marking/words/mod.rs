//! The texts of the marking page. Those of a row are in `row`, and those that only homework in
//! code or a list needs are in `code` and `list`.

pub(super) mod code;
pub(super) mod list;
pub(super) mod row;

use lockstep_core::marking::read::{
    MAX_CELLS, MAX_COLUMNS, MAX_ENTRIES, MAX_FILE_BYTES, MAX_SUBMISSIONS, MAX_UNPACKED_BYTES,
    ReadError, Role, Unreadable,
};
use lockstep_core::marking::{Group, ListRefusal, Refusal};

use crate::marking::{Rejection, Status, Task};
use crate::words::{Language, Text, choose, plural, say, text};

pub(super) const MARKING: Text = text!("Marking", "Penilaian", context = "grading of homework");
pub(super) const INVITATION: Text = text!("Mark your class's hand-ins.", "Nilai tugas kelas Anda.");
pub(super) const WORKING: Text = text!("Marking the hand-ins…", "Sedang menilai tugas…");
pub(super) const EXERCISE: Text = text!("1. The exercise or list", "1. Latihan atau daftar");
pub(super) const WHICH_EXERCISE: Text =
    text!("Which exercise are these hand-ins for?", "Tugas ini untuk latihan yang mana?");
pub(super) const BUILT_IN: Text =
    text!("A built-in exercise or challenge", "Latihan atau tantangan bawaan");
pub(super) const CHOOSE: Text = text!("Choose…", "Pilih…");
pub(super) const OWN_LINK: Text =
    text!("Or the link that you handed out", "Atau tautan yang Anda bagikan");
pub(super) const USE_LINK: Text = text!("Use link", "Pakai tautan");
pub(super) const OWN_FILE: Text = text!("Open an exercise file…", "Buka berkas latihan…");
pub(super) const USE_EXERCISE: Text = text!("Use this exercise", "Pakai latihan ini");
pub(super) const CHANGE: Text = text!("Change exercise", "Ganti latihan");
pub(super) const HAND_INS: Text = text!("2. The hand-ins", "2. Tugas yang dikumpulkan");
pub(super) const DROP: Text = text!(
    "Drop files or a folder anywhere on this page: your course system's ZIP archive, a form's \
     responses as .xlsx, .ods or CSV, any text with links, or .js files.",
    "Seret berkas atau folder ke mana saja di halaman ini: arsip ZIP dari LMS Anda, jawaban \
     formulir dalam .xlsx, .ods, atau CSV, teks apa pun yang berisi tautan, atau berkas .js.",
);
pub(super) const CHOOSE_FILES: Text = text!("Choose files…", "Pilih berkas…");
pub(super) const CHOOSE_FOLDER: Text = text!("Choose a folder…", "Pilih folder…");
pub(super) const CORRECT: Text = text!("Change", "Ubah", context = "verb");
pub(super) const NONE: Text = text!("none", "tidak ada");
pub(super) const AUTOMATIC: Text = text!("Automatic", "Otomatis");
pub(super) const NO_COLUMN: Text = text!("No column", "Tanpa kolom");
pub(super) const PASTE: Text = text!(
    "Or paste links, one student a line, with or without names",
    "Atau tempel tautan, satu mahasiswa per baris, dengan atau tanpa nama",
);
pub(super) const ADD_PASTED: Text = text!("Add these links", "Tambahkan tautan ini");
pub(super) const ADD_MORE: Text = text!("Add hand-ins", "Tambah tugas");
pub(super) const CLEAR: Text = text!("Remove all hand-ins", "Hapus semua tugas");
pub(super) const PRINT: Text = text!("Print", "Cetak");
pub(super) const SAVE: Text = text!("Save as CSV", "Simpan CSV");
pub(super) const STOP: Text = text!("Stop", "Hentikan");
pub(super) const CONTINUE: Text = text!("Continue", "Lanjutkan");
pub(super) const FAILED: Text = text!(
    "The part of Lockstep that marks could not run. Check your connection and try again.",
    "Bagian Lockstep yang menilai tidak bisa berjalan. Periksa koneksi Anda, lalu coba lagi.",
);
pub(super) const PRIVATE: Text = text!(
    "Nothing leaves this device, and nothing is kept when you close or reload the page.",
    "Tidak ada yang dikirim dari perangkat ini, dan tidak ada yang tersimpan setelah halaman \
     ditutup atau dimuat ulang.",
);
pub(super) const CHECKED: Text =
    text!("Checked by running each link again", "Diperiksa dengan menjalankan ulang tiap tautan");
pub(super) const CLAIMED: Text =
    text!("Reported by the student, not checked", "Menurut mahasiswa, tidak diperiksa");
pub(super) const NAME: Text = text!("Name", "Nama");
pub(super) const AS_GIVEN: Text = text!("(as given)", "(sesuai isian)");
pub(super) const RESULT: Text = text!("Result", "Hasil");
pub(super) const DEEDS: Text = text!("What they did", "Yang dilakukan");
pub(super) const MOVES: Text = text!("Moves", "Langkah", context = "noun");
pub(super) const TRIES: Text = text!("Tries", "Percobaan", context = "noun");
pub(super) const CLAIMED_TRIES: Text = text!("Not checked · Tries", "Tidak diperiksa · Percobaan");
pub(super) const REASON: Text = text!("Their explanation", "Penjelasan");
pub(super) const WATCH: Text = text!("Watch", "Tonton", context = "play a run");
pub(super) const FEWER: Text = text!("Show fewer", "Tampilkan lebih sedikit");
pub(super) const LATE: Text = text!("late", "terlambat", context = "hand-in after the deadline");

/// Returns a task's title, which may be empty.
pub(super) fn title(language: Language, task: &Task) -> String {
    match task {
        Task::Exercise(exercise) => language.text(&exercise.assignment.start().title).to_owned(),
        Task::Code(test) => code::title(language, test.challenge),
    }
}

/// Says how many students reached the goal.
pub(super) fn headline(language: Language, reached: usize, students: usize) -> String {
    plural!(
        language,
        students,
        "{reached} of {students} student reached the goal.",
        "{reached} of {students} students reached the goal.",
        "{reached} dari {students} mahasiswa mencapai tujuan."
    )
}

pub(super) fn progress(language: Language, marked: usize, students: usize) -> String {
    say!(language, "{marked} of {students} marked", "{marked} dari {students} sudah dinilai")
}

pub(super) fn stopped(language: Language, left: usize) -> String {
    say!(language, "Stopped, with {left} still to mark.", "Dihentikan; {left} belum dinilai.")
}

/// Names a group, after the number of its rows.
pub(super) fn group(language: Language, task: &Task, group: Group, count: usize) -> String {
    match group {
        Group::Attention => plural!(
            language,
            count,
            "needs a closer look",
            "need a closer look",
            "perlu dicek",
            context = "after a number of students"
        ),
        Group::NotReached if task.is_code() => {
            say!(language, "failed", "gagal", context = "after a number of students")
        }
        Group::NotReached => say!(
            language,
            "didn't reach it",
            "tidak mencapai tujuan",
            context = "after a number of students; it is the goal"
        ),
        Group::Reached if task.is_code() => {
            say!(language, "passed", "lulus", context = "after a number of students")
        }
        Group::Reached => say!(
            language,
            "reached the goal",
            "mencapai tujuan",
            context = "after a number of students"
        ),
        Group::NotMarked => say!(language, "not marked yet", "belum dinilai"),
    }
}

pub(super) fn flagged_reached(language: Language, task: &Task, count: usize) -> String {
    if task.is_code() {
        say!(language, "{count} of them passed", "{count} di antaranya lulus")
    } else {
        say!(language, "{count} of them reached the goal", "{count} di antaranya mencapai tujuan")
    }
}

/// Names the rows that reached the goal without a flag, where some flagged rows did too.
pub(super) fn others_reached(language: Language, task: &Task, count: usize) -> String {
    if task.is_code() {
        plural!(
            language,
            count,
            "other passed",
            "others passed",
            "lainnya lulus",
            context = "after a number of students"
        )
    } else {
        plural!(
            language,
            count,
            "other reached the goal",
            "others reached the goal",
            "lainnya mencapai tujuan",
            context = "after a number of students"
        )
    }
}

/// Labels the button that unfolds a group. It hides at least two rows.
pub(super) fn more(language: Language, task: &Task, of: Group, count: usize) -> String {
    match of {
        Group::Attention => {
            say!(language, "{count} more who need a closer look", "{count} lagi yang perlu dicek")
        }
        Group::NotReached if task.is_code() => {
            say!(language, "{count} more who failed", "{count} lagi yang gagal")
        }
        Group::NotReached => say!(
            language,
            "{count} more who didn't reach it",
            "{count} lagi yang tidak mencapai tujuan"
        ),
        Group::Reached if task.is_code() => {
            say!(language, "{count} more who passed", "{count} lagi yang lulus")
        }
        Group::Reached => {
            say!(language, "{count} more who reached the goal", "{count} lagi yang mencapai tujuan")
        }
        Group::NotMarked => {
            say!(language, "{count} more not marked yet", "{count} lagi yang belum dinilai")
        }
    }
}

pub(super) fn proposal(language: Language, title: &str) -> String {
    say!(language, "The links match “{title}”.", "Tautannya cocok dengan “{title}”.")
}

pub(super) fn pasted_text(language: Language, number: usize) -> String {
    say!(language, "Pasted text {number}", "Teks tempelan {number}")
}

/// Says how the entries that were read add up to the rows.
pub(super) fn total(language: Language, entries: usize, students: usize) -> String {
    if entries == students {
        return plural!(
            language,
            students,
            "{students} student in all.",
            "{students} students in all.",
            "Seluruhnya {students} mahasiswa."
        );
    }
    plural!(
        language,
        students,
        "{entries} entries, {students} student: where a student has several, the last with a link \
         counts.",
        "{entries} entries, {students} students: where a student has several, the last with a link \
         counts.",
        "{entries} entri, {students} mahasiswa: jika ada beberapa dari satu mahasiswa, yang \
         dinilai adalah yang terakhir berisi tautan.",
    )
}

/// Says what became of an input, after its name and a colon.
pub(super) fn status(language: Language, status: &Status) -> String {
    match status {
        Status::Reading => say!(language, "reading…", "sedang dibaca…"),
        Status::Read(count) => {
            plural!(language, *count, "{count} entry.", "{count} entries.", "{count} entri.")
        }
        Status::Repeated => say!(language, "already added.", "sudah ditambahkan."),
        Status::Exercise(_) => {
            say!(language, "this is an exercise, not a hand-in.", "ini latihan, bukan tugas.")
        }
        Status::Refused(error) => {
            let problem = read_error(language, *error);
            // Translators: this ends a clause, such as "the file holds no hand-ins".
            say!(language, "{problem}.", "{problem}.")
        }
        Status::Failed => say!(language, "this could not be read.", "tidak bisa dibaca."),
    }
}

/// Says why a file is not read, as the error's `Display` does.
fn read_error(language: Language, error: ReadError) -> String {
    let max_mib = MAX_FILE_BYTES >> 20;
    match error {
        ReadError::TooLarge => say!(
            language,
            "the file is larger than {max_mib} MiB",
            "berkasnya lebih dari {max_mib} MiB"
        ),
        ReadError::UnpacksTooLarge => {
            let max_mib = MAX_UNPACKED_BYTES >> 20;
            say!(
                language,
                "the archive unpacks to more than {max_mib} MiB",
                "isi arsipnya lebih dari {max_mib} MiB"
            )
        }
        ReadError::TooManyEntries => say!(
            language,
            "the archive has more than {MAX_ENTRIES} entries",
            "arsipnya berisi lebih dari {MAX_ENTRIES} berkas"
        ),
        ReadError::TooManySubmissions => say!(
            language,
            "the file has more than {MAX_SUBMISSIONS} hand-ins",
            "isinya lebih dari {MAX_SUBMISSIONS} tugas"
        ),
        ReadError::TooManyCells => say!(
            language,
            "the file has more than {MAX_CELLS} cells or {MAX_COLUMNS} columns",
            "isinya lebih dari {MAX_CELLS} sel atau {MAX_COLUMNS} kolom"
        ),
        ReadError::FolderTooLarge => say!(
            language,
            "the folder has more than {MAX_ENTRIES} files or {max_mib} MiB",
            "foldernya berisi lebih dari {MAX_ENTRIES} berkas atau {max_mib} MiB"
        ),
        ReadError::Empty => {
            say!(language, "the file holds no hand-ins", "tidak ada tugas di dalamnya")
        }
        ReadError::Unreadable(cause) => unreadable(language, cause).to_owned(),
    }
}

const fn unreadable(language: Language, cause: Unreadable) -> &'static str {
    match cause {
        Unreadable::Pdf => choose!(
            language,
            "this is a PDF, which is not read; copy the link from it as text",
            "ini PDF, yang tidak dibaca; salin tautannya sebagai teks"
        ),
        Unreadable::Picture => choose!(
            language,
            "this is a picture; the link is needed as text",
            "ini gambar; tautannya harus berupa teks"
        ),
        Unreadable::Workbook => choose!(
            language,
            "this workbook has a binary format or a password; save it as CSV",
            "spreadsheet ini berformat biner atau bersandi; simpan sebagai CSV"
        ),
        Unreadable::NotText => {
            choose!(
                language,
                "this is not text, HTML, CSV, .xlsx, .ods, .docx, .odt or a ZIP archive",
                "ini bukan teks, HTML, CSV, .xlsx, .ods, .docx, .odt, atau arsip ZIP"
            )
        }
        Unreadable::Encrypted => choose!(
            language,
            "this file needs a password; unpack it first",
            "berkas ini perlu kata sandi; ekstrak dulu"
        ),
        Unreadable::Damaged => choose!(
            language,
            "the file is damaged, or uses an unsupported compression method",
            "berkasnya rusak, atau metode kompresinya tidak didukung"
        ),
        Unreadable::NestedArchive => choose!(
            language,
            "this archive inside another was not opened; unpack it first",
            "arsip ini bersarang terlalu dalam; ekstrak dulu"
        ),
        Unreadable::TooLarge => choose!(
            language,
            "this file is too large to be read along with the others",
            "berkas ini terlalu besar untuk dibaca bersama yang lain"
        ),
    }
}

/// Says why a link or file is not taken as the exercise.
pub(super) fn rejection(language: Language, rejection: &Rejection) -> String {
    let problem = match rejection {
        Rejection::Refused(refused) => refusal(language, refused),
        Rejection::List(ListRefusal::NoTask) => {
            return say!(
                language,
                "This list has no exercise or challenge to mark.",
                "Daftar ini tidak punya latihan atau tantangan untuk dinilai.",
            );
        }
        Rejection::List(ListRefusal::Item(number, refused)) => {
            let problem = refusal(language, refused);
            return say!(
                language,
                "This list cannot be marked, because of item {number}: {problem}.",
                "Daftar ini tidak bisa dinilai karena butir {number}: {problem}.",
            );
        }
        Rejection::BadFile(problem) => problem.clone(),
    };
    if problem.ends_with(['?', '.', '？', '。']) {
        // Translators: the problem ends with its own full stop or question mark.
        say!(
            language,
            "This cannot be the exercise: {problem}",
            "Ini tidak bisa dipakai sebagai latihan: {problem}"
        )
    } else {
        say!(
            language,
            "This cannot be the exercise: {problem}.",
            "Ini tidak bisa dipakai sebagai latihan: {problem}."
        )
    }
}

fn refusal(language: Language, refusal: &Refusal) -> String {
    match refusal {
        Refusal::HandIn => say!(
            language,
            "it is a student's hand-in. Use the one that you handed out",
            "ini tugas seorang mahasiswa. Pakai latihan yang Anda bagikan",
        ),
        Refusal::NoExercise => {
            say!(language, "it has no task and goal", "tidak ada soal dan tujuannya")
        }
        Refusal::Invalid(problem) => language.problem(problem),
    }
}

/// Labels the folded list of inputs.
pub(super) fn inputs(language: Language, count: usize) -> String {
    say!(language, "{count} files and pasted texts", "{count} berkas dan teks tempelan")
}

/// Labels the folded list of tables.
pub(super) fn tables(language: Language, count: usize) -> String {
    say!(language, "Columns of {count} tables", "Kolom dari {count} tabel")
}

/// Names the thing that a column holds.
pub(super) fn role(language: Language, role: Role) -> &'static str {
    match role {
        Role::Name => language.translate(NAME),
        Role::Number => choose!(language, "Student number", "NIM"),
        Role::Id => choose!(language, "Course ID", "ID di LMS"),
        Role::Email => choose!(language, "Email or username", "Email atau nama pengguna"),
        Role::Time => choose!(language, "Time", "Waktu"),
        Role::Link => choose!(language, "Link", "Tautan", context = "web address"),
    }
}
