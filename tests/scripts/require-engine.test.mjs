// The sandbox's build script, which stops `cargo test` in a clone without the npm packages.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const SANDBOX = fileURLToPath(new URL("../../core/sandbox", import.meta.url));

test("a build of the tests names `npm ci` only where the engine is missing", (context) => {
  const clone = mkdtempSync(join(tmpdir(), "lockstep-"));
  context.after(() => rmSync(clone, { recursive: true }));
  const [script, bare] = [join(clone, "build"), join(clone, "core/sandbox")];
  mkdirSync(bare, { recursive: true });
  execFileSync("rustc", ["build.rs", "--cfg", 'feature="require-engine"', "-o", script], { cwd: SANDBOX });
  const printed = (cwd) => execFileSync(script, { cwd, env: {}, encoding: "utf8" });
  assert.match(printed(bare), /cargo::error=.*`npm ci`/);
  assert.doesNotMatch(printed(SANDBOX), /error/);
});
