// The markup of the static pages: web/build/stories/merge.mjs and markup.mjs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseHTML } from "linkedom";
import { edited } from "../../web/build/stories/markup.mjs";
import { merged, neighbourTest } from "../../web/build/stories/merge.mjs";

const { document } = parseHTML("<html></html>");
globalThis.document = document;

const needsNeighbour = neighbourTest(".stage .head+.on-head { fill: red }");
const merge = (...markups) => {
  const versions = new Map();
  markups.forEach((markup, nth) => versions.set(markup, [...(versions.get(markup) ?? []), nth + 1]));
  return merged(versions, markups.length, needsNeighbour);
};
const picture = (content, frame = "picture") => `<div class="${frame}"><svg class="stage">${content}</svg></div>`;
const SHARED = '<path class="link" d="M 0 0 L 100 100 L 200 200 L 300 300"></path>';

/** Returns what a browser shows of merged markup in a state. */
const shownIn = (markup, state) => {
  const holder = Object.assign(document.createElement("div"), { innerHTML: markup });
  for (const element of holder.querySelectorAll("[data-in]")) {
    if (!element.getAttribute("data-in").split(" ").includes(`${state}`)) element.remove();
    element.removeAttribute("data-in");
  }
  return holder.innerHTML;
};

test("a drawing that two states share in part has that part once", () => {
  const markup = merge(picture(`${SHARED}<text>a</text>`), picture(`${SHARED}<text>b</text>`));
  assert.equal(markup, picture(`${SHARED}<text data-in="1">a</text><text data-in="2">b</text>`));
});

test("versions stay apart if their HTML differs, or if a style needs two neighbours", () => {
  const count = (...markups) => merge(...markups).split(SHARED).length - 1;
  assert.equal(count(picture(SHARED), picture(SHARED, "picture asking")), 2);
  assert.equal(count(...["a", "b"].map((text) => picture(`${SHARED}<rect class=head /><text>${text}</text>`))), 2);
});

test("each state shows exactly its own version of random drawings", () => {
  let seed = 1;
  const below = (bound) => (seed = (seed * 48_271) % (2 ** 31 - 1)) % bound;
  const shapes = (depth) => Array.from({ length: below(5) }, () => shape(depth)).join("");
  const shape = (depth) => [SHARED, `<text>${below(3)}</text>`, `<g class="of-${below(2)}">${depth ? shapes(depth - 1) : ""}</g>`][below(3)];
  let [mergedLength, apartLength] = [0, 0];
  for (let round = 0; round < 100; round++) {
    const versions = Array.from({ length: 5 }, () => picture(shapes(2), `of-${below(2)}`));
    const markup = merge(...versions);
    versions.forEach((version, nth) => assert.equal(shownIn(markup, nth + 1), shownIn(version, nth + 1), markup));
    [mergedLength, apartLength] = [mergedLength + markup.length, apartLength + versions.join("").length];
  }
  assert.ok(mergedLength < apartLength);
});

test("a drawing has its texts' usual size once, unless a text would inherit it wrongly", () => {
  const [usual, large] = ['<text font-size="12">a</text>', '<text font-size="15">b</text>'];
  assert.equal(edited(picture(usual + large), () => {}), picture("<text>a</text><text font-size=15>b</text>").replace('"stage"', '"stage" font-size="12"'));
  assert.equal(edited(picture(`${usual}<text>b</text>`), () => {}), picture("<text font-size=12>a</text><text>b</text>"));
});

test("a drawing loses what only the program needs, also after an svg within it, and whether or not it is parsed", () => {
  const node = '<g data-node="n1" role="button" aria-pressed="false" tabindex="0"><title>n1</title><text text-anchor="middle">n1</text></g>';
  const markup = picture(`<g><svg><text id="a">map</text></svg>${node}<g aria-pressed="true" role="button" tabindex="0">on</g></g>`);
  const still = picture("<g><svg><text>map</text></svg><g data-node=n1><text>n1</text></g><g aria-pressed=true role=button>on</g></g>");
  for (const needsDrawings of [false, true]) assert.equal(edited(markup, () => {}, needsDrawings), still);
});
