// Measures the pictures of all stories, lab by lab: the smallest text on the screen at 1280 × 720, at every step of a story
// and at two moments in the laboratory; and at 1440 × 900 how much of the laboratory's card the picture covers, and how much
// of the room that headline and buttons leave in it. Stories that the page cannot open are left out: it may be an older one.
// usage: node legibility-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// Row `legibility-figures.mjs` of `measurements`: At 1280 × 720, the smallest text in the
// laboratory's pictures has 11.6 px (target: 11 px). At 1440 × 900, a lab's median picture covers
// 75 to 90 % of its card.

import { chromium } from "playwright-core";
import { STORIES, eachMoment, eachStep, measure, openStory } from "./legibility.mjs";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });

// Calls `visit` with each story of a lab open, and returns how many there were.
async function eachStory(lab, viewport, visit) {
  const page = await browser.newPage({ viewport, reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(url);
  await page.waitForFunction(() => globalThis.lockstep);
  let count = 0;
  for (const { name } of STORIES.filter((story) => story.lab === lab)) {
    if (!(await openStory(page, name))) continue;
    await visit(page, name);
    count += 1;
  }
  await page.close();
  return count;
}

const least = (all) => {
  const { px, text, name } = all.reduce((one, other) => (other.px < one.px ? other : one));
  return `${px.toFixed(1)} px (“${text}” in ${name})`;
};

const percent = (shares) => {
  const sorted = shares.map((share) => Math.round(share * 100)).sort((one, other) => one - other);
  return `${sorted[sorted.length >> 1]} % (least ${sorted[0]})`;
};

console.log("| lab | stories | smallest text, laboratory | smallest text, stories | of its card, median | of its room, median |");
console.log("|---|---|---|---|---|---|");
for (const lab of new Set(STORIES.map((story) => story.lab))) {
  const [told, laboratory, large] = [[], [], []];
  const noteText = (page, name, list) => async () => list.push({ name, ...(await measure(page)).smallest });
  const projector = { width: 1280, height: 720 };
  const count = await eachStory(lab, projector, (page, name) => eachStep(page, noteText(page, name, told)));
  if (count === 0) continue;
  await eachStory(lab, projector, (page, name) => eachMoment(page, [0.5, 1], noteText(page, name, laboratory)));
  await eachStory(lab, { width: 1440, height: 900 }, (page) => eachMoment(page, [0.5], async () => large.push(await measure(page))));
  const shares = ["ofCard", "ofRoom"].map((share) => percent(large.map((one) => one[share])));
  console.log(`| ${[lab, count, least(laboratory), least(told), ...shares].join(" | ")} |`);
}
await browser.close();
