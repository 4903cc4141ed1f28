// The adapter for the Raft lab of MIT 6.5840, with a stand-in that has a fixed leader.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Folder, ROOT } from "./support.mjs";

const RAFT = "src/raft/raft.go";
const LOG_METHOD = `
func (rf *Raft) LockstepLog(entry func(int, interface{})) int {
	for _, command := range rf.log {
		entry(1, command)
	}
	return rf.commit
}
`;

// The course's own files have only their marks here, and would not compile.
function of2023() {
  const folder = new Folder("tests/go/stand-in", "src");
  folder.write("src/labrpc/labrpc.go", "package labrpc\ntype ClientEnd missing\n");
  folder.write("src/raft/config.go", "package raft\nfunc make_config(missing) {}\n");
  return folder;
}

// Moves the stand-in to the later layout, in a module of another name.
function as2026(folder) {
  folder.edit(RAFT, "*Persister", "*tester.Persister");
  folder.edit(RAFT, '"6.5840/labrpc"', '"example.edu/labs/labrpc"\n\t"example.edu/labs/tester1"');
  folder.edit(RAFT, 'fmt.Println("starting", command)', 'tester.Annotate("starting", command.(string), "")');
  folder.write("src/go.mod", 'module "example.edu/labs"\r\n\r\ngo 1.22\r\n');
  folder.write("src/raft1/raft.go", folder.read(RAFT));
  folder.write("src/tester1/persister.go", folder.read("src/raft/persister.go").replace("package raft", "package tester"));
  folder.write("src/tester1/config.go", 'package tester\nimport "missing"\n');
  const marks = { test: "func makeTest(missing) {}", server: "type rfsrv missing", proxy: "type Rfproxy missing" };
  for (const [name, mark] of Object.entries(marks)) folder.write(`src/raft1/${name}.go`, `package raft\n${mark}\n`);
  rmSync(folder.file("src/raft"), { recursive: true });
}

// Returns the events and the result of a run in which all servers restart.
function restarted(folder, status) {
  const choices = [["900ms", "crash"], ["950ms", "restart"]].flatMap(([at, deed]) => ["n1", "n2", "n3"].map((it) => ({ at, [deed]: it })));
  return folder.lockstep(`run ${folder.scenario("raft.wasm", { challenge: "raft-store" }, { choices, until: "2s" })} --events`, { status });
}

test("the stand-in serves the store, fails only once its leader dies, and keeps its files", () => {
  const folder = of2023();
  const files = () => readdirSync(folder.file("src"), { recursive: true }).map((it) => [it, it.includes(".") && folder.read(`src/${it}`)]);
  const before = files();
  assert.match(folder.lockstep("go . --no-shrink --jobs 1", { status: 1 }), /^Part A fails\.\n[^]*heard from nobody/);
  const said = folder.lockstep("challenge raft-store raft.wasm --test-version 2 --no-shrink --jobs 1", { status: 1 });
  assert.match(said, /got no reply for 10 s, with no faults and only n1 down/);
  assert.deepEqual(files(), before);
  const events = restarted(folder, 0);
  assert.match(events, /restart[^]*starting c\d[^]*client_answered/);
  assert.ok(events.includes("args.Log.len"), "a reply describes its request");
  assert.ok(events.includes("code_same_applied") && !events.includes("code_log_safe"));
});

test("a server that saves nothing applies other entries", () => {
  const folder = of2023();
  folder.edit(RAFT, "rf.disk.Save(", "println(len(log)) // ");
  folder.lockstep("go src/raft --build-only");
  assert.match(restarted(folder, 1), /n1 applied .* at index 1, and later n1 applied/);
});

test("with the log's method the loss is found at the restart, in the later layout too", () => {
  const folder = of2023();
  folder.edit(RAFT, "rf.disk.Save(", "println(len(log)) // ");
  folder.write(RAFT, folder.read(RAFT) + LOG_METHOD);
  as2026(folder);
  folder.lockstep("go src --build-only");
  assert.match(restarted(folder, 1), /starting c\d[^]*n1 restarted without it at 950 ms/);
});

test("go vet accepts the kit, the stand-in and the small Raft", () => {
  const folder = new Folder("tests/go/stand-in");
  cpSync(join(ROOT, "core/src/bin/lockstep/go/kit"), folder.path, { recursive: true });
  cpSync(join(ROOT, "tests/go/raft/raft"), folder.file("small"), { recursive: true });
  folder.edit("small/raft.go", "6.824", "6.5840");
  folder.edit("go.mod", "1.15", "1.21");
  const env = { ...process.env, GOOS: "wasip1", GOARCH: "wasm", CGO_ENABLED: "0" };
  execFileSync("go", ["vet", "-trimpath", "./..."], { cwd: folder.path, env });
});
