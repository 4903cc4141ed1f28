// The sandbox's build script, which installs the npm packages for `cargo test`.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const SANDBOX = fileURLToPath(new URL("../../core/sandbox", import.meta.url));

test("a build of the tests runs `npm ci` only where the engine is missing", (context) => {
  const clone = mkdtempSync(join(tmpdir(), "lockstep-"));
  context.after(() => rmSync(clone, { recursive: true }));
  const [script, bare] = [join(clone, "build"), join(clone, "core/sandbox")];
  mkdirSync(bare, { recursive: true });
  execFileSync("rustc", ["build.rs", "--cfg", 'feature="install-engine"', "-o", script], { cwd: SANDBOX });
  const printed = (cwd) => execFileSync(script, { cwd, env: { PATH: clone }, encoding: "utf8" });
  assert.match(printed(bare), /cargo::error=.*`npm ci`/);
  writeFileSync(join(clone, "npm"), '#!/bin/sh\n[ -d core ] && echo "npm $1"', { mode: 0o755 });
  assert.match(printed(bare), /\nnpm ci\n$/);
  assert.doesNotMatch(printed(SANDBOX), /npm/);
});
