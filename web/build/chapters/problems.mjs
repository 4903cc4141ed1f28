// Draws the first problem of each chapter in one language. A figure's program shows no other screen, so this needs a thread of its own.
import { parentPort, workerData } from "node:worker_threads";
import { open, start } from "../stories/program.mjs";
import { problemsOf } from "./book.mjs";
import { FORM } from "./still.mjs";

/** @type {{ folder: string, language: string, chapters: import("./book.mjs").Chapter[] }} */
const { folder, language, chapters } = workerData;

/**
 * Returns the picture, the setting and the question of a problem.
 * @param {string} address
 */
const stillOf = async (address) => {
  const page = await open(address.slice("#".length), FORM);
  const [board, setting, question] = [".problem-board", ".practice-setting", ".problem-texts h3"].map((selector) => {
    const part = page.querySelector(selector);
    if (!part) throw new Error(`${address} shows no problem`);
    return part;
  });
  board.setAttribute("inert", "");
  return `${board.outerHTML}<p>${setting.innerHTML} <b>${question.innerHTML}</b></p>`;
};

await start(folder, language, FORM);
/** @type {string[]} */
const stills = [];
for (const problems of chapters.map(problemsOf)) stills.push(problems ? await stillOf(problems.address) : "");
parentPort?.postMessage(stills);
