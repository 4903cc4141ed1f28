// The published site on hosts that treat folders differently, and all links between its pages.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { test } from "node:test";
import { site, started, withOwnPage } from "./harness.mjs";
import { variants } from "./sample.mjs";

/** For a folder's path, with or without its slash or its file: the path to redirect to, or whether its page is served. */
const HOSTS = {
  "adds the slash": (path, folder) => (path === folder.slice(0, -1) ? folder : true),
  "strips the slash": (path, folder) => (folder === "/" || path === folder.slice(0, -1) ? true : folder.slice(0, -1)),
  "has no folder indexes": (path) => path.endsWith("index.html"),
  "has an index only for its root": (path) => path.endsWith("index.html") || path === "/",
};

/** Serves the site below `mount`, and gives `use` its address. */
async function withHost(rule, mount, use) {
  const server = createServer(async (request, response) => {
    const { pathname, search } = new URL(request.url, "http://host");
    const isPage = /(^|\/)([\w-]*|index\.html)$/.test(pathname);
    const path = isPage ? `${pathname.replace(/\/?(index\.html)?$/, "")}/` : pathname;
    const answer = path.startsWith(mount) && (!isPage || rule(pathname, path));
    if (typeof answer === "string") return void response.writeHead(308, { location: answer + search }).end();
    const file = answer && (await fetch(site.url + path.slice(mount.length)));
    const sent = file?.ok ? file : await fetch(`${site.url}404.html`);
    response.writeHead(file?.ok ? 200 : 404, { "content-type": sent.headers.get("content-type") }).end(Buffer.from(await sent.arrayBuffer()));
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  try {
    await use(`http://127.0.0.1:${server.address().port}${mount}`);
  } finally {
    await new Promise((resolve) => server.close(resolve).closeAllConnections());
  }
}

const [kinds, FOLDER] = [Object.keys(HOSTS), "/course/lockstep/"];
const cases = variants(
  [...kinds.slice(1, 3).map((kind) => [kind, FOLDER]), [kinds[3], "/"]],
  [[kinds[0], FOLDER], ...kinds.slice(0, 3).map((kind) => [kind, "/"])],
);

for (const [kind, mount] of cases) {
  test(`on a host that ${kind}, the site at ${mount} leads to its chapters, stories and manual`, () =>
    withHost(HOSTS[kind], mount, (url) =>
      withOwnPage({ fresh: true, permissions: ["clipboard-read", "clipboard-write"] }, async (page, complaints) => {
        const hasStyles = async () => assert.ok((await page.locator(".logo").first().boundingBox()).width < 60, page.url());
        const follow = async (link, heading) => {
          await link.first().click();
          await page.getByRole("heading", { level: 1, name: heading }).waitFor();
          await page.waitForLoadState();
        };
        // Moodle adds this query.
        await page.goto(`${kind === "has no folder indexes" ? `${url}index.html` : url.slice(0, -1)}?embed=1`);
        await started(page);
        await follow(page.getByRole("link", { name: /^Learn/ }), "Learn distributed systems");
        await follow(page.getByRole("link", { name: "Start reading" }), /server/i);
        await hasStyles();

        await page.goto(`${url}stories/index.html`);
        await page.locator("a[href^='split-vote/']").click();
        await started(page);
        await hasStyles();
        await page.getByRole("button", { name: "Share" }).click();
        await page.locator(".notice").waitFor();
        const shared = await page.evaluate(() => navigator.clipboard.readText());
        assert.ok(shared.endsWith("#step=1") && (await fetch(shared)).ok, shared);

        await page.locator(".page-menu > button").click();
        await page.goto(await page.getByRole("link", { name: "Manual" }).evaluate((link) => link.href));
        await follow(page.getByRole("link", { name: "A guide to the code" }), "A guide to the code");
        await hasStyles();
        assert.ok((await fetch(`${url}manual/search.json`)).ok);
        await page.setViewportSize({ width: 390, height: 664 });
        // A source page has the same style sheet, so showing its content here saves a load.
        const source = await (await fetch(`${url}source/generals.html`)).text();
        await page.locator("main").evaluate((main, html) => (main.outerHTML = html), /<main.*<\/main>/s.exec(source)[0]);
        const ends = await page.locator("html, pre > [class] i").evaluateAll((all) => all.map((it) => Math.max(it.getBoundingClientRect().right, it.scrollWidth)));
        assert.ok(Math.max(...ends) <= 390, "only code scrolls sideways");

        await page.goto(`${url}learn/Election/).?lang=id#section-2.`);
        await page.waitForURL(/\/id\/learn\/election\/(index\.html)?#section-2$/);
        // Without the slash, a browser asks for the first files before the page has added it.
        assert.deepEqual(complaints.splice(0).filter((it) => it.startsWith("uncaught")), []);
      }),
    ));
}

test("every link of every page leads to a file of the site, and to an anchor that exists", async () => {
  const all = (html, pattern) => [...html.matchAll(pattern)].map(([, value]) => value.replace(/&(amp|#38);/g, "&"));
  const [ids, wanted, waiting] = [new Map(), new Map(), ["", "manual/", "go-manual.html"].map((path) => site.url + path)];
  for (const address of waiting) {
    const response = await fetch(address);
    assert.ok(response.ok, address);
    const html = response.headers.get("content-type").startsWith("text/html") ? await response.text() : ((await response.body.cancel()) ?? "");
    ids.set(address, new Set(all(html, / id="([^"]*)"/g)));
    for (const link of new Set(all(html, /<(?:a|link|script|img|source)\b[^<>]*? (?:href|src|srcset)="([^"]*)"/g))) {
      const { origin, pathname, hash } = new URL(link, address);
      const file = origin + pathname.replace(/index\.html$/, "");
      if (!file.startsWith(site.url)) continue;
      if (!waiting.includes(file)) waiting.push(file);
      // The program reads the fragments of the first page, and those of a story that name something other than a step.
      if (hash && file !== site.url && !(file.includes("/stories/") && !hash.startsWith("#step="))) wanted.set(file + hash, address);
    }
  }
  const broken = [...wanted].filter(([link]) => !ids.get(link.split("#")[0]).has(decodeURIComponent(link.split("#")[1])));
  assert.deepEqual(broken, []);
  assert.ok(["zh/learn/log/", "id/stories/split-vote/", "source/queue.html"].every((path) => ids.has(site.url + path)));
});
