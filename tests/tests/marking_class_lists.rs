//! Class lists, as course systems export them and as lecturers write them, verify the numbers.

use lockstep_core::marking::read::read_file;
use lockstep_core::marking::{Class, Entry, Group, Row, Table, Verification};

use super::marking::{exercise, right};
use super::marking_exports::{NUMBERS, address, archive, csv, filled, table};

/// The header and the row of class lists that name their students.
const LISTS: [(&str, &str); 15] = [
    // Canvas: the roster, the report of New Analytics, the gradebook in two forms, and the groups.
    (
        "Student Name,Student ID,Student SIS ID,Email,Section Name",
        "{name},710{i},{number},s{i}@example.edu,Systems 1",
    ),
    (
        "Full name,Canvas user id,Overall course grade,Last page view time,Email,SIS Id",
        "{name},710{i},96.25,2026-10-1{i} 09:00,s{i}@example.edu,{number}",
    ),
    (
        "Student,ID,SIS User ID,SIS Login ID,Section,Your link (77),Current Score\n\
         ,,,,,Manual Posting,\n    Points Possible,,,,,10.00,(read only)\n\
         \"Student, Test\",9999,,4f1c9e,Systems 1,,",
        "{name},710{i},{number},s{i}@example.edu,Systems 1,EX,80.00",
    ),
    (
        "Student;ID;SIS Login ID;Section;Week 1 (77)\n    Points Possible;;;;10,00",
        "{name};710{i};{number};Systems 1;7,50",
    ),
    (
        "name,canvas_user_id,user_id,login_id,group_name",
        "{name},710{i},{number},s{i}@example.edu,A",
    ),
    // The gradebook, after a spreadsheet has moved a column and made fractions of the IDs.
    (
        "Section,Student,ID,SIS User ID,SIS Login ID",
        "A,{name},710{i}.0,{number}.0,s{i}@example.edu",
    ),
    // Moodle: the participants, and the export of grades.
    ("Full name,ID number,Email address,Groups", "{name},{number},s{i}@example.edu,A"),
    (
        "Name,ID number,Institution,Email address,Assignment: Link (Real),\
         Last downloaded from this course",
        "{name},{number},Campus,s{i}@example.edu,56.00,1791968400",
    ),
    // Lecturers' own.
    ("Name,Email,Number", "{name},s{i}@example.edu,{number}"),
    ("Name,Email,ID", "{name},s{i}@example.edu,{number}"),
    ("Name,Email,Telefon,Matrikelnummer", "{name},s{i}@example.edu,08123456{i}{i},{number}"),
    ("Name,Email,Student ID,SID", "{name},s{i}@example.edu,55501{i},{number}"),
    ("姓名,邮箱,学号", "{name},s{i}@example.edu,{number}"),
    ("姓名,学号", "{name},{number}"),
    ("Class A", "{number} {name}"),
];

/// Returns the hand-ins as Canvas's archive, Moodle's archive, and a form. Bagas's link is `link`.
fn hand_ins(link: &str) -> [Vec<u8>; 3] {
    let paths = ["x_710{i}_link.html", "{name}_4810{i}_assignsubmission_file/link.txt"];
    let page = "<title>Week 1: {name}</title><p>{link}</p>";
    let with_link = |text: String| text.replace(&filled("{link}", 1), link);
    let [canvas, moodle] = paths.map(|path| {
        let files = [0, 1, 2].map(|index| (filled(path, index), with_link(filled(page, index))));
        let files = files.each_ref().map(|(path, text)| (&**path, text.as_bytes()));
        super::hand_in_readers_archives::zip(&files)
    });
    let form = csv("Name,Email Address,Link", "{name},s{i}@example.edu,{link}");
    [canvas, moodle, with_link(String::from_utf8(form).unwrap()).into_bytes()]
}

fn with_links(table: &Table) -> impl Iterator<Item = &Row> {
    table.rows.iter().filter(|row| row.link().is_some())
}

#[test]
fn each_class_list_verifies_an_honest_class() {
    for hand_ins in hand_ins(&filled("{link}", 1)) {
        assert!(table(&[&hand_ins], &[]).lacks_class_list());
        for (header, row) in LISTS {
            let table = table(&[&csv(header, row), &hand_ins], &[]);
            assert_eq!(Group::ALL.map(|it| table.group(it).len()), [0, 1, 2, 0], "{header}");
            assert_eq!((table.verified_count(), table.lacks_class_list()), (3, false), "{header}");
        }
    }
}

