// What a person does with their hands: messages are held and dragged, links cut, disks hung, servers made to lie and requests sent,
// and the clients' history is judged.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertAccessible,
  chooseLab,
  chooseScenario,
  open,
  pressEntry,
  seek,
  shoot,
  showTab,
  state,
  waitFor,
  withPage,
} from "./harness.mjs";
import { variants } from "./sample.mjs";

const messages = async (page) => (await state(page)).state.messages;
const middle = async (locator) => {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
};
const server = (page, name) => page.locator(`.server[data-node=${name}] .body`);

// Presses at one place, goes to another and lets go there.
async function drag(page, [fromX, fromY], [toX, toY], before = async () => {}) {
  await page.mouse.move(fromX, fromY);
  await page.mouse.down();
  await page.mouse.move((fromX + toX) / 2, (fromY + toY) / 2, { steps: 3 });
  await page.mouse.move(toX, toY, { steps: 3 });
  await before();
  await page.mouse.up();
}

// In the first story, the first candidate's requests for votes are on their way at this time.
const VOTES_FLY = 0.203;

test("a message is held, stays where it is, and is delivered @quick", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await seek(page, VOTES_FLY);
    const [{ name, due_us }] = await messages(page);
    await page.locator(`[data-message="${name}"]`).click();
    await page.getByRole("button", { name: "Hold" }).click();
    await waitFor(page, () => globalThis.lockstep.state().state.messages.some(({ held }) => held));
    const [held] = (await messages(page)).filter((message) => message.held);
    assert.equal(held.name, name);
    await seek(page, 0.8);
    assert.ok(due_us < 800_000);
    const mark = page.locator(`.message.held [data-message="${name}"]`);
    assert.equal(await mark.locator(".badge").count(), 1, "it is seen to be held");
    await shoot(page, "held");
    await page.getByRole("button", { name: "Deliver" }).click();
    await waitFor(page, (name) => globalThis.lockstep.state().state.messages.every((message) => message.name !== name || !message.held), name);
    await seek(page, 0.801);
    assert.ok((await messages(page)).every((message) => message.name !== name), "it has arrived");
  }));

test("a menu at the message does the same, by the right button, by a second click and by the keyboard", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await seek(page, VOTES_FLY);
    const [{ name }] = await messages(page);
    const mark = page.locator(`[data-message="${name}"]`);
    const menu = page.getByRole("group", { name, exact: true });
    await mark.click({ button: "right" });
    await menu.waitFor();
    await shoot(page, "menu");
    await assertAccessible(page, ".stage, .tools");
    await page.keyboard.press("Escape");
    await menu.waitFor({ state: "detached" });
    await mark.click();
    await menu.waitFor();
    await page.keyboard.press("Escape");
    await mark.focus();
    await page.keyboard.press("Enter");
    await menu.getByRole("button", { name: "Lose" }).click();
    await seek(page, VOTES_FLY + 0.001);
    assert.ok((await messages(page)).every((message) => message.name !== name));
  }));

test("a message is dragged to its receiver, and another back so that it takes longer", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await seek(page, VOTES_FLY);
    const [first, second] = await messages(page);
    const place = (name) => middle(page.locator(`[data-message="${name}"] .hit`));
    await drag(page, await place(first.name), await middle(server(page, first.to)), async () => {
      await page.getByText(`Release to deliver ${first.name}.`).waitFor();
    });
    await seek(page, VOTES_FLY + 0.0001);
    assert.ok((await messages(page)).every(({ name }) => name !== first.name));
    const from = await middle(server(page, second.from));
    const at = await place(second.name);
    const back = [0, 1].map((axis) => at[axis] + (from[axis] - at[axis]) * 0.15);
    await drag(page, at, back);
    await waitFor(page, ({ name, due_us }) => {
      const found = globalThis.lockstep.state().state.messages.find((message) => message.name === name);
      return found.due_us > due_us;
    }, second);
  }));

test("a link is cut by dragging from one server to another, one way with Shift, and healed by a click", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await seek(page, 0.6);
    const at = async (name) => middle(server(page, name));
    await drag(page, await at("n1"), await at("n3"), async () => {
      assert.equal(await page.locator(".drag.aims").count(), 1);
      await page.getByText("Release to cut n1 ↔ n3.").waitFor();
      await shoot(page, "drag-cut");
    });
    const cuts = async () => (await state(page)).state.cuts.map((cut) => cut.join(">")).sort();
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 2);
    assert.deepEqual(await cuts(), ["n1>n3", "n3>n1"]);
    await page.keyboard.down("Shift");
    await drag(page, await at("n5"), await at("n4"));
    await page.keyboard.up("Shift");
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 3);
    assert.ok((await cuts()).includes("n5>n4"));
    await shoot(page, "cuts");
    await assertAccessible(page, ".stage");
    // Nothing is cut where a drag ends nowhere, and a short one is a click.
    await drag(page, await at("n2"), (await at("n2")).map((place) => place - 65));
    assert.equal((await cuts()).length, 3);
    await page.getByRole("button", { name: "n5 → n4 is cut: heal it" }).locator(".hit").click();
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 2);
    const both = page.getByRole("button", { name: "n1 ↔ n3 is cut: heal it" });
    await both.focus();
    await page.keyboard.press("Enter");
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 0);
  }));

