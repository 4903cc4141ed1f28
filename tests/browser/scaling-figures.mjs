// Measures how the page's cost grows with the length of a run: the scenarios of tests/scaling, at 300 and 3,000 simulated
// seconds. For each task it prints the main thread's CPU time, which other programs on the machine do not lengthen, and at
// the end the memory: WebAssembly's, which never shrinks, plus the JavaScript heap. A benchmark, not a test.
// usage: node scaling-figures.mjs ADDRESS-OF-THE-PAGE [LAB,LAB,…|all] [SHORT-RUN-IN-SECONDS] [PATH-OF-CHROMIUM]
//
// The results were measured once.
//
// Row `scaling-figures.mjs` of `measurements`: For a run of 3,000 s, the page takes 1.9 to 5.0 s to
// open it at its end, 8.7 to 18.6 s for its metrics, and 7.5 to 12.3 s for a search. Tabs, seeking
// and playing take at most 2.9 times as long as at 300 s (target: 13).
// Row `scaling-figures.mjs` of `measurements`: Opening a run of 3,000 s, relative to one of 300 s
// (target: 13): `raft` 4.9, `locks` 9.2, `cache` 8.8, `queue` 8.3, `detectors` 6.1.
// Row `scaling-figures.mjs` of `measurements`: Metrics of a run of 3,000 s, relative to one of
// 300 s (target: 13): `raft` 13.6, `locks` 15.0, `queue` 11.4, `detectors` 8.1. `cache` is the
// worst.
// Row `scaling-figures.mjs` of `measurements`: A search in a run of 3,000 s, relative to one of
// 300 s (target: 13): `raft` 13.0, `locks` 11.9, `cache` 10.1, `queue` 15.0, `detectors` 12.5.
// Row `scaling-figures.mjs` of `measurements`: The page's memory for a run of 3,000 s (target:
// 400 MB): `raft` 152 MB, `locks` 352 MB, `cache` 329 MB, `queue` 238 MB, `detectors` 30 MB.

import { readdir, readFile } from "node:fs/promises";
import { chromium } from "playwright-core";

const [, , url, chosen = "all", short_s = "300", executablePath = "/usr/bin/chromium"] = process.argv;
const FOLDER = new URL("../scaling/", import.meta.url);
const MAX_RATIO = 13;
const MAX_MEMORY_MB = 400;
const FRAMES = 60;
const SEEKS = 10;
const TIMEOUT_MS = 1_200_000;

async function seek(page, seconds) {
  await page.evaluate((time) => globalThis.lockstep.seek(time), seconds);
  await page.waitForFunction(() => !globalThis.lockstep.state().travelling, undefined, { polling: 200 });
}

// Plays a fixed number of frames from the cursor on.
const play = (page) =>
  page.evaluate(async (frames) => {
    globalThis.lockstep.play();
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
    globalThis.lockstep.pause();
  }, FRAMES);

// The tasks, in order. Each begins where the one before has left the page.
const tasks = {
  "open at the end": (page, end_s) => seek(page, end_s),
  metrics: (page) => page.keyboard.press("%"),
  "every tab": async (page) => {
    await page.keyboard.press("%");
    for (const tab of await page.getByRole("tab").all()) {
      await tab.click();
      await page.locator(".panel-sections button").last().click();
    }
    await page.getByRole("tab").first().click();
  },
  "search backwards": async (page) => {
    // No check fails, so the search reads the whole run.
    await page.getByRole("button", { name: "Speed:" }).click();
    await page.getByLabel("Step to").selectOption({ label: "check failure" });
    await page.locator(".step-to button").first().click();
  },
  [`${SEEKS} seeks`]: async (page, end_s) => {
    for (let nth = 1; nth <= SEEKS; nth += 1) await seek(page, (end_s * nth) / (SEEKS + 0.5));
  },
  [`${FRAMES} frames`]: play,
  [`${FRAMES} frames as a story`]: async (page) => {
    await page.getByRole("button", { name: "Lab:" }).click();
    await page.getByRole("button", { name: "Show as a story" }).click();
    await page.waitForSelector(".story-bar");
    await play(page);
  },
};

async function metric(devtools, name) {
  const { metrics } = await devtools.send("Performance.getMetrics");
  return metrics.find((one) => one.name === name).value;
}

// Waits until the page has finished the work that it does in slices, and returns the CPU time so far, in seconds.
async function idle(page, devtools) {
  for (let before_s = -1; ; ) {
    const now_s = await metric(devtools, "ThreadTime");
    if (now_s - before_s < 0.01) return now_s;
    before_s = now_s;
    await page.waitForTimeout(500);
  }
}

// In the page, before it starts: chooses the laboratory, and catches the memory of the program as it is loaded.
function prepare() {
  Object.assign(globalThis.localStorage, { "lockstep/view": "laboratory", "lockstep/details": "open", "lockstep/lanes": "open" });
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const loaded = await instantiate(...given);
      globalThis.wasmMemory ??= (loaded.instance ?? loaded).exports.memory;
      return loaded;
    };
  }
}

async function memoryMb(page, devtools) {
  const wasm_bytes = await page.evaluate(() => globalThis.wasmMemory.buffer.byteLength);
  return (wasm_bytes + (await metric(devtools, "JSHeapUsedSize"))) / 1e6;
}

// Does all tasks on a run in a fresh page. Returns the CPU time of each, and the memory.
async function measure(browser, scenario, end_s) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  page.setDefaultTimeout(TIMEOUT_MS);
  page.on("pageerror", (error) => process.stderr.write(`${error}\n`));
  await page.addInitScript(prepare);
  await page.goto(url);
  await page.waitForFunction(() => globalThis.lockstep);
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify({ ...scenario, until: `${end_s}s` }));
  await page.waitForFunction(() => globalThis.lockstep.state().origin === "file");
  await page.evaluate(() => globalThis.lockstep.pause());
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const times_s = [];
  let before_s = await idle(page, devtools);
  for (const task of Object.values(tasks)) {
    await task(page, end_s);
    const after_s = await idle(page, devtools);
    times_s.push(after_s - before_s);
    before_s = after_s;
  }
  const memory_mb = await memoryMb(page, devtools);
  await page.close();
  return { times_s, memory_mb };
}

function print(lab, what, cells, isMissed) {
  const row = cells.map((cell) => cell.padStart(10)).join("");
  process.stdout.write(`${lab.padEnd(11)}${what.padEnd(22)}${row}${isMissed ? "  over the target" : ""}\n`);
}

const labs = chosen === "all" ? (await readdir(FOLDER)).map((name) => name.replace(".json", "")) : chosen.split(",");
const lengths_s = [Number(short_s), 10 * Number(short_s)];
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"], headless: true });
print("", "", [...lengths_s.map((length_s) => `${length_s} s`), "ratio"], false);
for (const lab of labs) {
  const scenario = JSON.parse(await readFile(new URL(`${lab}.json`, FOLDER), "utf8"));
  const short = await measure(browser, scenario, lengths_s[0]);
  const long = await measure(browser, scenario, lengths_s[1]);
  Object.keys(tasks).forEach((task, nth) => {
    const times_s = [short.times_s[nth], long.times_s[nth]];
    const ratio = times_s[1] / times_s[0];
    print(lab, task, [...times_s.map((time_s) => `${time_s.toFixed(2)} s`), ratio.toFixed(1)], ratio > MAX_RATIO);
  });
  print(lab, "memory", [short, long].map((run) => `${run.memory_mb.toFixed(0)} MB`), long.memory_mb >= MAX_MEMORY_MB);
}
await browser.close();
