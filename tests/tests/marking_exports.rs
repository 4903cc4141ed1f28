//! Marking of whole exports, as course systems and forms write them.

use lockstep_core::marking::read::{Correction, Pick, Role, read_file, read_folder};
use lockstep_core::marking::{Entry, Group, Table};
use lockstep_core::scenario::Scenario;

use super::hand_in_readers_archives::zip;
use super::marking::{broken, changed, judged, right, wrong};

pub(super) const NAMES: [&str; 3] = ["Arum Belisar", "Bagas Cendrawan", "Citra Dovanti"];
pub(super) const NUMBERS: [&str; 3] = ["2301140701", "2301140702", "2301140703"];
/// The rows of the three students, where nothing needs attention.
pub(super) const THREE_ROWS: [&str; 3] =
    ["Arum Belisar: reached", "Bagas Cendrawan: not reached", "Citra Dovanti: reached"];

pub(super) fn address(scenario: &Scenario) -> String {
    format!("https://example.edu/lockstep/#{}", scenario.encode())
}

/// Fills in a student's values. `{link}` is right for Arum and Citra and wrong for Bagas, and
/// `{opposite}` is the other way round. `{wrong}` and `{broken}` fail in two ways, so that only
/// their order decides between them.
pub(super) fn filled(template: &str, index: usize) -> String {
    let (name, number) = (NAMES[index], NUMBERS[index]);
    let mut links = [right(number), wrong(number)];
    links.rotate_left(index % 2);
    (template.replace("{name}", name).replace("{number}", number))
        .replace("{i}", &index.to_string())
        .replace("{link}", &address(&links[0]))
        .replace("{opposite}", &address(&links[1]))
        .replace("{wrong}", &address(&wrong(number)))
        .replace("{broken}", &address(&broken(number)))
}

/// Returns a header and a row for each student.
pub(super) fn csv(header: &str, row: &str) -> Vec<u8> {
    let rows = (0..3).map(|index| filled(row, index));
    Vec::from_iter([header.to_owned()].into_iter().chain(rows)).join("\n").into_bytes()
}

/// Returns an archive with these paths and texts for each student.
pub(super) fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let own =
        |index| files.iter().map(move |(path, text)| (filled(path, index), filled(text, index)));
    let files = Vec::from_iter((0..3).flat_map(own));
    zip(&Vec::from_iter(files.iter().map(|(path, text)| (&**path, text.as_bytes()))))
}

pub(super) fn table(files: &[&[u8]], corrections: &[Correction]) -> Table {
    let entries = |(index, bytes): (usize, &&[u8])| {
        let reading = read_file(&format!("file{index}"), bytes, corrections).unwrap();
        reading.submissions.into_iter().map(Entry::from).collect()
    };
    judged(files.iter().enumerate().map(entries))
}

/// Describes the rows in alphabetical order, with their flags and doubts.
pub(super) fn rows(files: &[&[u8]]) -> Vec<String> {
    described(&table(files, &[]))
}

pub(super) fn described(table: &Table) -> Vec<String> {
    let mut rows = Vec::from_iter(table.rows.iter().map(|row| {
        let flags = row.flags.iter().map(|flag| format!(" {:?}", flag.likeness));
        let doubts = row.doubts.iter().map(|doubt| format!(" {doubt:?}"));
        format!(
            "{}: {}{}",
            row.entry.label(),
            row.outcome.name(),
            String::from_iter(flags.chain(doubts))
        )
    }));
    rows.sort();
    rows
}

fn layout(bytes: &[u8]) -> String {
    read_file("a", bytes, &[]).unwrap().layouts[0].to_string()
}

#[test]
fn a_value_that_the_class_shares_identifies_nobody() {
    for email in ["anonymous", "course@example.edu"] {
        let form = csv(
            "ID,Start time,Completion time,Email,Name,Your name,Student number,Your link",
            &format!(
                "1{{i}},10/14/26 9:00,10/14/26 9:1{{i}},{email},,{{name}},{{number}},{{link}}"
            ),
        );
        assert_eq!(rows(&[&form]), THREE_ROWS);
        let taken = "name F \"Your name\", number G \"Student number\", time C \"Completion time\"";
        assert_eq!(layout(&form), format!("a: {taken}, link H \"Your link\""));
    }
    assert_eq!(rows(&[&csv("Name,Name,Link", "Distributed Systems,{name},{link}")]), THREE_ROWS);
    assert_eq!(rows(&[&csv("Name,Student ID,Link", "{name},5550001234,{link}")]), THREE_ROWS);
}

