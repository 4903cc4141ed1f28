// Five seconds of a run as a film, made by the page: web/src/tools/film, web/film.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { test } from "node:test";
import { ALL_FORMATS, BufferSource, Input } from "mediabunny";
import { decode, decodeFrames } from "modern-gif";
import { assertAccessible, open, seek, shoot, state, withPage } from "./harness.mjs";
import { variants } from "./sample.mjs";

// Asks for a film of the first two seconds of a run in which the text above the stage changes its height.
async function ask(page) {
  await open(page, { fragment: "#story=minority-leader" });
  await seek(page, 0.5);
  await page.keyboard.press("s");
  await page.getByRole("button", { name: /^(Export|Ekspor) video…$/ }).click();
  for (const [nth, second] of ["0", "2"].entries()) await page.locator("dialog [inputmode=decimal]").nth(nth).fill(second);
}

// Records the `viewBox` of the stage in each picture, and flattens the stage after `count` of them. Returns the handle of a function
// that ends the recording and returns it.
const watchPictures = (page, count) =>
  page.evaluateHandle((count) => {
    const [boxes, { prototype }] = [[], CanvasRenderingContext2D];
    const { drawImage } = prototype;
    let flat;
    prototype.drawImage = function (image, ...place) {
      if (image instanceof HTMLImageElement && boxes.push(document.querySelector(".stage").getAttribute("viewBox")) === count) {
        flat = document.querySelector(".room").animate({ minHeight: "300px", maxHeight: "300px" }, { fill: "forwards" });
      }
      return drawImage.call(this, image, ...place);
    };
    return () => {
      prototype.drawImage = drawImage;
      flat.cancel();
      return boxes;
    };
  }, count);

// Makes a film, and returns its file. The drawing must hold still while the text around it changes. After `count` pictures, the
// stage changes its shape all the same, and the film has to fit it in.
async function make(page, button, count) {
  const stopWatching = await watchPictures(page, count);
  const coming = page.waitForEvent("download", { timeout: 120_000 });
  await page.getByRole("button", { name: button }).click();
  await page.locator("progress").waitFor();
  await shoot(page, "film-progress");
  const download = await coming;
  await page.locator("progress").waitFor({ state: "detached" });
  const boxes = await stopWatching.evaluate((stop) => stop());
  assert.equal(new Set(boxes.slice(0, count)).size, 1, "the drawing holds still");
  assert.ok(new Set(boxes).size > 1, "the shape has changed");
  assert.equal(await page.locator(".room").evaluate((room) => room.getAnimations().length), 0, "the room is free again");
  assert.equal((await state(page)).time_us, 500_000, "the run is where it was");
  return { name: basename(download.suggestedFilename()), bytes: await readFile(await download.path()) };
}

function isOpaque({ data }) {
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}

for (const [theme, language, button] of variants([["dark", "id", "Buat GIF"]], [["light", "en", "Make a GIF"]])) {
  test(`a GIF shows five seconds of the stage: ${theme}, ${language}`, () =>
    withPage({ theme, language }, async (page) => {
      await ask(page);
      await assertAccessible(page, "dialog");
      await shoot(page, `film-${theme}`);
      const { name, bytes } = await make(page, button, 45);
      assert.match(name, /^lockstep-\d+\.gif$/);
      const gif = decode(bytes);
      const length_ms = gif.frames.reduce((sum, { delay }) => sum + delay, 0);
      assert.deepEqual([gif.width, gif.frames.length, length_ms], [720, 50, 5000]);
      assert.ok(bytes.length < 1_000_000, `${bytes.length} bytes`);
      const frames = await decodeFrames(bytes);
      assert.ok(frames.every(isOpaque), "a picture has holes");
      assert.equal(frames[0].data[0] > 128, theme === "light", "the corner has the colour of the card");
      assert.ok(frames[0].data.some((value, at) => value !== frames[40].data[at]), "nothing moves");
    }));
}

test("where the browser encodes videos, a film can be one", () =>
  withPage({ width: 1920, height: 1080 }, async (page) => {
    await ask(page);
    const { name, bytes } = await make(page, "Make a video", 112);
    const isMp4 = bytes.subarray(4, 8).toString() === "ftyp";
    const isWebM = bytes.readUInt32BE() === 0x1a45dfa3;
    assert.ok(name.endsWith(".mp4") ? isMp4 : isWebM, name);
    const input = new Input({ source: new BufferSource(bytes), formats: ALL_FORMATS });
    assert.equal((await input.getPrimaryVideoTrack()).displayWidth, 960);
    assert.equal(Math.round(await input.computeDuration()), 5);
  }));

test("a film can be stopped @quick", () =>
  withPage({}, async (page) => {
    await ask(page);
    await page.getByRole("button", { name: "Make a GIF" }).click();
    await page.getByRole("button", { name: "Stop", exact: true }).click();
    await page.getByRole("button", { name: "Make a GIF" }).waitFor();
    assert.equal((await state(page)).time_us, 500_000);
  }));
