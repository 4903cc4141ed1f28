//! A property of marking: the order of rows and columns, extra columns and the language of the
//! headings change no mark, unless the row states a doubt.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use lockstep_core::marking::Group;
use proptest::prelude::*;
use proptest::sample::subsequence;
use proptest::test_runner::RngSeed;

use super::marking::{right, wrong};
use super::marking_exports::{address, table};

/// Each hand-in's student, minute, and whether it is right. Student 0 improves, and 1 gets worse.
const HAND_INS: [(usize, usize, bool); 6] =
    [(0, 10, false), (1, 11, true), (2, 12, true), (3, 13, false), (0, 14, true), (1, 15, false)];
/// The students' names. Two are namesakes.
const NAMES: [&str; 4] = ["Arum Belisar", "Bagas Cendrawan", "Citra Dovanti", "Citra Dovanti"];
/// Each column's heading in four languages, and its cell. `{s}` is the student, `{m}` the minute.
const COLUMNS: [([&str; 4], &str); 15] = [
    (["Name", "Nama", "Nombre", "氏名"], "{name}"),
    (["Student number", "NIM", "Matrícula", "学籍番号"], "230114070{s}"),
    (["Timestamp", "Cap waktu", "Marca temporal", "タイムスタンプ"], "10/5/2026 9:{m}:00"),
    (["Link", "Tautan", "Enlace", "リンク"], "{link}"),
    (["Email", "Surel", "Correo", "メール"], "anonymous"),
    (["Email address", "Alamat surel", "Dirección", "アドレス"], "s{s}@example.edu"),
    (["Tutor's email", "Surel asisten", "Correo del profesor", "教員"], "tutor@example.edu"),
    (["ID", "ID", "Id", "ID"], "5{m}"),
    (["Course name", "Nama mata kuliah", "Curso", "科目"], "Distributed Systems"),
    (["Phone", "Telepon", "Teléfono", "電話"], "08123456{s}{s}"),
    (["Start time", "Waktu mulai", "Inicio", "開始"], "10/5/2026 8:{m}:00"),
    (["Date of birth", "Tanggal lahir", "Nacimiento", "誕生日"], "2004-03-2{s}"),
    (["Score", "Skor", "Puntos", "点数"], "{s}"),
    (["Remarks", "Catatan", "Notas", "備考"], "it was hard"),
    (["Feedback", "Umpan balik", "Comentarios", "講評"], "{solution}"),
];
/// The number of columns that every table has.
const NEEDED: usize = 4;

/// The wrong and the right link of each student.
static LINKS: LazyLock<[[String; 2]; 4]> = LazyLock::new(|| {
    let number = |student| format!("230114070{student}");
    [0, 1, 2, 3].map(|it| [wrong(&number(it)), right(&number(it))].map(|link| address(&link)))
});

fn cell(template: &str, (student, minute, is_right): (usize, usize, bool)) -> String {
    (template.replace("{s}", &student.to_string()).replace("{m}", &minute.to_string()))
        .replace("{name}", NAMES[student])
        .replace("{link}", &LINKS[student][usize::from(is_right)])
        .replace("{solution}", if student == 3 { &LINKS[3][1] } else { "" })
}

fn columns() -> impl Strategy<Value = Vec<usize>> {
    let extra = subsequence(Vec::from_iter(NEEDED..COLUMNS.len()), 0..=COLUMNS.len() - NEEDED);
    extra.prop_map(|extra| Vec::from_iter((0..NEEDED).chain(extra))).prop_shuffle()
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 150, rng_seed: RngSeed::Fixed(62), failure_persistence: None, ..Default::default()
    })]

    #[test]
    fn any_layout_gives_the_same_marks_or_a_stated_doubt(
        columns in columns(),
        hand_ins in Just(HAND_INS.to_vec()).prop_shuffle(),
        language in 0..4_usize,
        delimiter in prop_oneof![Just(","), Just(";"), Just("\t")],
    ) {
        let line = |cell: &dyn Fn(usize) -> String| {
            Vec::from_iter(columns.iter().map(|column| cell(*column))).join(delimiter) + "\n"
        };
        let mut text = line(&|column| COLUMNS[column].0[language].to_owned());
        text.extend(hand_ins.iter().map(|it| line(&|column| cell(COLUMNS[column].1, *it))));
        let table = table(&[text.as_bytes()], &[]);
        let rows: BTreeMap<_, _> = table.rows.iter().map(|it| (it.entry.number(), it)).collect();
        prop_assert_eq!((rows.len(), table.rows.len()), (4, 4));
        let expected = ["reached", "reached", "reached", "not reached"];
        for (student, (row, result)) in rows.into_values().zip(expected).enumerate() {
            prop_assert_eq!(&row.entry.name, NAMES[student]);
            // Only a link under an unknown word for feedback leaves a doubt.
            let is_doubtful = student == 3 && language > 1 && columns.contains(&14);
            prop_assert_eq!(row.group() == Group::Attention, is_doubtful, "{:?}", row);
            prop_assert!(is_doubtful || row.outcome.name() == result, "{:?}", row);
        }
    }
}
