// The scripts that are bundled with their npm packages, each into a file that is fetched on first use.
export const BUNDLES = ["web/film/*.js", "web/editor/editor.js"];
