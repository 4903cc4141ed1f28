// The tour: found on the first page, each part at its own address, continued at the next visit.

import { test } from "node:test";
import { assertAccessible, open, waitFor, withPage } from "./harness.mjs";

const shows = (page, part) => page.locator(".asked", { hasText: `Part ${part}:` }).waitFor();

test("the tour begins on the first page, and goes on where it was left @quick", () =>
  withPage({ language: "en", fresh: true }, async (page) => {
    await open(page, { told: true });
    await page.getByRole("button", { name: "Take the tour" }).click();
    await shows(page, "1");
    await waitFor(page, () => globalThis.location.hash === "#tour=1");

    await open(page, { fragment: "#tour=10", told: true });
    await shows(page, "10");
    await page.locator(".dot").last().click();
    const claim = page.getByRole("button", { name: /Deadlock is prevented/ });
    await claim.waitFor();
    await assertAccessible(page);
    await claim.click();
    await shows(page, "6A");

    await open(page, { told: true });
    await page.getByRole("button", { name: "Continue the tour: part 6A" }).click();
    await shows(page, "6A");
  }));
