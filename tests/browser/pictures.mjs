// Retakes the README's pictures and the link preview: `cargo xtask pictures` builds the page and runs this.

import { mkdir, readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { animate } from "./animation.mjs";
import { choose, open, seek, waitFor, withPage } from "./harness.mjs";

const FOLDER = new URL("../../docs/pictures/", import.meta.url);
const GALLERY = new URL("../../core/src/labs/raft/stories/", import.meta.url);

// So that letters stay sharp on screens with many pixels, while a still picture has 100 KB at most.
const SCALE = 1.5;
const QUALITY = 50;
// How long a moving picture shows each frame, and each sentence, in milliseconds.
const FRAME_MS = 80;
const READING_MS = 3_500;

async function openFile(page, name) {
  const text = await readFile(new URL(`${name}.json`, GALLERY), "utf8");
  await page.evaluate((text) => globalThis.lockstep.open(text), text);
  await waitFor(page, () => !globalThis.lockstep.state().travelling);
}

// Each brings the page to what is to be seen.
const PICTURES = {
  // A leader is cut off, and the others have elected another one.
  story: {
    window: { width: 960, height: 600, fresh: true },
    async show(page) {
      await open(page, { told: true });
      await openFile(page, "minority-leader");
      for (const step of [1, 2]) {
        await page.locator(".next").click();
        await waitFor(page, (nth) => document.querySelectorAll(".dot.past").length === nth, step);
      }
    },
    // The story's first three steps, and the time between two frames, in milliseconds of the run.
    moving: { steps_ms: [810, 876, 1_010], every_ms: 3 },
  },
  // A server that comes back disturbs the others, but not with PreVote: one seed, one switch.
  compared: {
    window: { width: 1180, height: 900 },
    async show(page) {
      await open(page);
      await openFile(page, "disruptive-server");
      await seek(page, 2.6);
      await choose(page, "run", /^Settings/);
      await page.getByRole("button", { name: "PreVote: Compare with “on”", exact: true }).click();
      await page.locator(".difference").waitFor();
    },
    part: ".timeline",
  },
};

// Returns a screenshot of a part, in Base64. Playwright itself writes PNG and JPEG only.
async function capture(page, part, options, scale) {
  const browser = await page.context().newCDPSession(page);
  const clip = { ...(await page.locator(part).boundingBox()), scale };
  return (await browser.send("Page.captureScreenshot", { ...options, clip })).data;
}

const still = async (page, part) => Buffer.from(await capture(page, part, { format: "webp", quality: QUALITY }, SCALE), "base64");

// Goes through the run frame by frame, and rests at each step of its story.
async function film(page, part, { steps_ms, every_ms }) {
  const between = Array.from({ length: (steps_ms.at(-1) - steps_ms[0]) / every_ms }, (_, nth) => steps_ms[0] + nth * every_ms);
  const frames = [];
  for (const time_ms of [...new Set([...steps_ms, ...between])].sort((one, other) => one - other)) {
    const step = steps_ms.indexOf(time_ms);
    if (step >= 0) await page.locator(".dots .dot").nth(step).dispatchEvent("click");
    await seek(page, time_ms / 1_000);
    frames.push({ png: await capture(page, part, { format: "png" }, 1), duration_ms: step >= 0 ? READING_MS : FRAME_MS });
  }
  return animate(page, frames, QUALITY);
}

for (const [name, { window, show, part = "body", moving }] of Object.entries(PICTURES)) {
  for (const theme of ["light", "dark"]) {
    test(`${name}, ${theme}`, () =>
      withPage({ ...window, theme }, async (page) => {
        await show(page);
        const picture = await (moving ? film : still)(page, part, moving);
        await mkdir(FOLDER, { recursive: true });
        await writeFile(new URL(`${name}-${theme}.webp`, FOLDER), picture);
        console.log(`docs/pictures/${name}-${theme}.webp: ${picture.length} bytes`);
      }));
  }
}

// What chats and slides show for a link to the page (index.html), of the size that they ask for. Not all of them read WebP.
test("preview", () =>
  withPage({ ...PICTURES.story.window, width: 1200, height: 630 }, async (page) => {
    await PICTURES.story.show(page);
    const path = "web/preview.jpeg";
    const picture = await page.screenshot({ path, type: "jpeg", quality: 60 });
    console.log(`${path}: ${picture.length} bytes`);
  }));
