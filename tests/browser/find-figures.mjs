// Measures how far down the list of questions the right story ends, in screens of a laptop and of a phone: 1 is the lower edge
// of the first. Where the page has a search, the topic is typed first; an older page has only the list.
// usage: node find-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// Row `find-figures.mjs` of `measurements`: After a topic is typed into the search, the matching
// story ends at most 0.3 screens from the top, for four topics.
// Row `#find` of `measurements`: In a single trial, the first three results had the right story for
// 27 of 30 public questions (target: 27). This holds for each of two sets that were not used for
// tuning. The verdicts are model-labelled.

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;

// A topic, and some words of the question that is about it.
const WANTED = {
  "split vote": "start an election at once",
  deadlock: "Which one is aborted",
  MESI: "keep caches coherent",
  twice: "processed 50 times",
};

const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
for (const [width, height] of [[1280, 720], [390, 844]]) {
  const page = await browser.newPage({ viewport: { width, height }, reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(url);
  await page.waitForFunction(() => globalThis.lockstep);
  await page.getByRole("button", { name: "All stories" }).click();
  await page.locator(".doors").waitFor({ state: "detached" });
  const search = page.getByRole("search").locator("input");
  const screens = [];
  for (const [topic, words] of Object.entries(WANTED)) {
    if (await search.count()) {
      await search.fill(topic);
      await page.locator("mark").first().waitFor();
    }
    const card = await page.locator("main :is(a, button):visible", { hasText: words }).first().boundingBox();
    screens.push(`${topic} ${((card.y + card.height) / height).toFixed(1)}`);
  }
  console.log(`${width} × ${height}: ${screens.join(", ")}`);
  await page.close();
}
await browser.close();
