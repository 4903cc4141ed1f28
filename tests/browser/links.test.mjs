// A link is drawn and can be played with the viewer and its own lab. The lazy UI follows in the background.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { test } from "node:test";
import { assertAccessible, atStep, commandLine, hold, open, settled, shoot, site, started, state, waitFor, withOwnPage, withPage } from "./harness.mjs";
import { IS_ALL, sampleOf } from "./sample.mjs";
import { STORY_FOLDERS } from "./story-folders.mjs";

const visitor = { fresh: true };
const LAZY_UI = /_split_lazy_ui/;
const DEADLOCK = "core/labs/locks/stories/lock-opposite-order.json";

const sentence = (page) => page.locator(".sentence").innerText();

async function goOn(page) {
  const before = await sentence(page);
  await page.locator(".next").click();
  await waitFor(page, (text) => document.querySelector(".sentence").innerText !== text, before);
}

for (const [kind, fragment] of [
  ["short", async () => "#story=lock-opposite-order"],
  ["full", () => commandLine("link", DEADLOCK)],
]) {
  test(`a ${kind} link shows progress, and plays before anything else is requested`, () =>
    withOwnPage(visitor, async (page) => {
      const requested = [];
      page.on("request", (request) => requested.push(request.url()));
      const stages = [];
      for (const file of [/_bg\.wasm/, /_split_viewer/, /_split_locks/]) stages.push(await hold(page, file));
      await hold(page, LAZY_UI);
      await page.goto(site.url + (await fragment()), { waitUntil: "commit" });
      for (const [nth, release] of stages.entries()) {
        await page.locator(`progress[value="${nth + 1}"]`).waitFor();
        await shoot(page, `link-stage-${nth + 1}`);
        assert.deepEqual(requested.filter((file) => /_split_(lazy_ui|laboratory|judge|raft_texts|cache)/.test(file)), []);
        if (nth > 0) await assertAccessible(page);
        release();
      }
      await page.locator(".lock-table").waitFor();
      await goOn(page);
      assert.equal(await page.evaluate(() => "lockstep" in globalThis), false);
    }));
}

test("before the lazy UI has loaded, a tap answers a question; another is carried out when the UI is there", () =>
  withOwnPage(visitor, async (page) => {
    const release = await hold(page, LAZY_UI);
    await page.goto(`${site.url}#story=first-election`);
    await page.locator(".server").last().click();
    await page.locator(".sentence", { hasText: "n5 timed out first" }).waitFor();
    assert.equal(await page.getByText("Loading").count(), 0);
    await page.goto(`${site.url}#story=first-election&step=3`);
    await atStep(page, 3);
    await page.locator(".server.leader").click();
    await page.getByText("Loading").waitFor();
    release();
    await page.locator(".node-menu").getByRole("button", { name: "Crash" }).waitFor();
  }));

test("a shared run plays in the laboratory before the lazy UI has loaded, and goes on after", async () => {
  // A link would hold an open side panel, which needs the lazy UI.
  const link = await withPage({ folded: true }, async (page) => {
    await open(page);
    await page.evaluate(() => globalThis.lockstep.open('{ "lockstep": 1, "lab": "locks", "seed": 3, "config": { "bugs": ["vote_twice"] } }'));
    await waitFor(page, () => globalThis.lockstep.state().origin === "file");
    return page.evaluate(() => globalThis.lockstep.link());
  });
  await withOwnPage(visitor, async (page) => {
    const release = await hold(page, LAZY_UI);
    await page.goto(link);
    await page.getByRole("button", { name: "Play" }).click();
    await page.locator(".server.leader").waitFor({ timeout: 60_000 });
    await page.getByRole("button", { name: "Pause" }).click();
    await shoot(page, "link-shared-run");
    await page.getByRole("button", { name: "Details" }).click();
    await page.getByText("Loading").waitFor();
    release();
    await started(page);
    await page.getByRole("tabpanel").locator(".about").waitFor();
    assert.ok((await state(page)).time_us > 0);
  });
});

test("a link to a quiz opens once the lazy UI has loaded", () =>
  withOwnPage(visitor, async (page) => {
    await page.goto(`${site.url}#tour=9`);
    await page.getByText("Can you find the planted bug?").first().waitFor();
  }));

