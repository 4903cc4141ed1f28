// Measures the page with the diagram open: the main thread's work per frame during playback, and per pointer move
// during scrubbing, from the seek to the drawn picture. There are two runs: a long one with four busy clients, and a
// crowded one with a million steps of history and about 300 messages in flight. Counts the thread's own CPU time, which
// other programs on the machine do not inflate. This is a benchmark, not a test: a missed target fails nothing.
// usage: node figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// The long run is at 1,700 s, with all of it in view. A p99 varies by a third between rounds. The
// last row was measured apart, as Chromium's task time per frame at 1280 × 720, in the median of
// five or nine stretches of 30 frames.
//
// Row `figures.mjs` of `measurements`: In a run of 1,700 s with four clients, the median frame
// takes 7.4 ms while it plays, and 6.4 ms with Clients open (p99: 12.0 ms). While scrubbing, it
// takes 7.6 ms (p99: 14.4 ms). The target for a p99 is 16 ms.
// Row `figures.mjs` of `measurements`: With about 300 messages in flight after a million steps, the
// median frame takes 5.9 to 7.3 ms while the run plays (target: 8 ms).
// Row `figures.mjs` of `measurements`: Measured apart from the script, the median frame of
// `rush.json` takes 12 to 15 ms, and of the demo 4 to 13 ms (target: 16 ms). That of
// `load-test.json` at 0.1× takes 14.1 to 16.6 ms.

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const STEPS = 1_000_000;
const LONG_S = 1_700;
const FRAMES = 300;
const SCRUBS = 200;

// Tens of thousands of operations: whatever work grows with the length of a run shows here.
const long = {
  lockstep: 1,
  lab: "raft",
  seed: 3,
  until: "1800s",
  config: { servers: 5, clients: 4, load: { every: "50ms" } },
};

// Slow links and quick heartbeats: what is sent stays on its way for long, and there is much of it.
const crowded = {
  lockstep: 1,
  lab: "raft",
  seed: 3,
  until: "3600s",
  config: {
    servers: 9,
    clients: 2,
    load: { every: "200ms" },
    election_timeout: ["4s", "8s"],
    heartbeat: "30ms",
    network: { delay: ["400ms", "800ms"] },
  },
};

const sorted = (figures) => [...figures].sort((one, other) => one - other);
const quantile = (figures, share) => sorted(figures)[Math.min(figures.length - 1, Math.floor(figures.length * share))];
const print = (what, figures) => {
  const text = [0.5, 0.9, 0.99].map((share) => quantile(figures, share).toFixed(1).padStart(7)).join(" ");
  console.log(`${what.padEnd(44)}${text} ms   (${figures.length})`);
};

const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags, headless: true });
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
page.on("pageerror", (error) => console.log(error));
// A page that nobody has used begins with a story, which has no diagram.
await page.addInitScript(() => void Object.assign(globalThis.localStorage, { "lockstep/view": "laboratory", "lockstep/details": "open", "lockstep/lanes": "open" }));

// What the main thread of the page does between one frame's beginning and the next.
async function traced(work) {
  const session = await browser.newBrowserCDPSession();
  const events = [];
  session.on("Tracing.dataCollected", ({ value }) => events.push(...value));
  const complete = new Promise((resolve) => session.once("Tracing.tracingComplete", resolve));
  const includedCategories = ["toplevel", "devtools.timeline", "blink.user_timing"];
  await session.send("Tracing.start", { traceConfig: { includedCategories }, transferMode: "ReportEvents" });
  await work();
  await session.send("Tracing.end");
  await complete;
  // The script marks where a frame begins.
  const marks = events.filter(({ name, cat }) => name === "frame" && cat.includes("user_timing"));
  const starts = marks.map(({ ts }) => ts).sort((one, other) => one - other);
  const { pid: process, tid: thread } = marks[0];
  const tasks = events.filter(({ name, pid, tid, dur }) => name.endsWith("RunTask") && dur && pid === process && tid === thread);
  const work_ms = new Array(starts.length).fill(0);
  let frame = 0;
  for (const { ts, dur, tdur } of tasks.sort((one, other) => one.ts - other.ts)) {
    while (frame + 1 < starts.length && starts[frame + 1] < ts + dur) frame += 1;
    work_ms[frame] += (tdur ?? dur) / 1000;
  }
  return work_ms.slice(1, -1);
}

