// Retakes the pictures of the README and the manual, and the previews of links: `cargo xtask pictures` builds the page and runs this.

import { mkdir, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { animate } from "./animation.mjs";
import { open, seek, settled, site, waitFor, withPage } from "./harness.mjs";
import { STORIES } from "./legibility.mjs";

const FOLDER = new URL("../../docs/pictures/", import.meta.url);

// So that letters stay sharp on screens with many pixels, while a still picture has 100 KB at most.
const SCALE = 1.5;
const QUALITY = 50;
// How long a moving picture shows each frame, in milliseconds.
const FRAME_MS = 80;
// How long it shows its first frame and its last.
const HOLDS_MS = [1_500, 4_000];

// Each brings the page to what is to be seen.
const PICTURES = {
  election: {
    window: { width: 1180, height: 660, font: "noto", fresh: true, autoplay: true },
    async show(page) {
      await open(page, { fragment: "#lab=raft" });
      // After the next heartbeat, the timers lie so far apart that only one server stands.
      await seek(page, 0.26);
    },
    filmedKey: "crash",
  },
  // An order has gone round the stopped leader.
  demo: {
    window: { width: 1180, height: 660, font: "noto", fresh: true },
    themes: ["light"],
    show: (page) => open(page, { fragment: "#demo&step=31", told: true }),
  },
  // Two leaders take a write each, and only the majority's commits it.
  playground: {
    window: { width: 1180, height: 660, font: "noto", fresh: true, autoplay: true },
    themes: ["light"],
    async show(page) {
      await open(page, { fragment: "#lab=raft" });
      for (const key of ["partition", "write", "write"]) {
        await page.locator(`[data-key=${key}]`).click();
        await waitFor(page, () => !globalThis.lockstep.state().playing);
      }
      await page.mouse.move(0, 0);
      await settled(page);
    },
  },
  exercise: {
    window: { width: 1180, height: 660, font: "noto", fresh: true },
    themes: ["light"],
    async show(page) {
      await open(page, { fragment: "#exercise=two-leaders", told: true });
      await page.getByRole("button", { name: "Practise without a number" }).click();
      await page.locator(".stage").waitFor();
    },
  },
  chapter: {
    window: { width: 1180, height: 760, font: "noto", fresh: true },
    themes: ["light"],
    async show(page) {
      await open(page, { told: true });
      await page.goto(`${site.url}learn/election/`);
    },
  },
};

// Returns a screenshot of the page, in Base64. Playwright itself writes PNG and JPEG only.
async function capture(page) {
  const browser = await page.context().newCDPSession(page);
  const clip = { x: 0, y: 0, ...page.viewportSize(), scale: SCALE };
  return (await browser.send("Page.captureScreenshot", { format: "webp", quality: QUALITY, clip })).data;
}

const still = async (page) => Buffer.from(await capture(page), "base64");

// Runs in the page. Replaces the browser's frames by those of `nextFrame`, which tells whether a move still plays.
function takeOverFrames() {
  const { requestAnimationFrame } = globalThis;
  const waiting = [];
  let now_ms = performance.now();
  globalThis.requestAnimationFrame = (draw) => waiting.push(draw);
  globalThis.nextFrame = async (after_ms) => {
    now_ms += after_ms;
    waiting.splice(0).forEach((draw) => draw(now_ms));
    await new Promise((resolve) => setTimeout(resolve));
    return Boolean(document.querySelector(".beats .to-come, .beats [aria-current]"));
  };
  globalThis.releaseFrames = () => {
    globalThis.lockstep.pause();
    globalThis.requestAnimationFrame = requestAnimationFrame;
    waiting.forEach((draw) => draw(now_ms));
  };
}

// Presses a lab's key, and films the move up to its result.
async function film(page, key) {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const clip = { ...(await page.locator("body").boundingBox()), scale: 1 };
  // The harness would wait for frames after each call.
  const browser = await page.context().newCDPSession(page);
  const run = async (expression) => (await browser.send("Runtime.evaluate", { expression, awaitPromise: true })).result.value;
  await run(`(${takeOverFrames})()`);
  const frames = [];
  const shoot = async (duration_ms) => frames.push({ png: (await browser.send("Page.captureScreenshot", { format: "png", clip })).data, duration_ms });
  await shoot(HOLDS_MS[0]);
  await run(`document.querySelector("[data-key=${key}]").dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 1 }))`);
  while (await run(`nextFrame(${FRAME_MS})`)) await shoot(FRAME_MS);
  await shoot(HOLDS_MS[1]);
  await run("releaseFrames()");
  return animate(page, frames, QUALITY);
}

for (const [name, { window, show, filmedKey, themes = ["light", "dark"] }] of Object.entries(PICTURES)) {
  for (const theme of themes) {
    test(`${name}, ${theme}`, () =>
      withPage({ ...window, theme }, async (page) => {
        await show(page);
        const picture = await (filmedKey ? film : still)(page, filmedKey);
        await mkdir(FOLDER, { recursive: true });
        await writeFile(new URL(`${name}-${theme}.webp`, FOLDER), picture);
        console.log(`docs/pictures/${name}-${theme}.webp: ${picture.length} bytes`);
      }));
  }
}

// What chats and slides show for a link to the page (index.html), of the size that they ask for. Not all of them read WebP.
test("preview", () =>
  withPage({ ...PICTURES.demo.window, width: 1200, height: 630 }, async (page) => {
    await open(page, { fragment: "#demo&step=31", told: true });
    const path = "web/preview.jpeg";
    const picture = await page.screenshot({ path, type: "jpeg", quality: 60 });
    console.log(`${path}: ${picture.length} bytes`);
  }));

// The same for the pages of a lab's stories: the lab's picture after its first move.
for (const lab of new Set(STORIES.map((story) => story.lab))) {
  test(`preview of ${lab}`, () =>
    withPage({ ...PICTURES.playground.window, width: 1200, height: 630 }, async (page) => {
      await open(page, { fragment: `#lab=${lab}` });
      await page.locator(".move-keys > button").first().click();
      await waitFor(page, () => !globalThis.lockstep.state().playing);
      await page.mouse.move(0, 0);
      await page.screenshot({ path: `web/previews/${lab}.jpeg`, type: "jpeg", quality: 45 });
    }));
}
