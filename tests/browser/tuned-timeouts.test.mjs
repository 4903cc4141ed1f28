// Tuned timeouts on the page: the labels of the followers, and the inspector's chart of round trips.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, seek, shoot, state, withPage } from "./harness.mjs";

async function inspect(page, name) {
  await page.locator(`.server[data-node=${name}]`).focus();
  await page.keyboard.press("Enter");
  await page.locator(".inspect-title h3", { hasText: name }).waitFor();
}

test("each tuned timeout is drawn over its round trips @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page, { fragment: "#story=tuned-crash" });
    await seek(page, 0.3);
    await inspect(page, "n1");
    const charts = page.locator(".round-trips svg");
    await page.locator(".round-trips").getByText("of 10").first().waitFor();
    assert.deepEqual([await charts.count(), await charts.locator("line").count()], [4, 0]);
    await page.keyboard.press("Escape");

    await seek(page, 0.99);
    const timeout = Math.floor((await state(page)).state.servers[1].tuned_timeout_us / 1000);
    await page.locator(".server[data-node=n2]").getByText(`follower · ${timeout} ms`).waitFor();
    await inspect(page, "n2");
    await page.locator(".facts div", { hasText: "tuned timeout" }).getByText(`${timeout} ms–`).waitFor();
    assert.equal(await charts.count(), 1);
    const place = (mark, name) => Number.parseFloat(mark.getAttribute(name));
    const line = await charts.locator("line").evaluate(place, "x1");
    const dots = await Promise.all((await charts.locator("circle").all()).map((dot) => dot.evaluate(place, "cx")));
    // By Cantelli's inequality, at most a fifth lie two deviations above the mean.
    assert.ok(dots.length >= 10 && dots.filter((x) => x > line).length <= dots.length / 5, `${dots} against ${line}`);
    await assertAccessible(page);
    await shoot(page, "tuned-timeouts");
  }));
