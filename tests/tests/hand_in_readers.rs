//! The readers of hand-ins: pasted text and HTML, and helpers for the other formats.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::marking::read::{
    Content, MAX_FILE_BYTES, MAX_LINKS, MAX_SUBMISSIONS, ReadError, Submission, Unreadable, read,
};
use lockstep_core::scenario::exercise::HandIn;

const PAGE: &str = "https://example.edu/lockstep/#";

/// Returns the code of a hand-in by student `number`. `tries` tells that student's hand-ins apart.
pub(super) fn attempt(number: u32, tries: u16) -> String {
    let student = number.to_string();
    let exercise = BuiltIn::all().next().unwrap().assignment().for_student(&student);
    exercise.hand_in(&[], HandIn { student, tries, ..HandIn::default() }).encode()
}

fn code(number: u32) -> String {
    attempt(number, 1)
}

pub(super) fn link(number: u32) -> String {
    format!("{PAGE}{}", code(number))
}

pub(super) fn cut(number: u32) -> String {
    link(number)[..300].to_owned()
}

pub(super) fn wrapped(text: &str, width: usize, gap: &str) -> String {
    let lines = text.as_bytes().chunks(width).map(|line| str::from_utf8(line).unwrap());
    lines.collect::<Vec<_>>().join(gap)
}

/// Describes each submission as `name|number|content`. A link is shown as its student's number.
pub(super) fn summary(submissions: &[Submission]) -> Vec<String> {
    let describe = |submission: &Submission| {
        let students = submission.content.links().iter().map(|link| match &link.scenario {
            Ok(scenario) => scenario.hand_in.as_ref().unwrap().student.as_str(),
            Err(_) => "damaged",
        });
        let content = match &submission.content {
            Content::Links(_) => students.collect::<Vec<_>>().join(" "),
            other => format!("{other:?}"),
        };
        let number = submission.student_number.as_deref().unwrap_or_default();
        format!("{}|{number}|{content}", submission.name)
    };
    submissions.iter().map(describe).collect()
}

pub(super) fn pasted(text: &str) -> Vec<String> {
    summary(&read("pasted", text.as_bytes()).unwrap())
}

pub(super) fn times(text: &str) -> Vec<String> {
    let submissions = read("pasted", text.as_bytes()).unwrap();
    submissions.iter().map(|it| it.time.map(|time| time.to_string()).unwrap_or_default()).collect()
}

#[test]
fn a_list_gives_names_numbers_and_lines() {
    let text = [
        link(1),
        format!("2. Bagas Prakosta (2301140002): {}", link(2)),
        format!("A11.2021.13456 - Rahmandika, S. <{}>.", link(3)),
        String::new(),
        "Gilang: maaf Bu, laptop saya rusak dan tugasnya akan menyusul besok".to_owned(),
        format!("Dimas\n{}", code(4)),
        format!("Nama: Eka\nNIM: 21/473829/TK/52211\nLink: {}", link(5)),
        format!("{} Zoë", link(6)),
        format!("Sinta [my run]({})", cut(7)),
    ]
    .join("\r\n");
    let submissions = read("pasted", text.as_bytes()).unwrap();
    let expected = [
        "||1",
        "Bagas Prakosta|2301140002|2",
        "Rahmandika, S.|A11.2021.13456|3",
        "Gilang||NoLink",
        "Dimas||4",
        "Eka|21/473829/TK/52211|5",
        "Zoë||6",
        "Sinta||damaged",
    ];
    assert_eq!(summary(&submissions), expected);
    let rows: Vec<_> = submissions.iter().map(|it| it.source.row.unwrap()).collect();
    assert_eq!(rows, [1, 2, 3, 5, 7, 10, 11, 12]);
    assert_eq!(submissions[0].content.links()[0].text, code(1));
}

#[test]
fn wrapped_links_are_joined_and_kept_apart() {
    let links = [link(1), code(2), code(3), cut(4), link(5)];
    for gap in ["\n", "\r\n> ", "=\n", " "] {
        for width in [31, 40, 64, 72, 76, 100] {
            let text = links.each_ref().map(|link| wrapped(link, width, gap)).join("\n");
            let found = pasted(&text);
            let found: Vec<_> = found.iter().filter(|it| !it.ends_with("NoLink")).collect();
            let contents: Vec<_> = found.iter().map(|it| it.rsplit('|').next().unwrap()).collect();
            assert_eq!(contents, ["1", "2", "3", "damaged", "5"], "{gap:?} at {width}");
        }
    }
}

#[test]
fn a_cut_code_does_not_hide_the_wrapped_codes_after_it() {
    let codes = (1..=20).map(code);
    let lines: Vec<_> =
        [cut(21)].into_iter().chain(codes).map(|it| wrapped(&it, 76, "\n")).collect();
    let whole = (1..=20).map(|number| format!("||{number}"));
    let expected: Vec<_> = ["||damaged".to_owned()].into_iter().chain(whole).collect();
    assert_eq!(pasted(&lines.join("\n")), expected);
}

#[test]
fn damage_in_transit_is_repaired() {
    let (code, link) = (code(1), link(1));
    assert!(code.contains('_') && code.contains('-'));
    for text in [
        link.replace('_', "\\_"),
        link.replace('-', "\u{2011}").replace('_', "%5F"),
        wrapped(&link, 50, "\u{200b}"),
        format!("_{code}_"),
        format!("Ayu—{code}—thanks"),
        format!("{link}{link}"),
        format!("https://mail.example/?url=https%3A%2F%2Fexample.edu%2F%23{code}&data=05"),
    ] {
        let submissions = read("pasted", text.as_bytes()).unwrap();
        let links = submissions.iter().flat_map(|it| it.content.links());
        assert_eq!(links.map(|link| &link.text).collect::<Vec<_>>(), [&code], "{text}");
    }
}

