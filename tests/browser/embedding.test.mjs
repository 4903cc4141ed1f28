// A page of another host around Lockstep: what docs/embedding.md promises, in every browser that there is here.

import assert from "node:assert/strict";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { browsers, until } from "./drivers.mjs";
import { site } from "./harness.mjs";
import { withHost } from "./host.mjs";

const manual = await readFile("docs/embedding.md", "utf8");

const withCourse = (body, use) => {
  const page = `<!doctype html><title>Course</title><link rel="icon" href="data:,">${body}`;
  return withHost(new Map([["", Buffer.from(page)]]), (course) => use(course.url));
};

async function shoot(browser, name) {
  const folder = process.env.LOCKSTEP_SHOTS;
  if (!folder) return;
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, `${name}.png`), await browser.shoot());
}

// Collects what the page is told from now on.
const listen = () => {
  window.heard = [];
  addEventListener("message", ({ data }) => window.heard.push(data));
  return true;
};

// Speaks to the frame, and gives its answer.
let asked = 0;
async function ask(browser, call, argument, more = {}) {
  const message = { lockstep: 1, id: (asked += 1), call, argument, ...more };
  await browser.run((message) => {
    document.querySelector("iframe").contentWindow.postMessage(message, "*");
    return true;
  }, message);
  return until(() => browser.run((id) => window.heard.find((answer) => answer.id === id) ?? null, message.id));
}

for (const { name, skip, withBrowser } of browsers) {
  test(`in ${name}, a page of another host drives the frame as the manual shows`, { skip }, () => {
    const [, example] = /```html\n(<iframe[^`]*<script>[^`]*)```/.exec(manual);
    return withCourse(example.replace("https://…/", site.url).replace("#LINK", ""), (course) =>
      withBrowser(async (browser) => {
        await browser.open(course);
        await browser.run(listen);
        // The example asked before the program was there to hear it.
        const height = await until(() => browser.run(() => Number(document.querySelector("iframe").height) !== 480 && innerWidth));
        assert.ok(height);
        await until(() => browser.inFrame(() => document.documentElement.dataset.theme === "dark"));
        await browser.run(() => document.querySelector("button").click());
        await until(async () => (await ask(browser, "state")).result.steps === 1);
        await shoot(browser, `embedding-${name}`);

        await ask(browser, "seek", 0.5);
        await until(async () => (await ask(browser, "state")).result.time_us === 500_000);
        const { error } = await ask(browser, "open", "#abc");
        assert.match(error, /needs `open` among the `controls`/);
        assert.match((await ask(browser, "seek", "soon")).error, /takes a number of seconds/);
        assert.match((await ask(browser, "play", null, { lockstep: 2 })).error, /speaks version 1/);
        assert.match((await ask(browser, "link")).result, /\?embed.*#./);
      }),
    );
  });

  test(`in ${name}, a sandboxed frame shows the run`, { skip }, () =>
    withCourse(`<iframe sandbox="allow-scripts" width="640" height="480" src="${site.url}?embed&play"></iframe>`, (course) =>
      withBrowser(async (browser) => {
        await browser.open(course);
        await until(() => browser.inFrame(() => document.querySelector(".server.leader") !== null));
        await shoot(browser, `sandboxed-${name}`);
        await browser.run(listen);
        assert.equal((await ask(browser, "state")).result.playing, true);
      }),
    ),
  );
}

test("the frame answers only the page around it, and nobody who has not asked @quick", () => {
  // A frame of a third host beside it speaks to it too.
  const neighbour = `<script>
    addEventListener("message", ({ data }) => parent.postMessage({ neighbour: data }, "*"));
    setInterval(() => parent.frames[0].postMessage({ lockstep: 1, id: "n", call: "state" }, "*"), 50);
  </script>`;
  const frames = (url) => `<iframe src="${site.url}?embed&play"></iframe><iframe src="${url}"></iframe>`;
  return withCourse(neighbour, (other) =>
    withCourse(frames(other), (course) =>
      browsers[0].withBrowser(async (browser) => {
        await browser.open(course);
        await browser.run(listen);
        await until(() => browser.inFrame(() => window.lockstep?.state().time_us > 20_000));
        await pause(500);
        assert.deepEqual(await browser.run(() => window.heard), []);
        // What is not for it stays without an answer; what is, gets one.
        await browser.run(() => [1, "play", null, { call: "play" }].forEach((said) => frames[0].postMessage(said, "*")));
        assert.equal((await ask(browser, "nonsense")).error.startsWith("there is no `nonsense`"), true);
        assert.equal((await browser.run(() => window.heard)).length, 1);
      }),
    ),
  );
});
