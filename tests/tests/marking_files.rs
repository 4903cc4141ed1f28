//! Marking of files as people have them: saved by LibreOffice, typed on other keyboards, or in an
//! old encoding. The files in `cases/hand-ins` answer the exercise `unknown-outcome`.

use std::fs;

use lockstep_core::exercise::{Assignment, BuiltIn, plain_number};
use lockstep_core::marking::read::read;
use lockstep_core::marking::{Class, Entry, Group, Judgement, Table};
use lockstep_core::scenario::exercise::HandIn;

use super::hand_in_readers::pasted;
use super::hand_in_readers_archives::zip;
use super::marking::right;
use super::marking_exports::{NUMBERS, THREE_ROWS, address, described, filled, rows, table};

fn exercise() -> Assignment {
    BuiltIn::named("unknown-outcome").unwrap().assignment()
}

fn marked(name: &str) -> Table {
    let bytes = fs::read(format!("{}/cases/hand-ins/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let (exercise, mut class) = (exercise(), Class::default());
    class.add(read(name, &bytes).unwrap().into_iter().map(Entry::from).collect());
    let judge = |link: &str| (link.to_owned(), Judgement::new(&exercise, link));
    class.judgements = class.unmarked().into_iter().map(judge).collect();
    Table::new(&exercise, &class)
}

#[test]
fn each_file_gives_its_three_students() {
    for name in [
        "afternoon.csv",
        "year-first.csv",
        "invisible.csv",
        "formula.ods",
        "filled-down.xlsx",
        "footnotes.zip",
    ] {
        assert_eq!(described(&marked(name)), THREE_ROWS, "{name}");
    }
}

#[test]
fn links_that_a_workbook_has_cut_name_the_cause() {
    let table = marked("cut-at-255.xlsx");
    assert_eq!(table.group(Group::Attention).len(), 3);
    for cause in table.rows.iter().map(|row| row.cause(&exercise()).unwrap()) {
        assert!(cause.contains("255 characters") && cause.contains("original download"), "{cause}");
    }
}

#[test]
fn a_name_in_a_guessed_encoding_has_a_note() {
    let note =
        |name| format!("The name is not in UTF-8. It was read as {name}, and may be garbled.");
    let notes = |table: &Table| Vec::from_iter(table.rows.iter().map(|row| row.notes().concat()));
    let gbk = marked("gbk.csv");
    assert_eq!(notes(&gbk), vec![note("GBK"); 3]);
    assert_eq!(described(&gbk), ["张阿朗: reached", "李巴加: not reached", "王茜德: reached"]);
    assert_eq!(notes(&table(&[filled("王德 {link}", 0).as_bytes()], &[])), [""]);
}

#[test]
fn an_archive_with_names_in_a_code_page_is_refused_with_the_remedy() {
    // Müller in code page 437, and a Chinese name in GBK.
    for name in [b"M\x81ller", b"\xd1\xa7\xc9\xfa\xbc\xd7"] {
        let mut archive = zip(&[("XXXXXX_48101_assignsubmission_file/link.txt", b"text")]);
        while let Some(start) = archive.windows(7).position(|bytes| bytes == b"XXXXXX_") {
            archive[start..start + 6].copy_from_slice(name);
        }
        assert!(read("class.zip", &archive).unwrap_err().to_string().ends_with("mark the folder"));
    }
}

#[test]
fn utf_16_without_a_mark_is_refused_with_the_remedy() {
    let form = filled("Name,Link\n{name},{link}", 0);
    let bytes = Vec::from_iter(form.encode_utf16().flat_map(u16::to_le_bytes));
    assert!(read("form.csv", &bytes).unwrap_err().to_string().ends_with("save it as UTF-8"));
}

#[test]
fn a_name_is_the_same_in_both_forms_of_unicode() {
    let list = filled("Name,NIM\nZoë Núñez,{number}", 0);
    let form = filled("Name,Link\nZoe\u{308} Nu\u{301}n\u{303}ez,{link}", 0);
    assert_eq!(rows(&[form.as_bytes(), list.as_bytes()]), ["Zoë Núñez: reached"]);
}

#[test]
fn other_digits_and_marks_do_not_change_a_number() {
    for number in [
        "２３０１１４０７０１",
        "\u{feff}2301–1407’01",
        "٢٣٠١١٤٠٧٠١",
        "2301ー140701",
        "学号：2301140701",
    ] {
        let form = filled(&format!("Name,NIM,Link\n{{name}},{number},{{link}}"), 0);
        assert_eq!(rows(&[form.as_bytes()]), THREE_ROWS[..1], "{number}");
    }
    assert_eq!(pasted("Ayu （２３０１１４０７０１）\u{200b}"), ["Ayu|2301140701|NoLink"]);
    let other = filled("Name,NIM,Link\n{name},２３０１１４０７０９,{link}", 0);
    assert_eq!(rows(&[other.as_bytes()]), ["Arum Belisar: wrong variant"]);
}

#[test]
fn a_hand_in_for_a_number_that_is_not_plain_keeps_its_variant() {
    let (exercise, wide) = (exercise(), "２３０１１４０７０１");
    let own = HandIn { student: wide.into(), ..HandIn::default() };
    let link = exercise.for_student(wide).hand_in(&[], own);
    assert_eq!(link.seed, 2_268_060_512, "the seed in released links");
    assert_eq!(exercise.review(&link).objection, None);
    assert_eq!(plain_number(wide), NUMBERS[0]);
    let form = filled(&format!("Name,NIM,Link\n{{name}},{{number}},{}", address(&right(wide))), 0);
    assert_eq!(rows(&[form.as_bytes()]), THREE_ROWS[..1]);
}

#[test]
fn a_row_without_a_name_a_number_or_a_link_is_nobody() {
    let students = [0, 1, 2].map(|it| filled("\n2026-10-14 09:00,{name},{number},{link},ok", it));
    let form = |more: &str| format!("Time,Name,NIM,Link,Check{}{more}", students.concat());
    for filler in ["\n,,,,0", "\n,,,,missing", "\n,#N/A,0,0,missing"] {
        assert_eq!(rows(&[form(&filler.repeat(5_200)).as_bytes()]), THREE_ROWS, "{filler}");
    }
    for somebody in ["\n,Dewi,,,", "\n,,2.3E+09,,", "\n2026-10-14 09:00,,,It will follow,"] {
        assert_eq!(rows(&[form(somebody).as_bytes()]).len(), 4, "{somebody}");
    }
}
