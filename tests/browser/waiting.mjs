// Keeps tests in step with the page, so that no verdict depends on the machine's speed.
//
// Yew draws some time after an action, and the page replays and reads a run over several frames. The page reports both through
// `lockstepProbe` (web/src/browser/probe.rs). A test need not ask: Playwright's calls are wrapped so that they do.

import { errors } from "playwright-core";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {(page: Page, call: () => Promise<unknown>) => Promise<unknown>} Wrapper */

/** The calls that read the page once. They wait until it has settled. */
const READS = `all allInnerTexts allTextContents boundingBox count evaluate evaluateAll $eval $$eval getAttribute innerHTML innerText
  inputValue isChecked isDisabled isEnabled isHidden isVisible screenshot textContent`.split(/\s+/);
/** The calls that give input. They wait only until the page has drawn, so that a test can interrupt its work. */
const INPUTS = "check click dblclick dispatchEvent fill focus hover press selectOption tap type uncheck".split(" ");
/** The calls that wait. They time out only when the page's work has stopped making progress. */
const WAITS = ["waitFor", "waitForFunction", "waitForSelector"];

/** @type {Function | undefined} Playwright's own `page.evaluate`, once that has been wrapped. */
let plainEvaluate;

/**
 * Evaluates a function in the page at once.
 * @param {Page} page
 * @param {Function} what
 * @param {unknown} [argument]
 * @returns {Promise<any>}
 */
export const evaluateNow = (page, what, argument) => (plainEvaluate ?? page.evaluate).call(page, what, argument);

/**
 * Runs in the page. Does nothing before the program has published its probe.
 * @param {{ awaitsWork: boolean, awaitsFrame: boolean }} options
 */
async function settle({ awaitsWork, awaitsFrame }) {
  const PATIENCE_MS = 60_000;
  /** @type {<T>(promise: Promise<T>) => Promise<T>} */
  const patiently = (promise) =>
    new Promise((resolve, reject) => {
      const timer = setTimeout(reject, PATIENCE_MS, new Error("the page has stopped drawing"));
      promise.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  // A frame's observers of sizes run after its callbacks, and before the next task.
  const afterFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  let [idleFrames, changed_ms] = [0, performance.now()];
  while (globalThis.lockstepProbe) {
    const probe = globalThis.lockstepProbe;
    const { changes, is_pending } = await patiently(probe.drawn());
    if (!awaitsWork) return;
    const isMeasured = probe.measured === changes;
    // A page that plays changes in every frame.
    if (!is_pending && ((isMeasured && !awaitsFrame) || idleFrames >= 2)) return;
    if (!isMeasured) changed_ms = performance.now();
    if (performance.now() - changed_ms > PATIENCE_MS) throw new Error("the page's pending work makes no progress");
    idleFrames = is_pending ? 0 : idleFrames + 1;
    await patiently(afterFrame());
    [probe.measured, awaitsFrame] = [changes, false];
  }
}

/** @type {WeakSet<Page>} The pages whose requests a test intercepts. Their pending work may never end. */
const intercepted = new WeakSet();

/**
 * Waits until nothing is pending, and the page has drawn for the size of its window.
 * @param {Page} page
 * @returns {Promise<void>}
 */
export const settled = (page) => evaluateNow(page, settle, { awaitsWork: true, awaitsFrame: true });

/** Counts the messages of web workers, which show that a computation makes progress. Runs in the page. */
export function countWorkerMessages() {
  globalThis.workerMessages = 0;
  globalThis.Worker = class extends Worker {
    /** @param {ConstructorParameters<typeof Worker>} parameters */
    constructor(...parameters) {
      super(...parameters);
      this.addEventListener("message", () => (globalThis.workerMessages += 1));
    }
  };
}

// Runs in the page. Returns a text that changes while a web worker or the page works.
async function progress() {
  const status = await Promise.race([globalThis.lockstepProbe?.drawn(), new Promise((resolve) => setTimeout(resolve, 10_000))]);
  return `${globalThis.workerMessages} ${status?.is_pending ? status.changes : ""}`;
}

/**
 * Waits for as long as the page makes progress between two timeouts.
 * @template T
 * @param {Page} page
 * @param {() => Promise<T>} wait
 * @returns {Promise<T>}
 */
async function whileProgressing(page, wait) {
  for (let /** @type {string | undefined} */ before; ; ) {
    try {
      return await wait();
    } catch (error) {
      /** @type {string | undefined} */
      const now = error instanceof errors.TimeoutError ? await evaluateNow(page, progress) : before;
      if (now === before) throw error;
      before = now;
    }
  }
}

/**
 * Replaces the methods of these names by `wrapper`, which gets the page and the original call.
 * @param {Record<string, any>} prototype
 * @param {string[]} names
 * @param {(object: any) => Page} pageOf
 * @param {Wrapper} wrapper
 */
function wrap(prototype, names, pageOf, wrapper) {
  for (const name of names.filter((name) => name in prototype)) {
    const original = prototype[name];
    prototype[name] = function (/** @type {unknown[]} */ ...parameters) {
      return wrapper(pageOf(this), () => original.apply(this, parameters));
    };
  }
}

/**
 * Returns a wrapper that lets the page settle first.
 * @param {(page: Page) => boolean} awaitsWork
 * @returns {Wrapper}
 */
const settling = (awaitsWork) => async (page, call) => {
  await evaluateNow(page, settle, { awaitsWork: awaitsWork(page), awaitsFrame: false }).catch((error) => {
    // The page is being left, and the call itself waits for the next one.
    if (!error.message.includes("Execution context was destroyed")) throw error;
  });
  return call();
};
const beforeRead = settling((page) => !intercepted.has(page));
const beforeInput = settling(() => false);

/**
 * Wraps the calls of this page's keyboard, and those of all pages and locators.
 * @param {Page} page
 */
export function waitBeforeEachCall(page) {
  wrap(page.keyboard, INPUTS, () => page, beforeInput);
  if (plainEvaluate) return;
  const [pages, locators] = [page, page.locator("html")].map(Object.getPrototypeOf);
  plainEvaluate = pages.evaluate;
  /** @type {[object, (object: any) => Page][]} */
  const wrapped = [[pages, (page) => page], [locators, (locator) => locator.page()]];
  for (const [prototype, pageOf] of wrapped) {
    wrap(prototype, READS, pageOf, beforeRead);
    wrap(prototype, INPUTS, pageOf, beforeInput);
    wrap(prototype, WAITS, pageOf, whileProgressing);
  }
  wrap(pages, ["route"], (page) => page, (page, call) => (intercepted.add(page), call()));
}
