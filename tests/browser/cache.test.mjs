// The cache lab as people use it: read and write, choose a line, open the table of transitions, and watch the tokens of MESI
// move along their arrows.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, open, pressEntry, seek, settled, shoot, show, showTab, state, waitFor, withPage } from "./harness.mjs";
import { eachStep, openStory } from "./legibility.mjs";
import { variants } from "./sample.mjs";

// Two caches that share x; then one of them writes it. Every message takes 10 ms.
const upgrade = {
  lockstep: 1,
  lab: "cache",
  seed: 1,
  until: "200ms",
  config: { caches: 3, lines: 2, network: { delay: ["10ms", "10ms"] } },
  choices: [
    { at: "5ms", client: "n1", read: "x" },
    { at: "40ms", client: "n2", read: "x" },
    { at: "80ms", client: "n1", write: ["x", 7] },
  ],
};

// Opens a scenario in the picture with all states.
const load = async (page, scenario = upgrade) => {
  await open(page);
  await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(scenario));
  await page.waitForSelector(".cache-card");
  if (await page.locator(".mesi").count()) await page.getByRole("button", { name: /Transient states|Status peralihan/ }).click();
  await page.waitForSelector(".state-diagram");
};

const card = (page, name) => page.locator(`.cache-card:has([data-node=${name}])`);
const stateOf = (page, name, line) => card(page, name).locator(`[data-line=${line}]`).getAttribute("data-state");
const panel = (page) => page.getByRole("tabpanel");

test("a chosen line paints the lanes, by mouse and by key", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await load(page);
    await seek(page, 0.15);
    const painted = () => page.locator(".scrubber path.stretch.line-m").count();
    assert.ok((await painted()) > 0, "x was modified");
    await page.locator(".home-card [data-line=y]").focus();
    await page.keyboard.press("Enter");
    assert.equal(await page.locator(".home-card [data-line=y]").getAttribute("aria-pressed"), "true");
    assert.equal(await painted(), 0, "y was not");
    await page.locator(".cache-card [data-line=x]").first().click();
    assert.ok((await painted()) > 0);
    await page.locator(".diagram").getByRole("button", { name: "Directory" }).press("Enter");
    assert.equal(await page.locator(".state-diagram .state").count(), 5, "a key switches the diagram, too");
  }));

test("a processor's write and eviction play to their ends, and the headline keeps their reasons @quick", () =>
  withPage({ width: 1440, height: 900, autoplay: true }, async (page) => {
    await load(page, { ...upgrade, choices: [] });
    await seek(page, 0.01);
    await page.locator(".cache-card [data-node=n3]").click({ position: { x: 14, y: 12 } });
    const played = async (name, headline) => {
      await panel(page).getByRole("button", { name }).click();
      await page.locator("#headline", { hasText: headline }).waitFor();
    };
    await played("write x 1", "n3 writes x=1. It has the only copy, which is now Modified.");
    await seek(page, 0.011);
    assert.equal(await stateOf(page, "n3", "x"), "IM_AD");
    await seek(page, 0.1);
    assert.equal(await stateOf(page, "n3", "x"), "M");
    assert.equal(await page.locator("#headline").innerText(), "n3 writes x=1. It has the only copy, which is now Modified.");
    const { state: seen } = await state(page);
    assert.deepEqual(seen.cache.caches[2].copies[0].words, [1]);
    await played("evict x", "n3 evicts x. Its copy was Modified, so it writes it back to memory.");
    await seek(page, 0.101);
    assert.equal(await stateOf(page, "n3", "x"), "MI_A");
  }));

test("what a card has no room for is counted, and one press shows it", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await load(page, { ...upgrade, config: { ...upgrade.config, caches: 8, homes: 4, lines: 20 } });
    const more = page.locator(".home-card .more");
    const shown = await page.locator(".home-card [data-line]").count();
    const counts = await more.evaluateAll((all) => all.map((one) => Number(/\+(\d+) more/.exec(one.textContent)[1])));
    assert.equal(counts.reduce((all, one) => all + one, shown), 20);
    await page.locator(".home-card [data-node=h2]").focus();
    await page.keyboard.press("Enter");
    await panel(page).getByRole("button", { name: "x", exact: true }).waitFor();
    await shoot(page, "cache-many");
  }));

