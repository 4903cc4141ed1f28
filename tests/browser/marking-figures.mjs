// Measures how long a class's archive takes to mark: in the page, from choosing the file to the headline, with no worker there
// yet; and on the command line. Also reads from Linux the CPU time of the page's threads, and its peak memory. A benchmark, not a
// test.
// Make the archive with: cargo run -p lockstep-tests --example class -- NAME 300 class.zip
// TASK is that name, or the link that this command prints.
// usage: node marking-figures.mjs ADDRESS-OF-THE-PAGE PATH-OF-LOCKSTEP TASK class.zip [PATH-OF-CHROMIUM]
//
// The exercises are `two-leaders` and `shipped-twice`. A list, `5-sets` or `20-sets`, has five
// problems in each set. The tests' build was measured once.
//
// Row `marking-figures.mjs` of `measurements`: The command line marks 300 hand-ins of an exercise
// in 0.3 s (target: 5 s). The page marks 300 hand-ins of ten problems in 41 s (target: 2 min).
// Row `marking-figures.mjs` of `measurements`: The page marks 30 hand-ins of a list of five problem
// sets in 1.7 s, and 300 in 8.9 s (target: 13 times as long). With 20 sets, 300 take 20.6 s. The
// peak memory is 260, 319 and 337 MB (target: 400 MB).
// Row `marking-figures.mjs` of `measurements`: Marking 30 or 300 hand-ins of five problem sets, or
// 300 of 20 sets, takes 0.4, 2.6 and 3.5 CPU s in the main thread. The web worker takes 1.1, 6.7
// and 18.2 CPU s (target: more than the main thread).
// Row `lockstep mark` of `measurements`: The tests' build marks 300 hand-ins of 20 own questions in
// 1.6 CPU s (target: 30 s), and 3,000 in 17.1 CPU s (target: 13 times as long).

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
