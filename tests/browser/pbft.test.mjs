// The PBFT lab as people use it: a request passes a crashed backup, and a lie stays harmless.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, pressEntry, seek, shoot, withPage } from "./harness.mjs";

const load = async (page, scenario) => {
  await open(page);
  const text = JSON.stringify({ lockstep: 1, lab: "pbft", until: "2s", ...scenario });
  await page.evaluate((file) => globalThis.lockstep.open(file), text);
  await page.waitForSelector(".stage .pbft");
};

const card = (page, name) => page.locator(`.stage [data-node=${name}]`);

test("a user's request is executed without the crashed backup @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await load(page, {});
    await card(page, "n4").click();
    await page.keyboard.press("k");
    await card(page, "c1").click();
    await pressEntry(page, "Other request…");
    await page.locator(".asking [type=submit]").click();
    await seek(page, 0.5);
    assert.equal(await card(page, "n2").locator("[data-votes=commit] .counts").count(), 3);
    assert.match(await card(page, "c1").textContent(), /n1 n2 n3: .*accepts/);
    await assertAccessible(page);
  }));

test("two taps make the primary lie, and the outvoted backup waits", () =>
  withPage({ width: 390, height: 664, hasTouch: true, fresh: true }, async (page) => {
    await open(page, { fragment: "#story=pbft-normal-case", told: true });
    await page.locator(".stage .pbft [data-node=n1]").tap();
    const lie = page.getByRole("button", { name: "Make it lie" });
    const { x, width } = await lie.boundingBox();
    assert.ok(x + width <= 390, "the button is in view without scrolling");
    await lie.tap();
    await card(page, "n1").locator("[data-copy=n1b]").waitFor();
    await seek(page, 0.25);
    const claims = await card(page, "n1").locator("[data-copy] .seat").allTextContents();
    assert.deepEqual(claims, ["A ", "B "]);
    assert.match(await card(page, "n3").textContent(), /executed A/);
    assert.match(await card(page, "n4").textContent(), /stuck with B/);
    await assertAccessible(page);
    await shoot(page, "pbft-lying-primary");
  }));
