// Publishes the manual at `manual/`, and each protocol as one page in `source/`. web/build/finish.sh calls this.
//
// - links.mjs gives each file of the repository its place in the site;
// - prose.mjs turns Markdown into HTML, and documents.mjs puts the page around it;
// - search.mjs writes the index for the page's search.
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { minified } from "../minify.mjs";
import { publish, readSite } from "../stories/site.mjs";
import { documents } from "./documents.mjs";
import { SEARCH_INDEX } from "./search.mjs";

const SHEETS = ["page", "site-bar", "code", "manual", "source"];

const site = readSite(process.env.TRUNK_STAGING_DIR ?? "");
// The suite runs this on a finished site too, which may have pages that have gone since.
rmSync(join(site.folder, "manual"), { recursive: true, force: true });
const sheet = publish(site, "manual/page.css", minified(SHEETS.map((name) => readFileSync(`web/style/${name}.css`)).join("\n"), { loader: "css" }));
const repository = /^repository = "(.*)"/m.exec(readFileSync("Cargo.toml", "utf8"))?.[1] ?? "";
const { pages, copies, index } = documents(".", { ...site, sheet, repository });

/** @param {string} path */
const prepared = (path) => {
  mkdirSync(dirname(join(site.folder, path)), { recursive: true });
  return join(site.folder, path);
};

for (const [path, html] of pages) writeFileSync(prepared(path), html);
writeFileSync(prepared(SEARCH_INDEX), index);
for (const [file, path] of copies) copyFileSync(file, prepared(path));
