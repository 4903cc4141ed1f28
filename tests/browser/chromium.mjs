// Starts Chromium for a file of tests, with pinned fonts in place of the machine's.
//
// The fonts are pinned only on Linux, with Noto Sans SC for Chinese. macOS uses the system's.

import { basename } from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { IS_ALL } from "./sample.mjs";
import { site } from "./site.mjs";

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {"dejavu" | "noto"} Font The system font: the name of a file in `fonts/`. */

/** The font of a test that names none. DejaVu Sans is the widest of the usual ones. */
export const DEFAULT_FONT = /** @type {Font} */ (process.env.LOCKSTEP_FONT ?? "dejavu");

// Chromium reads only the last `--disable-features`, so this list repeats Playwright's (`disabledFeatures` in
// playwright-core) before it adds to it.
const disabledFeatures = [
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "TcpPortRandomizationWin",
  "ThirdPartyStoragePartitioning",
  // The address bar's popups are web pages that each new window loads: 0.7 s of CPU time for every test.
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxPopup",
];

// Chromium's own services would look for hosts that a closed network does not have; the sandbox
// needs rights that a container rarely gives.
const flags = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // No test leaves the machine, whatever address the site has.
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
  `--disable-features=${disabledFeatures.join(",")}`,
];

// The files that compare digests, run users' code or compute for long. V8's optimising compilers cost any other file more than they save.
const OPTIMISED = ["browsers", "code-lab", "film", "futures", "gallery", "go", "marking", "metrics", "timeline", "tuning", "write"];
const [, file] = basename(process.argv[1]).match(/(.+)\.test\.mjs$/) ?? [];
if (file && !OPTIMISED.includes(file) && !IS_ALL) flags.push("--js-flags=--liftoff-only --no-opt --no-maglev");

/** @type {Map<Font, Promise<Browser>>} */
const launched = new Map();

/**
 * Returns the file's browser for a font, and starts it on first use. Its profile is thrown away.
 * @param {Font} font
 * @returns {Promise<Browser>}
 */
export function browser(font) {
  if (!launched.has(font)) {
    const env = { ...process.env, FONTCONFIG_FILE: fileURLToPath(new URL(`fonts/${font}.conf`, import.meta.url)) };
    launched.set(font, chromium.launch({ executablePath: site.chromium, args: flags, headless: true, env }));
  }
  return /** @type {Promise<Browser>} */ (launched.get(font));
}

after(() => Promise.all([...launched.values()].map(async (started) => (await started).close())));
