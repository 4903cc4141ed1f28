// No text overlaps or is cut off where a story rests, and each has the box that the page has predicted. The page's native test relies
// on those boxes for every story. By default a sample is dealt out to some of the languages and fonts. With LOCKSTEP_ALL it checks all
// stories in all of them, and with LOCKSTEP_STORIES those whose names match that regular expression. LOCKSTEP_LANGUAGE selects one language.
// LOCKSTEP_SHOTS receives a screenshot of each step that has a finding.

import assert from "node:assert/strict";
import { test } from "node:test";
import { goToStep, open, seek, shoot, waitFor, withPage } from "./harness.mjs";
import { STORIES, eachStep, tell } from "./legibility.mjs";
import { findUnreadable } from "./overlaps.mjs";
import { findMispredicted, watchRuler } from "./predicted.mjs";
import { IS_ALL } from "./sample.mjs";

// A full picture of each kind.
const KINDS = [
  ...["system-bug-post-forgets", "conflicting-log", "membership-2015", "tuned-slowdown", "five-continents", "lock-phantom", "lock-paused-client"],
  ...["cache-bus", "cache-silent-upgrade", "vector-clocks", "queue-one-leaves", "incident-io-2022", "detector-sick-accuser"],
  ...["detector-unlucky-heartbeats", "generals-together", "paxos-duel", "commit-replicated", "quorums-sloppy", "pbft-three-replicas"],
];
const NAMES = STORIES.map(({ name }) => name);
const [EVEN, ODD] = [0, 1].map((turn) => NAMES.filter((name) => KINDS.includes(name)).filter((_, index) => index % 2 === turn));

// Each turn of a sample is a language, a font, and its stories.
const PHONE = {
  name: "phone",
  size: { width: 390, height: 664, hasTouch: true },
  sample: [["id", "dejavu", [...EVEN, "system-tour-6c", "lock-free"]], ["zh", "noto", ODD], ["zh", "dejavu", ["pbft-three-replicas", "far-leader"]]],
};
const DESK = {
  name: "desk",
  size: { width: 1280, height: 720 },
  sample: [["en", "dejavu", [...EVEN, "far-leader"]], ["id", "dejavu", ["queue-one-leaves"]]],
};

const { LOCKSTEP_STORIES: pattern, LOCKSTEP_LANGUAGE: onlyLanguage } = process.env;
const isSample = !IS_ALL && pattern === undefined && !onlyLanguage;
const chosen = IS_ALL || pattern !== undefined ? NAMES.filter((name) => name.match(pattern ?? "")) : KINDS;
const everyTurn = (onlyLanguage ? [onlyLanguage] : ["en", "id", "zh"]).flatMap((language) => [[language, "dejavu", chosen], [language, "noto", chosen]]);

const inStories = (options, use) =>
  withPage({ ...options, fresh: true }, async (page) => {
    await open(page, { told: true });
    await use(page);
  });

for (const { name, size, sample } of [PHONE, DESK]) {
  for (const [language, font, stories] of isSample ? sample : everyTurn) {
    test(`all text can be read at the steps of stories (${name}, ${language}, ${font})`, () =>
      inStories({ ...size, language, font }, async (page) => {
        assert.ok(stories.length > 0, "no story has such a name");
        const findings = [];
        await watchRuler(page);
        for (const story of stories) {
          await tell(page, story);
          await eachStep(page, async (step) => {
            const found = [...(await findUnreadable(page)), ...(await findMispredicted(page))];
            if (found.length > 0) await shoot(page, `overlaps-${story}-${step}-${name}-${language}-${font}`);
            findings.push(...found.map((finding) => `${story}, step ${step}: ${finding}`));
          });
        }
        assert.ok(findings.length === 0, findings.join("\n"));
      }));
  }

  // This test and the next take the pages that the sample has loaded.
  test(`the labels of a user's messages rest beside the cards (${name})`, () =>
    withPage({ ...size, language: sample[0][0], folded: true }, async (page) => {
      const code = 'show(() => ({ round: 1, leader: "nobody" })); for (const peer of peers) send(peer, { type: "request_vote" });';
      const file = { lockstep: 1, lab: "code", config: { code, network: { delay: ["50ms", "50ms"] } }, until: "100ms" };
      await open(page);
      await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(file));
      await waitFor(page, () => !globalThis.lockstep.state().travelling && document.querySelector(".coded"));
      for (const seconds of [0.002, 0.025, 0.048]) {
        await seek(page, seconds);
        assert.ok(await page.locator(".stage .message:not([data-folded]) .says").count());
        assert.deepEqual(await findUnreadable(page, ".room"), [], `at ${seconds} s`);
      }
    }));
}

for (const [language, font] of PHONE.sample.slice(0, 2)) {
  test(`each kind of unreadable text is found (${font}) @quick`, () =>
    inStories({ ...PHONE.size, language, font }, async (page) => {
      await tell(page, "pbft-wrong-reply");
      await goToStep(page, 2);
      assert.deepEqual(await findUnreadable(page), []);
      const findings = await findUnreadable(page, "main", () => {
        const message = document.querySelector(".message:has(.pill-body)");
        const word = document.querySelectorAll("[data-node=n2] text")[1];
        message.removeAttribute("transform");
        const [from, to] = [message.querySelector(".pill-body"), word].map((one) => one.getBoundingClientRect());
        const scale = message.getScreenCTM().a;
        message.setAttribute("transform", `translate(${(to.x - from.x) / scale} ${(to.y - from.y) / scale})`);
        const [name, role] = document.querySelectorAll("[data-node=n3] text");
        role.setAttribute("x", name.getAttribute("x"));
        document.querySelector("[data-node=n4] text").firstChild.data = "n…";
        const card = document.querySelector("[data-node=n1] .body");
        document.querySelector("[data-node=n1] text").setAttribute("textLength", card.getBBox().width + 20);
        Object.assign(document.querySelector(".sentence").style, { overflow: "hidden", whiteSpace: "nowrap", width: "5em" });
      });
      for (const kind of [
        /the message “.+” rests on n2/,
        /“.+” is under the message “.+”/,
        /“n3” is under “.+”/,
        /“n…” is shortened/,
        /“n1” sticks out of its card/,
        /is cut off by h2\.sentence/,
      ]) {
        assert.match(findings.join("\n"), kind);
      }
    }));
}
