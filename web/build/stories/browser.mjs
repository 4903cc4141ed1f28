// Imitates as much of a browser as the published program needs to draw a story. It takes over the thread's global variables.
import { readFileSync } from "node:fs";
import { setImmediate as nextTask } from "node:timers/promises";
import { fileURLToPath, pathToFileURL } from "node:url";
import { runInThisContext } from "node:vm";
import { parseHTML } from "linkedom";

/**
 * A size of window.
 * @typedef {object} Form
 * @property {string} name the class of its pictures, by which the style sheets choose
 * @property {boolean} isNarrow
 * @property {[number, number]} roomPx the width and the height that are left for the picture
 * @property {boolean} [reducesMotion]
 */

/** The width of a story's timeline in a window of 1280 pixels, and on a phone. */
const TIMELINE_PX = { wide: 1_044, narrow: 310 };
/** Longer timers never fire. They only close notices and write the history. */
const MAX_WAIT_MS = 400;
const DOM_CLASSES = `Document Element Event EventTarget HTMLAnchorElement HTMLCanvasElement HTMLElement HTMLInputElement
  HTMLSelectElement HTMLTextAreaElement Node SVGElement ShadowRoot Text`.split(/\s+/);

/** @type {Form} */
let form = { name: "", isNarrow: false, roomPx: [0, 0] };
/** @type {Set<() => void>} The listeners of media queries, and the observers of sizes. */
const watchers = new Set();
/** @type {Map<number, FrameRequestCallback>} */
const frames = new Map();
/** @type {Map<number, () => void>} The short timers. They fire with the next frame, since waiting for them would only take time. */
const timers = new Map();
let lastId = 0;

/** @param {string} query */
const matches = (query) => query === "all" || (query.includes("32em") && form.isNarrow) || (query.includes("reduced-motion") && Boolean(form.reducesMotion));

/** @param {string} query */
const matchMedia = (query) => ({
  get matches() {
    return matches(query);
  },
  /** @type {(name: string, listener: (event: object) => void) => void} */
  addEventListener(name, listener) {
    let matched = matches(query);
    watchers.add(() => matched !== (matched = matches(query)) && listener({ type: name }));
  },
  removeEventListener() {},
});

class ResizeObserver {
  /** @param {() => void} report */
  constructor(report) {
    this.report = () => watchers.has(this.report) && report();
  }

  observe() {
    watchers.add(this.report);
    queueMicrotask(this.report);
  }

  disconnect() {
    watchers.delete(this.report);
  }
}

/** A web worker that never answers, so no futures are computed. */
class Worker extends EventTarget {
  postMessage() {}
  terminate() {}
}

/** @param {string | URL} address */
const readFile = (address) => readFileSync(fileURLToPath(String(address).split("?")[0]));

/**
 * Runs one of the page's classic scripts.
 * @param {string | URL} address
 */
export const runScript = (address) => runInThisContext(readFile(address).toString(), { filename: String(address) });

/**
 * Adds an element to the document's head, and reports that its file has loaded.
 * @param {Element & { src?: string, onload?: () => void }} element
 */
const load = (element) =>
  queueMicrotask(() => {
    if (element.src) runScript(element.src);
    element.onload?.();
  });

/**
 * Sets the global variables up, as if a browser had parsed the site's first page.
 * @param {string} folder the site
 * @param {string} query the address's query string, without `?`
 */
export const install = (folder, query) => {
  const location = new URL(`${pathToFileURL(folder)}/?${query}`);
  const dom = /** @type {Record<string, any>} */ (parseHTML(readFile(new URL("index.html", location)).toString()));
  const events = new EventTarget();
  /** @type {(state: unknown, title: string, url?: string) => void} */
  const record = (state, title, url) => void (location.href = new URL(url ?? location, location).href);

  dom.document.head.append = load;
  for (const name of ["before", "after"]) dom.HTMLLinkElement.prototype[name] = load;
  dom.HTMLCanvasElement.prototype.getContext = () => globalThis.lockstepHandover.fixedRuler();
  dom.Element.prototype.getBoundingClientRect = function () {
    const [width, height] = this.matches(".room") ? form.roomPx : [TIMELINE_PX[form.isNarrow ? "narrow" : "wide"], 0];
    return { width, height };
  };
  // Yew would otherwise pause a long render, and the page would be read when half of it is drawn.
  Date.now = () => 0;

  // Takes every write and keeps none, because a still must not depend on those before it, nor report a full storage.
  const storage = { length: 0, getItem: () => null, setItem() {}, removeItem() {} };
  const globals = {
    ...Object.fromEntries(DOM_CLASSES.filter((name) => !name.startsWith("Event")).map((name) => [name, dom[name]])),
    Window: { [Symbol.hasInstance]: (/** @type {unknown} */ value) => value === globalThis },
    window: globalThis,
    self: globalThis,
    document: dom.document,
    location,
    navigator: { languages: [] },
    localStorage: storage,
    sessionStorage: storage,
    history: { state: null, pushState: record, replaceState: record },
    addEventListener: events.addEventListener.bind(events),
    removeEventListener: events.removeEventListener.bind(events),
    dispatchEvent: events.dispatchEvent.bind(events),
    getComputedStyle: () => ({ fontSize: "16px" }),
    fetch: async (/** @type {string | URL} */ address) => new Response(readFile(address)),
    setTimeout: (/** @type {() => void} */ call, waitMs = 0) => (waitMs > MAX_WAIT_MS ? 0 : (timers.set(++lastId, call), lastId)),
    clearTimeout: (/** @type {number} */ id) => timers.delete(id),
    requestAnimationFrame: (/** @type {FrameRequestCallback} */ call) => (frames.set(++lastId, call), lastId),
    cancelAnimationFrame: (/** @type {number} */ id) => frames.delete(id),
    matchMedia,
    ResizeObserver,
    Worker,
  };
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
};

/**
 * Gives the window another size.
 * @param {Form} next
 */
export const resize = (next) => {
  if (next === form) return;
  form = next;
  [...watchers].forEach((watcher) => watcher());
};

/**
 * Goes to a fragment, as a link in the page does.
 * @param {string} fragment
 */
export const navigate = (fragment) => {
  location.hash = fragment;
  dispatchEvent(Object.assign(new Event("popstate"), { state: null }));
};

/** Runs the short timers and the requested animation frames. No time passes between frames, so nothing plays. */
export const frame = async () => {
  for (const id of [...timers.keys()]) {
    // An earlier timer may have cleared it.
    const call = timers.get(id);
    timers.delete(id);
    call?.();
  }
  const calls = [...frames.values()];
  frames.clear();
  calls.forEach((call) => call(0));
  await nextTask();
};
