// A lecturer makes an exercise from the story editor by playing her solution, and tries its link as a student.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, choose, open, seek, shoot, started, withPage } from "./harness.mjs";

const run = {
  lockstep: 1,
  lab: "raft",
  until: "900ms",
  config: { servers: 3 },
  choices: [{ at: "20ms", timeout: "n1" }],
};
const task = "Let the cluster elect a <b>second</b> leader.";

test("an exercise is played, tested and handed out, and its draft survives Back and a reload @quick", () =>
  withPage({ width: 1280, height: 720, fresh: true, permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    const button = (name) => page.getByRole("button", { name, exact: true });
    const next = async (name) => {
      await assertAccessible(page, ".editor");
      await shoot(page, `exercise-editor-${name}`);
      await button("Next").click();
    };
    await open(page, { told: true });
    await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(run));
    await choose(page, "more", "Story editor");
    await button("Make an exercise").click();
    await seek(page, 0.3);
    await page.locator(".stage [role=button]").filter({ hasText: "n1" }).first().click();
    await page.getByRole("button", { name: /^Crash/ }).click();
    assert.match(await page.locator(".editor-choices .chosen").innerText(), /n1 crashes/);
    await next("solution");

    await page.getByRole("checkbox", { name: /leader 2 times/ }).check();
    await page.getByLabel("Or type a condition").fill("role n1 is leder");
    await page.keyboard.press("Enter");
    await page.getByText("did you mean “leader”?").waitFor();
    await next("goal");

    await page.getByLabel("Task for the students").fill(task);
    await next("task");

    await button("Copy the link").click();
    await page.getByText("More results of the test").click();
    await page.getByText("It works in all 40 student variants").waitFor();
    await page.getByText(/As a recipe, .* passes in \d+ of \d+/).waitFor();
    await assertAccessible(page);
    const link = await page.getByLabel("Link for the students").inputValue();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), link);

    await button("Try it as a student").click();
    await button("Practise without a number").click();
    await page.getByText(task).first().waitFor();
    assert.equal(await page.locator(".editor").count(), 0);
    await page.goBack();
    assert.equal(await page.getByLabel("Link for the students").inputValue(), link);
    await page.reload();
    await started(page);
    assert.equal(await page.getByLabel("Link for the students").inputValue(), link);
  }));
