// Makes a script or a style sheet as short as it can be, in a form that the oldest supported browsers read.
import { transformSync } from "esbuild";
import { BROWSERS } from "./browsers.mjs";

const target = BROWSERS.map(([name, version]) => (name === "ios_saf" ? "ios" : name) + version);

// `options` are esbuild's: `{ loader: "css" }` for a style sheet, `{ format: "esm" }` for a module.
export const minified = (text, options) => transformSync(text, { minify: true, charset: "utf8", target, ...options }).code;
