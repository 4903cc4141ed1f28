// Keeping a run and handing it on: saved in the browser, as a link, as a file, inside another page. (Without a network:
// see offline.test.mjs.)

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { assertAccessible, choose, open, seek, shoot, site, started, state, waitFor, withOwnPage, withPage } from "./harness.mjs";
import { variants } from "./sample.mjs";

const dialog = (page) => page.getByRole("dialog");
const named = (page, name) => dialog(page).getByRole("button", { name, exact: true });

async function showKept(page) {
  await choose(page, "run", "Save…");
  await dialog(page).waitFor();
}

async function save(page, name) {
  await dialog(page).getByRole("textbox", { name: "Name" }).fill(name);
  await page.keyboard.press("Enter");
  await dialog(page).locator(".kept-run b", { hasText: name }).waitFor();
}

const keptNames = (page) => dialog(page).locator(".kept-run b").allInnerTexts();

test("a run is saved, found after a reload, opened, renamed, overwritten and deleted", () =>
  withPage({}, async (page) => {
    await open(page);
    await seek(page, 0.7);
    const { digest } = await state(page);
    await showKept(page);
    await save(page, "one");
    await save(page, "two");
    await page.reload();
    await started(page);
    await page.keyboard.press("a");
    await dialog(page).locator(".kept-run").first().waitFor();
    assert.deepEqual((await keptNames(page)).sort(), ["one", "two"]);
    await dialog(page).locator(".kept-run", { hasText: "one" }).click();
    await dialog(page).waitFor({ state: "detached" });
    await waitFor(page, () => globalThis.lockstep.state().replay === "verified");
    assert.equal((await state(page)).digest, digest);
    await showKept(page);
    await named(page, "Rename: two").click();
    await dialog(page).locator(".kept").getByRole("textbox").fill("three");
    await page.keyboard.press("Enter");
    await dialog(page).locator(".kept-run b", { hasText: "three" }).waitFor();
    assert.deepEqual((await keptNames(page)).sort(), ["one", "three"]);
    // The name of the run that was opened is still there: saving again takes its place.
    await page.keyboard.press("Escape");
    await seek(page, 1.1);
    const later = await state(page);
    await showKept(page);
    await dialog(page).getByRole("button", { name: "Overwrite" }).click();
    await dialog(page).getByText("Saved in this browser.").waitFor();
    assert.equal((await keptNames(page)).length, 2);
    await named(page, "Delete: three").click();
    await named(page, "Yes, delete").click();
    await dialog(page).locator(".kept-run", { hasText: "three" }).waitFor({ state: "detached" });
    await dialog(page).locator(".kept-run", { hasText: "one" }).click();
    await waitFor(page, () => globalThis.lockstep.state().replay === "verified");
    assert.equal((await state(page)).digest, later.digest);
  }));

test("where the browser has no room, it is said, and nothing is lost", () =>
  withPage({}, async (page) => {
    await open(page);
    await showKept(page);
    await save(page, "one");
    const setItem = await page.evaluateHandle(() => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
      return setItem;
    });
    await dialog(page).getByRole("textbox", { name: "Name" }).fill("two");
    await page.keyboard.press("Enter");
    await dialog(page).getByRole("alert").getByText("storage is full or blocked").waitFor();
    assert.deepEqual(await keptNames(page), ["two", "one"]);
    await dialog(page).locator(".kept-run", { hasText: "Only in open tabs" }).waitFor();
    await setItem.evaluate((setItem) => void (Storage.prototype.setItem = setItem));
  }));

// What is downloaded by pressing a button: its name and its text.
async function downloaded(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), named(page, name).click()]);
  return [download.suggestedFilename(), readFileSync(await download.path(), "utf8")];
}

