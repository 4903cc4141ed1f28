// Measures how soon "Find better settings" shows its first points and its verdict, from the click and including the web
// worker's startup. A benchmark, not a test.
// usage: node tuning-figures.mjs ADDRESS-OF-THE-PAGE [PATH-OF-CHROMIUM]
//
// Row `tuning-figures.mjs` of `measurements`: In four scenarios, the search for better settings
// shows its first points after 0.24 to 0.46 s (target: 1 s). The target for its verdict is 15 s.

import { chromium } from "playwright-core";

const [, , url, executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 3;

const SCENARIOS = {
  "defaults under load": { lab: "raft", config: { clients: 2, load: { every: "40ms" } } },
  "etcd's timeouts": {
    lab: "raft",
    config: {
      servers: 3,
      election_timeout: ["1s", "2s"],
      heartbeat: "100ms",
      network: { delay: ["0.5ms", "5ms"], transport: "streams" },
      features: { check_quorum: true, pre_vote: true, blank_entry: true },
    },
  },
  "far apart, with loss": { lab: "raft", config: { network: { delay: ["100ms", "190ms"], loss: 0.05 } } },
  "the whole system": { lab: "system" },
};

const flags = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath, args: flags });

// In the page: clicks the button, and returns the milliseconds until the first points and until the search has ended.
async function measure(button) {
  const clicked = performance.now();
  const until = async (isThere) => {
    while (!isThere()) await new Promise(requestAnimationFrame);
    return performance.now() - clicked;
  };
  button.click();
  return [
    await until(() => document.querySelectorAll(".tuning-mark").length >= 2),
    await until(() => !document.querySelector(".tuning progress")),
  ];
}

for (const [name, scenario] of Object.entries(SCENARIOS)) {
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
    await page.addInitScript(() => (localStorage["lockstep/view"] = "laboratory"));
    await page.goto(url);
    const buffer = Buffer.from(JSON.stringify({ lockstep: 1, seed: 77, ...scenario }));
    await page.getByRole("button", { name: "Lab:" }).click();
    await page.locator(".file-button input").first().setInputFiles({ name: "a.json", mimeType: "application/json", buffer });
    await page.waitForFunction(() => Number(globalThis.lockstep?.state().seed) === 77);
    await page.locator(".to-settings").click();
    rounds.push(await page.locator(".panes").getByRole("button", { name: "Find better settings" }).evaluate(measure));
    await page.close();
  }
  const median = (index) => rounds.map((times) => times[index]).sort((one, other) => one - other)[Math.floor(ROUNDS / 2)];
  const seconds = (index) => (median(index) / 1000).toFixed(2);
  console.log(`${name}: first points ${seconds(0)} s, front on fresh seeds ${seconds(1)} s`);
}
await browser.close();
