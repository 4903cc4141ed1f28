// A story's screen gives the picture one room through all steps, at least as large as web/src/app/view/picture_tests.rs assumes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, settled, show, site, withPage } from "./harness.mjs";
import { STORIES, eachStep, tell } from "./legibility.mjs";
import { IS_ALL } from "./sample.mjs";

// The stories with the longest captions, questions and answers, and with the most buttons.
const LONGEST = ["pbft-fast-read", "pbft-checkpoint", "system-tour-7", "queue-hot-node", "removed-server"];
// The whole demo is too long for the sample. It has a step with the longest link to a chapter, and the two round the first metrics.
const [DEMO_LINK, DEMO_METRICS] = [17, 35];

const ANSWER = "[role=group][aria-label^='Your guess'] .button";

// Calls `visit` at each step of a story.
async function eachSampledStep(page, name, visit) {
  if (IS_ALL || name !== "system-demo") return tell(page, name).then(() => eachStep(page, visit));
  for (const step of [DEMO_LINK, DEMO_METRICS - 1]) {
    await page.evaluate((link) => globalThis.lockstep.open(link), `#story=${name}&step=${step}`);
    await settled(page);
    assert.equal(await page.locator(".charts").count(), 0);
    await visit(step);
  }
  await page.locator(".next").dispatchEvent("click");
  await page.locator(".charts").waitFor();
  await settled(page);
  await visit(DEMO_METRICS);
}

for (const [width, height, least, sample] of [
  [360, 640, [360, 340], [...LONGEST, "commit-blocks", "commit-three-phase-split"]],
  [1280, 720, [1248, 436], [...LONGEST, "commit-blocks", "generals-last-lost", "paxos-duel", "quorums-bug-equal-value-skipped", "who-can-be-elected"]],
  [390, 664, [390, 340], []],
  [750, 340, [360, 340], []],
]) {
  const names = IS_ALL ? STORIES.map(({ name }) => name) : [...sample, "system-demo"];
  test(`at ${width} × ${height} the room keeps its size and Next its place, and no question scrolls`, () =>
    withPage({ width, height, fresh: true }, async (page) => {
      await open(page, { told: true });
      const faults = [];
      for (const name of names) {
        let first;
        const check = async (step) => {
          const { size, hidden, asks } = await page.evaluate((answer) => {
            // At a desk, the lanes of futures take room from the picture. Metrics fill the room, and have a thumbnail in it.
            const room = document.querySelector(".telling:not(:has(> .timeline > .futures-course)) :is(.charts, .room)");
            const { scrollHeight, clientHeight } = document.querySelector(".sheet") ?? document.documentElement;
            const { top } = document.querySelector(".next").getBoundingClientRect();
            const asks = Boolean(document.querySelector(answer));
            return { size: room && [room.clientWidth, room.clientHeight, Math.round(top)], hidden: scrollHeight - clientHeight, asks };
          }, ANSWER);
          first ??= size;
          if (size?.some((px, axis) => px < least[axis] || px !== first[axis])) faults.push(`${name}, ${step}: ${size} after ${first}`);
          if (asks && hidden > 1) faults.push(`${name}, ${step}: ${hidden} px are hidden`);
          return asks;
        };
        await eachSampledStep(page, name, async (step) => {
          if (!(await check(step))) return;
          await page.locator(ANSWER).first().dispatchEvent("click");
          await settled(page);
          await check(`${step}, answered`);
        });
      }
      assert.deepEqual(faults, []);
    }));
}

test("on a phone, a node's menu and the controls stand below the picture, which stays @quick", () =>
  withPage({ width: 390, height: 664, fresh: true, reducedMotion: "no-preference" }, async (page) => {
    await open(page, { told: true, fragment: "#story=first-election&step=3" });
    const box = (part) => page.locator(part).boundingBox();
    const room = await box(".room");
    assert.ok(room.y === 44 && room.height >= 400, JSON.stringify(room));
    const assertBelow = async (part) => {
      assert.ok((await box(part)).y >= room.y + room.height, part);
      assert.deepEqual(await box(".room"), room);
    };
    await page.locator("[data-node=n5]").click();
    await assertBelow(".node-menu");
    await page.getByRole("button", { name: "Clear selection" }).click();
    await show(page, "lanes");
    for (const part of [".course", ".play", ".undo"]) await assertBelow(part);
    await assertAccessible(page);
    await show(page, "speed");
    await page.getByRole("slider", { name: "Speed" }).fill("1");
    await page.getByRole("button", { name: "Speed: 0.5×" }).waitFor();
  }));

test("in a frame of 640 × 480, the picture has half of the height", () =>
  withPage({ width: 640, height: 480, fresh: true }, async (page) => {
    await open(page, { url: `${site.url}?embed`, told: true, fragment: "#story=minority-leader&step=3" });
    await page.locator(".log-table").waitFor();
    const { height } = await page.locator(".room").boundingBox();
    assert.ok(height >= 240, `${height} px`);
  }));

test("in a phone's frame, the demo keeps its picture below the button that opens it", () =>
  withPage({ width: 390, height: 664, fresh: true }, async (page) => {
    await open(page, { url: `${site.url}?embed`, told: true, fragment: "#demo" });
    await page.getByRole("button", { name: "Open in Lockstep" }).waitFor();
    const { height } = await page.locator(".room").boundingBox();
    assert.ok(height >= 332, `${height} px`);
  }));
