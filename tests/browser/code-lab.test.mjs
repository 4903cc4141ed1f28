// Runs of users' code in the page: web/runtime/engine.js, web/src/labs/code.

import assert from "node:assert/strict";
import { test } from "node:test";
import { GOSSIP, runOf } from "./code-links.mjs";
import { assertAccessible, open, seek, shoot, showTab, state, waitFor, withOwnPage, withPage } from "./harness.mjs";

const file = (code) => JSON.stringify({ lockstep: 1, lab: "code", config: { code }, until: "300ms" });

// Opens a scenario file with this code, and goes to its end.
async function run(page, code) {
  await page.evaluate((text) => globalThis.lockstep.open(text), file(code));
  await waitFor(page, () => !globalThis.lockstep.state().travelling && document.querySelector(".coded"));
  await seek(page, 0.3);
}

const sentences = (page) => page.evaluate(() => globalThis.lockstep.events(2_000).map(({ text }) => text));

test("a link with code has the command line's digest, and only such a link fetches the engine @quick", () =>
  withOwnPage({}, async (page) => {
    const fetched = [];
    page.context().on("request", (request) => request.url().endsWith("engine.wasm") && fetched.push(request.url()));
    const { link, digest, steps } = await runOf(GOSSIP);
    await open(page);
    assert.deepEqual(fetched, []);
    await page.evaluate((link) => globalThis.lockstep.open(link), link);
    await page.locator(".coded").first().waitFor();
    assert.notDeepEqual(fetched, []);
    // The way back restores heaps in which an `await` is suspended.
    for (const seconds of [0.3, 0.1, 0.3]) await seek(page, seconds);
    const end = await state(page);
    assert.deepEqual([end.digest, end.steps], [digest, steps]);
    assert.ok((await sentences(page)).some((text) => /^n\d receives from n\d: gossip\.$/.test(text)));
    await shoot(page, "code-gossip");
    await assertAccessible(page, ".stage");
  }));

test("markup in names, values, console lines and errors stays text", () =>
  withPage({}, async (page) => {
    const markup = "<img id=evil src=x>";
    await open(page);
    await run(
      page,
      `const bad = "${markup}";
      show(() => ({ role: bad, [bad]: bad, log: [{ term: 1, bad }] }));
      save(bad, bad);
      setTimeout(() => console.log(bad), 5);
      on(bad, () => { throw new Error(bad); });
      setTimer(bad, 10, () => send("n2", { type: bad, [bad]: bad }));`,
    );
    await page.locator(".coded[data-node=n2]").click();
    await page.keyboard.press("Escape");
    assert.ok((await page.locator(".coded[data-node=n1]").getAttribute("aria-label")).includes(markup));
    assert.ok((await sentences(page)).includes(`n1 prints “${markup}”.`));
    await showTab(page, "Checks");
    assert.ok((await page.locator(".reports .failure").innerText()).includes(`n2 stopped with Error: ${markup} (line 5)`));
    assert.equal(await page.locator("#evil").count(), 0);
  }));

test("an engine that does not come is asked for again, and outlasts the loading of the host of Go programs", () =>
  withOwnPage({}, async (page, complaints) => {
    const { link, digest } = await runOf(GOSSIP);
    await open(page);
    for (const name of [/engine\.js/, /engine\.wasm/]) await page.route(name, (route) => route.abort(), { times: 1 });
    await page.evaluate((link) => globalThis.lockstep.open(link), link);
    const again = page.getByRole("button", { name: "Try again" });
    await Promise.all([page.waitForEvent("requestfailed", (request) => request.url().endsWith(".wasm")), again.click()]);
    await again.click();
    await page.locator(".coded").first().waitFor();
    complaints.length = 0;
    await page.evaluate(() => (location.hash = "#go"));
    await page.getByRole("heading", { name: "Test a Go program" }).waitFor();
    await page.evaluate((link) => globalThis.lockstep.open(link), link);
    await seek(page, 0.3);
    assert.equal((await state(page)).digest, digest);
  }));

// Last, because a page with a test's observer cannot be shared.
test("code that breaks a limit stops with a message, at the command line's step, and the page goes on", () =>
  withPage({}, async (page) => {
    await open(page);
    await page.evaluate(() => {
      globalThis.longestTaskMs = 0;
      const note = ({ duration }) => (globalThis.longestTaskMs = Math.max(globalThis.longestTaskMs, duration));
      new PerformanceObserver((tasks) => tasks.getEntries().forEach(note)).observe({ type: "longtask" });
    });
    for (const [body, message] of [
      ["for (;;);", "did not finish one event within its limit on work"],
      ["(function deeper() { deeper(); })();", "nested its calls or values too deeply"],
      ['for (let i = 0; i < 1_600; i++) send("n2", { type: "flood" });', "kept sending over 1,000 messages or 1 MB a second"],
      ['for (let all = "x".repeat(1e5); ; ) all = [all, all].join("");', "used up its 16 MB of memory"],
    ]) {
      const { link, digest } = await runOf(`on("flood", () => {});\nif (me === "n1") setTimeout(() => { ${body} }, 10);`);
      await page.evaluate((link) => globalThis.lockstep.open(link), link);
      await waitFor(page, () => !globalThis.lockstep.state().travelling);
      await seek(page, 0.3);
      assert.equal((await state(page)).digest, digest, body);
      assert.match(await page.locator("#app").innerText(), new RegExp(`n1 .*${message} \\(line 2\\)`));
      assert.match(await page.locator(".coded").first().textContent(), /stopped: line 2/);
    }
    const longestMs = await page.evaluate(() => globalThis.longestTaskMs);
    assert.ok(longestMs < 3_000, `the page was blocked for ${longestMs} ms`);
  }));
