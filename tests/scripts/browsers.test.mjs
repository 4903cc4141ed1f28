// The lint refuses what the browsers of package.json lack.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { ESLint } from "eslint";

const root = join(import.meta.dirname, "../..");
const eslint = new ESLint({ cwd: root });

async function refused(filePath, text) {
  const [{ messages }] = await eslint.lintText(text, { filePath });
  return messages.map(({ message }) => message.split(" is missing in ")[0]);
}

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
