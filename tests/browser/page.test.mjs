// The page as people use it: watch an election, break something, go back, share the moment. Each test goes through
// buttons, keys and the address bar, and asks `window.lockstep` (see web/src/browser/api.rs) what the page then shows.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import {
  assertAccessible,
  chooseScenario,
  open,
  RAFT_SECTIONS,
  seek,
  settled,
  shoot,
  show,
  showSettings,
  showTab,
  site,
  state,
  waitFor,
  withPage,
} from "./harness.mjs";
import { variants } from "./sample.mjs";

const leader = ({ state: { servers } }) => servers.find(({ up, role }) => up && role === "leader");
const server = (page, name) => page.locator(`.server[data-node=${name}]`);

// The link that the Share button puts into the address bar.
async function share(page) {
  await page.getByRole("button", { name: "Share this moment" }).click();
  await page.waitForFunction(() => location.hash.length > 1);
  return page.url();
}

test("when the leader is crashed, another is elected; going back shows the old one", () =>
  withPage({}, async (page) => {
    await open(page);
    await seek(page, 0.6);
    const first = leader(await state(page)).name;
    await server(page, first).click();
    await page.keyboard.press("k");
    await page.waitForSelector(`.server.down[data-node=${first}]`);
    await seek(page, 1.6);
    const after = await state(page);
    assert.notEqual(leader(after).name, first);
    assert.ok(leader(after).current_term > 1);
    // Dragging the cursor back along the line.
    const line = await page.locator(".scrubber").boundingBox();
    const at = (seconds) => line.x + (line.width * seconds * 1e6) / after.until_us;
    await page.mouse.move(at(1.6), line.y + 60);
    await page.mouse.down();
    await page.mouse.move(at(0.8), line.y + 60, { steps: 5 });
    await page.mouse.move(at(0.4), line.y + 60, { steps: 5 });
    await page.mouse.up();
    await waitFor(page, () => Math.abs(globalThis.lockstep.state().time_us - 400_000) < 10_000);
    const before = await state(page);
    assert.equal(leader(before).name, first);
    assert.equal(leader(before).current_term, 1);
    assert.equal(before.edge_us, after.edge_us, "what was seen is still there");
  }));

test("a shared moment opens as the same moment elsewhere, and the command line agrees @quick", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await open(page);
    await seek(page, 0.5);
    await page.keyboard.press("1");
    await page.keyboard.press("r");
    await page.keyboard.press("k");
    await seek(page, 1.05);
    const link = await share(page);
    await page.locator(".notice").waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), link);
    const here = await state(page);
    await withPage({}, async (other) => {
      await open(other, { fragment: new URL(link).hash });
      await waitFor(other, () => globalThis.lockstep.state().replay !== "underway");
      const there = await state(other);
      assert.equal(there.replay, "verified");
      assert.equal(there.digest, here.digest);
      assert.deepEqual([there.time_us, there.taken], [here.time_us, here.taken]);
      assert.deepEqual(there.state, here.state);
      assert.match(await other.locator(".replay").innerText(), /Replay verified #/);
      await shoot(other, "opened-link");
    });
    // Not its exit code: the story's author expects an entry to be committed, which is not so yet.
    const { stdout: printed } = spawnSync(site.cli, ["run", new URL(link).hash], { encoding: "utf8" });
    const result = JSON.parse(printed.trim().split("\n").at(-1));
    assert.equal(result.digest, here.digest);
  }));

test("a bad link says what is wrong and leaves the run as it was", () =>
  withPage({}, async (page) => {
    await open(page);
    await seek(page, 0.7);
    const { digest } = await state(page);
    const link = await share(page);
    for (const [fragment, words] of [
      [new URL(link).hash.slice(0, -3), /cannot be opened/],
      ["#%%%", /cannot be opened/],
      ["#AAAA", /cannot be opened/],
    ]) {
      await page.evaluate((hash) => (location.hash = hash), fragment);
      const notice = page.getByRole("alert");
      await notice.getByText(words).waitFor();
      assert.equal((await state(page)).digest, digest);
      await page.getByRole("button", { name: "Dismiss" }).click();
    }
    await page.keyboard.press("ArrowRight");
    await waitFor(page, () => globalThis.lockstep.state().time_us > 700_000);
  }));

