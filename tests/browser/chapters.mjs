// The helpers of the tests of the chapters' pages.

import { readdirSync } from "node:fs";
import { site } from "./site.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */

export const PHONE = { width: 390, height: 664, fresh: true };
export const DESK = { width: 1280, height: 720, fresh: true, theme: "dark" };

/** The slugs of all chapters, in their order. */
export const SLUGS = readdirSync("web/learn/chapters")
  .sort((one, other) => parseInt(one) - parseInt(other))
  .map((name) => name.replace(/^\d+-|\.md$/g, ""));

/**
 * Returns a chapter's address.
 * @param {string} slug
 * @param {string} language the folder of a translation, such as "id/"
 */
export const pageOf = (slug, language = "") => `${site.subPathUrl}${language}learn/${slug}/`;

/**
 * Finds the visible matches of a selector.
 * @param {Page | Locator} within
 * @param {string} selector
 */
export const shown = (within, selector) => within.locator(selector).filter({ visible: true });

/**
 * Waits until the program has taken a figure over.
 * @param {Locator} figure
 */
export const live = (figure) => figure.and(figure.page().locator("[data-live]")).waitFor();

/**
 * Makes the browser ask to save data, so that only a tap starts the program.
 * @param {Page} page
 */
export const saveData = (page) => page.addInitScript(() => Object.defineProperty(navigator, "connection", { value: { saveData: true } }));

/**
 * Tells whether the build has drawn the figures. The development build does not.
 * @param {Page} page
 */
export const hasStills = async (page) => (await page.locator(".figure-steps").count()) > 0;
