//! Tests of the sandbox by itself: the API's effects, copies of heaps, and the limits.

use lockstep_sandbox::{Cause, Handled, Heap, Stop, kept_bytes, meter, native};

const START: &str = r#"[0,1,"start","n1",["n1","n2"],["c1"],[["\"kept\"","[7]"]]]"#;
const POKE: &str = r#"[1000,1,"message","c1",{"type":"poke"}]"#;

fn start(source: &str) -> Handled {
    assert_eq!(native::load(), Ok(()));
    Heap::compile(source).expect("the source compiles").handle(START)
}

/// Runs `body`, on line 2, as the handler of a message.
fn poke(body: &str) -> Handled {
    start(&format!("on('poke', (m, from) => {{\n{body}\n}});")).heap.unwrap().handle(POKE)
}

fn stop_of(body: &str) -> Stop {
    poke(body).heap.expect_err(body)
}

fn thrown(text: &str, line: u32) -> Stop {
    Stop {
        file: None,
        cause: Cause::Thrown(text.to_owned()),
        line: Some(line),
        callers: Vec::new(),
    }
}

#[test]
fn each_function_of_the_api_has_its_effect() {
    let source = "send(peers[0], { type: 'hi', me, kept: load('kept'), other: load('x', 1) });
        setTimer('beat', 2.5, () => {}); clearTimer('beat'); clearTimer('none');
        clearTimeout(setTimeout(() => {})); sleep(3);
        save('a', { b: 1 }); save('a', { b: 1 }); deliver('v');
        console.log('x', 1, { s: new Set([2]) });";
    let expected = [
        r#"M "x" 1"#,
        r#"S n2 1 "hi" {"type":"hi","me":"n1","kept":[7],"other":1}"#,
        r#"T "beat" 2500 setTimer"#,
        r#"C "beat""#,
        "T 1 1000 setTimeout",
        "C 1",
        "T 2 3000 sleep",
        r#"W "a" {"b":1}"#,
        r#"D "v""#,
        r#"P "x 1 {\"s\":[2]}""#,
    ];
    assert_eq!(start(source).effects.replace('\t', " ").lines().collect::<Vec<_>>(), expected);
}

#[test]
fn only_changes_of_fields_and_of_the_log_are_reported() {
    let source = "let log = [{ term: 0 }, { term: 1 }, { term: 1 }], votes = new Set(), n = '1';
        show(() => ({ n, votes, log }));
        on('poke', () => { votes.add('n2'); n = 1; log[1] = { term: 2 }; });";
    let first = start(source);
    assert!(first.effects.contains("F\t\"n\"\t\"1\"\nF\t\"votes\"\t[]\nL\t1\t"), "{first:?}");
    assert_eq!(first.effects.matches("L\t").count(), 2, "the placeholder is no entry");
    let effects = first.heap.unwrap().handle(POKE).effects.replace('\t', " ");
    let expected =
        "H 3\nF \"n\" 1\nF \"votes\" [\"n2\"]\nX 0\nL 2 {\"term\":2}\nL 1 {\"term\":1}\n";
    assert_eq!(effects, expected);
}

#[test]
fn copies_keep_closures_and_suspended_functions_apart() {
    let source = "const count = ((n) => () => ++n)(0); let wake;
        on('poke', () => wake(count()));
        for (let sum = 0; ; ) deliver(sum += await new Promise((it) => (wake = it)));";
    let poked = |heap: Heap| {
        let Handled { heap, effects, fuel } = heap.handle(POKE);
        (heap.unwrap(), (effects, fuel))
    };
    // More copies than there are instances.
    let (mut heap, mut copies, mut seen) = (start(source).heap.unwrap(), Vec::new(), Vec::new());
    for _ in 0..40 {
        copies.push(heap.clone());
        let (next, result) = poked(heap);
        heap = next;
        seen.push(result);
    }
    assert!(seen[39].0.ends_with("D\t820\n"));
    assert!(kept_bytes() < 40 * (200 << 10), "copies share pages: {}", kept_bytes());
    let (copies, results): (Vec<_>, Vec<_>) = copies.into_iter().map(poked).unzip();
    assert_eq!(results, seen);
    let results: Vec<_> = copies.into_iter().take(39).map(|heap| poked(heap).1).collect();
    assert_eq!(results, seen[1..]);
}

#[test]
fn an_error_has_its_line_and_keeps_the_console() {
    let syntax = Heap::compile("let a;\nlet x = ;").unwrap_err();
    assert!(matches!(&syntax, Stop { cause: Cause::Thrown(text), line: Some(2), .. }
        if text.starts_with("SyntaxError")));
    assert_eq!(Heap::compile("if (a) {\nb();").unwrap_err().line, Some(2));
    assert_eq!(stop_of("tern = 1;"), thrown("ReferenceError: tern is not defined", 2));
    assert_eq!(stop_of("assert(1 > 2, 'no');"), thrown("AssertionError: no", 2));
    let unknown = "TypeError: \"n77\" is not the name of a node";
    assert_eq!(stop_of("send('n77', m);"), thrown(unknown, 2));
    assert_eq!(stop_of("setTimer('a', NaN, () => {});").line, Some(2));
    assert_eq!(start("\n\nnull.x;").heap.unwrap_err().line, Some(3));
    assert!(poke("console.log('before'); null.x;").effects.contains("before"));
}

