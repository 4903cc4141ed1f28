// What every browser test stands on: one Chromium for a test file, pages of a given size and theme,
// and the rule that a page which complains has failed. A complaint is a warning or error in the
// console, an uncaught exception, a violation of the content security policy (the browser logs
// those as errors), a failed request, or a request that leaves the site.
//
// `cargo xtask test` builds the page, serves it twice (at a root and below a folder) and runs the tests. On the development
// page it runs those with @quick in their name, and on the published page all. It sets these variables:
//   LOCKSTEP_URL, LOCKSTEP_SUB_PATH_URL   where the page is, ending in a slash
//   LOCKSTEP_CLI                          the command line
//   LOCKSTEP_CHROMIUM                     the browser
// A person may set LOCKSTEP_SHOTS to a folder, which then receives the screenshots that tests take.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { after } from "node:test";
import { promisify } from "node:util";
import axe from "axe-core";
import { chromium } from "playwright-core";
import { settled } from "./legibility.mjs";

function fromEnvironment(name) {
  const value = process.env[name];
  assert.ok(value, `${name} is not set: run \`cargo xtask test --browser NAME\``);
  return value;
}

export const site = {
  url: fromEnvironment("LOCKSTEP_URL"),
  subPathUrl: fromEnvironment("LOCKSTEP_SUB_PATH_URL"),
  cli: fromEnvironment("LOCKSTEP_CLI"),
};

// Chromium reads only the last `--disable-features`, so this list repeats Playwright's (`disabledFeatures` in
// playwright-core) before it adds to it.
const disabledFeatures = [
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "TcpPortRandomizationWin",
  "ThirdPartyStoragePartitioning",
  // The address bar's popups are web pages that each new window loads: 0.7 s of CPU time for every test.
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxPopup",
];

// Chromium's own services would look for hosts that a closed network does not have; the sandbox
// needs rights that a container rarely gives.
const flags = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  `--disable-features=${disabledFeatures.join(",")}`,
];

let launched;

// The file's browser, with a profile of its own that is thrown away. Started by the first test that
// needs it.
function browser() {
  launched ??= chromium.launch({
    executablePath: fromEnvironment("LOCKSTEP_CHROMIUM"),
    args: flags,
    headless: true,
  });
  return launched;
}

after(async () => (await launched)?.close());

// Gives `use` a fresh page in a fresh context (nothing stored, nothing cached) and the list of the
// page's complaints, and fails if there is one in the end. Options: `width` and `height` in CSS
// pixels, `theme` ("light" or "dark"), `language` (as in "id"), and any other that Playwright's
// newContext takes. The page is blank at first: see `open`. Most tests are about the laboratory, which the browser
// remembers to have been used last, with its details open and its timeline unfolded. With `folded` both are closed, as at
// a first visit; with `fresh` the browser remembers nothing. The service worker is blocked unless `serviceWorkers` is "allow":
// it would download the whole page for every test, and answer past a test's routes.
export async function withPage(options, use) {
  const { width = 1280, height = 800, theme = "light", language = "en", fresh = false, folded = false, ...others } = options;
  const context = await (await browser()).newContext({
    viewport: { width, height },
    colorScheme: theme,
    locale: language,
    serviceWorkers: "block",
    ...others,
  });
  await context.addInitScript(fixRandomness);
  if (!fresh) await context.addInitScript(preferLaboratory, folded);
  const page = await context.newPage();
  const complaints = listen(page);
  try {
    const result = await use(page, complaints);
    assert.deepEqual(complaints, [], "the page complained");
    return result;
  } catch (error) {
    // What the page said of itself may be why.
    const notice = await page.locator(".notices").allInnerTexts().catch(() => []);
    error.message += `\nthe page's notice: ${JSON.stringify(notice)}, its complaints: ${JSON.stringify(complaints)}`;
    throw error;
  } finally {
    await context.close();
  }
}

// Gives the page the same random bytes in every test run. It draws the seed of a new run and the quiz's bug from them.
function fixRandomness() {
  let state = 1;
  globalThis.crypto.getRandomValues = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    // The generator of Park and Miller.
    for (const at of bytes.keys()) bytes[at] = state = (state * 48_271) % (2 ** 31 - 1);
    return array;
  };
}

// Makes the page believe that it is published at `home`, or nowhere if that is null. Call it before `open`.
export const publishAt = (page, home) =>
  page.addInitScript((home) => {
    document.addEventListener("DOMContentLoaded", () => {
      document.querySelector("meta[name=lockstep-home]")?.remove();
      if (home) document.head.append(Object.assign(document.createElement("meta"), { name: "lockstep-home", content: home }));
    });
  }, home);

function preferLaboratory(folded) {
  try {
    globalThis.localStorage["lockstep/view"] ??= "laboratory";
    for (const part of ["details", "lanes"]) globalThis.localStorage[`lockstep/${part}`] ??= folded ? "closed" : "open";
  } catch {
    // A frame without a memory of its own.
  }
}