#[test]
fn two_students_with_one_address_stay_two() {
    let lines = [0, 1, 2].map(|it| filled(&format!("{{name}},{}@a.edu,{{link}}", it / 2), it));
    let form = format!("Name,Email,Link\n{}", lines.join("\n"));
    let expected = ["Arum Belisar: reached Id", "Bagas Cendrawan: not reached Id", THREE_ROWS[2]];
    assert_eq!(rows(&[form.as_bytes()]), expected);
}

#[test]
fn a_rounded_number_is_ignored_with_a_note() {
    let form = csv("Name,NIM,Link", "{name},2301140000,{link}");
    assert_eq!(rows(&[&form]), THREE_ROWS);
    let alone = table(&[filled("Name,NIM,Link\n{name},2301141000,{link}", 0).as_bytes()], &[]);
    assert_eq!(alone.rows[0].notes(), ["2301141000 is not taken for the student number."]);
    assert_eq!(alone.rows[0].entry.number(), Some(NUMBERS[0]));
}

#[test]
fn words_and_errors_in_a_number_s_cell_fail_nobody() {
    for cell in ["NIM: {number}", "#{number}", "#DIV/0!"] {
        let form = filled(&format!("Name,NIM,Link\n{{name}},{cell},{{link}}"), 0);
        assert_eq!(rows(&[form.as_bytes()]), THREE_ROWS[..1], "{cell}");
    }
}

#[test]
fn a_date_or_a_code_in_a_file_s_name_is_no_student_number() {
    for path in [
        "3970{i}-2557301 - {name} - Oct 14, 2026 926 PM/link.txt",
        "3970{i}-2557301 - {name}- Oct 14, 2026 926 PM - link.txt",
        "{name} 2026101{i}.txt",
        "IF22301010_{name}.txt",
        "{name}_176043240{i}.txt",
        "20261014_{number}_{name}.txt",
    ] {
        assert_eq!(rows(&[&archive(&[(path, "{link}")])]), THREE_ROWS, "{path}");
    }
}

#[test]
fn a_number_in_a_label_counts_where_the_others_agree_with_their_links() {
    let list = [filled("{name} {number} {link}", 0), filled("Bagas 2301140799 {link}", 1)];
    assert_eq!(rows(&[list.join("\n").as_bytes()]), [THREE_ROWS[0], "Bagas: wrong variant"]);
}

#[test]
fn attempts_in_an_archive_count_by_their_times() {
    let brightspace = archive(&[
        ("3970{i}-2557301 - {name} - Oct 14, 2026 1026 PM/link.txt", "{link}"),
        ("3970{i}-2557301 - {name} - Oct 14, 2026 926 PM/link.txt", "{broken}"),
    ]);
    assert_eq!(rows(&[&brightspace]), THREE_ROWS);
    let receipt = "Name: {name} (st_{i}x)\nAssignment: Homework 1\n\nSubmission Field:\n";
    let blackboard = archive(&[
        ("Homework_1_st_{i}x_attempt_2026-10-14-09-00-00_my link.txt", "{link}"),
        ("Homework_1_st_{i}x_attempt_2026-10-14-09-00-00.txt", receipt),
        ("Homework_1_st_{i}x_attempt_2026-10-13-09-00-00.txt", &format!("{receipt}{{broken}}")),
    ]);
    assert_eq!(rows(&[&blackboard]), THREE_ROWS);
}

