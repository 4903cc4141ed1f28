// The type of a scene, and the taps that scenes share. A scene brings the page to what one picture of the manual shows.

import { open, pressEntry, unfold } from "../harness.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 *
 * @typedef {object} Scene
 * @property {(page: Page) => Promise<unknown>} show
 * @property {import("../pages.mjs").Options} [window] what differs from `WINDOW`
 * @property {string} [subject] a selector: the picture is cropped to the box around its elements. By default, it has the whole window
 * @property {number} [scale] the picture's pixels for each CSS pixel; by default, at most 1
 * @property {("light" | "dark")[]} [themes] by default, only the light one
 * @property {string} [filmedKey] the lab's button whose move is filmed, for a moving picture
 */

/** @type {import("../pages.mjs").Options} A first visit, in a window that is about as wide as the manual's text. */
export const WINDOW = { width: 1000, height: 620, font: "noto", fresh: true, autoplay: true, permissions: ["clipboard-read", "clipboard-write"] };

/** The lab's picture and its buttons. */
export const STAGE = ".stage-card";
/** The same, below the beats and the sentence. */
export const RESULT = `.run-bar, ${STAGE}`;
/** The address that pictures show in links, in place of the tests' server. */
export const HOME = "https://example.edu/lockstep/";

/** @param {Page} page */
export const atResult = (page) => page.waitForFunction("!lockstep.state().playing");

/**
 * Presses the buttons with these labels, and lets each play to its result.
 * @param {Page} page
 * @param {string[]} names
 */
export async function press(page, ...names) {
  for (const name of names) {
    await page.getByRole("button", { name, exact: true }).first().click();
    await atResult(page);
  }
}

/**
 * Opens a lab, and presses its buttons of these names in the code.
 * @param {Page} page
 * @param {string} lab
 * @param {string[]} keys
 */
export async function play(page, lab, ...keys) {
  await open(page, { fragment: `#lab=${lab}` });
  await move(page, ...keys);
}

/**
 * Presses the open lab's buttons of these names in the code.
 * @param {Page} page
 * @param {string[]} keys
 */
export async function move(page, ...keys) {
  for (const key of keys) {
    await page.locator(`[data-key=${key}]`).click();
    await atResult(page);
  }
}

/**
 * @param {Page} page
 * @param {string} node
 */
export const tapNode = (page, node) => page.locator(`[data-node=${node}]`).first().click();

/**
 * Plays the moves of docs/first-lesson.md: a follower is cut off, misses a write, and returns.
 * @param {Page} page
 */
export async function playLesson(page) {
  await play(page, "raft");
  await tapNode(page, "n3");
  await pressEntry(page, "Cut off");
  await atResult(page);
  await move(page, "write", "partition");
}

/**
 * Plants a bug with What if.
 * @param {Page} page
 * @param {string} label
 */
export async function breakRule(page, label) {
  await unfold(page, "What if");
  await page.getByLabel("Break a rule").selectOption({ label });
  await atResult(page);
}
