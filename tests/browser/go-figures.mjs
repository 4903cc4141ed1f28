// Measures the test of Go programs in the page, from opening the file. This is a benchmark, not a test.
// usage: node go-figures.mjs ADDRESS-OF-THE-PAGE FILE.wasm…
//
// Memory is the peak of the page's process, with its web workers. It includes the page, the
// compiled code and up to 128 MB of keyframes. The programs are the public solutions of MIT 6.5840
// in docs/figures.md, from 2021 to 2026, and are not in the repository. They build unedited. The
// results were measured once. The round made two runs at a time.
//
// Row `go-figures.mjs` of `measurements`: One round of a Go Raft of about median speed takes 459 MB
// in the page (target: 500 MB). The round's target is 60 s.
// Row `go-figures.mjs` of `measurements`: On the slow machine, the page finds each of nine bugs in
// a Go Raft after 6 to 24 s (target: 120 s). It takes 463 MB or more until then.
// Row `go-figures.mjs` of `measurements`: In a single trial, the public Go solutions that fail did
// so within the seeds 0 to 49. Each of their 11 failed runs led to a wrong line (model-labelled).

import { readFileSync } from "node:fs";
import { chromium } from "playwright-core";

const [, , url, ...files] = process.argv;
/** One round of a Raft's parts. */
const RUNS = 37;
const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];

/**
 * Returns the greatest resident memory that a page's process has had, with its web workers. It needs Linux.
 * @param {import("playwright-core").Browser} browser
 */
async function peakMegabytes(browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const states = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => readFileSync(`/proc/${id}/status`, "utf8"));
  return Math.round(Math.max(...states.map((state) => Number(/VmHWM:\s+(\d+)/.exec(state)?.[1]))) / 1024);
}

for (const file of files) {
  const browser = await chromium.launch({ executablePath: process.env.LOCKSTEP_CHROMIUM ?? "/usr/bin/chromium", args: flags });
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.goto(`${url}#go`);
  await page.locator(".go-drop input").setInputFiles(file);
  const start = Date.now();
  /** @param {number} runs */
  const outcome = (runs) => {
    const progress = document.querySelector(".code-head > label")?.textContent ?? "";
    const failure = document.querySelector(".test-banner, .trouble, .go-drop [role=alert]")?.textContent;
    return failure || (Number(/\d+/.exec(progress)) >= runs && progress);
  };
  const result = await (await page.waitForFunction(outcome, RUNS, { timeout: 0, polling: 200 })).jsonValue();
  console.log(`${file}: ${((Date.now() - start) / 1000).toFixed(1)} s, ${await peakMegabytes(browser)} MB: ${result}`);
  await browser.close();
}
