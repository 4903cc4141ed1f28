// The shortening of the generated loaders: web/build/shorten-loader.mjs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { minified } from "../../web/build/minify.mjs";
import { shortLoader, withOneImport } from "../../web/build/shorten-loader.mjs";

test("the short loader starts a line with each list of parts and each address", () => {
  const loader = `// A comment that is dropped.
    /* locks, lazy_ui */
    const __chunk_1 = makeLoad(fetchPart(new URL("./page_chunk_1.wasm", import.meta.url)), []);
    /* cache */
    const __chunk_2 = makeLoad(fetchPart(new URL("./page_chunk_2.wasm", import.meta.url)), []);
    export const load = makeLoad(fetchPart(new URL("./page_split_locks.wasm", import.meta.url)), [__chunk_1, __chunk_2]);`;
  const short = shortLoader(loader);
  assert.deepEqual(short.match(/^\/\* .* \*\/$|^new URL\("[^"]+"/gm), [
    "/* locks, lazy_ui */",
    'new URL("./page_chunk_1.wasm"',
    "/* cache */",
    'new URL("./page_chunk_2.wasm"',
    'new URL("./page_split_locks.wasm"',
  ]);
  assert.doesNotMatch(short, /dropped|__chunk/);
});

test("only the last import of the loader stays, and other imports are kept", () => {
  const imported = (name) => `import*as ${name} from"./page_parts.js";`;
  const entry = (name) => `"./__wasm_split.js":${name}`;
  const script = (names) =>
    `${names.map(imported).join("")}import*as o from"./other.js";export const imports={"./other.js":o,${names.map(entry)}};`;
  // A minified name can have a dollar sign, or be the start of another name.
  assert.equal(withOneImport(script(["a", "$", "b$", "ab"])), script(["ab"]));
  assert.equal(withOneImport(script(["a"])), script(["a"]));
});

test("the repeated imports are found in the form that esbuild gives them", () => {
  const script = `import * as first from "./page_parts.js";
    import * as second from "./page_parts.js";
    export const imports = { "./__wasm_split.js": first, "./__wasm_split.js": second };`;
  const short = withOneImport(minified(script, { format: "esm" }));
  assert.match(short, /^import\*as (\w+) from"\.\/page_parts\.js";const \w+=\{"\.\/__wasm_split\.js":\1\};/);
});
