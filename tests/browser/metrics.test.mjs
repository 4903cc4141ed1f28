// The metrics: four figures with their charts, the folded groups, and the way from a chart to a moment.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, choose, chooseScenario, open, pressInSettings, seek, shoot, showSettings, state, waitFor, withPage } from "./harness.mjs";
import { findUnreadable } from "./overlaps.mjs";

// The run of a leader that crashes, up to 3.2 s, with its figures.
async function measured(page) {
  await open(page);
  await chooseScenario(page, "leader-crash");
  await seek(page, 3.2);
  await choose(page, "view", "Metrics");
  await waitFor(page, () => document.querySelectorAll(".key-number")[1]?.textContent.trim() === "2");
}

const figure = (page, name) => page.locator(".key-figure", { hasText: name });
const isWhole = () => {
  const charts = document.querySelector(".charts");
  return charts.scrollHeight <= charts.clientHeight;
};

async function assertAt(page, expected_us) {
  await waitFor(page, () => !globalThis.lockstep.state().travelling);
  const { time_us } = await state(page);
  assert.ok(Math.abs(time_us - expected_us) < 20_000, `${time_us}`);
}

test("four figures tell the moment's values, and a press or a key on a chart goes to its time @quick", () =>
  withPage({ height: 720 }, async (page) => {
    await measured(page);
    assert.match(await figure(page, "Commit latency").locator(".key-number").innerText(), /^\d+ ms$/);
    assert.equal(await page.locator(".plot").count(), 4);
    assert.ok(await page.evaluate(isWhole), "all figures are seen at once");
    assert.deepEqual(await findUnreadable(page, ".key-area"), []);
    await shoot(page, "metrics");

    // Pointing tells the value there, and marks the time on the lanes, too.
    const elections = figure(page, "Elections won");
    const plot = await elections.locator(".plot").boundingBox();
    const [x, y] = [plot.x + plot.width / 8, plot.y + plot.height / 2];
    await page.mouse.move(x, y);
    await waitFor(page, () => document.querySelector(".lanes .pointed text"));
    assert.equal(await elections.locator(".key-number b").innerText(), "1");
    assert.ok((await state(page)).time_us === 3_200_000, "nothing has moved yet");
    await page.mouse.down();
    await page.mouse.move(plot.x + plot.width / 4, y);
    await page.mouse.up();
    await assertAt(page, 800_000);
    await page.keyboard.press("ArrowRight");
    await assertAt(page, 864_000);
    await page.keyboard.press("End");
    await assertAt(page, 3_200_000);

    await page.locator(".metric-groups button", { hasText: "Raft" }).click();
    const values = await page.locator(".chart", { hasText: "Commit latency" }).locator(".values").innerText();
    assert.match(values, /p50 \d+ ms\s+p95 \d+ ms\s+p99 \d+ ms/);
    assert.ok(await page.evaluate(isWhole), "all charts of the group are seen at once");
    await page.getByRole("button", { name: "Enlarge" }).click();
    await page.waitForSelector(".pane .stage");
  }));

test("a phone lists the figures with one chart open, also in the dark, and a key puts the stage back", () =>
  withPage({ theme: "dark", width: 390, height: 844 }, async (page) => {
    await measured(page);
    await figure(page, "Commit latency").getByRole("button").click();
    assert.equal(await figure(page, "Commit latency").locator(".plot").count(), 1);
    assert.equal(await page.locator(".plot").count(), 1);
    assert.deepEqual(await findUnreadable(page, ".key-area"), []);
    await assertAccessible(page);
    await shoot(page, "metrics-phone");
    await page.keyboard.press("%");
    await page.waitForSelector(".pane .stage");
    assert.equal(await page.locator(".charts").count(), 0);
  }));

test("the queue's load test shows rates, and meets its targets @quick", () =>
  withPage({ height: 720 }, async (page) => {
    await open(page, { fragment: "#lab=queue" });
    await showSettings(page);
    await pressInSettings(page, "Load test");
    await pressInSettings(page, "Apply");
    await seek(page, 1.2);
    assert.equal(await page.locator(".broker .busy-bar").count(), 3);
    await shoot(page, "load-test");
    await page.keyboard.press("Escape");
    await choose(page, "view", "Metrics");
    await waitFor(page, () => document.querySelector("#headline").textContent === "Both targets are met.");
    assert.deepEqual(await findUnreadable(page, ".key-area"), []);
  }));
