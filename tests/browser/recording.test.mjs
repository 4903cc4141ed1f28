// Recordings in the page: from dropped logs to the picture, and on to a colleague.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { assertAccessible, open, withPage } from "./harness.mjs";

const path = (name) => fileURLToPath(new URL(`../cases/logs/${name}`, import.meta.url));
const load = (name) => [basename(name), readFileSync(path(name))];
const killed = ["a", "b", "c"].map((member) => load(`leader-killed/etcd-${member}.log`));

const drop = (page, files) =>
  page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, bytes] of files) dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    document.querySelector(".bar").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, files.map(([name, content]) => [name, [...Buffer.from(content)]]));

const says = (page, text) => page.locator(".recording-headline", { hasText: text }).waitFor();
const press = (page, name) => page.getByRole("button", { name, exact: true }).first().click();
const axis = (page) => page.locator(".recorded-line .grid text").allTextContents();

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
  return readFileSync(await download.path(), "utf8");
}

test("logs that are dropped on the first page show who led when, and a colleague opens the saved file", async () => {
  const file = await withPage({ fresh: true, height: 720 }, async (page) => {
    await open(page, { told: true });
    const methods = new Set();
    page.on("request", (request) => methods.add(request.method()));
    await drop(page, [["etcd-a.log.gz", gzipSync(killed[0][1])], ...killed.slice(1)]);
    await says(page, "etcd-c (term 2) led until 06:11:20.885. No leader is known for at least 1.29 s");
    assert.deepEqual(await page.locator(".recorded-line li b").allInnerTexts(), ["etcd-a", "etcd-b", "etcd-c"]);
    await page.getByText("Nothing leaves your machine").waitFor();
    await page.getByText("Faults cannot be injected here").waitFor();
    assert.deepEqual([...methods], ["GET"]);
    await page.getByLabel("Add files…").setInputFiles(path("leader-killed/history.json"));
    await says(page, "The history is linearizable.");
    await assertAccessible(page);

    await page.getByRole("button", { name: "Show left-out lines" }).first().click();
    assert.match(await page.locator(".left-out pre").innerText(), /^ +1 {2}\{"level".*configuring peer listeners/);
    assert.equal(await page.evaluate(() => globalThis.lockstep.link()), null);
    assert.equal(new URL(page.url()).hash, "#logs");
    assert.match(await saved(page, "Save picture"), /^<svg[^]*no known leader, ≥ 1\.29 s/);
    return saved(page, "Share as a file");
  });
  await withPage({ width: 390, height: 844, theme: "dark", language: "id" }, async (page) => {
    await open(page);
    await drop(page, [["recording.txt", file]]);
    await says(page, "Selama sedikitnya 1,29 s tidak ada leader yang diketahui");
    await says(page, "Riwayatnya linearizable.");
    await says(page, "Disimpulkan: etcd-c dimatikan paksa");
    await page.getByText("election timeout 1 s, heartbeat 100 ms, pre-vote aktif").waitFor();
    assert.ok(await page.evaluate(() => document.querySelector(".recording").scrollWidth <= 390));
    assert.ok(await page.locator(".leaderless td").evaluateAll((cells) => cells.every((it) => it.scrollWidth <= it.clientWidth)));
    await assertAccessible(page);
  });
});

test("the overview leads to the example, whose lanes follow the wheel and the keys, and on to a story and back", () =>
  withPage({}, async (page) => {
    await open(page, { fragment: "#find", told: true });
    await page.getByRole("link", { name: "Open your own logs" }).click();
    await page.getByText("no link carries it").waitFor();
    await assertAccessible(page);
    await press(page, "Show an example");
    await says(page, "Not linearizable. The “get x” by c2 returned c1-5");
    const names = await page.locator(".recorded-line li").last().boundingBox();
    const lanes = await page.locator(".recorded-line .scrubber").boundingBox();
    assert.equal(Math.round(names.y + names.height + 16), Math.round(lanes.y + lanes.height), "names stand beside their lanes");

    const whole = await axis(page);
    await page.mouse.move(lanes.x + 400, lanes.y + 60);
    await page.mouse.wheel(0, -400);
    await page.locator("[aria-label='Show all'][aria-disabled=false]").waitFor();
    assert.notDeepEqual(await axis(page), whole);
    await page.keyboard.press("0");
    await page.locator("[aria-label='Show all'][aria-disabled=true]").waitFor();
    assert.deepEqual(await axis(page), whole);

    await press(page, "Zoom to it");
    const cause = await page.locator(".recorded-line .bar.cause").boundingBox();
    await page.mouse.click(cause.x + cause.width - 4, cause.y + cause.height - 6);
    await page.locator(".recorded-pick", { hasText: "serializable=true" }).waitFor();

    await says(page, "etcd-b lost its quorum");
    const changes = page.locator(".recorded-changes");
    assert.match(await changes.innerText(), /etcd-b\.log:77: .*quorum is not active[^]*election timeout 1 s, heartbeat 100 ms, pre-vote on/);
    await changes.getByRole("link", { name: "See it in a story" }).click();
    await page.getByText("A partition has just cut n4").first().waitFor();
    await page.goBack();
    await says(page, "etcd-b lost its quorum");
    await page.goBack();
    await page.locator(".shelves").waitFor();
  }));

test("a student's trace shows the term with two leaders, and its text stays text @quick", () =>
  withPage({}, async (page) => {
    const example = fileURLToPath(new URL("../../docs/examples/election.py", import.meta.url));
    const trace = execFileSync("python3", ["-B", example], { encoding: "utf8" }).replaceAll("n3", "<img src=x>");
    await open(page);
    await drop(page, [["out.txt", trace]]);
    await says(page, "Term 2 has two leaders: n2 from");
    await says(page, "and <img src=x> from");
    await page.locator(".verdicts .causing li", { hasText: /^out\.txt:\d+: n2 state leader, term 2$/ }).waitFor();
    assert.equal(await page.locator(".recording img").count(), 0);

    await drop(page, [load("leader-killed/history.json")]);
    await page.locator("#add-dropped:focus").waitFor();
    await assertAccessible(page);
    await page.keyboard.press("Escape");
    await drop(page, [load("leader-killed/history.json")]);
    await press(page, "Show them together");
    await says(page, "The history is linearizable.");
    await says(page, "Term 2 has two leaders");

    await drop(page, [["notes.txt", "nothing of interest"]]);
    await press(page, "Show only the new files");
    await page.getByText("notes.txt: this is not an etcd log").waitFor();
    await says(page, "Term 2 has two leaders");
    await drop(page, [["run.json", '{ "lockstep": 1, "lab": "raft" }']]);
    await page.locator(".recording").waitFor({ state: "detached" });
  }));

test("a long log has other hours, and a log without a zone can be given one", () =>
  withPage({}, async (page) => {
    const leads = (hour, term) => `2026-03-04 ${hour}:15:00.000001 I | raft: 5d1a became leader at term ${term}\n`;
    await open(page, { fragment: "#logs", told: true });
    await drop(page, [["a.log", leads("01", 1) + leads("04", 2) + leads("09", 3)]]);
    await says(page, "a (term 2) took over from a (term 1) at 04:15:00.000");
    await page.getByLabel("Hour to show").selectOption({ label: "2026-03-04 09:00 (elections: 1)" });
    await says(page, "a (term 3) took over");
    await page.getByLabel("Time zone of lines without one").fill("-02:00");
    await page.keyboard.press("Enter");
    await says(page, "at 06:15:00.000");
  }));