test("a line drawn across the ring parts the servers on its two sides", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await seek(page, 0.6);
    const places = Object.fromEntries(
      await Promise.all(["n1", "n2", "n3", "n4", "n5"].map(async (name) => [name, await middle(server(page, name))])),
    );
    const between = (one, other) => [0, 1].map((axis) => (places[one][axis] + places[other][axis]) / 2);
    await drag(page, between("n2", "n3"), between("n5", "n1"), async () => {
      await page.getByText(/Release to partition/).waitFor();
      await shoot(page, "drag-partition");
    });
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 12);
    const { cuts } = (await state(page)).state;
    const side = (name) => ["n1", "n2"].includes(name);
    assert.ok(cuts.every(([from, to]) => side(from) !== side(to)));
  }));

test("a finger cuts a link as a mouse does", () =>
  withPage({ width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
    await open(page);
    await seek(page, 0.6);
    const session = await page.context().newCDPSession(page);
    const [[x, y], [toX, toY]] = await Promise.all(["n2", "n5"].map((name) => middle(server(page, name))));
    const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
    await touch("touchStart", { x, y });
    for (const part of [0.2, 0.5, 0.8, 1]) {
      await touch("touchMove", { x: x + (toX - x) * part, y: y + (toY - y) * part });
    }
    await touch("touchEnd");
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 2);
    await shoot(page, "phone-cut");
    await assertAccessible(page, ".stage");
  }));

test("the network and a node's clock are changed from now on, within bounds", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await seek(page, 0.6);
    await page.keyboard.press("q");
    await page.getByLabel("lost").fill("120");
    assert.match(await page.locator(".wrong").innerText(), /Must be 0–100 %/);
    await shoot(page, "network");
    await assertAccessible(page, ".tools");
    await page.getByLabel("lost").fill("100");
    await page.keyboard.press("Enter");
    await seek(page, 2);
    const after = (await state(page)).state;
    assert.ok(after.messages.every(({ breaks_us }) => breaks_us !== null), "every message is lost");
    await page.keyboard.press("2");
    await page.keyboard.press("z");
    await page.getByLabel("runs at").fill("50");
    await page.keyboard.press("Enter");
    await waitFor(page, () => globalThis.lockstep.state().state.servers[1].clock_rate_ppm === 500_000);
  }));

const judged = (page, verdict) =>
  waitFor(page, (verdict) => globalThis.lockstep.state().linearizability?.verdict === verdict, verdict);

test("a history that is not linearizable fails the check: the window and the operations that cannot be ordered", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await chooseScenario(page, "lost-write");
    await seek(page, 1.1);
    await judged(page, "linearizable");
    await seek(page, 2);
    await judged(page, "not linearizable");
    const { linearizability } = await state(page);
    assert.deepEqual(linearizability.unorderable, ["c2#1", "c2#2"]);
    await showTab(page, "Checks");
    assert.equal(await page.locator("#tab-results.alarm, #section-clients.alarm").count(), 2);
    await page.getByRole("button", { name: "See the history" }).click();
    await page.getByText(/^Not linearizable: no order explains what clients saw of x/).waitFor();
    assert.equal(await page.locator(".operation-bar.bad").count(), 2);
    assert.equal(await page.locator(".history-picture .window").count(), 1);
    await shoot(page, "violation");
    await assertAccessible(page, ".panel");
    await page.locator(".operation-bar.bad").first().click();
    await page.getByRole("button", { name: "Go to its call" }).click();
    await waitFor(page, () => globalThis.lockstep.state().time_us === 700_000);
    await seek(page, 2);
    await judged(page, "not linearizable");
    await page.locator(".finding").getByRole("button", { name: "Show the moment" }).click();
    await waitFor(page, (time) => globalThis.lockstep.state().time_us === time, linearizability.to_us);
  }));

const button = (page, name) => page.getByRole("button", { name });
const roles = async (page) => (await state(page)).state.servers.map((server) => server.role);

async function openRun(page, config, choices) {
  await open(page);
  const file = JSON.stringify({ lockstep: 1, lab: "raft", until: "5s", config, choices: [{ at: "1ms", timeout: "n1" }, ...choices] });
  await page.evaluate((text) => globalThis.lockstep.open(text), file);
}