#[test]
fn the_newest_row_counts_wherever_it_stands() {
    let form = |header, new: &str, old: &str| {
        csv(header, &format!("{new},{{name}},{{link}}\n{old},{{name}},{{broken}}"))
    };
    let quiz = "Started on,Completed,Time taken,Name,Response 1";
    for form in [
        form("Timestamp,Name,Link", "10/5/2026 18:00:00", "10/5/2026 9:00:00"),
        form("Fecha,Nombre,Enlace", "martes 6 de enero de 2026", "domingo 4 de enero de 2026"),
        form(
            quiz,
            "5 October 2026 9:00 AM,5 October 2026 9:30 AM,1 hour 2 mins 3 secs",
            "5 October 2026 9:10 AM,5 October 2026 9:20 AM,2 hours 2 mins 3 secs",
        ),
    ] {
        assert_eq!(rows(&[&form]), THREE_ROWS, "{}", layout(&form));
    }
    for form in [
        form("Timestamp,Name,Link", "2/1/2026 9:00", "1/2/2026 9:00"),
        form("Timestamp,Name,Link", "2026-10-05", "2026-10-05"),
        form("Timestamp,Name,Link", "", ""),
    ] {
        let expected = [THREE_ROWS[0], "Bagas Cendrawan: move not allowed Order", THREE_ROWS[2]];
        assert_eq!(rows(&[&form]), expected, "{}", layout(&form));
    }
}

#[test]
fn the_lecturer_s_links_do_not_count_in_silence() {
    let form = |heading| csv(&format!("Name,Link,{heading}"), "{name},{link},Try {opposite}");
    for heading in ["Feedback - Link", "Link [Feedback]", "Right answer 1"] {
        assert_eq!(rows(&[&form(heading)]), THREE_ROWS);
    }
    assert!(rows(&[&form("Rückmeldung")]).iter().all(|row| row.ends_with(" RivalLinks")));
    let solution = format!("{{name}},{{link}},{}", address(&right("7")));
    assert_eq!(rows(&[&csv("Name,Link,Musterlösung", &solution)]), THREE_ROWS);
}

#[test]
fn the_links_tell_which_column_has_the_numbers() {
    for heading in ["sis_id", "Matrikelnummer", "Username"] {
        let header = format!("Course name,name,id,{heading},submitted,4471023: Your link,1.0");
        let row = "Systems,{name},50{i},{number},2026-10-14 09:00:00 UTC,{link},0";
        let form = String::from_utf8(csv(&header, row)).unwrap();
        let form = form.replace(&filled("{link}", 2), &address(&right("9999999999")));
        let expected = [THREE_ROWS[0], THREE_ROWS[1], "Citra Dovanti: wrong variant"];
        assert_eq!(rows(&[form.as_bytes()]), expected, "{heading}");
    }
}

#[test]
fn the_last_link_for_this_exercise_counts() {
    let other = |number| {
        address(&changed(right(number), |link| {
            link.until_us += 1;
            link.exercise.as_mut().unwrap().task.english = "Another task.".into();
        }))
    };
    for row in ["{name},{link},to{i}", "{name},{link},\n{name},,to{i}"] {
        let mut form = String::from_utf8(csv("Name,Link for task 1,Link for task 2", row)).unwrap();
        for (index, number) in NUMBERS.into_iter().enumerate() {
            form = form.replace(&format!(",to{index}"), &format!(",{}", other(number)));
        }
        let form = form.into_bytes();
        assert_eq!(rows(&[&form]), THREE_ROWS);
        let notes = table(&[&form], &[]).rows[0].notes();
        assert_eq!(notes.last().unwrap(), "A later link is for another exercise.");
    }
}

#[test]
fn moodle_s_archive_joins_its_worksheet_and_its_list_of_participants() {
    let download = archive(&[("{name}_4810{i}_assignsubmission_onlinetext/a.html", "{link}")]);
    let participants = csv("Name,ID number,Email address", "{name},{number},s{i}@example.edu");
    let usernames = csv("Name,Username,ID number", "{name},{number},{number}");
    assert_eq!(rows(&[&download, &participants]), THREE_ROWS);
    assert_eq!(rows(&[&usernames, &download]), THREE_ROWS);
    for (header, word) in [
        ("Identifier,Full name,Email address,Online text", "Participant "),
        ("Pengidentifikasi,Nama lengkap,Alamat surel,Teks daring", "Peserta"),
        ("ID,Vollständiger Name,E-Mail-Adresse,Texteingabe online", "Teilnehmer/in"),
        ("识别码,全名,电子邮件地址,在线文本", "参与者"),
    ] {
        let row = format!("{word}4810{{i}},{{name}},s{{i}}@example.edu,{{link}}");
        let worksheet = csv(header, &row);
        assert_eq!(rows(&[&download, &worksheet]), THREE_ROWS, "{header}");
        assert_eq!(rows(&[&participants, &download, &worksheet]), THREE_ROWS, "{header}");
        assert!(layout(&worksheet).contains("id A"), "{header}");
        let without_links = csv(header, &row.replace("{link}", ""));
        assert_eq!(rows(&[&download, &without_links]), THREE_ROWS, "{header}");
    }
}

