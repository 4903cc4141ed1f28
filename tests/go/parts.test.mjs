// The test of a Raft part by part: a right one passes, and each bug fails in the run that is aimed at it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { IS_ALL } from "../browser/sample.mjs";
import { Folder, ROOT } from "./support.mjs";

const RAFT = "raft/raft.go";
const LOG_METHOD = `
func (rf *Raft) LockstepLog(entry func(int, any)) (int, int) {
	for _, e := range rf.log[1:] {
		entry(e.Term, e.Command)
	}
	return rf.commit, rf.offset
}
`;

/** The seed of each script. */
const SEED = {
  quiet: 0, lostLeader: 1, quietLog: 6, longTail: 7, figure8: 9, powerFailures: 14, secondVote: 16, lateCall: 17, lateReply: 18,
  farApart: 19, growingLog: 26, behindSnapshot: 27, lateSnapshot: 29, busyService: 30,
};

// Tests the Raft after some edits, each a text and its replacement. Returns the result as JSON.
function tested(edits, options, status = 1) {
  const folder = new Folder("tests/go/raft");
  for (const [old, by] of edits) folder.edit(RAFT, old, by);
  const said = folder.lockstep(`go . --json --no-shrink ${options}`, { status });
  return { folder, said, ...JSON.parse(said.split("\n")[0]) };
}

const only = (seed) => `--from ${seed} --seeds 1`;
const withLog = ["// Start appends", `${LOG_METHOD}\n// Start appends`];
const noSave = ["rf.disk.SaveStateAndSnapshot(state, rf.snapshot)", "_ = state"];
const longerLog = ["args.LastTerm == lastTerm && args.LastIndex", "args.LastIndex"];
const lagging = ["applies <- message", "if rf.leads { applies <- message }"];

test("a right Raft passes, with its log shown across snapshots", () => {
  const result = tested([withLog], IS_ALL ? "--seeds 72" : `--from ${SEED.behindSnapshot} --seeds 4`, 0);
  assert.equal(result.parts.D, IS_ALL ? "passes" : "unfinished");
  assert.match(result.untested, IS_ALL ? /^Never tested: races/ : /part C \(persistence\) and part D \(snapshots\)\. Never tested: races/);
});