test("where the browser will not copy, the link is shown to be copied", () =>
  withPage({}, async (page) => {
    await open(page);
    await page.evaluate(() => {
      navigator.clipboard.writeText = () => {
        delete navigator.clipboard.writeText;
        return Promise.reject(new Error());
      };
    });
    await seek(page, 0.3);
    const link = await share(page);
    assert.equal(await page.getByLabel("Link", { exact: true }).inputValue(), link);
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
  }));

test("the keyboard is enough to watch and to intervene", () =>
  withPage({}, async (page) => {
    await open(page);
    const { until_us } = await state(page);
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowRight");
    await waitFor(page, () => globalThis.lockstep.state().steps === 2);
    await settled(page);
    assert.notEqual(await page.locator(".last-step").innerText(), "");
    await page.keyboard.press("Shift+ArrowRight");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Home");
    await waitFor(page, () => globalThis.lockstep.state().steps === 0);
    for (const key of ["+", "+", "+", "Space"]) await page.keyboard.press(key);
    await waitFor(page, () => globalThis.lockstep.state().time_us > 300_000);
    await page.keyboard.press("Space");
    assert.equal((await state(page)).playing, false);
    await page.keyboard.press("2");
    await page.keyboard.press("p");
    await page.waitForSelector(".server.paused[data-node=n2]");
    await page.keyboard.press("3");
    await page.keyboard.press("t");
    await page.keyboard.press("o");
    await page.getByLabel("Value", { exact: true }).fill("17");
    await page.keyboard.press("Enter");
    await waitFor(page, () => globalThis.lockstep.state().state.clients[0].last !== null);
    const { operation } = (await state(page)).state.clients[0].last;
    assert.deepEqual(operation, { put: ["x", "17"] });
    await page.keyboard.press("?");
    await page.locator("dialog").getByText("Crash the selected node").waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    await page.locator(".scrubber").focus();
    await page.keyboard.press("End");
    assert.ok((await state(page)).edge_us <= until_us * 2);
    // With Tab and Enter alone a server can be inspected.
    await server(page, "n4").focus();
    await page.keyboard.press("Enter");
    await page.locator(".inspect-title h3").getByText("n4").waitFor();
  }));

const playing = async (page) => (await state(page)).playing;

test("Space plays after a click or the choice of a story, and presses what was reached with Tab", () =>
  withPage({}, async (page) => {
    await open(page);
    const back = page.getByRole("button", { name: "One event back" });
    const story = async () => {
      await show(page, "run");
      await page.getByLabel("Scenario").click();
      await page.locator("select:open").waitFor();
      for (const key of ["ArrowDown", "Enter"]) await page.keyboard.press(key);
      await waitFor(page, () => globalThis.lockstep.state().origin === "split-vote");
      await page.locator("select:open").waitFor({ state: "detached" });
    };
    for (const touch of [() => server(page, "n2").click(), () => back.click(), story]) {
      await touch();
      // A pressed key may reach the page a moment after the browser says that it was pressed. And
      // there has to be an event to go back from.
      for (const expected of [true, false]) {
        await page.keyboard.press("Space");
        const isSo = (expected) => {
          const { playing, steps } = globalThis.lockstep.state();
          return playing === expected && steps > 0;
        };
        await waitFor(page, isSo, expected);
      }
    }
    const { steps } = await state(page);
    await back.focus();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    await waitFor(page, (steps) => globalThis.lockstep.state().steps === steps + 1, steps);
    assert.equal(await playing(page), false);
  }));

