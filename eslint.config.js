// What `cargo xtask test --only lint` holds JavaScript to: ESLint's recommended rules. The globals
// say where each file runs, so that a name which does not exist there is found.
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import globals from "globals";

export default defineConfig([
  js.configs.recommended,
  { files: ["web/start.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
  {
    files: ["web/service-worker.js"],
    languageOptions: { sourceType: "script", globals: globals.serviceworker },
  },
  { files: ["web/engine.js", "web/pairs.js", "web/parts.js", "web/streams.js", "web/film/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["web/worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.node } },
  // Functions that a test hands to the page run there.
  { files: ["tests/browser/*.mjs"], languageOptions: { globals: globals.browser } },
]);
