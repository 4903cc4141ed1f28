// A story of each lab has the command line's digest in every browser that there is here.

import assert from "node:assert/strict";
import { test } from "node:test";
import { browsers, until } from "./drivers.mjs";
import { commandLine, site } from "./harness.mjs";
import { storyOfEachLab } from "./story-folders.mjs";

for (const { name, skip, withBrowser } of browsers) {
  // The gallery's own test compares all stories in Chromium, on the published page.
  const tag = name === "Chromium" ? " @quick" : "";
  test(`in ${name}, a story of each lab has the native digest${tag}`, { skip }, () =>
    withBrowser(async (browser) => {
      await browser.open(site.url);
      await until(() => browser.run(() => "lockstep" in window));
      for (const file of await storyOfEachLab()) {
        const { digest, time_us, steps } = JSON.parse(await commandLine("run", file));
        const openAt = (link, seconds) => [window.lockstep.open(link), window.lockstep.seek(seconds)].length;
        await browser.run(openAt, await commandLine("link", file), time_us / 1e6);
        const arrived = () => {
          const { travelling, digest, steps } = window.lockstep.state();
          return travelling ? null : { digest, steps };
        };
        assert.deepEqual(await until(() => browser.run(arrived)), { digest, steps }, file);
      }
    }),
  );
}
