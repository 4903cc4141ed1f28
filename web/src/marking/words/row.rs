//! The texts of a row. The English ones come from the core, so the page and the CSV agree.

use lockstep_core::exercise::{Assignment, Breach, Difference};
use lockstep_core::marking::{Damage, Doubt, Flag, Likeness, Missing, Move, Outcome, Row};

use super::unreadable_in_indonesian;
use crate::words::{Language, choose, say};

/// Names a result.
pub(in crate::marking) fn result(language: Language, outcome: &Outcome) -> &'static str {
    let indonesian = match outcome {
        Outcome::Reached => "tercapai",
        Outcome::NotReached => "tidak tercapai",
        Outcome::WrongNumber(_) | Outcome::WrongSeed(_) => "varian lain",
        Outcome::Differs(_) => "soal berbeda",
        Outcome::Breach(Breach::TooMany) => "kelebihan langkah",
        Outcome::Breach(_) => "langkah tak diizinkan",
        Outcome::TooLarge => "terlalu besar",
        Outcome::NoStudent => "tanpa NIM",
        Outcome::Missing(Missing::Damaged(_)) => "tautan rusak",
        Outcome::Missing(Missing::Unreadable(_)) => "tidak terbaca",
        Outcome::Missing(Missing::NoLink) => "tanpa tautan",
        Outcome::Missing(Missing::Nothing) => "tidak mengumpulkan",
        Outcome::NotMarked => "belum dinilai",
        Outcome::Passed => "lulus",
        Outcome::Failed => "gagal",
        Outcome::NoCode => "tanpa kode",
    };
    choose!(language, outcome.name(), indonesian)
}

/// Describes a move with its time.
pub(in crate::marking) fn a_move(language: Language, it: &Move) -> String {
    let indonesian = || format!("{} pada {}", it.text, language.duration(it.time_us));
    choose!(language, it.to_string(), indonesian())
}

/// Explains a row's outcome, as [`Row::cause`] does.
pub(in crate::marking) fn cause(
    language: Language,
    row: &Row,
    exercise: &Assignment,
) -> Option<String> {
    choose!(language, row.cause(exercise), cause_in_indonesian(row, exercise))
}

fn cause_in_indonesian(row: &Row, exercise: &Assignment) -> Option<String> {
    let number = row.entry.link_number().unwrap_or_default();
    let (moves, max_moves) = (row.moves().unwrap_or_default(), exercise.exercise().allow.max_moves);
    let nth = |index: &usize| a_move(Language::Indonesian, &moves[*index]);
    Some(match &row.outcome {
        Outcome::Reached | Outcome::NotReached | Outcome::NotMarked => return None,
        Outcome::Passed | Outcome::Failed | Outcome::NoCode => {
            return code_cause_in_indonesian(row);
        }
        Outcome::WrongNumber(None) => format!("Tautan ini dibuat untuk NIM {number}."),
        Outcome::WrongNumber(Some(owner)) => {
            format!("Tautan ini dibuat untuk NIM {number}, milik {owner}.")
        }
        Outcome::WrongSeed(None) => format!("Simulasinya bukan varian untuk NIM {number}."),
        Outcome::WrongSeed(Some(owner)) => format!("Simulasinya adalah varian milik {owner}."),
        Outcome::Differs(difference) => match row.other_limit(exercise) {
            Some(limit) => format!("Batas langkah di tautan ini {limit}; di latihan {max_moves}."),
            None => format!("Tautan ini berbeda dari latihan dalam hal {}.", part(*difference)),
        },
        Outcome::Breach(Breach::Kind(index)) => {
            format!("Jenis langkah ini tidak diizinkan: {}.", nth(index))
        }
        Outcome::Breach(Breach::Node(index, node)) => {
            let node = exercise.config().names().name(*node);
            format!("Langkah ini tidak boleh mengenai {node}: {}.", nth(index))
        }
        Outcome::Breach(Breach::TooEarly(index)) => {
            format!("Langkah ini terlalu awal: {}.", nth(index))
        }
        Outcome::Breach(Breach::TooMany) => {
            format!("{} langkah; batasnya {max_moves}.", moves.len())
        }
        Outcome::Breach(Breach::Setting) => "Setelan yang dipilih tidak ada di latihan.".to_owned(),
        Outcome::TooLarge => "Langkahnya membuat simulasi terlalu besar untuk dinilai.".to_owned(),
        Outcome::NoStudent => "Tautan ini bukan varian mahasiswa mana pun.".to_owned(),
        Outcome::Missing(missing) => return missing_in_indonesian(row, *missing),
    })
}

/// Explains the outcome of a test of code, as [`Row::code_cause`] does.
pub(in crate::marking) fn code_cause(language: Language, row: &Row) -> Option<String> {
    choose!(language, row.code_cause(), code_cause_in_indonesian(row))
}

