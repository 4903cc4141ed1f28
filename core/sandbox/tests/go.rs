//! Tests of the meter and the host of Go programs, on small modules. `tests/go` has real programs.

use lockstep_sandbox::go::file::{RUN, Refusal, with_section};
use lockstep_sandbox::go::{self, FILE_BYTES, meter};
use lockstep_sandbox::{Cause, Handled, native};
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::RngSeed;

const START: &str = r#"[0,1,"start","n1",["n1","n2"],[],[]]"#;
const TIMER: &str = r#"[5,1,"timer","sleep"]"#;

/// Returns the printer with one of its texts replaced.
fn module(old: &str, new: &str) -> Vec<u8> {
    let text = include_str!("printer.wat");
    assert!(text.contains(old), "{old}");
    wat::parse_str(text.replace(old, new)).unwrap()
}

fn started(file: &[u8]) -> Result<Handled, Refusal> {
    let contents = meter::read(file)?;
    native::go::load(&contents).expect("a metered module is valid, and can be instantiated");
    Ok(go::find(&contents.hash).unwrap().handle(START))
}

fn running(code: &str) -> Handled {
    started(&module("(nop)", code)).unwrap()
}

#[test]
fn a_file_of_another_shape_is_refused() {
    let locals = format!("(local $length i32) (local {})", "i64 ".repeat(2_000));
    for (old, new, refusal) in [
        ("go1.24.0", "go1.23.9", Refusal::NotGo),
        ("\"Go\"", "\"Rust\"", Refusal::NotGo),
        ("wasi_snapshot_preview1", "gojs", Refusal::NotGo),
        ("_initialize", "_start", Refusal::NoStep),
        ("(memory 1)", "(memory 1025)", Refusal::Unsupported("memory")),
        ("(memory 1)", "(memory 1) (start $step)", Refusal::Unsupported("start")),
        ("(table 1", "(table 100001", Refusal::Unsupported("table")),
        ("funcref)", "funcref) (elem (i32.const 1) $step)", Refusal::Unsupported("element")),
        ("(data (i32.const 8192)", "(data (i32.const 65535)", Refusal::Unsupported("data")),
        ("(nop)", "(data.drop 0)", Refusal::Unsupported("code")),
        ("(local $length i32)", &locals, Refusal::Unsupported("code")),
    ] {
        assert_eq!(meter::read(&module(old, new)).err(), Some(refusal), "{new}");
    }
    // The first would reach the meter's own counter of fuel.
    for code in ["(global.set 1 (i32.const 9))", "(return_call $step)", "(drop (table.size))"] {
        assert!(matches!(meter::read(&module("(nop)", code)), Err(Refusal::Malformed(..))));
    }
    assert_eq!(meter::read(b"package main").err(), Some(Refusal::NotWasm));
    assert_eq!(meter::read(&vec![0; FILE_BYTES + 1]).err(), Some(Refusal::TooLarge));
}

#[test]
fn a_run_in_a_file_does_not_change_its_program() {
    let (file, link) = (module("LINE", "a"), "x".repeat(300));
    let mut expected = meter::read(&file).unwrap();
    expected.run = Some(link.clone());
    assert_eq!(meter::read(&with_section(&file, RUN, &link)), Ok(expected));
}

#[test]
fn work_depth_and_memory_are_limited() {
    let fills = "(loop (memory.fill (i32.const 0) (i32.const 0) (i32.const 65536)) (br 0))";
    assert_eq!(running(fills).heap.unwrap_err().cause, Cause::Busy);
    assert_eq!(running("(call $step)").heap.unwrap_err().cause, Cause::Depth);
    let grows = |pages| {
        let is_refused = format!("(i32.lt_s (memory.grow (i32.const {pages})) (i32.const 0))");
        running(&format!("(if {is_refused} (then unreachable))")).heap.is_ok()
    };
    assert!(grows(10) && !grows(1024));
}

#[test]
fn long_code_takes_fuel_even_if_it_branches_round_each_charge() {
    let part = format!("{0} (block (br_if 0 (i32.const 1)) {0})", "nop ".repeat(124));
    assert!(running(&part.repeat(100)).fuel > running("").fuel + 100 * 124 / 250 - 1);
}

#[test]
fn a_copy_has_its_own_globals() {
    let digit = "(i64.store8 (i32.const 8192) (i64.add (global.get $events) (i64.const 48)))";
    let first = running(digit).heap.unwrap();
    let second = first.clone().handle(TIMER).heap.unwrap();
    assert_eq!(second.handle(TIMER).effects, "P\t\"3INE\"\n");
    assert_eq!(first.handle(TIMER).effects, "P\t\"2INE\"\n");
}

#[test]
fn lines_become_effects() {
    let printing = |line: &str| started(&module("\"LINE\\n\"", &format!("{line:?}"))).unwrap();
    for (line, effects) in [
        (r#"{"dest":"n2","body":{"z":1,"type":"a"}}"#, r#"S n2  "a" {"z":1,"type":"a"}"#),
        (r#"{"dest":"c0","body":{"type":"init_ok"}}"#, ""),
        (r#"{"save":{"a":[1]},"handler":"x/a.go:3"}"#, "H a.go:3\nW \"a\" [1]"),
        (r#"{"show":{"log":[{"term":2}]},"keep":4}"#, "X 4\nL 2 {\"term\":2}\nF \"log\" []"),
        (r#"{"other":1}"#, r#"P "{\"other\":1}""#),
    ] {
        assert_eq!(printing(&format!("{line}\n")).effects.trim_end().replace('\t', " "), effects);
    }
    for line in [r#"{"dest":"n2"}"#, r#"{"save":1}"#, r#"{"apply":{"index":"1"}}"#] {
        let cause = printing(&format!("{line}\n")).heap.unwrap_err().cause;
        assert!(matches!(cause, Cause::Thrown(text) if text.ends_with(line)));
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::with_cases(3_000)
    })]

    #[test]
    fn a_damaged_file_is_refused_or_loads(changes in any::<[(Index, u8); 2]>()) {
        let mut file = module("LINE", "a");
        changes.into_iter().for_each(|(index, byte)| *index.get_mut(&mut file) = byte);
        if let Ok(contents) = meter::read(&file) {
            prop_assert_eq!(native::go::load(&contents), Ok(()));
        }
    }
}
