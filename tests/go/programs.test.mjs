// Go programs that speak lines of JSON: the example, the sandbox's limits, and the ways to send a failure.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { IS_ALL } from "../browser/sample.mjs";
import { Folder, failingBroadcast } from "./support.mjs";

const probe = new Folder("tests/go/probe");
probe.lockstep("go . --challenge blank --build-only");

// The other build of the command line, if the step `compiled` compares two.
const program = process.env.LOCKSTEP_OTHER_CLI;

test("the example passes, by the command in the help", () => {
  const folder = new Folder("docs/examples/go", "docs/examples/go");
  const [, words] = /Example:\n {2}lockstep (.*)/.exec(folder.lockstep("help go"));
  assert.match(folder.lockstep(words), /^passed/);
  assert.match(folder.lockstep(`challenge broadcast broadcast.wasm --from 3 --seeds ${IS_ALL ? 300 : 3}`), /^passed/);
});

test("a program has a disk, a clock and random numbers from the run, and nothing else", () => {
  const choices = [{ at: "1ms", client: "n1", request: { value: 0 } }, { at: "80ms", crash: "n1" }, { at: "90ms", restart: "n1" }];
  const run = probe.scenario("blank.wasm", { servers: 2 }, { choices, until: "100ms" });
  const events = probe.lockstep(`run ${run} --events`);
  for (const line of ["slept: 50 true", "has files: false variables: 0", "nan: 7ff8000000000000", "earlier starts: 1", "luck"]) {
    assert.ok(events.includes(line), line);
  }
  assert.equal(probe.lockstep(`run ${run} --events`, { program }), events);
});

test("each way to stop is named, and a crash with its file and line", () => {
  const at = (comment) => `(main.go:${probe.lineOf("main.go", comment)})`;
  const sentences = [
    `panic: runtime error: index out of range [1] with length 0 ${at("out of range")}`,
    `fatal error: sync: unlock of unlocked mutex ${at("not locked")}`,
    "exit status 1, after printing: no more",
    "only while goroutines wait. Look for a loop that never sleeps.",
    `used up its 64 MB of memory ${at("is full")}`,
    "nested its calls or values too deeply",
    "over 256 KB in one event",
    "a line in which `dest` names no node",
  ];
  for (const [index, sentence] of sentences.entries()) {
    const choices = [{ at: "1ms", client: "n1", request: { value: index + 1 } }];
    const result = probe.lockstep(`run ${probe.scenario("blank.wasm", { servers: 1 }, { choices, until: "2ms" })}`, { status: 1 });
    assert.ok(result.includes(sentence), `${sentence}: ${result}`);
  }
});

test("a failure's file and its link replay alike, and the link asks for its program", () => {
  const { folder, failure, digest } = failingBroadcast();
  assert.ok(failure.finding.includes(`panic: seen a (main.go:${folder.lineOf("main.go", "panic(")})`), failure.finding);
  assert.match(failure.moments.flat().join("\n"), /print learned a/);
  assert.equal(JSON.parse(folder.lockstep(`run ${failure.link} --program broadcast.wasm`, { status: 1, program })).digest, digest);
  assert.match(folder.lockstep(`run ${failure.link}`, { status: 2 }), /needs the Go program with the hash [0-9a-f]{64}/);
  folder.write("decoded.json", folder.lockstep(`decode ${failure.link}`));
  assert.equal(folder.lockstep("link decoded.json").trim(), failure.link);
});

test("a program that ends at its first request is told that the workloads are not Maelstrom's", () => {
  const folder = new Folder("tests/go/probe");
  folder.edit("main.go", "go try(body.Value)", 'log.Fatal("No handler for request")');
  assert.match(folder.lockstep("go . --challenge echo --no-shrink", { status: 1 }), /No handler for request\. Lockstep does not offer Maelstrom's workloads/);
});

test("a cut file, a missing Go and an old Go are refused with their cause", () => {
  probe.write("cut.wasm", readFileSync(probe.file("blank.wasm")).subarray(0, 100_000));
  assert.match(probe.lockstep("challenge blank cut.wasm", { status: 2 }), /cut.wasm: The file is not valid at byte \d+/);
  const build = () => probe.lockstep("go . --challenge blank", { status: 2, env: { PATH: probe.file("bin") } });
  assert.match(build(), /needs Go 1.24 or later.*no `go`/);
  probe.write("bin/go", "#!/bin/sh\necho go version go1.19.8 linux/amd64\n");
  assert.match(build(), /needs Go 1.24 or later.*go1.19.8/);
  assert.match(probe.lockstep("go .", { status: 2 }), /has no package raft/);
});
