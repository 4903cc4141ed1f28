// Makes parts of the program smaller, with Binaryen: web/build/split.mjs runs this file in several workers at once, and each takes
// one part after the other. Binaryen is a large program itself, and slow until Node has compiled it. Workers of one process
// share what is compiled, so this takes far less time than a `wasm-opt` for each part.
import binaryen from "binaryen";
import { readFileSync, writeFileSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { namedInOrder } from "./order-functions.mjs";
import { CUSTOM, HEADER_BYTES, sections } from "./sections.mjs";

const { parts, taken } = workerData;

// What rustc takes for granted in a browser: a part does not say it itself, and Binaryen has to know.
const FEATURES = [
  "BulkMemory",
  "BulkMemoryOpt",
  "Multivalue",
  "MutableGlobals",
  "NontrappingFPToInt",
  "ReferenceTypes",
  "SignExt",
].reduce((all, name) => all | binaryen.Features[name], 0);

/**
 * Removes the custom sections of a file.
 * @param {Buffer} bytes
 * @returns {Buffer}
 */
const withoutNames = (bytes) => {
  const kept = sections(bytes).filter(({ kind }) => kind !== CUSTOM);
  return Buffer.concat([bytes.subarray(0, HEADER_BYTES), ...kept.map(({ whole }) => whole)]);
};

/**
 * Lets Binaryen change a file.
 * @param {Buffer} bytes
 * @param {(part: binaryen.Module) => void} change
 * @returns {Buffer}
 */
const changed = (bytes, change) => {
  const part = binaryen.readBinary(bytes);
  part.setFeatures(FEATURES);
  change(part);
  const result = Buffer.from(part.emitBinary());
  part.dispose();
  return result;
};

// As `wasm-opt -Oz`.
binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
for (let n; (n = Atomics.add(taken, 0, 1)) < parts.length; ) {
  const { from, to, isOptimised } = parts[n];
  // Writing a part again already shortens the numbers that the linker has padded.
  const small = changed(withoutNames(readFileSync(from)), (part) => isOptimised && part.optimize());
  writeFileSync(to, changed(namedInOrder(small), (part) => part.runPasses(["reorder-functions-by-name"])));
}
