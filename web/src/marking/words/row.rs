//! The texts of a row. The English ones repeat the core's, so the page and the CSV agree.

use lockstep_core::exercise::{Assignment, Breach, Difference};
use lockstep_core::marking::{Damage, Doubt, Flag, Likeness, Missing, Move, Outcome, Row};
use lockstep_core::scenario::text::duration;

use super::unreadable;
use crate::words::{Language, choose, say};

/// Names a result.
pub(in crate::marking) fn result(language: Language, outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Reached => {
            choose!(language, "reached", "tercapai", context = "result of a hand-in")
        }
        Outcome::NotReached => {
            choose!(language, "not reached", "tidak tercapai", context = "result of a hand-in")
        }
        Outcome::WrongNumber(_) | Outcome::WrongSeed(_) => {
            choose!(language, "wrong variant", "varian lain")
        }
        Outcome::Differs(_) => choose!(language, "task differs", "soal berbeda"),
        Outcome::Breach(Breach::TooMany) => {
            choose!(language, "too many moves", "kelebihan langkah")
        }
        Outcome::Breach(_) => choose!(language, "move not allowed", "langkah tak diizinkan"),
        Outcome::TooLarge => choose!(language, "too large", "terlalu besar"),
        Outcome::NoStudent => choose!(language, "no student number", "tanpa NIM"),
        Outcome::Missing(Missing::Damaged(_)) => choose!(language, "damaged link", "tautan rusak"),
        Outcome::Missing(Missing::Unreadable(_)) => {
            choose!(language, "unreadable", "tidak terbaca")
        }
        Outcome::Missing(Missing::NoLink) => choose!(language, "no link", "tanpa tautan"),
        Outcome::Missing(Missing::Nothing) => {
            choose!(language, "nothing handed in", "tidak mengumpulkan")
        }
        Outcome::NotMarked => choose!(language, "not marked yet", "belum dinilai"),
        Outcome::Passed => choose!(language, "passed", "lulus", context = "result of a hand-in"),
        Outcome::Failed => choose!(language, "failed", "gagal", context = "result of a hand-in"),
        Outcome::NoCode => choose!(language, "no code", "tanpa kode"),
    }
}

/// Describes a move with its time. In English, the time is written as in the CSV.
pub(in crate::marking) fn a_move(language: Language, Move { text, time_us, .. }: &Move) -> String {
    let time = if language == Language::English {
        duration(*time_us)
    } else {
        language.duration(*time_us)
    };
    // Translators: the text is a move in the words of scenario files, such as "crash n1".
    say!(language, "{text} at {time}", "{text} pada {time}")
}

/// Explains a row's outcome, as [`Row::cause`] does.
pub(in crate::marking) fn cause(
    language: Language,
    row: &Row,
    exercise: &Assignment,
) -> Option<String> {
    let number = row.entry.link_number().unwrap_or_default();
    let max_moves = exercise.exercise().allow.max_moves;
    Some(match &row.outcome {
        Outcome::Reached | Outcome::NotReached | Outcome::NotMarked => return None,
        Outcome::Passed | Outcome::Failed | Outcome::NoCode => return code_cause(language, row),
        Outcome::WrongNumber(None) => say!(
            language,
            "The link was made for number {number}.",
            "Tautan ini dibuat untuk NIM {number}."
        ),
        Outcome::WrongNumber(Some(owner)) => say!(
            language,
            "The link was made for number {number}, which belongs to {owner}.",
            "Tautan ini dibuat untuk NIM {number}, milik {owner}."
        ),
        Outcome::WrongSeed(None) => say!(
            language,
            "The run is not the variant of number {number}.",
            "Simulasinya bukan varian untuk NIM {number}."
        ),
        Outcome::WrongSeed(Some(owner)) => say!(
            language,
            "The run is the variant of {owner}.",
            "Simulasinya adalah varian milik {owner}."
        ),
        Outcome::Differs(_) if let Some(limit) = row.other_limit(exercise) => say!(
            language,
            "Moves allowed: {limit} in the link, {max_moves} in the exercise.",
            "Batas langkah di tautan ini {limit}; di latihan {max_moves}."
        ),
        Outcome::Differs(difference) => {
            let part = part(language, *difference);
            say!(
                language,
                "The link differs from the exercise in its {part}.",
                "Tautan ini berbeda dari latihan dalam hal {part}."
            )
        }
        Outcome::Breach(it) => breach(language, *it, row.moves().unwrap_or_default(), exercise),
        Outcome::TooLarge => say!(
            language,
            "The moves make the run too large to be judged.",
            "Langkahnya membuat simulasi terlalu besar untuk dinilai."
        ),
        Outcome::NoStudent => say!(
            language,
            "The link belongs to no student's variant.",
            "Tautan ini bukan varian mahasiswa mana pun."
        ),
        Outcome::Missing(missing) => return missing_cause(language, row, *missing),
    })
}

