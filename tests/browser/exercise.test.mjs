// A student finds an exercise, solves their variant on a phone, and hands it in as a link.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, choose, open, settled, shoot, show, started, withPage } from "./harness.mjs";
import { findUnreadable } from "./overlaps.mjs";
import { variants } from "./sample.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Presses the timeline at a share of the run's length. */
async function pickTime(page, share) {
  await show(page, "lanes");
  const { width } = await page.locator(".scrubber").boundingBox();
  await page.locator(".scrubber").click({ position: { x: width * share, y: 30 } });
}

/** Opens an exercise by its address, and starts with a student number. */
async function start(page, name) {
  await open(page, { fragment: `#exercise=${name}`, told: true });
  await page.locator("#student-number").fill("99230417");
  await page.locator(".exercise-start .primary").click();
}

/** Fills in the form of a request. */
async function fillRequest(page, kind, node, text) {
  if (await button(page, "Other moves").count()) await button(page, "Other moves").click();
  await button(page, `${kind}…`).click();
  await page.locator(".node-chip", { hasText: node }).click();
  await page.locator(".move-text input").fill(text);
}

async function assertInSight(page, selector) {
  const [part, main] = await Promise.all([selector, ".exercise"].map((it) => page.locator(it).boundingBox()));
  assert.ok(part.y >= main.y - 1 && part.y + part.height <= main.y + main.height + 1, `${selector} is in sight`);
}

