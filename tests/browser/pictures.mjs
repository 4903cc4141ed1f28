// Retakes the README's pictures and the link preview: `cargo xtask pictures` builds the page and runs this.

import { mkdir, readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { open, seek, waitFor, withPage } from "./harness.mjs";

const FOLDER = new URL("../../docs/pictures/", import.meta.url);
const GALLERY = new URL("../../core/src/labs/raft/stories/", import.meta.url);

// So that letters stay sharp on screens with many pixels, while a picture has 100 KB at most.
const SCALE = 1.5;
const QUALITY = 50;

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
  },
  // A server that comes back disturbs the others, but not with PreVote: one seed, one switch.
  compared: {
    window: { width: 1180, height: 900 },
    async show(page) {
      await open(page);
      await openFile(page, "disruptive-server");
      await seek(page, 2.6);
      await page.getByRole("toolbar").getByRole("button", { name: "Settings" }).click();
      await page.getByRole("button", { name: "PreVote: Compare with “on”", exact: true }).click();
      await page.locator(".difference").waitFor();
    },
    part: ".timeline",
  },
};

// Playwright itself writes PNG and JPEG only.
async function take(page, part, name) {
  const { x, y, width, height } = await page.locator(part).boundingBox();
  const browser = await page.context().newCDPSession(page);
  const clip = { x, y, width, height, scale: SCALE };
  const { data } = await browser.send("Page.captureScreenshot", { format: "webp", quality: QUALITY, clip });
  const picture = Buffer.from(data, "base64");
  await mkdir(FOLDER, { recursive: true });
  await writeFile(new URL(`${name}.webp`, FOLDER), picture);
  console.log(`docs/pictures/${name}.webp: ${picture.length} bytes`);
}

for (const [name, { window, show, part = "body" }] of Object.entries(PICTURES)) {
  for (const theme of ["light", "dark"]) {
    test(`${name}, ${theme}`, () =>
      withPage({ ...window, theme, reducedMotion: "reduce" }, async (page) => {
        await show(page);
        await take(page, part, `${name}-${theme}`);
      }));
  }
}

// What chats and slides show for a link to the page (index.html), of the size that they ask for. Not all of them read WebP.
test("preview", () =>
  withPage({ ...PICTURES.story.window, width: 1200, height: 630, reducedMotion: "reduce" }, async (page) => {
    await PICTURES.story.show(page);
    const path = "web/preview.jpeg";
    const picture = await page.screenshot({ path, type: "jpeg", quality: 60 });
    console.log(`${path}: ${picture.length} bytes`);
  }));
