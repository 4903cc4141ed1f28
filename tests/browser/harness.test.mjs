// The harness keeps its promises: tests see only its fonts, stay on this machine, read only what is drawn, and find nothing of
// the test before them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { open, site, state, withOwnPage, withPage } from "./harness.mjs";

// Chromium reads a fontconfig file only on Linux.
for (const [font, family] of [["dejavu", "DejaVu Sans"], ["noto", "Noto Sans"]]) {
  test(`the system font is ${family}, and Chinese has its glyphs`, { skip: process.platform !== "linux" }, () =>
    withOwnPage({ font, language: "zh" }, async (page) => {
      await page.setContent('<p style="font-family: system-ui" lang="en">Raft</p><p style="font-family: system-ui" lang="zh">选举</p>');
      const session = await page.context().newCDPSession(page);
      await Promise.all([session.send("DOM.enable"), session.send("CSS.enable")]);
      const { root } = await session.send("DOM.getDocument");
      const { nodeIds } = await session.send("DOM.querySelectorAll", { nodeId: root.nodeId, selector: "p" });
      const used = await Promise.all(nodeIds.map((nodeId) => session.send("CSS.getPlatformFontsForNode", { nodeId })));
      assert.deepEqual(used.map(({ fonts }) => fonts.map((it) => it.familyName)), [[family], ["Noto Sans SC"]]);
    }));
}

test("neither a test nor its browser reaches a host of another name", () =>
  withOwnPage({}, async (page, complaints) => {
    // Without the guards, this name would lead to the tests' own server (RFC 6761).
    const other = `${site.url.replace("127.0.0.1", "other.localhost")}licenses.txt`;
    await assert.rejects(fetch(other), /must not leave the machine/);
    await assert.rejects(page.goto(other), /ERR_NAME_NOT_RESOLVED/);
    complaints.length = 0;
  }));

test("a read waits for a file to be opened, replayed and drawn", () =>
  withPage({}, async (page) => {
    await open(page);
    const file = JSON.stringify({ lockstep: 1, lab: "raft", until: "200s", choices: [{ at: "199s", crash: "n2" }] });
    await page.evaluate((text) => [globalThis.lockstep.open(text), globalThis.lockstep.seek(200)], file);
    assert.equal(await page.locator(".server.down[data-node=n2]").count(), 1);
  }));

test("a shared page begins as a new one does @quick", async () => {
  const look = (page) =>
    page.evaluate(() => {
      const { digest, origin, time_us } = globalThis.lockstep.state();
      return { digest, origin, time_us, text: document.body.innerText, theme: document.documentElement.dataset.theme };
    });
  const expected = await withOwnPage({}, (page) => open(page).then(() => look(page)));
  await withPage({ width: 700, theme: "dark" }, async (page) => {
    await open(page, { fragment: "#story=lock-phantom" });
    await page.evaluate(() => [(document.isShared = true), (localStorage["lockstep/theme"] = "dark")]);
    await page.keyboard.press("?");
    await page.getByRole("dialog").waitFor();
    assert.equal((await state(page)).origin, "lock-phantom");
  });
  await withPage({}, async (page) => {
    await open(page);
    assert.ok(await page.evaluate(() => document.isShared));
    assert.deepEqual(await look(page), expected);
  });
});
