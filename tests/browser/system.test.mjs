// The whole system as people use it: crash a machine, open a layer, look at each layer alone, and order something.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, pressEntry, seek, show, showTab, state, withPage } from "./harness.mjs";

const load = async (page) => {
  await open(page);
  await page.evaluate(() => globalThis.lockstep.open('{ "lockstep": 1, "lab": "system", "seed": 3, "until": "6s" }'));
  await page.waitForSelector(".system");
  await seek(page, 1);
};

const node = (page, name) => page.locator(`.stage [data-node=${name}]`);

async function showDetails(page) {
  await show(page, "view");
  await page.getByRole("button", { name: "Logs and other details" }).click();
}

// Opens the View menu, and returns the buttons of the layers.
async function layers(page) {
  await show(page, "view");
  return page.locator(".layers button");
}

test("a crash is seen across the picture, and in each layer alone", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await load(page);
    assert.equal(await page.locator(".pulses").count(), 0);
    await showDetails(page);
    await node(page, "n3").click();
    await pressEntry(page, "Crash");
    await seek(page, 4);
    assert.match(await node(page, "n3").textContent(), /down.*off the ring/);
    assert.match(await page.locator(".stage .unit:has(.leader)").textContent(), /leader.*term [2-9]/);
    assert.match(await node(page, "n1").locator(".pulses .bad").textContent(), /^n3: failed/);
    await assertAccessible(page);
    await page.locator("[data-layer=detectors]").press("Enter");
    await page.waitForSelector(".stage .detector-node");
    await page.getByRole("button", { name: "Whole system" }).press("Enter");
    await page.waitForSelector(".stage .unit");
    const { digest } = await state(page);
    for (const [place, drawn] of [".unit", ".server", ".locker", ".coherence", ".queue-node", ".detector-node"].entries()) {
      await (await layers(page)).nth(place).click();
      await page.waitForSelector(`.stage ${drawn}`);
      assert.equal((await state(page)).digest, digest);
    }
  }));

test("on a phone, an order is edited, sold and shipped @quick", () =>
  withPage({ width: 390, height: 844 }, async (page) => {
    await load(page);
    await node(page, "c1").click();
    await pressEntry(page, "Script…");
    const script = page.locator("textarea.script");
    await script.fill((await script.inputValue()).replaceAll("book", "cup"));
    await script.press("Enter");
    await seek(page, 2);
    assert.match(await page.locator(".order-status").textContent(), /cup, price 7 · shipped/);
    await showTab(page, "Shop");
    await page.locator(".books .plain").first().click();
    assert.match(await page.locator(".trail").innerText(), /shipped.*cup.*Parcels\s*1/s);
  }));

test("an order shows where its time went, and what it waits for", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await load(page);
    const run = "lock book x; ask price book; write below 10; ask send";
    const choices = [{ at: "1s", client: "c1", run }, { at: "1.015s", crash: "n3" }];
    await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify({ lockstep: 1, lab: "system", seed: 3, until: "6s", choices }));
    await seek(page, 2.2);
    await showDetails(page);
    assert.match(await page.locator(".order-status").textContent(), /c1-1.*waits for queue: n3 is down/);
    const times = await page.locator(".stage-heading").allTextContents();
    const [lock, price, , queue, worker] = times.map((text) => Number(/([\d.]+) ms/.exec(text)?.[1] ?? 0));
    assert.ok(lock > price && queue > price && price > 0 && worker === 0, times.join("|"));
    const [ticket, stopped] = [await page.locator(".order-ticket").boundingBox(), await node(page, "n3").boundingBox()];
    assert.ok(ticket.y > stopped.y && ticket.y < stopped.y + stopped.height, "the ticket waits at n3");
  }));
