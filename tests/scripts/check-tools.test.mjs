// Plain `trunk` stops before it compiles if a tool is missing.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const path = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const check = (folder, profile) =>
  spawnSync("/bin/sh", [path("web/build/check-tools.sh")], { cwd: path(folder), env: { PATH: "", TRUNK_PROFILE: profile }, encoding: "utf8" });

test("a missing tool is named, with the command that installs it", () => {
  assert.equal(check("", "debug").status, 0);
  for (const [{ status, stderr }, tool] of [[check("docs", "debug"), "npm packages"], [check("", "release"), "wasm-split-cli"]]) {
    assert.equal(status, 1);
    assert.match(stderr, new RegExp(`${tool}.*cargo xtask tools`));
  }
});