test("a Raft with only elections passes part A, and has not begun B", () => {
  const { folder, parts, failure, said: all } = tested([["return rf.last(), rf.term, rf.leads", "return -1, -1, true"], noSave], "--jobs 2");
  assert.match(all, /\nlockstep: part A passes\n$/);
  assert.equal(failure.file, null);
  assert.deepEqual(parts, { A: "passes", B: "not_begun", C: "untested", D: "untested" });
  const said = folder.lockstep("challenge raft-store raft.wasm --part b --no-shrink", { status: 1 });
  assert.match(said, /^Part B is not begun\.\nn\d leads, but its Start gives a command no index\.[^\n]*\n$/);
  assert.match(folder.lockstep("challenge raft-store raft.wasm --part A --test-version 2", { status: 2 }), /--part: only a course's Raft/);
});

test("a missing Unlock is explained as the page's sample says", () => {
  const { folder, failure } = tested([["rf.mu.Unlock() // The end of RequestVote.", ""]], only(SEED.quiet));
  const masked = (text) => text.replace(/\d+ ms/g, "").replace(/n\d/g, "");
  const said = masked([failure.finding, ...failure.moments.flat()].join("\n"));
  for (const line of readFileSync(join(ROOT, "tests/go/sample.txt"), "utf8").trim().split("\n")) assert.ok(said.includes(masked(line)), `${line}\n${said}`);
  assert.ok(said.includes(`raft.go:${folder.lineOf(RAFT, "func (rf *Raft) RequestVote")})`));
});

test("a stop in Snapshot names the call, its line, and the snapshot that has overtaken it", () => {
  const fatal = ["	if index > rf.offset {\n\t\trf.log,", "	if index < rf.offset { log.Fatal(\"too old\") }; if index > rf.offset {\n\t\trf.log,"];
  const whole = ["args.Snapshot = rf.snapshot", "args.Snapshot, args.Entries = rf.snapshot, nil"];
  const { folder, failure } = tested([fatal, whole, ['"fmt"', '"fmt"; "log"']], only(SEED.busyService));
  const line = folder.lineOf(RAFT, "func (rf *Raft) Snapshot");
  assert.match(failure.moments.flat().join("\n"), new RegExp(`saves another snapshot[^]*stops\\. \\(raft.go:${line}\\)\nSnapshot\\(\\d+\\) is called\\. This service takes 120 ms`));
});

test("a log file is the console", () => {
  const logging = 'func init() { file, err := os.Create("raft.log"); if err != nil { panic(err) }; file.WriteString("logged\\n"); file.Close() }';
  const folder = new Folder("tests/go/raft");
  folder.write("raft/logging.go", `package raft\nimport "os"\n${logging}\n`);
  folder.lockstep("go . --build-only");
  const run = (sandbox) => `run ${folder.scenario("raft.wasm", { challenge: "raft-store", sandbox }, { until: "1ms" })} --events`;
  assert.match(folder.lockstep(run(3)), /logged/);
  assert.match(folder.lockstep(run(2), { status: 1 }), /panic: open raft.log/);
});

/** Each bug: its name, its edits, the script that finds it, and what the result says. `true` marks those that every run of the tests tries. */
const BUGS = [
  ["a heartbeat resets no timer", [["rf.awaitLeader() // The leader lives.", ""]], "quiet", /no leader lasted 3 s[^]*It had heard from the leader n\d \d+ ms before/, true],
  ["one vote is a majority", [["votes > len(rf.peers)/2", "votes >= len(rf.peers)/2"], ["votes := 1", "votes := 1; defer func() { rf.leads = rf.term > 2 }()"]], "lostLeader", /no majority|already been leader/],
  ["followers never apply", [lagging], "quietLog", /accepted "n\d-1" for index 1\. After 10 s.*n\d at no entry and n\d at no entry/, true],
  ["Start gives the next index", [["return rf.last(), rf.term", "return rf.last() + 1, rf.term"]], "quietLog", /the index 2, but n\d applied it at index 1/, true],
  ["a follower's Start accepts", [["rf.term, rf.leads\n}\n\n// Snapshot", "rf.term, true\n}\n\n// Snapshot"]], "quietLog", /accepted a command in term \d+, but by GetState it is follower/],
  ["Start accepts only once", [["rf.term, rf.leads\n}\n\n// Snapshot", "rf.term, rf.leads && rf.last() < 2\n}\n\n// Snapshot"]], "quietLog", /has refused every command for 5 s/],
  ["a field has a small letter", [["PrevTerm", "prevTerm"]], "quietLog", /it dropped CopyArgs\.prevTerm\./, true],
  ["the next index stays", [["rf.match[peer]+1, rf.last()", "1, rf.last()"]], "quietLog", /still sends "n\d-\d" to n\d, which applied it/],
  ["heartbeats race", [["heartbeat = 100", "heartbeat = 15"]], "quietLog", /more than 70 calls in a second/],
  ["a longer log wins", [longerLog], "longTail", /applied .* at index 2, and later[^]*n\d votes for n\d\.[^\n]*\nIt has had "n\d-1", which n\d was never sent/, true],
  ["a longer log wins, with the log shown", [longerLog, withLog], "longTail", /n\d votes for n\d\.[^\n]*\nn\d's log ended with entry 4 of term/],
  ["an earlier term's entry is committed", [[" && rf.termAt(held) == rf.term", ""]], "figure8", /applied .* at index 2, and later[^]*is from term \d+, and this leader has had no command/, true],
  ["nothing is saved", [noSave], "powerFailures", /no server has saved anything/, true],
  ["the vote is not saved", [["rf.save() // The vote.", ""]], "secondVote", /had already been leader[^]*restarts after a crash/, true],
  ["every call truncates", [["	for _, entry := range args.Entries {", "	rf.log = rf.log[:max(index, rf.offset)-rf.offset+1]\n	for _, entry := range args.Entries {"]], "lateCall", /applied .* at index|out of range/],
  ["a reply counts for the whole log", [["prev+len(args.Entries))", "prev+min(len(args.Entries), 1)*(rf.last()-prev))"]], "lateReply", /applied .* at index 3, and later[^]*has reached only n\d: no majority/, true],
  ["the next index falls by one", [["max(reply.Commit, rf.match[peer]) + 1", "max(prev, 1)"]], "farApart", /accepted .* for index 20\d\. After 10 s/],
  ["Snapshot does nothing", [["if index > rf.offset {\n\t\trf.log,", "if false {\n\t\trf.log,"]], "growingLog", /no server has saved a snapshot or a shorter state/, true],
  ["the log is never cut", [["rf.log, rf.offset, rf.snapshot = rf.log[index-rf.offset:], index, snapshot", "rf.snapshot = snapshot"]], "growingLog", /no server's has ever shrunk/],
  ["the snapshot is not saved", [["(state, rf.snapshot)", "(state, nil)"]], "growingLog", /but index 1 was next[^]*none is on its disk/, true],
  ["the log is cut one entry early", [["rf.log[index-rf.offset:], index, snapshot", "rf.log[index-1-rf.offset:], index - 1, snapshot"]], "behindSnapshot", /a snapshot for index 13, but its bytes are those for index 14/],
  ["an old call reaches into the snapshot", [["index > rf.commit && (", "("]], "lateSnapshot", /index out of range/],
  ["the lock is held while applying", [["rf.mu.Unlock()\n\t\tapplies <- message\n\t\trf.mu.Lock()", "applies <- message"]], "growingLog", /hangs.*Snapshot since[^]*\(chan send\)/],
  ["Snapshot takes an old index", [["if index > rf.offset {\n\t\trf.log,", "if true {\n\t\trf.log,"], ["args.Snapshot = rf.snapshot", "args.Snapshot, args.Entries = rf.snapshot, nil"]], "busyService", /slice bounds out of range/, true],
  ["an old snapshot is applied", [["	index := args.PrevIndex\n", "	index := args.PrevIndex\n	if args.Snapshot != nil { rf.given = 0 }\n"]], "lateSnapshot", /which sets its service back/],
];

for (const [name, edits, script, says] of BUGS.filter((bug) => IS_ALL || bug[4])) {
  test(`${name}: ${script} fails`, () => {
    const { failure } = tested(edits, only(SEED[script]));
    assert.match([failure.finding, ...failure.moments.flat()].join("\n"), says);
  });
}
