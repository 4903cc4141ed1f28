// Measures how long a class's archive takes to mark: in the page, from choosing the file to the headline, with no worker there
// yet; and on the command line. A benchmark, not a test.
// Make the archive with: cargo run -p lockstep-tests --example class -- EXERCISE 300 class.zip
// usage: node marking-figures.mjs ADDRESS-OF-THE-PAGE PATH-OF-LOCKSTEP EXERCISE class.zip [PATH-OF-CHROMIUM]

import { execFileSync } from "node:child_process";
import { chromium } from "playwright-core";

const [, , url, cli, exercise, archive, executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 3;

const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });

async function inPage() {
  const page = await browser.newPage({ serviceWorkers: "block", locale: "en" });
  await page.goto(`${url}#marking`);
  await page.getByLabel("A built-in exercise").selectOption(exercise);
  await page.waitForSelector(".marking-current p");
  const begun = performance.now();
  await page.getByLabel("Choose files…").setInputFiles(archive);
  await page.getByRole("heading", { name: /reached the goal/ }).waitFor({ timeout: 0 });
  const elapsed = performance.now() - begun;
  await page.close();
  return elapsed;
}

function onCommandLine() {
  const begun = performance.now();
  execFileSync(cli, ["mark", exercise, archive], { stdio: ["ignore", "ignore", "inherit"] });
  return performance.now() - begun;
}

for (const [place, measure] of [["page", inPage], ["command line", onCommandLine]]) {
  const rounds = [];
  while (rounds.length < ROUNDS) rounds.push(await measure());
  const median = rounds.sort((one, other) => one - other)[ROUNDS >> 1];
  process.stdout.write(`${exercise}, ${place}: ${(median / 1000).toFixed(2)} s\n`);
}
await browser.close();
