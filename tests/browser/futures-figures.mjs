// Measures how soon the page says when a story's run was decided: from the question, with no worker there yet, to the first
// curve with its jump, and to the last of its futures; and the longest frame meanwhile. A benchmark, not a test.
// Chromium's own throttle leaves workers alone, so a slower processor is a browser that is stopped for most of the time.
// usage: node futures-figures.mjs ADDRESS-OF-THE-PAGE [TIMES-SLOWER] [PATH-OF-CHROMIUM]
//
// Row `futures-figures.mjs` of `measurements`: In six stories, all futures of the first curve
// finish in 0.25 to 1.35 s, and the longest frame meanwhile takes 26 to 80 ms. The first curve's
// target is 1 s.
// Row `futures-figures.mjs` of `measurements`: On a processor that is four times slower, the first
// curve of futures shows after 1.1 to 2.5 s (target: 3 s). All its futures finish in 1.5 to 4.6 s,
// and the longest frame takes 230 to 430 ms.

import { readFile } from "node:fs/promises";
import { chromium } from "playwright-core";

const [, , url, slower = "1", executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 3;
const SLICE_MS = 4;
const stories = [
  "labs/locks/stories/lock-near-miss",
  "labs/queue/stories/queue-twice-by-chance",
  "labs/detectors/stories/detector-unlucky-heartbeats",
  "labs/raft/stories/write-just-too-late",
  "labs/raft/stories/write-in-the-minority",
  "labs/raft/stories/fatal-restart",
];

const server = await chromium.launchServer({ executablePath, host: "127.0.0.1", args: ["--no-sandbox", "--disable-gpu"] });
const browser = await chromium.connect(server.wsEndpoint());

async function slowly(work) {
  const signal = (name) => process.kill(-server.process().pid, name);
  let slice = 0;
  const timer = setInterval(() => signal(slice++ % Number(slower) === 0 ? "SIGCONT" : "SIGSTOP"), SLICE_MS);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    signal("SIGCONT");
  }
}

// In the page: goes to the question, which is the last step but one, and wants the answer at once.
async function ask() {
  const begun = performance.now();
  let [last, longest] = [begun, 0];
  const until = async (part, isThere = true) => {
    while (Boolean(document.querySelector(part)) !== isThere) {
      await new Promise(requestAnimationFrame);
      [last, longest] = [performance.now(), Math.max(longest, performance.now() - last)];
    }
    return last - begun;
  };
  [...document.querySelectorAll(".lesson-steps li > button")].at(-2).click();
  await until(".tap-time");
  document.querySelector(".next").click();
  return [await until(".decisive"), await until(".counting", false), longest];
}

process.stdout.write(`${"medians, in ms".padEnd(30)}    jump     all   frame\n`);
for (const story of stories) {
  const text = await readFile(new URL(`../../core/${story}.json`, import.meta.url), "utf8");
  const rounds = [];
  while (rounds.length < ROUNDS) {
    const page = await browser.newPage({ serviceWorkers: "block" });
    await page.goto(url);
    await page.waitForFunction(() => globalThis.lockstep);
    await page.evaluate((text) => globalThis.lockstep.open(text), text);
    await page.waitForSelector(".lesson-steps");
    rounds.push(await slowly(() => page.evaluate(ask)));
    await page.close();
  }
  const median = (nth) => rounds.map((round) => round[nth]).sort((one, other) => one - other)[ROUNDS >> 1];
  const figures = [0, 1, 2].map((nth) => median(nth).toFixed(0).padStart(8));
  process.stdout.write(`${story.split("/").pop().padEnd(30)}${figures.join("")}\n`);
}
await server.close();
