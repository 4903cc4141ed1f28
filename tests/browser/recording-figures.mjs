// Measures how long logs and histories take, from choosing the files to their picture, with no worker there yet, and how much memory
// the page's process takes at most. A benchmark, not a test. It needs Linux.
// usage: node recording-figures.mjs ADDRESS-OF-THE-PAGE PATH-OF-LOCKSTEP [PATH-OF-CHROMIUM]
//
// The memory includes the web worker.
//
// Row `recording-figures.mjs` of `measurements`: The page opens three etcd logs of 10 MB together
// in 0.87 s, with 314 MB of memory. Logs of 100 MB take 366 MB (targets: 500 MB and 5 s).
// `lockstep trace` takes 0.06 and 0.50 s.
// Row `recording-figures.mjs` of `measurements`: The page opens a history of 10,000 operations in
// 0.84 s (target: 2 s), with 299 MB of memory. One of 100,000 takes 411 MB. `lockstep trace` takes
// 0.17 and 1.64 s.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium } from "playwright-core";

const [, , url, cli, executablePath = "/usr/bin/chromium"] = process.argv;
const ROUNDS = 3;
const folder = mkdtempSync(join(tmpdir(), "lockstep-recording-"));

function write(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

// Repeats the example's logs every 20 s with higher terms, so that a third of all lines are events.
function logs(megabytes) {
  const texts = ["a", "b", "c"].map((member) => readFileSync(new URL(`../../docs/examples/etcd/etcd-${member}.log`, import.meta.url), "utf8"));
  const later = (text, round) =>
    text
      .replace(/"ts":"(.*?)"/g, (_, time) => `"ts":"${new Date(Date.parse(time) + round * 20_000).toISOString()}"`)
      .replace(/(term:? )(\d+)/g, (_, word, term) => word + (Number(term) + round * 4));
  const length = Math.ceil((megabytes * 1e6) / texts.join("").length);
  return texts.map((text, member) => write(`${megabytes}-${member}.log`, Array.from({ length }, (_, round) => later(text, round)).join("")));
}

// Five processes write and read one register, two at a time. The last read is stale.
function history(operations) {
  const event = (process, type, f, value) => `{:process ${process % 5}, :type :${type}, :f :${f}, :value ${value}}\n`;
  const pair = (_, round) =>
    event(round, "invoke", "write", round) +
    event(round + 1, "invoke", "read", "nil") +
    event(round, "ok", "write", round) +
    event(round + 1, "ok", "read", round + 1 === operations / 2 ? 0 : round);
  return [write(`${operations}.edn`, Array.from({ length: operations / 2 }, pair).join(""))];
}

async function inPage(files) {
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
  const page = await browser.newPage({ serviceWorkers: "block", locale: "en" });
  await page.goto(`${url}#logs`);
  await page.getByLabel("Open files…").waitFor();
  const begun = performance.now();
  await page.getByLabel("Open files…").setInputFiles(files);
  await page.waitForSelector(".recorded-line path", { state: "attached", timeout: 0 });
  const seconds = (performance.now() - begun) / 1000;
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const peak = ({ id }) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))[1]) / 1000;
  const megabytes = Math.max(...processInfo.filter(({ type }) => type === "renderer").map(peak));
  await browser.close();
  return { seconds, megabytes };
}

function onCommandLine(files) {
  const begun = performance.now();
  spawnSync(cli, ["trace", ...files], { stdio: ["ignore", "ignore", "inherit"] });
  return (performance.now() - begun) / 1000;
}

const median = (numbers) => numbers.sort((one, other) => one - other)[ROUNDS >> 1];
for (const [name, make, size] of [["MB of logs", logs, 10], ["MB of logs", logs, 100], ["operations", history, 10_000], ["operations", history, 100_000]]) {
  const [files, rounds] = [make(size), []];
  while (rounds.length < ROUNDS) rounds.push({ ...(await inPage(files)), native: onCommandLine(files) });
  const [seconds, megabytes, native] = ["seconds", "megabytes", "native"].map((key) => median(rounds.map((round) => round[key])));
  process.stdout.write(`${size} ${name}: page ${seconds.toFixed(2)} s and ${megabytes.toFixed(0)} MB; command line ${native.toFixed(2)} s\n`);
}
rmSync(folder, { recursive: true });
