// Futures: a student guesses when it was decided and who can be elected; an engineer asks from when on a check was to fail,
// and what could go wrong.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { assertAccessible, goToStep, open, seek, shoot, showTab, state, waitFor, withPage } from "./harness.mjs";
import { variants } from "./sample.mjs";

const projector = { width: 1280, height: 720 };
const phone = { width: 390, height: 664, hasTouch: true };

async function openFile(page, path, told) {
  await open(page, { told });
  const text = await readFile(new URL(`../../core/${path}.json`, import.meta.url), "utf8");
  await page.evaluate((text) => globalThis.lockstep.open(text), text);
  await waitFor(page, () => globalThis.lockstep.state().origin === "file" && !globalThis.lockstep.state().travelling);
}

const press = (page, name) => page.getByRole("button", { name, exact: true }).first().click();
const says = (page, part, text) => page.locator(part, { hasText: text }).waitFor();

for (const [form, window] of variants([["phone", phone]], [["projector", projector]])) {
  test(`a student taps when a deadlock was decided, and sees the other end (${form})`, () =>
    withPage({ ...window, fresh: true }, async (page) => {
      await openFile(page, "labs/locks/stories/lock-deadlock-decided", true);
      await goToStep(page, 4);
      const line = page.getByRole("slider", { name: "When was it decided?" });
      const { width } = await line.boundingBox();
      assert.equal(await page.locator(".futures-curve").count(), 0, "the guess comes first");
      await assertAccessible(page);
      await line.click({ position: { x: 0.9 * width, y: 40 } });
      await says(page, ".sentence", /earlier than you thought\. c2's .* took 2\.35 ms\. We ran it again with over 2\.89 ms: 0 of 71/);
      const [mark, fork] = await Promise.all(
        [".decisive line", "path.other-end"].map((part) => page.$eval(part, (it) => it.getBoundingClientRect().x)),
      );
      assert.ok(Math.abs(mark - fork) < 3, `lanes and curve have one axis: ${mark}, ${fork}`);
      await assertAccessible(page);
      await shoot(page, `futures-decided-${form}`);
      await press(page, "Show the other outcome");
      await says(page, ".sentence", /^This time c2's/);
      assert.equal((await state(page)).branch, 1);
      await press(page, "Next");
      await says(page, ".sentence", /in the same order/);
    }));

  test(`a student marks who can be elected, and sees one such future (${form})`, () =>
    withPage({ ...window, fresh: true }, async (page) => {
      await openFile(page, "labs/raft/stories/who-can-be-elected", true);
      for (const node of ["n1", "n5"]) await page.locator(`[data-node="${node}"]`).click();
      await press(page, "Check my guess");
      await says(page, ".sentence", /150 times\. Only n1, n2 and n5 ever won\. You missed n2\./);
      const shares = (await page.locator(".shares .hits").allTextContents()).map(Number);
      assert.deepEqual(shares.map(Boolean), [true, true, false, false, true]);
      await assertAccessible(page);
      await page.locator('[data-node="n5"]').click();
      await says(page, ".sentence", /n5 leads/);
      await press(page, "Back to the story");
      await says(page, ".sentence", /You missed n2/);
    }));
}

test("the guess can be made with the keyboard @quick", () =>
  withPage({ ...projector, fresh: true }, async (page) => {
    await openFile(page, "labs/locks/stories/lock-deadlock-decided", true);
    await goToStep(page, 4);
    await page.getByRole("slider").focus();
    for (const key of [...Array(5).fill("ArrowRight"), "Enter"]) await page.keyboard.press(key);
    await says(page, ".sentence", /^✓ Right\./);
  }));

test("a failed check leads to the step that made the run fragile", () =>
  withPage(projector, async (page) => {
    await openFile(page, "labs/raft/stories/fatal-restart", false);
    await seek(page, 0.9);
    await showTab(page, "Checks");
    await press(page, "When did it go wrong?");
    await says(page, '.decided[aria-busy="false"]', /n2 restarts/);
    await assertAccessible(page, ".panel, .timeline");
    await press(page, "Go there");
    assert.equal((await state(page)).time_us, 836_000);
  }));

test("after a search is stopped, what somebody fears is found, and its link shows it", () =>
  withPage({ ...projector, permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page);
    await seek(page, 0.5);
    await showTab(page, "Futures");
    await press(page, "What could go wrong?");
    await assertAccessible(page, ".panel");
    // No check ever fails here, so this search is long.
    const fears = page.getByRole("combobox", { name: "Failure to search for" });
    await fears.selectOption({ index: (await fears.locator("option").count()) - 1 });
    await press(page, "Look for it");
    // In the same task, or a quick machine would be done first.
    await waitFor(page, () => document.querySelector(".counting progress")?.value > 0 && !document.querySelector(".counting button").click());
    await says(page, '.decided[aria-busy="false"]', /Not found in \d+ futures/);
    await press(page, "Change the question");
    await fears.selectOption({ index: 0 });
    await press(page, "Look for it");
    await press(page, "Copy link");
    await waitFor(page, () => location.hash.length > 1);
    const fragment = new URL(page.url()).hash;
    await page.goto("about:blank");
    await open(page, { fragment });
    const { branch, state: seen } = await state(page);
    assert.deepEqual([branch, seen.servers.filter(({ role }) => role === "leader").length], [1, 2]);
  }));