#[test]
fn words_and_other_addresses_are_not_damaged_links() {
    for text in [
        "AbstractSingletonProxyFactoryBeanDefinitionRegistryPostProcessorAdapter",
        "https://example.org/guide#getting-started-with-the-consensus-module-and-its-many-settings",
        "https://example.org/AZx9Qw3LmN0pRs7TuVbC4dEfGh1JkL2MnOpQrStUvWxYz5A6b7C8d9E0fGhIjKl/view",
        "https://example.edu/lockstep/#exercise=vanishing-entry",
        "https://example.edu/lockstep/#generals",
    ] {
        assert_eq!(pasted(&format!("Ayu: {text}")), ["Ayu||NoLink"], "{text}");
    }
    for text in [&link(1)[..45], &code(1)[..200], &link(1).to_lowercase()] {
        assert_eq!(pasted(&format!("Ayu: {text}")), ["Ayu||damaged"], "{text}");
    }
}

#[test]
fn links_on_one_line_are_one_submission_unless_their_students_differ() {
    let line = format!("Ayu: {} or {} or {}", link(1), attempt(1, 2), link(1));
    assert_eq!(pasted(&line), ["Ayu||1 1"]);
    let line = format!("Ayu {}, Budi {}, Citra {}", link(1), cut(2), link(3));
    assert_eq!(pasted(&line), ["Ayu||1", "Budi||damaged", "Citra||3"]);
    assert_eq!(pasted(&[link(1), link(2)].join(",")), ["||1", "||2"]);
}

#[test]
fn a_chat_log_gives_senders_and_times() {
    for (before, after) in [("[13/10/26 08.0", ".00]"), ("10/13/26, 8:0", "\u{202f}AM -")] {
        let text = [
            format!("{before}1{after} Ayu: Selamat pagi"),
            format!("{before}2{after} Gilang: menyusul"),
            format!("{before}3{after} Ayu: ini Bu:\n{}\nterima kasih", link(1)),
            format!("{before}4{after} +62 812-3456-7890: {}", link(2)),
        ]
        .join("\n");
        assert_eq!(pasted(&text), ["Gilang||NoLink", "Ayu||1", "+62 812-3456-7890||2"]);
        assert_eq!(times(&text), [2, 3, 4].map(|minute| format!("2026-10-13 08:0{minute}:00")));
    }
}

#[test]
fn html_is_searched_in_anchors_and_text_but_not_in_scripts() {
    let (link, other) = (link(1), link(2));
    let (start, end) = link.split_at(200);
    for body in [
        format!("<a href='{link}'>here</a>"),
        format!("<a href=\"{link}\">{start}…</a>thanks"),
        format!("<a href='{start}'>{start}</a><br>{end}&nbsp;"),
        format!("<p>{start}</p>\n<p>{end}</p><p>Terima kasih</p>"),
        format!("<span>{}</span>", wrapped(&link, 7, "<wbr>").replace('_', "&#95;")),
        format!("<script>'<p>{other}'</script><style>/*{other}*/</style><!--{other}-->{link}"),
    ] {
        let submissions = read("Ayu_2301140001.html", body.as_bytes()).unwrap();
        assert_eq!(summary(&submissions), ["Ayu|2301140001|1"], "{body}");
    }
    let table = format!(
        "<table><tr><th>Nama</th><th>Link</th></tr><tr><td>Ayu</td><td><p>{link}</p></td></tr>
         <tr><td>Budi</td><td></td></tr></table>"
    );
    assert_eq!(pasted(&table), ["Ayu||1", "Budi||Nothing"]);
}

#[test]
fn files_without_text_are_refused_with_the_cause() {
    let refusal = |name, bytes: &[u8]| read(name, bytes).unwrap_err();
    assert_eq!(refusal("a.pdf", b"%PDF-1.7"), ReadError::Unreadable(Unreadable::Pdf));
    assert_eq!(refusal("a", b"\x89PNG\r\n"), ReadError::Unreadable(Unreadable::Picture));
    assert_eq!(refusal("a.xls", b"\xd0\xcf\x11\xe0"), ReadError::Unreadable(Unreadable::Workbook));
    assert_eq!(refusal("a.csv", b"abc\0def"), ReadError::Unreadable(Unreadable::NotText));
    assert_eq!(refusal("a.csv", b"Nama,NIM,Link\n,,\n"), ReadError::Empty);
    assert_eq!(refusal("a.txt", b" \n"), ReadError::Empty);
}

#[test]
fn limits_are_exact() {
    assert_eq!(read("a", &vec![b' '; MAX_FILE_BYTES + 1]), Err(ReadError::TooLarge));
    for header in ["", "Nama,Link\n"] {
        let names = |count| read("a", (header.to_owned() + &"Ayu\n".repeat(count)).as_bytes());
        assert_eq!(names(MAX_SUBMISSIONS).unwrap().len(), MAX_SUBMISSIONS);
        assert_eq!(names(MAX_SUBMISSIONS + 1), Err(ReadError::TooManySubmissions));
    }
    let codes: Vec<_> = (0..).take(MAX_LINKS + 1).map(|tries| attempt(1, tries)).collect();
    let submissions = read("a.html", codes.join(" ").as_bytes()).unwrap();
    assert!(submissions[0].content.links().iter().map(|link| &link.text).eq(&codes[1..]));
}
