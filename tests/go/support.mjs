// Builds Go programs for tests, in folders that are removed at the end.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

const { LOCKSTEP_CLI = join(ROOT, "target/debug/lockstep"), LOCKSTEP_GO_FOLDER } = process.env;
if (LOCKSTEP_GO_FOLDER) process.env.PATH = LOCKSTEP_GO_FOLDER + delimiter + process.env.PATH;

/** @type {string[]} */
const made = [];
process.on("exit", () => made.forEach((path) => rmSync(path, { recursive: true })));

/** A copy of a folder of the repository. */
export class Folder {
  // Users' folders have spaces in their names.
  path = mkdtempSync(join(tmpdir(), "lockstep go "));

  /**
   * @param {string} source
   * @param {string} [place] the subfolder that gets the copy
   */
  constructor(source, place = "") {
    cpSync(join(ROOT, source), this.file(place), { recursive: true });
    made.push(this.path);
  }

  /** @param {string} name */
  file(name) {
    return join(this.path, name);
  }

  /** @param {string} name */
  read(name) {
    return readFileSync(this.file(name), "utf8");
  }

  /**
   * @param {string} name
   * @param {string | Uint8Array} contents
   */
  write(name, contents) {
    mkdirSync(dirname(this.file(name)), { recursive: true });
    writeFileSync(this.file(name), contents, { mode: 0o755 });
  }

  /**
   * Replaces a text wherever it stands in a file.
   * @param {string} name
   * @param {string} old
   * @param {string} by
   */
  edit(name, old, by) {
    assert.ok(this.read(name).includes(old), old);
    this.write(name, this.read(name).replaceAll(old, by));
  }

  /**
   * Returns the number of the first line that has a text.
   * @param {string} name
   * @param {string} text
   */
  lineOf(name, text) {
    return this.read(name).split("\n").findIndex((line) => line.includes(text)) + 1;
  }

  /**
   * Calls the command line here, and returns all that it prints.
   * @param {string} words its arguments, with spaces between them
   * @param {{ status?: number, env?: NodeJS.ProcessEnv, program?: string }} [options] `status` is the expected exit code
   */
  lockstep(words, { status = 0, env, program = LOCKSTEP_CLI } = {}) {
    const result = spawnSync(program, words.split(" "), { cwd: this.path, encoding: "utf8", env, maxBuffer: 2 ** 28 });
    assert.equal(result.status, status, result.stderr + result.stdout?.slice(0, 2000));
    return result.stdout + result.stderr;
  }

  /**
   * Writes a scenario of a built program, and returns the arguments that name both.
   * @param {string} wasm
   * @param {object} config
   * @param {object} rest the scenario's other fields
   */
  scenario(wasm, config, rest) {
    const hash = createHash("sha256").update(readFileSync(this.file(wasm))).digest("hex");
    this.write("run.json", JSON.stringify({ lockstep: 1, lab: "code", config: { wasm: hash, ...config }, ...rest }));
    return `run.json --program ${wasm}`;
  }
}

/** Builds and tests a broadcast that panics at a repeated value. Returns its folder, and the failure as the command line gives it. */
export function failingBroadcast() {
  const folder = new Folder("docs/examples/go/broadcast");
  folder.edit("main.go", "if node.seen[value] {", 'if node.seen[value] {\n\t\tpanic("seen " + value[:1])');
  // Each host must pass the arguments of the call that creates a file.
  folder.write("logging.go", 'package main\nimport "os"\nfunc init() { if _, err := os.Create("node.log"); err != nil { panic(err) } }\n');
  const { failure } = JSON.parse(folder.lockstep("go . --challenge broadcast --json --jobs 1", { status: 1 }).split("\n")[0]);
  return { folder, failure, digest: JSON.parse(folder.lockstep(`run ${failure.file}`, { status: 1 })).digest };
}
