// The gallery replays alike everywhere: each scenario and its link, run by the command line and in
// Chromium, come to the same digest and the same verdicts. And a moment shared by the page is the
// moment that the command line reaches from the link. Without `--all`, a sample of the stories is tried.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { commandLine, open, withPage } from "./harness.mjs";
import { sampleOf } from "./sample.mjs";

// The example lab is compiled only for the Rust tests, and a comparison's stories are not scenarios.
const core = fileURLToPath(new URL("../../core/labs/", import.meta.url));
const files = await readdir(core, { recursive: true });
const stories = files.filter((name) => /stories[/\\][^/\\]+\.json$/.test(name) && !/example/.test(name));

// The clients' history is judged apart from the checks, and the page takes its time for it.
function verdicts(checks) {
  const apart = ["linearizable_history", "lock_history", "cache_history"];
  const others = checks.filter(({ name }) => !apart.includes(name));
  return others.map(({ name, verdict }) => `${name}: ${verdict}`);
}

// Waits until the page has got to where it set out for, and gives what it shows.
async function arrived(page) {
  await page.waitForFunction(() => !globalThis.lockstep.state().travelling);
  return page.evaluate(() => globalThis.lockstep.state());
}

async function seek(page, seconds) {
  await page.evaluate((to) => globalThis.lockstep.seek(to), seconds);
  await page.waitForFunction((to) => {
    const { time_us, travelling } = globalThis.lockstep.state();
    return !travelling && time_us === Math.round(to * 1e6);
  }, seconds);
  return arrived(page);
}

test("there are at least six stories", () => assert.ok(stories.length >= 6));

// Opens a file or a link, and gives what the page shows at the run's end.
async function opened(page, text, origin, seconds) {
  await page.evaluate((text) => globalThis.lockstep.open(text), text);
  await page.waitForFunction((origin) => globalThis.lockstep.state().origin === origin, origin);
  return seek(page, seconds);
}

async function compare(page, file) {
  const link = await commandLine("link", file);
  const result = JSON.parse(await commandLine("run", file));
  const fromLink = JSON.parse(await commandLine("run", link));
  assert.equal(fromLink.digest, result.digest);
  const seconds = result.time_us / 1e6;
  for (const [text, origin] of [[link, "link"], [await readFile(file, "utf8"), "file"]]) {
    const shown = await opened(page, text, origin, seconds);
    assert.equal(shown.digest, result.digest, `the ${origin} in Chromium`);
    assert.equal(shown.steps, result.steps);
    assert.deepEqual(verdicts(shown.checks), verdicts(result.checks));
  }
  const shown = await seek(page, 0.437);
  const address = await page.evaluate(() => globalThis.lockstep.link());
  const shared = JSON.parse(await commandLine("run", address.slice(address.indexOf("#"))));
  assert.equal(shared.digest, shown.digest, "a moment that the page shares");
  assert.equal(shared.time_us, shown.time_us);
  assert.equal(shared.replay, "verified");
}

// One page for all of them: to load it anew for each would take most of the time.
test("stories come to one digest natively and in Chromium, as a file, a link and a shared moment", (all) =>
  withPage({}, async (page) => {
    await open(page);
    for (const { name, file } of sampleOf(stories.map((file) => ({ name: basename(file, ".json"), file })), 15)) {
      await all.test(name, () => compare(page, join(core, file)));
    }
  }));