/** Returns the size of the smallest text that is shown, in pixels. */
const smallestText = (page) =>
  page.evaluate(() => {
    const hasText = (element) => [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const isShown = (element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest(".unseen, title, .undo");
    const size = (element) => {
      const { a, b } = element.getScreenCTM?.() ?? { a: 1, b: 0 };
      return parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
    };
    return Math.min(...[...document.querySelectorAll(".solving *")].filter(hasText).filter(isShown).map(size));
  });

/** Returns the farthest that the page, or any part of it, can be scrolled. */
const scrollRoom = (page) =>
  page.evaluate(() => {
    const parts = [document.documentElement, ...document.querySelectorAll(".exercise, .exercise-task, .exercise-goal, .scrolls .pane")];
    return Math.max(...parts.flatMap((it) => [it.scrollHeight - it.clientHeight, it.scrollWidth - it.clientWidth]));
  });

for (const language of variants(["id"], ["en", "zh"])) {
  test(`the exercises by hand fit a phone without scrolling, and have no text below 11 px: ${language} @quick`, () =>
    withPage({ width: 390, height: 664, fresh: true, language }, async (page) => {
      for (const name of ["blocked-by-hand", "duelling-proposers", "last-to-stand", "figure-8-by-hand"]) {
        await start(page, name);
        const room = await page.locator(".room").boundingBox();
        assert.ok(room.width >= 366 && room.height >= 400, `${name}: ${room.width} × ${room.height}`);
        const first = name === "figure-8-by-hand" ? ".timer-button" : ".deliver-all";
        for (const target of [first, ".deliver-all", ".deliver-all", ".exercise-check"]) {
          await page.locator(target).first().click();
          assert.deepEqual(await page.locator(".room").boundingBox(), room, `${name}: the picture stays`);
          assert.equal(await scrollRoom(page), 0, name);
          const size = await smallestText(page);
          assert.ok(size >= 10.95, `${name}: ${size} px`);
          assert.deepEqual(await findUnreadable(page), [], name);
        }
        await shoot(page, `exercise-${name}-${language}`);
      }
      await assertAccessible(page);
    }));
}

test("an attempt is continued from the list and in another tab, and starting again does not lose it @quick", () =>
  withPage({ fresh: true }, async (page) => {
    await start(page, "reach-a-state");
    await fillRequest(page, "Write", "n1", "x = 38");
    await page.keyboard.press("Enter");
    await choose(page, "more", "Hand in as it is");
    await page.getByLabel("Explain your moves").fill("The read brings memory up to date.");
    await button(page, "Exercises").click();
    await page.locator('a[href="#exercise=reach-a-state"]').click();
    await button(page, "Start").click();
    await page.getByText("You are continuing your last attempt.").waitFor();

    const other = await page.context().newPage();
    await other.setViewportSize(page.viewportSize());
    await start(other, "reach-a-state");
    await choose(other, "more", "Your moves");
    await other.locator("blockquote", { hasText: "brings memory" }).waitFor();
    await fillRequest(other, "Read", "n3", "x");
    await other.keyboard.press("Enter");
    await page.getByText("This attempt was changed in another tab.").waitFor();
    await button(page, "Check").click();
    await page.getByText("Goal reached with 2 moves.").waitFor();

    await choose(other, "more", "Start again");
    await choose(page, "more", "Other attempts (1)");
    await assertAccessible(page);
    await shoot(page, "exercise-set-aside");
    await button(page, "Continue this one").click();
    await other.getByText("0 moves left").waitFor();
    await other.close();
  }));

test("on a phone, an error stands at its field, and Check shows the whole picture of the deadlock", () =>
  withPage({ width: 390, height: 664, fresh: true }, async (page) => {
    await start(page, "cycle-of-three");
    await fillRequest(page, "Run", "c1", "lock");
    await assertInSight(page, "#move-help");
    await page.locator(".move-text input").fill("lock stock x; work 100ms; lock ledger x");
    await page.keyboard.press("Enter");
    if (await button(page, "Other moves").count()) await button(page, "Other moves").click();
    for (const name of ["Run…", "c3", "Lock ledger", "Lock orders", "Make the move"]) await button(page, name).last().click();
    await button(page, "Check").click();
    await page.getByRole("button", { name: /The goal is met at/ }).waitFor();
    assert.equal(await page.locator(".stage .wait.lit").count(), 3);
    await assertInSight(page, ".stage");
    assert.ok((await smallestText(page)) >= 10.95);
    await assertAccessible(page);
    await shoot(page, "exercise-deadlock");
  }));

test("on a phone turned sideways, the picture stands beside the moves", () =>
  withPage({ width: 844, height: 390 }, async (page) => {
    await open(page, { fragment: "#exercise=two-leaders", told: true });
    await button(page, "Practise without a number").click();
    for (const name of ["Goal", "Timeline", "Speed: Normal", "+10 ms"]) await button(page, name).click();
    await page.keyboard.press("Escape");
    await button(page, "Time out…").click();
    await page.locator(".node-chip", { hasText: "n2" }).click();
    await shoot(page, "exercise-sideways");
    await choose(page, "more", "Your moves");
    assert.match(await page.locator(".made-moves").innerText(), /^0\.310 s: n2/);
  }));

// Row `exercise.test.mjs` of `measurements`: Solving `blocked-by-hand` by keyboard takes 27 key
// presses, from its task to Check (target: at most 30).
test("blocked-by-hand takes at most 30 keys, and a guess leaves the focus on Next", () =>
  withPage({ width: 1280, height: 720, fresh: true }, async (page) => {
    let keys = 0;
    // The focus moves on only once a move has been drawn.
    const press = (key) => (keys++, page.keyboard.press(key).then(() => settled(page)));
    const keyTowards = (it) => {
      if (it === document.activeElement) return "Enter";
      return it.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING ? "Shift+Tab" : "Tab";
    };
    const use = async (name) => {
      for (let key; key !== "Enter" && keys < 60; await press(key)) key = await page.getByRole("button", { name }).first().evaluate(keyTowards);
    };
    await start(page, "blocked-by-hand");
    await use("Go to the waiting messages");
    for (let move = 0; move < 5; move++) await press("Enter");
    await use("Crash: n2");
    await use(/^Drop .*n3/);
    assert.match(await page.locator(".exercise-said [aria-live]").innerText(), /^You dropped/);
    await use("Crash: coordinator");
    await use("Check");
    await page.getByText("Goal reached with 8 moves").waitFor();
    assert.ok(keys <= 30, `${keys} keys`);

    await page.evaluate(() => (location.hash = "#story=commit-not-all-voted"));
    await button(page, "n1 and n2").press("Enter");
    await page.locator(".next:focus").waitFor();
  }));

test("an exercise that is opened by keyboard has the focus in the student number", () =>
  withPage({ width: 1280, height: 720, fresh: true }, async (page) => {
    await open(page, { fragment: "#exercises", told: true });
    await page.locator('a[href="#exercise=blocked-by-hand"]').press("Enter");
    await page.locator("#student-number:focus").waitFor();
  }));

// Last, because a page with a session of its own cannot be shared.
test("a student solves an exercise on a phone, reloads, and hands in a link that opens the same work @quick", () =>
  withPage({ width: 390, height: 664, fresh: true }, async (page) => {
    await open(page, { told: true });
    await page.locator(".door", { hasText: "Exercises" }).click();
    await page.locator(".exercise-list").first().waitFor();
    await assertAccessible(page);
    await page.locator('a[href="#exercise=two-leaders"]').click();
    await page.getByLabel("What is your student number?").fill("A11.2021.13456");
    await button(page, "Start").click();

    await button(page, "Check").click();
    assert.match(await page.locator(".goal-lines").textContent(), /Still to do/);
    await pickTime(page, 0.65);
    assert.deepEqual(await page.locator(".move-keys button").allInnerTexts(), ["Partition", "Time out…"]);
    await button(page, "Other moves").click();
    const kinds = page.locator(".move-kinds li button");
    await kinds.first().waitFor();
    assert.deepEqual(await kinds.allTextContents(), ["Partition…"]);
    await kinds.first().click();
    await page.locator(".stage .server.leader").click();
    await assertAccessible(page);
    await button(page, "Make the move").click();

    await button(page, "Check").click();
    await page.getByText("Goal reached with 1 move.").waitFor();
    await button(page, "Hand in").click();
    await page.getByText("You hand in as student A11.2021.13456.").waitFor();
    assert.ok((await button(page, "Copy my link").boundingBox()).y < 620, "the whole form is in view");
    // On a slow device, keys come faster than they are drawn.
    const [device, explanation] = [await page.context().newCDPSession(page), "<i>The old leader</i> has not heard of the new term."];
    await device.send("Emulation.setCPUThrottlingRate", { rate: 8 });
    await page.getByLabel("Explain your moves").pressSequentially(explanation);
    await device.send("Emulation.setCPUThrottlingRate", { rate: 1 });
    assert.equal(await page.getByLabel("Explain your moves").inputValue(), explanation);
    await page.reload();
    await started(page);
    await page.getByText("Goal reached with 1 move.").waitFor({ state: "attached" });
    await button(page, "Copy my link").click();
    const link = await page.locator("#hand-in-link").inputValue();
    await page.getByText("Do not paste the link into a PDF report").waitFor();
    await assertAccessible(page);
    await shoot(page, "exercise-phone");
    assert.equal(await page.locator(".exercise").evaluate((main) => main.scrollWidth - main.clientWidth), 0);

    await choose(page, "more", "Exercises");
    assert.match(await page.locator('a[href="#exercise=two-leaders"]').innerText(), /solved/);
    await page.goto("about:blank");
    await page.goto(link);
    assert.match(await page.locator(".exercise-title").innerText(), /Student A11\.2021\.13456/);
    assert.match(await page.locator("blockquote").innerText(), /^<i>The old leader<\/i>/);
    assert.equal(await page.locator(".made-moves li").count(), 1);
  }));
