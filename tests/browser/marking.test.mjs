// Marking in the page: from handed-in code or dropped files to the table, a student's run and back, and the saved CSV.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { assertAccessible, open, shoot, site, withPage } from "./harness.mjs";

const download = async (page, name) => {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
  return { name: file.suggestedFilename(), path: await file.path() };
};

test("code is handed in, marked with the lecturer's seeds as on the command line, and its failing run opens @quick", () =>
  withPage({}, async (page) => {
    await open(page, { fragment: "#write=echo", told: true });
    await page.getByRole("button", { name: "Hand in" }).click();
    await page.getByLabel("Student number").fill("2301");
    await page.getByLabel("Explanation").fill("<img src=x> is text");
    await assertAccessible(page);
    await shoot(page, "homework-hand-in");
    const handIn = await download(page, "Save as a file");
    assert.equal(handIn.name, "echo-2301.txt");

    await page.getByRole("button", { name: "Hand in" }).click();
    await page.getByRole("button", { name: "mark a class" }).click();
    await page.getByLabel("First seed").fill("77");
    await page.getByRole("button", { name: "Use these seeds" }).click();
    const text = readFileSync(handIn.path, "utf8");
    await page.getByLabel("Choose files").setInputFiles({ name: "standard input", mimeType: "text/plain", buffer: Buffer.from(text) });
    await page.getByRole("heading", { name: "0 of 1 student passed." }).waitFor();
    assert.match(await page.locator(".marking tbody tr").innerText(), /2301.*failed.*code_progress.*sent no reply.*<img src=x> is text/is);
    await assertAccessible(page);
    await shoot(page, "homework-table");
    const csv = readFileSync((await download(page, "Save as CSV")).path, "utf8");
    assert.equal(csv, execFileSync(site.cli, ["mark", "--challenge", "echo", "--from", "77", "-"], { input: text, encoding: "utf8", stdio: "pipe" }));

    await page.getByRole("link", { name: "Watch: 2301" }).click();
    await page.locator(".writing").getByText("sent no reply").first().waitFor();
    await page.getByRole("button", { name: "Back to marking" }).click();
    await page.locator("a:focus[aria-label='Watch: 2301']").waitFor();
  }));

const folder = mkdtempSync(join(tmpdir(), "lockstep-marking-"));
after(() => rmSync(folder, { recursive: true }));
const lockstep = (...words) => execFileSync(site.cli, words, { cwd: folder, encoding: "utf8", stdio: "pipe" });

// Returns the link of an exercise that is the same for every student, or of a hand-in that crashes `node`.
function link(student, node) {
  const exercise = { task: "Remove the leader.", allow: ["crash"], max_moves: 1, goal: ["leader is nobody"], vary: { common_seed: true } };
  const config = { servers: 3, clients: 0, election_timeout: ["5s", "6s"] };
  const choices = [{ at: "20ms", timeout: "n1" }, ...(student ? [{ at: "200ms", crash: node, by_hand: true }] : [])];
  const hand_in = student && { student, reason: "<img src=x> is text", tries: 2 };
  const scenario = { lockstep: 1, lab: "raft", until: "400ms", title: "No leader", config, choices, exercise, hand_in };
  writeFileSync(join(folder, "scenario.json"), JSON.stringify(scenario));
  return `https://example.edu/lockstep/${lockstep("link", "scenario.json").trim()}`;
}

const exercise = link();
const reached = ["Ayu", "Eka", "Gita", "Hana", "Indra", "=Putri"].map((name, index) => `${name},230${index},${link(`230${index}`, "n1")}`);
const others = [`Bima,2310,${link("2300", "n1")}`, `Citra,2311,${link("2311", "n2")}`, "Dewi,2312,"];
const form = ["Nama,NIM,Tautan", ...reached, ...others].join("\n");

