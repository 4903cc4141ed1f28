// The dashboard: charts of a run over the time that the timeline shows, and the way from them to a moment.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, choose, chooseScenario, open, seek, shoot, state, waitFor, withPage } from "./harness.mjs";

// The run of a leader that crashes, up to 3.2 s, with its charts.
async function measured(page) {
  await open(page);
  await chooseScenario(page, "leader-crash");
  await seek(page, 3.2);
  await choose(page, "view", "Metrics");
  await waitFor(page, () => document.querySelectorAll(".chart .plotted").length > 10);
}

const values = (page, name) => page.locator(".chart", { hasText: name }).locator(".values").innerText();

test("a chart for each figure tells the moment's values, and a press on one goes to its time @quick", () =>
  withPage({ height: 720 }, async (page) => {
    await measured(page);
    assert.equal(await values(page, "Elections won"), "2");
    assert.match(await values(page, "Commit latency"), /p50 \d+ ms\s+p95 \d+ ms\s+p99 \d+ ms/);
    const isWhole = () => {
      const charts = document.querySelector(".charts");
      return charts.scrollHeight <= charts.clientHeight;
    };
    assert.ok(await page.evaluate(isWhole), "all charts are seen at once");
    await shoot(page, "metrics");

    // Pointing tells the value there, and marks the time on the lanes, too.
    const plot = await page.locator(".chart", { hasText: "Elections won" }).locator(".plot").boundingBox();
    const [x, y] = [plot.x + plot.width / 8, plot.y + plot.height / 2];
    await page.mouse.move(x, y);
    await waitFor(page, () => document.querySelector(".lanes .pointed text"));
    assert.equal(await values(page, "Elections won"), "1");
    assert.ok((await state(page)).time_us === 3_200_000, "nothing has moved yet");
    await page.mouse.down();
    await page.mouse.move(plot.x + plot.width / 4, y);
    await page.mouse.up();
    await waitFor(page, () => !globalThis.lockstep.state().travelling);
    const { time_us } = await state(page);
    assert.ok(Math.abs(time_us - 1_000_000) < 20_000, `${time_us}`);
  }));

test("charts can be read in both themes, and a key puts the stage back", () =>
  withPage({ theme: "dark", width: 390, height: 844 }, async (page) => {
    await measured(page);
    await assertAccessible(page);
    await shoot(page, "metrics-phone");
    await page.keyboard.press("%");
    await page.waitForSelector(".stage");
    assert.equal(await page.locator(".charts").count(), 0);
  }));