const settled = () => page.waitForFunction(() => !globalThis.lockstep.state().travelling, undefined, { timeout: 600_000 });

async function seek(seconds) {
  await page.evaluate((time) => globalThis.lockstep.seek(time), seconds);
  await settled();
}

// Opens a run in a fresh page.
async function open(scenario) {
  await page.goto(url);
  await page.waitForFunction(() => globalThis.lockstep);
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(scenario));
  await page.waitForFunction(() => globalThis.lockstep.state().origin === "file");
}

// Says how large the run is by now, and gives the time that it has come to, in seconds.
async function describe() {
  const { steps, state, edge_us } = await page.evaluate(() => globalThis.lockstep.state());
  console.log(`${steps} steps in ${Math.round(edge_us / 1e6)} s, ${state.messages.length} messages on their way`);
  return edge_us / 1e6;
}

async function play(speed) {
  return traced(() =>
    page.evaluate(
      async ([frames, speed]) => {
        globalThis.lockstep.speed(speed);
        globalThis.lockstep.play();
        for (let n = 0; n < frames; n += 1) {
          await new Promise(requestAnimationFrame);
          performance.mark("frame");
        }
        globalThis.lockstep.pause();
      },
      [FRAMES, speed],
    ),
  );
}

// Moves the pointer back and forth over the lanes, once a frame.
async function scrub() {
  return traced(() =>
    page.evaluate(async (count) => {
      const line = document.querySelector(".scrubber");
      const { left, top, width } = line.getBoundingClientRect();
      const fire = (type, share) =>
        line.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerId: 1, buttons: 1, clientX: left + width * share, clientY: top + 6 }));
      line.setPointerCapture = () => {};
      fire("pointerdown", 0.5);
      for (let n = 0; n < count; n += 1) {
        await new Promise(requestAnimationFrame);
        performance.mark("frame");
        fire("pointermove", 0.5 + 0.49 * Math.sin(n * 1.7));
      }
      fire("pointerup", 0.5);
    }, SCRUBS),
  );
}

console.log(`${"".padEnd(44)} median     p90     p99`);
await open(long);
await seek(LONG_S);
await describe();
print("playing at 1×, the whole run in view", await play(1));
print("scrubbing over the whole run", await scrub());
await seek(LONG_S);
await page.locator("#tab-results").click();
await page.locator("#section-clients").click();
print("playing at 1×, with the list of operations", await play(1));

async function toggleHeartbeats() {
  await page.getByRole("button", { name: "Zoom and filter" }).click();
  await page.getByRole("button", { name: "heartbeats" }).click();
  await page.keyboard.press("Escape");
}

await open(crowded);
await seek(60);
const rate = (await page.evaluate(() => globalThis.lockstep.state().steps)) / 60;
await seek((STEPS / rate) * 1.01);
const edge_s = await describe();
print("playing at 0.1×, the whole run in view", await play(0.1));
print("scrubbing over the whole run", await scrub());
await seek(edge_s);
await toggleHeartbeats();
while (await page.locator(".lanes .density").count()) {
  await page.keyboard.press("Shift+ArrowUp");
  // What the window holds is read first.
  await page.waitForTimeout(500);
}
await page.waitForTimeout(1000);
const lines = await page.evaluate(() => [...document.querySelectorAll(".flight")].reduce((sum, path) => sum + path.getAttribute("d").split("M").length - 1, 0));
print(`playing at 0.1×, zoomed, ${lines} lines`, await play(0.1));
print(`playing at 1×, zoomed`, await play(1));
print(`scrubbing, zoomed`, await scrub());
await toggleHeartbeats();
print(`playing at 1×, zoomed, heartbeats folded`, await play(1));
await browser.close();
