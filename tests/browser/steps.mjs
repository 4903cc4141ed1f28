// Operates the steps in a story's bottom bar.

import { settled } from "./waiting.mjs";

/**
 * Goes to a step of a story with the bottom bar: by its row of steps at a desk, and by its list on a phone.
 * @param {import("playwright-core").Page} page
 * @param {number} [number] from 1; by default, the last
 */
export async function goToStep(page, number = Number.MAX_SAFE_INTEGER) {
  await page.locator(".lesson-steps:visible").first().waitFor();
  while (await page.evaluate(tapTowards, number)) await settled(page);
  await settled(page);
}

/**
 * Runs in the page. Uses the control that leads nearest to a step, and tells whether another tap is needed.
 * @param {number} wanted
 */
function tapTowards(wanted) {
  const [bar] = [...document.querySelectorAll(".lesson-steps")].filter((it) => it.checkVisibility({ visibilityProperty: true }));
  const list = bar.querySelector("select");
  if (list) {
    list.selectedIndex = Math.min(wanted, list.length) - 1;
    list.dispatchEvent(new Event("change", { bubbles: true }));
    return false;
  }
  const steps = /** @type {HTMLElement[]} */ ([...bar.querySelectorAll("li > *, .folded-steps")]).filter((it) => it.checkVisibility());
  /** @type {(step: Element) => number} */
  const distance = (step) => Math.abs(wanted - Number((step.querySelector("b") ?? step).textContent?.split("–").at(-1)));
  const nearest = steps.reduce((best, step) => (distance(step) < distance(best) ? step : best));
  const isThere = nearest.matches("[aria-current]") || distance(nearest) === 0;
  nearest.click();
  return !isThere;
}

/**
 * Waits until the bottom bar shows a story at the step with this number.
 * @param {import("playwright-core").Page} page
 * @param {number} number
 */
export const atStep = (page, number) =>
  page.locator(".lesson-steps :is([aria-current] > b, small):visible", { hasText: new RegExp(`^${number}\\b`) }).first().waitFor();