test("after nodes were clicked to be cut off, Enter confirms", () =>
  withPage({}, async (page) => {
    await open(page);
    await showSettings(page, "Network");
    await page.locator("dialog").getByRole("button", { name: /^Partition/ }).click();
    for (const name of ["n1", "n2"]) await server(page, name).click();
    await page.keyboard.press("Enter");
    await waitFor(page, () => globalThis.lockstep.state().state.cuts.length === 12);
  }));

test("the theme follows the system until it is chosen, and is remembered", () =>
  withPage({ theme: "dark" }, async (page) => {
    const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await open(page);
    assert.equal(await background(), "rgb(17, 21, 28)");
    await show(page, "more");
    await page.getByRole("button", { name: "Light theme" }).click();
    await waitFor(page, () => getComputedStyle(document.body).backgroundColor === "rgb(246, 245, 241)");
    await page.reload();
    await show(page, "more");
    await page.getByRole("button", { name: "Dark theme" }).waitFor();
    assert.equal(await background(), "rgb(246, 245, 241)");
  }));

test("at 1440 × 900 everything is on one screen", () =>
  withPage({ width: 1440, height: 900 }, async (page) => {
    await open(page);
    await chooseScenario(page, "leader-crash");
    await seek(page, 1.3);
    await shoot(page, "desktop");
    const overflow = await page.evaluate(() => {
      const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
      return [scrollWidth - clientWidth, scrollHeight - clientHeight];
    });
    assert.deepEqual(overflow, [0, 0]);
    for (const part of [".run-bar", ".last-step", ".scrubber", ".panel"]) {
      const { y, height } = await page.locator(part).boundingBox();
      assert.ok(y >= 0 && y + height <= 900, part);
    }
  }));

const phone = { width: 390, height: 844, hasTouch: true, isMobile: true };

test("on a phone nothing scrolls sideways, targets are large, and the panel is a sheet", () =>
  withPage(phone, async (page) => {
    await open(page);
    await seek(page, 0.205);
    await shoot(page, "phone");
    const wider = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(wider <= 0, `${wider} px wider than the window`);
    const small = await page.evaluate(() => {
      const targets = document.querySelectorAll("button, select, input, a, .server .hit, .client .body");
      const sized = [...targets].map((target) => [target, target.getBoundingClientRect()]);
      const seen = sized.filter(([, { width }]) => width > 0);
      const tooSmall = seen.filter(([, { width, height }]) => width < 43.9 || height < 43.9);
      return tooSmall.map(([target, { width, height }]) => `${target.outerHTML.slice(0, 80)} ${width} × ${height}`);
    });
    assert.deepEqual(small, []);
    const times = await page.evaluate(() => {
      const texts = [...document.querySelectorAll(".grid text")];
      return texts.map((text) => text.getBoundingClientRect()).filter(({ width }) => width > 0);
    });
    const ends = times.map(({ left, width }) => [left, left + width]).sort(([a], [b]) => a - b);
    assert.ok(ends.length > 2, "the axis says times");
    ends.slice(1).forEach(([left], n) => assert.ok(left > ends[n][1], "times do not overlap"));
    await page.locator(".server[data-node=n5]").tap();
    assert.equal(await page.locator(".panel-body").isVisible(), false);
    await page.getByRole("button", { name: "Details" }).tap();
    await page.locator(".inspect-title h3").getByText("n5").waitFor();
    await shoot(page, "phone-sheet");
    await page.getByRole("button", { name: "Close details" }).tap();
    assert.equal(await page.locator(".panel-body").isVisible(), false);
  }));

// Checks that a card's pinned line rests on the panel's edge, and scrolls to its own place. Until then it lies over another line, and
// axe would measure only the rest of that one.
async function unpinLine(page) {
  for (const pinned of await page.locator(".rule-card .pinned").all()) {
    const gap = await pinned.evaluate((line) => line.closest(".panel-body").getBoundingClientRect().bottom - line.getBoundingClientRect().bottom);
    assert.ok(Math.abs(gap) < 1, `other lines show in the ${gap} px under the pinned one`);
    await pinned.evaluate((line) => line.previousElementSibling.scrollIntoView());
  }
}