test("exports hold what the command line prints", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page);
    await page.keyboard.press("ArrowRight");
    await seek(page, 0.6);
    await page.evaluate(() => globalThis.lockstep.step(1));
    const { steps } = await state(page);
    const link = await page.evaluate(() => new URL(globalThis.lockstep.link()).hash);
    const printed = (format) =>
      execFileSync(site.cli, ["export", link, "--format", format], { encoding: "utf8", maxBuffer: 1 << 28 });
    const body = (text, intent) => text.split("\n").filter((line) => !line.startsWith(intent)).join("\n");
    await showKept(page);
    const [eventsName, events] = await downloaded(page, "Events (NDJSON)");
    assert.equal(eventsName, `lockstep-${steps}.ndjson`);
    assert.ok(events === printed("ndjson") && events.length > 10_000);
    const [diagramName, diagram] = await downloaded(page, "Diagram (Mermaid)");
    assert.match(diagramName, /\.mmd$/);
    assert.equal(body(diagram, "%%"), body(printed("mermaid"), "%%"));
    await named(page, "Copy as golden script").click();
    await dialog(page).getByText("Copied.").waitFor();
    const script = await page.evaluate(() => navigator.clipboard.readText());
    assert.equal(body(script, "#"), body(printed("golden"), "#"));
    const [pictureName, picture] = await downloaded(page, "Timeline (SVG)");
    assert.match(pictureName, /\.svg$/);
    const drawn = await page.evaluate((text) => {
      const image = new DOMParser().parseFromString(text, "image/svg+xml");
      if (image.querySelector("parsererror")) return "not XML";
      return [image.querySelector("title").textContent, image.querySelectorAll("path").length > 10];
    }, picture);
    assert.deepEqual(drawn, ["How does a cluster get its first leader? 0.000 – 2.000 s", true]);
    const [fileName, file] = await downloaded(page, "Save as a file");
    assert.match(fileName, /\.json$/);
    assert.equal(JSON.parse(file).lab, "raft");
  }));

test("a scenario file is opened by its button and by dropping it @quick", () =>
  withPage({}, async (page) => {
    await open(page);
    await showKept(page);
    const file = (seed) => JSON.stringify({ lockstep: 1, lab: "raft", seed });
    await dialog(page).locator("input[type=file]").setInputFiles({
      name: "a.json",
      mimeType: "application/json",
      // As Windows' editor saves it, with a comment of its author.
      buffer: Buffer.from(`\ufeff// Who leads?\r\n${file(77)}`, "utf16le"),
    });
    await dialog(page).waitFor({ state: "detached" });
    assert.equal((await state(page)).seed, "77");
    await page.evaluate((text) => {
      const data = new DataTransfer();
      data.items.add(new File([text], "b.json"));
      document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer: data }));
    }, file(78));
    await waitFor(page, () => globalThis.lockstep.state().seed === "78");
  }));

test("the share dialog counts, announces the copy once, and gives the code for another page", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page);
    await seek(page, 0.6);
    await page.getByRole("button", { name: "Share this moment" }).click();
    await page.getByRole("button", { name: "Story, embed and more" }).click();
    const link = await dialog(page).getByLabel("Link", { exact: true }).inputValue();
    assert.equal(link, page.url());
    // The page parts thousands by a narrow space.
    const length = String(link.length).replace(/(?=\d{3}$)/, "\\s?");
    await dialog(page).getByText(new RegExp(`${length} characters; up to 2`)).waitFor();
    assert.equal(await dialog(page).locator(".notice").count(), 0);
    await dialog(page).getByRole("switch", { name: "Starts playing by itself" }).click();
    assert.equal(await dialog(page).locator(".trouble").count(), 0);
    await named(page, "Copy").nth(1).click();
    await dialog(page).getByText("Copied.").waitFor();
    const code = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(code, /^<iframe src="[^"]+\?embed&amp;controls=play,step,speed,branch,act&amp;play#[\w-]+" /);
    await shoot(page, "share-dialog");
  }));

test("the notice of a copied link stays small in a story", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page, { fragment: "#story=split-vote", told: true });
    await page.getByRole("button", { name: "Share" }).click();
    await page.getByRole("button", { name: "Story, embed and more" }).waitFor();
    assert.ok((await page.locator(".notice").boundingBox()).height < 130);
  }));

test("a link that is too long for some programs is not handed out in silence", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page);
    const scribble = (n) => [..."abcdefghij"].map((letter) => `${letter}${(n * 7919) % 9973}`).join("").slice(0, 24);
    const choices = Array.from({ length: 150 }, (_, n) => {
      return { at: `${500 + n * 13}ms`, client: "c1", put: [`k${n}`, scribble(n)] };
    });
    await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify({ lockstep: 1, lab: "raft", choices }));
    await waitFor(page, () => globalThis.lockstep.state().origin === "file");
    await page.keyboard.press("s");
    await dialog(page).getByText("Send the file instead.").waitFor();
    await shoot(page, "long-link");
    const [, file] = await downloaded(page, "Save as a file");
    assert.equal(JSON.parse(file).choices.length, 150);
    await assertAccessible(page, "dialog");
  }));