#[test]
fn a_number_that_is_not_its_author_s_needs_attention_with_each_class_list() {
    for number in ["2201149977", NUMBERS[2]] {
        let link = address(&right(number));
        for hand_ins in hand_ins(&link) {
            for (header, row) in LISTS {
                let table = table(&[&hand_ins, &csv(header, row)], &[]);
                let bagas = with_links(&table).find(|row| row.entry.name.starts_with("Bagas"));
                let found = bagas.map(|row| (row.group(), row.verification.is_verified()));
                assert_eq!(found, Some((Group::Attention, Some(false))), "{header}: {number}");
                assert_eq!(table.verified_count(), 2, "{header}: {number}");
            }
        }
    }
}

#[test]
fn a_number_that_a_student_has_typed_verifies_nothing() {
    let form = format!("Name,Email,NIM,Link\nArum,s0@example.edu,99,{}", address(&right("99")));
    assert_eq!(table(&[form.as_bytes()], &[]).rows[0].verification, Verification::NoClassList);
    let list = filled("Name,Email,NIM\n{name},s0@example.edu,{number}", 0);
    let row = &table(&[form.as_bytes(), list.as_bytes()], &[]).rows[0];
    assert_eq!((row.outcome.name(), row.verification), ("wrong variant", Verification::Unlisted));
}

#[test]
fn a_list_without_names_shows_only_that_a_number_exists() {
    let [_, _, form] = hand_ins(&address(&right("2201149977")));
    let table = table(&[&form, &csv("学号", "{number}")], &[]);
    let found = Vec::from_iter(with_links(&table).map(|row| (row.group(), row.verification)));
    let listed = (Group::Reached, Verification::AuthorUnknown);
    assert_eq!(found, [(Group::Attention, Verification::Unlisted), listed, listed]);
}

#[test]
fn a_column_that_contradicts_every_link_fails_nobody() {
    let [canvas, _, form] = hand_ins(&filled("{link}", 1));
    let own_ids = csv("Name,Student ID,Email", "{name},710{i},s{i}@example.edu");
    let joined = table(&[&canvas, &own_ids], &[]);
    assert_eq!(
        (joined.rows.len(), joined.reached_count(), joined.lacks_class_list()),
        (3, 2, true)
    );
    let doubted = table(&[&form, &own_ids], &[]);
    assert_eq!((doubted.reached_count(), doubted.group(Group::Attention).len()), (2, 3));
}

#[test]
fn a_private_address_and_a_name_in_two_columns_still_join_the_list() {
    let form = filled("Name,Email,Link\n{name},arum@mail.example,{link}", 0);
    for header in
        ["First name,Last name,ID number,Email address", "Vorname,Nachname,ID-Nummer,E-Mail"]
    {
        let list = filled(&format!("{header}\nArum,Belisar,{{number}},s0@example.edu"), 0);
        let table = table(&[form.as_bytes(), list.as_bytes()], &[]);
        assert_eq!((table.rows.len(), table.verified_count()), (1, 1), "{header}");
    }
}

#[test]
fn moodle_s_worksheet_is_its_own_class_list() {
    let header = "Identifier,Full name,ID number,Status,Online text";
    let worksheet = csv(header, "Participant 4810{i},{name},{number},Submitted for grading,{link}");
    assert_eq!(table(&[&worksheet], &[]).verified_count(), 3);
}

#[test]
fn a_student_who_has_handed_in_nothing_has_no_time() {
    let list = csv("Name,NIM,Date,Status", "{name},{number},2026-10-14 09:00,Late");
    let written = table(&[&list], &[]).to_csv(&exercise());
    assert!(written.contains("nothing handed in,,yes,,,,,,,,,,,file0:2,"), "{written}");
}

#[test]
fn the_layout_names_the_column_that_the_links_have_chosen() {
    let list = csv("Name,Student ID,Kennung", "{name},55501{i},{number}");
    let mut class = Class::default();
    let mut layouts = Vec::new();
    for (name, bytes) in [("list", list), ("class", archive(&[("{name}.txt", "{link}")]))] {
        let reading = read_file(name, &bytes, &[]).unwrap();
        class.add(reading.submissions.into_iter().map(Entry::from).collect());
        layouts.extend(reading.layouts);
    }
    assert!(class.settled(&layouts[0]).to_string().contains("number C \"Kennung\","));
}
