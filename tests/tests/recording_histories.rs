//! Client histories as recordings: every form of `lockstep check`, and Maelstrom's log.

use lockstep_core::check::linearizability::format::jepsen;
use lockstep_core::check::linearizability::{Register, Verdict as Checked, judge};
use lockstep_core::recording::read::Options;
use lockstep_core::recording::time::Scale;
use lockstep_core::recording::{Model, Outcome, Recording, english};
use lockstep_core::scenario::result_json;
use lockstep_core::scenario::story;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_tests::scenarios::cases;
use proptest::prelude::*;

use super::recording::{
    assert_saves, case, failures, file, open, open_with, refusal, remarks, verdicts,
};

/// Events as process, type, function and value.
type Events<'a> = [(&'a str, &'a str, &'a str, &'a str)];

const STALE: &Events<'static> = &[
    ("0", "invoke", "write", "1"),
    ("0", "ok", "write", "1"),
    (":nemesis", "info", "start", "nil"),
    (":nemesis", "info", "start", "\"cut n1\""),
    ("0", "invoke", "write", "2"),
    ("0", "ok", "write", "2"),
    ("2", "invoke", "write", "3"),
    ("2", "fail", "write", "3"),
    ("1", "invoke", "read", "nil"),
    ("1", "ok", "read", "1"),
    ("2", "invoke", "write", "4"),
    ("2", "info", "write", "4"),
];

fn written(events: &Events<'_>, form: impl Fn(usize, [&str; 4]) -> String) -> String {
    events.iter().enumerate().map(|(index, it)| form(index, [it.0, it.1, it.2, it.3])).collect()
}

fn as_text(events: &Events<'_>) -> String {
    written(events, |_, [process, kind, f, value]| format!("{process}\t:{kind}\t:{f}\t{value}\n"))
}

/// Writes operations that follow each other, each as process, function, argument and result.
fn in_turn(operations: &Events<'_>) -> String {
    let events =
        operations.iter().flat_map(|it| [(it.0, "invoke", it.1, it.2), (it.0, "ok", it.1, it.3)]);
    as_text(&events.collect::<Vec<_>>())
}

fn causes(recording: &Recording) -> Vec<String> {
    recording.operations.iter().filter(|it| it.is_cause).map(english::operation).collect()
}

#[test]
fn every_form_of_jepsen_gives_the_bars_the_fault_and_the_contradiction() {
    let map = |[process, kind, f, value]: [&str; 4]| {
        format!(":process {process}, :type :{kind}, :f :{f}, :value {value}")
    };
    let forms = [
        (as_text(STALE), Scale::Lines),
        (written(STALE, |_, it| format!("{{{}}}\n", map(it))), Scale::Lines),
        (format!("[{}]", written(STALE, |_, it| format!("{{{}}} ", map(it)))), Scale::Events),
        (
            written(STALE, |index, it| {
                format!("#jepsen.history.Op{{{}, :time {index}}}\n", map(it))
            }),
            Scale::Seconds,
        ),
        (
            written(STALE, |_, [process, kind, f, value]| {
                format!(
                    "INFO [2026-03-04 09:15:00,060] worker - jepsen.util {process} :{kind} :{f} \
                     {value}\nnoise\n"
                )
            }),
            Scale::Dates,
        ),
        (
            written(STALE, |_, [process, kind, f, value]| {
                let (process, value) =
                    (process.replace(":nemesis", "\"nemesis\""), value.replace("nil", "null"));
                format!(
                    "{{\"process\": {process}, \"type\": \"{kind}\", \"f\": \"{f}\", \"value\": \
                     {value}}}\n"
                )
            }),
            Scale::Lines,
        ),
    ];
    for (text, scale) in forms {
        let recording = open(&file(&text));
        assert_eq!(recording.summary.scale, scale, "{text}");
        let outcomes = Vec::from_iter(recording.operations.iter().map(|it| (it.lane, it.outcome)));
        let ok = Outcome::Ok;
        assert_eq!(
            outcomes,
            [(0, ok), (0, ok), (2, Outcome::Failed), (1, ok), (2, Outcome::Unknown)],
            "{text}"
        );
        assert_eq!(
            Vec::from_iter(recording.trace.faults.iter().map(|it| &*it.text)),
            ["start \"cut n1\""]
        );
        assert_eq!(
            causes(&recording).iter().rev().take(2).collect::<Vec<_>>(),
            ["read → 1", "write 2 → ok"]
        );
        assert_saves(&recording);
    }
}

