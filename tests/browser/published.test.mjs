// What is published: the page's archive, made as a release makes it, unpacked below somebody's home page on a plain host. From
// there, the runs that the README invites to open at once. And the site with its published address, where links lead.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdtemp, readFile, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { open, publishAt, shoot, site, started, state, waitFor, withOwnPage, withPage } from "./harness.mjs";
import { assertNoComplaints, withHost } from "./host.mjs";

const HOME = "~ada/course/";

// Packs the built page by the very line of the workflow, and gives its files, by their addresses on the host.
async function published() {
  const folder = await mkdtemp(join(tmpdir(), "lockstep-"));
  try {
    const workflow = await readFile(".github/workflows/release.yml", "utf8");
    const [, pack] = /- run: (mv dist .*)/.exec(workflow);
    await cp("dist", join(folder, "dist"), { recursive: true });
    execFileSync("sh", ["-c", `${pack} && rm -r lockstep && tar -xzf lockstep-page.tgz`], { cwd: folder });
    const files = new Map();
    for (const entry of await readdir(join(folder, "lockstep"), { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue;
      const path = join(entry.parentPath, entry.name);
      const address = path.slice(folder.length + 1).replace(/index\.html$/, "");
      files.set(HOME + address, await readFile(path));
    }
    return files;
  } finally {
    await rm(folder, { recursive: true });
  }
}

test("below any path of a host, the published page opens the README's three runs", async () => {
  const invitation = process.env.LOCKSTEP_INVITATION;
  const links = [...invitation.matchAll(/^\[run \d\]: (\S+)$/gm)].map(([, link]) => link.slice(link.indexOf("#")));
  assert.equal(links.length, 3, invitation);
  const files = await published();
  assert.ok(files.has(`${HOME}lockstep/licenses.txt`));
  await withHost(files, async (host) => {
    for (const [nth, fragment] of links.entries()) {
      await withPage({ fresh: true }, async (page, complaints) => {
        await open(page, { url: `${host.url}${HOME}lockstep/`, fragment, told: true });
        await waitFor(page, () => !globalThis.lockstep.state().travelling);
        assert.equal((await state(page)).origin, "link");
        // It runs: the story goes on to its next sentence.
        const first = await page.locator(".sentence").innerText();
        await page.locator(".next").click();
        await waitFor(page, (text) => document.querySelector(".sentence").innerText !== text, first);
        await shoot(page, `published-${nth + 1}`);
        assertNoComplaints(complaints);
      });
    }
  });
});

const textOf = async (path) => (await fetch(site.url + path)).text();
const builtHome = /<meta name="lockstep-home" content="([^"]+)">/.exec(await textOf(""))?.[1];

test("a link that is shared on this machine leads to the published address, and opens there", () =>
  withOwnPage({ keepsHome: true, fresh: true, permissions: ["clipboard-read", "clipboard-write"] }, async (page, complaints) => {
    const home = builtHome ?? "https://a.example/course/";
    if (!builtHome) await publishAt(page, home);
    // The tests' server answers for that host.
    await page.route(`${home}**`, async (route) => route.fulfill({ response: await route.fetch({ url: route.request().url().replace(home, site.url) }) }));
    const share = async () => {
      await started(page);
      await page.getByRole("button", { name: "Share" }).click();
      await page.getByRole("button", { name: "Story, embed and more" }).waitFor();
      return [await page.evaluate(() => navigator.clipboard.readText()), (await state(page)).digest];
    };
    await page.goto(`${site.url}stories/split-vote/#step=2`);
    const [link, digest] = await share();
    assert.equal(link, `${home}stories/split-vote/#step=2`);
    await page.goto(link);
    assert.deepEqual(await share(), [link, digest]);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    complaints.splice(0, Infinity, ...complaints.filter((it) => !it.startsWith(`a request left the site: ${home}`)));
  }));

test("the site names whole addresses only if it has a home, and each is a file of the site", async () => {
  if (process.env.LOCKSTEP_REHEARSED_HOME) assert.ok(builtHome, "the build has ignored the rehearsed address");
  const pages = await Promise.all(["", "stories/split-vote/", "zh/stories/", "id/learn/log/"].map(textOf));
  const addresses = pages.map((html) => html.match(/(?<=<(?:link rel="(?:canonical|alternate)"|meta property="og:(?:url|image)")[^>]*")https?:[^"]+/g) ?? []);
  const listed = (await textOf("sitemap.xml")).match(/(?<=<loc>)[^<]+/g) ?? [];
  assert.deepEqual([...addresses, listed].map((it) => it.length > 0), Array(5).fill(Boolean(builtHome)));
  for (const address of new Set([...addresses.flat(), ...listed])) {
    const path = address.slice(builtHome.length).replace(/(^|\/)$/, "$1index.html");
    assert.ok(address.startsWith(builtHome) && existsSync(join("dist", path)), address);
  }
});
