// Measures how long a class's archive takes to mark: in the page, from choosing the file to the headline, with no worker there
// yet; and on the command line. Also reads from Linux the CPU time of the page's threads, and its peak memory. A benchmark, not a
// test.
// Make the archive with: cargo run -p lockstep-tests --example class -- NAME 300 class.zip
// TASK is that name, or the link that this command prints.
// usage: node marking-figures.mjs ADDRESS-OF-THE-PAGE PATH-OF-LOCKSTEP TASK class.zip [PATH-OF-CHROMIUM]
//
// For 300 hand-ins of an exercise, the targets are 20 s in the page and 5 s on the command line.
// `two-leaders` takes 1.9 and 0.3 s, and `shipped-twice` 2.4 and 0.3 s. For a set of ten problems,
// the page takes 41 s (target: 2 min).
//
// For a list, ten times the hand-ins should take at most 13 times as long, the main thread less CPU
// time than the web worker, and the page's process less than 400 MB. Measured:
// - 30 of `5-sets`: 1.7 s, with 0.4 CPU s in the main thread and 1.1 in the worker, and 260 MB.
// - 300 of `5-sets`: 8.9 s, with 2.6 and 6.7 CPU s, and 319 MB.
// - 300 of `20-sets`: 20.6 s, with 3.5 and 18.2 CPU s, and 337 MB.
//
// Measured once, the tests' build of `lockstep mark` takes 1.6 CPU s for 300 hand-ins of 20 own
// questions (target: 30 s), and 17.1 s for 3,000.

import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { chromium } from "playwright-core";

const [, , url, cli, task, archive, executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 3;

/** Returns the CPU seconds of a process's main thread and of its web workers, and its peak memory in MB. */
function usage(id) {
  const read = (path) => readFileSync(`/proc/${id}/${path}`, "utf8");
  const seconds = (thread) => Number.parseInt(read(`task/${thread}/schedstat`)) / 1e9;
  const workers = readdirSync(`/proc/${id}/task`).filter((thread) => read(`task/${thread}/comm`).startsWith("DedicatedWorker"));
  const peak = (/VmHWM:\s*(\d+)/.exec(read("status"))[1] * 1024) / 1e6;
  return { main: seconds(id), worker: workers.reduce((sum, thread) => sum + seconds(thread), 0), peak };
}

async function inPage() {
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
  const page = await browser.newPage({ serviceWorkers: "block", locale: "en" });
  await page.goto(`${url}#marking`);
  await page.getByLabel("Or the link that you handed out").fill(task);
  await page.getByRole("button", { name: "Use link" }).click();
  await page.waitForSelector(".marking-current p");
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const [{ id }] = processInfo.filter(({ type }) => type === "renderer").sort((one, other) => other.cpuTime - one.cpuTime);
  const [before, begun] = [usage(id), performance.now()];
  await page.getByLabel("Choose files…").setInputFiles(archive);
  // A locator would search all cells again and again, on the thread that is measured.
  await page.locator(".marking-head h2").evaluate(async (headline) => {
    while (!/reached the goal|solved every task/.test(headline.textContent)) await new Promise((done) => setTimeout(done, 50));
    for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
  });
  const [elapsed, after] = [performance.now() - begun, usage(id)];
  await browser.close();
  return { s: elapsed / 1000, "CPU s of the main thread": after.main - before.main, "CPU s of the worker": after.worker, MB: after.peak };
}

function onCommandLine() {
  const begun = performance.now();
  execFileSync(cli, ["mark", task, archive], { stdio: ["ignore", "ignore", "inherit"] });
  return { s: (performance.now() - begun) / 1000 };
}

for (const [place, measure] of [["page", inPage], ["command line", onCommandLine]]) {
  const rounds = [];
  while (rounds.length < ROUNDS) rounds.push(await measure());
  const median = (unit) => rounds.map((round) => round[unit]).sort((one, other) => one - other)[ROUNDS >> 1];
  process.stdout.write(`${place}: ${Object.keys(rounds[0]).map((unit) => `${median(unit).toFixed(2)} ${unit}`).join(", ")}\n`);
}
