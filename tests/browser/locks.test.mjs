// The lock lab as people use it: watch a deadlock arise and be broken, and give a client a script, which is wrong at first.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, pressEntry, seek, settled, shoot, showNewRun, state, waitFor, withPage } from "./harness.mjs";
import { variants } from "./sample.mjs";

// Two clients that lock the same two things in opposite order, and one that reads.
const opposite = {
  lockstep: 1,
  lab: "locks",
  seed: 1,
  until: "3s",
  config: {
    servers: 3,
    clients: 3,
    scripts: {
      c1: "work 400ms; lock orders x; write; work 50ms; lock stock x; write",
      c2: "work 402ms; lock stock x; write; work 50ms; lock orders x; write",
      c3: "work 300ms; lock ledger s; read; work 900ms",
    },
  },
};

const load = async (page, scenario) => {
  await open(page);
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(scenario));
  await page.waitForSelector(".lock-table");
};

// Goes on, event by event, until what is going on is of this kind.
async function until(page, kind) {
  for (let left = 400; left > 0; left -= 1) {
    const now = await state(page);
    if (now.state.locks.situation.going.kind === kind) return now.state.locks;
    await page.evaluate(() => globalThis.lockstep.step(1));
    await waitFor(page, (steps) => globalThis.lockstep.state().steps > steps, now.steps);
  }
  return assert.fail(`it never came to ${kind}`);
}

const client = (page, name) => page.locator(`.locker[data-node=${name}]`);

test("a deadlock is lit, its victim marked, and then it is broken @quick", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await load(page, opposite);
    await seek(page, 0.45);
    const { cycle } = await until(page, "deadlock");
    assert.deepEqual(cycle, ["c1", "c2"]);
    assert.equal(await page.locator("#headline").innerText(), "c1 waits for c2, and c2 waits for c1: a deadlock.");
    assert.equal(await page.locator(".graph .wait.lit").count(), 2);
    assert.equal(await page.locator(".locker.lit").count(), 2);
    assert.equal(await page.locator(".lock-seat.holds.lit").count(), 2);
    const badges = await page.locator(".lock-card .badge-note").allTextContents();
    assert.deepEqual(badges.map((text) => text.trim()), ["started 1st", "started 2nd"]);
    await shoot(page, "locks-deadlock");
    await until(page, "aborted");
    // After a step the sentence tells that step, and the line below the picture the situation.
    assert.match(await page.locator(".last-step").innerText(), /^Deadlock found, c2 aborted\. /);
    assert.equal(await client(page, "c2").locator(".victim-word").count(), 1);
    assert.equal(await page.locator(".graph .wait.lit").count(), 0);
    await seek(page, 2.5);
    const { state: seen } = await state(page);
    const ended = seen.locks.clients.map(({ name, ended }) => [name, ended]);
    assert.deepEqual(ended, [["c1", 1], ["c2", 1], ["c3", 1]]);
    assert.ok(seen.locks.resources.every(({ holders, queue }) => holders.length + queue.length === 0));
    assert.match(await page.locator("[data-card=c2] .step").textContent(), /^✓ done/);
  }));

test("an open question shows the ages of a deadlock's clients, but not its victim", () =>
  withPage({}, async (page) => {
    await open(page, { fragment: "#story=lock-opposite-order&step=3", told: true });
    await page.waitForSelector(".told.asking .locker.lit");
    assert.equal(await page.locator(".victim, .victim-word").count(), 0);
    assert.equal(await page.locator(".badge-note:visible").count(), 2);
  }));

test("on a phone, the curve of futures marks both requests and leaves the clients in view", () =>
  withPage({ width: 390, height: 844 }, async (page) => {
    await open(page, { fragment: "#story=lock-deadlock-decided&step=4", told: true });
    await page.locator(".tap-time").click();
    await page.locator(".futures-lanes g.rival").waitFor({ timeout: 90_000 });
    assert.match(await page.locator(".decisive text").textContent(), /c2 → n1 vs c1 → n1/);
    await settled(page);
    const [card, course] = [await client(page, "c2").boundingBox(), await page.locator(".futures-course").boundingBox()];
    assert.ok(card.y + card.height <= course.y, "the card ends above the timeline");
  }));