test("a disk hangs, slows down and recovers @quick", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await openRun(page, { servers: 3, load: { every: "100ms" } }, []);
    await seek(page, 0.3);
    await page.locator(".stage [data-node=n1]").click();
    await pressEntry(page, "Disk");
    await button(page, "Hang").click();
    await page.getByRole("img", { name: "Hung disk: n1." }).waitFor();
    await page.locator("[aria-live]", { hasText: "n1's disk hangs." }).waitFor({ state: "attached" });
    await seek(page, 1.5);
    assert.ok((await roles(page)).indexOf("leader") > 0);
    assert.equal(await page.locator(".lanes .hung-disk").count(), 1);

    await page.keyboard.press("@");
    await page.getByRole("textbox", { name: "each sync takes" }).fill("80");
    await assertAccessible(page, ".stage, .tools");
    await shoot(page, "hung-disk");
    await page.getByRole("textbox", { name: "each sync takes" }).press("Enter");
    await page.getByRole("img", { name: "Slow disk: n1." }).waitFor();
    await seek(page, 2);
    assert.equal(await page.locator(".lanes .slow-disk").count(), 1);

    await page.keyboard.press("@");
    await button(page, "Recover").click();
    await page.locator(".disk-tag").waitFor({ state: "detached" });
  }));

const sides = async (page) => (await state(page)).state.liars[0].sides;

test("a lying leader splits its followers, and its sides can be changed", () =>
  withPage({ width: 1280, height: 720 }, async (page) => {
    await open(page);
    const choices = [{ at: "1ms", timeout: "n1" }];
    const file = JSON.stringify({ lockstep: 1, lab: "raft", until: "2s", config: { servers: 3, clients: 2 }, choices });
    await page.evaluate((text) => globalThis.lockstep.open(text), file);
    await seek(page, 0.3);
    await page.locator(".stage [data-node=n1]").click();
    await pressEntry(page, "Make it lie");
    await seek(page, 0.6);
    assert.match(await page.locator("#headline").innerText(), /^Honest servers disagreed at 0\.\d+ s \(n[23] and n[23]/);
    assert.deepEqual((await page.locator(".copy-tag").allTextContents()).map((text) => text.trim()), ["↔n1a", "↔n1b", "↔n1a", "↔n1b"]);
    assert.deepEqual(await page.locator(".lie tbody tr").last().locator("td").allTextContents(), ["x=A", "x=B"]);
    assert.equal(await page.locator(".lanes .lying").count(), 1);

    await page.getByText("Change the lie").click();
    await page.getByRole("group", { name: "n1b talks to" }).getByRole("button", { name: "n2" }).press("Enter");
    await waitFor(page, () => globalThis.lockstep.state().state.liars[0].sides[1].length === 3);
    assert.deepEqual(await sides(page), [["n2", "c1"], ["n2", "n3", "c2"]]);
    await assertAccessible(page, ".stage, .panel");
    await shoot(page, "liar");

    await page.keyboard.press("#");
    await page.locator(".split").waitFor({ state: "detached" });
    await showTab(page, "Checks");
    const report = page.locator(".check-reports > .reports li", { hasText: "State machine safety" });
    assert.match(await report.innerText(), /not applicable.*so many lying servers.*Honest servers disagreed/s);
  }));

test("two taps make a server lie in a story @quick", () =>
  withPage({ width: 390, height: 664, hasTouch: true }, async (page) => {
    await open(page, { fragment: "#story=lying-leader&step=1", told: true });
    await page.locator(".stage [data-node=n1]").tap();
    await button(page, "Make it lie").tap();
    await page.locator(".split").waitFor();
    await page.locator(".telling").getByText(/Honest servers disagreed/).first().waitFor();
  }));

for (const window of variants([{ width: 390, height: 844, hasTouch: true }], [{ width: 1280, height: 720 }])) {
  test(`a new run says what to do, and a verb's step is told with its rule: ${window.width}`, () =>
    withPage(window, async (page) => {
      await open(page);
      await chooseLab(page, "Paxos");
      await page.locator(".invitation").getByText("choose “Propose”").waitFor();
      await page.locator(".stage [data-node=n1]").click();
      await page.locator(".node-menu").waitFor();
      await assertAccessible(page, ".node-menu");
      await pressEntry(page, "Propose");
      await page.locator("#headline").getByText("You asked n1 to propose X. n1 begins ballot 1.1").waitFor();
      assert.match(await page.locator(".situation .rule").innerText(), /^Rule: A proposer begins a ballot/);

      await page.keyboard.press("i");
      await showTab(page, "Rules");
      assert.match(await page.locator(".rule-card .pinned").innerText(), /On a request or a timeout, begin a ballot[^]*n1$/);
      await page.locator(".rule-card .pinned > button").click();
      await page.locator(".code-panel .excerpt", { hasText: "fn begin_ballot(" }).waitFor();
    }));
}

test("a verb's default is changed in a story @quick", () =>
  withPage({}, async (page) => {
    await open(page, { fragment: "#story=first-election&step=5", told: true });
    await page.locator(".stage [data-node=n2]").click();
    await pressEntry(page, "Other request…");
    await page.getByLabel("Value").fill("77");
    await page.keyboard.press("Enter");
    await page.locator(".sentence").getByText("You asked c1 to write x=77.").waitFor();
  }));
