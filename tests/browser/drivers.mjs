// Firefox and WebKit as Debian has them, driven by WebDriver: Playwright drives only its own builds of them. What they are
// asked is the same in every browser, so a test hands one function to all three.
//
// `cargo xtask test` sets these variables where the programs are there:
//   LOCKSTEP_GECKODRIVER       drives the Firefox that is on PATH
//   LOCKSTEP_WEBKIT_DRIVER     drives WebKitGTK's own small browser, in a window that Xvfb shows to nobody

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { Browser, Builder, Capabilities } from "selenium-webdriver";
import { findFreePort } from "selenium-webdriver/net/portprober.js";
import { DriverService } from "selenium-webdriver/remote/index.js";
import { withOwnPage } from "./harness.mjs";

const { LOCKSTEP_GECKODRIVER: geckodriver, LOCKSTEP_WEBKIT_DRIVER: webkitDriver } = process.env;

// Gives `use` what a test does with a browser: `open` an address, `run` a function in its page or `inFrame`, the first one
// there, and `shoot` a picture.
async function withDriver(executable, capabilities, env, use) {
  const port = await findFreePort();
  const service = new DriverService(executable, { port, args: [`--port=${port}`], loopback: true, env });
  try {
    const driver = await new Builder().usingServer(await service.start()).withCapabilities(capabilities).build();
    try {
      const run = (what, ...given) => driver.executeScript(`return (${what})(...arguments)`, ...given);
      return await use({
        open: (url) => driver.get(url),
        run,
        inFrame: async (what, ...given) => {
          await driver.switchTo().frame(0);
          try {
            return await run(what, ...given);
          } finally {
            await driver.switchTo().defaultContent();
          }
        },
        shoot: () => driver.takeScreenshot().then((picture) => Buffer.from(picture, "base64")),
      });
    } finally {
      await driver.quit();
    }
  } finally {
    await service.kill();
  }
}

const withFirefox = (use) => {
  const options = { args: ["-headless"], prefs: { "intl.accept_languages": "en", "network.dns.disabled": true } };
  const capabilities = new Capabilities({ browserName: Browser.FIREFOX, "moz:firefoxOptions": options });
  return withDriver(geckodriver, capabilities, process.env, use);
};

// WebKitGTK 2.50 stops the page at random when it compiles WebAssembly in the background: see docs/figures.md.
// The fault also shows in a module without Lockstep, as a trap, a crash or a wrong number. Apple's
// systems pause threads without signals, and the code for ARM keeps no values below the stack
// pointer.
//
// Row `browsers.test.mjs` of `measurements`: The page stopped in none of 53 runs in WebKitGTK
// without its compilers for WebAssembly, and in none of 138 in Chromium.
const INTERPRETER_ONLY = { JSC_useBBQJIT: "0", JSC_useOMGJIT: "0" };
const FOREGROUND_COMPILERS = { JSC_useConcurrentJIT: "0" };

// WebKitGTK draws nothing without a screen.
const withWebKit = async (use, settings = INTERPRETER_ONLY) => {
  const screen = spawn("Xvfb", ["-displayfd", "3", "-screen", "0", "1280x800x24", "-nolisten", "tcp"], {
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  try {
    const [number] = await once(screen.stdio[3], "data");
    const env = { ...settings, ...process.env, DISPLAY: `:${`${number}`.trim()}`, LANG: "C.UTF-8" };
    const capabilities = new Capabilities({ browserName: "MiniBrowser" });
    return await withDriver(webkitDriver, capabilities, env, use);
  } finally {
    screen.kill();
  }
};

const withChromium = (use) =>
  withOwnPage({ width: 1000, height: 800 }, async (page, complaints) => {
    const runIn = (nth) => (what, ...given) => page.frames()[nth].evaluate(`(${what})(...${JSON.stringify(given)})`);
    const result = await use({
      open: (url) => page.goto(url),
      run: runIn(0),
      inFrame: runIn(1),
      shoot: () => page.screenshot(),
    });
    complaints.length = 0;
    return result;
  });

// Asks until the answer is another than nothing, and gives it.
export async function until(ask, patience_ms = 30_000) {
  let lastError;
  for (let time_ms = 0; time_ms < patience_ms; time_ms += 100) {
    // A frame that is still being loaded answers nothing at all.
    const answer = await ask().catch((error) => void (lastError = error));
    if (answer) return answer;
    await pause(100);
  }
  assert.fail(`nothing came of ${ask}; last error: ${lastError ?? "none"}`);
}

// The browsers that there are here, and why one is left out.
export const browsers = [
  { name: "Chromium", withBrowser: withChromium, skip: false },
  { name: "Firefox", withBrowser: withFirefox, skip: !geckodriver && "there is no geckodriver here" },
  { name: "WebKit", withBrowser: withWebKit, skip: !webkitDriver && "there is no WebKitWebDriver here" },
];

// A small risk of a stop remains with the compilers, so only the long sample uses them.
export const compilingWebKit = { ...browsers[2], name: "WebKit with its compilers", withBrowser: (use) => withWebKit(use, FOREGROUND_COMPILERS) };