const drop = (page, name, text) =>
  page.evaluate(([name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    document.querySelector(".bar").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, [name, text]);

const names = (page) => page.locator(".marking tbody th bdi").allInnerTexts();
const heading = (page, name) => page.getByRole("heading", { name }).waitFor();

async function choose(page, text) {
  await page.getByLabel("Or the link that you handed out").fill(text);
  await page.getByRole("button", { name: "Use link" }).click();
}

test("a dropped file waits for its exercise, and the table outlasts a student's run @quick", () =>
  withPage({}, async (page) => {
    await open(page, { fragment: "#marking", told: true });
    await page.getByLabel("A built-in exercise").waitFor();
    await drop(page, "form.csv", form);
    await heading(page, "Which exercise are these hand-ins for?");
    await choose(page, link("2300", "n1"));
    await page.getByText("it is a student's hand-in").waitFor();
    await assertAccessible(page);
    await choose(page, exercise);
    await heading(page, "6 of 9 students reached the goal.");
    assert.deepEqual(await names(page), ["Bima", "Ayu", "Dewi", "Citra", "=Putri", "Eka", "Gita"]);
    assert.match(await page.locator(".marking tbody tr").first().innerText(), /Same link as Ayu.*<img src=x> is text/s);
    await assertAccessible(page);

    await page.getByRole("button", { name: "2 more who reached the goal" }).click();
    await page.getByRole("link", { name: "Watch: Indra" }).click();
    await page.waitForSelector(".marking", { state: "detached" });
    await page.locator(".exercise-record").getByText("Goal reached with 1 move.").waitFor();
    assert.match(await page.locator(".exercise-record").innerText(), /<img src=x> is text.*0\.200 s: n1 crashes/s);
    assert.match(await page.locator(".time").innerText(), /^0\.200/);
    assert.deepEqual(await page.locator(".exercise-actions > button").allInnerTexts(), ["Back to marking"]);
    await assertAccessible(page);
    await shoot(page, "marking-reading");
    await page.goBack();
    await page.locator("a:focus[aria-label='Watch: Indra']").waitFor();
    assert.equal((await names(page)).length, 9);

    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save as CSV" }).click()]);
    writeFileSync(join(folder, "form.csv"), form);
    assert.equal(download.suggestedFilename(), "marks-no-leader.csv");
    assert.equal(readFileSync(await download.path(), "utf8"), lockstep("mark", exercise, "form.csv"));
  }));

test("links are pasted on a phone, and a file that cannot be read is named", () =>
  withPage({ width: 390, height: 844, theme: "dark" }, async (page) => {
    await open(page, { fragment: "#marking", told: true });
    await choose(page, exercise);
    await page.getByLabel("Or paste links").fill(`Ayu ${link("2300", "n1")}\nCitra ${link("2311", "n2")}`);
    await page.getByRole("button", { name: "Add these links" }).click();
    await heading(page, "1 of 2 students reached the goal.");
    await drop(page, "answers.pdf", "%PDF-1.7\n");
    await page.getByRole("alert").getByText("answers.pdf: this is a PDF").waitFor();
    assert.equal(await page.locator(".marking").evaluate((main) => main.scrollWidth), 390);
    await assertAccessible(page);
  }));

test("with twenty tasks, a name and its number stay whole and in view", async () => {
  // Twenty sets of five problems.
  const list = "#list=gT6-Ok6N0DkOwjAQQFG74QS5AzSRsjlLQZWDWGBNYYmRUcapc3S4wu9f9fzv8v62l_Mwae7fo7w_ovZMRTXXtmaVctaoYrl9pSRmMcTOQdhTOFA4UjhRGCicKVwoXCnc3AOGd1j2WA5YjlhOWAYsZywXLFcsN_cHAA";
  const rows = ["Name,Student number", "Siti Wijayakusuma,2301140011", "Ayu,2301140012"].join("\n");
  for (const window of [{ width: 1280, height: 720 }, { width: 390, height: 664 }]) {
    await withPage(window, async (page) => {
      await open(page, { fragment: "#marking", told: true });
      await choose(page, list);
      await drop(page, "class.csv", rows);
      const row = page.locator(".marking-list tbody tr", { hasText: "Siti" });
      await row.locator(".mark-result").nth(15).evaluate((cell) => cell.scrollIntoView({ block: "center", inline: "center" }));
      const seen = await row.locator("th > *").evaluateAll((parts) =>
        parts.map((part) => {
          const range = document.createRange();
          range.selectNodeContents(part);
          const [{ x, y }, ...more] = range.getClientRects();
          return more.length === 0 && part.contains(document.elementFromPoint(x + 4, y + 8));
        }),
      );
      assert.deepEqual(seen, [true, true], `${window.width} px`);
      await assertAccessible(page);
    });
  }
});

test("a folder is chosen or dropped, and its table's columns are named and corrected", async () => {
  const path = join(folder, "class");
  mkdirSync(join(path, "late"), { recursive: true });
  const rows = [`Bogor Barat,Ayu,${link("2300", "n1")}`, `Kota Depok,Citra,${link("2311", "n2")}`];
  writeFileSync(join(path, "form.csv"), ["Stadt,Wer,Link", ...rows].join("\n"));
  writeFileSync(join(path, "late", "Dewi.pdf"), "%PDF-1.7\n");
  for (const [language, label, view] of [
    ["en", "Name", { width: 1280, height: 720 }],
    ["id", "Nama", { width: 390, height: 844, theme: "dark" }],
  ]) {
    await withPage({ language, ...view }, async (page) => {
      await open(page, { fragment: "#marking", told: true });
      await page.locator(".marking-link input").fill(exercise);
      await page.locator(".marking-link button").click();
      await page.locator(".marking-current b").waitFor();
      await shoot(page, `marking-forms-${language}`);
      if (language === "en") {
        const session = await page.context().newCDPSession(page);
        const data = { items: [], files: [path], dragOperationsMask: 1 };
        for (const type of ["dragEnter", "dragOver", "drop"]) await session.send("Input.dispatchDragEvent", { type, x: 200, y: 300, data });
      } else {
        await page.locator("input[webkitdirectory]").setInputFiles(path);
      }
      await page.locator(".is-reached tr").waitFor();
      assert.deepEqual(await names(page), ["late/Dewi", "Kota Depok", "Bogor Barat"]);
      await page.getByText(/A "Stadt" \((guessed|dugaan)\)/).click();
      await page.getByRole("combobox", { name: label, exact: true }).selectOption('B "Wer"');
      await page.getByRole("rowheader", { name: "Ayu" }).waitFor();
      assert.deepEqual(await names(page), ["late/Dewi", "Citra", "Ayu"]);
      assert.equal(await page.locator(".marking").evaluate((main) => main.scrollWidth), view.width);
      await shoot(page, `marking-columns-${language}`);
      await assertAccessible(page);
    });
  }
});
