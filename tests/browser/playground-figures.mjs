// Measures free play: the time from a tap on a key to the frame that answers it, the frames of its beats, and frames before and after a long idle play.
// This is a benchmark, not a test.
// usage: node playground-figures.mjs ADDRESS-OF-THE-PAGE [MINUTES-OF-IDLE-PLAY] [PATH-OF-CHROMIUM]
//
// Row `playground-figures.mjs` of `measurements`: In free play, a tap on a lab's first button
// reaches its frame in a median of 18 to 21 ms, and at most 35 ms (target: 100 ms). While the move
// plays, the median frame takes 2.2 to 3.0 ms (target: 16 ms).

import { chromium } from "playwright-core";

const [, , url, minutes = "10", executablePath = "/usr/bin/chromium"] = process.argv;
const LABS = "raft locks queue cache detectors system paxos pbft commit quorums broadcast generals".split(" ");
const ROUNDS = 5;
const FRAMES = 300;
const FEW_FRAMES = 10;

const flags = ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags });
const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
const session = await page.context().newCDPSession(page);
await session.send("Performance.enable", { timeDomain: "threadTicks" });

/** @param {number[]} figures */
const median = (figures) => figures.toSorted((one, other) => one - other)[Math.floor(figures.length / 2)];

/** @param {string} lab */
async function openLab(lab) {
  await page.evaluate((lab) => globalThis.lockstep?.open(`#lab=${lab}`), lab);
  await page.getByRole("button", { name: `Lab: ${lab}` }).waitFor();
  await page.waitForTimeout(300);
}

/** Runs in the page. Taps the first key, and returns the time until the end of the next frame. */
async function tap() {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  await frame();
  const start_ms = performance.now();
  document.querySelector(".move-keys > button")?.dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 1 }));
  await frame();
  return performance.now() - start_ms;
}

const busyMs = async () => 1000 * ((await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration")?.value ?? NaN);

/** Lists the main thread's mean CPU time per frame for each few frames, until the move has played. */
async function beatFramesMs() {
  const times_ms = [];
  while (await page.evaluate(() => Boolean(document.querySelector(".beats.under-way")))) times_ms.push(await frameMs(FEW_FRAMES));
  return times_ms;
}

/** Returns the main thread's mean CPU time per frame. */
async function frameMs(frames = FRAMES) {
  const before = await busyMs();
  await page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  }, frames);
  return ((await busyMs()) - before) / frames;
}

await page.goto(`${url}#lab=raft`);
await page.waitForFunction(() => globalThis.lockstep);
for (const lab of LABS) {
  const times_ms = [];
  for (let round = 0; round < ROUNDS; round += 1) times_ms.push(await openLab(lab).then(() => page.evaluate(tap)));
  console.log(`${lab}: a tap takes ${median(times_ms).toFixed(0)} ms in the median, and ${Math.max(...times_ms).toFixed(0)} ms at most`);
  console.log(`${lab}: a frame of its beats takes ${median(await beatFramesMs()).toFixed(1)} ms in the median`);
}

// The run is measured again from its start at the end, because the machine's speed may have changed meanwhile.
await openLab("raft");
await page.waitForTimeout(Number(minutes) * 60_000);
const late = await frameMs();
await page.reload();
await page.waitForFunction(() => globalThis.lockstep);
await openLab("raft");
await frameMs();
console.log(`a frame of Raft: ${(await frameMs()).toFixed(1)} ms at first, ${late.toFixed(1)} ms after ${minutes} minutes`);
await browser.close();
