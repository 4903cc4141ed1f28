// Shortens the two scripts that wasm-bindgen and wasm-split generate. A first visit loads both.
import { minified } from "./minify.mjs";

/**
 * Minifies the loader of the chunks. `cargo xtask size` reads in it which part needs which file, so each comment that lists
 * parts is kept, and it and each file's address start a line.
 * @param {string} loader
 * @returns {string}
 */
export const shortLoader = (loader) =>
  minified(loader.replace(/\/\* ([\w, ]+) \*\//g, "/*! $1 */"), { format: "esm", legalComments: "inline" })
    .replace(/\/\*! ([\w, ]+) \*\/\s*/g, "\n/* $1 */\n")
    .replaceAll('(new URL("./', '(\nnew URL("./');

/**
 * Leaves one import of the loader in the minified script of wasm-bindgen, which repeats it for each part.
 * @param {string} script
 * @returns {string}
 */
export const withOneImport = (script) => {
  const entries = [...script.matchAll(/"\.\/__wasm_split\.js":([\w$]+),/g)];
  // The last entry has no comma, and is the one that counts.
  return entries.reduce(
    (text, [entry, name]) =>
      text.replace(entry, "").replace(new RegExp(`import\\*as ${name.replaceAll("$", "\\$")} from"[^"]+_parts\\.js";`), ""),
    script,
  );
};
