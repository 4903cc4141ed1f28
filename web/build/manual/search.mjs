// Writes the index by which the page's search finds the manual's sections. web/src/screens/catalogue/manual.rs reads it.
//
// The index is JSON. `sections` has each section's address within the manual, its heading, and the headings above it. `words` has
// a line for each word, such as `seed 3c12a`. For each section with the word, it gives the number of sections that it skips,
// unless that is 0, and then the word's weight there as a letter from a to z.
//
// Two more kinds of entry let a phrase outrank its scattered words: a flag (`--max-steps`), and a pair of neighbours
// (`exit-code`) in a heading, a table's first head, a term in bold, or a name with underscores.
import { plain } from "./prose.mjs";

/** @typedef {{ address: string, heading: string, above: string[], html: string }} Section */

export const SEARCH_INDEX = "manual/search.json";
/** The most bytes of the index, which a visitor's first search fetches. */
export const MAX_INDEX_BYTES = 200_000;

/** The number of times that a word counts in a section's heading or a table's first head, and in the headings above it. */
const [HEADING_COUNT, ABOVE_COUNT] = [8, 1];
/** The number of times that a word counts in addition in the first cell of a table's row, where it is usually defined. */
const ROW_COUNT = 2;
/** BM25's k1 and b: the count that gives half of the greatest weight, and how much less a word counts in a long section. */
const [SATURATION, LENGTH_EFFECT] = [2, 0.5];
const WEIGHTS = "abcdefghijklmnopqrstuvwxyz";

/** @type {(text: string) => string[]} */
const wordsOf = (text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** Words that a search ignores. The index has neither them nor their pairs. */
const GLUE = new Set(
  wordsOf(`a after also an and any are as at be because been but by can cannot do does each for from had has have how if in into is it its may must
    no not of on or s so some such than that the their them then there these they this those to was were what when where whether which while with you your`),
);
/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: " " };

/** @param {string} html */
const textOf = (html) => plain(html).replace(/&(?:#(\d+)|(\w+));/g, (_, code, name) => (code ? String.fromCodePoint(Number(code)) : (ENTITIES[name] ?? " ")));

/** @param {string} text */
const pairsOf = (text) => {
  const words = wordsOf(text);
  return words.slice(1).flatMap((word, nth) => ([word, words[nth]].some((it) => GLUE.has(it) || /^\d+$/.test(it)) ? [] : [`${words[nth]}-${word}`]));
};

/** @type {(text: string) => string[]} */
const flagsOf = (text) => text.match(/(?<![\w-])--[a-z][\w-]*/g) ?? [];

/**
 * Splits a page at its headings.
 * @param {string} page its path within the manual
 * @param {string} html
 * @returns {Section[]}
 */
const sectionsOf = (page, html) => {
  /** @type {string[]} */
  const path = [];
  // The excerpts of code have their own pages.
  const prose = html.replace(/<figure class="code-panel">.*?<\/figure>/gs, "");
  return [...prose.matchAll(/<h(\d) id="([^"]*)">(.*?)<\/h\1>(.*?)(?=<h\d id=|$)/gs)].map(([, level, id, title, html]) => {
    const [depth, heading] = [Number(level), textOf(title).trim()];
    const above = path.slice(0, depth - 1).filter(Boolean);
    path.splice(depth - 1, Infinity, heading);
    return { address: depth === 1 ? page : `${page}#${id}`, heading, above, html };
  });
};

/**
 * Counts a section's entries, weighted by their places.
 * @param {Section} section
 */
const countsOf = ({ heading, above, html }) => {
  /** @type {Map<string, number>} */
  const counts = new Map();
  /** @type {(entries: string[], times: number) => void} */
  const add = (entries, times) => entries.forEach((entry) => counts.set(entry, (counts.get(entry) ?? 0) + times));
  /** @type {(pattern: RegExp) => string[]} */
  const parts = (pattern) => (html.match(pattern) ?? []).map(textOf);
  const text = textOf(html.replace(/<\/t[dh]>/g, ". "));
  const names = text.match(/[a-z]+(?:_[a-z]+)+/g) ?? [];

  add([...wordsOf(text), ...flagsOf(text)], 1);
  add([...parts(/<strong>.*?<\/strong>/gs), ...names].flatMap(pairsOf), 1);
  add([...wordsOf(heading), ...pairsOf(heading)], HEADING_COUNT);
  add(above.flatMap(wordsOf), ABOVE_COUNT);
  add(parts(/<tr>\s*<td>.*?<\/td>/gs).flatMap((cell) => [...wordsOf(cell), ...flagsOf(cell)]), ROW_COUNT);
  add(parts(/<tr>\s*<th>.*?<\/th>/gs).flatMap((cell) => [...wordsOf(cell), ...pairsOf(cell)]), HEADING_COUNT);
  return { counts, length: wordsOf(text).length };
};

/**
 * Returns the index of some pages.
 * @param {[page: string, html: string][]} pages each with its path within the manual, and its prose
 */
export const searchIndex = (pages) => {
  const sections = pages.flatMap(([page, html]) => sectionsOf(page, html));
  const counted = sections.map(countsOf);
  const usualLength = counted.reduce((sum, { length }) => sum + length, 0) / counted.length;
  /** @type {Map<string, { last: number, list: string }>} */
  const entries = new Map();
  for (const [nth, { counts, length }] of counted.entries()) {
    const half = SATURATION * (1 - LENGTH_EFFECT + (LENGTH_EFFECT * length) / usualLength);
    for (const [entry, count] of counts) {
      const { last, list } = entries.get(entry) ?? { last: -1, list: "" };
      entries.set(entry, { last: nth, list: `${list}${nth - last - 1 || ""}${WEIGHTS[Math.floor((WEIGHTS.length * count) / (count + half))]}` });
    }
  }
  const words = [...entries].filter(([entry]) => !GLUE.has(entry)).map(([entry, { list }]) => `${entry} ${list}`).sort();
  return JSON.stringify({ sections: sections.map(({ address, heading, above }) => [address, heading, above.join(" › ")]), words: words.join("\n") });
};