test("the note on a crashed cache has the colour of faults", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await load(page, { ...upgrade, choices: [{ at: "5ms", crash: "n2" }] });
    await seek(page, 0.03);
    const [fill, fault] = await card(page, "n2").locator(".state").evaluate((note) => {
      note.style.color = "var(--fault)";
      const style = getComputedStyle(note);
      return [style.fill, style.color];
    });
    assert.equal(fill, fault);
  }));

test("between a phone and a laptop nothing sticks out", () =>
  withPage({ width: 1280, height: 720, language: "id" }, async (page) => {
    await load(page);
    for (const width of [1440, 1280, 1024, 800]) {
      await page.setViewportSize({ width, height: 720 });
      await settled(page);
      const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(over <= 0, `${width} px: ${over}`);
    }
  }));

for (const [width, height, hasTouch] of variants([[390, 844, true]], [[1440, 900, false]])) {
  test(`the table opens large, says all, and Escape closes it (${width} px)`, () =>
    withPage({ width, height, hasTouch }, async (page) => {
      await load(page);
      await seek(page, 0.15);
      if (hasTouch) await show(page, "details");
      await showTab(page, "Rules");
      await page.locator(".reference > summary").click();
      await panel(page).getByRole("button", { name: "Enlarge" }).click();
      const dialog = page.getByRole("dialog", { name: "Transition table" });
      const cell = dialog.getByRole("button", { name: /send GetM → SM_AD \(seen\)/ });
      await cell.focus();
      await page.keyboard.press("Enter");
      await dialog.locator(".cell-detail", { hasText: "S × store" }).waitFor();
      await assertAccessible(page, "dialog");
      const box = await dialog.boundingBox();
      assert.ok(box.x >= 0 && box.x + box.width <= width, "it fits");
      await shoot(page, `cache-table-${width}`);
      await page.keyboard.press("Escape");
      await waitFor(page, () => !document.querySelector("dialog"));
    }));
}

test("a finger finds everything on the stage", () =>
  withPage({ width: 390, height: 844, hasTouch: true }, async (page) => {
    await load(page, { ...upgrade, config: { ...upgrade.config, caches: 6, lines: 4 } });
    await seek(page, 0.095);
    const small = await page.locator("button, .stage [role=button], a, select").evaluateAll((all) =>
      all
        .map((one) => [one, (one.querySelector(".hit") ?? one).getBoundingClientRect()])
        .filter(([, { width, height }]) => width > 0 && (width < 43.5 || height < 43.5))
        .map(([one, { width, height }]) => `${one.outerHTML.slice(0, 60)} ${width} × ${height}`),
    );
    assert.deepEqual(small, []);
  }));

for (const [theme, width, height] of variants([["dark", 390, 844]], [["light", 1440, 900]])) {
  test(`nothing hinders who reads otherwise (${theme}, ${width} px)`, () =>
    withPage({ width, height, theme, language: theme === "dark" ? "id" : "en" }, async (page) => {
      await load(page, { ...upgrade, config: { ...upgrade.config, caches: 4, lines: 4 } });
      await seek(page, 0.095);
      await assertAccessible(page);
      const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(over <= 0, "nothing sticks out to the right");
      await shoot(page, `cache-${theme}`);
    }));
}

