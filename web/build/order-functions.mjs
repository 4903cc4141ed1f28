// Finds an order of a program's functions in which similar ones are neighbours. Compression then finds more repeats nearby:
// the first program becomes 2 % lighter with Brotli, and 4 % with gzip, which looks back only 32 KB.
import { CODE, CUSTOM, encodeNumber, readNumber, sections, withLength } from "./sections.mjs";

// Functions are similar if they share sequences of this many bytes.
const GRAM_BYTES = 6;
// A sequence that more functions have says nothing about any of them.
const MAX_SHARERS = 200;
// The similarity to a placed function fades over about this many bytes of later functions.
const FADE_BYTES = 2_000;
// Added to the size of each function, so that the tiniest do not always win.
const SIZE_BIAS = 8;
// The part of the section "name" that names functions.
const FUNCTION_NAMES = 1;

/**
 * Lists the bodies of the functions that a file defines.
 * @param {Buffer} bytes
 * @returns {Buffer[]}
 */
const bodiesOf = (bytes) => {
  const code = sections(bytes).find(({ kind }) => kind === CODE)?.content;
  if (!code) return [];
  let [count, at] = readNumber(code, 0);
  return Array.from({ length: count }, () => {
    const [length, start] = readNumber(code, at);
    at = start + length;
    return code.subarray(start, at);
  });
};

/**
 * Gives each function a rank: always next is the one that is most similar to those just placed.
 * @param {Buffer[]} bodies
 * @returns {number[]}
 */
const ranksOf = (bodies) => {
  const sharers = new Map();
  const grams = bodies.map((body, index) => {
    const own = new Set();
    for (let at = 0; at + GRAM_BYTES <= body.length; at++) own.add(body.readUIntLE(at, GRAM_BYTES));
    for (const gram of own) (sharers.get(gram) ?? sharers.set(gram, []).get(gram)).push(index);
    return own;
  });
  const [ranks, scores, left] = [[], new Float64Array(bodies.length), new Set(bodies.keys())];
  const similarity = (index) => scores[index] / (grams[index].size + SIZE_BIAS);
  while (left.size > 0) {
    let next;
    for (const index of left) if (next === undefined || similarity(index) > similarity(next)) next = index;
    ranks[next] = bodies.length - left.size;
    left.delete(next);
    const fade = Math.exp(-bodies[next].length / FADE_BYTES);
    for (const index of left) scores[index] *= fade;
    for (const gram of grams[next]) {
      const others = sharers.get(gram);
      if (others.length <= MAX_SHARERS) for (const index of others) scores[index] += 1 / others.length;
    }
  }
  return ranks;
};

/**
 * Adds names to a file that has none. Binaryen's pass `reorder-functions-by-name` then puts its functions into the order.
 * @param {Buffer} bytes
 * @returns {Buffer}
 */
export const namedInOrder = (bytes) => {
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(bytes));
  const first = imports.filter(({ kind }) => kind === "function").length;
  const names = ranksOf(bodiesOf(bytes)).map((rank, index) =>
    Buffer.concat([encodeNumber(first + index), withLength(Buffer.from(`f${`${rank}`.padStart(6, "0")}`))]),
  );
  const list = withLength(Buffer.concat([encodeNumber(names.length), ...names]));
  const content = Buffer.concat([withLength(Buffer.from("name")), Buffer.of(FUNCTION_NAMES), list]);
  return Buffer.concat([bytes, Buffer.of(CUSTOM), withLength(content)]);
};
