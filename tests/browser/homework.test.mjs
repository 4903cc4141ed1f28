// Homework in code: from the editor's Hand in to the lecturer's table, a failing run and back.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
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
