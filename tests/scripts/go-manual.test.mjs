// The page that the build makes of the manual for Go.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseHTML } from "linkedom";
import { manualPage } from "../../web/build/go-manual.mjs";

const markdown = readFileSync(new URL("../../docs/go.md", import.meta.url), "utf8");

test("no link of the manual's page leads nowhere", () => {
  for (const repository of ["", "https://example.org/lockstep.git"]) {
    const { document } = parseHTML(manualPage(markdown, repository));
    const links = [...document.querySelectorAll("a")].map((it) => it.getAttribute("href"));
    for (const link of links) assert.ok(link.startsWith("#") ? document.getElementById(link.slice(1)) : /^(https:|\.\/#go$)/.test(link), link);
    assert.equal(links.includes("https://example.org/lockstep/blob/main/docs/command-line.md#challenge"), repository !== "");
  }
});