fn breach(language: Language, breach: Breach, moves: &[Move], exercise: &Assignment) -> String {
    match breach {
        Breach::Kind(index) => {
            let the_move = a_move(language, &moves[index]);
            say!(
                language,
                "This kind of move is not allowed: {the_move}.",
                "Jenis langkah ini tidak diizinkan: {the_move}."
            )
        }
        Breach::Node(index, node) => {
            let node = exercise.config().names().name(node);
            let the_move = a_move(language, &moves[index]);
            say!(
                language,
                "This move may not name {node}: {the_move}.",
                "Langkah ini tidak boleh mengenai {node}: {the_move}."
            )
        }
        Breach::TooEarly(index) => {
            let the_move = a_move(language, &moves[index]);
            say!(
                language,
                "This move is too early: {the_move}.",
                "Langkah ini terlalu awal: {the_move}."
            )
        }
        Breach::TooMany => {
            let (count, max_moves) = (moves.len(), exercise.exercise().allow.max_moves);
            say!(
                language,
                "{count} moves; the limit is {max_moves}.",
                "{count} langkah; batasnya {max_moves}."
            )
        }
        Breach::Setting => say!(
            language,
            "The exercise does not offer the named setting.",
            "Setelan yang dipilih tidak ada di latihan."
        ),
    }
}

/// Explains the outcome of a test of code, as [`Row::code_cause`] does.
pub(in crate::marking) fn code_cause(language: Language, row: &Row) -> Option<String> {
    match row.outcome {
        Outcome::NoCode => {
            Some(say!(language, "The link holds no code.", "Tautan ini tidak berisi kode."))
        }
        Outcome::Missing(missing) => missing_cause(language, row, missing),
        _ => {
            let failure = row.code()?.failure.as_ref()?;
            let translation =
                failure.translation.as_ref().filter(|_| language != Language::English);
            Some(translation.unwrap_or(&failure.sentence).clone())
        }
    }
}

fn missing_cause(language: Language, row: &Row, missing: Missing) -> Option<String> {
    Some(match missing {
        Missing::Nothing => return None,
        Missing::Damaged(Damage::Incomplete) => say!(
            language,
            "The link is cut short or garbled. Ask for it again.",
            "Tautannya terpotong atau berubah. Minta dikirim ulang."
        ),
        Missing::Damaged(Damage::Newer) => say!(
            language,
            "The link needs a newer version of Lockstep.",
            "Tautan ini perlu Lockstep versi lebih baru."
        ),
        Missing::Damaged(Damage::Invalid) => say!(
            language,
            "The link does not hold a valid run. Ask for it again.",
            "Simulasi di tautan ini tidak valid. Minta dikirim ulang."
        ),
        Missing::Unreadable(cause) => {
            let (file, problem) = (&row.entry.source, unreadable(language, cause));
            say!(language, "{file}: {problem}.", "{file}: {problem}.")
        }
        Missing::NoLink => say!(
            language,
            "The hand-in holds no Lockstep link.",
            "Tugas ini tidak berisi tautan Lockstep."
        ),
    })
}

const fn part(language: Language, difference: Difference) -> &'static str {
    match difference {
        Difference::Lab => choose!(language, "lab", "lab", context = "part of an exercise"),
        Difference::Engine => {
            choose!(language, "engine version", "versi mesin", context = "part of an exercise")
        }
        Difference::Config => {
            choose!(language, "configuration", "konfigurasi", context = "part of an exercise")
        }
        Difference::Variation => choose!(
            language,
            "variation between students",
            "variasi antarmahasiswa",
            context = "part of an exercise"
        ),
        Difference::Script => choose!(language, "script", "skrip", context = "part of an exercise"),
        Difference::End => {
            choose!(language, "end time", "waktu akhir", context = "part of an exercise")
        }
        Difference::Allowed => choose!(
            language,
            "allowed moves",
            "langkah yang diizinkan",
            context = "part of an exercise"
        ),
        Difference::Goal => choose!(language, "goal", "tujuan", context = "part of an exercise"),
    }
}

/// Says that the goal is reached, for a row whose result is another.
pub(in crate::marking) fn reaches_goal(language: Language) -> String {
    say!(language, "Its moves reach the goal.", "Langkahnya mencapai tujuan.")
}

