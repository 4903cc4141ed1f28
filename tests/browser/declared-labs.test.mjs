// The declared labs as people use them: Paxos, PBFT, atomic commit and quorums.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applySettings,
  assertAccessible,
  open,
  pressEntry,
  seek,
  shoot,
  show,
  showSettings,
  showTab,
  state,
  withPage,
} from "./harness.mjs";
import { eachStep, measure, openStory } from "./legibility.mjs";

async function load(page, lab) {
  await open(page);
  await page.evaluate((file) => globalThis.lockstep.open(file), JSON.stringify({ lockstep: 1, lab, until: "2s" }));
  await page.waitForSelector(`.stage .${lab}`);
}

const headline = (page) => page.locator("#headline").innerText();

test("a value that a user proposes is chosen without the crashed server @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await load(page, "paxos");
    await page.locator(".stage [data-node=n3]").click();
    await page.keyboard.press("k");
    await page.locator(".stage [data-node=n2]").click();
    await pressEntry(page, "Other request…");
    await page.locator(".asking").getByLabel("value").selectOption({ label: "Z" });
    await page.locator(".asking [type=submit]").click();
    await seek(page, 0.5);
    assert.equal(await headline(page), "Z is chosen");
    assert.equal(await page.locator('[data-ballot="1.2"] .chosen').count(), 2);
    assert.equal(await page.locator(".stage .learned").count(), 2);
    await assertAccessible(page);
    await shoot(page, "paxos-decree");

    assert.deepEqual(await page.getByRole("tab").allTextContents(), ["State", "Protocol", "Results", "Explore"]);
    await page.getByRole("tab", { name: "State" }).press("ArrowRight");
    await page.locator("#section-rules[aria-pressed=true]").waitFor();
    await showTab(page, "Events");
    await page.getByRole("button", { name: "n1 learns that Z is chosen" }).click();
    await page.getByRole("button", { name: "Why?" }).click();
    await page.locator(".chain").getByText("n2 begins ballot 1.2").first().waitFor();
    assert.doesNotMatch(await page.locator(".chain").first().textContent(), /§/, "it cites the Raft paper");
  }));

test("switching to Multi-Paxos adds a client, whose write is chosen and linearizable", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await load(page, "paxos");
    await showSettings(page);
    const clients = page.locator("[name=clients]");
    assert.equal(await clients.count(), 0);
    await page.locator(".new-run-form").getByText("Heartbeat", { exact: true }).waitFor();
    await page.locator("[name=log]").check();
    assert.equal(await clients.inputValue(), "1");
    await applySettings(page, "a new run");
    await seek(page, 1);
    await page.keyboard.press("o");
    await page.locator(".asking [type=submit]").click();
    await seek(page, 1.5);
    assert.match(await headline(page), /^n\d leads in ballot/);
    assert.equal(await page.locator('[data-slot="1"] .learned').count(), 3);
    assert.equal((await state(page)).state.facts.log_length, 1);
    await showTab(page, "Clients");
    await page.locator(".finding", { hasText: "Linearizable" }).waitFor();
    await assertAccessible(page, ".stage, .panel");
    await shoot(page, "paxos-log");
  }));

const card = (page, name) => page.locator(`.stage [data-node=${name}]`);

test("a user's request is executed without the crashed backup @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await load(page, "pbft");
    await card(page, "n4").click();
    await page.keyboard.press("k");
    await card(page, "c1").click();
    await pressEntry(page, "Other request…");
    await page.locator(".asking [type=submit]").click();
    await seek(page, 0.5);
    assert.equal(await card(page, "n2").locator("[data-votes=commit] .counts").count(), 3);
    assert.match(await card(page, "c1").textContent(), /n1 n2 n3: .*accepts/);
    await assertAccessible(page);
  }));

test("two taps make the primary lie, and the outvoted backup waits", () =>
  withPage({ width: 390, height: 664, hasTouch: true, fresh: true }, async (page) => {
    await open(page, { fragment: "#story=pbft-normal-case", told: true });
    await page.locator(".stage .pbft [data-node=n1]").tap();
    const lie = page.getByRole("button", { name: "Make it lie" });
    const { x, width } = await lie.boundingBox();
    assert.ok(x + width <= 390, "the button is in view without scrolling");
    await lie.tap();
    await card(page, "n1").locator("[data-copy=n1b]").waitFor();
    await seek(page, 0.25);
    const claims = await card(page, "n1").locator("[data-copy] .seat").allTextContents();
    assert.deepEqual(claims, ["A ", "B "]);
    assert.match(await card(page, "n3").textContent(), /executed A/);
    assert.match(await card(page, "n4").textContent(), /stuck with B/);
    await assertAccessible(page, ".stage, .strip");
    await shoot(page, "pbft-lying-primary");
  }));

