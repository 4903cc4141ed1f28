//! Helpers for the tests of recordings, and the rules that hold whatever the files are.

use std::io::{Read, Write};

use lockstep_core::recording::read::{self, Input, Options};
use lockstep_core::recording::{
    Begin, Cause, Ending, Fate, MAX_BYTES, MAX_LANES, Problem, Recording, english,
};
use lockstep_tests::scenarios::cases;
use proptest::prelude::*;

/// Files, each with its name.
pub(super) type Files = Vec<(String, Vec<u8>)>;

/// Loads a file, or all files of a folder, by its path from `tests/cases/logs`.
pub(super) fn case(path: &str) -> Files {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("cases/logs").join(path);
    let mut paths: Vec<_> = match std::fs::read_dir(&path) {
        Ok(folder) => folder.map(|entry| entry.unwrap().path()).collect(),
        Err(_) => vec![path],
    };
    paths.sort();
    let name = |path: &std::path::Path| path.file_name().unwrap().to_str().unwrap().to_owned();
    paths.iter().map(|path| (name(path), std::fs::read(path).unwrap())).collect()
}

pub(super) const STALE_READS: &str = "../../../docs/examples/etcd";

pub(super) fn file(text: &str) -> Files {
    vec![("file".to_owned(), text.into())]
}

pub(super) fn open_with(files: &Files, options: &Options) -> Result<Recording, Problem> {
    let inputs = files.iter().map(|(name, bytes)| Input::of(name, bytes)).collect();
    Recording::new(read::read(inputs, options)?)
}

pub(super) fn open(files: &Files) -> Recording {
    open_with(files, &Options::default()).unwrap_or_else(|problem| panic!("{problem}"))
}

pub(super) fn refusal(files: &Files) -> String {
    open_with(files, &Options::default()).map(drop).expect_err("the files are refused").to_string()
}

pub(super) fn gzipped(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

/// Describes each leadership as `NAME TERM FROM–TO`.
pub(super) fn leaders(recording: &Recording) -> Vec<String> {
    let summary = &recording.summary;
    let at = |time_us, is_known| {
        if is_known { english::moment(summary.scale, time_us) } else { "?".into() }
    };
    let describe = |it: &lockstep_core::recording::Leadership| {
        let from = at(it.period.from_us, it.begin != Begin::Earlier);
        let to = at(it.period.to_us, it.ending != Ending::NotLogged);
        format!("{} {} {from}–{to}", summary.name(it.node), it.term.unwrap_or_default())
    };
    summary.leaders.iter().map(describe).collect()
}

pub(super) fn verdicts(recording: &Recording) -> Vec<&'static str> {
    recording.summary.checks.iter().map(|report| report.verdict.name()).collect()
}

pub(super) fn failures(recording: &Recording) -> Vec<String> {
    recording.summary.failures().map(|it| english::failure(&recording.summary, it)).collect()
}

pub(super) fn remarks(recording: &Recording) -> Vec<String> {
    recording.summary.remarks.iter().map(|it| english::remark(&recording.summary, *it)).collect()
}

/// Asserts that the saved file of a recording gives the same picture and the same verdicts.
pub(super) fn assert_saves(recording: &Recording) {
    let again = open(&file(&recording.trace.write(None).collect::<String>()));
    let (one, other) = (&recording.summary, &again.summary);
    assert_eq!((one.scale, one.extent, one.model), (other.scale, other.extent, other.model));
    assert_eq!((&one.lanes, &one.leaders, &one.gaps), (&other.lanes, &other.leaders, &other.gaps));
    assert_eq!(one.checks, other.checks);
    let causes = |it: &Recording| {
        Vec::from_iter(it.summary.changes.iter().map(|change| (change.reason, change.settings)))
    };
    assert_eq!(causes(recording), causes(&again));
    assert_eq!(recording.operations, again.operations);
    let arrows = |recording: &Recording| {
        let arrow = |it: &lockstep_core::recording::Message| {
            (it.period().from_us, it.period().to_us, it.from, it.to, it.kind.clone(), it.fate as u8)
        };
        let mut arrows: Vec<_> = recording.messages.iter().map(arrow).collect();
        arrows.sort();
        arrows
    };
    assert_eq!(arrows(recording), arrows(&again));
}

