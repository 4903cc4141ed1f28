// Joins the page's style sheets, in the order of index.html: a browser paints nothing until it has them all, and one comes
// sooner than many. web/build/finish.sh calls this.
//
// Two more sheets load later: the links marked `data-later`, which a first visit does not need, and then those marked
// `data-screens`, which no story or run needs. web/runtime/parts.js puts both between the first sheet and the last.
import { createHash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { minified } from "./minify.mjs";

const folder = process.env.TRUNK_STAGING_DIR;
const index = readFileSync(join(folder, "index.html")).toString();
const links = [...index.matchAll(/[ \t]*<link rel="stylesheet" href="\.\/([^"]+)"([^>]*)>\n?/g)];
const marked = (mark) => links.filter(([, , attributes]) => attributes.includes(mark));
const [later, screens] = [marked("data-later"), marked("data-screens")];
const between = [...later, ...screens];
const from = links.indexOf(between[0]);
const to = from + between.length;
if (from < 1 || to === links.length || between.some((link, index) => link !== links[from + index])) {
  throw new Error("index.html has to name the sheets for later, and then those of screens, side by side between others");
}

// Until the program has started, only a remembered theme is in the document. So each dark palette is repeated for the system's wish.
const withSystemTheme = (text) =>
  text.replace(/^:root\[data-theme="dark"\] (\{[^}]*\})/gm, "$&\n@media (prefers-color-scheme: dark) { :root:not([data-theme]) $1 }");

// Writes one sheet of several, and gives its hash.
const joined = (name, some) => {
  const texts = some.map(([, file]) => readFileSync(join(folder, file)).toString());
  const sheet = minified(withSystemTheme(texts.join("\n")), { loader: "css" });
  const hash = createHash("sha256").update(sheet).digest("hex").slice(0, 16);
  writeFileSync(join(folder, `${name}-${hash}.css`), sheet);
  return hash;
};
const [first, last] = [links.slice(0, from), links.slice(to)];
const others = `data-labs="${joined("labs", later)}" data-screens="${joined("screens", screens)}"`;
const sheets =
  `    <link rel="stylesheet" href="./style-${joined("style", first)}.css">\n` +
  `    <link rel="stylesheet" href="./style-${joined("style", last)}.css" ${others}>\n`;
links.forEach(([, name]) => rmSync(join(folder, name)));

const [place, ...removed] = links.map(([link]) => link);
const rest = removed.reduce((page, link) => page.replace(link, ""), index);
writeFileSync(join(folder, "index.html"), rest.replace(place, sheets));
