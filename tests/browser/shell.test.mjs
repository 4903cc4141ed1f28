// The page before and around the program: how it loads, and what it may load. Nothing here knows a
// lab.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertAccessible,
  chooseLab,
  hasPages,
  open,
  seek,
  shoot,
  site,
  started,
  state,
  titled,
  waitFor,
  withOwnPage,
  withPage,
} from "./harness.mjs";

const isProgram = (url) => url.pathname.endsWith(".wasm");

for (const [where, url, theme] of [["a folder of a host", site.subPathUrl, "dark"], ["the root of a host", site.url, "light"]]) {
  test(`from ${where}, the program starts without a complaint, fetches each file once, and is accessible in the ${theme} theme`, () =>
    withOwnPage({ theme }, async (page) => {
      const fetched = [];
      page.on("request", (request) => fetched.push(new URL(request.url()).pathname));
      await open(page, { url });
      await titled(page, "Raft · Laboratory · Lockstep");
      const links = page.locator("link[rel=modulepreload], link[rel=preload]");
      const preloads = await links.evaluateAll((all) => all.map((link) => new URL(link.href).pathname));
      assert.equal(preloads.length, (await hasPages(page)) ? 3 : 2, "the loader, the program, and what loads its parts if it has any");
      assert.deepEqual(preloads.filter((path) => !fetched.includes(path)), []);
      assert.deepEqual(fetched.filter((path, index) => fetched.indexOf(path) !== index), []);
      await shoot(page, `started-${theme}`);
      await assertAccessible(page);
    }));
}

test("the shell is painted while the program is still on its way", () =>
  withOwnPage({}, async (page) => {
    let release;
    const held = new Promise((resolve) => (release = resolve));
    await page.route(isProgram, async (route) => {
      await held;
      await route.continue();
    });
    await page.goto(site.url, { waitUntil: "commit" });
    await page.waitForFunction(
      () => performance.getEntriesByName("first-contentful-paint").length > 0,
    );
    assert.match(await page.locator("#shell").innerText(), /Lockstep/);
    await shoot(page, "shell");
    await assertAccessible(page);
    release();
    await started(page);
  }));

const failed = (page) => page.locator("#shell-failed");

test("where the program cannot be loaded, the shell says so", () =>
  withOwnPage({}, async (page, complaints) => {
    await page.route(isProgram, (route) => route.abort());
    await page.goto(site.url);
    await failed(page).waitFor({ state: "visible" });
    assert.ok(complaints.some((complaint) => complaint.includes(".wasm")), complaints.join("\n"));
    complaints.length = 0;
  }));

test("a browser without WebAssembly is told which browsers have it", () =>
  withOwnPage({ language: "id-ID" }, async (page, complaints) => {
    await page.addInitScript(() => delete globalThis.WebAssembly);
    await page.goto(site.url);
    await failed(page).waitFor({ state: "visible" });
    assert.match(await failed(page).innerText(), /^Lockstep tidak dapat dimulai.*Chrome.*Firefox.*Safari/);
    complaints.length = 0;
  }));

test("so is a browser that does not understand the first script", () =>
  withOwnPage({}, async (page, complaints) => {
    const unknown = { contentType: "text/javascript", body: "this is a language of tomorrow" };
    await page.route(/start-/, (route) => route.fulfill(unknown));
    await page.goto(site.url);
    assert.match(await failed(page).innerText(), /Lockstep could not start.*Chrome/);
    await shoot(page, "too-old");
    await assertAccessible(page);
    complaints.length = 0;
  }));

for (const lab of ["Raft", "Locks", "Cache"]) {
  test(`printed, there is all of stage, timeline and checks, in black on white: ${lab}`, () =>
    withPage({ theme: "dark" }, async (page) => {
      await open(page);
      await chooseLab(page, lab);
      await page.getByRole("button", { name: `Lab: ${lab}` }).waitFor();
      await seek(page, 0.9);
      const { checks } = await state(page);
      // In a browser's order: the event comes first, so the stage keeps the layout that it has on the screen.
      await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      await page.emulateMedia({ media: "print" });
      await waitFor(page, (count) => document.querySelectorAll(".reports > li").length >= count, checks.length);
      // A4 upright and lying, less 10 mm on each side.
      for (const width of [718, 1046]) {
        await page.setViewportSize({ width, height: 800 });
        const paper = await page.evaluate(() => {
          const box = (path) => document.querySelector(path).getBoundingClientRect();
          const [stage, lanes, names, reports] = [".stage", ".lanes", ".lane-names", ".check-reports"].map(box);
          const inner = [...document.querySelectorAll(".stage *, .lanes *, .reports *")].map((one) => one.getBoundingClientRect());
          const { color, backgroundColor } = getComputedStyle(document.body);
          return {
            order: stage.bottom <= lanes.top && lanes.bottom <= reports.top,
            wide: lanes.right - names.left > innerWidth * 0.95,
            cut: inner.filter(({ left, right }) => left < -1 || right > innerWidth + 1).length,
            scrolls: document.querySelector(".panel-body").scrollHeight - document.querySelector(".panel-body").clientHeight,
            colours: [color, backgroundColor],
          };
        });
        const colours = ["rgb(0, 0, 0)", "rgb(255, 255, 255)"];
        assert.deepEqual(paper, { order: true, wide: true, cut: 0, scrolls: 0, colours });
      }
      await page.emulateMedia({ media: "screen" });
      await page.evaluate(() => dispatchEvent(new Event("afterprint")));
      await page.locator(".reports").waitFor({ state: "detached" });
      assert.equal(await page.getAttribute("html", "data-theme"), "dark");
    }));
}

test("the security policy is in force @quick", () =>
  withOwnPage({}, async (page, complaints) => {
    await open(page);
    const outcome = await page.evaluate(async () => {
      const inline = document.createElement("script");
      inline.textContent = "globalThis.inlineRan = true";
      document.body.append(inline);
      document.body.setAttribute("style", "opacity: 0.5");
      const foreign = fetch("https://foreign.invalid/").then(() => "fetched", () => "refused");
      // A timer with text is the page's way to evaluate; the browser's own tools always may.
      setTimeout("globalThis.textRan = true");
      await new Promise((resolve) => setTimeout(resolve, 100));
      return {
        inlineRan: globalThis.inlineRan ?? false,
        textRan: globalThis.textRan ?? false,
        opacity: getComputedStyle(document.body).opacity,
        foreign: await foreign,
      };
    });
    const refused = { inlineRan: false, textRan: false, opacity: "1", foreign: "refused" };
    assert.deepEqual(outcome, refused);
    for (const directive of ["script-src", "style-src", "connect-src"]) {
      const said = complaints.some((complaint) => complaint.includes(directive));
      assert.ok(said, `the harness saw no violation of ${directive}:\n${complaints.join("\n")}`);
    }
    complaints.length = 0;
  }));
