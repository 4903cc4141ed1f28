// "Write your own": the doors, the editor, a test that fails and one that passes, and the drafts.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { assertAccessible, open, shoot, state, waitFor, withPage } from "./harness.mjs";

const laptop = { width: 1280, height: 720, fresh: true, permissions: ["clipboard-read", "clipboard-write"] };
const phone = { width: 390, height: 844, hasTouch: true, isMobile: true, theme: "dark", language: "id", fresh: true };

const ECHO = `on("request", function ask({ id, text }) {
  console.log("asking", id);
  send("n2", { type: "echo", id, text });
  setTimer(\`retry \${id}\`, 100, () => ask({ id, text }));
});
on("echoed", ({ id, token }) => {
  clearTimer(\`retry \${id}\`);
  send("c1", { type: "reply", id, token });
});
`;

const button = (page, name) => page.getByRole("button", { name, exact: true });
const editor = (page) => page.locator(".cm-content");
const banner = (page, text) => page.locator(".test-banner").getByText(text).waitFor({ timeout: 120_000 });
const showsCode = (page, part) => waitFor(page, (part) => document.querySelector("code-editor")?.value?.includes(part), part);

async function replaceCode(page, text) {
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

async function share(page) {
  await page.locator(".share").click();
  await waitFor(page, () => location.hash.length > 40);
  return page.evaluate(() => location.hash);
}

test("@quick the starter of echo fails, and a solution passes", () =>
  withPage(laptop, async (page) => {
    await open(page, { told: true });
    await page.getByRole("button", { name: /^Write your own/ }).click();
    await editor(page).waitFor();
    await page.getByRole("region", { name: "Task" }).getByText("every 20 ms").waitFor();
    assert.equal(await page.locator(".cm-line").first().getAttribute("lang"), "en");
    await shoot(page, "write-start");
    // The second click lands on Stop, and must not end the test.
    await button(page, "Test").dblclick();
    await banner(page, "Shortened from");
    await banner(page, "Run 1 (seed 0) failed");
    assert.equal((await state(page)).replay, "verified");
    await assertAccessible(page);
    await shoot(page, "write-failed");
    const rows = await page.locator(".cm-scroller").evaluate((it) => it.clientHeight / parseFloat(getComputedStyle(it).lineHeight));
    assert.ok(rows >= 25, `the editor has ${rows} lines`);
    // A moment leads to its line, and a line's number to its moment.
    await page.getByRole("button", { name: /message to n\d is lost/ }).click();
    await page.locator(".cm-gutter .number.current").getByText(/[2-4]/).waitFor();
    await page.locator(".cm-gutter .number").getByText("1").click();
    await page.locator(".moments .selected").getByText("n1 handles a message from c1.").waitFor();
    await button(page, "Open the whole run").click();
    await page.getByText("n1 just ran this").waitFor();

    await replaceCode(page, ECHO);
    await page.getByText("The run shows an earlier version").waitFor();
    await page.keyboard.press("ControlOrMeta+Enter");
    await banner(page, "No check failed in 301 runs");
    assert.equal(await page.locator("code-editor").evaluate((it) => it.value), ECHO);
    await page.getByRole("button", { name: /^Echo.*passed/ }).waitFor();
    await shoot(page, "write-passed");
    await page.getByRole("button", { name: /more runs/ }).click();
    await button(page, "Stop").click();
    await button(page, "Next: Exactly once").click();
    await showsCode(page, "total += amount");
  }));

test("the editor completes, marks errors and handlers, and keeps its keys", () =>
  withPage({ ...laptop, theme: "dark" }, async (page) => {
    await open(page, { fragment: "#write=echo" });
    await replaceCode(page, "");
    await page.keyboard.press("Delete");
    await page.keyboard.type("let a = 1;\nsetTi");
    await page.getByRole("option", { name: "setTimer(name, ms, action)" }).waitFor();
    await page.keyboard.type(" ?");
    await page.locator(".error-text").getByText("SyntaxError").waitFor();
    assert.equal(await page.locator(".cm-line.error").innerText(), "setTi ?");
    assert.deepEqual([(await state(page)).playing, await page.getByRole("dialog").count()], [false, 0]);
    await shoot(page, "write-error");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Tab");
    assert.equal(await page.evaluate(() => document.activeElement.localName), "button");

    await replaceCode(page, ECHO);
    await button(page, "Run").click();
    await button(page, "Console").click();
    await page.getByRole("button", { name: /n1\s*asking 1/ }).click();
    await page.getByText("n1 just ran this").waitFor();
    assert.equal(await page.locator(".cm-line.ran").count(), 5);
    assert.match(await page.locator(".cm-line.sent").innerText(), /send\("n2"/);
    await page.keyboard.press("m");
    await page.locator(".cm-line.selected").getByText('"echo"').waitFor();
    await assertAccessible(page);
    await shoot(page, "write-marks");

    await replaceCode(page, 'const node = {\n  ask(m) {\n    console.log("asked");\n  },\n};\non("request", (m) => node.ask(m));');
    await button(page, "Run").click();
    await page.getByRole("button", { name: /n1\s*asked/ }).first().click();
    await page.locator(".cm-line.ran", { hasText: "ask(m) {" }).getByText("n1 just ran this").waitFor();
  }));

test("a draft outlasts a reload, a link and a dropped file, and follows another tab", () =>
  withPage(laptop, async (page) => {
    await open(page, { fragment: "#write=echo" });
    await replaceCode(page, "// theirs");
    await button(page, "Run").click();
    const fragment = await share(page);
    await replaceCode(page, "// mine");
    await page.getByText("The run shows an earlier version").waitFor();
    await page.reload();
    await showsCode(page, "// mine");

    const other = await page.context().newPage();
    await open(other, { fragment });
    await showsCode(other, "// theirs");
    await button(other, "Show my draft").click();
    await showsCode(other, "// mine");
    await other.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["// dropped"], "node.js"));
      document.querySelector("code-editor").shadowRoot.querySelector(".cm-content").dispatchEvent(
        new DragEvent("drop", { dataTransfer, bubbles: true, composed: true, cancelable: true }),
      );
    });
    await showsCode(page, "// dropped");
    await other.close();

    await button(page, "File").click();
    await shoot(page, "write-files");
    await page.getByRole("button", { name: /^1 back/ }).click();
    await button(page, "File").click();
    const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as a .js file").click()]);
    assert.deepEqual([download.suggestedFilename(), await readFile(await download.path(), "utf8")], ["echo.js", "// mine"]);
  }));

test("a phone finds the editor, edits, and watches the failure", () =>
  withPage(phone, async (page) => {
    await open(page, { fragment: "#find=uji+kode+saya", told: true });
    await page.getByRole("link", { name: "Periksa trace" }).waitFor();
    await page.getByRole("link", { name: "Tulis sendiri" }).tap();
    await editor(page).waitFor();
    await assertAccessible(page);
    await shoot(page, "write-phone-code");
    await replaceCode(page, '\nthrow new Error("<b>oops</b>");');
    await button(page, "Uji").tap();
    await banner(page, "<b>oops</b>");
    // That sentence comes before shrinking has ended, and so before the failing run is open.
    await banner(page, "Ini gagal tanpa gangguan");
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing is too wide");
    await shoot(page, "write-phone-run");

    const fragment = await share(page);
    await page.goto("about:blank");
    await open(page, { fragment });
    await banner(page, "Simulasi ini gagal");
    await button(page, "Kode").tap();
    await page.locator(".cm-line.error").getByText("oops").waitFor();
  }));
