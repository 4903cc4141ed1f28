// Stories: what a newcomer meets. One sentence at a time, a picture that can be read from the last row and on a phone, an
// answer that the run gives, and a crash within the first minute.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { assertAccessible, atStep, choose, leaveStory, open, seek, settled, shoot, state, waitFor, withPage } from "./harness.mjs";
import { variants } from "./sample.mjs";

const projector = { width: 1280, height: 720 };
const phone = { width: 390, height: 664, hasTouch: true };

const minorityLeader = new URL("../../core/labs/raft/stories/minority-leader.json", import.meta.url);

const next = (page) => page.locator(".next");
const sentence = (page) => page.locator(".sentence").innerText();

// Goes on to the next step.
async function goOn(page) {
  const before = await sentence(page);
  await next(page).click();
  await waitFor(page, (text) => document.querySelector(".sentence").innerText !== text, before);
}

async function openStory(page, file) {
  const text = await readFile(file, "utf8");
  await page.evaluate((text) => globalThis.lockstep.open(text), text);
  await settled(page);
}

for (const [form, window, usual, other] of variants([["phone", phone, "id", "en"]], [["projector", projector, "en", "id"]])) {
  for (const language of variants([usual], [other])) {
    test(`whoever comes for the first time elects a leader and crashes it (${form}, ${language})`, () =>
      withPage({ ...window, language, fresh: true, reducedMotion: "no-preference" }, async (page) => {
        await open(page, { told: true });
        const controls = await page.locator("button:visible:not(.doors *)").count();
        assert.ok(controls <= 6, "the question has one button, and the bar the five of every page");
        await assertAccessible(page);
        await shoot(page, `story-home-${form}-${language}`);
        await next(page).click();
        await waitFor(page, () => globalThis.lockstep.state().time_us === 230_000);
        const leader = page.locator('[data-node="n5"]');
        await leader.click();
        await page.locator(".node-menu [aria-keyshortcuts=K]").click();
        await waitFor(page, () => {
          const { leader } = globalThis.lockstep.state().state.situation;
          return leader && leader !== "n5";
        });
        assert.equal((await state(page)).branches, 2);
        await shoot(page, `story-crashed-${form}-${language}`);
        await page.locator(".back").click();
        await waitFor(page, () => globalThis.lockstep.state().branch === 0);
        assert.match(await sentence(page), /^(Timer )?n5\b/);
        await assertAccessible(page);
      }));
  }
}

test("a guess is compared with what the run does @quick", () =>
  withPage({ ...projector, fresh: true }, async (page) => {
    await open(page, { told: true });
    await openStory(page, minorityLeader);
    for (let step = 0; step < 3; step += 1) await goOn(page);
    await page.getByRole("button", { name: "yes" }).click();
    await waitFor(page, () => document.querySelector(".sentence .wrong"));
    assert.match(await sentence(page), /^✕ You said yes\. The answer: No\. n4 sees the newer term/);
    await page.keyboard.press("ArrowLeft");
    await atStep(page, 4);
    assert.equal(await page.locator(".sentence .wrong").count(), 0);
  }));

test("a shared step opens as a story at this step, and the clipboard holds only its address", () =>
  withPage({ ...projector, fresh: true, permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page, { told: true });
    await openStory(page, minorityLeader);
    await goOn(page);
    const said = await sentence(page);
    await page.locator(".told .bar .primary").click();
    await waitFor(page, () => location.hash.length > 1);
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(copied, /^http\S+$/);
    await page.goto("about:blank");
    await open(page, { url: copied, told: true });
    await waitFor(page, (text) => document.querySelector(".sentence")?.innerText === text, said);
    const { digest } = await state(page);
    await leaveStory(page);
    await page.locator(".stage-card").waitFor();
    assert.equal((await state(page)).digest, digest, "the laboratory shows the same moment");
  }));

test("in projector mode, a long question stays within its strip", () =>
  withPage(projector, async (page) => {
    await open(page, { fragment: "#story=commit-replicated&step=3", told: true });
    await page.keyboard.press("f");
    const [strip, saying] = [await page.locator(".large .strip").boundingBox(), await page.locator(".large .saying").boundingBox()];
    assert.ok(saying.y >= strip.y && saying.height <= strip.height, JSON.stringify({ strip, saying }));
  }));

