// Places as people use them: the form, the map, the cost of a leader, and a place's menu.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applySettings,
  assertAccessible,
  choose,
  open,
  seek,
  settled,
  shoot,
  showSettings,
  site,
  state,
  waitFor,
  withPage,
} from "./harness.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const trimmed = async (locator) => (await locator.allTextContents()).map((text) => text.trim());

async function openStory(page, fragment, url) {
  await open(page, { fragment, url, told: true });
  await page.locator(".stage .map").waitFor();
  await waitFor(page, () => !globalThis.lockstep.state().travelling);
  await settled(page);
}

test("an engineer picks three regions and sees what a leader in each costs @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    await showSettings(page);
    await page.locator(".places-form summary").click();
    for (const city of ["Jakarta", "Singapore", "Virginia"]) await button(page, city).click();
    assert.match(await page.locator(".places-form [role=status]").innerText(), /⚠/);
    await page.locator("[name=servers]").fill("3");
    await page.locator("[name=trip-jakarta-singapore]").fill("soon");
    assert.equal(await page.locator(".new-run-form [type=submit]").getAttribute("aria-disabled"), "true");
    await page.locator("[name=trip-jakarta-singapore]").fill("40");
    await assertAccessible(page, "dialog");
    await applySettings(page, "a new run");

    await page.locator(".stage .map").waitFor();
    assert.deepEqual(await trimmed(page.locator(".cost .bar-name")), ["Jakarta", "Singapore", "Virginia"]);
    const totals = (await trimmed(page.locator(".cost .bar-total"))).map((text) => parseInt(text, 10));
    // The round trips to the leader and from there to its nearest follower, plus jitter and local hops.
    [40, 40 + 40, 245 + 237].forEach((least, row) => {
      assert.ok(totals[row] >= least && totals[row] < least * 1.1 + 6, `${totals}`);
    });
    assert.deepEqual(await trimmed(page.locator(".round-trip")), ["40 ms", "245 ms", "237 ms"]);
    await assertAccessible(page);
    await page.locator(".about").getByText("local delay").waitFor();
    await shoot(page, "places-laboratory");

    await choose(page, "view", "Map");
    await page.locator(".stage[data-lab=raft]").waitFor();
    await showSettings(page);
    assert.equal(await page.locator("[name=place-n3]").inputValue(), "virginia");
    assert.equal(await page.locator("[name=trip-jakarta-singapore]").inputValue(), "40");
  }));

test("cloud regions stand on the land, and a drag from a dot cuts no link", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    await showSettings(page);
    await page.locator(".places-form summary").click();
    for (const name of ["Frankfurt", "Oregon"]) {
      await page.locator("[name=new-place]").fill(name);
      await button(page, "Add").click();
    }
    await button(page, "Singapore").click();
    const trips = { "frankfurt-oregon": "142", "frankfurt-singapore": "158", "oregon-singapore": "168" };
    for (const [pair, time] of Object.entries(trips)) await page.locator(`[name=trip-${pair}]`).fill(time);
    await applySettings(page, "a new run");
    await page.locator(".stage .land").waitFor();
    await settled(page);
    await shoot(page, "places-regions");
    const { x, y, width, height } = await page.locator(".place-dot").first().boundingBox();
    const stage = await page.locator(".stage").boundingBox();
    const drag = async (from) => {
      await page.mouse.move(x + width / 2, from);
      await page.mouse.down();
      await page.mouse.move(stage.x + stage.width / 2, from + 120, { steps: 3 });
      const aim = await page.locator(".stage-card").innerText();
      await page.keyboard.press("Escape");
      await page.mouse.up();
      return aim;
    };
    assert.doesNotMatch(await drag(y + height / 2), /Release to partition/);
    assert.match(await drag(y + height / 2 - 16), /Release to partition/);
  }));

test("a place loses power by keyboard and is cut off by touch, in a story on a phone", () =>
  withPage({ width: 390, height: 664, theme: "dark", fresh: true, hasTouch: true }, async (page) => {
    await openStory(page, "#story=far-leader");
    const singapore = page.locator("[data-place=singapore]");
    await singapore.focus();
    await page.keyboard.press("Enter");
    await page.locator(".place-menu :focus").waitFor();
    await assertAccessible(page, ".place-menu");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.locator(".server.down[data-node=n2]").waitFor();
    await page.locator("[data-place=singapore]:focus").waitFor();
    await page.locator("[data-place=virginia]").tap();
    await button(page, "Cut off").tap();
    await page.locator(".cut-off[data-place=virginia]").waitFor();
    await shoot(page, "places-phone");
  }));

test("a student moves a server, and the map follows", () =>
  withPage({ fresh: true }, async (page) => {
    await open(page, { fragment: "#exercise=place-five-servers", told: true });
    await page.getByRole("button", { name: /without/ }).click();
    await button(page, "Move a node…").click();
    await page.locator(".stage [data-node=n2]").click();
    await button(page, "Tokyo").click();
    await button(page, "Make the move").click();
    await page.locator(".stage .place-name", { hasText: "Tokyo" }).waitFor();
    assert.equal(await page.locator(".stage [data-place]").count(), 0, "places offer moves that are not allowed");
    await shoot(page, "places-exercise");
  }));

test("a handout has a map at each step, and gives no cost away before its question", () =>
  withPage({ fresh: true }, async (page) => {
    await openStory(page, "#story=far-leader");
    const paper = await page.evaluateHandle(() => {
      const steps = [];
      const counts = (step) => [".land", ".cost .bar-total", ".leg"].map((part) => step.querySelectorAll(part).length);
      addEventListener("beforeprint", () => steps.push(...[...document.querySelectorAll(".handout .step")].map(counts)), { once: true });
      return steps;
    });
    await page.pdf();
    const steps = await paper.jsonValue();
    assert.ok(steps.every(([land]) => land === 1) && steps[0][1] <= 1, JSON.stringify(steps));
    assert.deepEqual(steps.at(-1), [1, 3, 4]);
  }));

// Last, because a page at another address cannot be shared.
test("an embedded page draws the four legs of a write", () =>
  withPage({ width: 800, height: 600 }, async (page) => {
    await openStory(page, "#story=far-leader", `${site.url}?embed`);
    await seek(page, (await state(page)).until_us / 1e6);
    assert.deepEqual((await trimmed(page.locator(".leg-name"))).map((text) => text[0]), ["1", "2", "3", "4"]);
    assert.ok((await page.locator(".room").boundingBox()).height > 250, "the map has no room");
    await shoot(page, "places-embedded");
  }));
