// The cutting of the protocols' excerpts: web/build/source.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { MAX_LINES, excerpts } from "../../web/build/source/excerpts.mjs";
import { allExcerpts, protocols } from "../../web/build/source/files.mjs";
import { textOf } from "../../web/build/source/highlight.mjs";
import { pinned } from "../../web/build/source/pinned.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const texts = (lines) => lines.map(({ phrases }) => textOf(phrases.flat()));
const cut = (...sources) => excerpts(sources.map((text, nth) => ({ name: `${nth}.rs`, path: `${nth}.rs`, text })));
/** Puts statements before a rule, and returns the lines that stand for them. */
const shown = (body) => cut(`fn f() {\n${body.replace(/^/gm, "    ")}\n    // Act.\n    // Rule: act\n    act();\n}`)[0].functions[0].lines.slice(1, -3);

const VOTE = `impl Server {
    /// Answers a candidate.
    pub(super) fn vote(
        &mut self,
        term: Term,
    ) -> bool {
        // Past term: refuse. A second sentence makes this comment longer than one line, and all of
        // it is shown (Raft §5.1).
        if is_past(term, 1) && !self.bugs.has(Bug::Lax) {
            context.trace(|| TraceEvent::Refused);
            // Rule: refuse, with is_past
            return false;
        }
        true
    }
}`;
const IS_PAST = "/// Compares terms.\nconst fn is_past(term: Term, own: Term) -> bool {\n    term < own\n}";

test("an excerpt has the rule's whole comment, its marked line, and the function that decides it", () => {
  const [{ rule, brief, functions }] = cut(VOTE, IS_PAST);
  const comment = "// Past term: refuse. A second sentence makes this comment longer than one line, and all of it is shown (Raft §5.1).";
  assert.deepEqual([rule, ...texts(brief)], ["refuse", comment, "if is_past(term, 1) {", "context.trace(|| TraceEvent::Refused);", "return false;", "}"]);
  assert.deepEqual(brief.map(({ number, role }) => role ?? number), [7, 9, "dim", "marked", 13]);
  assert.equal(brief[1].real, "if is_past(term, 1) && !self.bugs.has(Bug::Lax) {");
  assert.deepEqual(brief[3].phrases.flat()[0], ["keyword", "return"]);
  assert.deepEqual(texts(functions[0].lines).slice(0, 2), ["/// Answers a candidate.", "fn vote(…) {"]);
  assert.deepEqual([functions[1].file, ...texts(functions[1].lines)], ["1.rs", "/// Compares terms.", "fn is_past(term: Term, own: Term) -> bool {", "term < own", "}"]);
});

test("each form of a switch leaves the code that runs without the bug, and a mark with the real lines", () => {
  const cases = [
    ["if a && x.has(Bug::B) {\n    wrong();\n}\nright();", ["right();"]],
    ["if x.has(Bug::B) {\n    wrong();\n} else {\n    right();\n}", ["right();"]],
    ["if a || !x.has(Bug::B) {\n    right();\n}", ["right();"]],
    ["let ok = a || x.has(Bug::B);", ["let ok = a;"]],
    ["let ok = a\n    && !x.has(Bug::B);", ["let ok = a;"]],
  ];
  for (const [body, expected] of cases) {
    const lines = shown(body);
    assert.deepEqual(texts(lines), expected);
    assert.equal(lines[0].real, body);
  }
});

test("any other form fails the build", () => {
  const bodies = ["let n = u32::from(x.has(Bug::B));", "let ok = a || x.has(Bug::B) && b;", "let ok = a\n    || x.has(Bug::B)\n        && b;", "if !(a && x.has(Bug::B)) {\n    right();\n}", "if !(a && x.has(Bug::B) && b) {\n    right();\n}"];
  for (const body of bodies) assert.throws(() => shown(body), /0\.rs:\d+: act: line \d has a planted bug/, body);
});

test("a long function keeps the conditions that lead to the rule", () => {
  const filler = "        work();\n".repeat(30);
  const [{ functions }] = cut(`fn long() {\n    if is_due {\n${filler}        // Act.\n        // Rule: act\n        act();\n${filler}    }\n}`);
  const lines = texts(functions[0].lines);
  assert.deepEqual([lines.length, ...lines.slice(0, 3), ...lines.slice(-3)], [MAX_LINES, "fn long(…) {", "if is_due {", "…", "…", "}", "}"]);
  assert.ok(lines.includes("act();") && lines.includes("// Act."));
});

test("a marker that is repeated, misplaced or unexplained fails the build", () => {
  assert.throws(() => cut(VOTE, VOTE, IS_PAST), /1\.rs:11: refuse: two lines have this marker/);
  assert.throws(() => cut(VOTE), /has 0 functions named is_past/);
  assert.throws(() => cut(`${IS_PAST}\n// Rule: grant\nconst A: u8 = 1;`), /must stand right above a statement/);
  assert.throws(() => cut("fn f() {\n    // Rule: act\n    act();\n}"), /no comment that states the rule/);
});

test("excerpts.txt has what students read, and a line without a mark is the protocol's own", () => {
  const all = protocols(root);
  const cuts = allExcerpts(all);
  const file = readFileSync(`${root}/web/build/source/excerpts.txt`, "utf8").replaceAll("\r", "");
  assert.equal(file, pinned(cuts), "web/build/source/pinned.mjs says how to renew the file");
  for (const [key, { brief, functions }] of Object.entries(cuts)) {
    const source = all.find(({ lab }) => key.startsWith(`${lab}/`)).files.find(({ name }) => name === functions[0].file).text.split("\n");
    for (const [nth, text] of texts(brief).entries()) {
      const { number, real } = brief[nth];
      if (number && !real && !text.startsWith("//")) assert.equal(text, source[number - 1].trim(), key);
    }
  }
});