#[test]
fn each_kind_of_contradiction_has_its_sentence() {
    let porcupine = r#"{:process 0, :type :invoke, :f :append, :key "k", :value "x"}
        {:process :nemesis, :type :info, :f :kill} {:process 0, :type :ok, :f :append}
        {:process 1, :type :invoke, :f :get, :key "k", :value nil}
        {:process 1, :type :ok, :f :get, :key "k", :value ""}"#;
    let coherence = r#"[
        {"client": "n1", "operation": {"write": ["x", 1]}, "answer": "done",
         "invoked_us": 0, "completed_us": 40},
        {"client": "n2", "operation": {"read": "x"}, "answer": {"value": 1},
         "invoked_us": 10, "completed_us": 60},
        {"client": "n2", "operation": {"read": "x"}, "answer": {"value": 0},
         "invoked_us": 70, "completed_us": 80}]"#;
    let failed_write = as_text(&[STALE[6], STALE[7], STALE[8], ("1", "ok", "read", "3")]);
    let [one, two] = ["1", "2"].map(|element| ("0", "enqueue", element, element));
    let take = |element| ("1", "dequeue", "nil", element);
    for (text, words) in [
        (
            as_text(STALE),
            "returned 1 at line 10, although the “write 2” by process 0 had completed at line 6",
        ),
        (porcupine.to_owned(), "although the “append k x” by process 0 had completed at event 3"),
        (
            in_turn(&[("0", "read", "[:a nil]", "[:a 7]")]),
            "“read (key :a)” by process 0 returned 7 at line 2, but nobody",
        ),
        (
            failed_write,
            "only the “write 3” by process 2 wrote the value that it saw, and that is logged as \
             failed",
        ),
        (
            in_turn(&[("0", "acquire", "nil", "nil"), ("1", "acquire", "nil", "nil")]),
            "by process 0 was never released",
        ),
        (in_turn(&[one, two, take("2")]), "the element of the “enqueue 1” by process 0 was first"),
        (in_turn(&[one, take("1"), take("1")]), "took the same element"),
        (
            in_turn(&[one, two, ("1", "drain", "nil", "[2]")]),
            "The “enqueue 1” by process 0 was acknowledged",
        ),
        (
            in_turn(&[
                ("0", "write", "1", "1"),
                ("0", "write", "2", "2"),
                ("1", "cas", "[1 3]", "[1 3]"),
            ]),
            "no order of the marked",
        ),
        (coherence.to_owned(), "agrees with each client's own order"),
    ] {
        let recording = open(&file(&text));
        assert!(
            failures(&recording).concat().contains(words),
            "{:?}\n{text}",
            failures(&recording)
        );
        assert_saves(&recording);
    }
}

#[test]
fn the_model_and_the_initial_value_can_be_set_and_are_saved() {
    let reordered = file(&in_turn(&[
        ("0", "enqueue", "1", "1"),
        ("0", "enqueue", "2", "2"),
        ("1", "dequeue", "nil", "2"),
    ]));
    let as_model = |model| {
        open_with(&reordered, &Options { model: Some(model), ..Options::default() }).unwrap()
    };
    assert_eq!(
        Model::QUEUES.map(|model| verdicts(&as_model(model))[3]),
        ["fails", "holds", "fails"]
    );
    assert_saves(&as_model(Model::Bag));
    assert_eq!(verdicts(&as_model(Model::Mutex))[3], "no_evidence");
    let zero = file(&in_turn(&[("0", "read", "nil", "0")]));
    let with_zero =
        open_with(&zero, &Options { initial: Some("0".into()), ..Options::default() }).unwrap();
    assert_eq!((verdicts(&open(&zero))[3], verdicts(&with_zero)[3]), ("fails", "holds"));
    assert_saves(&with_zero);
}

#[test]
fn operations_without_a_model_are_drawn_and_not_judged() {
    let recording = open(&file(&in_turn(&[("0", "add", "3", "3"), ("1", "read", "nil", "#{}")])));
    assert_eq!(
        Vec::from_iter(recording.operations.iter().map(english::operation)),
        ["add 3 → 3", "read nil → #{}"]
    );
    assert_eq!(verdicts(&recording)[3], "no_evidence");
    assert_saves(&recording);
}

#[test]
fn the_result_of_a_run_is_a_history() {
    let mut session = story!("leader-crash").scenario().open();
    session.go(Goal::Moment(Moment::after(3_000_000)));
    let recording = open(&file(&result_json(&session).to_string()));
    assert_eq!(
        (recording.operations.len(), verdicts(&recording)[3]),
        (session.operations().len(), "holds")
    );
}

