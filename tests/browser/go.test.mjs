// A Go program in the page: its test, its failure beside its code, and the same digest everywhere.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { failingBroadcast } from "../go/support.mjs";
import { browsers, until } from "./drivers.mjs";
import { assertAccessible, open, seek, shoot, site, state, withPage } from "./harness.mjs";

const { folder, failure, digest } = failingBroadcast();

// The longest wait until a program is metered and has run, in milliseconds. WebKit only interprets the code that does so.
const PROGRAM_MS = 180_000;

test("@quick a Go program is tested, and its failure is saved with it", () =>
  withPage({ width: 1280, height: 720, fresh: true }, async (page) => {
    const button = (name) => page.getByRole("button", { name, exact: true });
    await open(page, { fragment: "#go", told: true });
    await page.getByRole("heading", { name: "Test a Go program" }).waitFor();
    await assertAccessible(page);
    const manual = await page.getByRole("link", { name: "Read the manual for Go" }).evaluate(async (link) => (await fetch(link.href)).text());
    assert.match(manual, /<main class="prose">/);
    await page.locator(".go-drop input").setInputFiles(folder.file("broadcast.wasm"));
    await page.locator(".moments").waitFor({ timeout: PROGRAM_MS });
    assert.equal(await page.locator("#headline").innerText(), failure.finding);
    assert.match(await page.locator(".go-source [aria-current]").innerText(), /panic\("seen/);
    await button("Console").click();
    await page.locator(".console").getByText(/^learned a/).first().waitFor();
    await assertAccessible(page);
    await shoot(page, "go-failed");

    // In a low window the moments scroll, and follow the selection.
    await page.setViewportSize({ width: 800, height: 520 });
    await page.locator(".moments li > button").first().click();
    while (!(await button("Next").getAttribute("aria-disabled"))) await button("Next").click();
    const [frame, last] = [await page.locator(".moments").boundingBox(), await page.locator(".moments li.selected").boundingBox()];
    assert.ok(await page.locator(".moments").evaluate((it) => it.scrollTop > 0));
    assert.ok(last.y + Math.min(last.height, frame.height) <= frame.y + frame.height + 1);
    await page.setViewportSize({ width: 1280, height: 720 });

    await seek(page, 0);
    await seek(page, failure.time_us / 1e6);
    assert.equal((await state(page)).digest, digest);
    await button("File").click();
    const [download] = await Promise.all([page.waitForEvent("download"), button("Save the run with its program").click()]);
    await download.saveAs(folder.file(download.suggestedFilename()));
    assert.equal(JSON.parse(folder.lockstep("run broadcast-run.wasm", { status: 1 })).digest, digest);
  }));

// The test above compares the digest in Chromium.
for (const { name, skip, withBrowser } of browsers.filter((it) => it.name !== "Chromium")) {
  test(`in ${name}, a link asks for its program, and then has the native digest`, { skip }, () =>
    withBrowser(async (browser) => {
      await browser.open(site.url + failure.link);
      await until(() => browser.run(() => document.querySelector(".go-request h2")?.textContent === "This run needs its program"));
      const choose = (base64) => {
        const [input, chosen] = [document.querySelector(".go-drop input"), new DataTransfer()];
        chosen.items.add(new File([Uint8Array.from(atob(base64), (it) => it.charCodeAt(0))], "broadcast.wasm"));
        input.files = chosen.files;
        input.dispatchEvent(new Event("change", { bubbles: true }));
      };
      await browser.run(choose, readFileSync(folder.file("broadcast.wasm"), "base64"));
      await until(() => browser.run(() => document.querySelector(".code-pane") !== null), PROGRAM_MS);
      const replayed = () => document.querySelector(".moments") && window.lockstep.state().digest;
      assert.equal(await until(() => browser.run(replayed), PROGRAM_MS), digest);
    }),
  );
}