// Collects what a page complains of. A test that provokes complaints checks this list and then
// empties it.
function listen(page) {
  const complaints = [];
  page.on("console", (message) => {
    // Playwright's own word, where a test asks it to do so.
    const blocked = message.text() === "Service Worker registration blocked by Playwright";
    if (["warning", "error"].includes(message.type()) && !blocked) {
      complaints.push(`console ${message.type()}: ${message.text()}`);
    }
  });
  page.on("pageerror", (error) => complaints.push(`uncaught: ${error.stack ?? error}`));
  page.on("requestfailed", (request) => {
    complaints.push(`failed: ${request.url()}: ${request.failure()?.errorText}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) complaints.push(`status ${response.status()}: ${response.url()}`);
  });
  page.on("request", (request) => {
    const url = request.url();
    const ours = [site.url, site.subPathUrl, "data:", "blob:"];
    if (!ours.some((start) => url.startsWith(start))) {
      complaints.push(`a request left the site: ${url}`);
    }
  });
  return complaints;
}

// Opens the page (`fragment` begins with `#`) and waits until the program has taken the place of
// the shell. A link whose author says something opens as a story: with `told` it stays one, else the test goes on in
// the laboratory.
export async function open(page, { fragment = "", url = site.url, told = false } = {}) {
  await page.goto(url + fragment);
  await started(page);
  if (!told && !url.includes("?embed")) {
    await waitFor(page, () => !globalThis.lockstep.state().travelling || document.querySelector(".stage-card"));
    const leave = page.locator(".told .bar .lab").last();
    if (await leave.isVisible()) await leave.click();
  }
}

// Waits until the program has taken the place of the shell, and can do everything.
export async function started(page) {
  await page.waitForSelector("#app > *");
  await page.waitForSelector("#shell", { state: "detached" });
  await page.waitForFunction(() => globalThis.lockstep);
}

/**
 * Chooses a language in the top bar's menu.
 * @param {import("playwright-core").Page} page
 * @param {string} name the language's name for itself
 */
export async function chooseLanguage(page, name) {
  await page.locator(".language > button").click();
  await page.locator(".languages").getByRole("button", { name }).click();
}

// Keeps files back until the function that it gives is called.
export async function hold(page, files) {
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route(files, async (route) => {
    await held;
    await route.continue();
  });
  return release;
}

// Saves a picture of what the window shows, where LOCKSTEP_SHOTS asks for pictures.
export async function shoot(page, name) {
  const folder = process.env.LOCKSTEP_SHOTS;
  if (!folder) return;
  await mkdir(folder, { recursive: true });
  await page.screenshot({ path: join(folder, `${name}.png`) });
}

// Fails where axe finds a violation of WCAG 2.2 A or AA, naming the rule and the elements. `within` limits it to one part,
// such as an open menu, which covers other controls.
export async function assertAccessible(page, within = null) {
  // Not a script element, which the page's policy would refuse.
  await page.evaluate(axe.source);
  const violations = await page.evaluate(async (within) => {
    const tags = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
    const { violations } = await globalThis.axe.run(within ?? document, { runOnly: tags });
    return violations.map(({ id, help, nodes }) => {
      return { id, help, elements: nodes.map((node) => node.html) };
    });
  }, within);
  assert.deepEqual(violations, []);
}

// What the command line prints, which may end with 1 where a check fails that nobody expected.
export async function commandLine(...parameters) {
  const run = promisify(execFile)(site.cli, parameters, { maxBuffer: 1 << 26 });
  const { stdout } = await run.catch((error) => {
    if (error.code !== 1) throw error;
    return error;
  });
  return stdout.trim();
}

// What the page says of itself: see web/src/browser/api.rs.
export const state = (page) => page.evaluate(() => globalThis.lockstep.state());

// Waits until something is so in the page. `lockstep.state()` can be ahead of the drawing, because Yew pauses after a slow
// update: call `settled` before reading an element.
export async function waitFor(page, what, argument) {
  await page.waitForFunction(what, argument, { timeout: 20_000 });
}

// Goes to a time of the run, and waits until the page is there and has drawn it.
export async function seek(page, seconds) {
  await page.evaluate((time) => globalThis.lockstep.seek(time), seconds);
  await waitFor(
    page,
    (time) => {
      const { time_us, travelling } = globalThis.lockstep.state();
      return !travelling && time_us === Math.round(time * 1e6);
    },
    seconds,
  );
  await settled(page);
}

// Opens the laboratory's menu or list of this name, unless it is open.
export async function unfold(page, name) {
  const button = page.locator("button[aria-expanded]").and(page.getByRole("button", { name }));
  if ((await button.getAttribute("aria-expanded")) === "false") await button.click();
}

// The buttons that open the parts of the page, in any language.
const OPENERS = {
  more: ".page-menu > button",
  run: ".chooser > button",
  network: ".faults > button",
  view: ".pictures > button",
  speed: ".skip > button",
  details: "button.details",
  lanes: "button.unfold",
};

// Opens menus, the details or the timeline's lanes, unless they are open: see `OPENERS`.
export async function show(page, ...parts) {
  for (const part of parts) {
    const button = page.locator(OPENERS[part]);
    if ((await button.getAttribute("aria-expanded")) === "false") await button.click();
    await button.and(page.locator("[aria-expanded=true]")).waitFor();
  }
}

// Opens a menu, and presses its button of this name.
export async function choose(page, menu, name) {
  await show(page, menu);
  await page.locator(".dropdown-panel").getByRole("button", { name }).click();
}

// Opens the details at the tab of this name.
export async function showTab(page, name) {
  await show(page, "details");
  await page.getByRole("tab", { name }).click();
}

// Opens a scenario of the current lab, by its value or `{ label }`.
export async function chooseScenario(page, scenario) {
  await show(page, "run");
  await page.locator(".chooser select").selectOption(scenario);
  await page.locator(".dropdown-panel").waitFor({ state: "detached" });
}

// Asks for a lab in the run's menu.
export async function chooseLab(page, lab) {
  await show(page, "run");
  await page.locator(".lab-choice b").getByText(lab, { exact: true }).click();
}

// Opens each lab with the run's menu, and gives `use` its name.
export async function inEachLab(page, use) {
  await show(page, "run");
  for (const lab of await page.locator(".lab-choice b").allInnerTexts()) {
    await chooseLab(page, lab);
    await page.getByRole("button", { name: `Lab: ${lab}` }).waitFor();
    await settled(page);
    await use(lab);
  }
}
