// A page whose program has stopped: web/runtime/stopped.js.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { assertAccessible, chooseLanguage, open, remembered, seek, shoot, site, started, state, withOwnPage } from "./harness.mjs";

// Causes a real trap: Yew panics when it cannot set an attribute.
const trap = (page) =>
  page.evaluate(() => {
    // A program that has stopped no longer tells the harness when it has drawn.
    delete globalThis.lockstepProbe;
    const { setAttribute } = Element.prototype;
    Element.prototype.setAttribute = () => {
      Element.prototype.setAttribute = setAttribute;
      throw new Error("planted");
    };
    setTimeout(() => globalThis.lockstep.step(1));
  });

const cover = (page) => page.getByRole("alertdialog");

test("a page that stops restores its run once, and then offers the link and a fresh start @quick", () =>
  withOwnPage({}, async (page, complaints) => {
    await open(page, { fragment: "#story=split-vote" });
    await seek(page, 0.5);
    await page.keyboard.press("1");
    await page.keyboard.press("k");
    await page.waitForSelector(".server.down");
    await remembered(page);
    await Promise.all([page.waitForEvent("load"), trap(page)]);
    await started(page);
    await page.getByRole("alert").getByText("has loaded again").waitFor();
    await page.waitForSelector(".server.down");
    assert.ok((await state(page)).time_us >= 500_000);
    await shoot(page, "stopped-once");

    await chooseLanguage(page, "Bahasa Indonesia");
    await page.waitForFunction(() => globalThis.lockstepTexts.translated("Load again") === "Muat ulang");
    await trap(page);
    await cover(page).getByText("Lockstep berhenti").waitFor();
    const held = await page.evaluate(() => history.state.split(" ")[1]);
    assert.equal(await cover(page).getByRole("textbox").inputValue(), `${site.url}#${held}`);
    await assertAccessible(page, "#stopped");
    await shoot(page, "stopped-twice");
    await Promise.all([page.waitForEvent("load"), cover(page).getByRole("button", { name: "Mulai dari awal" }).click()]);
    await started(page);
    assert.equal((await state(page)).origin, "first-election");
    complaints.length = 0;
  }));

test("code that found no room is in the backup, and a page that stops with it asks first and takes no input", () =>
  withOwnPage({}, async (page, complaints) => {
    await open(page, { fragment: "#write=echo", told: true });
    const editor = page.locator(".cm-content");
    await editor.click();
    await page.evaluate(() => {
      Storage.prototype.setItem = new Proxy(Storage.prototype.setItem, {
        apply(setItem, storage, entry) {
          if (storage === localStorage) throw new DOMException("full", "QuotaExceededError");
          setItem.apply(storage, entry);
        },
      });
    });
    await page.keyboard.insertText("// mine");
    const backedUp = async (within) => {
      const [download] = await Promise.all([page.waitForEvent("download"), within.getByRole("button", { name: "Back up my work" }).click()]);
      const { entries } = JSON.parse(readFileSync(await download.path(), "utf8"));
      return Object.entries(entries).find(([name]) => name.startsWith("store/code//echo/"))[1];
    };
    assert.match(await backedUp(page.locator(".notices")), /\/\/ mine/);
    assert.equal(await page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true }))), false, "closing asks first");

    await editor.click();
    await trap(page);
    // This run has no step to draw, but opening the menu changes an attribute.
    await page.getByRole("button", { name: "More", exact: true }).dispatchEvent("click");
    await cover(page).getByText("no room for your latest work").waitFor();
    for (const key of ["Escape", "Escape", "Enter"]) await page.keyboard.press(key);
    await page.keyboard.type("too late");
    assert.doesNotMatch(await editor.textContent(), /too late/);
    await shoot(page, "stopped-with-unsaved-work");
    assert.match(await backedUp(cover(page)), /\/\/ mine/);
    complaints.length = 0;
  }));

test("an embedded run that stops is not reloaded unasked", () =>
  withOwnPage({ width: 390, height: 664, theme: "dark", language: "zh" }, async (page, complaints) => {
    await open(page, { url: `${site.url}?embed` });
    await trap(page);
    await cover(page).waitFor();
    assert.deepEqual(await cover(page).getByRole("button").allInnerTexts(), ["重新加载"]);
    assert.equal(await page.evaluate(() => sessionStorage.length), 0);
    await shoot(page, "stopped-embedded");
    complaints.length = 0;
  }));
