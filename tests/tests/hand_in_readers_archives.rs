//! ZIP archives of Moodle, Canvas and lecturers' own folders.

use std::io::{Cursor, Write};

use lockstep_core::marking::read::{MAX_ENTRIES, MAX_UNPACKED_BYTES, ReadError, Unreadable, read};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::hand_in_readers::{attempt, link, summary};

/// The offsets of two fields in an entry of the central directory.
const FLAGS: usize = 8;
const UNPACKED_SIZE: usize = 24;

fn zip_with(method: CompressionMethod, files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in files {
        writer.start_file(path, SimpleFileOptions::DEFAULT.compression_method(method)).unwrap();
        writer.write_all(bytes).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

pub(super) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    zip_with(CompressionMethod::Deflated, files)
}

/// Overwrites a field of the first entry in the central directory.
fn patched(mut zip: Vec<u8>, offset: usize, value: &[u8]) -> Vec<u8> {
    let start = zip.windows(4).position(|bytes| bytes == b"PK\x01\x02").unwrap() + offset;
    zip[start..start + value.len()].copy_from_slice(value);
    zip
}

fn page(number: u32) -> Vec<u8> {
    format!("<title>Homework 3: Ivo D&#x27;Arnel</title><p>{}</p>", link(number)).into_bytes()
}

fn unpacked(zip: &[u8]) -> Vec<String> {
    summary(&read("class.zip", zip).unwrap())
}

#[test]
fn moodles_layouts_give_one_submission_for_each_student() {
    let archive = zip(&[
        ("hw/Ayu_481_assignsubmission_file/shot.png", b"\x89PNG"),
        ("hw/Ayu_481_assignsubmission_onlinetext/onlinetext.html", &page(1)),
        ("hw/Ayu_482_assignsubmission_onlinetext_/onlinetext.html", &page(2)),
        ("hw/2301140003 Zoë_483_assignsubmission_onlinetext_onlinetext.html", &page(3)),
        ("hw/2301140003 Zoë_483_assignsubmission_file_new.txt", attempt(3, 2).as_bytes()),
        ("hw/Gilang_484_assignsubmission_onlinetext/onlinetext.html", b"<p>Terlampir</p>"),
        ("hw/Gilang_484_assignsubmission_file/answer.pdf", b"%PDF-1.7"),
        ("hw/Hana_485_assignsubmission_onlinetext/onlinetext.html", b"<p><br></p>"),
        ("hw/.DS_Store", b"\0\0\0\x01"),
        ("__MACOSX/hw/._Ayu_481_assignsubmission_file", b"\0\x05"),
    ]);
    let submissions = read("class.zip", &archive).unwrap();
    let expected =
        ["Ayu||1", "Ayu||2", "Zoë|2301140003|3 3", "Gilang||Unreadable(Pdf)", "Hana||Nothing"];
    assert_eq!(summary(&submissions), expected);
    assert_eq!(submissions[1].id.as_deref(), Some("482"));
    let source = "class.zip/hw/Ayu_481_assignsubmission_onlinetext/onlinetext.html";
    assert_eq!(submissions[0].source.to_string(), source);
}

#[test]
fn a_student_s_pdf_has_a_row_outside_its_archive_too() {
    let submissions = read("Ayu_481_assignsubmission_file_a.pdf", b"%PDF-1.7").unwrap();
    assert_eq!(summary(&submissions), ["Ayu||Unreadable(Pdf)"]);
}

#[test]
fn canvas_gives_full_names_and_lateness() {
    let archive = zip(&[
        ("darnelivo_LATE_7102_link.html", &page(1)),
        ("okabrevhana_7101_90001_my_link.txt", link(2).as_bytes()),
        ("okabrevhana_7101_90002_shot.jpg", b"\xff\xd8\xff\xe0"),
    ]);
    let submissions = read("class.zip", &archive).unwrap();
    assert_eq!(summary(&submissions), ["Ivo D'Arnel||1", "okabrevhana||2"]);
    let details: Vec<_> = submissions.iter().map(|it| (it.id.as_deref(), it.is_late)).collect();
    assert_eq!(details, [(Some("7102"), Some(true)), (Some("7101"), Some(false))]);
}

#[test]
fn other_files_are_lists_or_are_named_after_their_students() {
    let archive = zip(&[
        ("all/form.csv", format!("Nama,Link\nAyu,{}\nGilang,", link(1)).as_bytes()),
        ("all/list.txt", format!("Budi {}\nCitra {}", link(2), link(3)).as_bytes()),
        ("all/学生甲_2301140004.txt", format!("Dear lecturer,\n{}\nThanks", link(4)).as_bytes()),
        ("all/Eka.docx", &zip(&[("[Content_Types].xml", b"")])),
    ]);
    let expected = [
        "Ayu||1",
        "Gilang||Nothing",
        "Budi||2",
        "Citra||3",
        "学生甲|2301140004|4",
        "Eka||Unreadable(NotText)",
    ];
    assert_eq!(unpacked(&archive), expected);
}

#[test]
fn a_binary_workbook_is_refused() {
    let xlsb = zip(&[("[Content_Types].xml", b""), ("xl/workbook.bin", b"")]);
    assert!(read("class", &xlsb).unwrap_err().to_string().ends_with("save it as CSV"));
}

#[test]
fn an_unreadable_entry_does_not_stop_the_others() {
    let archive = zip(&[("Ayu.html", &page(1)), ("Budi.html", &page(2))]);
    let encrypted = patched(archive.clone(), FLAGS, &[1]);
    assert_eq!(unpacked(&encrypted), ["Ayu||Unreadable(Encrypted)", "Budi||2"]);
    let larger_than_declared = patched(archive.clone(), UNPACKED_SIZE, &10_u32.to_le_bytes());
    let mut corrupt = archive.clone();
    corrupt[200] ^= 1;
    for damaged in [larger_than_declared, corrupt] {
        assert_eq!(unpacked(&damaged), ["Ayu||Unreadable(Damaged)", "Budi||2"]);
    }
    let cut_short = read("class.zip", &archive[..archive.len() / 2]);
    assert_eq!(cut_short, Err(ReadError::Unreadable(Unreadable::Damaged)));
}

#[test]
fn archives_are_opened_one_level_deep_and_within_limits() {
    let inner = zip(&[("answer.html", &page(1))]);
    let size = u32::try_from(MAX_UNPACKED_BYTES + 1).unwrap();
    let oversized = patched(inner.clone(), UNPACKED_SIZE, &size.to_le_bytes());
    let archive = zip(&[
        ("Ayu_1_assignsubmission_file/a.zip", &inner),
        ("Budi_2_assignsubmission_file/a.zip", &zip(&[("b.zip", &inner)])),
        ("Citra_3_assignsubmission_file/a.zip", &oversized),
    ]);
    let expected =
        ["Ayu||1", "Budi||Unreadable(NestedArchive)", "Citra||Unreadable(NestedArchive)"];
    assert_eq!(unpacked(&archive), expected);
    assert_eq!(read("class.zip", &oversized), Err(ReadError::UnpacksTooLarge));

    let paths: Vec<_> = (0..=MAX_ENTRIES).map(|index| index.to_string()).collect();
    let files: Vec<_> = paths.iter().map(|path| (path.as_str(), &[][..])).collect();
    let crowded = zip_with(CompressionMethod::Stored, &files);
    assert_eq!(read("class.zip", &crowded), Err(ReadError::TooManyEntries));
}

#[test]
fn entries_with_the_same_name_are_refused_rather_than_lost() {
    let mut archive = zip(&[("Ayu1.html", &page(1)), ("Ayu2.html", &page(2))]);
    while let Some(start) = archive.windows(4).position(|bytes| bytes == b"Ayu2") {
        archive[start + 3] = b'1';
    }
    assert_eq!(read("class.zip", &archive), Err(ReadError::Unreadable(Unreadable::Damaged)));
}
