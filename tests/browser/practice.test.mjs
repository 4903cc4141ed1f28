// Practice: a round on a phone with its score and its mistakes, and the same by keyboard.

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
    await button(topic(page, "Locks"), "Start").click();
    let wrong = 0;
    for (let number = 1; number <= 10; number += 1) {
      await page.getByText(`Question ${number} of 10`).waitFor();
      await page.locator(".asking .practice .stage").waitFor();
      await assertInSight(page, answers(page).last());
      const room = await page.locator(".room").boundingBox();
      await answers(page).last().click();
      await assertInSight(page, page.locator(".practice-verdict"));
      assert.deepEqual(await page.locator(".room").boundingBox(), room, "the picture keeps its place");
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
    await topic(page, "Locks").getByText(`${10 - wrong} right, ${wrong} wrong`).waitFor();
    await assertAccessible(page);
    await button(topic(page, "Locks"), "Repeat my mistakes").click();
    await page.getByText(`Question 1 of ${wrong}`).waitFor();
  }));

test("a question is answered by keyboard, and both ways back from its run lead to the same place @quick", () =>
  withPage(laptop, async (page) => {
    await open(page, { fragment: "#practice", told: true });
    await button(topic(page, "Raft"), "Start").press("Enter");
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
