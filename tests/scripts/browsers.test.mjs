// The promised browsers are those of package.json, and the lint refuses what they lack.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ESLint } from "eslint";
import { BROWSERS } from "../../web/build/browsers.mjs";

const root = join(import.meta.dirname, "../..");
const eslint = new ESLint({ cwd: root });

async function refused(filePath, text) {
  const [{ messages }] = await eslint.lintText(text, { filePath });
  return messages.map(({ message }) => message.split(" is missing in ")[0]);
}

test("the README and the page name the supported browsers", () => {
  const { chrome, edge, firefox, safari, ios_saf } = Object.fromEntries(BROWSERS);
  assert.deepEqual([edge, ios_saf], [chrome, safari]);
  const promise = `Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}, or later`;
  for (const file of ["README.md", "index.html"]) {
    assert.ok(readFileSync(join(root, file), "utf8").includes(promise), `${file} must say: ${promise}`);
  }
});

test("styles that are too new are refused", async () => {
  for (const file of ["web/style/new.css", "web/src/labs/new/style.css"]) {
    assert.deepEqual(await refused(file, "a { fill: light-dark(red, blue); --ink: light-dark(red, blue) }"), ["light-dark()", "light-dark()"]);
    assert.deepEqual(await refused(file, "@scope { a:popover-open { anchor-name: --a } }"), ["@scope", ":popover-open", "anchor-name"]);
    assert.deepEqual(await refused(file, "a:has(b) { grid-template-rows: subgrid }"), []);
  }
});

test("JavaScript APIs that are too new are refused", async () => {
  const code = "Promise.withResolvers(); URL.parse(''); new Set().isSubsetOf([]); new Float16Array(); [].toSorted();";
  assert.deepEqual(await refused("web/film/new.js", code), ["Promise.withResolvers", "URL.parse", ".isSubsetOf()", "Float16Array"]);
});
