// Bundles the camera, its video encoder and its writer of still pictures into a file each, with the npm packages that they use.
// Each is fetched on first use.
import { build } from "esbuild";
import { BUNDLES } from "./bundles.mjs";

await build({
  entryPoints: BUNDLES,
  entryNames: "[name]",
  outdir: process.env.TRUNK_STAGING_DIR,
  bundle: true,
  minify: true,
  format: "esm",
  legalComments: "eof",
});
