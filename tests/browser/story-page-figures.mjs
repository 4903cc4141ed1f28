// Measures a story's static page beside its old address, over a slow connection and with an empty cache. The host should send gzip.
// This is a benchmark, not a test.
// usage: node story-page-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// Row `story-page-figures.mjs` of `measurements`: At 1.6 Mbit/s and 150 ms, the `#story=` links of
// `split-vote` and `lock-paused-client` are drawn and live after 5.1 and 6.2 s. Their static pages
// are live after 5.4 and 6.5 s (target: within 1 s of the link).

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const STORIES = ["split-vote", "lock-paused-client", "system-demo"];
const ROUNDS = 3;
const CONNECTION = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 };

const flags = ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags });

/** @param {number[]} figures */
const median = (figures) => figures.toSorted((one, other) => one - other)[Math.floor(figures.length / 2)];

/** Runs in the page. Returns the times of the first picture and of the live one, in seconds since the visit began. */
async function watch() {
  /** @param {string} selector */
  const when = async (selector) => {
    const isShown = (/** @type {Element} */ it) => it.getClientRects().length > 0 && !it.closest("[inert]");
    do await new Promise(requestAnimationFrame);
    while (![...document.querySelectorAll(selector)].some(isShown));
    return performance.now() / 1000;
  };
  return [await when(".stage"), await when("#app .stage")];
}

/**
 * Visits an address without touching the page. Returns the two times, and the megabytes that have come in the end.
 * @param {string} path
 */
async function visit(path) {
  const page = await browser.newPage({ viewport: { width: 390, height: 664 } });
  const session = await page.context().newCDPSession(page);
  let bytes = 0;
  session.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", CONNECTION);
  await page.goto(url + path, { waitUntil: "commit" });
  const times = await page.evaluate(watch);
  await page.waitForFunction(() => globalThis.lockstep);
  await page.waitForFunction(() => performance.getEntriesByType("resource").some(({ name }) => name.includes("judge")));
  await page.waitForTimeout(1000);
  await page.close();
  return [...times, bytes / 1e6];
}

for (const name of STORIES) {
  const paths = [`stories/${name}/`, `#story=${name}`];
  /** @type {number[][][]} */
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) rounds.push([await visit(paths[0]), await visit(paths[1])]);
  paths.forEach((path, nth) => {
    const [picture, live, megabytes] = [0, 1, 2].map((figure) => median(rounds.map((round) => round[nth][figure])).toFixed(2));
    console.log(`${path}: picture after ${picture} s, live after ${live} s, ${megabytes} MB in all`);
  });
}
await browser.close();