#[test]
fn a_process_that_replaces_another_takes_over_its_lane() {
    let processes: Vec<String> = (0..30).map(|process| process.to_string()).collect();
    let round = |three: &'_ [String]| {
        let all = |kind| three.iter().map(move |it| format!("{it} :{kind} :write {it}\n"));
        all("invoke").chain(all("info")).collect::<String>()
    };
    let recording = open(&file(&processes.chunks(3).map(round).collect::<String>()));
    assert_eq!(
        Vec::from_iter(recording.summary.lanes.iter().map(|it| &*it.name)),
        ["0, 3, …", "1, 4, …", "2, 5, …"]
    );
}

#[test]
fn a_mistake_is_named_with_its_line_unless_the_file_is_only_cut_off() {
    assert!(
        refusal(&file("0 :invoke :read nil\n\n1 :ok :read 3\n"))
            .starts_with("file: line 3: process 1 has a completion")
    );
    let misspelt =
        r#"[{"client":"a", "operation":"read", "anwser":1, "invoked_us":0, "completed_us":1}]"#;
    assert!(refusal(&file(misspelt)).contains("anwser"));
    let recording =
        open(&file("{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :ty"));
    assert_eq!(remarks(&recording), ["file is cut off in line 2."]);
    assert_eq!(
        (recording.operations[0].outcome, recording.summary.sources[0].left_out),
        (Outcome::Unknown, 1)
    );
}

#[test]
fn a_history_that_cannot_join_the_other_files_is_left_out_with_the_reason() {
    let twice = [file(&as_text(STALE)), file(&as_text(STALE))].concat();
    assert_eq!(
        remarks(&open(&twice)),
        ["file was left out: file already has a history; open one at a time."]
    );
    let recording = open(&[case("wrong-clocks"), file(&as_text(STALE))].concat());
    assert!(
        remarks(&recording)[0].contains("cannot be put on one axis")
            && recording.operations.is_empty()
    );
    let apart = open(&[case("wrong-clocks"), case("leader-killed/history.json")].concat());
    assert!(
        remarks(&apart).contains(&"The history and the logs have no time in common.".to_owned())
    );
}

#[test]
fn maelstroms_clients_have_their_messages_and_operations_on_one_lane() {
    let recording = open(&case("maelstrom-jepsen.log"));
    assert_eq!(
        Vec::from_iter(recording.summary.lanes.iter().map(|it| &*it.name)),
        ["n0", "n1", "c4", "c5"]
    );
    let replicate = recording.messages.iter().find(|it| &*it.kind == "replicate").unwrap();
    assert_eq!((recording.messages.len(), replicate.period().length_us()), (7, 29_000));
    assert!(failures(&recording)[0].starts_with("The “read (key 0)” by c5 returned 1"));
}

/// Writes a whole log of a register. Each step is a process, a choice of its next event, and a
/// value. All events have one timestamp, so only their order can tell.
fn register_log(steps: &[(usize, u8, u8)]) -> String {
    let mut open_calls = [const { None }; 3];
    let line = |&(process, choice, value): &(usize, u8, u8)| {
        let event = match open_calls[process].take() {
            None => {
                let call = if choice % 2 == 0 {
                    ":read nil".to_owned()
                } else {
                    format!(":write {value}")
                };
                format!(":invoke {}", open_calls[process].insert(call))
            }
            Some(call) if choice < 2 => {
                format!("{} {call}", [":fail", ":info"][usize::from(choice)])
            }
            Some(call) => {
                format!(":ok {}", call.replace("nil", ["nil", "1", "2"][usize::from(value)]))
            }
        };
        format!("2026-03-04 09:15:00,060 INFO jepsen.util: {process} {event}\n")
    };
    let start = "2026-03-04 09:15:00,060 INFO jepsen.core: Running test:\n".to_owned();
    [start].into_iter().chain(steps.iter().map(line)).collect()
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn the_verdict_is_that_of_lockstep_check(
        steps in prop::collection::vec((0..3_usize, 0..8_u8, 0..3_u8), 1..24),
    ) {
        let text = register_log(&steps);
        let checked = judge(&jepsen::read::<Register>(&text).unwrap().history, 1_000_000);
        let expected = match checked {
            Checked::Linearizable if text.contains(":ok") => "holds",
            Checked::Linearizable => "no_evidence",
            _ => "fails",
        };
        let recording = open(&file(&text));
        prop_assert_eq!(verdicts(&recording)[3], expected);
        assert_saves(&recording);
    }
}
