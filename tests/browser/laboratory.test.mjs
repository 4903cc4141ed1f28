// The laboratory's controls: few are in view, and the others are one click away, in a menu or at a node.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, inEachLab, open, seek, shoot, state, unfold, waitFor, withPage } from "./harness.mjs";

const laptop = { width: 1280, height: 720 };
const phone = { width: 390, height: 844, hasTouch: true };

const button = (page, name) => page.getByRole("button", { name });
const nodeMenu = (page) => page.locator(".node-menu");
const offered = async (page) => (await nodeMenu(page).locator("button").allTextContents()).map((label) => label.slice(0, -1));

// Returns the labels of the visible controls. Nodes and messages, which are part of the picture, do not count.
const controls = (page) =>
  page.evaluate(() => {
    const all = [...document.querySelectorAll("button, select, input, a[href], summary")];
    return all.filter((control) => control.checkVisibility()).map((control) => control.ariaLabel ?? control.textContent);
  });

test("every lab opens with at most 30 controls, and without a fault @quick", () =>
  withPage({ width: 1920, height: 1080 }, async (page) => {
    await open(page);
    const seen = [];
    await inEachLab(page, async (lab) => {
      seen.push(lab);
      const shown = await controls(page);
      assert.ok(shown.length <= 30, `${lab}: ${shown.length}: ${shown}`);
      assert.equal(await page.locator(".marks .fault").count(), 0, `${lab} marks a fault`);
    });
    assert.deepEqual(seen.slice(0, 5), ["Raft", "Paxos", "Commit", "PBFT", "Generals"]);
    assert.ok(seen.includes("System"));
  }));

for (const window of [laptop, phone]) {
  test(`every menu opens inside the window, and Escape closes only the menu: ${window.width}`, () =>
    withPage(window, async (page) => {
      await open(page);
      await page.keyboard.press("2");
      for (const name of ["Lab:", "More", "Inject fault", "Step to", "Zoom and filter"]) {
        await unfold(page, name);
        const { x, y, width, height } = await page.locator(".dropdown-panel").boundingBox();
        assert.ok(x >= 0 && x + width <= window.width && y >= 0 && y + height <= window.height, name);
        await assertAccessible(page, ".dropdown.open");
        await shoot(page, `menu-${name.split(/\W/)[0]}-${window.width}`);
        await page.keyboard.press("Escape");
        await page.locator(".dropdown-panel").waitFor({ state: "detached" });
        assert.equal(await page.evaluate(() => document.activeElement.ariaExpanded), "false", "its button has the focus");
        assert.equal(await page.locator(".server.selected").count(), 1);
      }
      await unfold(page, "More");
      await page.locator(".headline").click({ position: { x: 2, y: 2 } });
      await page.locator(".dropdown-panel").waitFor({ state: "detached" });
    }));

  test(`a node's menu offers what applies to it now: ${window.width}`, () =>
    withPage(window, async (page) => {
      await open(page);
      await seek(page, 1);
      const leader = page.locator(`[data-node=${(await state(page)).state.situation.leader}]`);
      await leader.click();
      await nodeMenu(page).waitFor();
      assert.deepEqual(await offered(page), ["Crash", "Pause", "Time out", "Cut link", "Clock", "Disk", "Make it lie", "Members", "Transfer leadership"]);
      assert.ok(await nodeMenu(page).evaluate((menu) => menu.scrollHeight <= menu.clientHeight), "all buttons fit");
      await nodeMenu(page).getByRole("button", { name: "Crash" }).click();
      await page.locator(".server.down").waitFor();
      assert.equal(await nodeMenu(page).count(), 0);
      await leader.click();
      await nodeMenu(page).waitFor();
      assert.deepEqual(await offered(page), ["Restart", "Cut link", "Clock", "Disk"]);
      await button(page, "Play").click();
      await nodeMenu(page).waitFor({ state: "detached" });
    }));
}

test("all links into a node are cut at once, and Heal is offered while one is cut", () =>
  withPage(laptop, async (page) => {
    await open(page);
    await seek(page, 1);
    assert.equal(await button(page, "Heal").count(), 0);
    await page.locator("[data-node=n3]").click();
    await button(page, "Cut link").click();
    await unfold(page, "All links");
    await button(page, "To n3 only").click();
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length > 0);
    assert.deepEqual((await state(page)).state.cuts, ["n1", "n2", "n4", "n5"].map((from) => [from, "n3"]));
    await page.getByRole("toolbar").getByRole("button", { name: "Heal" }).click();
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 0);
  }));

test("the header names a planted bug, and the checks show failures and a count", () =>
  withPage(laptop, async (page) => {
    await open(page);
    assert.equal(await page.locator(".planted").count(), 0);
    assert.equal(await page.locator(".checks li").count(), 0);
    await page.getByLabel("Scenario").selectOption("old-term-counted");
    await page.locator(".planted").getByText("Planted bug").waitFor();
    await seek(page, (await state(page)).until_us / 1e6);
    const failed = await page.locator(".checks li").count();
    assert.ok(failed > 0);
    assert.match(await page.locator(".check-count").innerText(), new RegExp(`^${failed} fails? · \\d+ hold`));
    await page.getByLabel("Scenario").selectOption("quiz");
    await page.locator(".planted").waitFor({ state: "detached" });
  }));
