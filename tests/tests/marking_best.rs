//! Of a student's hand-ins, the best verified result counts, and the table says if it came late.

use lockstep_core::marking::Row;

use super::marking::{changed, right};
use super::marking_exports::{NUMBERS, THREE_ROWS, address, archive, csv, filled, rows, table};

/// Returns the row of a student who has uploaded these files to Canvas. `LATE_` marks late ones.
fn uploaded(files: &[(&str, &str)]) -> Row {
    let file = |(late, link): &(&str, &str)| {
        archive(&[(&format!("student{{i}}_{late}710{{i}}_9001_link.txt"), link)])
    };
    let files = Vec::from_iter(files.iter().map(file));
    let table = table(&Vec::from_iter(files.iter().map(Vec::as_slice)), &[]);
    table.rows.into_iter().find(|row| row.entry.name == "student0").unwrap()
}

#[test]
fn a_later_hand_in_never_makes_a_result_worse() {
    let cut = &filled("{link}", 0)[..200];
    for later in ["{wrong}", "{broken}", cut, "I will send it again."] {
        let form = "Time,Name,NIM,Link\n2026-10-14 09:00,{name},{number},{link}\n";
        let form = filled(&format!("{form}2026-10-15 09:00,{{name}},{{number}},{later}"), 0);
        assert_eq!(rows(&[form.as_bytes()]), THREE_ROWS[..1], "{later}");
    }
}

#[test]
fn a_late_link_counts_only_if_it_is_better() {
    for (on_time, late, result, is_late) in [
        ("{wrong}", "{link}", "reached", true),
        ("{link}", "{wrong}", "reached", false),
        ("{link}", "{link}", "reached", false),
        ("{wrong}", "{broken}", "not reached", false),
    ] {
        let row = uploaded(&[("", on_time), ("LATE_", late)]);
        assert_eq!((row.outcome.name(), row.entry.is_late), (result, Some(is_late)), "{late}");
    }
}

#[test]
fn a_link_for_another_number_or_another_goal_is_no_better_result() {
    let borrowed = address(&right("2201149977"));
    let eased = address(&changed(right(NUMBERS[0]), |link| link.until_us += 1));
    let result = |files: &[&str]| {
        let files = Vec::from_iter(files.iter().map(|text| filled(text, 0)));
        rows(&Vec::from_iter(files.iter().map(String::as_bytes)))
    };
    let form = |link: &str| format!("Name,Email,Link\nArum,a@b.edu,{link}");
    assert_eq!(result(&[&form(&eased), &form("{wrong}")]), ["Arum: not reached"]);
    let [borrowed, own] = [&*borrowed, "{wrong}"].map(form);
    assert_eq!(result(&[&borrowed, &own]), ["Arum: not reached SeveralStudents"]);
    // The class list says which of two numbers is hers.
    let list = "Name,Email,NIM\nArum,a@b.edu,{number}";
    assert_eq!(result(&[&own, &borrowed, list]), ["Arum: not reached"]);
}

#[test]
fn moodle_s_worksheet_tells_what_is_late_in_any_language() {
    let lateness = |heading: &str, status: &str| {
        let row = format!("Deelnemer 4810{{i}},{{name}},{status},{{link}}");
        table(&[&csv(&format!("ID,Naam,{heading},Tekst"), &row)], &[]).rows[0].entry.is_late
    };
    for (heading, status, is_late) in [
        ("Status", "Ingestuurd - 2 dagen laat", Some(true)),
        ("Status", "Zur Bewertung abgegeben - 3 Stunden 5 Minuten später - Bewertet", Some(true)),
        ("状态", "已经提交等待评分 - 2 天之后", Some(true)),
        ("Status", "Ingestuurd - Beoordeeld", Some(false)),
        ("Status", "Submitted - Extension granted until: 3 May 2027", Some(false)),
        ("Opmerking", "Klaar", None),
    ] {
        assert_eq!(lateness(heading, status), is_late, "{status}");
    }
    let quiz = csv("Name,Status,Link", "{name},Finished,{link}");
    assert!(table(&[&quiz], &[]).rows.iter().all(|row| row.entry.is_late.is_none()));
}
