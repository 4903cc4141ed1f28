// The pictures of the guide's pages on stories, the laboratory and sharing, and of the first lesson's class.

import { choose, open, pressEntry, publishAt, seek, show, showTab, site, unfold } from "../harness.mjs";
import { HOME, RESULT, STAGE, atResult, breakRule, move, play, playLesson, press, tapNode } from "./taps.mjs";

const DIALOG = "dialog[open]";

/** @type {Record<string, import("./taps.mjs").Scene>} */
export const GUIDE = {
  projector: {
    async show(page) {
      await open(page, { url: `${site.url}?projector`, fragment: "#story=first-election", told: true });
    },
  },
  story: {
    async show(page) {
      await open(page, { fragment: "#story=first-election", told: true });
      await press(page, "n5");
    },
  },
  code: {
    subject: `${RESULT}, .code-panel`,
    async show(page) {
      await play(page, "raft", "write");
      await press(page, "Show the code");
      await page.getByText("More lines").waitFor();
    },
  },
  search: { window: { height: 520 }, show: (page) => open(page, { fragment: "#find=deadlock", told: true }) },
  "story-editor": {
    async show(page) {
      await playLesson(page);
      await choose(page, "more", "Story editor");
    },
  },
  "node-menu": {
    subject: STAGE,
    async show(page) {
      await play(page, "raft");
      await seek(page, 0.26);
      await tapNode(page, "n3");
    },
  },
  steps: { subject: ".timeline", show: playLesson },
  "what-if": {
    async show(page) {
      await playLesson(page);
      await unfold(page, "What if");
    },
  },
  "pre-vote": {
    subject: RESULT,
    async show(page) {
      await playLesson(page);
      await unfold(page, "What if");
      await page.getByText("Pre-vote", { exact: true }).click();
      await atResult(page);
    },
  },
  "broken-rule": {
    subject: RESULT,
    async show(page) {
      await playLesson(page);
      await breakRule(page, "Vote for a candidate whose log is behind (§5.4.1)");
    },
  },
  "close-up": {
    subject: STAGE,
    async show(page) {
      await play(page, "raft", "partition", "write", "write", "read");
      await show(page, "view");
      await page.locator(".dropdown-panel").getByText("Requests along time").click();
      await page.keyboard.press("Escape");
    },
  },
  timeline: {
    subject: ".timeline",
    async show(page) {
      await open(page, { fragment: "#story=split-vote&step=5" });
      await show(page, "lanes");
    },
  },
  "by-hand": {
    subject: STAGE,
    async show(page) {
      await play(page, "raft");
      await seek(page, 0.26);
      await page.getByRole("switch", { name: "By hand" }).click();
      await tapNode(page, "n3");
      await pressEntry(page, "Time out");
    },
  },
  branches: {
    window: { height: 900 },
    subject: ".timeline",
    async show(page) {
      await play(page, "raft");
      // Goes back twice, so that each move forks the run.
      for (const [seconds, key] of /** @type {const} */ ([[0.5, "crash"], [1, "partition"]])) {
        await seek(page, 1.8);
        await seek(page, seconds);
        await move(page, key);
      }
      await show(page, "lanes");
    },
  },
  settings: {
    subject: DIALOG,
    async show(page) {
      await play(page, "raft", "write");
      await page.locator(".to-settings").click();
      await page.locator(".new-run-form").waitFor();
    },
  },
  details: {
    subject: ".panel",
    async show(page) {
      await play(page, "raft", "write");
      await showTab(page, "Checks");
    },
  },
  metrics: {
    subject: STAGE,
    async show(page) {
      await open(page, { fragment: "#story=leader-crash&step=4" });
      await choose(page, "view", "Metrics");
    },
  },
  "bug-hunt": {
    subject: ".panel",
    async show(page) {
      await play(page, "raft", "write");
      await page.keyboard.press("!");
    },
  },
  share: {
    window: { height: 720 },
    subject: DIALOG,
    async show(page) {
      await publishAt(page, HOME);
      await playLesson(page);
      await page.locator(".share").click();
      await press(page, "Story, embed and more");
    },
  },
  save: {
    subject: DIALOG,
    async show(page) {
      await playLesson(page);
      await choose(page, "run", "Save…");
    },
  },
  "page-menu": {
    subject: ".dropdown-panel",
    async show(page) {
      await play(page, "raft", "write");
      await show(page, "more");
    },
  },
};