/// Names an unmet goal line, and what the run showed.
pub(in crate::marking) fn unmet(language: Language, line: &str, found: &str) -> String {
    // Translators: the line is a condition of the goal. A sentence on what was found follows.
    say!(language, "Not met: “{line}” {found}", "Tidak terpenuhi: “{line}” {found}")
}

/// States a flag.
pub(in crate::marking) fn flag(language: Language, flag: &Flag) -> String {
    let (names, count) = (flag.named.join(", "), flag.unnamed_count);
    let others = match count {
        0 => names,
        _ => say!(language, "{names} and {count} more", "{names} dan {count} lainnya"),
    };
    let mut sentence = match flag.likeness {
        Likeness::Link => {
            say!(language, "Same link as {others}.", "Tautannya sama dengan milik {others}.")
        }
        Likeness::Number => say!(
            language,
            "Same student number as {others}.",
            "NIM-nya sama dengan milik {others}."
        ),
        Likeness::Moves => say!(
            language,
            "Same moves as {others}, at the same microseconds.",
            "Langkahnya sama dengan milik {others}, hingga mikrodetik."
        ),
        Likeness::Identity => say!(
            language,
            "Replaces a hand-in under the name {others}.",
            "Menggantikan tugas atas nama {others}."
        ),
        Likeness::Reason => say!(
            language,
            "Same explanation as {others}.",
            "Penjelasannya sama dengan milik {others}."
        ),
        Likeness::Id => say!(
            language,
            "Same ID or address as {others}.",
            "ID atau alamatnya sama dengan milik {others}."
        ),
        Likeness::Name => say!(
            language,
            "Same name as in {others}; it may be one student.",
            "Namanya sama dengan yang di {others}; mungkin satu mahasiswa."
        ),
        Likeness::Listing => say!(
            language,
            "Includes an entry under the name {others}.",
            "Mencakup entri atas nama {others}."
        ),
        Likeness::Code => {
            say!(language, "Same code as {others}.", "Kodenya sama dengan milik {others}.")
        }
    };
    // A name can end with a full stop of its own.
    while sentence.ends_with("..") {
        sentence.pop();
    }
    sentence
}

/// States a doubt.
pub(in crate::marking) fn doubt(language: Language, doubt: Doubt) -> String {
    match doubt {
        Doubt::SeveralStudents => say!(
            language,
            "Has links for several student numbers.",
            "Berisi tautan untuk beberapa NIM."
        ),
        Doubt::RivalLinks => say!(
            language,
            "Has different links in several columns or files.",
            "Berisi tautan yang berbeda di beberapa kolom atau berkas."
        ),
        Doubt::Order => say!(
            language,
            "No time shows which hand-in is the last, and their results differ.",
            "Tidak jelas tugas mana yang terakhir, padahal hasilnya berbeda."
        ),
        Doubt::Unnamed => say!(
            language,
            "A link without a name replaces a hand-in with its number.",
            "Tautan tanpa nama menggantikan tugas dengan NIM yang sama."
        ),
        Doubt::Unread => say!(
            language,
            "A file that is not read, such as a PDF, may hold a later link.",
            "Berkas yang tidak dibaca, seperti PDF, mungkin berisi tautan terbaru."
        ),
        Doubt::OtherNumber => say!(
            language,
            "The link was made for another student number.",
            "Tautan ini dibuat untuk NIM lain."
        ),
    }
}

/// Lists the remarks on which hand-in, link and number count, as [`Row::notes`] does.
pub(in crate::marking) fn notes(language: Language, row: &Row) -> Vec<String> {
    let (hand_ins, links) = (row.hand_in_count, row.entry.link_count);
    let mut notes = Vec::new();
    if hand_ins > 1 {
        notes.push(say!(
            language,
            "{hand_ins} hand-ins; the last with a link counts.",
            "{hand_ins} kali mengumpulkan; tautan terakhir dinilai."
        ));
    }
    if row.has_other_task {
        notes.push(say!(
            language,
            "A later link is for another exercise.",
            "Tautan sesudahnya untuk latihan lain."
        ));
    } else if links > 1 {
        notes.push(say!(
            language,
            "{links} links; the student's last counts.",
            "{links} tautan; yang terakhir dari mahasiswa dinilai."
        ));
    }
    if let Some(number) = &row.ignored_number {
        notes.push(say!(
            language,
            "{number} is not taken for the student number.",
            "{number} tidak dianggap sebagai NIM."
        ));
    }
    if let Some(name) = row.code().and_then(|code| code.other_challenge.as_ref()) {
        notes.push(say!(
            language,
            "The link was made for the challenge {name}.",
            "Tautan ini dibuat untuk tantangan {name}."
        ));
    }
    notes
}