#[test]
fn an_error_has_its_callers_and_shows_a_thrown_object() {
    let source = "function inner() { null.x; }\nfunction outer() {\ninner(); }\n\nouter();";
    let stop = start(source).heap.unwrap_err();
    assert_eq!((stop.line, stop.callers), (Some(1), vec![3, 5]));
    assert_eq!(
        stop_of("Promise.reject({ code: 0 });").cause,
        Cause::Thrown(r#"{"code":0}"#.into())
    );
    let unknown = "TypeError: undefined is not the name of a node";
    assert_eq!(stop_of("send(undefined, m);"), thrown(unknown, 2));
}

#[test]
fn a_set_or_a_map_is_never_emptied_in_silence() {
    for (body, caller) in [
        ("send(me, { type: 'x', s: new Set([1]) });", "send"),
        ("save('k', [{ s: new Map() }]);", "save"),
    ] {
        let text = format!(
            "TypeError: {caller} writes JSON, which has no Set or Map (in \"s\"): {caller} [...it] \
             instead"
        );
        assert_eq!(stop_of(body), thrown(&text, 2));
    }
    let kept = poke("deliver({ s: new Set([1]) }); save('k', { empty: {} });");
    assert!(kept.effects.ends_with("D\t{\"s\":[1]}\nW\t\"k\"\t{\"empty\":{}}\n"), "{kept:?}");
}

#[test]
fn the_console_prints_values_as_they_are_and_fails_no_run() {
    for (arguments, line) in [
        ("{ a: NaN, b: Infinity, c: undefined }", r#"{\"a\":NaN,\"b\":Infinity,\"c\":undefined}"#),
        ("'%s has %d votes, %s', me, 3.5", "n1 has 3 votes, %s"),
        ("(m.self = m), Symbol('s'), 1n", r#"{\"type\":\"poke\",\"self\":[circular]} Symbol(s) 1"#),
        ("{ get a() { throw 1; } }", "[unreadable]"),
    ] {
        assert_eq!(
            poke(&format!("console.log({arguments});")).effects,
            format!("H\t1\nP\t\"{line}\"\n")
        );
    }
    let methods = "assert clear count countReset debug dir dirxml error group groupCollapsed \
        groupEnd info log table time timeEnd timeLog trace warn";
    let body =
        format!("for (const it of '{methods}'.split(' ')) console[it](), console[it](0, m);");
    assert!(poke(&body).heap.is_ok());
    let flood =
        "for (let i = 0; i < 300; i++) console.log('x'.repeat(2000)); console.log(Array(1e9));";
    assert!(poke(flood).heap.is_ok());
}

#[test]
fn a_hashbang_any_placeholder_and_a_bound_method_are_understood() {
    let source = "#!/usr/bin/env node
        class Node {
          poke() {}
        }
        on('poke', new Node().poke.bind(null)); show(() => ({ log: [{ term: -1 }] }));";
    let first = start(source);
    assert!(!first.effects.contains("L\t"), "{first:?}");
    assert_eq!(first.heap.unwrap().handle(POKE).effects, "H\t3\n");
}

#[test]
fn a_rejection_is_an_error_unless_it_is_handled() {
    assert_eq!(stop_of("(async () => { await 0; throw Error('a'); })();"), thrown("Error: a", 2));
    assert!(poke("Promise.reject(Error('a')).catch(() => {});").heap.is_ok());
    assert!(poke("(async () => { try { await Promise.reject(1); } catch {} })();").heap.is_ok());
}

#[test]
fn a_late_rejection_does_not_tell_a_heap_from_its_copy() {
    let heap = start("show(() => { Promise.reject(1); return {}; }); on('poke', () => {});").heap;
    let [first, second] = [heap.clone(), heap].map(|heap| heap.unwrap().handle(POKE));
    assert_eq!((first.heap.err(), first.fuel), (second.heap.err(), second.fuel));
}

#[test]
fn the_code_reaches_nothing_outside() {
    let names = "fetch document localStorage Date WebAssembly process require std os performance";
    for name in names.split(' ') {
        let missing = format!("ReferenceError: {name} is not defined");
        assert_eq!(stop_of(&format!("{name};")), thrown(&missing, 2));
    }
    assert!(poke("import('node:fs');").heap.is_err());
}

#[test]
fn each_limit_stops_the_code() {
    for (body, cause) in [
        ("for (;;) try { while (true) {} } catch {}", Cause::Fuel),
        ("(async () => { for (;;) await 0; })();", Cause::Fuel),
        ("Array(4e9).includes(1);", Cause::Fuel),
        ("/(a+)+$/.test('a'.repeat(60) + '!');", Cause::Fuel),
        ("(function f() { f(); })();", Cause::Depth),
        ("JSON.parse('['.repeat(100000));", Cause::Depth),
        ("for (const all = []; ; ) all.push('x'.repeat(1e3).repeat(3e3));", Cause::Memory),
        ("send(me, { type: 'x', text: 'x'.repeat(3e5) });", Cause::Output),
    ] {
        assert_eq!(stop_of(body).cause, cause, "{body}");
    }
}

#[test]
fn only_the_pinned_file_is_metered() {
    assert_eq!(meter::metered(b"\0asm\x01\0\0\0"), Err(meter::WrongFile));
}
