//! The order of a student's hand-ins: it is read from their dates, or the row needs attention.

use super::hand_in_readers::times;
use super::marking_exports::{filled, rows};

/// The row if the later of two hand-ins without merit counts.
const LATER: &str = "Arum Belisar: not reached";

/// Returns a table with one student's hand-ins, each with its date.
fn form(hand_ins: &[(&str, &str)]) -> Vec<u8> {
    let lines = hand_ins.iter().map(|(date, link)| format!("\n{date};{{name}};{{number}};{link}"));
    filled(&format!("Timestamp;Name;NIM;Link{}", String::from_iter(lines)), 0).into_bytes()
}

/// Describes the row of a student whose later hand-in keeps the rules, in both orders of the file.
fn marks(earlier: &str, later: &str) -> [String; 2] {
    let hand_ins = [(earlier, "{broken}"), (later, "{wrong}")];
    [hand_ins, [hand_ins[1], hand_ins[0]]].map(|it| rows(&[&form(&it)]).remove(0))
}

#[test]
fn periods_of_the_day_are_read_in_many_languages() {
    for (text, time) in [
        ("2026/10/14 下午2:05", "14:05"),
        ("2026年10月14日星期三晚上9:05", "21:05"),
        ("2026/10/14 凌晨12:05", "00:05"),
        ("2026/10/14 中午12:05", "12:05"),
        ("２０２６/１０/１４ 午後０：０５", "12:05"),
        ("2026. 10. 14. 오후 2:05", "14:05"),
        ("14/10/2026 2:05 p.m.", "14:05"),
        ("14/10/2026 12:05 a.\u{a0}m.", "00:05"),
        ("2:05 chiều 14/10/2026", "14:05"),
        ("Thứ Tư, 14 tháng 10 2026, 2:05 CH", "14:05"),
        ("14 de octubre de 2026, 2:05 de la tarde", "14:05"),
        ("14/10/2026 2:05 μ.μ.", "14:05"),
        ("14 Oktober 2026 pukul 11.05 malam", "23:05"),
        ("mar. 14/10/2026 14:05", "14:05"),
        ("Wed Oct 14 14:05:00 UTC 2026", "14:05"),
        ("2026-10-14T14:05:00.123456-05:00", "14:05"),
    ] {
        let found = times(&format!("Timestamp;Name\n{text};Ayu"));
        assert_eq!(found, [format!("2026-10-14 {time}:00")], "{text}");
    }
}

#[test]
fn dates_that_are_understood_order_the_hand_ins() {
    for (earlier, later) in [
        ("14/10/2026 11:20 a. m.", "14/10/2026 2:05 p. m."),
        ("26-10-30 11:20", "26-11-02 14:05"),
        ("26.10.30. 11:20", "26.10.31. 9:05"),
        ("30/10/26 11:20", "02/11/26 09:05"),
        ("perjantai 30. lokakuuta 2026, 11.20", "maanantai 2. marraskuuta 2026, 9.05"),
        ("2026/10/25 2:40:00 AM GMT+2", "2026/10/25 2:10:00 AM GMT+1"),
        ("2026/11/01 1:40:00 AM EDT", "2026/11/01 1:10:00 AM EST"),
    ] {
        assert_eq!(marks(earlier, later), [LATER; 2], "{later}");
    }
}

#[test]
fn a_part_that_is_not_understood_needs_attention() {
    for (earlier, later) in [
        ("14/10/2026 11:20 asubuhi", "14/10/2026 2:05 alasiri"),
        ("2026-10-14 11:20", "2026-10-14 14:05 XYZ"),
        ("2026-10-30 11:20", "2 lapkričio 26 11:20"),
        ("30/10 11.20.05", "31/10 11.20.05"),
        ("am 14.10.2026 um 11:20", "am 14.10.2026 um 12:30"),
        ("14.10.2026 11:20", "14.10.2026 Sa 12:30"),
        // A spreadsheet has taken the 2nd of November for the 11th of February.
        ("30/10/2026 11:20", "2026-02-11 09:00"),
    ] {
        let marks = marks(earlier, later);
        assert!(marks.iter().all(|row| row.ends_with(" GuessedDate")), "{later}: {marks:?}");
    }
}

#[test]
fn times_that_settle_no_order_need_attention() {
    for (earlier, later) in [
        ("2026-10-14 11:20", "2026-10-14"),
        ("2026-10-14 11:20:30", "2026-10-14 11:20"),
        ("2026-10-14 11:20", "2026-10-14T09:00:00Z"),
        ("30 spalio 26 11:20", "2 lapkričio 26 11:20"),
        ("25-10-27 11:20", "26-10-26 11:20"),
    ] {
        let marks = marks(earlier, later);
        assert!(marks.iter().all(|row| row.ends_with(" Order")), "{later}: {marks:?}");
    }
}

#[test]
fn a_guess_is_not_shown_as_a_time_and_flags_no_equal_results() {
    let dates = ["14/10/2026 11:20 asubuhi", "15/10/2026 2:05 alasiri"];
    assert_eq!(times(&format!("Timestamp;Name\n{};Ayu", dates[1])), [""]);
    assert_eq!(rows(&[&form(&dates.map(|date| (date, "{wrong}")))]), [LATER]);
    let likelier = format!("{LATER} GuessedDate");
    assert_eq!(marks(dates[0], dates[1]), [likelier.as_str(); 2]);
}

#[test]
fn a_damaged_link_that_may_be_the_last_needs_attention() {
    let cut = &filled("{wrong}", 0)[..200];
    let hand_ins = [("14/10/2026 2:05 alasiri", cut), ("14/10/2026 11:20 asubuhi", "{wrong}")];
    assert_eq!(rows(&[&form(&hand_ins)]), [format!("{LATER} Damaged")]);
}

#[test]
fn a_chat_s_dates_follow_the_same_rule() {
    for (earlier, later, doubt) in [
        ("2026/10/14 上午11:20 -", "2026/10/14 下午2:05 -", ""),
        ("[上午11:20, 2026/10/14]", "[下午2:05, 2026/10/14]", ""),
        ("[14/10/26, 11:20:05 a.m.]", "[14/10/26, 2:05:30 p.m.]", ""),
        ("14/10/26, 11:20 asubuhi -", "14/10/26, 2:05 alasiri -", " GuessedDate"),
    ] {
        let chat = format!("{earlier} {{name}}: {{broken}}\n{later} {{name}}: {{wrong}}");
        assert_eq!(rows(&[filled(&chat, 0).as_bytes()]), [format!("{LATER}{doubt}")], "{later}");
    }
}
