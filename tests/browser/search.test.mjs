// Looking for meaning: breakpoints, the list of events, why, the rules, and what became of a write. Each test goes through buttons
// and keys, and checks what the page then says against what `window.lockstep` tells of the run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, chooseScenario, open, shoot, showTab, state, withPage } from "./harness.mjs";

const notice = (page) => page.locator(".notice");

// Waits until the cursor stands at another step, and gives the state there.
async function moved(page, from) {
  await page.waitForFunction((steps) => {
    const { travelling, state: seen } = globalThis.lockstep.state();
    return !travelling && seen.steps !== steps;
  }, from);
  return state(page);
}

// Goes to the first commit of the first story, and asks why.
async function whyCommitted(page) {
  await open(page);
  await page.keyboard.press(".");
  await notice(page).getByRole("button", { name: "Why?" }).click();
  await page.waitForSelector(".chain");
}

test("playing stops when a leader is elected, at the very step @quick", () =>
  withPage({}, async (page) => {
    await open(page);
    await showTab(page, "Checks");
    await page.getByLabel("Stop at…").selectOption({ label: "leader elected" });
    await page.locator(".breakpoints li").waitFor();
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await page.waitForSelector(".notice:has-text('Stopped: leader elected')");
    const stopped = await state(page);
    assert.equal(stopped.playing, false);
    const events = await page.evaluate(() => globalThis.lockstep.events(1));
    assert.match(JSON.stringify(events), /becomes the leader/);
    await page.getByRole("button", { name: "Remove: leader elected" }).click();
    await page.locator(".breakpoints li").waitFor({ state: "detached" });
  }));

test("any condition can be put together, is read aloud, and stops the run", () =>
  withPage({}, async (page) => {
    await open(page);
    await showTab(page, "Checks");
    await page.getByRole("button", { name: "Other condition…" }).click();
    const form = page.getByRole("group", { name: "Condition" });
    const sentence = form.locator("output");
    await form.getByLabel("What", { exact: true }).selectOption({ label: "Who is the leader?" });
    await form.getByLabel("Answer").selectOption("nobody");
    await form.getByLabel("lasting (ms)").fill("50");
    await page.waitForFunction(() => document.querySelector(".compose output").textContent === "nobody leads for 50 ms");
    await assertAccessible(page, ".breakpoints");
    await shoot(page, "condition");
    await form.getByRole("button", { name: "Stop there" }).click();
    await page.locator(".breakpoints li:has-text('nobody leads for 50 ms')").waitFor();
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await page.waitForSelector(".notice:has-text('Stopped: nobody leads for 50 ms')");
    const stopped = await state(page);
    assert.deepEqual([stopped.playing, stopped.time_us], [false, 50_000]);
    // A number is typed, and a step leads there.
    await form.getByLabel("What", { exact: true }).selectOption({ label: "How many entries are committed?" });
    await form.getByLabel("Relation").selectOption("at least");
    await form.getByLabel("Answer").fill("2");
    assert.equal(await sentence.innerText(), "at least 2 entries are committed");
    await form.getByRole("button", { name: "Next" }).click();
    const there = await moved(page, stopped.state.steps);
    assert.equal(there.state.situation.committed, 2);
    // What is no number cannot be waited for.
    await form.getByLabel("Answer").fill("many");
    await form.locator("button:disabled").first().waitFor();
    await form.getByRole("alert").waitFor();
    await assertAccessible(page, ".compose");
    await form.getByRole("button", { name: "Close" }).click();
    await form.waitFor({ state: "detached" });
  }));