test("a story explains its transient states, and no text of a line covers another", () =>
  withPage({ width: 1280, height: 720, fresh: true }, async (page) => {
    await open(page, { told: true });
    await openStory(page, "cache-upgrade-race");
    const keys = [];
    await eachStep(page, async () => keys.push((await page.locator(".state-key").allTextContents()).join("").trim()));
    assert.deepEqual(keys.slice(0, 2), ["", "SM_AD: going from S to M, awaits Acks and Data"]);

    await openStory(page, "cache-false-sharing");
    await eachStep(page, async (step) => {
      const gaps = await page.$$eval(".cache-card .line-row:has(.words):has(text.transient)", (rows) =>
        rows.map((row) => {
          const [words, name] = [".words", "text.transient"].map((part) => row.querySelector(part).getBBox());
          return name.x - words.x - words.width;
        }),
      );
      assert.ok(Math.min(...gaps) >= 3, `step ${step}: ${gaps}`);
    });
  }));

const attributes = (page, selector, name) => page.locator(selector).evaluateAll((all, name) => all.map((one) => one.getAttribute(name)), name);

// Tells whether the middle of a token is within an element, once the token has come to rest.
async function isWithin(page, token, selector) {
  await waitFor(page, () => document.querySelector(".mesi").getAnimations({ subtree: true }).length === 0);
  const [disc, box] = await Promise.all([`[data-token=${token}] .disc`, selector].map((one) => page.locator(one).boundingBox()));
  const [x, y] = [disc.x + disc.width / 2, disc.y + disc.height / 2];
  return x >= box.x - 1 && x <= box.x + box.width + 1 && y >= box.y && y <= box.y + box.height;
}

for (const [width, height] of variants([[390, 664]], [[1280, 720]])) {
  test(`a token waits on its arrow, and a tapped state answers the story (${width} px)`, () =>
    withPage({ width, height, fresh: true }, async (page) => {
      await open(page, { fragment: "#story=cache-silent-upgrade&step=5", told: true });
      await page.waitForSelector("[data-token=n1][data-state=SM_AD]");
      assert.ok(await isWithin(page, "n1", "[data-arrow=SM] .shaft"));
      await page.locator(".mesi-state[data-state=I]").click();
      await page.waitForSelector("[data-token=n1][data-state=M]");
      assert.deepEqual(await attributes(page, ".mesi-arrow.lit", "data-arrow"), ["SM", "SI"]);
      assert.ok(await isWithin(page, "n1", ".mesi-state[data-state=M]"));
      assert.ok(await isWithin(page, "n2", ".mesi-state[data-state=I]"));
      await assertAccessible(page, ".stage, .strip, .foot");
    }));
}

test("a token travels along its arrow, and its cache's menu starts a read that plays itself @quick", () =>
  withPage({ width: 1280, height: 720, reducedMotion: "no-preference", autoplay: true }, async (page) => {
    const choices = [{ at: "5ms", client: "n1", read: "x" }, { at: "50ms", client: "n1", write: ["x", 1] }];
    await open(page);
    await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify({ lockstep: 1, lab: "cache", choices }));
    await page.waitForSelector(".mesi");
    await seek(page, 0.06);
    const offset = await page.evaluate(() => {
      // The animations may be over on a slow machine, so they are started again.
      const token = document.querySelector("[data-token=n1]");
      const copy = token.parentNode.appendChild(token.cloneNode(true));
      for (const animation of copy.getAnimations({ subtree: true })) animation.currentTime = 375;
      const [disc, arrow] = [copy.querySelector(".disc"), document.querySelector("[data-arrow=EM] .shaft")].map((one) => one.getBoundingClientRect());
      copy.remove();
      return Math.hypot(disc.x + disc.width / 2 - arrow.x - arrow.width / 2, disc.y + disc.height / 2 - arrow.y - arrow.height / 2);
    });
    assert.ok(offset < 15, `halfway, it is ${offset} px from the middle of E → M`);
    await page.locator("[data-token=n2]").click();
    await pressEntry(page, /^Read/);
    await page.locator("#headline", { hasText: "n2 reads x=1. n1 sends its Modified copy, and both are now Shared." }).waitFor();
    for (const cache of ["n1", "n2"]) await page.waitForSelector(`[data-token=${cache}][data-state=S]`);
  }));
