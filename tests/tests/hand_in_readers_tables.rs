//! Exports of spreadsheets, forms and Moodle's grading worksheet.

use lockstep_core::marking::read::read;

use super::hand_in_readers::{cut, link, pasted, summary, times, wrapped};

#[test]
fn every_delimiter_encoding_and_line_end_gives_the_same_rows() {
    let rows = [
        ["1", "\"Zoë O’Neil, S.\"", "2301140001", &link(1)].join("¦"),
        ["2", "Budi", "2301140002", &format!("\"{}\"", wrapped(&link(2), 400, "\n"))].join("¦"),
        ["3", "Sinta", "2301140003", &cut(3)].join("¦"),
        "4¦Gilang¦2301140004¦menyusul\n¦¦¦\n5¦Hana¦2301140005¦".to_owned(),
    ]
    .join("\n");
    let expected = [
        "Zoë O’Neil, S.|2301140001|1",
        "Budi|2301140002|2",
        "Sinta|2301140003|damaged",
        "Gilang|2301140004|NoLink",
        "Hana|2301140005|Nothing",
    ];
    let headers =
        ["", "No¦Nama¦NPM¦Tautan\n", "sep=¦\nDaftar nama¦¦¦\n\n#¦Full name¦Student ID¦Run\n"];
    for header in headers {
        for (delimiter, line_end) in [(",", "\n"), (";", "\r\n"), ("\t", "\r"), ("|", "\n")] {
            let text = format!("{header}{rows}").replace('¦', delimiter).replace('\n', line_end);
            let marked = format!("\u{feff}{text}");
            let windows_1252 = |it| if it == '’' { 0x92 } else { u8::try_from(it).unwrap() };
            for bytes in [
                text.chars().map(windows_1252).collect::<Vec<_>>(),
                marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
                marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
                marked.bytes().collect(),
                text.bytes().collect(),
            ] {
                assert_eq!(summary(&read("a.csv", &bytes).unwrap()), expected, "{text}");
            }
        }
    }
}

#[test]
fn moodles_worksheet_gives_ids_lateness_and_missing_hand_ins() {
    let text = format!(
        "Identifier,First name,Surname,Email address,Status,Last modified (submission),\
         Online text,Last modified (grade),Feedback comments\n\
         Participant 481,Ayu,Wulandira,a@example.edu,Submitted for grading - 2 hours late,\
         \"Monday, 12 October 2026, 12:02 AM\",\"<p><a href=\"\"{}\"\">here</a></p>\",-,See {}\n\n\
         Participant 482,Gilang,,g@example.edu,No submission,-,,\"13 October 2026, 9:00 AM\",\n",
        link(1),
        link(2),
    );
    let submissions = read("grades.csv", text.as_bytes()).unwrap();
    assert_eq!(summary(&submissions), ["Ayu Wulandira||1", "Gilang||Nothing"]);
    let details: Vec<_> =
        submissions.iter().map(|it| (it.id.as_deref(), it.is_late, it.source.row)).collect();
    assert_eq!(details, [(Some("481"), Some(true), Some(2)), (Some("482"), Some(false), Some(4))]);
    assert_eq!(times(&text), ["2026-10-12 00:02:00", ""]);
}

#[test]
fn numbers_that_a_spreadsheet_has_rounded_are_not_used() {
    for (cell, number) in [
        ("2.30114E+09", ""),
        ("2,30114E+09", ""),
        ("2E+09", ""),
        ("-", ""),
        ("2301140001.0", "2301140001"),
        ("'007", "007"),
        ("=\"007\"", "007"),
        ("1E114001", "1E114001"),
    ] {
        assert_eq!(pasted(&format!("Nama;NRP\nAyu;{cell}")), [format!("Ayu|{number}|Nothing")]);
    }
}

#[test]
fn day_and_month_are_told_apart_by_the_whole_file_or_not_at_all() {
    let of = |one: &str, other: &str| times(&format!("Stempel waktu;Nama\n{one};A\n{other};B"));
    let expected = ["2026-10-02 20:02:11", "2026-10-13 12:30:00"];
    assert_eq!(of("2026/10/02 8:02:11 PM GMT+7", "2026/10/13 12:30:00 PM GMT+7"), expected);
    assert_eq!(of("02/10/2026 20.02.11", "13/10/2026 12.30"), expected);
    assert_eq!(of("10/2/2026 20:02:11", "10/13/2026 12:30"), expected);
    assert_eq!(of("2026-10-02T20:02:11Z", "Selasa, 13 Oktober 2026, 12:30"), expected);
    assert_eq!(of("02/10/2026 20:02", "10/10/2026 12:30"), ["", ""]);
}

#[test]
fn an_unclosed_quote_does_not_swallow_later_rows() {
    let text = format!("Nama,Link\nAyu,\"{}\nBudi,{}\nCitra {}", link(1), link(2), link(3));
    assert_eq!(pasted(&text), ["Ayu||1", "Budi||2", "Citra||3"]);
}