test("the events are searched as with grep, by keys alone, and what matches is marked", () =>
  withPage({ width: 390, height: 844 }, async (page) => {
    await open(page);
    await page.evaluate(() => globalThis.lockstep.seek(1));
    await page.keyboard.press("/");
    const field = page.getByLabel("Find text");
    await page.waitForFunction(() => document.activeElement?.type === "search");
    await page.keyboard.type("becomes (a candidate|the leader)");
    await page.waitForFunction(() => {
      const rows = [...document.querySelectorAll(".events li")];
      return rows.length > 1 && rows.every((row) => /^becomes (a candidate|the leader)$/u.test(row.querySelector("mark")?.textContent));
    });
    await assertAccessible(page, ".panel");
    await shoot(page, "search-phone");
    const count = await page.locator(".events li").count();
    // A field of a message is shown where that is what matches, on request.
    await page.locator(".filters").getByRole("button", { name: "details" }).click();
    await field.fill("prevLogIndex [1-9]");
    await page.waitForSelector(".events small mark");
    // What is no expression hides nothing, and says why.
    await field.fill("becomes (a");
    await page.waitForSelector(".filters .wrong:has-text('Invalid regular expression')");
    assert.equal(await field.getAttribute("aria-invalid"), "true");
    assert.ok((await page.locator(".events li").count()) > count);
    await assertAccessible(page, ".filters");
    await field.fill("becomes the leader");
    await page.waitForSelector(".filters .wrong:has-text('Invalid')", { state: "detached" });
    await page.waitForFunction(() => document.querySelectorAll(".events li").length === 1);
    const { state: { steps } } = await state(page);
    await page.locator(".events li button").press("Enter");
    assert.ok((await moved(page, steps)).state.steps < steps);
  }));

test("why shows the chain from a client's wish to the commit, and every member of the majority", () =>
  withPage({}, async (page) => {
    await whyCommitted(page);
    const links = await page.locator(".inspect > .chain > li").allInnerTexts();
    assert.match(links[0], /c1 is asked to write/);
    assert.match(links.at(-1), /commits up to entry 1.*§5\.4\.2/s);
    assert.equal(await page.locator(".member").count(), 3);
    await page.locator(".member summary").first().click();
    assert.ok((await page.locator(".member[open] .chain > li").count()) > 2);
    await assertAccessible(page, ".panel, .notices");
    await shoot(page, "why");
  }));

test("the rule that just fired is lit, a press goes to its next firing, and its code can be read", () =>
  withPage({}, async (page) => {
    await open(page);
    await showTab(page, "Rules");
    const rule = page.locator(".rule-card li", { hasText: "Otherwise vote for it" });
    await rule.locator("> button").click();
    await rule.locator(".brief").getByText("voted_for").first().waitFor();
    const next = rule.getByRole("button", { name: "Go to its next firing" }).last();
    await next.click();
    const first = await moved(page, 0);
    await page.waitForSelector(".rule-card li.lit:has-text('Otherwise vote for it')");
    await next.click();
    const second = await moved(page, first.state.steps);
    assert.ok(second.state.steps > first.state.steps);
    await assertAccessible(page, ".panel");
    await page.locator(".page-menu > button").click();
    await page.getByRole("button", { name: "Projector mode" }).click();
    const lines = page.locator(".large .rule-card .brief .code-lines").first();
    assert.ok((await lines.evaluate((it) => parseFloat(getComputedStyle(it).fontSize))) >= 18, "a projector shows large code");
  }));

// Plays the story of the leader in the minority to its end: the network has healed, and the logs agree.
async function playTheStory(page) {
  await open(page);
  await chooseScenario(page, { label: "Leader in the minority" });
  await page.waitForSelector(".panel :text('cannot commit them')");
  for (let i = 0; i < 4; i += 1) await page.keyboard.press("+");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.waitForFunction(() => {
    const { time_us, playing } = globalThis.lockstep.state();
    return time_us > 3_000_000 && !playing;
  });
}

test("a write that is pressed tells why it was lost, and leads to where it was removed @quick", () =>
  withPage({}, async (page) => {
    await playTheStory(page);
    await showTab(page, "Clients");
    await page.locator(".operation button", { hasText: "put x 2" }).click();
    await page.waitForSelector(".fate :text('only n4 and n5 had stored it, and 3 of 5 were needed')");
    const steps = page.locator(".fate li");
    assert.match(await steps.last().innerText(), /^2\.256\s*n5 removes it/);
    await shoot(page, "acceptance-fate");
    await steps.last().getByRole("button").click();
    await page.waitForFunction(() => {
      const { travelling, time_us } = globalThis.lockstep.state();
      return !travelling && Math.floor(time_us / 1_000) === 2_256;
    });
  }));
