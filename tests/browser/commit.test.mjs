// The commit lab as people use it: crash the coordinator by hand, meet the locks, and answer a story's question.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, seek, shoot, show, state, withPage } from "./harness.mjs";
import { eachStep, measure, openStory } from "./legibility.mjs";

const TRANSFER = JSON.stringify({
  lockstep: 1,
  lab: "commit",
  until: "3s",
  config: { network: { delay: ["60ms", "60ms"] } },
  choices: [{ at: "10ms", client: "c1", spread: { from: "n1", amount: 30 } }],
});

const card = (page, name) => page.locator(`.stage [data-node=${name}]`);

test("a coordinator that is crashed after the votes blocks the participants, whose locks refuse a transfer @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    await page.evaluate((file) => globalThis.lockstep.open(file), TRANSFER);
    await page.waitForSelector(".stage .accounts");
    await seek(page, 0.35);
    assert.equal(await page.locator(".key-moment title").textContent(), "commit point of T1");
    await seek(page, 0.24);
    await card(page, "coordinator").click();
    await page.locator("[data-key=crash]").click();
    await page.keyboard.press("o");
    await page.locator(".asking [type=submit]").click();
    await seek(page, 1.2);
    assert.equal((await state(page)).state.facts.in_doubt, "n1 n2 n3");
    assert.match(await card(page, "n1").textContent(), /in doubt 1\.1 s .*locked by T1 \(−30\).*✕ T2/);
    assert.match(await page.locator(".explanations").textContent(), /Why not commit\?.*Why not abort\?/);
    await show(page, "view");
    await page.locator(".legend").getByText("don't know").click();
    await page.keyboard.press("Escape");
    await assertAccessible(page);
    await shoot(page, "commit-blocked");
    await page.getByLabel("Compare with").selectOption({ index: 1 });
    await page.locator("#panel tr", { hasText: /participants in doubt\s*3\s*0/ }).waitFor();
  }));

test("on a phone, a story shows every node and judges a guess in the lab's own words", () =>
  withPage({ width: 390, height: 664, fresh: true }, async (page) => {
    await open(page, { told: true });
    await openStory(page, "commit-replicated");
    await card(page, "a3").waitFor();
    assert.deepEqual((await measure(page)).beyond, []);
    await openStory(page, "commit-blocks");
    await page.getByRole("button", { name: "split outcome" }).click();
    await page.getByText("You said split outcome. The run says undecided.").first().waitFor();
  }));

// Lists the texts that overlap a card or each other, among the explanations and the partition's label.
const collisions = (page) =>
  page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const texts = all(".explanations > g, .beside-mark");
    const overlap = (one, other) => {
      const [a, b] = [one, other].map((element) => element.getBoundingClientRect());
      return one !== other && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    };
    const others = [...texts, ...all(".stage .node-card .body")];
    return texts.filter((text) => others.some((other) => overlap(text, other))).map((text) => text.textContent);
  });

test("on a phone, the Indonesian explanations and the partition's label cover nothing", () =>
  withPage({ width: 390, height: 664, fresh: true, language: "id" }, async (page) => {
    await open(page, { told: true });
    await openStory(page, "commit-lost-disk");
    await card(page, "n3").waitFor();
    await eachStep(page, async (step) => assert.deepEqual(await collisions(page), [], `step ${step}`));
  }));
