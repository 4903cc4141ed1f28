// Measures the area that flashes more than three times in one second of playback (WCAG 2.3.1). This is a benchmark, not a test.
// It seeks to each frame's time, so a slow machine drops no frame. CSS transitions are off.
// usage: node flash-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const FRAMES = 60;
const load = { every: "50ms" };

/** @type {[string, object, number[]][]} Each run, and its speeds as factors of real time. */
const RUNS = [
  ["Raft, constant elections", { lab: "raft", config: { servers: 5, network: { delay: ["80ms", "200ms"] } } }, [100]],
  ["PBFT under load", { lab: "pbft", config: { load } }, [0.1, 1, 10]],
  ["Quorums under load", { lab: "quorums", config: { load } }, [0.1, 1]],
  ["Raft under load", { lab: "raft", config: { clients: 3, load } }, [1]],
];

/**
 * Returns the greatest share of a field of vision, 341 × 256 pixels, that flashes. It runs in a page, which decodes the frames.
 * @param {string[]} frames PNG files in Base64
 */
async function flashingShare(frames) {
  const [width, height, fieldWidth, fieldHeight] = [1024, 768, 341, 256];
  const canvas = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
  if (!canvas) throw new Error("The browser has no canvas.");
  const linear = Array.from({ length: 256 }, (_, byte) => (byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4));
  // For each pixel: the extremes of its luminance since its last change, that change's direction, and the number of changes.
  const [low, high, direction, changes] = [1, 0, 0, 0].map((start) => new Float32Array(width * height).fill(start));
  for (const frame of frames) {
    canvas.drawImage(await createImageBitmap(await (await fetch(`data:image/png;base64,${frame}`)).blob()), 0, 0);
    const { data } = canvas.getImageData(0, 0, width, height);
    for (let at = 0; at < changes.length; at += 1) {
      const light = 0.2126 * linear[data[4 * at]] + 0.7152 * linear[data[4 * at + 1]] + 0.0722 * linear[data[4 * at + 2]];
      const rises = direction[at] <= 0 && light - low[at] >= 0.1 && low[at] < 0.8;
      const falls = direction[at] >= 0 && high[at] - light >= 0.1 && light < 0.8;
      if (rises || falls) {
        direction[at] = rises ? 1 : -1;
        changes[at] += 1;
      }
      if (rises || falls || light < low[at]) low[at] = light;
      if (rises || falls || light > high[at]) high[at] = light;
    }
  }
  // A flash is two opposing changes. `sums` is a summed-area table of the pixels with more than three flashes.
  const sums = Array.from({ length: height + 1 }, () => new Uint32Array(width + 1));
  let most = 0;
  for (let y = 1; y <= height; y += 1) {
    for (let x = 1; x <= width; x += 1) {
      sums[y][x] = Number(changes[(y - 1) * width + x - 1] > 6) + sums[y - 1][x] + sums[y][x - 1] - sums[y - 1][x - 1];
      const [top, left] = [Math.max(y - fieldHeight, 0), Math.max(x - fieldWidth, 0)];
      most = Math.max(most, sums[y][x] - sums[top][x] - sums[y][left] + sums[top][left]);
    }
  }
  return most / (fieldWidth * fieldHeight);
}

const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags, headless: true });
const page = await browser.newPage({ viewport: { width: 1024, height: 768 }, reducedMotion: "reduce" });
await page.addInitScript(() => void (globalThis.localStorage["lockstep/view"] = "laboratory"));

for (const [name, run, speeds] of RUNS) {
  for (const speed of speeds) {
    await page.goto(url);
    await page.getByRole("switch", { name: "By hand" }).waitFor();
    await page.evaluate((text) => globalThis.lockstep?.open(text), JSON.stringify({ lockstep: 1, seed: 63, until: `${speed + 2}s`, ...run }));
    await page.waitForFunction(() => globalThis.lockstep?.state().seed === "63");
    const frames = [];
    for (let frame = 0; frame < FRAMES; frame += 1) {
      const seconds = 1 + (speed * frame) / FRAMES;
      await page.evaluate((seconds) => globalThis.lockstep?.seek(seconds), seconds);
      await page.waitForFunction((seconds) => Math.abs(Number(globalThis.lockstep?.state().time_us) - seconds * 1e6) < 1e3, seconds);
      frames.push((await page.screenshot()).toString("base64"));
    }
    await page.goto("about:blank");
    console.log(`${name}, speed ${speed}: ${(100 * (await page.evaluate(flashingShare, frames))).toFixed(1)} % (limit: 25 %)`);
  }
}
await browser.close();
