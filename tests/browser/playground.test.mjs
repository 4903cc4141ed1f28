// Each lab opens alive at its address, answers its first key, and fits a phone and a projector.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, settled, shoot, state, waitFor, withPage } from "./harness.mjs";
import { STORIES } from "./legibility.mjs";

// The windows, each with the least room of its picture.
const PHONE = { width: 360, height: 640, least: [360, 400] };
const DESK = { width: 1280, height: 720, least: [1248, 440] };

// Lists the parts that scroll, leave the window or lie over another.
const misfits = (page) =>
  page.evaluate(() => {
    const parts = [...document.querySelectorAll(".bar, .room, .situation, .move-keys > *, .what-if, .transport, .notice")];
    const boxes = parts.map((part) => part.getBoundingClientRect());
    const meet = (one, other) => one.left < other.right - 1 && other.left < one.right - 1 && one.top < other.bottom - 1 && other.top < one.bottom - 1;
    const isMisplaced = (box) => box.right > innerWidth || box.bottom > innerHeight || boxes.some((other) => other !== box && meet(box, other));
    const scrolls = (part) => part.matches(".cramped") || (part.matches(".situation") && part.scrollHeight > part.clientHeight + 1);
    return parts.filter((part, nth) => scrolls(part) || isMisplaced(boxes[nth])).map((part) => part.className || part.textContent);
  });

test("each lab opens at its address, answers its first key, and fits a phone and a desk @quick", () =>
  withPage({ fresh: true, autoplay: true, reducedMotion: "no-preference" }, async (page) => {
    const [keys, headline] = [page.locator(".move-keys > button"), page.locator("#headline")];
    const faults = [];
    const roomIn = async ({ width, height, least }, what) => {
      await page.setViewportSize({ width, height });
      await settled(page);
      const room = await page.locator(".room").boundingBox();
      assert.ok(room.width >= least[0] && room.height >= least[1], `${what}: ${room.width} × ${room.height}`);
      faults.push(...(await misfits(page)).map((part) => `${what} at ${width}: ${part}`));
      await shoot(page, `playground-${what}-${width}`);
      return room;
    };
    await open(page, { fragment: "#lab=raft" });
    await waitFor(page, (from_us) => globalThis.lockstep.state().time_us > from_us, (await state(page)).time_us);
    // From here on, a move has its result at once.
    await page.emulateMedia({ reducedMotion: "reduce" });
    const others = new Set(STORIES.map((story) => story.lab).filter((lab) => lab !== "raft"));
    for (const lab of [...others, "raft"]) {
      await page.evaluate((lab) => (location.hash = `lab=${lab}`), lab);
      await page.getByRole("button", { name: `Lab: ${lab}` }).waitFor();
      const room = await roomIn(PHONE, lab);
      assert.equal(await keys.count(), 3, lab);
      const opening = await headline.innerText();
      await keys.first().click();
      await headline.filter({ hasNotText: opening }).waitFor();
      await waitFor(page, () => !globalThis.lockstep.state().playing);
      assert.deepEqual(await roomIn(PHONE, `${lab}-answered`), room, lab);
      await roomIn(DESK, `${lab}-answered`);
    }
    await roomIn(PHONE, "raft");
    const partition = page.locator("[data-key=partition]");
    const place = await partition.boundingBox();
    await partition.press("Enter");
    assert.deepEqual(await page.locator(".heals:focus").boundingBox(), place, "the key keeps its place and the focus");
    await assertAccessible(page);
    await page.locator("button.unfold").click();
    const lanes = await page.locator(".scrubber:focus").boundingBox();
    assert.ok(lanes.y + lanes.height / 2 < PHONE.height, "the unfolded lanes are in view");
    await page.locator("button.unfold").click();
    await page.setViewportSize(DESK);
    await page.locator("[data-key=write]").click();
    await page.locator(".lesson-steps li", { hasText: "Partition" }).click();
    await page.locator("[aria-current=step]", { hasText: "Partition" }).waitFor();
    await page.getByRole("switch", { name: "Pre-vote" }).click();
    await page.getByRole("button", { name: "Switch back" }).click();
    await page.getByRole("switch", { name: "Pre-vote", checked: false }).waitFor();
    await page.locator(".to-keys").press("Enter");
    await keys.first().and(page.locator(":focus")).waitFor();
    await page.evaluate(() => (location.hash = "lab=none"));
    await page.locator(".notice").waitFor();
    for (const window of [PHONE, DESK]) await roomIn({ ...window, least: [360, 300] }, "notice");
    assert.deepEqual(faults, []);
  }));