fn code_cause_in_indonesian(row: &Row) -> Option<String> {
    match row.outcome {
        Outcome::NoCode => Some("Tautan ini tidak berisi kode.".to_owned()),
        Outcome::Missing(missing) => missing_in_indonesian(row, missing),
        _ => row.code()?.failure.as_ref()?.translation.clone(),
    }
}

fn missing_in_indonesian(row: &Row, missing: Missing) -> Option<String> {
    Some(match missing {
        Missing::Nothing => return None,
        Missing::Damaged(damage) => match damage {
            Damage::Incomplete => "Tautannya terpotong atau berubah. Minta dikirim ulang.",
            Damage::Newer => "Tautan ini perlu Lockstep versi lebih baru.",
            Damage::Invalid => "Simulasi di tautan ini tidak valid. Minta dikirim ulang.",
        }
        .to_owned(),
        Missing::Unreadable(cause) => {
            format!("{}: {}.", row.entry.source, unreadable_in_indonesian(cause))
        }
        Missing::NoLink => "Tugas ini tidak berisi tautan Lockstep.".to_owned(),
    })
}

const fn part(difference: Difference) -> &'static str {
    match difference {
        Difference::Lab => "lab",
        Difference::Engine => "versi mesin",
        Difference::Config => "konfigurasi",
        Difference::Variation => "variasi antarmahasiswa",
        Difference::Script => "skrip",
        Difference::End => "waktu akhir",
        Difference::Allowed => "langkah yang diizinkan",
        Difference::Goal => "tujuan",
    }
}

/// Says that the goal is reached, for a row whose result is another.
pub(in crate::marking) fn reaches_goal(language: Language) -> String {
    say!(language, "Its moves reach the goal.", "Langkahnya mencapai tujuan.")
}

/// Names an unmet goal line, and what the run showed.
pub(in crate::marking) fn unmet(language: Language, line: &str, found: &str) -> String {
    say!(language, "Not met: “{line}” {found}", "Tidak terpenuhi: “{line}” {found}")
}

/// States a flag.
pub(in crate::marking) fn flag(language: Language, flag: &Flag) -> String {
    choose!(language, flag.to_string(), flag_in_indonesian(flag))
}

fn flag_in_indonesian(flag: &Flag) -> String {
    let mut others = flag.named.join(", ");
    if flag.unnamed_count > 0 {
        others = format!("{others} dan {} lainnya", flag.unnamed_count);
    }
    let sentence = match flag.likeness {
        Likeness::Link => format!("Tautannya sama dengan milik {others}"),
        Likeness::Number => format!("NIM-nya sama dengan milik {others}"),
        Likeness::Moves => format!("Langkahnya sama dengan milik {others}, hingga mikrodetik"),
        Likeness::Identity => format!("Menggantikan tugas atas nama {others}"),
        Likeness::Reason => format!("Penjelasannya sama dengan milik {others}"),
        Likeness::Id => format!("ID atau alamatnya sama dengan milik {others}"),
        Likeness::Name => format!("Namanya sama dengan yang di {others}; mungkin satu mahasiswa"),
        Likeness::Listing => format!("Mencakup entri atas nama {others}"),
        Likeness::Code => format!("Kodenya sama dengan milik {others}"),
    };
    format!("{}.", sentence.trim_end_matches('.'))
}

/// States a doubt.
pub(in crate::marking) fn doubt(language: Language, doubt: Doubt) -> String {
    let indonesian = match doubt {
        Doubt::SeveralStudents => "Berisi tautan untuk beberapa NIM.",
        Doubt::RivalLinks => "Berisi tautan yang berbeda di beberapa kolom atau berkas.",
        Doubt::Order => "Tidak jelas tugas mana yang terakhir, padahal hasilnya berbeda.",
        Doubt::Unnamed => "Tautan tanpa nama menggantikan tugas dengan NIM yang sama.",
        Doubt::Unread => "Berkas yang tidak dibaca, seperti PDF, mungkin berisi tautan terbaru.",
        Doubt::OtherNumber => "Tautan ini dibuat untuk NIM lain.",
    };
    choose!(language, doubt.to_string(), indonesian.to_owned())
}

/// Lists the remarks on which hand-in, link and number count, as [`Row::notes`] does.
pub(in crate::marking) fn notes(language: Language, row: &Row) -> Vec<String> {
    let (hand_ins, links) = (row.hand_in_count, row.entry.link_count);
    let indonesian = [
        (hand_ins > 1).then(|| format!("{hand_ins} kali mengumpulkan; tautan terakhir dinilai.")),
        (links > 1 && !row.has_other_task)
            .then(|| format!("{links} tautan; yang terakhir dari mahasiswa dinilai.")),
        row.has_other_task.then(|| "Tautan sesudahnya untuk latihan lain.".to_owned()),
        row.ignored_number.as_ref().map(|number| format!("{number} tidak dianggap sebagai NIM.")),
        (row.code().and_then(|code| code.other_challenge.as_ref()))
            .map(|name| format!("Tautan ini dibuat untuk tantangan {name}.")),
    ];
    choose!(language, row.notes(), indonesian.into_iter().flatten().collect())
}