#[test]
fn a_listed_student_with_a_link_for_another_number_is_flagged() {
    let (list, link) = (filled("Name,NIM\n{name},{number}", 0), address(&right("9999999999")));
    let found = rows(&[list.as_bytes(), format!("Belisar Arum: {link}").as_bytes()]);
    assert_eq!(
        found,
        ["Arum Belisar: nothing handed in Name", "Belisar Arum: reached Name Unlisted"]
    );
}

#[test]
fn canvas_s_anonymous_and_quiz_archives_join_each_student_s_files() {
    for (path, label, is_late) in [
        ("LATE_anon_aB3x{i}_123456{i}_", NUMBERS[0], Some(true)),
        ("anon_aB3x{i}_123456{i}_", NUMBERS[0], Some(false)),
        ("belisar_arum710{i}_question_4471023_123456{i}_", "belisar_arum", None),
    ] {
        let [link, note] = ["link.txt", "note.txt"].map(|name| format!("{path}{name}"));
        let table = table(&[&archive(&[(&link, "{link}"), (&note, "Thanks")])], &[]);
        assert_eq!(Group::ALL.map(|group| table.group(group).len()), [0, 1, 2, 0], "{path}");
        let entry = &table.group(Group::Reached)[0].entry;
        assert_eq!((entry.label(), entry.is_late), (label, is_late));
    }
}

#[test]
fn stray_quotes_merge_no_rows_and_several_students_links_are_flagged() {
    let lines = [0, 1, 2].map(|index| filled("{name},{number},{link}", index));
    let quoted = format!("Name,NIM,Link\n\"{}\n{}\n\"{}", lines[0], lines[1], lines[2]);
    assert_eq!(rows(&[quoted.as_bytes()]), THREE_ROWS);
    let both = format!("Name,Link\nArum,{} {}", filled("{link}", 1), filled("{link}", 0));
    assert_eq!(rows(&[both.as_bytes()]), ["Arum: reached SeveralStudents"]);
}

#[test]
fn a_header_of_several_rows_adds_no_students() {
    let header = "StartDate,EndDate,Progress,Q1,Q2,Q3\n\
                  Start Date,End Date,Progress,Your name,Student number,Paste it";
    let form = csv(header, "2026-10-14 09:00,2026-10-14 09:10,100,{name},{number},{link}");
    assert_eq!(rows(&[&form]), THREE_ROWS);
    assert!(layout(&form).starts_with("a: name D \"Your name\""));
}

#[test]
fn a_student_s_folder_is_one_hand_in_and_a_section_s_is_not() {
    let own = archive(&[("{name}/answer.txt", "{link}"), ("{name}/shot {i}.pdf", "%PDF-1.7")]);
    let expected = [THREE_ROWS[0], "Bagas Cendrawan: not reached Unread", THREE_ROWS[2]];
    assert_eq!(rows(&[&own]), expected);
    let own = archive(&[("hw/{name}/{name}_text.html", "{link}"), ("hw/{name}/time.txt", "2026")]);
    assert_eq!(rows(&[&own]), THREE_ROWS);
    let links = [0, 1].map(|index| filled("{link}", index));
    let files: [(&str, &[u8]); 3] = [
        ("late/Bagas.txt", links[1].as_bytes()),
        ("early/Citra.pdf", b"%PDF-1.7"),
        ("early/Arum.txt", links[0].as_bytes()),
    ];
    let submissions = read_folder("class", &files, &[]).unwrap().submissions;
    let table = judged([submissions.into_iter().map(Entry::from).collect()]);
    let expected = ["early/Arum: reached", "early/Citra: unreadable", "late/Bagas: not reached"];
    assert_eq!(described(&table), expected);
}

