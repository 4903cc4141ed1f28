// Writes go-manual.html beside the page, from docs/go.md. A student who has only a release's archive has no other copy of it.
import { readFileSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { pathToFileURL } from "node:url";
import { Marked } from "marked";

const STYLE = `body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: break-word }
pre, table { display: block; overflow-x: auto } pre { padding: 0.5rem; background: #8882; tab-size: 2 }
table { border-collapse: collapse } th, td { padding: 0.3rem 0.5rem; border: 1px solid #8886; text-align: left; vertical-align: top }`;

/**
 * Returns the manual as a page. Its links to other files lead into the repository; without one, they are plain text.
 * @param {string} markdown
 * @param {string} repository its address, or an empty text
 */
export function manualPage(markdown, repository) {
  const root = repository.replace(/(\.git)?\/?$/, "");
  const body = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        const id = text.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-");
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const [text, isOwn] = [this.parser.parseInline(tokens), /^(#|https:)/.test(href)];
        if (isOwn) return false;
        return root ? `<a href="${root}/blob/main/${posix.join("docs", href)}">${text}</a>` : text;
      },
    },
  }).parse(markdown, { async: false });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>Test a Go program · Lockstep</title>
<style>${STYLE}</style>
<main><p><a href="./#go">Lockstep</a></p>
${body}</main>
</html>
`;
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const repository = /^repository = "(.*)"/m.exec(readFileSync("Cargo.toml", "utf8"))?.[1] ?? "";
  writeFileSync(join(process.env.TRUNK_STAGING_DIR ?? "", "go-manual.html"), manualPage(readFileSync("docs/go.md", "utf8"), repository));
}
