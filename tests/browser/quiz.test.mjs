// Find the planted bug: one is planted and not named; the cluster is broken by hand, and the rule is named.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, seek, settled, shoot, show, waitFor, withPage } from "./harness.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });

// Every vote is given twice here, and nobody says so.
const TWICE = {
  lockstep: 1,
  lab: "raft",
  seed: 7,
  until: "20s",
  quiz: true,
  config: { clients: 2, load: { every: "150ms" }, bugs: ["vote_twice"] },
};

async function openFile(page, scenario) {
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(scenario));
  await waitFor(page, () => globalThis.lockstep.state().origin === "file");
}

// Two servers that do not hear of each other campaign at once.
async function breakIt(page) {
  for (const key of ["1", "c", "2", "1", "t", "2", "t"]) await page.keyboard.press(key);
  await seek(page, 0.2);
  await page.getByText("A check fails: something is broken.").waitFor();
}

test("a bug is planted at random, and nothing on the page names it @quick", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await page.keyboard.press("!");
    await page.getByRole("heading", { name: "Find the planted bug" }).waitFor();
    await waitFor(page, () => globalThis.lockstep.state().origin === "own");
    await settled(page);
    assert.match(await page.locator(".quiz").innerText(), /No check has failed yet\./);
    await assertAccessible(page, ".panel");
    await page.keyboard.press("n");
    const ticked = await page.locator("dialog .bugs input:checked").count();
    assert.equal(ticked, 0, "the form of a new run keeps silent");
    await page.keyboard.press("Escape");
    assert.equal(await page.locator(".quiz select").count(), 0, "there is nothing to be named yet");
    await button(page, "Hint").click();
    await page.locator(".quiz").getByText(/^Look at: /).waitFor();
    await button(page, "Give up").click();
    await page.locator(".quiz").getByText("This was the bug:").waitFor();
    assert.ok((await page.locator(".quiz strong").innerText()).length > 10);
  }));

test("the cluster is broken by hand, a wrong rule is told to be wrong, and the right one is explained", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await openFile(page, TWICE);
    await breakIt(page);
    await button(page, "Name the bug").click();
    const list = page.getByLabel("Which bug is it?");
    await list.selectOption("commit_old_term");
    await button(page, "Submit").click();
    await page.locator(".quiz").getByText(/No, it is a different bug\. Tries: 1\./).waitFor();
    await shoot(page, "quiz");
    await assertAccessible(page, ".quiz, .notices");
    await list.selectOption("vote_twice");
    await button(page, "Submit").click();
    await page.locator(".quiz").getByText("Right! Tries: 2.").waitFor();
    await page.locator(".quiz").getByText(/^Each server votes once per term/).waitFor();
    await assertAccessible(page, ".quiz");
  }));

test("on a phone, the card's buttons can be touched", () =>
  withPage({ width: 390, height: 844 }, async (page) => {
    await open(page);
    await openFile(page, TWICE);
    await show(page, "details");
    await button(page, "Hint").click();
    const heights = await page.locator(".quiz button").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().height));
    assert.ok(Math.min(...heights) >= 43.5, `${heights}`);
    await assertAccessible(page, ".quiz");
    await shoot(page, "quiz-phone");
  }));
