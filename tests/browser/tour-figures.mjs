// Measures how soon the demo and the tour are drawn over a phone's connection, with nothing in the browser's cache: from
// their addresses, and from the demo's button on the first page. A benchmark, not a test.
// usage: node tour-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// The host sends gzip. An address has to download the first chunk, the viewer and five labs.
//
// Row `tour-figures.mjs` of `measurements`: At 4 Mbit/s and 50 ms per request, the demo is drawn
// 1.8 s after a tap on its button on the first page (target: 3 s). By its address, the tour takes
// as long as the demo.

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 5;
// 4 Mbit/s down, 1 up, and 50 ms for each request.
const CONNECTION = { offline: false, latency: 50, downloadThroughput: 4e6 / 8, uploadThroughput: 1e6 / 8 };

const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags });

// In the page: the time at which the system's picture is there, in milliseconds since the visit began.
async function drawn() {
  while (!document.querySelector(".told .system")) await new Promise(requestAnimationFrame);
  return performance.now();
}

const visit = (fragment) => async (page) => {
  await page.goto(url + fragment, { waitUntil: "commit" });
  return page.evaluate(drawn);
};

const ways = {
  "the tour, from its address": visit("#tour=1"),
  "the demo, from its address": visit("#demo"),
  "the demo, from its button": async (page) => {
    await page.goto(url);
    const pressed = await page.locator('.main-doors [href="#demo"]').evaluate((link) => (link.click(), performance.now()));
    return (await page.evaluate(drawn)) - pressed;
  },
};

for (const [name, way] of Object.entries(ways)) {
  const times = [];
  // The first round lets the host compress its files.
  for (let round = 0; round <= ROUNDS; round += 1) {
    // Chromium would not slow down what a service worker fetches.
    const page = await browser.newPage({ viewport: { width: 390, height: 844 }, serviceWorkers: "block" });
    const session = await page.context().newCDPSession(page);
    await session.send("Network.enable");
    await session.send("Network.emulateNetworkConditions", CONNECTION);
    times.push(await way(page));
    await page.close();
  }
  const median = times.slice(1).sort((one, other) => one - other)[Math.floor(ROUNDS / 2)];
  console.log(`${name}: ${(median / 1000).toFixed(2)} s`);
}
await browser.close();