test("a user reads at a replica that a write has missed @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    const file = JSON.stringify({
      lockstep: 1,
      lab: "quorums",
      until: "2s",
      config: { features: { read_replies: 1, anti_entropy: 0 } },
      choices: [
        { at: "0ms", cut: ["n1", "n3"] },
        { at: "10ms", client: "c1", put: ["x", "A"] },
      ],
    });
    await page.evaluate((text) => globalThis.lockstep.open(text), file);
    await page.waitForSelector(".stage .quorums");
    await seek(page, 0.3);
    await card(page, "n3").click();
    await page.getByRole("button", { name: "Read here" }).click();
    await seek(page, 0.5);
    assert.match(await page.locator(".stage").textContent(), /at n3.*Returns nothing: stale/s);
    await assertAccessible(page);
    // R + W = N promises nothing, so the wrong read is shown but fails no check.
    await page.locator(".checks li.void.stale").first().waitFor();
    assert.equal(await page.locator(".checks li.fails").count(), 0);

    await card(page, "c1").click();
    await pressEntry(page, "Other request…");
    const operations = page.locator(".asking select").first().locator("option");
    assert.deepEqual(await operations.allTextContents(), ["write", "read"]);
    await page.keyboard.press("Escape");

    // With R = 2 the same read meets the write. The stepper keeps the focus, and stops at N.
    const more = page.getByRole("button", { name: "Read quorum (R): one more" });
    const stale = page.locator(".stage .bad", { hasText: "stale" });
    await more.click();
    await seek(page, 0.8);
    assert.match(await page.locator(".stage").textContent(), /at n3.*Returns A/s);
    await page.keyboard.press("Enter");
    await page.locator(".stepper[data-counts=read_replies] .count", { hasText: "3" }).waitFor();
    assert.equal(await more.getAttribute("aria-disabled"), "true");
    assert.equal(await stale.count(), 0);
    for (let step = 0; step < 2; step += 1) await page.getByRole("button", { name: "Undo" }).click();
    await stale.waitFor();
  }));

const TRANSFER = JSON.stringify({
  lockstep: 1,
  lab: "commit",
  until: "3s",
  config: { network: { delay: ["60ms", "60ms"] } },
  choices: [{ at: "10ms", client: "c1", spread: { from: "n1", amount: 30 } }],
});

test("a coordinator that is crashed after the votes blocks the participants, whose locks refuse a transfer @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    await page.evaluate((file) => globalThis.lockstep.open(file), TRANSFER);
    await page.waitForSelector(".stage .accounts");
    await seek(page, 0.35);
    assert.equal(await page.locator(".key-moment title").textContent(), "commit point of T1");
    await seek(page, 0.24);
    await card(page, "coordinator").click();
    await page.locator("[data-key=crash]").click();
    await page.keyboard.press("o");
    await page.locator(".asking [type=submit]").click();
    await seek(page, 1.2);
    assert.equal((await state(page)).state.facts.in_doubt, "n1 n2 n3");
    assert.match(await card(page, "n1").textContent(), /in doubt 1\.1 s .*locked by T1 \(−30\).*✕ T2/);
    assert.match(await page.locator(".explanations").textContent(), /Why not commit\?.*Why not abort\?/);
    await show(page, "view");
    await page.locator(".legend").getByText("don't know").click();
    await page.keyboard.press("Escape");
    await assertAccessible(page);
    await shoot(page, "commit-blocked");
    await page.getByLabel("Compare with").selectOption({ index: 1 });
    await page.locator("#panel tr", { hasText: /participants in doubt\s*3\s*0/ }).waitFor();
  }));

test("on a phone, a story shows every node and judges a guess in the lab's own words", () =>
  withPage({ width: 390, height: 664, fresh: true }, async (page) => {
    await open(page, { told: true });
    await openStory(page, "commit-replicated");
    await card(page, "a3").waitFor();
    assert.deepEqual((await measure(page)).beyond, []);
    await openStory(page, "commit-blocks");
    await page.getByRole("button", { name: "split outcome" }).click();
    await page.getByText("You said split outcome. The run says undecided.").first().waitFor();
  }));

// Lists the texts that overlap a card or each other, among the explanations and the partition's label.
const collisions = (page) =>
  page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const texts = all(".explanations > g, .beside-mark");
    const overlap = (one, other) => {
      const [a, b] = [one, other].map((element) => element.getBoundingClientRect());
      return one !== other && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    };
    const others = [...texts, ...all(".stage .node-card .body")];
    return texts.filter((text) => others.some((other) => overlap(text, other))).map((text) => text.textContent);
  });

test("on a phone, the Indonesian explanations and the partition's label cover nothing", () =>
  withPage({ width: 390, height: 664, fresh: true, language: "id" }, async (page) => {
    await open(page, { told: true });
    await openStory(page, "commit-lost-disk");
    await card(page, "n3").waitFor();
    await eachStep(page, async (step) => assert.deepEqual(await collisions(page), [], `step ${step}`));
  }));
