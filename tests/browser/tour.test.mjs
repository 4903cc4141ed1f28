// The demo and the tour: found on the first page, each part at its own address, continued at the next visit.

import { test } from "node:test";
import { assertAccessible, open, waitFor, withPage } from "./harness.mjs";

const shows = (page, part) => page.locator(".asked", { hasText: `Part ${part}:` }).waitFor();

test("the demo begins on the first page and leads to the tour, which goes on where it was left @quick", () =>
  withPage({ language: "en", fresh: true }, async (page) => {
    await open(page, { told: true });
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.getByRole("button", { name: "Watch the demo" }).click();
    await waitFor(page, () => globalThis.location.hash === "#demo");
    // It goes on by itself, until a tap stops a machine.
    await page.locator("#sentence", { hasText: "timer runs out first" }).waitFor();
    await page.locator("[data-node=n1]").first().click();
    await page.locator(".asked", { hasText: "You crashed n1" }).waitFor();
    await page.getByRole("button", { name: "Back to the demo" }).click();
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await assertAccessible(page);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.getByRole("button", { name: "An order", exact: true }).click();
    await page.getByRole("button", { name: "More: the five layers" }).click();
    await shows(page, "1");
    await waitFor(page, () => globalThis.location.hash === "#tour=1");

    await open(page, { fragment: "#tour=10", told: true });
    await shows(page, "10");
    await page.locator(".dot").last().click();
    const claim = page.getByRole("button", { name: /No deadlock lasts/ });
    await claim.waitFor();
    await assertAccessible(page);
    await claim.click();
    await shows(page, "6A");

    await open(page, { told: true });
    await page.getByRole("button", { name: "Continue the tour: part 6A" }).click();
    await shows(page, "6A");
  }));
