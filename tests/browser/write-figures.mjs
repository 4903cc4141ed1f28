// Measures the time from pressing Test to its result, for programs of the Raft store. This is a benchmark, not a test.
// usage: node write-figures.mjs ADDRESS-OF-THE-PAGE FILE.js...
// The environment variable LOCKSTEP_CHROMIUM names another browser than Debian's.
//
// The times of docs/figures.md are for tests/challenges/raft-store/right-handlers.js, measured
// once. `lockstep challenge` with `compiled-engine` should take at most 1.5 times as long as the
// page, and was measured in the development profile on two threads. The interpreter's factor is for
// a Raft of 148 lines, in version 1 of the test.

import { readFile } from "node:fs/promises";
import { chromium } from "playwright-core";

const [, , url, ...files] = process.argv;
const executablePath = process.env.LOCKSTEP_CHROMIUM ?? "/usr/bin/chromium";
const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags, headless: true });

for (const file of files) {
  // A new profile has no earlier failures to try first.
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.goto(`${url}#write=raft-store`);
  await page.locator(".cm-content").press("ControlOrMeta+a");
  await page.keyboard.insertText(await readFile(file, "utf8"));
  const start_ms = performance.now();
  await page.getByRole("button", { name: "Test", exact: true }).click();
  const banner = await page.locator(".test-banner").innerText({ timeout: 600_000 });
  const seconds = ((performance.now() - start_ms) / 1000).toFixed(1);
  console.log(`${file}: ${seconds} s. ${banner.replaceAll(/\s+/g, " ")}`);
  await page.close();
}
await browser.close();
