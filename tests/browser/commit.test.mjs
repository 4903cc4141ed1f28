// The commit lab as people use it: crash the coordinator by hand, meet the locks, and answer a story's question.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, seek, shoot, state, withPage } from "./harness.mjs";
import { measure, openStory } from "./legibility.mjs";

const TRANSFER = JSON.stringify({
  lockstep: 1,
  lab: "commit",
  until: "3s",
  config: { network: { delay: ["60ms", "60ms"] } },
  choices: [{ at: "10ms", client: "c1", spread: { from: "n1", amount: 30 } }],
});

const card = (page, name) => page.locator(`.stage [data-node=${name}]`);

test("a coordinator that is crashed after the votes blocks the participants, whose locks refuse a transfer", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    await page.evaluate((file) => globalThis.lockstep.open(file), TRANSFER);
    await page.waitForSelector(".stage .accounts");
    await seek(page, 0.35);
    assert.equal(await page.locator(".key-moment title").textContent(), "commit point of T1");
    await seek(page, 0.24);
    await card(page, "coordinator").click();
    await page.getByRole("button", { name: /^Crash/ }).click();
    await page.getByRole("button", { name: "Operation" }).click();
    await page.locator(".asking [type=submit]").click();
    await seek(page, 1.2);
    assert.equal((await state(page)).state.facts.in_doubt, "n1 n2 n3");
    assert.match(await card(page, "n1").textContent(), /in doubt 1\.1 s .*locked by T1 \(−30\).*✕ T2/);
    assert.match(await page.locator(".explanations").textContent(), /Why not commit\?.*Why not abort\?/);
    await assertAccessible(page);
    await shoot(page, "commit-blocked");
  }));

test("on a phone, a story shows every node and judges a guess in the lab's own words", () =>
  withPage({ width: 390, height: 844, fresh: true, reducedMotion: "reduce" }, async (page) => {
    await open(page, { told: true });
    await openStory(page, "commit-replicated");
    await card(page, "a3").waitFor();
    assert.deepEqual((await measure(page)).beyond, []);
    await openStory(page, "commit-blocks");
    await page.getByRole("button", { name: "split outcome" }).click();
    await page.getByText("You said split outcome. The run says undecided.").first().waitFor();
  }));