test("on a projector, a failed check is the caption and its planted bug is named", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    const file = new URL("../../core/labs/paxos/stories/paxos-bug-first-vote-adopted.json", import.meta.url);
    const story = JSON.parse(await readFile(file, "utf8"));
    const untold = { ...story, choices: story.choices.filter((choice) => !choice.say) };
    await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(untold));
    await waitFor(page, () => globalThis.lockstep.state().origin === "file" && !globalThis.lockstep.state().travelling);
    await seek(page, 3);
    const failure = await page.locator(".headline.failed").innerText();
    await page.keyboard.press("f");
    assert.equal(await page.locator(".large .headline.failed").innerText(), failure);
    assert.match(await page.locator(".planted").innerText(), /^Planted bug: \w/);
    await choose(page, "run", "Show as a story");
    assert.equal(await page.locator(".sentence.failed").innerText(), failure);
    assert.match(await page.locator(".planted-bug").innerText(), /^Planted bug: \w/);
    await assertAccessible(page, ".strip, .planted-bug");
    await shoot(page, "projector-failure");
  }));

test("the queue's ring is switched by keyboard, and its buttons change the members @quick", () =>
  withPage(projector, async (page) => {
    await open(page, { told: true, fragment: "#story=queue-next-clockwise&step=2" });
    const button = (name) => page.locator(".stage").getByRole("button", { name, exact: true });
    await button("Lines").press("Enter");
    await page.locator(".hash-ring").waitFor({ state: "detached" });
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await button("n3: Add").waitFor();
    await assertAccessible(page, ".stage");

    await button("n2: Remove").click();
    await seek(page, 1.8);
    assert.match(await page.locator(".ring-summary").textContent(), /7 of 40.*n2 removed/);
    await button("16").click();
    await page.locator(".ring-points").waitFor({ state: "attached" });
  }));

test("a tap on a term shows its definition, and nothing else happens until that is closed @quick", () =>
  withPage({ ...phone, language: "id" }, async (page) => {
    await open(page, { told: true, fragment: "#story=first-election&step=3" });
    const [term, definition] = [page.locator("a.term").first(), page.getByRole("dialog")];
    const [caption, { time_us }] = [await sentence(page), await state(page)];
    await term.tap();
    await definition.waitFor();
    const { x, y, width, height } = await definition.boundingBox();
    assert.ok(x >= 0 && y >= 0 && x + width <= phone.width && y + height <= phone.height);
    assert.match(await definition.locator("p").innerText(), /\byang\b/);
    assert.match(await definition.getByRole("link").getAttribute("href"), /\/id\/learn\/[\w-]+\/#term-/);
    await assertAccessible(page);
    await shoot(page, "story-term");
    // A quick Enter can come before the browser has reported the closing.
    await definition.evaluate((dialog) => dialog.addEventListener("close", (event) => event.stopImmediatePropagation(), { capture: true }));
    for (const key of ["ArrowRight", "Escape"]) await page.keyboard.press(key);
    await page.locator("a.term:focus").press("Enter");
    await definition.waitFor();
    const button = await next(page).boundingBox();
    await page.touchscreen.tap(button.x + button.width / 2, button.y + button.height - 2);
    await definition.waitFor({ state: "detached" });
    assert.deepEqual([await sentence(page), (await state(page)).time_us], [caption, time_us]);
  }));

for (const [form, window] of [["projector", projector], ["phone", { ...phone, hasTouch: false }]]) {
  test(`a step shows the code that decided it, and leads to the bug that breaks it (${form}) @quick`, () =>
    withPage(window, async (page) => {
      await open(page, { fragment: "#story=split-vote&step=2", told: true });
      const [panel, room] = [page.locator(".code-panel"), page.locator(".room")];
      const before = await room.boundingBox();
      await page.getByRole("button", { name: "Show the code" }).press("Enter");
      assert.equal(await panel.locator(".brief .ran code").textContent(), "return Some(VoteRefusal::Voted(other));");
      assert.ok(await panel.evaluate((it) => it === document.activeElement && it.scrollWidth <= it.clientWidth));
      const [picture, code] = [await room.boundingBox(), await panel.boundingBox()];
      assert.ok(code.y >= 0 && code.y + code.height <= window.height + 1, "the code is in view");
      if (form === "phone") assert.deepEqual(picture, before, "the picture stays in its place");
      else assert.ok(picture.x + picture.width <= code.x && picture.height === before.height, "the code is beside the picture");
      await assertAccessible(page, ".code-panel");
      await panel.locator(".brief .folded-bug > summary").click();
      assert.match(await panel.locator(".folded-bug[open] pre").innerText(), /Bug::VoteTwice/);

      const file = await fetch(await panel.getByRole("link", { name: "Whole file: election.rs" }).evaluate((link) => link.href));
      assert.match(await file.text(), /<mark id="rule-refuse_second_vote">/);
      await panel.getByRole("link", { name: "Break this rule" }).click();
      await waitFor(page, () => globalThis.lockstep.state().origin === "bug-vote-twice");
      assert.equal(await panel.count(), 0);
    }));
}
