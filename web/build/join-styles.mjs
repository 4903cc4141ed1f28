// Joins the page's style sheets, in the order of index.html: a browser paints nothing until it has them all, and one comes
// sooner than many. web/build/finish.sh calls this.
//
// What index.html marks as `data-later` is for what a first visit does not show. It becomes a sheet of its own, which
// the loader of the program's parts (web/build/split.mjs) puts where it belongs: after the first sheet, before the last.
import { createHash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { minified } from "./minify.mjs";

const folder = process.env.TRUNK_STAGING_DIR;
const index = readFileSync(join(folder, "index.html")).toString();
const links = [...index.matchAll(/[ \t]*<link rel="stylesheet" href="\.\/([^"]+)"([^>]*)>\n?/g)];
const isLater = ([, , attributes]) => attributes.includes("data-later");
const [from, to] = [links.findIndex(isLater), links.findLastIndex(isLater) + 1];
if (from < 1 || to === links.length || !links.slice(from, to).every(isLater)) {
  throw new Error("index.html has to name some style sheets for later, side by side, between others");
}

// Writes one sheet of several, and gives its hash.
const joined = (name, some) => {
  const texts = some.map(([, file]) => readFileSync(join(folder, file)).toString());
  const sheet = minified(texts.join("\n"), { loader: "css" });
  const hash = createHash("sha256").update(sheet).digest("hex").slice(0, 16);
  writeFileSync(join(folder, `${name}-${hash}.css`), sheet);
  return hash;
};
const [first, later, last] = [links.slice(0, from), links.slice(from, to), links.slice(to)];
const sheets =
  `    <link rel="stylesheet" href="./style-${joined("style", first)}.css">\n` +
  `    <link rel="stylesheet" href="./style-${joined("style", last)}.css" data-labs="${joined("labs", later)}">\n`;
links.forEach(([, name]) => rmSync(join(folder, name)));

const [place, ...others] = links.map(([link]) => link);
const rest = others.reduce((page, link) => page.replace(link, ""), index);
writeFileSync(join(folder, "index.html"), rest.replace(place, sheets));
