// Each lesson of the manual can be played on a phone.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { chooseLab, leaveStory, open, pressEntry, settled, shoot, unfold, waitFor, withPage } from "./harness.mjs";

const phone = { width: 390, height: 664, hasTouch: true, isMobile: true, autoplay: true, fresh: true };

const button = (page, name) => page.getByRole("button", { name, exact: true });
const rest = async (page) => {
  await waitFor(page, () => !globalThis.lockstep.state().travelling);
  await settled(page);
};

// Presses a key of the lab, through the menu of further moves if it has no room.
const key = (name) => async (page) => {
  const own = page.locator("[data-key]", { hasText: name });
  if (!(await own.count())) await unfold(page, "More moves");
  await own.first().tap();
};
const atFollower = (entry) => async (page) => {
  await page.locator(".stage [data-node=n3]").first().tap();
  await pressEntry(page, entry);
};
const whatIf = (use) => async (page) => {
  await unfold(page, "What if");
  await use(page.locator(".what-if"));
};
const toggle = (name) => whatIf((panel) => panel.getByRole("switch", { name }).tap());
const pick = (name, label) => whatIf((panel) => panel.getByLabel(name).selectOption({ label }));

// Each lesson's lab, its taps, and words of its result.
const LESSONS = {
  "An election": ["Raft", [key("Crash the leader")], "is elected"],
  "Only a majority commits": ["Raft", ["Partition", "Write", "Write", "Heal"].map(key), "steps down"],
  "Pre-vote spares an election": ["Raft", [atFollower("Cut off"), key("Heal"), toggle("Pre-vote")], "forces no election"],
  "A server catches up by a snapshot": [
    "Raft",
    [atFollower("Crash"), ...["Write", "Write", "Write", "Restart"].map(key), toggle("Snapshots")],
    "by a snapshot",
  ],
  "A new member": ["Raft", [key("Write"), whatIf((panel) => panel.getByRole("button", { name: "Add n6" }).tap())], "4 of 6"],
  "Duelling proposers": ["Paxos", [key("Propose both"), toggle("Random waits")], "No value is chosen"],
  "Three-phase commit does not block": ["Commit", [key("Crash mid-vote"), pick("Protocol", "Three-phase commit")], "T1 aborts"],
  "A stale read": ["Quorums", [...["Crash", "Write", "Restart", "Read"].map(key), pick("Read quorum", "1")], "although the write"],
  "A reply waits for its post": ["Broadcast", [key("Reply overtakes"), pick("Order", "Causal")], "held B1 back"],
  "A message is delivered again": ["Queue", ["Send", "Take", "Crash c1", "Take"].map(key), "delivery 2"],
  "Two readers deadlock": ["Locks", ["shared", "shared", "Upgrade", "Upgrade"].map(key), "deadlock"],
};

const WAYS = {
  "its address": (page, lab) => open(page, { fragment: `#lab=${lab.toLowerCase()}` }),
  async "the first page"(page, lab) {
    await open(page, { told: true });
    await button(page, "Start the election").tap();
    await leaveStory(page);
    await page.locator(".lab-sheet").waitFor();
    if (lab !== "Raft") await chooseLab(page, lab);
  },
};

test("the lessons that are played are those of the manual", async () => {
  const manual = await readFile(new URL("../../docs/laboratory.md", import.meta.url), "utf8");
  assert.deepEqual([...manual.matchAll(/^\| ([^|]+) \| \[`#lab=/gm)].map(([, name]) => name), Object.keys(LESSONS));
});

for (const [way, enter] of Object.entries(WAYS)) {
  for (const [lesson, [lab, taps, result]] of Object.entries(LESSONS)) {
    test(`on a phone, from ${way}: ${lesson}${lab === "Paxos" ? " @quick" : ""}`, () =>
      withPage(phone, async (page) => {
        await enter(page, lab);
        await page.locator(lab === "Broadcast" ? ".run-diagram.alone" : `.stage[data-lab=${lab.toLowerCase()}]`).waitFor();
        for (const tap of taps) {
          await rest(page);
          await tap(page);
        }
        await page.locator("#headline", { hasText: result }).waitFor();
        await shoot(page, `lesson-${lesson.replaceAll(" ", "-")}`);
      }));
  }
}