for (const [name, options] of variants(
  [["on a phone", { width: 390, height: 844, hasTouch: true, isMobile: true }]],
  [["dark", { width: 1440, height: 900, theme: "dark" }], ["light", { width: 1440, height: 900 }]],
)) {
  test(`the dialogs are accessible, ${name}`, () =>
    withPage(options, async (page) => {
      await open(page);
      await seek(page, 0.6);
      await page.keyboard.press("a");
      await save(page, "a name that is long enough to need a second line");
      await assertAccessible(page, "dialog");
      await shoot(page, `keeping-${name.replaceAll(" ", "-")}`);
      await dialog(page).getByRole("button", { name: /^Rename:/ }).click();
      await assertAccessible(page, "dialog");
      const wider = await page.evaluate(() => document.querySelector("dialog").scrollWidth - innerWidth);
      assert.ok(wider <= 0);
      await page.keyboard.press("Escape");
      await page.keyboard.press("?");
      await assertAccessible(page, "dialog");
    }));
}

// A page that is embedded, in a frame as low as promised.
const frame = { width: 640, height: 360 };

test("embedded, there is stage and timeline, and what was asked for", () =>
  withPage(frame, async (page) => {
    await open(page);
    await seek(page, 0.6);
    const { digest } = await state(page);
    const link = new URL(await page.evaluate(() => globalThis.lockstep.link()));
    await page.goto("about:blank");
    await open(page, { url: `${site.url}?embed`, fragment: link.hash });
    await waitFor(page, () => globalThis.lockstep.state().replay === "verified");
    assert.equal(await page.locator(".bar, .panel, .tools, .faults, .chooser").count(), 0);
    for (const part of [".stage", ".scrubber"]) {
      const { y, height } = await page.locator(part).first().boundingBox();
      assert.ok(y >= 0 && height > 60 && y + height <= frame.height + 1, `${part} ${y} ${height}`);
    }
    const overflow = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
    assert.ok(overflow <= 0, `${overflow} px too high`);
    await shoot(page, "embed");
    await assertAccessible(page);
    // What has no control has no key.
    for (const key of ["1", "k", "n", "s", "a"]) await page.keyboard.press(key);
    assert.equal((await state(page)).digest, digest);
    assert.equal(await dialog(page).count(), 0);
    const [other] = await Promise.all([
      page.context().waitForEvent("page"),
      page.getByRole("button", { name: "Open in Lockstep" }).click(),
    ]);
    await started(other);
    assert.equal(new URL(other.url()).search, "");
    await waitFor(other, () => globalThis.lockstep.state().replay === "verified");
    assert.equal((await state(other)).digest, digest);
    assert.equal(await other.locator(".bar").count(), 1);
  }));

test("embedded, it plays by itself where asked, and interventions can be let in", () =>
  withPage({ width: 700, height: 520 }, async (page) => {
    await open(page, { url: `${site.url}?embed&play&controls=act` });
    await waitFor(page, () => globalThis.lockstep.state().time_us > 50_000);
    await page.evaluate(() => globalThis.lockstep.pause());
    await page.keyboard.press("1");
    await page.getByRole("button", { name: /^Pause/ }).waitFor();
    assert.equal(await page.getByRole("button", { name: /^Pause/ }).count(), 1, "the intervention, and no control of playback");
    await page.keyboard.press("k");
    await page.waitForSelector(".server.down[data-node=n1]");
    await shoot(page, "embed-act");
  }));

test("embedded, the shell does not show the whole page first", () =>
  withOwnPage(frame, async (page) => {
    let release;
    const held = new Promise((resolve) => (release = resolve));
    await page.route((url) => url.pathname.endsWith(".wasm"), async (route) => {
      await held;
      await route.continue();
    });
    await page.goto(`${site.url}?embed`, { waitUntil: "commit" });
    await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint").length > 0);
    assert.equal(await page.locator("#shell .bar").isVisible(), false);
    release();
    await started(page);
  }));
