// Practice: a round on a phone with its score and its mistakes, the same by keyboard, and problems.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, shoot, started, waitFor, withPage } from "./harness.mjs";

const laptop = { width: 1280, height: 720, fresh: true };
const phone = { ...laptop, width: 390, height: 844, hasTouch: true, isMobile: true };

const button = (within, name) => within.getByRole("button", { name, exact: true });
const topic = (page, name) => page.locator(".practice-topics li", { has: page.getByRole("heading", { name, exact: true }) });
const answers = (page) => page.getByRole("group", { name: "Your answer" }).getByRole("button");
const focused = (page, id) => waitFor(page, (id) => document.activeElement.id === id, id);

async function assertInSight(page, locator) {
  const { y, height } = await locator.boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height, "it is in sight without scrolling");
}

test("a round on a phone outlasts a reload and ends with its score, and its mistakes are kept", () =>
  withPage(phone, async (page) => {
    await open(page, { fragment: "#practice", told: true });
    await button(topic(page, "Queue"), "Start").click();
    let wrong = 0;
    for (let number = 1; number <= 10; number += 1) {
      await page.getByText(`Question ${number} of 10`).waitFor();
      const note = page.getByText("The picture would give the answer away");
      await page.locator(".asking .practice .stage").or(note).waitFor();
      await assertInSight(page, answers(page).last());
      const room = (await note.isVisible()) ? null : await page.locator(".room").boundingBox();
      if (!room) assert.ok((await note.boundingBox()).height < 150, "the note leaves its room to the question");
      await answers(page).last().click();
      await assertInSight(page, page.locator(".practice-verdict"));
      if (room) assert.deepEqual(await page.locator(".room").boundingBox(), room, "the picture keeps its place");
      assert.equal(await page.locator(".asking").count(), 0, "the picture hides nothing any more");
      wrong += await page.locator(".practice-verdict.is-wrong").count();
      if (number === 3) {
        const texts = await page.locator(".practice-texts").innerText();
        await page.reload();
        await page.getByText("Question 3 of 10").waitFor();
        assert.equal(await page.locator(".practice-texts").innerText(), texts);
      }
      await button(page, number < 10 ? "Next question" : "Show my score").click();
    }
    await page.getByRole("heading", { name: `${10 - wrong} of 10 right` }).waitFor();
    assert.equal(await button(page, "Watch the run").count(), 10);
    await assertAccessible(page);
    await shoot(page, "practice-score");

    await page.reload();
    await started(page);
    await page.getByRole("heading", { name: `${10 - wrong} of 10 right` }).waitFor();
    await page.locator(".practice-head").getByRole("button").click();
    await topic(page, "Queue").getByText(`${10 - wrong} right, ${wrong} wrong`).waitFor();
    await assertAccessible(page);
    await button(topic(page, "Queue"), "Repeat my mistakes").click();
    await page.getByText(`Question 1 of ${wrong}`).waitFor();
  }));

test("a question is answered by keyboard, and both ways back from its run lead to the same place @quick", () =>
  withPage(laptop, async (page) => {
    await open(page, { fragment: "#practice", told: true });
    await button(topic(page, "Queue"), "Start").press("Enter");
    await focused(page, "practice-heading");
    await assertAccessible(page);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    await focused(page, "practice-next");
    const texts = await page.locator(".practice-texts").innerText();
    for (const goBack of [() => page.goBack(), () => button(page, "Back to practice").click()]) {
      await button(page, "Watch the run").press("Enter");
      await waitFor(page, () => location.hash.startsWith("#story="));
      await goBack();
      assert.equal(await page.locator(".practice-texts").innerText(), texts);
    }
    await button(page, "Next question").press("Enter");
    await page.getByText("Question 2 of 10").waitFor();
  }));

test("a problem is ticked by keyboard, and its harm leads back to the same answer @quick", () =>
  withPage(laptop, async (page) => {
    await open(page, { fragment: "#problem=raft-win&seed=8201", told: true });
    await focused(page, "practice-heading");
    await assertAccessible(page);
    for (const row of await page.locator(".problem").getByRole("checkbox").all()) await row.press("Space");
    await page.getByRole("button", { name: "Check: n1, n2, n3, n4, n5" }).press("Enter");
    await focused(page, "practice-next");
    await assertAccessible(page);
    const texts = await page.locator(".problem-texts").innerText();
    await button(page, "See what goes wrong").click();
    await page.locator("#sentence", { hasText: "Suppose that" }).waitFor();
    await button(page, "Back to practice").click();
    assert.equal(await page.locator(".problem-texts").innerText(), texts);

    await page.evaluate(() => (location.hash = "#problem=raft-append&seed=0"));
    const { width } = await button(page, "Check: removes nothing").boundingBox();
    assert.ok(width > 200, "the longest button has room for one line");
  }));

test("on a phone, each kind of problem shows its whole picture, with targets of 44 pixels and text of 13", () =>
  withPage({ ...phone, height: 664 }, async (page) => {
    await open(page, { fragment: "#practice", told: true });
    await page.locator(".practice-kinds a").first().waitFor();
    const kinds = await page.locator(".practice-kinds a").evaluateAll((links) => links.map((link) => link.hash));
    assert.equal(kinds.length, 17);
    for (const kind of kinds) {
      const before = await page.evaluate(() => document.querySelector(".problem h3")?.textContent ?? "");
      await page.evaluate((hash) => (location.hash = hash), `${kind}&seed=0`);
      await waitFor(page, (before) => (document.querySelector(".problem h3")?.textContent ?? before) !== before, before);
      const faults = await page.evaluate(() => {
        const all = (selector) => [...document.querySelectorAll(selector)];
        const scrolls = (it) => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1;
        // An event of a diagram takes taps in a box around its circle.
        const reach = (it, side) => parseFloat(getComputedStyle(it, "::before")[side]) || 0;
        const isSmall = (it) => Math.max(it.offsetWidth, reach(it, "width")) < 44 || Math.max(it.offsetHeight, reach(it, "height")) < 44;
        const isFine = (it) => it.textContent.trim() && parseFloat(getComputedStyle(it).fontSize) < 13;
        const found = [...all(".problem-picture, .problem-texts").filter(scrolls), ...all(".problem button").filter(isSmall), ...all(".problem *").filter(isFine)];
        return found.map((it) => `${it.className}: ${it.textContent}`);
      });
      assert.deepEqual(faults, [], kind);
    }

    await page.evaluate(() => (location.hash = "#problems=commit-timeout_5_1"));
    await page.getByLabel("Your student number").fill("2301140011");
    await page.keyboard.press("Enter");
    const { height } = await page.locator(".practice-owner", { hasText: "2301140011" }).boundingBox();
    assert.ok(height <= 44, `the student's number leaves the room to the problem, but takes ${height} pixels`);
    for (const cell of await page.locator(".problem-cell").all()) await assertInSight(page, cell);

    await page.setViewportSize({ width: 320, height: 568 });
    await page.evaluate(() => (location.hash = "#problem=mesi-access&seed=37"));
    await page.locator(".problem-cell", { hasText: "GetM" }).waitFor();
    const cutOff = (all) => all.filter((it) => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1).map((it) => it.textContent);
    assert.deepEqual(await page.locator(".problem-texts, .problem-cell").evaluateAll(cutOff), [], "the smallest phone shows whole texts");
  }));
