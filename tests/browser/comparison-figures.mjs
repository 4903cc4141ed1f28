// Measures how soon the comparison of protocols shows its first verdicts and its figures over 100 seeds, from a click
// on its link, with none of its chunks loaded. A benchmark, not a test.
// usage: node comparison-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// Row `comparison-figures.mjs` of `measurements`: A comparison of protocols shows its first
// verdicts after 0.25 s (target: 1 s), and all 100 seeds after 2.9 s.

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 5;

const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags });

// In the page: clicks the link, and returns the milliseconds until the first verdicts and until the last seed.
async function measure(link) {
  const clicked = performance.now();
  const until = async (isThere) => {
    while (!isThere()) await new Promise(requestAnimationFrame);
    return performance.now() - clicked;
  };
  link.click();
  return [
    await until(() => document.querySelector(".write-cost")),
    await until(() => !document.querySelector(".protocols progress")),
  ];
}

const rounds = [];
for (let round = 0; round < ROUNDS; round += 1) {
  // The service worker would fetch the chunks ahead.
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.goto(`${url}#find`, { waitUntil: "networkidle" });
  rounds.push(await page.getByRole("link", { name: "Compare protocols" }).first().evaluate(measure));
  await page.close();
}
for (const [index, name] of ["first verdicts", "100 seeds"].entries()) {
  const median = rounds.map((times) => times[index]).sort((one, other) => one - other)[Math.floor(ROUNDS / 2)];
  console.log(`${name}: ${(median / 1000).toFixed(2)} s`);
}
await browser.close();
