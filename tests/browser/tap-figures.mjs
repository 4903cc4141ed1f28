// Measures the time from a tap, and from its undo, to the end of the frame that shows it. This is a benchmark, not a test.
// usage: node tap-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// It times 20 clicks in a run that is played by hand.
//
// Row `tap-figures.mjs` of `measurements`: By hand in a new Raft run, a tap reaches its frame in a
// median of 43 to 51 ms, and at most 83 ms (target: 100 ms). After 600 s with four busy clients, it
// takes 33 to 63 ms, and at most 84 ms.
// Row `tap-figures.mjs` of `measurements`: By hand in the whole system, a tap reaches its frame in
// a median of 51 ms (target: 100 ms). Undo takes a median of 30 to 63 ms there and in Raft, and at
// most 86 ms.

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const TAPS = 20;

// Each run, and the second from which it is led by hand.
const RUNS = {
  "Raft, new": [{ lab: "raft" }, 0],
  "Raft, after 600 s with four busy clients": [{ lab: "raft", until: "700s", config: { clients: 4, load: { every: "50ms" } } }, 600],
  "The system lab, after 2 s": [{ lab: "system" }, 2],
};

const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags, headless: true });
const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
await page.addInitScript(() => void (globalThis.localStorage["lockstep/view"] = "laboratory"));

// Clicks the first of the selectors that matches, `TAPS` times, and returns the median and the longest time.
async function measure(selectors) {
  const times_ms = [];
  for (let tap = 0; tap < TAPS; tap += 1) {
    const time_ms = await page.evaluate(async (selectors) => {
      const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      await frame();
      const start_ms = performance.now();
      selectors.map((it) => document.querySelector(it)).find(Boolean).dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 1 }));
      do await frame();
      while (globalThis.lockstep.state().travelling);
      return performance.now() - start_ms;
    }, selectors);
    times_ms.push(time_ms);
  }
  times_ms.sort((one, other) => one - other);
  return `median ${times_ms[TAPS / 2].toFixed(0)} ms, longest ${times_ms.at(-1).toFixed(0)} ms`;
}

for (const [name, [run, seconds]] of Object.entries(RUNS)) {
  await page.goto(url);
  await page.getByRole("switch", { name: "By hand" }).waitFor();
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify({ lockstep: 1, seed: 63, ...run }));
  await page.waitForFunction(() => globalThis.lockstep.state().seed === "63");
  await page.evaluate((seconds) => globalThis.lockstep.seek(seconds), seconds);
  await page.waitForFunction((seconds) => globalThis.lockstep.state().time_us === seconds * 1e6, seconds);
  await page.getByRole("switch", { name: "By hand" }).click();
  console.log(`${name}\n  tap: ${await measure([".deliver-all[aria-disabled=false]", ".timer-button"])}`);
  console.log(`  undo: ${await measure([".undo"])}`);
  await page.goto("about:blank");
}
await browser.close();