#[test]
fn the_lecturer_s_choice_of_columns_replaces_a_guess() {
    let form = csv("Stadt,Wer,Kennung,Eins,Zwei", "Ort {name},{name},{number},{link},{opposite}");
    assert!(layout(&form).starts_with("a: name A \"Stadt\" (guessed), number C \"Kennung\","));
    let pick = |role, pick| Correction { table: None, role, pick };
    let corrections = [
        pick(Role::Name, Pick::Named("wer".into())),
        pick(Role::Number, Pick::Nothing),
        pick(Role::Link, Pick::Named("D".into())),
        Correction { table: Some("another".into()), ..pick(Role::Link, Pick::Index(4)) },
    ];
    let table = table(&[&form], &corrections);
    assert_eq!(described(&table), THREE_ROWS);
    assert_eq!(table.rows[0].entry.columns, "name B, number none, time none, link D");
}

#[test]
fn an_unread_file_is_a_doubt_if_it_may_replace_the_link() {
    let later = archive(&[
        ("3970{i}-2557301 - {name} - Oct 14, 2026 926 PM/link.txt", "{link}"),
        ("3970{i}-2557301 - {name} - Oct 15, 2026 926 PM/fixed.pdf", "%PDF-1.7\n"),
    ]);
    let expected = [THREE_ROWS[0], "Bagas Cendrawan: not reached Unread", THREE_ROWS[2]];
    assert_eq!(rows(&[&later]), expected);
    let earlier = archive(&[
        ("3970{i}-2557301 - {name} - Oct 14, 2026 926 PM/link.txt", "{link}"),
        ("3970{i}-2557301 - {name} - Oct 13, 2026 926 PM/draft.pdf", "%PDF-1.7\n"),
    ]);
    assert_eq!(rows(&[&earlier]), THREE_ROWS);
    let beside = archive(&[
        ("{name}_4810{i}_assignsubmission_file/link.txt", "{link}"),
        ("{name}_4810{i}_assignsubmission_file/report.pdf", "%PDF-1.7\n"),
    ]);
    assert_eq!(rows(&[&beside]), expected);
}

#[test]
fn the_last_version_in_teams_counts_in_any_order() {
    let mut files = [
        ("Submitted files/{name}/Lab 3/Version 10/mine {i}.txt", "{link}"),
        ("Submitted files/{name}/Lab 3/Version 2/draft {i}.txt", "{opposite}"),
    ];
    for _ in 0..2 {
        assert_eq!(rows(&[&archive(&files)]), THREE_ROWS);
        files.reverse();
    }
}

#[test]
fn sakai_s_folders_join_its_list_and_leave_out_the_feedback() {
    let folders = archive(&[
        ("Lab/{name}, X(user{i})/{name}, X(user{i})_submissionText.html", "<p>{link}</p>"),
        ("Lab/{name}, X(user{i})/feedbackText.html", "<p>{opposite}</p>"),
        ("Lab/{name}, X(user{i})/timestamp.txt", "20261014090000000"),
    ]);
    let header = "Display ID,ID,Last Name,First Name,grade,Submission date,Late submission";
    let list = csv(header, "user{i},user{i},{name},X,,2026-10-14T09:00:00Z,Late");
    let table = table(&[&folders, &list], &[]);
    assert_eq!(described(&table), THREE_ROWS.map(|row| row.replace(':', ", X:")));
    assert_eq!(table.replaced_count(), 0);
    assert!(table.rows.iter().all(|row| row.entry.is_late == Some(true)));
}

#[test]
fn a_link_in_an_archive_and_in_its_worksheet_is_one_hand_in() {
    let folders = archive(&[("{name}_4810{i}_assignsubmission_file/link.txt", "{link}")]);
    let row = "Teilnehmer/in4810{i},{name},Abgegeben - 1 Tag zu spät,{link}";
    let table = table(&[&folders, &csv("ID,Vollständiger Name,Status,Text", row)], &[]);
    assert_eq!(described(&table), THREE_ROWS);
    assert_eq!(table.replaced_count(), 0);
    assert!(table.rows.iter().all(|row| row.entry.is_late == Some(true)));
}
