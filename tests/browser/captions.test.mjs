// The picture of a story's step shows what its caption says. There is one step for each kind of mark that exists for that purpose.

import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseLanguage, open, show, withPage } from "./harness.mjs";
import { goToStep, measure, tell } from "./legibility.mjs";

// A story, a step, a selector, and the text that the first such element must have.
const MARKS = [
  ["system-tour-5", 2, "[data-node=c1]", /cut: store/],
  ["system-tour-6a", 5, "[data-node=store]", /book: 1 sold/],
  ["system-tour-6b", 3, ".envelope.in-memory", /c1-2/],
  ["system-tour-8", 2, "[data-node=c1]", /S \d+ .*90% hits/],
  ["system-bug-last-piece-refused", 1, "[data-node=store]", /book: 1 left/],
  ["system-bug-old-price", 3, ".order-status", /c1-2: book, price 12/],
  ["membership-2015", 4, "[data-node=n2]", /refuses/],
  ["q3-could-this-log-occur", 2, ".asked-log", /^\? 1 1 3 3 2 $/],
  ["q6b-tail-of-log-lost", 6, ".lost-entry", /replaced by x=2/],
  ["near-follower-fails", 2, ".bars-title", /no faults/],
  ["stale-lease", 4, ".log-row[aria-label^=n1] .summary", /x=1/],
  ["lock-free", 3, ".stage", /entry 2 applied on 1 of 3 servers.*read, then write/],
  ["lock-free", 3, ".lane-legend", /^Rows: n1–n3, c1–c3, store/],
  ["lock-paused-client", 4, "[data-node=vault]", /Refused: 1 < 2/],
  ["cache-bug-shared-written", 2, "[data-node=n1]", /hit → ok/],
  ["cache-invalidation-race", 1, ".links .beside-mark", /slow link/],
  ["detector-bug-accuser-counts-twice", 2, "[data-watch='n1>n4'] .readings", /3 reports, by n1 n2 $/],
  ["exam-detection-time", 4, ".watch .lasting", /crashed 0\.4 s ago/],
  ["paxos-bug-vote-keeps-promise", 2, "[data-ballot='1.1']", /^Y promise too late/],
  ["paxos-bug-vote-keeps-promise", 3, "[data-ballot='1.5'] .lost", /X/],
  ["paxos-bug-promise-forgotten", 2, "[data-ballot='1.3'] .lost", /promise/],
  ["paxos-bug-answered-beyond-gap", 3, "[data-node=n1]", /store: x=1/],
  ["paxos-bug-answered-beyond-gap", 3, "[data-node=n2]", /store: x=2/],
  ["paxos-duel", 5, ".phases", /Backoff: on/],
  ["commit-blocks", 1, "[data-node=coordinator]", /received: 1 of 3/],
  ["pbft-bug-commit-phase-skipped", 3, "[data-node=n1] [data-votes=prepare]", /✓/],
  ["pbft-fast-read", 4, "[data-node=n4]", /C, by proof/],
];

const onPhone = (use) =>
  withPage({ width: 390, height: 664, hasTouch: true, fresh: true }, async (page) => {
    await open(page, { told: true });
    const visit = async (story, step) => {
      await tell(page, story);
      await goToStep(page, step);
    };
    await use(page, visit, (selector) => page.locator(selector).first().boundingBox());
  });

test("on a phone, the picture shows what the caption speaks of @quick", () =>
  onPhone(async (page, visit) => {
    for (const [story, step, selector, text] of MARKS) {
      await visit(story, step);
      if ([".lane-legend", ".phases"].includes(selector)) await show(page, "controls");
      assert.match(await page.locator(selector).first().textContent(), text, `${story}, step ${step}`);
    }
  }));

test("the marks of a cut stand at the nodes that it concerns", () =>
  onPhone(async (page, visit, box) => {
    const isAbove = (upper, lower) => upper.y + upper.height / 2 < lower.y + lower.height / 2;
    const isWithin = (inner, outer) => inner.x + inner.width / 2 > outer.x && inner.x + inner.width / 2 < outer.x + outer.width;
    await visit("system-tour-5", 2);
    const [shop, cut, store] = await Promise.all(["[data-node=c1]", ".cut .hit", "[data-node=store]"].map(box));
    assert.ok(isAbove(shop, cut) && cut.y < store.y + store.height && cut.y + cut.height > store.y, "the cut is level with the store");
    assert.ok(cut.x < store.x && cut.x + cut.width > store.x - 10, "the cut touches the store");
    await visit("cache-partitioned-sharer", 3);
    assert.ok(isWithin(await box(".partition .beside-mark"), await box("[data-node=n2]")), "“cut off” is not on n2's neighbour");
    await visit("applied-twice", 2);
    const [client, answer, mark] = await Promise.all(["[data-node=c1]", ".message .pill-body", ".cut .hit"].map(box));
    const away = ({ x, y, width, height }) => Math.hypot(x - client.x + (width - client.width) / 2, y - client.y + (height - client.height) / 2);
    assert.ok(away(answer) > away(mark), "the answer has not passed the cut");
  }));

test("on a phone, answers stand below their question, are large enough to tap, and leave the picture legible", () =>
  onPhone(async (page, visit, box) => {
    for (const [story, step] of [["system-tour-7", 3], ["system-tour-7", 4], ["paxos-chosen", 2], ["exam-wait-for-graph", 1]]) {
      await visit(story, step);
      const [sentence, answer] = [await box(".sentence"), await box("[role=group][aria-label^='Your guess'] .button")];
      assert.ok(answer.y >= sentence.y + sentence.height && answer.height >= 44, `${story}: ${JSON.stringify(answer)}`);
      const { px } = (await measure(page)).smallest;
      assert.ok(px >= 10, `${story}: ${px} px`);
    }
  }));

test("on the timeline, a lock's states have other colours than Raft's roles", () =>
  onPhone(async (page, visit) => {
    await visit("lock-leader-crash", 4);
    await show(page, "controls");
    const fill = (state) => page.locator(`.thin .band.${state}`).first().evaluate((band) => getComputedStyle(band).fill);
    const fills = await Promise.all(["waiting", "holding", "candidate", "leader"].map(fill));
    assert.equal(new Set(fills).size, 4);
  }));

test("in a narrow window, a legend is no column of single words, and a formula stays whole", () =>
  withPage({ width: 1000, height: 680, fresh: true }, async (page) => {
    await open(page, { fragment: "#story=commit-not-all-voted&step=3", told: true });
    await page.locator(".foot .button").first().waitFor();
    assert.ok((await page.locator(".foot .letters").boundingBox()).height < 50);
    await tell(page, "write-just-too-late");
    assert.equal(await page.locator(".sentence .equals").evaluate((sign) => getComputedStyle(sign).whiteSpace), "nowrap");
  }));

// Last, because a page in another language cannot be shared.
test("a cut names its peer in the page's language", () =>
  withPage({ width: 1280, height: 720, fresh: true }, async (page) => {
    await open(page, { fragment: "#story=system-tour-5&step=2", told: true });
    await chooseLanguage(page, "简体中文");
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator("[data-node=c1]", { hasText: "数据库" }).waitFor();
  }));
