// What `cargo xtask test --only lint` holds JavaScript to: ESLint's recommended rules. The globals
// say where each file runs, so that a name which does not exist there is found.
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import globals from "globals";

// The API of a user's node, as core/sandbox/src/prelude.js defines it.
const NODE_API = `me nodes peers on send setTimer clearTimer setTimeout clearTimeout setInterval
  clearInterval sleep save load deliver now random show assert console`;
const nodeGlobals = Object.fromEntries(NODE_API.split(/\s+/).map((name) => [name, "readonly"]));

export default defineConfig([
  js.configs.recommended,
  {
    files: ["web/runtime/{start,language,stopped}.js"],
    languageOptions: { sourceType: "script", globals: globals.browser },
  },
  {
    files: ["web/runtime/service-worker.js"],
    languageOptions: { sourceType: "script", globals: globals.serviceworker },
  },
  {
    files: ["web/runtime/{engine,go,pairs,parts,streams}.js", "web/editor/*.js", "web/film/*.js"],
    languageOptions: { globals: globals.browser },
  },
  { files: ["web/runtime/worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.node } },
  // Functions that a test hands to the page run there.
  { files: ["tests/browser/*.mjs"], languageOptions: { globals: globals.browser } },
  // A node's program is parsed as a module, because it is strict and may await at its top level.
  {
    files: ["core/src/labs/code/starters/*.js", "tests/challenges/*/*.js"],
    languageOptions: { globals: nodeGlobals },
  },
  // The prelude runs in the bare engine, which has only the language's own globals.
  { files: ["core/sandbox/src/prelude*.js"], languageOptions: { sourceType: "script" } },
]);
