// Gives each story a static page in each language, which shows before the program has loaded. web/build/finish.sh calls this.
//
// The built program draws the pages itself, in an imitated browser:
//
// - browser.mjs and program.mjs run it;
// - states.mjs goes through a story's steps and answers;
// - markup.mjs joins them into one page, and documents.mjs puts the HTML around that;
// - language.mjs does all this for one language.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { Worker } from "node:worker_threads";
import { minified } from "../minify.mjs";
import { sitemap } from "./documents.mjs";
import { withPictures } from "./first-page.mjs";
import { stateRules } from "./markup.mjs";
import { readSite } from "./site.mjs";
import { MAX_STATES } from "./states.mjs";

/** The scripts of a story's page, in their order. As one file, they come in the same round trip as the style sheets. */
const SCRIPTS = ["start", "address", "language", "handover", "story-page", "stopped"];
const PREVIEWS = "web/previews";

const site = readSite(process.env.TRUNK_STAGING_DIR ?? "");

/**
 * Writes a file beside the English pages, named by its content. Returns its path in the site.
 * @param {string} file
 * @param {string | Buffer} content
 */
const publish = (file, content) => {
  const { name, ext } = parse(file);
  const path = `stories/${name}-${createHash("sha256").update(content).digest("hex").slice(0, 16)}${ext}`;
  writeFileSync(join(site.folder, path), content);
  return path;
};

mkdirSync(join(site.folder, "stories"), { recursive: true });
const previews = site.home ? readdirSync(PREVIEWS) : [];
const shared = {
  script: publish("page.js", minified(SCRIPTS.map((name) => readFileSync(`web/runtime/${name}.js`)).join("\n"), {})),
  sheet: publish("page.css", minified(readFileSync("web/style/static.css") + stateRules(MAX_STATES), { loader: "css" })),
  previews: Object.fromEntries(previews.map((file) => [parse(file).name, publish(file, readFileSync(join(PREVIEWS, file)))])),
};

/**
 * Writes the pages of a language, and returns its first picture.
 * @param {[string, string]} language
 * @returns {Promise<string>}
 */
const draw = async ([language]) => {
  const worker = new Worker(new URL("language.mjs", import.meta.url), { workerData: { site, shared, language } });
  const [firstPicture] = await once(worker, "message");
  await worker.terminate();
  return firstPicture;
};

const pictures = await Promise.all(site.languages.map(draw));
const index = join(site.folder, "index.html");
writeFileSync(index, withPictures(readFileSync(index, "utf8"), pictures));
if (site.home) writeFileSync(join(site.folder, "sitemap.xml"), sitemap(site));
