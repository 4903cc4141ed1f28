// The strip of beats under a finger. web/src/app/features/beats tests what the beats are, and how long they play.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, waitFor, withPage } from "./harness.mjs";

test("on a phone, a move is skipped and one beat is played again, while the picture keeps its place @quick", () =>
  withPage({ width: 390, height: 664, hasTouch: true, fresh: true, autoplay: true, reducedMotion: "no-preference" }, async (page) => {
    await open(page, { fragment: "#lab=paxos" });
    const [stage, chips] = [page.locator(".stage"), page.locator(".beats li > button")];
    const place = await stage.boundingBox();
    await page.locator("[data-key=propose]").tap();
    await page.locator(".track").first().waitFor({ state: "attached" });
    assert.deepEqual(await stage.boundingBox(), place);
    await page.getByRole("button", { name: "Skip", exact: true }).tap();
    await page.locator(".beat-list", { hasText: "chosen" }).waitFor();
    assert.deepEqual(await stage.boundingBox(), place);
    await assertAccessible(page);

    // A finger may land above the chip.
    const chip = await chips.first().boundingBox();
    await page.touchscreen.tap(chip.x + chip.width / 2, chip.y - 9);
    await chips.nth(2).and(page.locator(".to-come")).waitFor();
    await waitFor(page, () => !globalThis.lockstep.state().playing);
    assert.equal(await page.locator(".beats .to-come").count(), 4);
  }));