test("a link whose lab does not load says so, and opens when it is asked for again", () =>
  withOwnPage(visitor, async (page, complaints) => {
    await page.route(/_split_locks/, (route) => route.abort());
    await page.goto(`${site.url}#story=lock-opposite-order`);
    await started(page);
    await page.waitForLoadState("networkidle");
    // Each part that arrives tries the lab again, and may still be compiling when the network is idle.
    await settled(page);
    const again = page.getByRole("button", { name: "Try again" });
    await again.waitFor();
    await page.unroute(/_split_locks/);
    await again.click();
    await page.locator(".lock-table").waitFor();
    complaints.length = 0;
  }));

// Lists the links to the steps of a folder's stories: to the second step of a sample and to the first picture that loads late, or under
// `--all` to every step of each. Quizzes and questions about futures need the lazy UI, so they are left out.
async function stepsIn(folder) {
  const steps = [];
  for (const file of (await readdir(folder)).filter((file) => file.endsWith(".json"))) {
    const { choices, quiz } = JSON.parse(await readFile(new URL(file, folder), "utf8"));
    if (quiz) continue;
    const name = file.replace(".json", "");
    for (const [nth, { decided, possible, show }] of choices.flatMap((choice) => choice.say ?? []).entries()) {
      const isCloseup = show?.picture === "logs";
      if (!decided && !possible) steps.push({ name, nth, link: `#story=${name}&step=${nth + 1}`, isCloseup, isLate: isCloseup || show?.metric !== undefined });
    }
  }
  if (IS_ALL) return steps;
  // A first step has no beats.
  const late = steps.filter(({ isLate, nth }) => isLate && nth > 0).slice(0, 1);
  return [...sampleOf(steps.filter(({ nth }) => nth === 1), 3 - late.length), ...late];
}

const WORDS = ".strip";
const SENTENCE = "#sentence";
const PICTURE = ".picture";

// Runs in the page. Returns the text of a part. With `expected`, returns it only once it is that text.
function textOf([part, expected]) {
  const text = `${part}: ${document.querySelector(part)?.textContent}`;
  return expected === undefined || text === expected ? text : null;
}

// Waits until a part has a text. After a timeout, the assertion shows the difference.
const reaches = (page, part, text) =>
  waitFor(page, textOf, [part, text]).catch(async () => assert.equal(await page.evaluate(textOf, [part]), text, page.url()));

const labs = STORY_FOLDERS.map((folder) => ({ name: folder.pathname.split("/").at(-3), folder }));

for (const { name, folder } of sampleOf(labs, 3, ["system", "raft"])) {
  test(`the viewer tells stories as the whole page does: ${name}`, async () => {
    const steps = await stepsIn(folder);
    assert.ok(steps.length > 0);
    await withPage(visitor, async (page) => {
      await open(page, { told: true });
      for (const step of steps) {
        await page.evaluate((link) => globalThis.lockstep.open(link), step.link);
        await waitFor(page, () => !globalThis.lockstep.state().travelling);
        await settled(page);
        [step.words, step.sentence, step.picture] = await Promise.all([WORDS, SENTENCE, PICTURE].map((part) => page.evaluate(textOf, [part])));
      }
    });
    await withOwnPage(visitor, async (page) => {
      const release = await hold(page, LAZY_UI);
      for (const { link, words, sentence, picture, isCloseup, isLate } of steps) {
        await page.goto(site.url + link);
        // A close-up has no messages, and so lacks the beats of the picture that stands in for it.
        await (isCloseup ? reaches(page, SENTENCE, sentence) : reaches(page, WORDS, words));
        // The lazy UI draws metrics and close-ups. Until it has loaded, the lab's picture stands in for them.
        await (isLate ? page.locator(".picture > .room .stage").waitFor() : reaches(page, PICTURE, picture));
      }
      const last = steps.findLast(({ isLate }) => isLate);
      if (!last) return;
      await page.goto(site.url + last.link);
      release();
      await reaches(page, PICTURE, last.picture);
      await reaches(page, WORDS, last.words);
      await settled(page);
    });
  });
}
