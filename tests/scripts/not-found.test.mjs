// The page that a host shows for an unknown path.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const [, script] = /<script>(.*?)<\/script>/s.exec(readFileSync(new URL("../../web/404.html", import.meta.url), "utf8"));

function ledTo(href) {
  let target = null;
  const { origin, pathname } = new URL(href);
  runInNewContext(script, { location: { href, origin, pathname, replace: (to) => (target = to) } });
  return target;
}

test("an escaped # leads on to its fragment, and any other path stays", () => {
  const page = "https://example.edu/lockstep/";
  assert.equal(ledTo(`${page}%23story=split-vote`), `${page}#story=split-vote`);
  assert.equal(ledTo(`${page}%2523demo`), `${page}#demo`);
  assert.equal(ledTo(`${page}missing#find=%23`), null);
});

test("punctuation after a story's page is dropped, and an unknown story stays", () => {
  const page = "https://example.edu/lockstep/id/stories/split-vote";
  for (const added of ["/)", "/).", ")", "/%3E"]) assert.equal(ledTo(page + added), `${page}/`);
  for (const rest of ["", "/", "/notes.txt"]) assert.equal(ledTo(page + rest), null);
});