for (const [theme, width, height] of variants([["light", 1440, 900]], [["dark", 390, 844]])) {
  test(`nothing hinders who reads otherwise (${theme}, ${width} px)`, () =>
    withPage({ width, height, theme, language: theme === "dark" ? "id" : "en" }, async (page) => {
      await load(page, opposite);
      await seek(page, 0.52);
      await assertAccessible(page);
      const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(over <= 0, "nothing sticks out to the right");
      await shoot(page, `locks-${theme}`);
    }));
}

const button = (page, name) => page.getByRole("button", { name });
const locks = async (page) => (await state(page)).state.locks;

// Three servers and two clients with nothing to do.
const QUIET = {
  lockstep: 1,
  lab: "locks",
  seed: 3,
  until: "6s",
  config: { clients: 2, resources: ["orders", "stock"] },
};

async function openFile(page, scenario) {
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(scenario));
  await waitFor(page, () => globalThis.lockstep.state().origin === "file");
}

test("a script is written with its error marked where it is, and the client does it @quick", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await openFile(page, QUIET);
    await seek(page, 1);
    await page.keyboard.press("0");
    await page.keyboard.press("o");
    const script = page.locator(".scripting textarea");
    // The box has the focus, so these letters are no shortcuts.
    await script.and(page.locator(":focus")).waitFor();
    await page.keyboard.type("lock orders y; write");
    assert.equal(await script.getAttribute("aria-invalid"), "true");
    await page.locator("#about-script").getByText("s (shared) or x (exclusive)").waitFor();
    assert.equal(await page.locator(".script-place mark").textContent(), "y");
    await shoot(page, "lock-script-wrong");
    await assertAccessible(page, ".scripting");
    // Enter does nothing while it is wrong.
    await script.press("Enter");
    assert.equal(await script.inputValue(), "lock orders y; write");
    await script.fill("lock cellar x");
    await page.locator("#about-script").getByText("There is no resource “cellar”").waitFor();
    await page.locator(".scripting select").selectOption({ label: "two locks" });
    assert.match(await script.inputValue(), /^lock orders x; write; .* lock stock x; write$/);
    await script.fill("lock orders x; write; work 2s");
    await shoot(page, "lock-script");
    await script.press("Enter");
    await page.locator(".scripting").waitFor({ state: "detached" });
    await seek(page, 1.5);
    const busy = await locks(page);
    assert.deepEqual(busy.clients[0].script, ["lock orders x", "write", "work 2s"]);
    assert.equal(busy.resources[0].holders[0].client, "c1");
    assert.equal(busy.vault.shelves[0].writes, 1);
    // What is under way is there to be changed, and can be stopped.
    await page.keyboard.press("o");
    assert.equal(await script.inputValue(), "lock orders x; write; work 2s");
    await button(page, "Stop").click();
    await seek(page, 1.8);
    const stopped = await locks(page);
    assert.deepEqual(stopped.clients[0].script, []);
    assert.deepEqual(stopped.resources[0].holders, []);
  }));

test("on a phone in the dark, a wrong script is accessible in its client's form and in the settings", () =>
  withPage({ width: 390, height: 780, theme: "dark" }, async (page) => {
    await open(page);
    await openFile(page, QUIET);
    await page.locator(".stage [data-node=c1]").press("Enter");
    await pressEntry(page, "Script…");
    await page.locator(".scripting textarea").fill("lock orders x within; write");
    await page.locator(".script-place mark").waitFor();
    await shoot(page, "lock-script-phone");
    await assertAccessible(page);
    await page.keyboard.press("Escape");
    await showNewRun(page);
    await page.locator("dialog [name=c1]").fill("lock orders q");
    await page.locator("#about-c1").getByText("s (shared) or x (exclusive)").waitFor();
    await assertAccessible(page, "dialog");
  }));