for (const [name, options] of variants(
  [["on a phone", phone], ["dark", { width: 1440, height: 900, theme: "dark" }]],
  [["light", { width: 1440, height: 900 }]],
)) {
  test(`in the middle of a run the page is accessible, ${name}`, () =>
    withPage(options, async (page) => {
      await open(page);
      await chooseScenario(page, "old-term-counted");
      await assertAccessible(page);
      await show(page, "details");
      await seek(page, 1.3);
      for (const name of RAFT_SECTIONS) {
        await showTab(page, name);
        await unpinLine(page);
        await assertAccessible(page, ".panel");
      }
      await seek(page, 0.062);
      await page.evaluate(() => document.querySelector(".server").dispatchEvent(new MouseEvent("click", { bubbles: true })));
      await assertAccessible(page);
      await page.keyboard.press("n");
      await assertAccessible(page, "dialog");
    }));
}

// How well each text in a server's disc is seen on it, as WCAG 2.2 counts: axe does not look into drawings.
const discContrasts = (page) =>
  page.evaluate(() => {
    const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
    const luminance = (element) => {
      context.fillStyle = getComputedStyle(element).fill;
      context.fillRect(0, 0, 1, 1);
      const parts = [...context.getImageData(0, 0, 1, 1).data].map((part) => part / 255);
      const [red, green, blue] = parts.map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
      return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
    };
    return [...document.querySelectorAll(".server")].flatMap((server) =>
      [...server.querySelectorAll(".name, .term")].map((text) => {
        const [dark, light] = [text, server.querySelector(".body")].map(luminance).sort((one, other) => one - other);
        return { server: server.getAttribute("aria-label"), ratio: (light + 0.05) / (dark + 0.05) };
      }),
    );
  });

for (const theme of ["light", "dark"]) {
  test(`what is written in a server can be read, also in a leader that is no member (${theme})`, () =>
    withPage({ theme }, async (page) => {
      await open(page);
      const config = { servers: 3, clients: 0, features: { joint_consensus: true, blank_entry: true } };
      const choices = [
        { at: "50ms", timeout: "n1" },
        { at: "300ms", partition: [["n1"], ["n2", "n3"]] },
        { at: "300ms", reconfigure: "n1", voters: ["n2", "n3"] },
      ];
      const scenario = { lockstep: 1, lab: "raft", until: "1s", config, choices };
      await page.evaluate((text) => globalThis.lockstep.open(text), JSON.stringify(scenario));
      await waitFor(page, () => globalThis.lockstep.state().origin === "file");
      await seek(page, 0.32);
      await page.waitForSelector(".server.leader.outside");
      await shoot(page, `outside-${theme}`);
      const faint = (await discContrasts(page)).filter(({ ratio }) => ratio < 4.5);
      assert.deepEqual(faint, []);
    }));
}

// Last, because a page with a session of its own cannot be shared.
test("on a Russian or a Greek keyboard a letter's place counts, on a French one the letter", () =>
  withPage({}, async (page) => {
    await open(page);
    const client = await page.context().newCDPSession(page);
    const press = async (key, code) => {
      await client.send("Input.dispatchKeyEvent", { type: "keyDown", key, code, text: key });
      await client.send("Input.dispatchKeyEvent", { type: "keyUp", key, code });
    };
    await page.keyboard.press("1");
    await press("л", "KeyK");
    await page.waitForSelector(".server.down[data-node=n1]");
    await page.keyboard.press("2");
    await press("κ", "KeyK");
    await page.waitForSelector(".server.down[data-node=n2]");
    // Where Q is on an American keyboard, a French one has A: the dialog in which runs are kept.
    await press("a", "KeyQ");
    await page.getByRole("dialog").getByRole("button", { name: "Timeline (SVG)" }).waitFor();
  }));
