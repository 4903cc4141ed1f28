// Languages: which one is shown, what it downloads, the menu, dropped catalogues, and typing in Chinese.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, chooseLanguage, open, shoot, site, started, state, waitFor, withOwnPage, withPage } from "./harness.mjs";
import { assertNoComplaints } from "./host.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const shownLanguage = (page) => page.getAttribute("html", "lang");

// Lists the files of translations that the page requests from now on, as "zh/first.txt".
function requestedTexts(page) {
  const names = [];
  page.on("request", (request) => names.push(.../(?<=\/texts-\w+\/).*/.exec(request.url()) ?? []));
  return names;
}

const drop = (page, files) =>
  page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
  }, files);

test("the browser's language is shown, and no other is downloaded until the menu asks for it @quick", () =>
  withOwnPage({ language: "zh-CN", fresh: true }, async (page) => {
    const requested = requestedTexts(page);
    await open(page, { told: true });
    assert.equal(await shownLanguage(page), "zh");
    assert.match(await page.locator(".sentence").innerText(), /^五台服务器/);
    assert.ok(requested.includes("zh/first.txt") && requested.every((name) => name.startsWith("zh/")), `${requested}`);
    await page.locator(".language > button").click();
    await page.locator('.origin a[href$="manual/translating.html"]').waitFor();
    await shoot(page, "language-menu");
    await assertAccessible(page);
    await button(page, "Bahasa Indonesia").click();
    await page.getByText("Lima server, belum ada leader.").first().waitFor();
    assert.equal(await shownLanguage(page), "id");
  }));

test("dropped catalogues and the address set the language for one visit, and the menu overrules it", () =>
  withOwnPage({ fresh: true }, async (page, complaints) => {
    const requested = requestedTexts(page);
    await open(page, { told: true, url: `${site.subPathUrl}?lang=tlh` });
    assert.deepEqual([await shownLanguage(page), requested], ["en", []]);

    const caption = await page.locator(".sentence").innerText();
    await drop(page, {
      "es.po": 'msgid "Start the election"\nmsgstr "<b>Iniciar</b>"\n\nmsgid "term {term}"\nmsgstr "mandato {x}"\n',
    });
    await button(page, "<b>Iniciar</b>").waitFor();
    await page.getByText("line 5: the English text has no placeholder {x}").waitFor();
    await drop(page, { "es.po": `msgctxt "story"\nmsgid "${caption}"\nmsgstr "Cinco servidores."\n` });
    await page.locator(".sentence", { hasText: "Cinco servidores." }).waitFor();
    await button(page, "<b>Iniciar</b>").waitFor();
    // This stores the preferences.
    await page.keyboard.press("v");
    await page.reload();
    await started(page);
    assert.equal(await shownLanguage(page), "en");

    await open(page, { told: true, url: `${site.subPathUrl}?lang=zh`, fragment: "#story=queue-exactly-once" });
    assert.match(await page.locator(".sentence").innerText(), /\p{Script=Han}/u);
    assert.equal(await page.evaluate(() => localStorage["lockstep/language"]), undefined);
    await chooseLanguage(page, "English");
    await button(page, "Share").waitFor();
    await page.reload();
    await button(page, "Share").waitFor();
    assertNoComplaints(complaints);
  }));

test("a language whose files do not come falls back to English, and the page offers a reload", () =>
  withOwnPage({ language: "zh", fresh: true }, async (page, complaints) => {
    await page.route(/\/texts-/, (route) => route.abort());
    await open(page, { told: true });
    await button(page, "Start the election").waitFor();
    await chooseLanguage(page, "简体中文");
    await page.getByText("简体中文 could not be loaded.").waitFor();
    await page.unroute(/\/texts-/);
    await chooseLanguage(page, "简体中文");
    await waitFor(page, () => document.documentElement.lang === "zh");

    // A new version has replaced the files.
    await page.route(/\/texts-/, (route) => route.fulfill({ status: 404 }));
    await chooseLanguage(page, "Bahasa Indonesia");
    await button(page, "重新加载").waitFor();
    await shoot(page, "language-gone");
    await page.unroute(/\/texts-/);
    await Promise.all([page.waitForEvent("load"), button(page, "重新加载").click()]);
    await page.getByText("Lima server, belum ada leader.").first().waitFor();
    complaints.length = 0;
  }));

test("Chinese is searched without spaces, and the keys of an input method are no shortcuts", () =>
  withPage({ language: "zh", fresh: true }, async (page) => {
    await open(page, { told: true, fragment: "#find" });
    const field = page.locator(".finder [role=search] input");
    await field.fill("领导者崩溃");
    await page.locator("#leader-crash").waitFor();
    const before = await state(page);
    for (const composing of [{ isComposing: true }, { keyCode: 229 }]) {
      for (const key of ["Escape", "ArrowDown"]) await field.dispatchEvent("keydown", { key, ...composing });
    }
    assert.ok(await field.evaluate((field) => field === document.activeElement), "the search is open, and has the focus");
    assert.deepEqual(await state(page), before);
  }));

test("the web worker answers in the page's language", () =>
  withPage({ language: "zh" }, async (page) => {
    await open(page);
    await drop(page, { "run.json": '{ "lockstep": 1, "lab": "raft", "sed": 3 }' });
    await page.locator(".notice", { hasText: /第 1 行/ }).waitFor();
  }));
