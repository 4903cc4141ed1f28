// The stills of the chapters' figures (web/build/chapters), and the chapters without a network. Only the published page has these.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DESK, PHONE, SLUGS, hasStills, live, pageOf, saveData, shown } from "./chapters.mjs";
import { until } from "./drivers.mjs";
import { assertAccessible, hold, withOwnPage } from "./harness.mjs";
import { assertNoComplaints } from "./host.mjs";
import { IS_ALL, variants } from "./sample.mjs";

// Chinese takes far fewer lines.
const PAGES = variants(["", "id/"], ["zh/"]).flatMap((language) => SLUGS.map((slug) => pageOf(slug, language)));
// The pages that are loaded, and that axe checks. The sample's first figure has a name instead of a number.
const LOADED = IS_ALL ? PAGES : [pageOf("safe-writes", "zh/")];

const isProgram = (url) => url.pathname.endsWith(".wasm");
const firstFigure = (page) => page.locator(".chapter-figure").first();
const heightOf = async (figure) => (await figure.boundingBox()).height;

test("while data is saved, stills step without the program and keep their height, and the end of a chapter is stored", () =>
  withOwnPage(DESK, async (page) => {
    const programs = [];
    page.on("request", (request) => isProgram(new URL(request.url())) && programs.push(request.url()));
    const release = await hold(page, isProgram);
    await saveData(page);
    await page.goto(pageOf("election", "id/"));
    assert.ok(await hasStills(page), "only the published page has stills");
    await assertAccessible(page);
    await page.locator("main > p .term").first().click();
    await page.getByRole("dialog").getByRole("button").click();
    await page.locator(".chapter-end").scrollIntoViewIfNeeded();
    await page.locator("[data-chapter=election][data-read]").waitFor();
    assert.equal(await page.evaluate(() => localStorage["lockstep/store/chapter//election/0"]), "1  ");
    const problems = page.locator(".chapter-problems");
    await problems.locator(".problem-board").scrollIntoViewIfNeeded();
    const { x, y } = await problems.locator("button.problem-row").first().boundingBox();
    const tapped = await page.evaluate(([x, y]) => document.elementFromPoint(x, y).href, [x + 9, y + 9]);
    assert.match(tapped, /#problem=raft-vote_raft-win&seed=1$/, "a tap on the still opens that problem");
    assert.deepEqual(programs, [], "reading starts no program");

    const figure = page.locator("#figure-3");
    const [height, captions] = [await heightOf(figure), new Set()];
    while ((await figure.getAttribute("data-state")) !== "step=4") {
      await shown(figure, ".next").click();
      captions.add(await shown(figure, ".saying").innerText());
      assert.deepEqual([await heightOf(figure), await shown(figure, ".stage").count()], [height, 1]);
    }
    assert.ok(captions.size >= 3);
    const nodeBox = async () => Object.values(await shown(figure, "[data-node=n1]").boundingBox()).map((px) => px.toFixed(1));
    const [caption, box] = [await shown(figure, ".sentence").innerText(), await nodeBox()];
    release();
    await live(figure);
    assert.equal(await shown(figure, ".sentence").innerText(), caption);
    assert.deepEqual([await heightOf(figure), await nodeBox()], [height, box]);
    assert.ok(await page.evaluate(() => document.activeElement.matches("#app .next")));

    await page.emulateMedia({ media: "print" });
    for (const printed of await page.locator("figure:not(.chapter-task)").all()) {
      const [first, last] = (await printed.getAttribute("data-steps")).split("-");
      assert.deepEqual([await shown(printed, ".stage").count(), await shown(printed, ".figure-steps > li").count()], [2, last - first + 1]);
    }
  }));

// Runs in the page. Shows another chapter's text and stills, which costs far less than loading its page.
async function showTextOf(address) {
  const other = new DOMParser().parseFromString(await (await fetch(address)).text(), "text/html");
  document.documentElement.lang = other.documentElement.lang;
  document.querySelector("main").replaceWith(other.querySelector("main"));
}

// Measures each figure from its top to the end of its last button.
const heightsWithButtons = () =>
  [...document.querySelectorAll(".chapter-figure:not(.chapter-task)")].map((figure) => {
    const ends = [...figure.querySelectorAll(".still :is(button, .button)")].map((it) => it.getBoundingClientRect().bottom);
    return Math.max(...ends) - figure.getBoundingClientRect().top;
  });

test("every chapter has its first picture on a phone's first screen, fits each figure with its buttons, and is accessible", () =>
  withOwnPage(PHONE, async (page) => {
    // The first screen is that of the stills, which the program would replace while they are measured.
    await saveData(page);
    const [faults, tooHigh] = [[], []];
    for (const address of new Set([...LOADED, ...PAGES])) {
      await (LOADED.includes(address) ? page.goto(address) : page.evaluate(showTextOf, address));
      const { y, height } = await shown(firstFigure(page), ".stage").boundingBox();
      // A translation may be longer.
      const isEnglish = (await page.locator("html").getAttribute("lang")) === "en";
      const share = isEnglish ? 1 : 0.75;
      const heights = isEnglish ? await page.evaluate(heightsWithButtons) : [];
      tooHigh.push(...heights.flatMap((it, index) => (it > PHONE.height ? [[address, index + 1]] : [])));
      if (y + height * share > PHONE.height) faults.push(`${address}: ${y} + ${height}`);
      if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) faults.push(`${address} scrolls sideways`);
      if (LOADED.includes(address)) await assertAccessible(page);
    }
    assert.deepEqual(faults, []);
    // Each of this figure's three answers needs a row.
    assert.deepEqual(tooHigh, [[pageOf("paxos"), 2]]);
  }));

test("without scripts, a figure is a picture with all its captions", () =>
  withOwnPage({ ...PHONE, javaScriptEnabled: false }, async (page) => {
    await page.goto(pageOf("election"));
    const figure = page.locator("#figure-1");
    assert.deepEqual(await Promise.all([".stage", ".figure-steps > li", "button"].map((part) => shown(figure, part).count())), [1, 4, 0]);
  }));

test("once a figure has run, all chapters of its language open without a network", () =>
  withOwnPage({ ...DESK, serviceWorkers: "allow" }, async (page, complaints) => {
    // A figure in view starts by itself, and then covers the buttons of its still.
    const playStep = async () => {
      await live(firstFigure(page));
      await firstFigure(page).locator("#app .next").click();
      await firstFigure(page).locator("#app .dots li:nth-child(2) .now").waitFor();
    };
    await page.goto(pageOf(SLUGS[0]));
    await playStep();
    // The worker stores the chapters while it is still being installed, and answers only after that.
    const isKept = async (address) => Boolean(navigator.serviceWorker.controller && (await caches.match(address)));
    await until(() => page.evaluate(isKept, pageOf(SLUGS.at(-1))));
    await page.context().setOffline(true);
    await page.goto(pageOf(SLUGS.at(-1)));
    await playStep();
    await page.context().setOffline(false);
    assertNoComplaints(complaints);
  }));