fn all_cases() -> [Files; 5] {
    ["leader-killed", STALE_READS, "text-with-restarts", "wrong-clocks", "maelstrom-jepsen.log"]
        .map(case)
}

#[test]
fn a_saved_recording_opens_as_it_was() {
    all_cases().iter().for_each(|files| assert_saves(&open(files)));
}

#[test]
fn a_file_reads_the_same_however_it_was_saved() {
    let forms: [fn(&str) -> Vec<u8>; 6] = [
        |text| text.replace('\n', "  \n").into(),
        |text| gzipped(text.as_bytes()),
        |text| text.replace('\n', "\r\n").into(),
        |text| text.replace('\n', "\r").into(),
        |text| format!("\u{feff}{text}").into(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
    ];
    for files in all_cases() {
        let expected = open(&files).summary;
        for form in forms {
            let saved = |(name, bytes): &(String, Vec<u8>)| {
                (name.clone(), form(str::from_utf8(bytes).unwrap()))
            };
            assert_eq!(open(&files.iter().map(saved).collect()).summary, expected);
        }
    }
}

#[test]
fn files_that_give_no_picture_give_the_cause() {
    assert_eq!(refusal(&file(" \n")), "file: the file is empty");
    assert_eq!(refusal(&file("PK\u{3}\u{4} :invoke")), "file: this is an archive; unpack it first");
    assert!(refusal(&file("22:M 08 Feb 2024 * Ready")).contains("file: this is not an etcd log"));
    assert!(refusal(&file("{'node': 'a', 'event': 'alive'}")).contains("json.dumps"));
    let quiet = r#"{"level":"info","ts":"2026-03-04T09:15:00.000Z","msg":"finished compaction"}"#;
    assert!(refusal(&file(quiet)).starts_with("file: no line tells of an election"));
    let node = |number| format!("{{\"time_us\":1,\"node\":{number},\"event\":\"alive\"}}\n");
    assert!(refusal(&file(&(0..=MAX_LANES).map(node).collect::<String>())).contains("1000 nodes"));
}

#[test]
fn a_test_without_operations_is_told_as_such() {
    let start =
        "2026-03-04 09:15:00,060{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test\n";
    assert_eq!(refusal(&file(start)), "file: the test ran no operation");
    let crash = "WARN [2026-03-04 09:15:10,180] main - jepsen.core Test crashed!\njava.lang.Error";
    let crashed = refusal(&file(&format!("{start}{crash}")));
    assert_eq!(crashed, "file: line 2: the test crashed here, and ran no operation");
}

#[test]
fn gzipped_data_is_read_in_all_its_members_and_up_to_a_padding() {
    let (name, bytes) = case("leader-killed/etcd-a.log").remove(0);
    let (one, other) = bytes.split_at(bytes.len() / 2);
    for padding in [1, 512] {
        let packed = [gzipped(one), gzipped(other), vec![0; padding]].concat();
        let recording = open(&vec![(name.clone(), packed)]);
        assert_eq!(recording.trace.events, open(&vec![(name.clone(), bytes.clone())]).trace.events);
        assert!(remarks(&recording)[0].starts_with("etcd-a.log has other bytes after"));
    }
}

#[test]
fn deep_nesting_is_refused_with_its_line() {
    let first = "{:process 0, :type :invoke, :f :read, :note \"[\\\"[\" :letter \\[} ; [[[\n";
    for (open, close) in [("[", "]"), ("#{", "}"), ("#a ", ""), ("#a #_ 1 ", ""), ("{1 ", "}")] {
        let value = format!("{}1{}", open.repeat(100_000), close.repeat(100_000));
        let text = format!("{first}{{:process 0, :type :fail, :f :read, :error {value}}}\n");
        assert_eq!(refusal(&file(&text)), "file: line 2: brackets are nested too deeply");
    }
    let flat = format!("{first}{{:process 0, :type :ok, :f :read, :value nil}}\n").repeat(1_000);
    assert_eq!(open(&file(&flat)).operations.len(), 1_000);
}

#[test]
fn files_past_the_limit_are_refused_before_a_byte_is_read() {
    struct Untouched;
    impl Read for Untouched {
        fn read(&mut self, _: &mut [u8]) -> std::io::Result<usize> {
            panic!("the file was read")
        }
    }
    let half =
        || Input { name: "log".into(), size_bytes: MAX_BYTES / 2 + 1, bytes: Box::new(Untouched) };
    let refused = read::read(vec![half(), half()], &Options::default()).unwrap_err();
    assert_eq!(refused.cause, Cause::TooLarge);
}

#[test]
fn a_line_without_an_end_is_refused() {
    let endless = b":invoke ".chain(std::io::repeat(b'x'));
    let input = Input { name: "log".into(), size_bytes: 0, bytes: Box::new(endless) };
    let refused = read::read(vec![input], &Options::default()).unwrap_err();
    assert_eq!((refused.line, refused.cause), (Some(1), Cause::TooLargeAtOnce));
}

/// A damage to a file, at places that are given as shares of 2¹⁶.
#[derive(Clone, Debug)]
enum Damage {
    Cut(u16),
    Remove(u16, u16),
    Repeat(u16, u16),
    Overwrite(u16, u8),
}

fn damage() -> impl Strategy<Value = Damage> {
    let byte = prop_oneof![any::<u8>(), b'0'..=b'9'];
    prop_oneof![
        any::<u16>().prop_map(Damage::Cut),
        (any::<u16>(), 0..4_000_u16).prop_map(|(at, length)| Damage::Remove(at, length)),
        any::<(u16, u16)>().prop_map(|(from, to)| Damage::Repeat(from, to)),
        (any::<u16>(), byte).prop_map(|(at, byte)| Damage::Overwrite(at, byte)),
    ]
}

fn apply(damage: &Damage, bytes: &mut Vec<u8>) {
    let length = bytes.len();
    let place = |share: u16| (length * usize::from(share)) >> 16;
    match *damage {
        Damage::Cut(at) => bytes.truncate(place(at)),
        Damage::Remove(at, count) => {
            drop(bytes.drain(place(at)..length.min(place(at) + usize::from(count))))
        }
        Damage::Repeat(from, to) => {
            bytes.extend_from_within(place(from.min(to))..place(from.max(to)))
        }
        Damage::Overwrite(at, byte) => {
            bytes.get_mut(place(at)).into_iter().for_each(|it| *it = byte)
        }
    }
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn damaged_files_give_a_consistent_picture_or_a_problem(
        case in 0..6_usize,
        damages in prop::collection::vec((any::<usize>(), damage()), 1..8),
    ) {
        let saved = || file(&open(&self::case(STALE_READS)).trace.write(None).collect::<String>());
        let mut files = all_cases().into_iter().nth(case).unwrap_or_else(saved);
        let count = files.len();
        damages.iter().for_each(|(file, damage)| apply(damage, &mut files[file % count].1));
        let Ok(recording) = open_with(&files, &Options::default()) else { return Ok(()) };
        let summary = &recording.summary;
        for message in recording.messages.iter().filter(|it| it.fate == Fate::Arrived) {
            let is_in_order = message.sent.zip(message.ended).is_none_or(|(sent, ended)| {
                sent.time_us <= ended.time_us && sent.event < ended.event
            });
            prop_assert!(is_in_order, "{message:?}");
        }
        for gap in summary.gaps.iter().map(|gap| gap.period) {
            let overlaps = |it: &lockstep_core::recording::Leadership| {
                it.period.from_us < gap.to_us && gap.from_us < it.period.to_us
            };
            prop_assert!(!summary.leaders.iter().any(overlaps), "{gap:?}");
        }
        for (source, (_, bytes)) in summary.sources.iter().zip(&files) {
            let mut listed = 0;
            let count = |_, _: &str| {
                listed += 1;
                std::ops::ControlFlow::Continue(())
            };
            read::left_out(source, Box::new(&bytes[..]), count).unwrap();
            prop_assert_eq!(listed, source.left_out);
        }
        prop_assert!(recording.first_excerpt().events.is_sorted_by_key(|event| event.time_us));
        assert_saves(&recording);
    }
}
